#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `restore`. Its code is in module_utils/_cluster/archives."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restore
short_description: Restore the state of a Docker Swarm on a host
version_added: 1.0.0
description:
  - Restores an archive of M(meshwork.swarm.backup). The host becomes the manager that the archive comes from.
  - Stops the Engine, extracts the archive into the state folder, and starts the Engine.
  - Fails without any change if the checksum is wrong, or if the host has the state of a swarm and O(replace) is false.
  - If the swarm had other managers, or if the host has another address, run M(meshwork.swarm.cluster) with
    O(meshwork.swarm.cluster#module:force_new_cluster) afterwards. This host is then the only manager.
  - After an interruption, run the module again. Until the restore is complete, the host is not in a swarm.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
requirements:
  - cryptography and PyNaCl on the host, with O(unlock_key)
options:
  path:
    description:
      - The path of the archive on the host.
    type: path
    required: true
  checksum:
    description:
      - The SHA-256 checksum of the archive, as C(sha256sum) prints it.
    type: str
    required: true
  replace:
    description:
      - Replace the state on this host, also a newer one of the same swarm. The old state is moved to another folder, not deleted.
      - With V(true), each run restores the archive again.
    type: bool
    default: false
  unlock_key:
    description:
      - The unlock key of the swarm. Required if autolock was on at the time of the backup.
    type: str
seealso:
  - module: meshwork.swarm.backup
  - module: meshwork.swarm.cluster
"""

EXAMPLES = r"""
- name: Restore the state of the swarm on a new machine
  meshwork.swarm.restore:
    path: /root/swarm.tar.gz
    checksum: 2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae

- name: Make this machine the only manager, at its own address
  meshwork.swarm.cluster:
    force_new_cluster: true
    advertise_addr: 10.0.0.14
"""

RETURN = r"""
membership:
  description: The membership of this host in the swarm. In check mode, the planned membership.
  returned: always
  type: dict
manifest:
  description: The description of the archive. It contains no secrets.
  returned: if the archive is valid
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
    nodes:
      description: The nodes of the swarm, each with its C(id), C(hostname), C(role) and C(address).
      type: list
      elements: dict
    services:
      description: The names of the services. Archives of versions before 3.0.0 lack this key.
      type: list
      elements: str
    secrets:
      description: The same for the secrets.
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
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.bridge_subnets import LocalAddresses
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import ClusterContext
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan, Step
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Reconciliation
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.balancers import find_gwbridge
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.local_addresses import read_local_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import (
    StateFolder,
    archived_key,
    read_archive,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply_isolation import is_isolated, isolate
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply_key import decrypted
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import Restored, show_manifest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.plan import RequestedState, Target, plan_restore
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import show_membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.read import own_membership, state_folder
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply_service


class RestoreWork(Reconciliation[Target]):
    """The restore of an archive on this host."""

    uninterruptible = True

    def __init__(self, module: Any) -> None:
        self._params: Mapping[str, Any] = module.params
        self._warn = module.warn
        params = self._params
        self.requested = RequestedState(params["path"], params["replace"], params["unlock_key"] or "")
        self.engine = client.connect(params)
        self.deadline = float(params["wait_timeout"])
        self._digest = module.sha256(self.requested.path)
        if not self._digest:
            raise SwarmError(f"{self.requested.path}: this host has no such file. Copy the archive there first.")
        self._manifest = read_archive(self.requested.path, self._digest, params["checksum"].lower())
        if self._manifest.autolock and self.requested.unlock_key:
            decrypted(archived_key(self.requested.path), self.requested.unlock_key)
        self._gwbridge = find_gwbridge(Host())
        self._old_state = time.strftime("swarm-before-%Y%m%dT%H%M%SZ", time.gmtime())
        self._has_restored = False

    def read(self) -> Target:
        folder = state_folder(self.engine)
        membership, occupied = own_membership(self.engine, settled=False), StateFolder(folder).occupied(self._digest)
        local = read_local_addresses(self.engine) if membership.state == "inactive" else LocalAddresses()
        is_from_archive = StateFolder(folder).restored().checksum == self._digest
        # the role ends the isolation when the services without data are stopped
        return Target(membership, self._manifest, folder, occupied, local, is_from_archive, self._has_restored or is_isolated())

    def plan(self, found: Target) -> Plan[Target]:
        self._folder = StateFolder(found.folder)
        return plan_restore(self.requested, found, self._old_state)

    def apply(self, step: Step) -> None:
        if step.action == "create":
            self.engine.do(step.call)
        elif step.action == "stop":
            apply_service.control(apply_service.STOP, self.deadline)
        elif step.action == "move":
            self._folder.move_to(self._old_state)
        elif step.action == "restore":
            self._restore()
        elif step.action == "start":
            self._isolate()
            apply_service.control(apply_service.START, self.deadline)
            self.engine = client.connect(self._params)

    def _isolate(self) -> None:
        isolation = ClusterContext.of(self._params).isolation
        if not isolation:
            return
        try:
            isolate(int(isolation["data_path_port"]), isolation["note"], self._gwbridge)
        except SwarmError as error:
            self._warn(f"{error}. For some seconds, clients can reach services that lack their data.")

    def _restore(self) -> None:
        """Extract the archive. If that fails, start the Engine. The host is not in a swarm then."""
        try:
            self._folder.restore(self.requested.path, self._digest, self.requested.unlock_key if self._manifest.autolock else "")
            self._folder.record(Restored(self._digest, self._manifest.created, self._manifest.hostname))
            self._has_restored = True
        except SwarmError:
            apply_service.control(apply_service.START, self.deadline)
            raise

    def pending(self, found: Target) -> Sequence[str]:
        """If the swarm had several managers, this one has no leader now and stays pending. The restore is complete then, too."""
        membership = found.membership
        restored = membership.state in ("active", "pending") and membership.node_id == self._manifest.node_id
        return () if restored else (f"the Engine does not use the restored state: {membership.error or membership.state}",)

    def show(self, state: Target) -> Mapping[str, Any]:
        shown = show_membership(state.membership)
        return {"membership": {name: shown[name] for name in ("state", "role", "node_id", "node_addr")}}

    def results(self, state: Target) -> Mapping[str, Any]:
        return {"membership": show_membership(state.membership), "manifest": show_manifest(self._manifest)}


def main() -> None:
    """Run the module."""
    spec = {
        **client.argument_spec(),
        **client.wait_option(),
        "path": {"type": "path", "required": True},
        "checksum": {"type": "str", "required": True},
        "replace": {"type": "bool", "default": False},
        "unlock_key": {"type": "str", "no_log": True},
    }
    run(AnsibleModule(argument_spec=spec, supports_check_mode=True), RestoreWork)


if __name__ == "__main__":
    main()
