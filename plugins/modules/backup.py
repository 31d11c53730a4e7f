#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `backup`. Its code is in module_utils/_cluster/archives, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup
short_description: Back up the state of a Docker Swarm from a manager
version_added: 1.0.0
description:
  - Stops the Engine of a manager, writes its swarm state to an archive, and starts the Engine again, even if the backup fails.
  - The archive contains the services, networks, secrets and configs of the swarm, and the key of its CA. Only root can read it.
  - Without autolock, this file is not encrypted. The role C(backup) moves it into Ansible Vault on the controller.
  - With autolock, the module unlocks the manager after the start. The unlock key is neither in the archive nor in any output.
  - While the Engine is stopped, the tasks of this host do not run, and the swarm has one manager fewer. The module fails without any change
    if the swarm would lose its majority.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
attributes:
  idempotent:
    support: none
    description: Each run creates an archive.
options:
  path:
    description:
      - The path of the archive on the host. An existing file is replaced when the new archive is complete.
    type: path
    required: true
  allow_interruption:
    description:
      - Allow a backup during which the swarm has no majority. With one or two managers, this is always the case.
    type: bool
    default: false
seealso:
  - module: meshwork.swarm.restore
"""

EXAMPLES = r"""
- name: Back up the state of the swarm
  meshwork.swarm.backup:
    path: /root/swarm.tar.gz

- name: Back up a swarm with a single manager
  meshwork.swarm.backup:
    path: /root/swarm.tar.gz
    allow_interruption: true
"""

RETURN = r"""
path:
  description: The path of the archive.
  returned: always
  type: str
manifest:
  description: The description of the archive. It contains no secrets.
  returned: if the host is a live manager
  type: dict
  contains:
    cluster_id:
      description: The ID of the swarm.
      type: str
    node_id:
      description: The node ID of the manager that the archive comes from.
      type: str
    hostname:
      description: The hostname of this manager.
      type: str
    node_addr:
      description: The address of this manager.
      type: str
    engine_version:
      description: The version of its Engine.
      type: str
    autolock:
      description: Whether the state is encrypted with the unlock key of the swarm, which is not in the archive.
      type: bool
    created:
      description: The time of the backup in UTC.
      type: str
      sample: "2026-11-20T14:45:41Z"
    availability:
      description: The availability of the node before it was drained for the backup. Empty if no role has saved one.
      type: str
    nodes:
      description: The nodes of the swarm, each with its C(id), C(hostname), C(role) and C(address).
      type: list
      elements: dict
    services:
      description: The names of the services.
      type: list
      elements: str
    secrets:
      description: The names of the secrets.
      type: list
      elements: str
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan, Step
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Reconciliation
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import write_archive
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import Manifest, describe_state, show_manifest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.plan import Source, plan_backup
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.apply_unlock import unlock_after_restart
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.read import own_membership, state_folder
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.read import list_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply_service
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_saved_availability import read_saved_availability
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.model import read_swarm


class BackupWork(Reconciliation[Source]):
    """A backup of the swarm state on this manager."""

    uninterruptible = True

    def __init__(self, module: Any) -> None:
        self._params: Mapping[str, Any] = module.params
        self.engine = client.connect(self._params)
        self.deadline = float(self._params["wait_timeout"])
        self._path = str(self._params["path"])
        self._manifest: Manifest | None = None
        self._folder = ""
        self._unlock_key = ""
        self._archived = False

    def read(self) -> Source:
        self._folder = state_folder(self.engine)
        membership = own_membership(self.engine)
        if self._archived or not membership.live_manager:
            return Source(membership, archived=self._archived)
        nodes, swarm = list_nodes(self.engine), read_swarm(self.engine.get("/swarm"))
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        saved = read_saved_availability(Host()).of(membership.node_id)
        manifest = describe_state(membership, swarm, nodes, now, saved)
        return Source(membership, replace(manifest, services=self._names("/services"), secrets=self._names("/secrets")), nodes)

    def _names(self, path: str) -> list[str]:
        return sorted(document["Spec"]["Name"] for document in self.engine.get(path) or ())

    def plan(self, found: Source) -> Plan[Source]:
        self._manifest = self._manifest or found.manifest
        return plan_backup(self._path, self._params["allow_interruption"], found)

    def apply(self, step: Step) -> None:
        if step.action == "start":
            apply_service.control(apply_service.START, self.deadline)
            self.engine = client.connect(self._params)
        elif step.action == "unlock":
            self._unlock()
        else:
            self._apply_or_start_engine(step)

    def _unlock(self) -> None:
        unlock_after_restart(self.engine, self._unlock_key, self.deadline)

    def _apply_or_start_engine(self, step: Step) -> None:
        """Apply a step that needs a stopped Engine. If it fails, start the Engine. Raises SwarmError."""
        try:
            if step.action == "stop":
                if self._manifest and self._manifest.autolock:
                    self._unlock_key = str(self.engine.get("/swarm/unlockkey").get("UnlockKey") or "")
                apply_service.control(apply_service.STOP, self.deadline)
            elif self._manifest:
                write_archive(self._path, self._folder, self._manifest)
                self._archived = True
        except SwarmError:
            apply_service.control(apply_service.START, self.deadline)
            if self._unlock_key:
                self.engine = client.connect(self._params)
                # after a refused stop, the manager is still unlocked
                if own_membership(self.engine).state == "locked":
                    self._unlock()
            raise

    def pending(self, found: Source) -> Sequence[str]:
        """After the start, this host must be a live manager again."""
        membership = found.membership
        return () if membership.live_manager else (f"this host is not a live manager again: {membership.error or membership.state}",)

    def show(self, state: Source) -> Mapping[str, Any]:
        return {"archive": self._path} if state.archived else {}

    def results(self, state: Source) -> Mapping[str, Any]:
        return {"path": self._path, **({"manifest": show_manifest(self._manifest)} if self._manifest else {})}


def main() -> None:
    """Run the module."""
    spec = {
        **client.argument_spec(),
        **client.wait_option(),
        "path": {"type": "path", "required": True},
        "allow_interruption": {"type": "bool", "default": False},
    }
    run(AnsibleModule(argument_spec=spec, supports_check_mode=True), BackupWork)


if __name__ == "__main__":
    main()
