# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Create a swarm and join the hosts of the play
    description:
      - Creates a swarm if there is none, applies its settings, and joins the other hosts of the play.
      - Managers join one at a time, workers all at once.
      - If a host has a problem, such as an expired certificate or membership in another swarm, the run stops before it changes anything.
      - Unlocks managers that are locked after a restart. The key comes from a live manager.
    options:
      cluster_managers_group:
        description: The inventory group of the managers. All other hosts of the play become workers. By default C(swarm_managers_group).
        type: str
        default: swarm_managers
      cluster_advertise_addr:
        aliases: [swarm_address]
        description: The address or interface at which the other nodes reach the host. Default is C(swarm_address), else C(ansible_host).
        type: str
      cluster_listen_addr:
        aliases: [swarm_listen_addr]
        description: The address on which a manager listens. If empty, Docker's default. Default is C(swarm_listen_addr).
        type: str
        default: ""
      cluster_data_path_addr:
        aliases: [swarm_data_path_addr]
        description:
          - The address or interface for container traffic. Default is C(swarm_data_path_addr).
          - If empty, new hosts use their advertise address, and the addresses of existing nodes are not compared.
        type: str
        default: ""
      cluster_availability:
        aliases: [swarm_availability]
        description: The availability of the node when it joins. Default is C(swarm_availability).
        type: str
        choices: [active, pause, drain]
        default: active
      cluster_settings:
        aliases: [swarm_settings]
        description: The settings of the swarm, as options of M(meshwork.swarm.cluster). Other settings are not managed. Default is C(swarm_settings).
        type: dict
        default: {}
        options:
          data_path_port:
            description: UDP port for VXLAN traffic. Fixed when the swarm is created.
            type: int
          default_addr_pool:
            description: Address pools for networks without a subnet. Fixed when the swarm is created.
            type: list
            elements: str
          subnet_size:
            description: Prefix length of the subnets from the pools. Fixed when the swarm is created.
            type: int
          labels:
            description: Labels of the swarm.
            type: dict
          task_history_retention_limit:
            description: Number of old tasks that the swarm keeps for each replica.
            type: int
          snapshot_interval:
            description: Number of log entries between Raft snapshots.
            type: int
          keep_old_snapshots:
            description: Number of old Raft snapshots to keep, in addition to the newest.
            type: int
          log_entries_for_slow_followers:
            description: Number of log entries to keep after a snapshot, for slow followers.
            type: int
          heartbeat_tick:
            description: Number of ticks between two heartbeats of the leader.
            type: int
          election_tick:
            description: Number of ticks without a heartbeat before a follower starts an election.
            type: int
          dispatcher_heartbeat_period:
            description: Interval at which nodes report to the managers, such as V(5s).
            type: str
          node_cert_expiry:
            description: Validity of node certificates, such as V(2160h).
            type: str
          external_cas:
            description: External CAs that sign the certificates of the nodes.
            type: list
            elements: dict
          signing_ca_cert:
            description: The root certificate of the swarm, in PEM format. Its key is O(cluster_signing_ca_key).
            type: str
          autolock_managers:
            description: Whether managers must be unlocked with the unlock key after a restart.
            type: bool
      cluster_signing_ca_key:
        aliases: [swarm_signing_ca_key]
        description: The key of C(signing_ca_cert), in PEM format, without a passphrase. Keep it in Ansible Vault. Default is C(swarm_signing_ca_key).
        type: str
        default: ""
        no_log: true
      cluster_allow_missing_managers:
        description: Create a new swarm even if a manager of the inventory does not answer. This manager could already have a swarm.
        type: bool
        default: false
      cluster_wait_timeout:
        description: How long one host can take to join, in seconds.
        type: int
        default: 120
      cluster_unlock_key:
        aliases: [swarm_unlock_key]
        description:
          - The unlock key, needed if no other live manager can provide it. Keep it in Ansible Vault. Default is C(swarm_unlock_key).
        type: str
        default: ""
      cluster_ignored_states:
        description:
          - Problems of hosts that do not stop the run. Use it for a false alarm, as behind NAT.
        type: list
        elements: str
        choices: [clock_skewed, address_differs, address_unreachable, address_gone]
        default: []
