# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles in the playbooks of a team: any hosts, conditions, and several application roles."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from . import conftest
from .conftest import Node, Play, Played

HOSTS = {"m1": Node("manager"), "w1": Node()}
ONE = {"m1": Node("manager")}
SERVICES = "meshwork.swarm.services"
STACKS = "meshwork.swarm.stacks"
JOB = {"name": "tick", "image": "shop:1", "mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}


@pytest.fixture(autouse=True)
def in_project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, play: Play) -> None:
    monkeypatch.chdir(tmp_path)


def write(path: str, content: Any) -> str:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(yaml.safe_dump(content))
    return path


def playbook(*plays: dict[str, Any]) -> str:
    return write("play.yml", [{"hosts": "swarm", "gather_facts": False, **play} for play in plays])


def role(name: str, **folders: Any) -> str:
    for folder, content in folders.items():
        write(f"roles/{name}/{folder}/main.yml", content)
    return name


def entries(*names: str) -> list[dict[str, Any]]:
    return [{"name": name, "image": "web:1"} for name in names]


def include(name: str, **variables: Any) -> dict[str, Any]:
    return {"include_role": {"name": name}, "vars": variables}


def options_of(done: Played, module: str = "services") -> list[Any]:
    assert done.returncode == 0, done.output
    return [call.options for call in done.calls if call.module == module]


def deployed(done: Played) -> list[str]:
    return [entry["name"] for options in options_of(done) for entry in options["services"]]


def test_a_play_of_workers_deploys_what_only_they_have(play: Play) -> None:
    tasks = [{"set_fact": {"swarm_services": entries("web")}}, include(SERVICES)]
    done = play(playbook({"hosts": "w1", "tasks": tasks}), HOSTS)
    assert (deployed(done), done.changes) == (["web"], [("m1", "services")])


def test_a_limit_without_a_manager_is_reported(play: Play) -> None:
    done = play(playbook({"roles": [SERVICES]}), HOSTS, "--limit", "w1", swarm_services=[JOB])
    assert (done.returncode, done.changes) == (0, []), done.output
    assert "No manager is in this run, so the swarm itself does not change. To change it, add m1 to --limit." in done.text


def test_only_the_batch_of_the_manager_deploys(play: Play) -> None:
    done = play(playbook({"serial": 1, "roles": [SERVICES]}), HOSTS, swarm_services=entries("web"))
    assert deployed(done) == ["web"]
    assert "WARNING" not in done.output


@pytest.mark.parametrize(("hosts", "chosen"), [("w1,m1", "m1"), ("m1,w1", "w1")])
def test_the_first_host_can_skip_a_role(play: Play, hosts: str, chosen: str) -> None:
    call = {"role": SERVICES, "when": f"inventory_hostname == '{chosen}'", "tags": ["web"], "swarm_services": entries("web")}
    done = play(playbook({"hosts": hosts, "roles": [call]}), HOSTS, "--tags", "web")
    assert (deployed(done), done.changes) == (["web"], [("m1", "services")])
    assert set(done.of("cluster_info")) == {"m1", chosen}


def test_a_role_for_all_hosts_explains_a_condition_that_it_cannot_follow(play: Play) -> None:
    done = play(playbook({"roles": [{"role": "meshwork.swarm.nodes", "when": "inventory_hostname == 'w1'"}]}), HOSTS)
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "meshwork.swarm.nodes: its condition is false for m1" in done.text


def test_each_application_role_brings_its_services(play: Play) -> None:
    dependent = [role(name, meta={"dependencies": [SERVICES]}, defaults={"swarm_services": entries(name)}) for name in ("shop", "blog")]
    wiki = role("wiki", tasks=[include(SERVICES)], defaults={"services_list": entries("wiki")})
    chat = role("chat", tasks=[include(SERVICES, swarm_services=entries("chat"))])
    done = play(playbook({"roles": [*dependent, wiki, chat]}), ONE)
    assert deployed(done) == ["shop", "blog", "wiki", "chat"]
    assert "WARNING" not in done.output


def test_the_job_in_a_compose_file_of_a_role_gets_its_timer_on_each_manager_that_answers(play: Play) -> None:
    job = {"image": "shop:1", "deploy": {"mode": JOB["mode"], "labels": JOB["labels"]}}
    write("roles/app/files/compose.yml", {"services": {"tick": job}})
    app = role("app", tasks=[include(STACKS, swarm_stacks=[{"name": "app", "files": ["compose.yml"]}])])
    done = play(playbook({"hosts": "w1", "roles": [app]}), {**HOSTS, "m2": Node("manager"), "m3": Node("manager", error="no Docker")})
    assert [options["schedules"] for options in options_of(done, "_job_timers")] == [{"app_tick": "03:00"}] * 2
    assert done.changes == [("m1", "_job_timers"), ("m2", "_job_timers"), ("m1", "stacks")]
    assert "m3: these managers get no new timer" in done.text


def test_a_role_that_cannot_plan_stops_at_the_drift_gate(play: Play) -> None:
    done = play(playbook({"roles": ["meshwork.swarm.engine"]}), ONE, site_fail_on_changes=True)
    assert (done.returncode, done.calls) == (2, []), done.output
    assert "site_fail_on_changes: the role engine cannot plan without --check" in done.text


def test_a_removed_service_loses_its_timer(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers
    result = {"changed": True, "_release": {"removed": ["tick"]}}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "services": result})
    done = play(playbook({"roles": [SERVICES]}), ONE, swarm_services=[{"name": "tick", "state": "absent"}])
    assert options_of(done, "_job_timers") == [{"unscheduled": ["tick"], "only_listed": True}]


def test_a_module_warns_that_its_change_is_not_in_the_approved_plan(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(conftest, "answers", lambda *_arguments: {"services": {"changed": True}})
    Path("plan.json").write_text('{"changes": []}')
    done = play(playbook({"tasks": [{SERVICES: {"services": entries("web")}}]}), ONE, site_approved_plan="plan.json")
    assert deployed(done) == ["web"]
    assert "site_approved_plan does not cover the changes of a task" in done.text


@pytest.mark.parametrize("at_start", ["passed", "failed"], ids=["this run", "an earlier run"])
def test_a_release_that_has_closed_its_port_is_rolled_back(play: Play, monkeypatch: pytest.MonkeyPatch, at_start: str) -> None:
    answers = conftest.answers
    baseline = {"service": "web", "before": {"port 80/tcp of service web": True}}
    result = {"changed": True, "_release": {"updated": ["web"], "baselines": [baseline]}}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "services": result})
    services = [{**entry, "on_failure": "rollback"} for entry in entries("web", "api")]
    hosts = {"m1": Node("manager", answers=(at_start, "failed"))}
    done = play(playbook({"roles": [SERVICES]}), hosts, swarm_services=services, swarm_compare_timeout=1)
    assert done.returncode == 2, done.output
    assert done.of("services")["m1"]["_roll_back"] == ["web"]
    assert done.of("_answers")["m1"]["request"]["only_services"] == ["web"]


@pytest.mark.parametrize(
    ("hosts", "call"),
    [
        ("m1,w1", {"roles": [{"role": SERVICES, "when": "inventory_hostname == 'w1'"}]}),
        ("w1,m1", {"tasks": [{"block": [include(SERVICES)], "when": "inventory_hostname == 'w1'"}]}),
        ("w1,m1", {"roles": [{"role": SERVICES, "when": "swarm_services is defined"}]}),
    ],
)
def test_batches_with_a_condition_deploy_once(play: Play, hosts: str, call: Any) -> None:
    done = play(playbook({"hosts": hosts, "serial": 1, **call}), HOSTS, swarm_services=entries("web"))
    assert (deployed(done), done.changes) == (["web"], [("m1", "services")])


LIMITED = {
    "swarm_containers": [{"name": "admin", "image": "admin:1", "publish": ["9000:80"]}],
    "swarm_published": [{"port": 9000, "sources": ["peers"]}],
}


@pytest.mark.parametrize("in_site", [True, False])
@pytest.mark.parametrize(("area", "module"), [("containers", "containers"), ("cluster", "membership")])
def test_a_host_has_the_limit_before_its_port_opens(
    play: Play, monkeypatch: pytest.MonkeyPatch, in_site: bool, area: str, module: str
) -> None:
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "firewall": {"_lacks": ["9000/tcp"]}})
    hosts, limit = HOSTS, "w1"
    if area == "cluster":
        hosts, limit = {**HOSTS, "w1": Node(swarm="")}, "all"
    name = "site" if in_site else playbook({"roles": [{"role": f"meshwork.swarm.{area}", "tags": [area]}]})
    listing = {"_published": {"9000/tcp": "ingress"}, "networks": [], "attachments": []}
    done = play(name, hosts, "--tags", area, "--limit", limit, listing=listing, **LIMITED)
    assert done.returncode == 0, done.output
    changes = [(call.host, call.module) for call in done.calls if call.module in ("firewall", module) and not call.check_mode]
    assert changes == [("w1", "firewall"), ("w1", module)]


def test_a_module_task_gets_its_typed_ports_and_follows_the_limits(play: Play) -> None:
    Path("tasks.yml").write_text("""
        - meshwork.swarm.services: {services: [{name: dns, publish: [8410:53, 80:22], env: {COUNT: 3}}]}
        - meshwork.swarm.containers: {containers: "{{ swarm_containers }}"}
        - meshwork.swarm.nodes: {nodes: [{name: w1, state: absent}]}
    """)
    done = play(playbook({"hosts": "m1", "tasks": [{"import_tasks": "tasks.yml"}]}), HOSTS, **LIMITED)
    ports = options_of(done)[0]["services"][0]["publish"]
    assert [(port["published_port"], port["target_port"]) for port in ports] == [("8410", "53"), ("80", "22")]
    assert "swarm_published limits 9000/tcp, but a module sets no limit" in done.text
    assert done.of("nodes")["m1"]["nodes"] == [{"name": "w1", "state": "absent"}]


def test_entries_that_the_other_name_hides_are_refused(play: Play) -> None:
    tasks = [include(SERVICES, swarm_services=entries("chat"))]
    done = play(playbook({"vars": {"services_list": entries("wiki")}, "tasks": tasks}), ONE)
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "services_list is set, so the role services ignores swarm_services" in done.text


def test_each_application_role_brings_its_backups(play: Play) -> None:
    backup = {"folders": ["/srv/data"], "repository": "/srv/restic", "password": "long-enough"}
    meta = {"dependencies": ["meshwork.swarm.volume_backups"]}
    roles = [role(name, meta=meta, defaults={"swarm_backups": [{"name": name, **backup}]}) for name in ("shop", "blog")]
    done = play(playbook({"roles": roles}), ONE)
    assert {options["backups"][0]["name"] for options in options_of(done, "_volume_backups")} == {"shop", "blog"}
