# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A probe fails --> the fix of its cause --> a restart of Docker --> a new join --> what was tried."""

import json
import os
import subprocess
import time
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_failures, read_host
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.relevance import Relevance
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import mend_state
from fakes.evidence import balancer, destroy

from .advice import ADDRESSES, MEND, advised, answering, fail_port, lines
from .test_diagnose import flush_rules, lose_pings

REJOIN = "ansible-playbook meshwork.swarm.readdress -e readdress_rejoin=node2 -e swarm_allow_interruption=true"
HOUR, DAY = 3600.0, 86400.0
UNREADABLE = "failed to start cluster component: unexpected end of JSON input"


@pytest.fixture
def hosts():
    return answering()


def state(hosts, **variables):
    return mend_state([finding.shown() for finding in advised(hosts)], variables)


def restart(hosts, name, uptime=HOUR):
    hosts[name]["unrepaired"] = state(hosts)["reasons"][name]
    hosts[name]["units"]["docker"]["uptime"] = uptime


def rejoin(hosts, name, age=HOUR):
    hosts[name]["rejoin"] = {"age": age, "unrepaired": hosts[name].pop("unrepaired", [])}


def lose_inside_of_host(hosts):
    """The counts at both ends show that the packets reach the interfaces."""
    lose_pings(hosts, "node2", "ingress", "front")
    for host in hosts.values():
        counts = {address: {"kinds": {}, "sources": [], "largest": 0} for address in ADDRESSES.values()}
        host["packets"] = {"sent": counts, "received": counts, "began": 0.0, "ended": 10.0, "complete": True, "drops": {}}


def test_the_swarm_of_these_tests_is_healthy(hosts):
    assert advised(hosts) == []


@pytest.mark.parametrize(
    "inject",
    [
        lambda hosts: fail_port(hosts, "node2"),
        lambda hosts: fail_port(hosts, "node2", outcome="no answer"),
        lose_inside_of_host,
        lambda hosts: (destroy(hosts, "node2", "ingress_sbox"), fail_port(hosts, "node2")),
    ],
    ids=["mesh", "mesh accepts", "overlays", "known cause"],
)
def test_each_step_is_advised_once(hosts, inject):
    inject(hosts)
    (first,) = advised(hosts)
    assert (first.host, lines(first), list(state(hosts)["restarts"])) == ("node2", [MEND], ["node2"])
    restart(hosts, "node2")
    (second,) = advised(hosts)
    assert (lines(second), state(hosts)["restarts"]) == ([REJOIN], {})
    assert REJOIN in state(hosts)["remaining"][0]
    rejoin(hosts, "node2")
    (last,) = advised(hosts)
    assert (lines(last), last.repair) == ([], None)
    assert last.fix.startswith(f"A restart of Docker did not help, and a new join 60 min ago did not help. This still fails: {first.seen}")


def test_commands_that_did_not_help_are_not_advised_after_the_restart(hosts):
    balancer(hosts, "node2", "ingress").update(ipvs={})
    fail_port(hosts, "node2")
    assert "ipvsadm -A" in lines(advised(hosts)[0])[0]
    restart(hosts, "node2")
    assert (lines(advised(hosts)[0]), state(hosts)["restarts"]) == ([REJOIN], {})
    assert (
        REJOIN
        in state(hosts, node2={"mend_repaired": {"steps": [{"item": "F49 node2: load balancer of network ingress"}]}})["remaining"][0]
    )


@pytest.mark.parametrize(("uptime", "step"), [(60.0, REJOIN), (HOUR, MEND)])
def test_a_restart_counts_for_another_finding_only_right_after_it(hosts, uptime, step):
    fail_port(hosts, "node2")
    hosts["node2"]["unrepaired"] = ["F61: rules of Docker in iptables"]
    hosts["node2"]["units"]["docker"]["uptime"] = uptime
    assert lines(advised(hosts)[0]) == [step]


def test_old_attempts_justify_no_new_join(hosts):
    fail_port(hosts, "node2")
    restart(hosts, "node2", uptime=2 * DAY)
    assert [(lines(found), found.repair) for found in advised(hosts)] == [([], None)]
    rejoin(hosts, "node2", age=2 * DAY)
    assert lines(advised(hosts)[0]) == [MEND]


@pytest.mark.parametrize(("managers", "is_advised"), [(1, False), (3, True)])
def test_a_manager_joins_again_only_if_the_others_have_a_majority(hosts, managers, is_advised):
    for node in hosts["node1"]["swarm"]["nodes"] if managers == 3 else ():
        node.update(role="manager", reachability="reachable")
    fail_port(hosts, "node1")
    restart(hosts, "node1")
    assert lines(advised(hosts)[0]) == [REJOIN.replace("node2", "node1")] * is_advised


def close_in_front(hosts):
    fail_port(hosts, "node2")
    for request in hosts["node2"]["requests"]:
        request["failed"] = {}


def lose_one_pair(hosts):
    next(ping for ping in hosts["node2"]["pings"] if ping["vtep"] == "10.97.0.13").update(small=False, full=False)


@pytest.mark.parametrize(
    "inject",
    [
        lambda hosts: fail_port(hosts, "node1", "node2", "node3"),
        lambda hosts: fail_port(hosts, "node2", "node3"),
        lambda hosts: fail_port(hosts, "node2", count=1),
        lambda hosts: fail_port(hosts, "node2", port=9100, outcome="no answer"),
        lambda hosts: fail_port(hosts, "node2", port=9100),
        lambda hosts: lose_pings(hosts, "node2", "ingress", "front"),
        close_in_front,
        lose_one_pair,
    ],
    ids=[
        "all nodes",
        "two nodes",
        "one task of the mesh",
        "a task in host mode hangs",
        "host mode",
        "no counts",
        "a firewall in front",
        "one pair",
    ],
)
def test_no_node_restarts_unless_the_probes_single_it_out(hosts, inject):
    inject(hosts)
    (found,) = advised(hosts)
    assert found.cause.startswith("not known")
    assert (found.repair, state(hosts)["restarts"]) == (None, {})
    assert found.fix
    assert "trace" not in found.whole_fix


@pytest.mark.parametrize(
    "error",
    [
        "range of CPUs is from 0.01 to 2.00, as there are only 2 CPUs available",
        "path /mnt is mounted on / but it is not a shared mount",
        "starting container failed: nvidia-container-cli: initialization error: nvml error: driver not loaded: unknown",
    ],
)
@pytest.mark.parametrize("services", [["agent"], ["agent", "web", "api"]])
def test_a_mistake_in_services_is_no_reason_to_restart_their_node(hosts, error, services):
    for task in hosts["node1"]["swarm"]["tasks"]:
        if task["service"] in services and task["node"] == hosts["node2"]["membership"]["node_id"]:
            task.update(state="preparing", age=200.0, error=error)
    assert "F110" in [found.id for found in advised(hosts)]
    assert state(hosts)["restarts"] == {}


def lose_masquerade(hosts):
    hosts["node2"]["firewall"]["egress"]["translated"] = False
    hosts["node2"]["engine"]["firewall"] = "nftables"


def result(source, to, ok, test="vip"):
    return {"test": test, "subject": "web", "from": source, "to": to, "ok": ok, "skipped": False, "detail": "no answer"}


@pytest.mark.parametrize(
    ("of_node1", "of_node2", "restarts"),
    [
        (result("a", "b", True), result("b", "a", True), []),
        (result("a", "c", False), result("b", "a", True), []),
        (result("a", "b", True), result("b", "", False, "tasks"), []),
        (result("a", "b", True), result("b", "", False), ["node2"]),
        (result("a", "b", False), result("b", "a", True), ["node2"]),
    ],
)
def test_a_conclusion_alone_interrupts_no_node(hosts, of_node1, of_node2, restarts):
    """The hostnames are a, b and c."""
    lose_masquerade(hosts)
    (found,) = advised(hosts)
    assert (found.id, lines(found)) == ("F61", [])
    assert found.fix.startswith("No test of the doctor fails on this node")
    tested = {"node1": {"mend_probe": {"results": [of_node1]}}, "node2": {"mend_probe": {"results": [of_node2]}}}
    assert list(state(hosts, **tested)["restarts"]) == restarts


def test_a_leak_needs_no_failed_probe(hosts):
    flush_rules(hosts)
    (found,) = advised(hosts)
    assert "accepts unencrypted packets" in found.impact
    assert "port 8080" not in found.seen, "this port has answered another node"
    assert list(state(hosts)["restarts"]) == ["node2"]


def test_mend_ends_neither_with_mend_nor_with_a_repair_that_it_has_tried(hosts):
    fail_port(hosts, "node2")
    (remaining,) = state(hosts)["remaining"]
    assert "mend" not in remaining
    hosts = answering()
    hosts["node2"]["kernel"]["parameters"]["net/ipv4/ip_forward"] = "0"
    assert "sysctl -w" in state(hosts)["remaining"][0]
    (remaining,) = state(hosts, node2={"mend_repaired": {"steps": [{"item": "F28 node2: net.ipv4.ip_forward"}]}})["remaining"]
    assert "did not help" in remaining
    assert "sysctl -w" not in remaining


def fail_start(hosts, name, root, **files):
    (root / "swarm").mkdir(exist_ok=True)
    for file, content in {"state.json": b"[]", "docker-state.json": b"{}", **files}.items():
        (root / "swarm" / file).write_bytes(content)
    hosts[name].update(engine={"error": "No Engine answers"}, networks={}, containers=[], addresses=None, pings=[], reach={}, swarm=None)
    hosts[name]["membership"].update(state="unknown", live_manager=False)
    hosts[name]["units"]["docker"].update(active="failed", state="failed", error=UNREADABLE, damaged=read_failures._damaged(str(root)))


@pytest.mark.parametrize("content", [b"", b"\0\0\0\0", b'[{"node', b"\xff"])
@pytest.mark.parametrize("name", ["node2", "node1"])
def test_a_damaged_list_of_managers_is_named_and_written_again(hosts, tmp_path, name, content):
    managers = [{"node_id": hosts["node1"]["membership"]["node_id"], "addr": "10.97.0.11:2377"}]
    fail_start(hosts, name, tmp_path, **{"state.json": content})
    (found,) = advised(hosts)
    assert found.cause.startswith(f"{tmp_path}/swarm/state.json: this is not valid JSON")
    assert (found.repair, lines(found)[1:]) == (None, ["systemctl reset-failed docker", "systemctl start docker"])
    subprocess.run(["sh", "-c", lines(found)[0]], check=True)
    assert json.loads((tmp_path / "swarm/state.json").read_text()) == (managers if name == "node2" else [])


@pytest.mark.parametrize("files", [{"docker-state.json": b""}, {"docker-state.json": b"", "state.json": b""}, {}])
def test_a_worker_that_does_not_start_with_its_state_joins_again_once(hosts, tmp_path, files):
    fail_start(hosts, "node2", tmp_path, **files)
    (found,) = advised(hosts)
    assert lines(found) == [REJOIN]
    assert all(file in found.cause for file in files)
    rejoin(hosts, "node2")
    assert lines(advised(hosts)[0]) == []


def test_the_only_manager_needs_a_backup(hosts, tmp_path):
    fail_start(hosts, "node1", tmp_path, **{"docker-state.json": b""})
    (found,) = advised(hosts)
    assert lines(found) == []
    assert "restore_node=node1" in found.fix


@pytest.mark.parametrize(("noted", "node", "expected"), [(-60, "new", ["F118: published ports"]), (60, "new", []), (-60, "old", None)])
def test_a_join_counts_for_the_faults_before_it_and_only_if_the_node_is_a_new_one(tmp_path, monkeypatch, noted, node, expected):
    note, copy, joined = tmp_path / "note", tmp_path / "swarm.before-rejoin", time.time() - HOUR
    monkeypatch.setattr(read_host, "NOTE", str(note))
    monkeypatch.setattr(read_host, "read_certificate", lambda text: SimpleNamespace(node_id=text))
    evidence = {"engine": {"root": str(tmp_path), "error": ""}, "membership": {"node_id": node}}
    note.write_text(json.dumps({"process": "1", "faults": {"mend": ["F118: published ports"]}}))
    assert read_host.read_rejoin(Host(), evidence) is None
    (copy / "certificates").mkdir(parents=True)
    (copy / "certificates/swarm-node.crt").write_text("old")
    os.utime(copy, (joined, joined))
    os.utime(note, (joined + noted, joined + noted))
    found = read_host.read_rejoin(Host(), evidence)
    assert (found and found["unrepaired"]) == expected
    assert not found or found["age"] >= HOUR


def break_task(hosts, error="", state="preparing", on=("node2",)):
    nodes = [hosts[name]["membership"]["node_id"] for name in on]
    for task in hosts["node1"]["swarm"]["tasks"]:
        if task["service"] == "agent" and task["node"] in nodes:
            task.update(state=state, age=200.0, error=error)


@pytest.mark.parametrize(
    "error",
    [
        "failed to create the macvlan port: device or resource busy",
        "failed to create endpoint web on network lan: the requested parent interface eth1 was not found on the Docker host",
    ],
)
def test_a_wrong_parent_interface_restarts_nothing(hosts, error):
    break_task(hosts, f"starting container failed: failed to set up container networking: {error}", "preparing")
    assert advised(hosts) and not state(hosts)["restarts"]


@pytest.mark.parametrize(
    ("error", "phase"),
    [
        ("", "assigned"),
        ("starting container failed: failed to set up container networking: Address already in use", "preparing"),
        ("network sandbox join failed: subnet sandbox join failed: bridge creation in sandbox failed: file exists", "preparing"),
        ("starting container failed: failed to create task for container: ttrpc: closed", "preparing"),
    ],
)
def test_a_node_whose_docker_cannot_start_what_runs_on_the_others_restarts_and_then_joins(hosts, error, phase):
    break_task(hosts, error, phase)
    assert (lines(advised(hosts)[0]), list(state(hosts)["restarts"])) == ([MEND], ["node2"])
    restart(hosts, "node2")
    assert (lines(advised(hosts)[0]), state(hosts)["restarts"]) == ([REJOIN], {})
    break_task(hosts, error, phase, on=ADDRESSES)
    assert [(lines(found), "restart Docker" in found.fix) for found in advised(hosts)] == [([], False)]


def mark_down(hosts):
    node = next(node for node in hosts["node1"]["swarm"]["nodes"] if node["id"] == hosts["node2"]["membership"]["node_id"])
    node["state"] = "down"
    hosts["node2"].setdefault("details", {})["answered"] = None


@pytest.mark.parametrize(
    "inject",
    [
        lambda hosts: fail_port(hosts, "node2", count=1),
        lambda hosts: fail_port(hosts, "node2", port=9100),
        lambda hosts: lose_pings(hosts, "node2", "ingress", "front"),
        lambda hosts: break_task(hosts, "an error that no version has had"),
        mark_down,
    ],
    ids=["some connections", "host mode", "no counts", "a task", "heartbeats"],
)
def test_a_node_that_is_not_the_only_candidate_gets_all_steps_in_words(hosts, inject):
    inject(hosts)
    (found,) = advised(hosts)
    assert (found.repair, state(hosts)["restarts"]) == (None, {})
    assert found.fix.index("restart Docker on node2") < found.fix.index(REJOIN)
    hosts["node2"]["units"]["docker"]["uptime"] = 300.0
    (restarted,) = advised(hosts)
    assert REJOIN in restarted.fix and "restart Docker" not in restarted.fix
    rejoin(hosts, "node2")
    (last,) = advised(hosts)
    assert "A new join of node2 did not help" in last.fix
    assert "restart" not in last.fix


def lose_only_pair(hosts, **sent):
    """Each host has sent so many packets of overlay networks, and all have arrived."""
    lose_pings(hosts, "node1", "ingress", "front", peer="node2")
    kinds = {name: {"4789/udp": {"5": count}} if count else {} for name, count in sent.items()}
    for name, other in (("node1", "node2"), ("node2", "node1")):
        left, came = ({ADDRESSES[other]: {"kinds": kinds[by], "sources": [], "largest": 0}} for by in (name, other))
        hosts[name]["packets"] = {"sent": left, "received": came, "began": 0.0, "ended": 10.0, "complete": True, "drops": {}}


@pytest.mark.parametrize(("mute", "other"), [("node1", "node2"), ("node2", "node1")])
def test_of_two_nodes_the_one_that_sends_nothing_restarts(hosts, mute, other):
    lose_only_pair(hosts, **{mute: 0, other: 20})
    assert list(state(hosts)["restarts"]) == [mute]


@pytest.mark.parametrize("count", [0, 20])
def test_two_nodes_that_are_alike_get_the_steps_in_words_and_the_only_manager_stays(hosts, count):
    lose_only_pair(hosts, node1=count, node2=count)
    (found,) = advised(hosts)
    assert state(hosts)["restarts"] == {}
    assert "restart Docker on node2, and then on node1" in found.fix
    assert found.fix.endswith(f"`{REJOIN}`")


def test_a_service_that_fails_is_no_reason_to_restart_for_a_conclusion(hosts):
    lose_masquerade(hosts)
    break_task(hosts, "path /mnt is mounted on / but it is not a shared mount")
    assert ({found.id for found in advised(hosts)}, state(hosts)["restarts"]) == ({"F61", "F110"}, {})


def test_no_container_is_removed_while_no_probe_fails(hosts):
    hosts["node2"]["engine"]["version"] = "28.5.2"
    ipsec = hosts["node2"]["kernel"]["ipsec"]
    ipsec["states"] = [each for each in ipsec["states"] if each["from"] != ADDRESSES["node1"]]
    next(task for task in hosts["node2"]["containers"] if task["service"] == "agent")["networks"]["back"] = ""
    lose_pings(hosts, "node2", "back", peer="node1")
    assert lines(advised(hosts)[0])[0].startswith("docker rm -f")
    for host in hosts.values():
        host["pings"] = []
    assert ([(found.id, lines(found), found.repair.commands) for found in advised(hosts)], state(hosts)["restarts"]) == (
        [("F72", [], ())],
        {},
    )


def test_the_advice_of_a_restart_shows_what_keeps_docker_from_its_ports(hosts):
    destroy(hosts, "node2", "ingress_sbox")
    fail_port(hosts, "node2")
    relevance = Relevance(advised(hosts)[0], of_runtime=False)
    assert relevance.of_error("Error in agentInit: failed to start TCP listener on port 7946: address already in use")
    assert not relevance.of_error("Peer entry was not in db")
