# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Open the ports of Docker Swarm for the hosts of the cluster only
    description:
      - Opens the ports of Docker Swarm on each host for the hosts in the group C(swarm), and blocks them for all other hosts.
      - The role needs no variables. It reads the addresses from the inventory and from the swarm.
    version_added: "1.0.0"
    author: The meshwork.swarm contributors
    options:
      firewall_state:
        description:
          - V(absent) removes the rules of this role, and no others. C(swarm_firewall_state) overrides this variable.
          - V(started), V(stopped), V(restarted) and V(reloaded) are values of the role geerlingguy.firewall. Here they mean V(present).
        type: str
        choices: [present, absent, started, stopped, restarted, reloaded]
        default: present
      firewall_backend:
        description:
          - The firewall to use. V(firewalld) starts it if necessary, which can restart Docker.
          - The role never stops firewalld.
        type: str
        choices: [auto, firewalld, ufw, nftables, iptables]
        default: auto
      firewall_role:
        description:
          - The role of the host in the swarm.
          - The default is V(manager) for the hosts of the group C(swarm_managers) and for current managers, else V(worker).
        type: str
        choices: [manager, worker]
      firewall_peers:
        description:
          - The addresses that can reach the ports of Docker Swarm. The role always adds the nodes of the swarm.
          - The default is the addresses of all hosts in the group C(swarm).
          - The address of a host is its C(swarm_address), or else its C(ansible_host). Its C(swarm_data_path_addr) counts, too.
        type: list
        elements: str
      firewall_data_path_port:
        description:
          - The UDP port of the overlay networks.
          - The default is the port of the running swarm. For a new swarm, it is C(swarm_settings.data_path_port), else 4789.
        type: int
      firewall_encrypted:
        description:
          - Whether to allow ESP, the IP protocol of encrypted networks. The default is true if a network is encrypted.
          - The role checks the networks of the swarm, C(swarm_networks) and C(swarm_ingress).
        type: bool
      firewall_block_others:
        description:
          - Whether to close the ports of the swarm for all hosts that are not peers. With V(false), your other rules decide.
        type: bool
        default: true
      firewall_persistent:
        description: Whether the rules load at boot. V(false) is not possible with firewalld.
        type: bool
        default: true
      firewall_published:
        description:
          - Published ports, and the only clients that can reach them. The default is C(swarm_published).
          - If you delete a limit and an entry still publishes the port, any client can reach the port.
            If no entry publishes it, the limit stays until the port has closed.
          - If neither this variable nor C(swarm_published) is set, existing limits stay.
        aliases: [swarm_published]
        type: list
        elements: dict
        options:
          port:
            description: The published port, or a range such as V(30000-30019).
            type: str
            required: true
          protocol:
            description: The protocol of the port.
            type: str
            choices: [tcp, udp, sctp]
            default: tcp
          sources:
            description: Addresses and subnets, or V(peers) for all hosts of the cluster. With an empty list, no other host can reach the port.
            type: list
            elements: str
            required: true
      firewall_block_local_vxlan:
        description:
          - Whether to block programs on the host from sending to the data path port, because of CVE-2026-92542.
          - The default is true if a network is encrypted.
        type: bool
      firewall_keep_rules:
        description: Whether each host runs the guard. After a reload or flush of the firewall, the guard restores the rules of this role and of Docker.
        type: bool
        default: true
        version_added: 1.5.0
      firewall_confirm_within:
        description: >-
          How long a host waits for a new SSH connection after its rules change, in seconds.
          If no connection succeeds, the host restores its previous rules. V(0) turns this off.
        type: int
        default: 60
      firewall_restart_docker:
        description:
          - Whether to restart Docker, one host at a time, if it has lost rules that the guard cannot restore.
        type: bool
        default: true
