# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of ways: an entry, and each promise of the README, means the same in every way into the swarm.

A row has a judge. Each way must pass it, unless the row has the message of this way, or the reason why it does not apply.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import pytest
from fakes.engine import Json
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine

from . import conftest
from .conftest import CHANGED, Play, Played
from .ways import PASSWORD, PGDATA, PLACED, WAYS, Trip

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
    labels = {"meshwork.swarm.abandon": "data"}
    entry = {"name": "shop_db", "image": "postgres:17", "labels": labels, **PLACED}
    if trip.way.has_compose_file:
        entry["stack"] = labels["com.docker.stack.namespace"] = "shop"
    for volume in ("data", "moved"):
        mounts = [{"type": "volume", "source": volume, "target": PGDATA}]
        assert not trip.run_module("services", engine, {"services": [{**entry, "mounts": mounts}]})["failed"]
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


def can_be_repeated(trip: Trip) -> bool:
    trip.swarm.done.clear()
    return not trip.apply(trip.swarm) and not trip.swarm.done


def has_stopped(done: Played, text: str) -> bool:
    changes = [call for call in done.calls if (call.host, call.module) in done.changes and not call.check_mode]
    return done.returncode == 2 and text in done.text and not changes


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
    "a removal is printed": (lambda trip: "remove service old" in trip.done.text, NO_ENTRIES | {"modules": "It returns its steps."}),
    "a misspelled variable": (reports_a_typo, NO_VARIABLES),
    "a guessed variable": (lambda trip: "Use swarm_published." in trip.done.text, NO_VARIABLES),
    "a limit that misses its port": (lambda trip: "Set `port: 9090`" in trip.done.text, NO_ENTRIES | NO_VARIABLES),
    "an inventory that was not read whole": (stops_at_half_an_inventory, {}),
    "the drift gate": (stops_at_drift, {}),
    "an approved plan": (stops_without_approval, {"modules": "No plan has the tasks of a user."}),
}


@pytest.fixture(autouse=True)
def changing_modules(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the modules of the simulated hosts report changes, as their plans do."""
    monkeypatch.setitem(CHANGED, "steps", [*CHANGED["steps"], {"action": "remove", "description": "remove service old"}])
    changed = {"changed": True, **CHANGED}
    deployed = {**changed, "_release": {"need_timers": ["shop_tick"]}}
    firewall = {"backend": "nftables", "_lacks": ["8080/tcp"]}
    results = {"ingress_network": changed, "services": deployed, "stacks": deployed, "firewall": firewall}
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), **results})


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
