#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `daemon_config`. Its code is in module_utils/_hosts/daemon."""

from __future__ import annotations

DOCUMENTATION = r"""
module: daemon_config
short_description: Configure the Docker Engine (daemon.json)
version_added: 1.0.0
description:
  - Merges settings into C(/etc/docker/daemon.json). Other keys stay.
  - Validates the merged settings with C(dockerd --validate) before it writes them. For an Engine before 23.0, it only checks the names of
    the keys.
  - Refuses settings that do not work in a swarm, such as C(live-restore). Docker accepts them, and then does not start again.
  - On a node of a swarm, refuses a change of C(data-root) or C(userns-remap) with which the node would lose its identity or its volumes. It
    also refuses a change of the image store while standalone containers run.
  - "For C(firewall-backend: nftables), the module makes docker.service enable IP forwarding, and replaces Docker's policy of the chain
    C(FORWARD). Refuses the change if the rules or the program C(nft) of the host would not work with it."
  - Reloads the Engine if that is enough to apply the settings. Otherwise, RV(pending_restart) lists the keys that need a restart.
    The role C(meshwork.swarm.engine) restarts one node at a time.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    support: full
    description: Validates the settings, if Docker is installed. Missing packages and libraries are reported, but the module does not fail.
  diff_mode:
    support: full
    description: Shows the settings before and after, without the user names and passwords in URLs.
  idempotent:
    support: full
    description: A second run changes nothing.
options:
  settings:
    description:
      - The settings, with their names in C(daemon.json).
      - Objects are merged, and lists and other values are replaced. V(null) removes a key.
      - In the journal of the host, the passwords of proxies and the credentials in C(log-opts) are hidden.
    type: dict
    default: {}
  path:
    description:
      - The configuration file. It must be the one that the Engine reads.
      - It keeps its mode and owner. Only root can read a new file. Other users cannot read a file with credentials.
    type: path
    default: /etc/docker/daemon.json
  swarm:
    description:
      - Refuse settings that do not work in a swarm, even if they are already in the file. On a host that is in a swarm, the module always
        refuses them.
    type: bool
    default: true
  packages:
    description:
      - Packages that must be installed. If one is missing, the module fails without any change, and returns RV(missing_packages).
      - The format is C(NAME) or C(NAME=VERSION). C(*) matches any characters in the version. C(|) separates alternatives.
      - The version is that of the package manager. For rpm, it is C(VERSION), C(VERSION-RELEASE), or one of them after C(EPOCH:).
      - The module asks only dpkg or rpm, and no repository.
    type: list
    elements: str
    default: []
  libraries:
    description:
      - Require the Python libraries of this collection, the Docker SDK and pyroute2. If one is missing, the module fails without any
        change, and returns RV(missing_libraries).
    type: bool
    default: false
  restart:
    description:
      - Restart the Engine, or start it if it is stopped. Each run with V(true) restarts it.
      - This stops the containers of the host. Drain a node of a swarm first, as the role C(meshwork.swarm.engine) does.
      - If the Engine does not start with new settings, the module restores the previous ones, starts the Engine with them, and fails with
        the reason from the journal. RV(rolled_back) is true then.
      - It does the same if a node of a swarm returns without its identity or its named volumes.
    type: bool
    default: false
  wait_timeout:
    description: How long each program can take, including the restart, in seconds.
    type: int
    default: 300
notes:
  - If a change waits for a restart, the previous file is saved in C(/var/lib/meshwork-swarm/daemon.json.previous), readable only by root.
  - If the file is not valid JSON, the module changes nothing and fails with the line and the column.
  - The keys that wait for a restart are stored in C(/run/meshwork-swarm/daemon.json).
seealso:
  - name: Configure the daemon
    description: The settings, and which of them Docker can reload.
    link: https://docs.docker.com/reference/cli/dockerd/#daemon-configuration-file
"""

EXAMPLES = r"""
- name: Limit the size of container logs
  meshwork.swarm.daemon_config:
    settings:
      log-driver: local
      log-opts:
        max-size: 20m
        max-file: "3"

- name: Check that Engine 28 and the libraries of this collection are installed
  meshwork.swarm.daemon_config:
    packages: ["docker-ce=5:28.*", containerd.io]
    libraries: true
  check_mode: true

- name: Remove live-restore, which does not work in a swarm
  meshwork.swarm.daemon_config:
    settings:
      live-restore: null
"""

RETURN = r"""
pending_restart:
  description: The changed keys that the Engine applies only after a restart. Empty if there are none.
  returned: always
  type: list
  elements: str
  sample: [log-driver, log-opts]
saved_availability:
  description:
    - The availability that an interrupted run has saved before it drained this node. The next run of the role
      C(meshwork.swarm.engine) or C(meshwork.swarm.host) restores it. Empty if there is none.
  returned: always
  type: str
saved_node_id:
  description:
    - The ID of the node that RV(saved_availability) belongs to.
  returned: always
  type: str
rolled_back:
  description:
    - Whether the Engine did not start with the new settings, or without its state, and runs again with the previous ones.
      The module has failed then.
  returned: always
  type: bool
missing_packages:
  description: The packages in O(packages) that are not installed, or have another version. Also returned if the module fails.
  returned: always
  type: list
  elements: str
  sample: ["docker-ce=5:28.*"]
missing_libraries:
  description: With O(libraries), the libraries that RV(python) does not have. Also returned if the module fails.
  returned: always
  type: list
  elements: str
  sample: [docker 5.0 or newer]
python:
  description: The Python interpreter that runs the module.
  returned: always
  type: str
  sample: /usr/bin/python3.11
installed:
  description: Whether dockerd is installed.
  returned: always
  type: bool
running:
  description: Whether C(docker.service) is active.
  returned: always
  type: bool
enabled:
  description: Whether C(docker.service) starts at boot.
  returned: always
  type: bool
member:
  description: Whether the Engine has the state of a swarm, and starts as its member.
  returned: always
  type: bool
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_daemon import DaemonAndRules
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply import options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), DaemonAndRules)


if __name__ == "__main__":
    main()
