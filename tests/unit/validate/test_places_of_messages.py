# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new wording of a message cannot change its place."""

import json
import pickle
from dataclasses import replace

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EntryPlace, about, entry_at
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Problem
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_plans import serve_plans
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import site_module
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read_plans import NoEngine, plan_entries
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory import compose_places
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import HostPlans, explained
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate import stacks
from fakes.site import run_of

from .validating import assert_messages, project, write

WEB = "services:\n  web:\n    image: app\n"
MISTAKES = {
    "option": ({"compose.yml": f"{WEB}    user: app\n    imagee: app\n"}, "compose.yml:5"),
    "option with a space": ({"compose.yml": f"{WEB}    user: app\n    stop signal: TERM\n"}, "compose.yml:5"),
    "merged files": ({"compose.yml": f"{WEB}    secrets: [key]\n"}, "compose.yml:4"),
    "syntax": ({"compose.yml": f"{WEB}\tuser: app\n"}, "compose.yml:4"),
    "env file": ({"compose.yml": WEB, ".env": "A=1\nB='2\n"}, ".env:2"),
    "unset variable": ({"compose.yml": f"{WEB}    user: app$NOT_SET\n"}, "compose.yml:4"),
    "undefined variable": ({"compose.yml.j2": f"{WEB}    user: {{{{ not_defined }}}}\n"}, "compose.yml.j2:4"),
    "ignored option": ({"compose.yml": f"{WEB}    volumes: [/a:/a:readonly]\n"}, "compose.yml:4"),
    "dangerous option": ({"compose.yml": f"{WEB}    privileged: true\n"}, "compose.yml:2"),
    "missing content": ({"compose.yml": f"{WEB}    secrets: [key]\nsecrets:\n  key:\n    file: key.txt\n"}, "compose.yml:7"),
    "whole file": ({"compose.yml": "networks: {}\n"}, "group_vars/swarm.yml:1"),
}
WORDINGS = ("other words.", "line 1: services.web.image: the variable A is not set.", "services.web.image: services[0] (a) is wrong.")


@pytest.mark.parametrize("wording", WORDINGS)
@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_message_about_a_compose_file_keeps_its_place(mistake: str, wording: str, monkeypatch: pytest.MonkeyPatch) -> None:
    files, place = MISTAKES[mistake]
    locate = compose_places.with_compose_line
    monkeypatch.setattr(stacks, "with_compose_line", lambda message, *others: locate(replace(message, text=wording), *others))
    report = project(f"swarm_stacks: [{{name: app, files: [{next(iter(files))}]}}]", files=files)
    assert_messages([*report.problems, *report.warnings], (place, wording))


@pytest.mark.parametrize("wording", WORDINGS)
def test_a_problem_of_an_entry_keeps_its_place(wording: str, monkeypatch: pytest.MonkeyPatch) -> None:
    initialize = Problem.__init__
    monkeypatch.setattr(Problem, "__init__", lambda problem, item, *_texts: initialize(problem, item, wording, "Correct it"))
    networks = ["  - {name: a, subnet: 10.20.0.0/24}", "  - {name: b, subnet: 192.0.2.0/24}"]
    assert_messages(project("swarm_networks:", *networks).problems, ("swarm.yml:3: network b", "Correct it."))


NETWORKS = ("swarm_networks:", "  - name: a", "  - name: b", "    driver: overlay", "    mtu: 1")


@pytest.fixture
def other_wording(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(EntryPlace, "__str__", lambda place: f"entry {place.index + 1} of {place.option}{place.path}")


@pytest.mark.usefixtures("other_wording")
def test_validate_finds_an_option_in_any_wording_of_its_place() -> None:
    assert_messages(project(*NETWORKS).problems, ("swarm.yml:5", "entry 2 of networks.mtu: 1 is not valid."))


@pytest.mark.usefixtures("other_wording")
def test_the_place_of_a_problem_travels_from_the_host_to_the_controller() -> None:
    write({"all.yml": "\n".join(NETWORKS)})
    variables = DataLoader().load_from_file("all.yml")
    entry = {"name": "networks", "module": "networks", "options": {"networks": variables["swarm_networks"]}}
    returned = serve_plans({"plans": [entry]}, lambda entries: plan_entries(entries, site_module, NoEngine()))
    plans = json.loads(json.dumps(returned["plans"]))
    plan = explained(run_of({"m1": variables}), HostPlans(phases={"networks": "networks"}), plans)["networks"]
    assert_messages(plan["problems"], ("all.yml:5", "entry 2 of networks.mtu: 1 is not valid."))
    assert "_places" not in plan


def test_the_plan_finds_the_line_of_an_entry_in_joined_lists() -> None:
    write({"all.yml": "one: [{name: a}]\ntwo: [{name: b, mtu: 1}]\nswarm_networks: '{{ one + two }}'"})
    variables = DataLoader().load_from_file("all.yml", trusted_as_template=True)
    run = run_of({"m1": variables})
    run.own.template = Templar(DataLoader(), variables).template
    entry = {"name": "networks", "module": "networks", "options": {"networks": [*variables["one"], *variables["two"]]}}
    plans = serve_plans({"plans": [entry]}, lambda entries: plan_entries(entries, site_module, NoEngine()))["plans"]
    plan = explained(run, HostPlans(phases={"networks": "networks"}), json.loads(json.dumps(plans)))["networks"]
    assert_messages(plan["problems"], ("all.yml:2", "mtu: 1 is not valid."))


def test_a_message_reaches_another_process_of_ansible_as_a_plain_text() -> None:
    message = pickle.loads(pickle.dumps(about(entry_at("networks", 1, "b"), "it differs.")))
    assert (type(message), message) == (str, "networks[1] (b): it differs.")
