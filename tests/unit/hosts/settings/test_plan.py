# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the module host."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.apply import HostWork, actions
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.files import (
    ENGINE_FILE,
    FILES,
    MODULES_FILE,
    NETWORKD,
    NETWORKD_FILE,
    NETWORKMANAGER,
    NETWORKMANAGER_FILE,
    OFFLOAD_FILE,
    SYSCTL_FILE,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import (
    FEATURES,
    MODULES,
    OPTIONS,
    Desired,
    FeatureError,
    parse_host,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.observed import Card, Observed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.read import (
    loadable,
    parse_managed,
    parse_offloads,
    stale_vxlans,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.sysctl import read_settings
from hypothesis import given, settings
from hypothesis import strategies as st

ALL_MODULES = frozenset(row.name for row in MODULES)
SUPPORTED = dict.fromkeys(feature.name for feature in FEATURES)
THRESHOLD = "net/ipv4/neigh/default/gc_thresh{}"
BRIDGE = "net.bridge.bridge-nf-call-iptables"
FRESH = {
    "net/ipv4/ip_forward": "0",
    **{THRESHOLD.format(number): value for number, value in zip("123", ("128", "512", "1024"), strict=True)},
    "net/ipv4/conf/all/rp_filter": "0",
    "net/ipv4/conf/default/rp_filter": "1",
    "net/ipv4/conf/eth0/rp_filter": "2",
    "net/ipv4/conf/veth1/rp_filter": "2",
}
BARE = Observed("6.1.0", True, frozenset({"bridge"}), ALL_MODULES, SUPPORTED, FRESH)
VMWARE = Card("ens192", "vmxnet3", {"tx-checksum-ip-generic": True, "tx-udp_tnl-segmentation": True})
INTEL = Card("eno1", "ixgbe", {"tx-checksum-ip-generic": True})


def desired(**options: Any) -> Desired:
    return parse_host({**{name: entry.get("default") for name, entry in OPTIONS.items()}, **options})


def descriptions(plan: Plan[Observed]) -> list[str]:
    return [step.description for step in plan.steps]


def values(plan: Plan[Observed], path: str = SYSCTL_FILE) -> dict[str, str | None]:
    return {each.key: each.value for each in read_settings(path, plan.after.files[path])}


def test_new_host_gets_modules_parameters_and_files() -> None:
    plan = plan_host(desired(), BARE)
    assert not plan.problems
    loaded = [row.name for row in MODULES if not row.encrypted and row.name != "bridge"]
    assert descriptions(plan) == [
        f"load kernel modules {', '.join(loaded)}",
        "set net.ipv4.ip_forward from 0 to 1, net.bridge.bridge-nf-call-iptables to 1",
        "load the kernel modules at boot",
        "set the kernel parameters at boot",
    ]
    assert plan.after.files[MODULES_FILE].splitlines()[1:] == ["bridge", *loaded]
    assert values(plan) == {"net/bridge/bridge-nf-call-iptables": "1"}, "dockerd must turn on ip_forward, so that it also closes FORWARD"
    # with the backend nftables, dockerd does not start without it
    assert "net/ipv4/ip_forward" in values(plan_host(desired(), replace(BARE, docker_forwards=False)))


def test_ipsec_is_required_only_for_encrypted_networks() -> None:
    without = replace(BARE, features={**SUPPORTED, "esp": FeatureError("Protocol not supported")}, loadable=ALL_MODULES - {"esp4"})
    assert not plan_host(desired(), without).problems
    (problem,) = plan_host(desired(encrypted=True), without).problems
    assert str(problem).startswith(
        "kernel 6.1.0: no support for IPsec (ESP in transport mode with AES-GCM) (Protocol not supported), so no task on an encrypted "
    )
    assert "linux-modules-extra-6.1.0" in problem.fix and "CONFIG_INET_ESP" in problem.fix
    assert "esp6" not in plan_host(desired(encrypted=True), replace(BARE, ipv6=False)).after.files[MODULES_FILE]


def test_the_match_for_vnis_is_required_only_for_encrypted_networks() -> None:
    without = replace(BARE, features={**SUPPORTED, "vni_match": FeatureError("Couldn't load match `bpf'")})
    assert not plan_host(desired(), without).problems
    (problem,) = plan_host(desired(encrypted=True), without).problems
    assert "iptables match bpf" in problem.reason


def test_missing_program_is_reported_once() -> None:
    missing = FeatureError("iptables is not installed", "iptables")
    found = replace(BARE, features={**SUPPORTED, "mark": missing, "redirect": missing})
    (problem,) = plan_host(desired(), found).problems
    assert str(problem) == "kernel features: iptables is not installed, and Docker needs it. Install iptables."


def test_what_comes_with_docker_is_no_problem() -> None:
    no_iptables, no_module = FeatureError("iptables is not installed", "iptables"), FeatureError("Extension addrtype not supported")
    debian = replace(BARE, features={**SUPPORTED, "mark": no_iptables}, with_docker=("iptables",))
    assert plan_host(desired(), debian).problems == ()
    rhel = replace(debian, features={**debian.features, "addrtype": no_module}, loadable=ALL_MODULES - {"br_netfilter"})
    assert len(plan_host(desired(), rhel).problems) == 2
    assert plan_host(desired(), replace(rhel, with_docker=("iptables", "modules"))).problems == ()


@pytest.mark.parametrize(("checking", "dockerd", "refused"), [(True, False, False), (True, True, True), (False, False, True)])
def test_iptables_can_be_missing_only_in_the_plan_for_a_host_without_docker(
    monkeypatch: pytest.MonkeyPatch, checking: bool, dockerd: bool, refused: bool
) -> None:
    found = replace(BARE, features={**SUPPORTED, "mark": FeatureError("iptables is not installed", "iptables")})
    monkeypatch.setattr(f"{HostWork.__module__}.observe_host", lambda *_arguments: found)
    monkeypatch.setattr(Host, "has", lambda _host, _program: dockerd)
    work = HostWork({name: entry.get("default") for name, entry in OPTIONS.items()}, Host(), checking)
    assert bool(work.plan(work.read()).problems) == refused


def test_modules_that_are_built_into_the_kernel_are_not_loaded() -> None:
    plan = plan_host(
        desired(), replace(BARE, loadable=frozenset({"vxlan"}), parameters={**FRESH, "net/bridge/bridge-nf-call-iptables": "1"})
    )
    assert plan.steps[0].description == "load kernel modules vxlan"
    assert plan.after.files[MODULES_FILE].splitlines()[1:] == ["vxlan"]


def test_missing_br_netfilter_is_a_problem() -> None:
    (problem,) = plan_host(desired(), replace(BARE, loadable=ALL_MODULES - {"br_netfilter"})).problems
    assert problem.item == "net.bridge.bridge-nf-call-iptables" and "br_netfilter" in problem.fix


@pytest.mark.parametrize(("nodes", "limit"), [(1, 65536), (64, 65536), (200, 204800)])
def test_neighbor_tables_grow_with_the_cluster(nodes: int, limit: int) -> None:
    found = values(plan_host(desired(nodes=nodes), BARE))
    assert [found[THRESHOLD.format(number)] for number in "123"] == [str(limit // 8), str(limit // 4 * 3), str(limit)]
    assert not any("ipv6" in key for key in found), "this host has no IPv6"


def test_higher_values_of_the_operator_stay() -> None:
    higher = {**FRESH, THRESHOLD.format(3): "100000"}
    plan = plan_host(desired(nodes=3), replace(BARE, parameters=higher))
    assert plan.after.parameters[THRESHOLD.format(3)] == "100000"
    assert values(plan)[THRESHOLD.format(3)] == "65536"
    operator = read_settings("/etc/sysctl.d/60-own.conf", "net.ipv4.neigh.default.gc_thresh3 = 100000")
    assert THRESHOLD.format(3) not in values(plan_host(desired(nodes=3), replace(BARE, parameters=higher, settings=operator)))
    lower = read_settings("/etc/sysctl.d/60-own.conf", "net.ipv4.neigh.default.gc_thresh3 = 1024")
    assert values(plan_host(desired(nodes=3), replace(BARE, settings=lower)))[THRESHOLD.format(3)] == "65536"


def test_later_file_with_another_value_is_a_problem() -> None:
    path = "/etc/sysctl.d/99-zzz.conf"
    (problem,) = plan_host(desired(), replace(BARE, settings=read_settings(path, f"{BRIDGE} = 0"))).problems
    assert str(problem).startswith(f"{BRIDGE}: {path} would overwrite the value 1 with 0 at boot (")
    # Docker turns on ip_forward when it starts
    for text in (f"{BRIDGE} = 1", "net.bridge.* = 0", "net.ipv4.ip_forward = 0"):
        assert not plan_host(desired(), replace(BARE, settings=read_settings(path, text))).problems
    before = read_settings("/etc/sysctl.d/99-sysctl.conf", f"{BRIDGE} = 0")
    assert not plan_host(desired(), replace(BARE, settings=before)).problems


@pytest.mark.parametrize(
    ("value", "keys"),
    [(2, {"all", "default"}), (1, {"all", "default", "eth0"}), (0, {"all", "default", "eth0"})],
)
def test_rp_filter_is_also_set_on_interfaces_with_a_higher_value(value: int, keys: set[str]) -> None:
    plan = plan_host(desired(rp_filter=value), BARE)
    found = {key.split("/")[3]: current for key, current in values(plan).items() if key.endswith("rp_filter")}
    assert found == dict.fromkeys(keys, str(value))
    assert max(int(plan.after.parameters[f"net/ipv4/conf/{name}/rp_filter"]) for name in ("all", "eth0")) == value


def test_option_sysctls_has_precedence() -> None:
    found = values(plan_host(desired(nodes=3, sysctls={"net.ipv4.neigh.default.gc_thresh3": 2048, "net.ipv4.ip_forward": True}), BARE))
    assert found[THRESHOLD.format(3)] == "2048" and found["net/ipv4/ip_forward"] == "1"
    (problem,) = plan_host(desired(sysctls={"net.core.nonesuch": 1}), BARE).problems
    assert problem.item == "net.core.nonesuch"
    plan = plan_host(desired(sysctls={"net.netfilter.nf_conntrack_max": 262144}), BARE)
    assert not plan.problems, "its kernel module is loaded first"
    assert plan.after.parameters["net/netfilter/nf_conntrack_max"] == "262144"


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"nodes": 0}, "nodes: 0 is not valid. Use a number of nodes, 1 or more."),
        ({"sysctls": {"net": 1}}, "sysctls: 'net' is not valid. Use a kernel parameter such as net.ipv4.ip_forward."),
        ({"sysctls": {"net.ipv4.ip_forward": 0}}, "sysctls[net.ipv4.ip_forward]: '0' is not valid. Use 1. Docker forwards packets"),
        ({"sysctls": {"net.core.x": ""}}, "sysctls[net.core.x]: '' is not valid. Use a value that is not empty."),
        ({"sysctls": {"net.core.x": [1]}}, "sysctls[net.core.x]: [1] is not valid. Use a string, a number or a boolean."),
        (
            {"sysctls": {"net.core.x": 1, "net/core/x": 2}},
            "sysctls[net/core/x]: the parameter net.core.x is defined twice. Remove one of the entries.",
        ),
    ],
)
def test_invalid_options(options: dict[str, Any], message: str) -> None:
    with pytest.raises(SwarmError) as raised:
        desired(**options)
    assert str(raised.value).startswith(message)


def test_docker_interfaces_are_excluded_from_active_and_enabled_services() -> None:
    both = replace(BARE, services={NETWORKD: "active", NETWORKMANAGER: "enabled"})
    plan = plan_host(desired(interfaces_unmanaged=True), both)
    assert "Name=veth* docker_gwbridge ov-* vx-*\n\n[Link]\nUnmanaged=yes" in plan.after.files[NETWORKD_FILE]
    assert "match-device=interface-name:veth*,interface-name:docker_gwbridge," in plan.after.files[NETWORKMANAGER_FILE]
    calls = {step.item: str(step.call) for step in plan.steps}
    assert calls[NETWORKD_FILE] == f"write {NETWORKD_FILE}", "a reload would configure all cards of the host again"
    assert calls[NETWORKMANAGER_FILE] == f"write {NETWORKMANAGER_FILE}", "the service is not running, so it is not reloaded"
    assert not {NETWORKD_FILE, NETWORKMANAGER_FILE} & set(plan_host(desired(interfaces_unmanaged=True), BARE).after.files)
    assert not plan_host(desired(), plan.after).steps, "an option that is not set is not managed"
    assert {step.item for step in plan_host(desired(interfaces_unmanaged=False), plan.after).steps} == {NETWORKD_FILE, NETWORKMANAGER_FILE}


NMCLI = "eth0:connected\ndocker_gwbridge:connected (externally)\nvethb1:unmanaged\nveth0a:connecting (getting IP configuration)\n"


def test_networkmanager_stops_managing_existing_interfaces() -> None:
    managed = parse_managed(NMCLI)
    assert managed == ("docker_gwbridge", "veth0a")
    found = replace(BARE, services={NETWORKMANAGER: "active"}, managed=managed)
    plan = plan_host(desired(interfaces_unmanaged=True), found)
    assert [step.item for step in plan.steps[-2:]] == [NETWORKMANAGER_FILE, NETWORKMANAGER], (
        "the file comes first, so that it applies to new interfaces"
    )
    assert plan.steps[-1].description == "stop NetworkManager from managing docker_gwbridge, veth0a"
    assert str(plan.steps[-1].call) == "nmcli device set docker_gwbridge managed no; nmcli device set veth0a managed no"
    assert not plan_host(desired(interfaces_unmanaged=True), plan.after).steps
    assert not [step for step in plan_host(desired(interfaces_unmanaged=False), found).steps if step.action == "unmanage"]


def test_offloads_are_turned_off_only_on_vmxnet3() -> None:
    found = replace(BARE, cards=(INTEL, VMWARE), ethtool="/usr/sbin/ethtool")
    plan = plan_host(desired(offload_workaround="auto"), found)
    assert [(step.item, str(step.call)) for step in plan.steps if step.action == "offload"] == [
        ("ens192", "ethtool -K ens192 tx-checksum-ip-generic off tx-udp_tnl-segmentation off")
    ]
    assert plan.after.files[OFFLOAD_FILE].splitlines()[1:] == [
        'ACTION=="add", SUBSYSTEM=="net", DRIVERS=="vmxnet3", '
        'RUN+="/usr/sbin/ethtool -K $name tx-checksum-ip-generic off tx-udp_tnl-segmentation off"'
    ]
    assert not [step for step in plan_host(desired(), found).steps if "offload" in step.action + step.item]
    assert OFFLOAD_FILE not in plan_host(desired(offload_workaround="auto"), replace(found, cards=(INTEL,))).after.files
    always = plan_host(desired(offload_workaround="always"), found)
    assert [step.item for step in always.steps if step.action == "offload"] == ["eno1", "ens192"]
    (problem,) = plan_host(desired(offload_workaround="auto"), replace(found, ethtool="")).problems
    assert problem.fix == "install the package ethtool"
    never = plan_host(desired(offload_workaround="never"), plan.after)
    assert [str(step.call) for step in never.steps] == [f"remove {OFFLOAD_FILE}; reload udev"]


def test_dockerd_uses_two_threads_on_a_host_with_one_processor() -> None:
    plan = plan_host(desired(), replace(BARE, processors=1))
    (step,) = [step for step in plan.steps if step.item == ENGINE_FILE]
    assert str(step.call) == f"write {ENGINE_FILE}; reload systemd"
    assert actions(step.call)[1] == Command(("systemctl", "daemon-reload"))
    assert plan.after.files[ENGINE_FILE].splitlines()[1:] == ["[Service]", "Environment=GOMAXPROCS=2"]
    assert ENGINE_FILE not in plan_host(desired(), replace(BARE, processors=2)).after.files
    (step,) = plan_host(desired(), replace(plan.after, processors=2)).steps
    assert str(step.call) == f"remove {ENGINE_FILE}; reload systemd"


def link(folder: Path, name: str, flags: str, kind: str, master: str = "") -> None:
    """Create an interface as in sysfs."""
    (folder / name).mkdir()
    (folder / name / "flags").write_text(f"{flags}\n")
    (folder / name / "uevent").write_text(f"DEVTYPE={kind}\nINTERFACE={name}\nIFINDEX=7\n")
    if master:
        (folder / name / "master").symlink_to(folder / master)


def test_stale_vxlan_interfaces_are_deleted(tmp_path: Path) -> None:
    link(tmp_path, "ov-001001-x", "0x1003", "bridge")
    link(tmp_path, "vx-001000-ljjf1", "0x1002", "vxlan")
    link(tmp_path, "vx-001001-inuse", "0x1003", "vxlan", "ov-001001-x")
    link(tmp_path, "vx-own", "0x1002", "bridge")
    link(tmp_path, "vxlan0", "0x1002", "vxlan")
    stale = stale_vxlans(str(tmp_path))
    assert stale == ("vx-001000-ljjf1",)
    plan = plan_host(desired(), replace(BARE, stale=stale))
    assert str(plan.steps[-1].call) == "ip link delete vx-001000-ljjf1" and "file exists" in plan.steps[-1].description
    assert not plan_host(desired(), plan.after).steps


class FailingHost(Host):
    """A host on which each program fails. `links` are its interfaces."""

    def __init__(self, *links: str) -> None:
        super().__init__()
        self.links = links

    def run(self, command: Command) -> Finished:
        return Finished(1, "", f"Cannot find device {command.argv[-1]}")

    def exists(self, path: str) -> bool:
        return path.rpartition("/")[2] in self.links


def test_interface_that_disappears_before_the_step_is_not_an_error() -> None:
    options = {name: entry.get("default") for name, entry in OPTIONS.items()}
    step = plan_host(desired(), replace(BARE, stale=("vx-001000-ljjf1",))).steps[-1]
    HostWork(options, FailingHost()).apply(step)
    with pytest.raises(CommandFailed, match="ip link delete vx-001000-ljjf1"):
        HostWork(options, FailingHost("vx-001000-ljjf1")).apply(step)


ETHTOOL = """Features for ens192:
tx-checksumming: on
\ttx-checksum-ip-generic: on
\ttx-checksum-sctp: off [fixed]
tx-udp_tnl-segmentation: off
tx-udp_tnl-csum-segmentation: off [fixed]
"""


def test_fixed_offloads_are_ignored() -> None:
    assert parse_offloads(ETHTOOL) == {"tx-checksum-ip-generic": True, "tx-udp_tnl-segmentation": False}


def test_module_names_have_underscores() -> None:
    text = "kernel/net/bridge/br_netfilter.ko.xz: kernel/net/bridge/bridge.ko.xz\nkernel/net/ipvs/ip_vs.ko:\nkernel/x/xt-mark.ko.zst:\n"
    assert loadable(text) == {"br_netfilter", "ip_vs", "xt_mark"}


def test_absent_removes_only_the_files_of_the_module() -> None:
    found = Observed(files=dict.fromkeys(FILES, "x"), services={NETWORKD: "active"})
    plan = plan_host(desired(state="absent"), found)
    assert [step.item for step in plan.steps] == list(FILES)
    assert plan.after.files == {}
    assert not plan_host(desired(state="absent"), plan.after).steps


def test_commands_of_steps() -> None:
    plan = plan_host(desired(rp_filter=2), BARE)
    load, set_sysctls = plan.steps[:2]
    assert str(*actions(load.call)) == str(load.call)
    assert str(*actions(set_sysctls.call)).startswith(
        "sysctl -q -w net/ipv4/ip_forward=1 net/bridge/bridge-nf-call-iptables=1 net/ipv4/conf/all/rp_filter=2"
    )


OPTIONS_DRAWN = st.fixed_dictionaries(
    {
        "encrypted": st.booleans(),
        "nodes": st.none() | st.integers(1, 5000),
        "rp_filter": st.sampled_from([None, 0, 1, 2]),
        "sysctls": st.sampled_from([None, {"net.core.somaxconn": 4096}, {"net.ipv4.neigh.default.gc_thresh1": 1}]),
        "interfaces_unmanaged": st.sampled_from([None, True, False]),
        "offload_workaround": st.sampled_from([None, "auto", "always", "never"]),
        "state": st.sampled_from(["present", "present", "absent"]),
    }
)
FOUND = st.builds(
    replace,
    st.just(replace(BARE, cards=(INTEL, VMWARE), ethtool="/usr/sbin/ethtool")),
    loaded=st.frozensets(st.sampled_from(sorted(ALL_MODULES))),
    parameters=st.dictionaries(st.sampled_from(sorted(FRESH)), st.sampled_from(["0", "1", "2"])).map(
        lambda drawn: {**FRESH, "net/core/somaxconn": "128", **drawn}
    ),
    services=st.dictionaries(st.sampled_from([NETWORKD, NETWORKMANAGER]), st.sampled_from(["active", "enabled"])),
    managed=st.sampled_from([(), ("docker_gwbridge",)]),
    processors=st.sampled_from([1, 4]),
    stale=st.sampled_from([(), ("vx-001000-ljjf1",)]),
    files=st.dictionaries(st.sampled_from(FILES), st.sampled_from(["", "net.ipv4.conf.eth0.rp_filter = 1\n"])),
    settings=st.sampled_from(["", "net.ipv4.neigh.default.gc_thresh2 = 900000"]).map(
        lambda text: read_settings("/etc/sysctl.d/1.conf", text)
    ),
)


@settings(max_examples=settings().max_examples * 2)
@given(OPTIONS_DRAWN, FOUND)
def test_second_plan_has_no_steps_and_no_limit_is_lowered(options: dict[str, Any], found: Observed) -> None:
    plan = plan_host(desired(**options), found)
    if not plan.problems:
        assert descriptions(plan_host(desired(**options), plan.after)) == []
    thresholds = {key: int(value) for key, value in found.parameters.items() if "gc_thresh" in key and options["sysctls"] is None}
    assert all(int(plan.after.parameters[key]) >= value for key, value in thresholds.items()), "a limit is lower than before"
