#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `cluster`. Its code is in module_utils/_operations/swarm, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster
short_description: Create a Docker Swarm and manage its settings
version_added: 1.0.0
description:
  - Creates a swarm if the host is in none. On a manager, changes the settings of its swarm.
  - If Docker still has networks or containers of an earlier swarm, the module restarts Docker before it creates the new swarm.
  - An option that is not set is not managed. The module neither compares nor resets it.
  - The settings O(data_path_port), O(default_addr_pool) and O(subnet_size) are fixed when the swarm is created. If they differ, the module
    fails and changes nothing.
  - Docker has no default log driver for a whole swarm. Its API accepts one, but ignores it. Set the default for each node in
    C(daemon.json), or use the option C(logging) of M(meshwork.swarm.services) for a service.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.addresses
  - meshwork.swarm.engine.changing
requirements:
  - cryptography and PyNaCl on the host, for O(force_new_cluster) with O(unlock_key)
options:
  rotate:
    description:
      - Secrets to rotate. Each run with this option is a change.
      - Hosts join with V(worker_token) or V(manager_token). V(unlock_key) unlocks managers after a restart.
      - V(ca) is the root CA for the certificates of the nodes. The swarm creates a new one, and the module waits until every node has a new
        certificate. The join tokens change, too.
    type: list
    elements: str
    choices: [worker_token, manager_token, unlock_key, ca]
    default: []
  force_new_cluster:
    description:
      - Create a new cluster from the swarm state of this host, with this host as the only manager (C(docker swarm init
        --force-new-cluster)). All services, networks, secrets and configs stay.
      - Use it if a swarm has lost the majority of its managers, or after M(meshwork.swarm.restore).
      - The module restarts Docker, so the tasks of this host restart. Tasks on other hosts continue. The other nodes reconnect
        automatically if they know this host by its address.
      - The module fails if the swarm has a leader and other managers. It does nothing if this host is already the only manager.
      - The module does not compare or change settings in the same run.
    type: bool
    default: false
  unlock_key:
    description:
      - The unlock key of the swarm. Required for O(force_new_cluster) if autolock is on.
      - Docker cannot create a new cluster from a locked state (moby#36852). So the module first decrypts the key of the node on disk.
        Autolock is off in the new cluster. To turn it on, set O(autolock_managers) in another task.
    type: str
  data_path_port:
    description:
      - UDP port for VXLAN traffic, from 1024 to 49151. Fixed when the swarm is created. The default of Docker is 4789.
      - With Engine 20.10, encrypted networks need 4789.
    type: int
  default_addr_pool:
    description:
      - Address pools for networks without a subnet. Fixed when the swarm is created. The default of Docker is V(10.0.0.0/8).
    type: list
    elements: str
  subnet_size:
    description:
      - Prefix length of the subnets from the pools. Fixed when the swarm is created. The default of Docker is 24.
    type: int
  labels:
    description:
      - Labels of the swarm. The module removes labels that are not listed.
    type: dict
  task_history_retention_limit:
    description:
      - Number of old tasks that the swarm keeps for each replica. The default of Docker is 5.
    type: int
  snapshot_interval:
    description:
      - Number of log entries between Raft snapshots. The default of Docker is 10000.
    type: int
  keep_old_snapshots:
    description:
      - Number of old Raft snapshots to keep, in addition to the newest. The default of Docker is 0.
    type: int
  log_entries_for_slow_followers:
    description:
      - Number of log entries to keep after a snapshot, for slow followers. The default of Docker is 500.
    type: int
  heartbeat_tick:
    description:
      - Number of ticks between two heartbeats of the leader. The default of Docker is 1.
    type: int
  election_tick:
    description:
      - Number of ticks without a heartbeat before a follower starts an election. The default of Docker is 10.
    type: int
  dispatcher_heartbeat_period:
    description:
      - Interval at which nodes report to the managers. The default of Docker is V(5s).
    type: str
  node_cert_expiry:
    description:
      - Validity of node certificates. The default of Docker is V(2160h).
      - A change applies to certificates that are issued after a restart of Docker on the leader.
    type: str
  external_cas:
    description:
      - External CAs that sign the certificates of the nodes. The module removes entries that are not listed. An empty list removes all.
      - If one of them uses the current root certificate of the swarm, the managers no longer issue certificates themselves.
    type: list
    elements: dict
    suboptions:
      url:
        description:
          - URL for signing requests, such as V(https://ca.example.org:8888/api/v1/cfssl/sign).
        type: str
        required: true
      protocol:
        description:
          - Protocol of the CA.
        type: str
        choices: [cfssl]
        default: cfssl
      options:
        description:
          - Options of the protocol.
        type: dict
      ca_cert:
        description:
          - The root certificate for which the CA signs, in PEM format. The default is the current root certificate of the swarm.
        type: str
  signing_ca_cert:
    description:
      - The root certificate of the swarm, in PEM format. It must be valid for at least one more year.
      - If the swarm has another root certificate, the module replaces it, and waits until every node has a new certificate. The join tokens
        change, too.
      - Not allowed together with V(ca) in O(rotate).
    type: str
  signing_ca_key:
    description:
      - The private key of O(signing_ca_cert), in PEM format, without a passphrase. It is not required if an entry of O(external_cas) signs
        for this certificate.
      - The module sends it only when the certificate changes. It cannot be compared, since Docker never returns it. It is never shown.
    type: str
  autolock_managers:
    description:
      - Whether managers must be unlocked with the unlock key after a restart.
    type: bool
seealso:
  - module: meshwork.swarm.membership
  - module: meshwork.swarm.nodes
"""

EXAMPLES = r"""
- name: Create a swarm on the first manager
  meshwork.swarm.cluster:
    advertise_addr: 10.0.0.11
    default_addr_pool:
      - 10.50.0.0/16
    subnet_size: 24

- name: Keep fewer old tasks
  meshwork.swarm.cluster:
    task_history_retention_limit: 2

- name: Continue with this manager alone after the majority was lost for good
  meshwork.swarm.cluster:
    force_new_cluster: true
    advertise_addr: 10.0.0.11

- name: Rotate the join tokens
  meshwork.swarm.cluster:
    rotate: [worker_token, manager_token]

- name: Use your own root certificate for the nodes
  meshwork.swarm.cluster:
    signing_ca_cert: "{{ lookup('ansible.builtin.file', 'ca/swarm.crt') }}"
    signing_ca_key: "{{ vault_swarm_ca_key }}"
"""

RETURN = r"""
cluster:
  description:
    - The settings of the swarm, in the form of the options. In check mode, the planned settings. C(signing_ca_cert) is the root certificate
      that the nodes trust.
  returned: always
  type: dict
membership:
  description: The membership of this host, as M(meshwork.swarm.cluster_info) returns it.
  returned: always
  type: dict
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.apply import ClusterWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), ClusterWork)


if __name__ == "__main__":
    main()
