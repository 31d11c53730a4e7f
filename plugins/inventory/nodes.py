# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes of a live swarm as an inventory."""

DOCUMENTATION = r"""
name: nodes
short_description: The nodes of a Docker Swarm as hosts
version_added: 1.2.0
description:
  - Asks a manager for the nodes of its swarm. If a manager does not answer, or has no leader, the plugin asks the next one.
  - The hosts are in the groups C(swarm_managers) and C(swarm_workers), which are children of C(swarm). The leader is also in
    C(swarm_leader). Windows nodes are in C(swarm_windows) instead, since the playbooks do not configure them.
  - Each host has the hostname of its node. If several nodes have the same one, all but one get their ID as a suffix.
  - Each host has the variables C(ansible_host) and C(swarm_node). The second one has the keys C(id), C(hostname), C(role), C(leader),
    C(labels), C(availability), C(state), C(reachability), C(address), C(os) and C(engine_version).
  - The name of the inventory file must end with C(.yml) or C(.yaml). The plugin needs no Python library.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - ansible.builtin.constructed
  - ansible.builtin.inventory_cache
options:
  plugin:
    description: The name of this plugin.
    type: str
    required: true
    choices: [meshwork.swarm.nodes]
  managers:
    description:
      - The addresses of the managers, in the order in which the plugin asks them.
      - The forms are V(unix:///var/run/docker.sock), V(ssh://user@host:22) and V(tcp://host:2376).
      - An C(ssh) address can end with the path of another socket.
      - The plugin reads neither E(DOCKER_HOST) nor the contexts of the docker CLI.
    type: list
    elements: str
    default: [unix:///var/run/docker.sock]
  timeout:
    description: How many seconds the plugin waits for a connection or an answer, before it asks the next manager.
    type: int
    default: 10
  tls:
    description: Whether C(tcp) addresses use TLS. The plugin always verifies the certificate of the manager.
    type: bool
    default: true
  ca_path:
    description:
      - The certificate of the CA that has signed those of the managers. Without it, the CAs of the controller apply.
      - Relative paths begin at the folder of the inventory file.
    type: str
  client_cert:
    description: The file with the certificate of the client, for TLS.
    type: str
  client_key:
    description: The file with the key of O(client_cert), without a passphrase.
    type: str
  ssh_args:
    description: More arguments for the program C(ssh), such as V(-F ssh_config). It asks for no password.
    type: str
    default: ""
  become:
    description: Whether the docker CLI on a manager runs with C(sudo), for a user of SSH who is not in the group C(docker).
    type: bool
    default: false
"""

EXAMPLES = r"""
# swarm.yml
plugin: meshwork.swarm.nodes
managers:
  - ssh://admin@manager1
  - ssh://admin@manager2
  - ssh://admin@manager3
become: true
keyed_groups:
  - key: swarm_node.labels.zone
    prefix: zone
groups:
  drained: swarm_node.availability == 'drain'
"""

import shlex
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin, Cacheable, Constructable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError, sentence
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import WINDOWS
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.stale import stale_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read import READERS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.hosts import GROUPS, Node, named_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.groups import SWARM
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.engine_connections import Access, open_engine, parse_address

LEADER = "swarm_leader"
WINDOWS_GROUP = "swarm_windows"


class InventoryModule(BaseInventoryPlugin, Constructable, Cacheable):
    """Adds a host for each node."""

    NAME = "meshwork.swarm.nodes"

    def verify_file(self, path: str) -> bool:
        """Whether the file can be a configuration of this plugin."""
        return bool(super().verify_file(path)) and path.endswith((".yml", ".yaml"))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        """Read the nodes from the cache or from a manager. `cache` is false if Ansible refreshes the inventory."""
        super().parse(inventory, loader, path, cache)
        self._read_config_data(path)
        key, caching = self.get_cache_key(path), self.get_option("cache")
        nodes = self._cache.get(key) if caching and cache else None
        if nodes is None:
            nodes = self._read_nodes(path)
            if caching:
                self._cache[key] = nodes
        for group in (SWARM, *GROUPS.values(), LEADER, WINDOWS_GROUP):
            inventory.add_group(group)
        for group in GROUPS.values():
            inventory.add_child(SWARM, group)
        addresses = {node["id"]: node["address"] for node in nodes}
        # the host of such a node would be a second name for the machine of a live one
        aliases = {old for old, new in stale_nodes(nodes).items() if addresses[old] == addresses[new]}
        for name, node in named_nodes(nodes).items():
            if node["id"] not in aliases:
                self._add_host(name, node)

    def _read_nodes(self, path: str) -> list[dict[str, Any]]:
        managers, failures = self.get_option("managers"), []
        try:
            access = self._access(Path(path).parent)
            for address in managers:
                parse_address(address)
        except SwarmError as error:
            raise AnsibleParserError(f"{path}: {error}") from None
        for address in managers:
            try:
                with open_engine(address, access) as engine:
                    nodes: list[dict[str, Any]] = READERS["nodes"](engine)
            except SwarmError as error:
                failures.append(f"{address}: {sentence(str(error))}")
                continue
            for failure in failures:
                self.display.warning(f"{failure} The nodes are from {address}.")
            return nodes
        raise AnsibleParserError("\n".join([f"{path}: no manager has listed the nodes. Check `managers`.", *failures]))

    def _access(self, folder: Path) -> Access:
        names = [name for name in ("ca_path", "client_cert", "client_key") if self.get_option(name)]
        files = {name: str(folder / Path(self.get_option(name)).expanduser()) for name in names}
        if self.get_option("timeout") < 1:
            raise SwarmError(f"timeout: {self.get_option('timeout')} is not valid. Use 1 or more seconds.")
        try:
            ssh_args = shlex.split(self.get_option("ssh_args"))
        except ValueError as error:
            raise SwarmError(f"ssh_args: {error}. Write the arguments as for a shell.") from None
        return Access(self.get_option("timeout"), self.get_option("tls"), ssh_args=ssh_args, become=self.get_option("become"), **files)

    def _add_host(self, name: str, node: Node) -> None:
        self.inventory.add_host(name, WINDOWS_GROUP if node["os"] == WINDOWS else GROUPS[node["role"]])
        if node["leader"]:
            self.inventory.add_child(LEADER, name)
        variables = {"ansible_host": node["address"] or name, "swarm_node": node}
        for variable, value in variables.items():
            self.inventory.set_variable(name, variable, value)
        strict = self.get_option("strict")
        self._set_composite_vars(self.get_option("compose"), variables, name, strict=strict)
        self._add_host_to_composed_groups(self.get_option("groups"), {}, name, strict=strict)
        self._add_host_to_keyed_groups(self.get_option("keyed_groups"), {}, name, strict=strict)
