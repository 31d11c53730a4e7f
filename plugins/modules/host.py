#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `host`. Its code is in module_utils/_hosts/settings, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: host
short_description: Configure the kernel of a host for Docker Swarm
version_added: 1.0.0
description:
  - Loads the kernel modules and sets the kernel parameters (sysctls) that Docker needs for a swarm, now and at boot.
  - Tests in a temporary network namespace if the kernel supports VXLAN, IPVS, the iptables rules of Docker and, for encrypted networks,
    IPsec. If a feature is missing, the module changes nothing and names the fix. The kernel loads the modules of the tested features, also
    in check mode.
  - Can exclude Docker's interfaces from systemd-networkd and NetworkManager, and turn off offloads of network cards that damage VXLAN
    packets.
  - Changes only its own files, which are those of O(prune_days),
    C(/etc/modules-load.d/meshwork-swarm.conf), C(/etc/sysctl.d/99-zz-meshwork-swarm.conf),
    C(/etc/systemd/network/00-meshwork-swarm.network), C(/etc/NetworkManager/conf.d/90-meshwork-swarm.conf),
    C(/etc/udev/rules.d/90-meshwork-swarm-offload.rules) and C(/etc/systemd/system/docker.service.d/90-meshwork-swarm.conf).
  - On a host with one processor, dockerd uses C(GOMAXPROCS=2) from its next start. Without this setting, a manager can start without its
    overlay networks after it is unlocked.
  - Deletes VXLAN interfaces that an interrupted start of Docker left on the host. They prevent tasks from starting.
  - An option that is not set is not managed.
author:
  - The meshwork.swarm contributors (@meshwork)
requirements:
  - The programs C(ip), C(iptables), C(modprobe) and C(sysctl). To turn off offloads, also C(ethtool).
attributes:
  check_mode:
    description:
      - Returns the planned changes and applies none. The kernel can load modules during the tests of its features.
    support: full
  diff_mode:
    description: Shows the steps, and the modules, parameters and files that change.
    support: full
  idempotent:
    description: A second run changes nothing.
    support: full
options:
  state:
    description:
      - V(present) applies the other options.
      - V(absent) removes the files of this module. Kernel modules and parameters stay until the next boot.
    type: str
    choices: [present, absent]
    default: present
  encrypted:
    description:
      - Whether the swarm has encrypted overlay networks. The kernel must then support IPsec and the iptables matches that Docker uses with
        it.
    type: bool
    default: false
  nodes:
    description:
      - The number of nodes in the cluster. The neighbor tables for IPv4 and IPv6 get enough space for the endpoints of these nodes.
      - The module never reduces a value, neither the current one nor one that another file sets at boot.
    type: int
  rp_filter:
    description:
      - The reverse path filter of all interfaces. V(0) is off, V(1) is strict, V(2) is loose.
      - The kernel uses the higher value of C(net.ipv4.conf.all.rp_filter) and the value of the interface. So the module sets V(2) only for
        C(all) and for new interfaces. It also sets V(0) and V(1) on each interface with a higher value.
      - The strict filter drops a packet if the reply to it would use another interface. Use V(2) if the data path of the swarm has its own
        interface.
    type: int
    choices: [0, 1, 2]
  sysctls:
    description:
      - Additional kernel parameters with their values. They have precedence over those of O(nodes) and O(rp_filter).
    type: dict
  interfaces_unmanaged:
    description:
      - Whether systemd-networkd and NetworkManager ignore the interfaces C(veth*), C(docker_gwbridge), C(ov-*) and C(vx-*), if these
        services are running or enabled. Otherwise, they can change the addresses of these interfaces, or remove them from their bridge.
      - NetworkManager also stops managing existing interfaces (C(nmcli device set IF managed no)). Their configuration stays.
      - V(false) removes the configuration files for these services.
    type: bool
  offload_workaround:
    description:
      - Some network cards of VMware (driver vmxnet3) compute wrong checksums for packets inside VXLAN. Ping works, but all other traffic on
        overlay networks is lost.
      - V(auto) turns off C(tx-checksum-ip-generic), C(tx-udp_tnl-segmentation) and C(tx-udp_tnl-csum-segmentation) on cards with this
        driver, now and at boot. V(always) does so on all cards that support it.
      - V(never) removes the file that turns them off at boot. Their current state stays.
    type: str
    choices: [auto, always, never]
  prune_days:
    description:
      - Installs the timer C(meshwork-swarm-prune.timer). Once a day, it removes unused images and build cache that are older than this
        number of days. It never removes volumes, containers or networks.
      - An image with a tag stays unless it came from a registry. So images that were built on the host or copied to it stay.
      - The timer needs systemd and the program C(docker). Its files are C(/usr/local/lib/meshwork-swarm-prune.sh) and
        C(/etc/systemd/system/meshwork-swarm-prune.*). V(0) removes them.
    type: int
    version_added: 1.2.0
notes:
  - The module does not set the parameters of IPVS (C(net.ipv4.vs.*)), since Docker sets them in each namespace. It also does not set
    C(net.netfilter.nf_conntrack_max), which depends on the other workloads of the host. Use O(sysctls) for it.
  - The module fails if another file in C(/etc/sysctl.d) or C(/usr/lib/sysctl.d) would overwrite a required value at boot.
  - With systemd, C(/etc/sysctl.conf) has an effect at boot only through the link C(99-sysctl.conf), which is read before the file of this
    module. But C(sysctl --system) reads it last. The playbook C(doctor) names the file if it turns forwarding off.
  - On a host that is a container, the module sets no kernel parameter that the outer host shares. It warns with the command for the outer
    host instead.
seealso:
  - module: meshwork.swarm.gwbridge
  - module: meshwork.swarm.firewall
"""

EXAMPLES = r"""
- name: Configure the host for a swarm with encrypted networks
  meshwork.swarm.host:
    encrypted: true
    nodes: "{{ groups['swarm'] | length }}"
    interfaces_unmanaged: true
    offload_workaround: auto

- name: Use a separate interface for the data path, and track many connections
  meshwork.swarm.host:
    rp_filter: 2
    sysctls:
      net.netfilter.nf_conntrack_max: 262144

- name: Remove the files of this module
  meshwork.swarm.host:
    state: absent
"""

RETURN = r"""
kernel:
  description: The release of the kernel.
  type: str
  returned: when the options are valid
  sample: 6.1.0-28-amd64
features:
  description: The tested kernel features.
  type: list
  elements: dict
  returned: when the options are valid
  contains:
    name:
      description: The short name of the feature.
      type: str
      sample: vxlan
    description:
      description: The feature.
      type: str
      sample: VXLAN interfaces
    supported:
      description: Whether the kernel supports it.
      type: bool
    error:
      description: The error of the test. Empty if the feature is supported.
      type: str
modules:
  description: The kernel modules that are loaded now and at boot, without those that are built into the kernel.
  type: list
  elements: str
  returned: when the options are valid
  sample: [br_netfilter, vxlan, ip_vs]
sysctls:
  description: The managed kernel parameters with their values. In check mode, the planned values.
  type: dict
  returned: when the options are valid
  sample: {net.ipv4.ip_forward: "1"}
files:
  description: The existing files of this module. In check mode, the planned ones.
  type: list
  elements: str
  returned: when the options are valid
  sample: [/etc/modules-load.d/meshwork-swarm.conf, /etc/sysctl.d/99-zz-meshwork-swarm.conf]
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.apply import build, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), build)


if __name__ == "__main__":
    main()
