#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `firewall`. Its code is in module_utils/_firewall, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: firewall
short_description: Open the ports of Docker Swarm for the hosts of the cluster only
version_added: 1.0.0
description:
  - Opens the ports of Docker Swarm on this host for the hosts of the cluster, and blocks them for all other hosts.
  - These are 2377/tcp on managers, 7946/tcp, 7946/udp and the data path port over UDP (VXLAN). Encrypted overlay networks also need ESP (IP
    protocol 50).
  - If the rules of this host block its packets to the peers, the module also opens these ports in that direction, in the chain
    C(MESHWORK-SWARM-OUT) or C(meshwork_swarm_out), or in the policy C(meshwork-swarm-to) (firewalld 1.0 or newer).
  - Limits the clients of published ports (O(published)). These rules apply before Docker's address translation, to the routing mesh and to
    ports in host mode.
  - The module reads the active rules of the host, and restores its own if a user or a program has changed them. Other rules stay as they
    are, including those of Docker.
  - With firewalld, the rules are the policy C(meshwork-swarm) and the ipsets C(meshwork-swarm-4) and C(meshwork-swarm-6). The limits of
    published ports are in the table C(inet meshwork_swarm) of nftables. With C(FirewallBackend=iptables), they are direct rules.
  - The module compares the rules of Docker before and after its change, and fails if some are missing and Docker does not restore them. See
    RV(lost_docker_rules).
  - With nftables, the module's rules are the table C(inet meshwork_swarm). C(meshwork-swarm-nftables.service) loads it at boot, and after
    each start and reload of C(nftables.service).
  - In nftables, each chain can drop a packet, even if another one accepts it. So each C(input) chain of yours that drops or rejects packets
    gets one rule at its start, which jumps to the chain C(meshwork_swarm) in the same table. That chain allows the peers. Tables of
    programs such as Docker, libvirt, Kubernetes and fail2ban do not change.
  - With iptables, they are the chain C(MESHWORK-SWARM) in the filter table, the chain C(MESHWORK-PUBLISHED) in the mangle table, and the
    same ipsets as for firewalld. C(meshwork-swarm-firewall.service) loads them at boot, before Docker starts.
  - With ufw, they are the same chains as for iptables. They come before those of ufw, and C(ufw status) does not list them.
  - The module fails, and changes nothing, if the rules would block its own SSH connection.
author:
  - The meshwork.swarm contributors (@meshwork)
requirements:
  - For iptables and ufw, the programs C(iptables) and C(ipset).
  - For nftables, the program C(nft), tested with 1.0.6. If it is installed, the module also runs it for the other backends. It must support
    JSON.
  - For firewalld, version 0.9.0 or newer. With its backend nftables, O(published) and O(block_local_vxlan) also need C(nft). Without it,
    the module uses direct rules, unless firewalld would remove the rules of Docker for them.
attributes:
  check_mode:
    description: Returns the changes that a real run would make, and changes nothing.
    support: full
  diff_mode:
    description: Shows the steps, and the peers and rules before and after them.
    support: full
  idempotent:
    description: A second run changes nothing.
    support: full
options:
  state:
    description:
      - V(present) applies the rules that the other options define.
      - On a node, V(absent) fails without a change if the remaining firewall would block other nodes, and prints the rules to add.
      - V(absent) removes the rules of this module, and no others. firewalld keeps an empty policy and two empty sets until its next reload
        or restart.
      - V(confirmed) confirms the rules of a run with O(confirm_within). It fails if the host has already restored its previous rules. You
        need it only after a task with C(async).
    type: str
    choices: [present, absent, confirmed]
    default: present
  backend:
    description:
      - The firewall to use.
      - V(auto) uses firewalld if it is running, or ufw if it is active. Otherwise it uses nftables if you have rules of nftables, or if
        this module has created its rules there. Otherwise it uses iptables.
      - You have rules of nftables if C(nftables.service) is enabled, or if there is an C(input) chain that neither C(iptables-nft) nor a
        program such as Docker, libvirt, Kubernetes or fail2ban has created. An empty chain that accepts all packets does not count.
      - The module fails if two firewalls are active, or if firewalld is not running but starts at the next boot.
      - If an earlier run has used another backend, the module removes its rules there. It keeps the rules for published ports if
        O(published) is not set.
      - The module does not stop firewalld. To change from firewalld to another backend, run C(systemctl disable --now firewalld) and
        C(systemctl restart docker) first.
      - V(iptables) works with C(iptables-legacy) and C(iptables-nft).
    type: str
    choices: [auto, firewalld, ufw, nftables, iptables]
    default: auto
  start_firewalld:
    description:
      - Whether to start and enable firewalld if it is not running, with O(backend=firewalld). It starts with the rules of the swarm.
      - Restart Docker afterwards. Before Engine 29.9.3, or without D-Bus at its start, it does not notice that firewalld has started.
      - Over SSH, this needs O(confirm_within), since the zones of firewalld could block the connection.
    type: bool
    default: false
  role:
    description:
      - The role of this host in the swarm. 2377/tcp is open on managers only.
      - V(edge) is a host outside of the swarm. It has no rules for the ports of the swarm.
      - Required with O(state=present).
    type: str
    choices: [manager, worker, edge]
  peers:
    description:
      - The IPv4 and IPv6 addresses from which the hosts of the cluster connect to each other. The list can include this host.
      - The list is exact. A host that is not in it is blocked (see O(exclusive)).
      - Required with O(state=present).
    type: list
    elements: str
  exclusive:
    description:
      - Whether to remove all other addresses from the rules.
      - With V(false), the module only adds addresses, and ESP stays open. Use it while no manager can list the nodes of the swarm, since a
        node whose address is removed can no longer reach this host.
    type: bool
    default: true
  data_path_port:
    description:
      - The UDP port of the overlay networks, from C(docker swarm init --data-path-port).
      - A port from 1024 to 49151.
      - If it is not set, it is the port that Docker uses on this host, else that of the current rules, else 4789.
    type: int
  encrypted:
    description:
      - Whether an overlay network of the swarm is encrypted. Then the module also opens ESP and decrypted VXLAN for the peers.
      - If it is not set, these rules stay. The module adds them if this host uses an encrypted network.
    type: bool
  vrrp:
    description:
      - Whether to open VRRP for the peers, which floating addresses need. If it is not set, this rule stays as it is.
      - VRRP of other hosts is never blocked, since another keepalived can use it.
    type: bool
    version_added: 1.3.0
  block_others:
    description:
      - Whether to block the ports of the swarm for hosts that are not peers. They get the ICMP error "administratively prohibited".
      - With nftables, no other rule can override this block.
      - With iptables, ufw and firewalld, the first matching rule decides. The rules of this module come before the zones of firewalld and
        the chains of ufw. Your own rules can still accept other hosts if they come first, for example a rule above the jump to
        C(MESHWORK-SWARM), a direct rule of firewalld, or a policy with a priority below -100.
      - With V(false), your other rules decide about these hosts. Any host that reaches the data path port can then inject packets into
        unencrypted overlay networks.
      - ESP of other hosts is never blocked, since another VPN can use it.
    type: bool
    default: true
  persistent:
    description:
      - Whether the rules load at boot. V(false) is not possible with firewalld.
    type: bool
    default: true
  published:
    description:
      - Published ports, and the only clients that can reach them on this host. Packets of other clients are dropped. The rules apply to the
        routing mesh and to ports in host mode.
      - The list is exact. The module removes its rules for other ports, so any client can reach them. An empty list removes all of these
        rules. The role firewall keeps a limit until its port has closed.
      - If it is not set, existing rules for published ports stay.
      - The host itself always reaches its ports. Containers that connect to an address of their own host need their subnet in the sources.
      - If a source is removed from the list, its open connections are interrupted.
      - The rules only block clients. They do not override other rules that drop packets, for example in a C(forward) chain.
    type: list
    elements: dict
    suboptions:
      port:
        description: The published port, from 1 to 65535, or a range such as V(30000-30019). List each port and protocol only once.
        type: str
        required: true
      protocol:
        description: The protocol of the port.
        type: str
        choices: [tcp, udp, sctp]
        default: tcp
      sources:
        description:
          - Addresses and subnets, IPv4 and IPv6, such as C(10.0.0.0/8). V(peers) stands for the addresses in O(peers).
          - With an empty list, no other host can reach the port. If all sources are IPv4 addresses, no IPv6 client can reach it, and vice
            versa.
        type: list
        elements: str
        required: true
  block_local_vxlan:
    description:
      - Whether to block programs on this host from sending to the data path port. Only the kernel needs to send to this port.
      - Use it with encrypted networks and Docker Engine before 25.0.19, or from 26.0.0 to 29.8.1. Any user of the host could otherwise
        inject packets into these networks (CVE-2026-92542). Other Engines have a rule for this, until a flush removes it.
      - If it is not set, this rule stays as it is.
    type: bool
  keep_rules:
    description:
      - Whether the host runs C(meshwork-swarm-guard.service). When another program reloads or flushes the firewall, it keeps
        encrypted networks encrypted, and restores the rules of Docker within seconds. With O(persistent), it also restores those of this
        module.
      - If it is not set, the guard stays as it is. O(state=absent) removes it.
    type: bool
    version_added: 1.5.0
  confirm_within:
    description:
      - The host restores its previous rules after this number of seconds, unless a new SSH connection confirms the new ones. V(0) turns
        this off.
      - Ansible opens this connection automatically after the module has ended. If it fails, the task fails. Only after a task with C(async)
        do you need to run the module again yourself, with O(state=confirmed).
      - The time starts when the module ends. If the module hangs, the time starts after ten minutes.
      - Until the confirmation or the end of the rollback, the module makes no other change on this host.
    type: int
    default: 0
notes:
  - firewalld reads a new policy only during a reload. So the first run reloads it, and later runs do not. The module restores the runtime
    settings of the zones after the reload.
  - With firewalld, open connections of a removed peer continue until they close, since firewalld accepts established connections first.
  - A reload of firewalld removes rules of older Docker Engines. RV(reloads_firewalld) shows whether the module reloads it, and
    RV(missing_docker_rules) which rules are missing after an earlier reload.
  - With nftables, the module does not override drops in other hooks than C(input), or drops of iptables. If the chain INPUT of
    C(iptables-nft) blocks all unknown packets, the module fails.
seealso:
  - name: Open protocols and ports between the hosts
    description: The ports of Docker Swarm in the Docker documentation.
    link: https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts
"""

EXAMPLES = r"""
- name: Open the ports of a manager for three hosts
  meshwork.swarm.firewall:
    role: manager
    peers:
      - 10.77.0.11
      - 10.77.0.12
      - 10.77.0.13

- name: Open the ports of a worker for encrypted networks, over IPv4 and IPv6
  meshwork.swarm.firewall:
    role: worker
    encrypted: true
    data_path_port: 4790
    peers: "{{ groups['swarm'] | map('extract', hostvars, 'swarm_address') + ['fd00:77::11', 'fd00:77::12'] }}"

- name: Limit a published port to the office and the cluster, with an automatic rollback
  meshwork.swarm.firewall:
    role: worker
    peers: [10.77.0.11, 10.77.0.12, 10.77.0.13]
    published:
      - port: 8080
        sources: [192.0.2.0/24, peers]
    confirm_within: 60

- name: Remove the rules
  meshwork.swarm.firewall:
    state: absent
"""

RETURN = r"""
backend:
  description: The firewall that has the rules.
  type: str
  returned: when the options are valid
  sample: iptables
peers:
  description: The allowed addresses in their canonical form, IPv4 first.
  type: list
  elements: str
  returned: when the options are valid
  sample: [10.77.0.11, 10.77.0.12, 10.77.0.13]
rules:
  description: The ports and protocols that are open for the peers.
  type: list
  elements: dict
  returned: when the options are valid
  contains:
    purpose:
      description: A short name, which is also in the comment of the rule.
      type: str
      sample: gossip-udp
    protocol:
      description: The protocol, V(tcp), V(udp) or V(esp).
      type: str
      sample: udp
    port:
      description: The port. Not set for ESP.
      type: int
      sample: 7946
    ipsec:
      description: Whether the rule matches only packets that IPsec has authenticated.
      type: bool
      sample: false
    description:
      description: What the swarm uses the port for.
      type: str
      sample: communication between nodes
open_ports:
  description: The published ports of this host that any client can reach, over IPv4 or IPv6, unless a rule of your own denies it.
  type: list
  elements: str
  returned: when the options are valid
  sample: [8080/tcp]
docker_rules:
  description:
    - Docker's own rules in iptables or nftables before the change, as a list of the ports that it publishes.
    - With firewalld also V(encryption), the rule that encrypts packets of encrypted networks, and V(isolation), the rules that isolate
      Docker's bridges from each other.
  type: list
  elements: str
  returned: when the options are valid
  sample: [8080/tcp, encryption, isolation]
missing_docker_rules:
  description:
    - Rules of Docker that were missing before the change. These are ports of the routing mesh, V(isolation), V(encryption) and
      V(forwarding), the jumps to its chains. V(IPsec) stands for the policies and states of encrypted networks.
    - A reload of firewalld removes rules of Docker. Those of encryption return only with O(keep_rules), or when Docker restarts.
      Engines from 29.0.0 on restore the others within seconds, and older ones only some of them.
  type: list
  elements: str
  returned: when the options are valid
  sample: [8080/tcp, isolation]
lost_docker_rules:
  description:
    - Rules of Docker that the change has removed, and that have not returned. The module then fails, and its own rules stay.
    - Restart Docker to restore them. The role P(meshwork.swarm.firewall#role) does this on one host at a time.
  type: list
  elements: str
  returned: when rules are lost
  sample: [8080/tcp, forwarding]
  version_added: 1.8.0
confirmation_pending:
  description:
    - Whether the host will restore its previous rules unless they are confirmed with O(state=confirmed) within O(confirm_within) seconds.
      In check mode, whether a real run would need a confirmation.
  type: bool
  returned: when the options are valid
reloads_firewalld:
  description:
    - Whether the module reloads firewalld. Docker can lose rules then. See RV(lost_docker_rules).
  type: bool
  returned: when the options are valid
starts_firewalld:
  description:
    - Whether firewalld must start, since it was not running with O(backend=firewalld). The module starts it only with O(start_firewalld),
      and fails otherwise.
  type: bool
  returned: when the options are valid
  sample: false
missing_packages:
  description: The packages that must be installed first. The module fails if there are any, except in check mode.
  type: list
  elements: str
  returned: when the options are valid
  sample: [ipset]
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

import os

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import FirewallContext
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import build, options
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_demotion import build_demotion
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_limits import build_limits, can_limit, check_limits
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import Confirmation


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec=options(),
        required_if=[("state", "present", ("role", "peers"))],
        supports_check_mode=True,
    )
    if module.params["state"] == "confirmed":
        run(module, lambda _module: Confirmation(Host()))
    elif FirewallContext.of(module.params).only_demotion:
        # a user in the group docker can demote a node, but cannot read its rules
        if os.geteuid() == 0:
            run(module, build_demotion)
        else:
            run_reading(module, lambda _module: {})
    elif not FirewallContext.of(module.params).only_limits:
        run(module, build)
    elif can_limit(module.params, Host()):
        run(module, build_limits)
    else:
        run_reading(module, lambda module: check_limits(module.params, Host()))


if __name__ == "__main__":
    main()
