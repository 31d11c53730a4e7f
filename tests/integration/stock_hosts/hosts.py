# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts of the table. Each has another firewall, as its package installs it."""

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from stories.docker_nftables import BACKEND, NFTABLES, has_swarm_with_nftables
from stories.firewalld import RELOAD
from stories.machines import Machines

SWARM_PORTS = ("2377/tcp", "7946/tcp", "7946/udp", "4789/udp")
_ADD_PORTS = " ".join(f"--add-port={port}" for port in SWARM_PORTS)
DEFAULT_CGROUP_DRIVER = "rm /etc/systemd/system/docker.service.d/meshlab.conf"
STOCK_UNITS = "systemd-networkd.service systemd-networkd-wait-online.service apt-daily.timer apt-daily-upgrade.timer"
BAN = "INPUT -s 192.0.2.7 -j DROP"
"""The rule of another program. Like those of fail2ban, it is in no file of the firewall."""


@dataclass(frozen=True)
class Host:
    """A firewall, with the shell commands of its administrator."""

    name: str
    enable: str
    check: str
    """Succeeds if the host has this firewall."""
    reload: str = "true"
    flushes: bool = False
    """Whether the reload removes the rules of Docker and of other programs, also on a host without the collection."""
    open_swarm: str = "true"
    """Opens the ports of the swarm without the collection."""
    daemon: Mapping[str, str] = field(default_factory=dict)
    """Its engine_daemon."""


FIREWALLD = Host(
    "firewalld",
    enable="systemctl enable firewalld",
    check="nft list chain inet firewalld filter_INPUT",
    reload=RELOAD,
    open_swarm=f"firewall-cmd {_ADD_PORTS} && firewall-cmd --permanent {_ADD_PORTS}",
)
FOUNDERS = {
    "node1": Host(
        "iptables-legacy",
        enable="for name in iptables ip6tables; do update-alternatives --set $name /usr/sbin/$name-legacy; done",
        check="iptables --version | grep legacy",
    ),
    "node2": Host(
        "ufw",
        enable="ufw allow 22/tcp && ufw --force enable && systemctl enable ufw",
        check="iptables -S INPUT | grep 'P INPUT DROP' && iptables -C INPUT -j ufw-before-input",
        reload="ufw reload",
        open_swarm=" && ".join(f"ufw allow {port}" for port in SWARM_PORTS),
    ),
    "node3": FIREWALLD,
    "node4": Host(
        "nftables.service",
        enable="systemctl enable nftables",
        check="nft list chain inet filter input",
        reload="systemctl reload nftables",
        flushes=True,
    ),
}
DOCKER_NFTABLES = Host(
    "Docker's nftables",
    enable="true",
    check=f"{BACKEND} | grep nftables",
    reload="nft flush ruleset",
    flushes=True,
    daemon=NFTABLES,
)
if has_swarm_with_nftables():
    FOUNDERS["node5"] = DOCKER_NFTABLES
# Until its reload, this host is like one without a firewall, as in all other stories. So it can miss the first steps.
NEWCOMERS = {
    f"node{len(FOUNDERS) + 1}": Host(
        "netfilter-persistent",
        enable="DEBIAN_FRONTEND=noninteractive apt-get install -qy iptables-persistent",
        check="systemctl is-active netfilter-persistent && test -s /etc/iptables/rules.v4",
        reload="netfilter-persistent reload",
        flushes=True,
    )
}
HOSTS = FOUNDERS | NEWCOMERS


def administer(machines: Machines, commands: Mapping[str, str]) -> None:
    """Run a slow command on each of these nodes, all at once."""
    with ThreadPoolExecutor(len(commands)) as pool:
        list(pool.map(lambda node: machines.shell(node, commands[node], timeout=900), commands))


def boot_with_firewalls(machines: Machines, hosts: Mapping[str, Host]) -> None:
    """Enable the firewalls and the default cgroup driver. The boot starts them and Docker in the order of their packages."""
    administer(machines, {node: f"{DEFAULT_CGROUP_DRIVER} && {host.enable}" for node, host in hosts.items()})
    reboot(machines, list(hosts))


def use_stock_services(machines: Machines, node: str) -> None:
    """Let a node boot like a cloud image: with systemd-networkd, the stock rules of udev, PAM, and the timers of apt."""
    card = r"[Match]\nOriginalName=vec0\n[Link]\nName=eth0\n"
    network = rf"[Match]\nName=eth0\n[Network]\nAddress={machines.addresses[node]}/24\nGateway=10.97.0.1\n"
    commands = (
        f"printf '{card}' >/etc/systemd/network/10-eth0.link",
        f"printf '{network}' >/etc/systemd/network/10-eth0.network",
        "rm /etc/udev/rules.d/99-systemd.rules",
        "sed -i /UsePAM/d /etc/ssh/sshd_config.d/meshlab.conf",
        "systemctl --no-reload disable meshlab-network",
        f"systemctl --no-reload unmask {STOCK_UNITS}",
        f"systemctl --no-reload enable {STOCK_UNITS}",
    )
    administer(machines, {node: " && ".join(commands)})


def reboot(machines: Machines, nodes: list[str]) -> None:
    machines.everywhere("sync", nodes)
    machines.fault("kill", *nodes)
    machines.fault("start", "--timeout", "540", *nodes)
    machines.everywhere(f"iptables -w -I {BAN}", nodes)
