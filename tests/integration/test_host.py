# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role host, checked with lsmod, sysctl, ip, iptables, ipvsadm, networkctl and the docker CLI."""

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import LAB, Machines, eventually, run
from stories.playing import Ansible, Run

OPTIONS = {"encrypted": True, "nodes": 3, "interfaces_unmanaged": True, "offload_workaround": "auto"}
"""The options that the role passes to the module on this cluster."""
MODULES_FILE = "/etc/modules-load.d/meshwork-swarm.conf"
SYSCTL_FILE = "/etc/sysctl.d/99-zz-meshwork-swarm.conf"
# Docker itself raises the limits of IPv4
IPV6_NEIGHBORS = "net.ipv6.neigh.default.gc_thresh3"


@pytest.fixture
def node(cluster: Machines) -> str:
    return cluster.nodes[-1]


@pytest.fixture
def cleanup(cluster: Machines, ansible: Ansible, node: str) -> Iterator[list[str]]:
    """Shell commands that undo the changes of the test. Then the module applies the options of the role again."""
    lines: list[str] = []
    yield lines
    cluster.shell(node, "; ".join(lines) or "true")
    ansible.module(node, "host", OPTIONS).succeeded()


def sysctl(cluster: Machines, node: str, *names: str) -> list[str]:
    return cluster.shell(node, f"sysctl -n {' '.join(names)}").split()


def managed(cluster: Machines, node: str, interface: str) -> str:
    """The state of an interface in networkd: configured, unmanaged ... Empty if networkd does not know it."""
    match = re.search(rf"^\s*\d+\s+{interface}\s.*\s(\S+)\s*$", cluster.shell(node, "networkctl --no-legend list"), re.MULTILINE)
    return match.group(1) if match else ""


def network_state(cluster: Machines, node: str) -> str:
    """Everything that the tests of kernel features could leave on the host."""
    return cluster.shell(node, "ip -o link | cut -d' ' -f2; ip xfrm policy; ip netns; ipvsadm -Ln; iptables-save | grep -v '^[#:]'")


def test_second_run_changes_nothing(cluster: Machines, ansible: Ansible, node: str) -> None:
    before = network_state(cluster, node)
    again = ansible.module(node, "host", OPTIONS, "--diff").succeeded().only
    assert not again.changed and again.values["steps"] == []
    assert network_state(cluster, node) == before, "the tests of kernel features changed the host"
    assert all(feature["supported"] for feature in again.values["features"])
    loaded = {line.split()[0] for line in cluster.shell(node, "lsmod").splitlines()}
    kept = [line for line in cluster.shell(node, f"cat {MODULES_FILE}").splitlines() if not line.startswith("#")]
    # In the faster kernel of the lab, the modules are built in, so there is nothing to load.
    needed = {"vxlan", "br_netfilter", "ip_vs", "esp4", "esp6", "xt_bpf"} if "esp6" in loaded else set()
    assert needed <= set(kept) <= loaded
    assert sysctl(cluster, node, "net.ipv4.ip_forward", "net.bridge.bridge-nf-call-iptables", IPV6_NEIGHBORS) == ["1", "1", "65536"]


def test_manual_changes_are_reverted(cluster: Machines, ansible: Ansible, node: str) -> None:
    is_module = "esp6" in cluster.shell(node, "lsmod").split()
    cluster.shell(
        node,
        f"modprobe -r esp6; sysctl -qw {IPV6_NEIGHBORS}=1024; rm {MODULES_FILE}; sed -i s/65536/7/ {SYSCTL_FILE}; echo >> {SYSCTL_FILE}",
    )
    real = ansible.module(node, "host", OPTIONS).succeeded().only
    loading = ["load kernel modules esp6"] if is_module else []
    assert real.description[: len(loading) + 1] == [*loading, f"set {IPV6_NEIGHBORS} from 1024 to 65536"]
    assert sysctl(cluster, node, IPV6_NEIGHBORS) == ["65536"]
    assert f"{IPV6_NEIGHBORS} = 65536" in cluster.shell(node, f"cat {SYSCTL_FILE}")
    assert ("esp6" in cluster.shell(node, f"cat {MODULES_FILE}")) is is_module


def test_a_reload_keeps_forwarding_and_higher_values(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    """Our file would lower the value of the operator, and the file for hardening would turn off forwarding."""
    own, hardening = "/etc/sysctl.d/60-operator.conf", "/etc/sysctl.d/60-hardening.conf"
    cleanup.append(f"rm -f {own} {hardening}; sysctl -qw {IPV6_NEIGHBORS}=65536")
    cluster.shell(node, f"echo '{IPV6_NEIGHBORS} = 200000' > {own}; sysctl -qp {own}; echo net.ipv4.ip_forward=0 > {hardening}")
    changed = ansible.module(node, "host", OPTIONS).succeeded().only
    assert "set the kernel parameters at boot" in changed.description and hardening in str(changed.values["steps"])
    for reload in ("systemctl restart systemd-sysctl", "sysctl --system"):
        cluster.shell(node, reload, check=False)
        assert sysctl(cluster, node, "net.ipv4.ip_forward", IPV6_NEIGHBORS) == ["1", "200000"]


def test_a_missing_match_of_iptables_is_reported(cluster: Machines, ansible: Ansible, node: str) -> None:
    folder = cluster.shell(node, "dirname $(find / -xdev -name libxt_bpf.so)").strip()
    cluster.shell(node, f"cd {folder}; for each in libxt_bpf libxt_u32; do mv $each.so $each.so.away; done")
    try:
        message = ansible.module(node, "host", OPTIONS).refused()
    finally:
        cluster.shell(node, f"cd {folder}; for each in libxt_bpf libxt_u32; do mv $each.so.away $each.so; done")
    assert "no support for the iptables match bpf, or u32 with Engines before 24.0" in message
    assert "no task on an encrypted network starts" in message and "linux-modules-extra-" in message


def test_configuration_stays_after_a_power_failure(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    own = ("net.core.somaxconn", "net.ipv4.conf.all.rp_filter", "net.ipv4.conf.default.rp_filter")
    before = [f"{name}={value}" for name, value in zip(own, sysctl(cluster, node, *own), strict=True)]
    cleanup.append(f"sysctl -qw {' '.join(before)}")
    # a file of the operator that matches the interfaces of Docker
    theirs = "/etc/systemd/network/50-story.network"
    ours = "/etc/systemd/network/00-meshwork-swarm.network"
    cleanup.append(f"rm -f {theirs} {ours}; systemctl disable --now systemd-networkd.socket systemd-networkd.service")
    cluster.shell(
        node,
        f"mkdir -p /etc/systemd/network; printf '[Match]\\nName=docker_gwbridge veth*\\n[Network]\\nAddress=192.0.2.77/24\\n' > {theirs}; "
        "systemctl enable systemd-networkd",
    )
    requested: dict[str, Any] = {**OPTIONS, "rp_filter": 2, "sysctls": {"net.core.somaxconn": 5000}}
    ansible.module(node, "host", requested).succeeded()
    cluster.shell(node, "sync")
    for fault in ("kill", "start"):
        run([str(LAB), "--name", cluster.name, "fault", fault, node], timeout=300)
    names = (IPV6_NEIGHBORS, "net.core.somaxconn", "net.ipv4.conf.all.rp_filter", "net.bridge.bridge-nf-call-iptables")
    assert sysctl(cluster, node, *names) == ["65536", "5000", "2", "1"]
    # The faster kernel of the lab has no modules: all of them are built in.
    built_in = "sed 's#.*/##; s#[.]ko$##; s#-#_#g' /lib/modules/$(uname -r)/modules.builtin"
    loaded = {line.split()[0] for line in cluster.shell(node, f"lsmod; {built_in}").splitlines()}
    assert {"esp6", "vxlan", "ip_vs", "xt_policy"} <= loaded
    assert cluster.shell(node, "systemctl is-failed systemd-modules-load systemd-sysctl", check=False).split() == ["active", "active"]
    assert not ansible.module(node, "host", requested).succeeded().only.changed
    assert cluster.shell(node, "systemctl is-active systemd-networkd").strip() == "active"
    eventually(lambda: managed(cluster, node, "docker_gwbridge"), "unmanaged".__eq__, 30, "networkd ignores the bridge")
    assert "192.0.2.77" not in cluster.shell(node, "ip addr")
    ready = "docker node ls --format '{{.Hostname}} {{.Status}}'"
    eventually(lambda: cluster.shell(cluster.manager, ready, check=False), lambda nodes: f"{node} Ready" in nodes, 60, "the node is ready")


def bridge(cluster: Machines, node: str) -> tuple[str, str]:
    """The subnet and the MTU of docker_gwbridge."""
    found = cluster.inspect("network", "docker_gwbridge", node)
    return found["IPAM"]["Config"][0]["Subnet"], found["Options"].get("com.docker.network.driver.mtu", "1500")


def availability(cluster: Machines, node: str) -> str:
    return cluster.shell(cluster.manager, f"docker node inspect {node} --format '{{{{.Spec.Availability}}}}'").strip()


def test_docker_gwbridge_is_recreated_on_a_member(cluster: Machines, ansible: Ansible, node: str, figures: list[str]) -> None:
    subnet, mtu = bridge(cluster, node)
    requested = {"subnets": [{"subnet": "172.31.244.0/24"}], "mtu": 1380}
    changed = _play(ansible, node, requested)
    try:
        figures.append(f"docker_gwbridge recreated on one node: {changed.seconds:.1f} s")
        assert "recreate docker_gwbridge" in changed.planned("host")
        assert bridge(cluster, node) == ("172.31.244.0/24", "1380")
        assert availability(cluster, node) == "active"
        assert "inet 172.31.244.1/24" in cluster.shell(node, "ip addr show docker_gwbridge")
        sandbox = cluster.shell(node, "nsenter --net=/run/docker/netns/ingress_sbox ip addr show eth1")
        assert "mtu 1380" in sandbox and "inet 172.31.244." in sandbox
        # the routing mesh of this node
        eventually(lambda: cluster.curl(f"http://{cluster.addresses[node]}:8080"), bool, 30, "a published port answers on the node")
    finally:
        _play(ansible, node, {"subnets": [{"subnet": subnet}], "mtu": int(mtu)})
    assert bridge(cluster, node) == (subnet, mtu)
    eventually(lambda: cluster.curl(f"http://{cluster.addresses[node]}:8080"), bool, 30, "a published port answers on the node")


def _play(ansible: Ansible, node: str, requested: dict[str, Any]) -> Run:
    """Run the role for one node, with permission to recreate the bridge. The other nodes have no options for it."""
    only = f"{{{{ {json.dumps(requested)} if inventory_hostname == '{node}' else {{}} }}}}"
    variables = json.dumps({"swarm_gwbridge": only, "host_gwbridge_replace": "drained"})
    return ansible.playbook("site.yml", "--tags", "host", "-e", variables).succeeded()
