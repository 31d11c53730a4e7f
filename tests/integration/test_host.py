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
from stories.playing import Ansible

OPTIONS = {"encrypted": True, "nodes": 3, "interfaces_unmanaged": True, "offload_workaround": "auto"}
"""The options that the role passes to the module on this cluster."""
MODULES_FILE = "/etc/modules-load.d/meshwork-swarm.conf"
SYSCTL_FILE = "/etc/sysctl.d/99-zz-meshwork-swarm.conf"
# only on hosts with one processor, as these nodes are
ENGINE_FILE = "/etc/systemd/system/docker.service.d/90-meshwork-swarm.conf"
# Docker itself raises the limits of IPv4
IPV6_NEIGHBORS = "net.ipv6.neigh.default.gc_thresh3"
BRIDGE = "net.bridge.bridge-nf-call-iptables"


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
    dry = ansible.module(node, "host", OPTIONS, check=True).succeeded().only
    assert sysctl(cluster, node, IPV6_NEIGHBORS) == ["1024"]
    real = ansible.module(node, "host", OPTIONS, "--diff").succeeded().only
    assert dry.changed and dry.values["steps"] == real.values["steps"] and dry.values["diff"] == real.values["diff"]
    loading = ["load kernel modules esp6"] if is_module else []
    assert real.description[: len(loading) + 1] == [*loading, f"set {IPV6_NEIGHBORS} from 1024 to 65536"]
    assert sysctl(cluster, node, IPV6_NEIGHBORS) == ["65536"]
    assert f"{IPV6_NEIGHBORS} = 65536" in cluster.shell(node, f"cat {SYSCTL_FILE}")
    assert ("esp6" in cluster.shell(node, f"cat {MODULES_FILE}")) is is_module
    assert not ansible.module(node, "host", OPTIONS).succeeded().only.changed


def test_higher_values_of_the_operator_stay_after_a_boot(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    own = "/etc/sysctl.d/60-operator.conf"
    cleanup.append(f"rm -f {own}; sysctl -qw {IPV6_NEIGHBORS}=65536")
    cluster.shell(node, f"echo '{IPV6_NEIGHBORS} = 200000' > {own}; sysctl -qp {own}")
    changed = ansible.module(node, "host", OPTIONS).succeeded().only
    assert changed.description == ["set the kernel parameters at boot"], "the file of the module would lower the value at boot"
    # as at boot
    cluster.shell(node, "systemctl restart systemd-sysctl")
    assert sysctl(cluster, node, IPV6_NEIGHBORS) == ["200000"]
    assert not ansible.module(node, "host", OPTIONS).succeeded().only.changed


def test_file_that_would_overwrite_a_value_at_boot_is_named(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    later = "/etc/sysctl.d/99-zzz-operator.conf"
    cleanup.append(f"rm -f {later}")
    cluster.shell(node, f"echo '{BRIDGE} = 0' > {later}")
    message = ansible.module(node, "host", {**OPTIONS, "sysctls": {"net.core.somaxconn": 5001}}).refused()
    assert message.startswith(f"{BRIDGE}: {later} would overwrite the value 1 with 0 at boot")
    assert sysctl(cluster, node, "net.core.somaxconn") != ["5001"], "the module changed the host"
    assert "somaxconn" not in cluster.shell(node, f"cat {SYSCTL_FILE}")


def test_a_hardened_host_keeps_forwarding_after_a_reload(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    hardening = "/etc/sysctl.d/60-hardening.conf"
    cleanup.append(f"rm {hardening}")
    cluster.shell(node, f"echo net.ipv4.ip_forward=0 >{hardening}")
    assert hardening in str(ansible.module(node, "host", OPTIONS).succeeded().only.values["steps"])
    for reload in ("systemctl restart systemd-sysctl", "sysctl --system"):
        cluster.shell(node, reload, check=False)
        assert sysctl(cluster, node, "net.ipv4.ip_forward") == ["1"]


def test_missing_kernel_feature_is_reported_only_if_it_is_needed(
    cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]
) -> None:
    folder = "$(dirname $(find / -xdev -name libxt_bpf.so*))"
    cleanup.append(f"cd {folder}; for each in libxt_bpf libxt_u32; do mv $each.so.away $each.so; done")
    cluster.shell(node, f"cd {folder}; for each in libxt_bpf libxt_u32; do mv $each.so $each.so.away; done")
    message = ansible.module(node, "host", OPTIONS).refused()
    assert "no support for the iptables match bpf, or u32 with Engines before 24.0" in message
    assert "no task on an encrypted network starts" in message and "linux-modules-extra-" in message
    without_encryption = ansible.module(node, "host", {"encrypted": False}, check=True).succeeded().only
    assert "vni_match" not in [feature["name"] for feature in without_encryption.values["features"]]


def test_networkd_ignores_the_interfaces_of_docker(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    theirs, ours = "/etc/systemd/network/50-story.network", "/etc/systemd/network/00-meshwork-swarm.network"
    assert ours not in ansible.module(node, "host", OPTIONS).succeeded().only.values["files"], "the service is not running or enabled"
    cleanup.append(f"ip link del vethstory; rm -f {theirs}; systemctl stop systemd-networkd.socket systemd-networkd.service")
    cluster.shell(
        node,
        f"mkdir -p /etc/systemd/network; printf '[Match]\\nName=vethstory\\n[Network]\\nAddress=192.0.2.77/24\\n' > {theirs}; "
        "ip link add vethstory type veth peer name vethpeer; ip link set vethstory up; ip link set vethpeer up; "
        "systemctl start systemd-networkd",
    )

    def state() -> str:
        return managed(cluster, node, "vethstory")

    eventually(state, lambda state: state not in ("", "unmanaged", "pending"), 30, "networkd manages the interface")
    eventually(
        lambda: cluster.shell(node, "ip addr show vethstory"), lambda state: "192.0.2.77" in state, 30, "networkd has set the address"
    )
    written = ansible.module(node, "host", OPTIONS).succeeded().only
    assert written.description == ["exclude Docker's interfaces from systemd-networkd, from its next start"]
    cluster.shell(node, "systemctl restart systemd-networkd")
    eventually(state, lambda state: state == "unmanaged", 30, "networkd ignores the interface")
    ansible.module(node, "host", {"interfaces_unmanaged": False}).succeeded()
    assert ours not in cluster.shell(node, "ls -d /etc/systemd/network/*")


def test_absent_removes_only_the_files_of_the_module(cluster: Machines, ansible: Ansible, node: str, cleanup: list[str]) -> None:
    cleanup.append("true")
    before = cluster.shell(node, "find /etc -type f -newermt 2000-01-01 | sort")
    removed = ansible.module(node, "host", {"state": "absent"}).succeeded().only
    after = cluster.shell(node, "find /etc -type f -newermt 2000-01-01 | sort")
    assert set(before.split()) - set(after.split()) == {MODULES_FILE, SYSCTL_FILE, ENGINE_FILE}
    assert not set(after.split()) - set(before.split())
    assert removed.values["files"] == []
    assert sysctl(cluster, node, "net.ipv4.ip_forward", IPV6_NEIGHBORS) == ["1", "65536"]
    assert not ansible.module(node, "host", {"state": "absent"}).succeeded().only.changed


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


def test_docker_gwbridge_is_recreated_only_on_a_drained_node(cluster: Machines, ansible: Ansible, node: str, figures: list[str]) -> None:
    subnet, mtu = bridge(cluster, node)
    requested = {"subnets": [{"subnet": "172.31.244.0/24"}], "mtu": 1380}
    refused = ansible.module(node, "gwbridge", requested)
    assert refused.refused().startswith("docker_gwbridge: subnets is ") and refused.only.values["needs_drain"]
    if cluster.shell(node, "docker ps -q").split():
        assert "these containers run on this host" in ansible.module(node, "gwbridge", {**requested, "replace": "drained"}).refused()
    assert bridge(cluster, node) == (subnet, mtu)

    dry = _play(ansible, node, requested, "--check")
    assert "recreate docker_gwbridge" in dry.planned("host")
    assert bridge(cluster, node) == (subnet, mtu)
    changed = _play(ansible, node, requested)
    try:
        figures.append(f"docker_gwbridge recreated on one node: {changed.seconds:.1f} s")
        assert bridge(cluster, node) == ("172.31.244.0/24", "1380")
        assert availability(cluster, node) == "active"
        assert "inet 172.31.244.1/24" in cluster.shell(node, "ip addr show docker_gwbridge")
        sandbox = cluster.shell(node, "nsenter --net=/run/docker/netns/ingress_sbox ip addr show eth1")
        assert "mtu 1380" in sandbox and "inet 172.31.244." in sandbox
        # the routing mesh of this node
        eventually(lambda: cluster.curl(f"http://{cluster.addresses[node]}:8080"), bool, 30, "a published port answers on the node")
        again = _play(ansible, node, requested)
        assert not [result for result in again.results if result.changed]
    finally:
        _play(ansible, node, {"subnets": [{"subnet": subnet}], "mtu": int(mtu)})
    assert bridge(cluster, node) == (subnet, mtu)
    eventually(lambda: cluster.curl(f"http://{cluster.addresses[node]}:8080"), bool, 30, "a published port answers on the node")


def _play(ansible: Ansible, node: str, requested: dict[str, Any], *words: str) -> Any:
    """Run the role for one node, with permission to recreate the bridge. The other nodes have no options for it."""
    only = f"{{{{ {json.dumps(requested)} if inventory_hostname == '{node}' else {{}} }}}}"
    variables = json.dumps({"swarm_gwbridge": only, "host_gwbridge_replace": "drained"})
    return ansible.playbook("site.yml", "--tags", "host", "-e", variables, *words).succeeded()
