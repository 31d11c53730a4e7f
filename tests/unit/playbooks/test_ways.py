# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of ways: an entry, and each promise of the README, means the same in every way into the swarm.

A row has a judge. Each way must pass it, unless the row has the message of this way, or the reason why it does not apply.
"""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import PHASES
from fakes.engine import Json
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine

from . import conftest
from .conftest import CHANGED, Play, Played
from .simulated_swarm import ESP, MANAGEMENT, Swarm
from .ways import ALONE, PARTS, PASSWORD, PGDATA, PLACED, WAYS, Change, Trip, Way

SAME = "as in site"


@dataclass(frozen=True)
class Says:
    """A way that cannot do the same, and prints this text."""

    text: str


def web(trip: Trip) -> Json:
    specs = [service["Spec"] for service in trip.swarm.get("/services")]
    return next((spec["TaskTemplate"]["ContainerSpec"] for spec in specs if spec["Name"] == "shop_web"), {})


def sends(module: str, text: str, host: str = "") -> Callable[[Trip], bool]:
    """Judge a module of the hosts by its options."""

    def judge(trip: Trip) -> bool:
        calls = [call for call in trip.done.calls if call.module == module and host in ("", call.host)]
        return any(text in json.dumps(call.options) for call in calls if not call.check_mode)

    return judge


def sends_the_checks(trip: Trip) -> bool:
    return any(check["path"] == "/ready" for call in trip.done.calls for check in call.options.get("_checks", ()))


def compares_ports(trip: Trip) -> bool:
    return any(options["request"]["before"] for options in trip.done.of("_answers").values())


def encrypts(trip: Trip) -> bool:
    return any("encrypted" in network["Options"] for network in trip.swarm.get("/networks") if network["Name"] == "back")


def limits_the_port_first(trip: Trip) -> bool:
    limited = set()
    for call in trip.done.calls:
        if call.module in ("services", "stacks"):
            break
        if call.module == "firewall" and not call.check_mode and "192.0.2.0/24" in str(call.options.get("published")):
            limited.add(call.host)
    return limited == {"m1", "w1"}


def keeps_the_data(trip: Trip) -> bool:
    """The last release has given the database another volume."""
    engine = SchedulingEngine.with_three_nodes()
    labels = {}
    entry = {"name": "shop_db", "image": "postgres:17", "labels": labels, **PLACED}
    if trip.way.has_compose_file:
        entry["stack"] = labels["com.docker.stack.namespace"] = "shop"
    for volume in ("data", "moved"):
        mounts = [{"type": "volume", "source": volume, "target": PGDATA}]
        assert not trip.run_module("services", engine, {"services": [{**entry, "mounts": mounts}]})["failed"]
        labels["meshwork.swarm.abandon"] = "data"
    if trip.way.playbook != "rollback":
        # for a rollback, the change of the volume must stay the last release
        del labels["meshwork.swarm.abandon"]
        assert not trip.run_module("services", engine, {"services": [entry]})["failed"]
    if trip.way.playbook == "restart":
        # a restart keeps the volume, so its danger is a second writer
        (database,) = engine.managed().services.values()
        database["Spec"]["UpdateConfig"] = {"Order": "start-first"}
    engine.done.clear()
    return "volume moved" in trip.apply(engine) and not any(call.path.startswith("/services") for call in engine.done)


def keeps_a_network(trip: Trip) -> bool:
    engine = SchedulingEngine.with_three_nodes()
    trip.run_module("networks", engine, {"networks": [{"name": "back"}]})
    engine.done.clear()
    return "replace" in trip.apply(engine) and not engine.done


def keeps_ssh(trip: Trip) -> bool:
    engine = SchedulingEngine.with_three_nodes()
    return "is the SSH port of w1" in trip.apply(engine, ssh_of_worker="8080/tcp") and not engine.get("/services")


def refuses_a_ciphertext(trip: Trip) -> bool:
    options = json.dumps(trip.done.of("secrets")["m1"]).replace(PASSWORD, "ENC[AES256_GCM,data:a2V5,type:str]")
    result = trip.run_module("secrets", SchedulingEngine.with_three_nodes(), json.loads(options))
    return result["failed"] and not result["changed"] and "encrypted with SOPS" in result["msg"]


def removes_a_setting_without_a_line(trip: Trip) -> bool:
    engine = SchedulingEngine.with_three_nodes()
    trip.apply(engine)
    (spec,) = (service["Spec"] for service in engine.managed().services.values() if service["Spec"]["Name"] == "shop_web")
    spec["Labels"]["hotfix"] = "1"
    return not trip.apply(engine) and not any("hotfix" in service["Spec"]["Labels"] for service in engine.get("/services"))


def can_be_repeated(trip: Trip) -> bool:
    trip.swarm.done.clear()
    return not trip.apply(trip.swarm) and not trip.swarm.done


def has_stopped(done: Played, text: str) -> bool:
    changes = [call for call in done.calls if (call.host, call.module) in done.changes and not call.check_mode]
    return done.returncode == 2 and text in done.text and not changes


def refuses_a_limit_of_the_target_port(trip: Trip) -> bool:
    done = trip.run(swarm_published=[{"port": 90, "sources": []}])
    return done.returncode == 2 and "Set `port: 9090`" in done.text and not {"services", "stacks"} & {name for _host, name in done.changes}


def stops_at_drift(trip: Trip) -> bool:
    return has_stopped(trip.run(site_fail_on_changes=True), "Drift:")


def stops_without_approval(trip: Trip) -> bool:
    approved = trip.write("approved.json", {"changes": []})
    return has_stopped(trip.run(site_approved_plan=approved), "apply what the inventory defines")


def stops_at_half_an_inventory(trip: Trip) -> bool:
    (trip.folder / "team.yml").write_text("swarm: {vars: {apps: []}")
    return has_stopped(trip.run("-i", "team.yml"), "Ansible cannot parse this inventory file")


def reports_a_typo(trip: Trip) -> bool:
    # the gate only keeps the run short
    return "Did you mean swarm_networks?" in trip.run(swarm_netwroks=[], site_fail_on_changes=True).text


def refuses_a_guess(trip: Trip) -> bool:
    return has_stopped(trip.run(swarm_published_ports=[]), "Did you mean swarm_published?")


NO_ENTRIES = dict.fromkeys(("restart", "rollback"), "It applies no entry of the inventory.")
NOT_SELECTED = dict.fromkeys(("service", "stack", "site for objects"), "It applies only what the chosen services or tags need.")
NO_VARIABLES = {"modules": "A module has only the options of its task."}
TABLE = {
    "a service in short forms": (lambda trip: web(trip).get("Command") == ["/serve", "80"], NO_ENTRIES),
    "a secret": (lambda trip: bool(web(trip).get("Secrets")), NO_ENTRIES),
    "a ciphertext is no secret": (refuses_a_ciphertext, NO_ENTRIES),
    "a config": (lambda trip: bool(web(trip).get("Configs")), NO_ENTRIES),
    "a volume": (sends("volumes", "data"), NO_ENTRIES),
    "a container": (sends("containers", "agent:1"), NO_ENTRIES | NOT_SELECTED),
    "the ingress network": (sends("ingress_network", "1400", "m1"), NO_ENTRIES | NOT_SELECTED),
    "a job with a schedule": (sends("_job_timers", "03:00", "m1"), NO_ENTRIES | {"modules": Says("a module installs no timer")}),
    "the application still answers: its checks": (sends_the_checks, NO_VARIABLES),
    "the application still answers: its ports": (compares_ports, {"modules": "It sends only the checks in labels."}),
    "encrypted stays encrypted": (encrypts, NO_ENTRIES),
    "closed stays closed": (limits_the_port_first, NO_ENTRIES | {"modules": Says("a module sets no limit")}),
    "data stays with its service": (keeps_the_data, {}),
    "nothing is replaced by accident": (keeps_a_network, NO_ENTRIES),
    "SSH stays open on other hosts": (keeps_ssh, NO_ENTRIES | {"modules": "A module sees only its own host."}),
    "secrets stay secret": (lambda trip: PASSWORD not in trip.done.output, {}),
    "a run can be repeated": (can_be_repeated, dict.fromkeys(NO_ENTRIES, "Each run is meant to replace the tasks.")),
    "a deleted line is a change": (removes_a_setting_without_a_line, NO_ENTRIES | {"modules": "The task of a module owns nothing."}),
    "a removal is printed": (lambda trip: "remove service old" in trip.done.text, NO_ENTRIES | {"modules": "It returns its steps."}),
    "a misspelled variable": (reports_a_typo, NO_VARIABLES),
    "a guessed variable": (refuses_a_guess, NO_ENTRIES | NO_VARIABLES),
    "a limit that misses its port": (refuses_a_limit_of_the_target_port, NO_ENTRIES | NO_VARIABLES),
    "an inventory that was not read whole": (stops_at_half_an_inventory, {}),
    "the drift gate": (stops_at_drift, {}),
    "an approved plan": (stops_without_approval, {"modules": "No plan has the tasks of a user."}),
}


@pytest.fixture
def changing_modules(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the modules of the simulated hosts report changes, as their plans do."""
    monkeypatch.setitem(CHANGED, "steps", [*CHANGED["steps"], {"action": "remove", "description": "remove service old"}])
    changed = {"changed": True, **CHANGED}
    deployed = {**changed, "_release": {"need_timers": ["shop_tick"]}}
    firewall = {"backend": "nftables", "_lacks": ["8080/tcp"]}
    results = {"ingress_network": changed, "services": deployed, "stacks": deployed, "firewall": firewall}
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), **results})


@pytest.mark.usefixtures("changing_modules")
@pytest.mark.parametrize("way", WAYS)
def test_a_way_keeps_each_row(way: str, play: Play, run_module: Runner, tmp_path: Path) -> None:
    trip = Trip(WAYS[way], play, run_module, tmp_path)
    kept = {}
    for row, (judge, other_cells) in TABLE.items():
        cell = other_cells.get(way, SAME)
        if cell == SAME:
            kept[row] = judge(trip)
        elif isinstance(cell, Says):
            kept[row] = cell.text in trip.done.text
    assert all(kept.values()), "\n".join(row for row in kept if not kept[row])


def test_site_and_the_roles_have_no_exception() -> None:
    assert {way for _judge, other_cells in TABLE.values() for way in other_cells} == set(WAYS) - {"site", "roles", "roles on a worker"}


# --- each tag and each role alone

OF_AREAS = {
    "containers": ("a container",),
    "ingress": ("the ingress network",),
    "networks": ("encrypted stays encrypted", "nothing is replaced by accident"),
    "services": (
        "a job with a schedule",
        "closed stays closed",
        "secrets stay secret",
        "a ciphertext is no secret",
        "a removal is printed",
    ),
    "stacks": ("a job with a schedule", "closed stays closed", "secrets stay secret", "a removal is printed"),
    "volumes": ("a volume",),
}
"""The rows of TABLE for a tag or a role alone. The others need the entries of another area, or are the same code for each area."""


@pytest.mark.usefixtures("changing_modules")
@pytest.mark.parametrize("way", [name for name, way in ALONE.items() if way.area in OF_AREAS])
def test_a_tag_or_role_keeps_the_rows_of_its_entries(way: str, play: Play, run_module: Runner, tmp_path: Path) -> None:
    trip = Trip(ALONE[way], play, run_module, tmp_path)
    assert [row for row in OF_AREAS[trip.way.area] if not TABLE[row][0](trip)] == []


Judge = Callable[[Swarm], bool]


@dataclass(frozen=True)
class Row:
    """A change, and how each way ends: it passes a judge, or stops before its first change and `Says` why.

    A cell under the name of an area is that of its tag and its role. A text is the reason why the row does not apply.
    """

    change: Change
    cells: Mapping[str, Judge | Says | str]

    def cell(self, name: str, way: Way) -> Judge | Says | str:
        return self.cells.get(name) or self.cells.get(way.area) or NOT_ITS_WORK


def is_a(role: str) -> Judge:
    return lambda swarm: swarm.hosts["w2"]["role"] == role


def opens(port: str, *hosts: str) -> Judge:
    return lambda swarm: [name for name, host in swarm.hosts.items() if port in host["ports"]] == list(hosts)


def admit(*addresses: str) -> Judge:
    return lambda swarm: all(set(addresses) <= set(host["peers"]) for host in swarm.hosts.values())


def limits(*ports: int) -> Judge:
    return lambda swarm: all(host["limits"] == list(ports) for host in swarm.hosts.values())


def both(first: Judge, second: Judge) -> Judge:
    return lambda swarm: first(swarm) and second(swarm)


def unchanged(swarm: Swarm) -> bool:
    return not swarm.state["steps"]


def is_encrypted(swarm: Swarm) -> bool:
    return bool(swarm.state["encrypted"])


def has_moved(swarm: Swarm) -> bool:
    return swarm.state["published"] == [8081]


NOT_ITS_WORK = "None of its modules changes a member, a rule, a network or a port for this row."
W2, NEW_ADDRESS = "10.97.0.13", "10.97.1.13"
OPENS_ESP = Says("drops ESP (IP protocol 50), which encrypted networks need. Run the role firewall with `firewall_encrypted: true`")
READDRESS = Says("readdress")
CHANGES = {
    "a join": Row(
        Change(was=""),
        {
            "site": is_a("worker"),
            "tag cluster": Says("w2: the join needs 2377/tcp on m1 and 7946/tcp on m1, w1, w2, which a firewall blocks. Add firewall to"),
            "role cluster": Says("Run the role firewall on m1, w1, w2 before the role cluster"),
            "without firewall": Says("Remove firewall from --skip-tags"),
            "firewall": both(admit(W2), is_a("")),
            "nodes": unchanged,
            "only m1": is_a(""),
            "only w2": Says("Add to --limit: m1, w1."),
        },
    ),
    "a promotion": Row(
        Change(becomes="manager"),
        {
            "site": is_a("manager"),
            "tag nodes": Says("w2: the promotion needs 2377/tcp on w2, which a firewall blocks. Add firewall to --tags"),
            "role nodes": Says("Run the role firewall on w2 before the role nodes"),
            "without firewall": Says("Remove firewall from --skip-tags"),
            "firewall": both(opens(MANAGEMENT, "m1", "w2"), is_a("worker")),
            "cluster": unchanged,
            "only m1": unchanged,
            "only w2": is_a("manager"),
            "module nodes": Says("the promotion needs 2377/tcp on 10.97.0.13, which a firewall blocks."),
        },
    ),
    "a promotion by nodes_role": Row(Change(of_w2={"nodes_role": "manager"}), {"site": is_a("manager")}),
    "a promotion that has failed": Row(
        Change(becomes="manager", is_stranded=True),
        {
            "site": lambda swarm: swarm.managers == ["m1", "w2"],
            "cluster": Says("w2: the promotion needs 2377/tcp on w2, which a firewall blocks."),
        },
    ),
    "a demotion": Row(
        Change(was="manager"),
        {
            **dict.fromkeys(("site", "tag nodes", "role nodes"), both(is_a("worker"), opens(MANAGEMENT, "m1"))),
            "only w2": Says("w2: after its demotion, this run would have no manager. Add m1 to --limit."),
            # the port stays open for the peers, and has no listener
            "without firewall": is_a("worker"),
            **dict.fromkeys(("firewall", "cluster", "only m1"), unchanged),
        },
    ),
    # only the playbook remove_node removes a node
    "a removal": Row(
        Change(becomes=""),
        {
            **dict.fromkeys(("site", "only m1", "firewall"), Says("this node is in the swarm, but not in the inventory")),
            **dict.fromkeys(("without firewall", "cluster", "nodes"), unchanged),
            "only w2": "The inventory no longer has this host.",
        },
    ),
    "a new address": Row(
        Change(of_w2={"swarm_address": NEW_ADDRESS}),
        {
            **dict.fromkeys(("site", "without firewall", "only w2", "cluster"), READDRESS),
            "firewall": admit(W2, NEW_ADDRESS),
            "nodes": unchanged,
            "only m1": admit(W2),
        },
    ),
    "the first encrypted network": Row(
        Change(variables={"swarm_networks": [{"name": "back", "encrypted": True}]}),
        {
            "site": is_encrypted,
            **dict.fromkeys(("networks", "stacks", "without firewall"), OPENS_ESP),
            "firewall": opens(ESP, "m1", "w1", "w2"),
            "only m1": Says("The encryption of back needs ESP on w1, w2, which a firewall blocks. Add w1, w2 to --limit"),
            "only w2": opens(ESP, "w2"),
        },
    ),
    "an encrypted ingress network": Row(Change(variables={"swarm_ingress": {"encrypted": True}}), {"ingress": OPENS_ESP}),
    "a changed port": Row(
        Change(port=8081),
        {
            "site": both(has_moved, limits(8081)),
            **dict.fromkeys(("services", "stacks"), both(has_moved, limits(8080, 8081))),
            "firewall": limits(8080, 8081),
            "without firewall": "The option is the way to publish a port without its limit.",
            "only m1": Says("--limit excludes the host"),
            "only w2": lambda swarm: swarm.hosts["w2"]["limits"] == [8080, 8081],
        },
    ),
}
COLUMNS = {**PARTS, **ALONE}
CELLS = [(row, name) for row in CHANGES for name, way in COLUMNS.items() if not isinstance(CHANGES[row].cell(name, way), str)]


@pytest.mark.parametrize(("row", "way"), CELLS)
def test_a_part_of_site_does_the_work_or_stops_before_it(row: str, way: str, play: Play, tmp_path: Path) -> None:
    done, swarm = CHANGES[row].change.run(COLUMNS[way], play, tmp_path)
    cell = CHANGES[row].cell(way, COLUMNS[way])
    assert swarm.state["harm"] == [], done.output
    if isinstance(cell, Says):
        assert done.returncode == 2 and cell.text in done.text and unchanged(swarm), done.output
    else:
        assert done.returncode == 0 and cell(swarm), f"{swarm.state}\n{done.output}"


def test_each_area_that_changes_members_or_ports_has_cells() -> None:
    simulated = {name.removeprefix("change_") for name in vars(Swarm) if name.startswith("change_")}
    areas = {phase.role for phase in PHASES if (phase.module or phase.name) in simulated}
    assert {COLUMNS[way].area for _row, way in CELLS} == {"", *areas}
    assert {name for row in CHANGES.values() for name in row.cells} <= {*COLUMNS, *areas}
