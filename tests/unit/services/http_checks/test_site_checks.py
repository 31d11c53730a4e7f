# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`site` sends the declared checks in each run, with the modules on a simulated Engine and a real server."""

import itertools
import json
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import LABEL
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import with_comparison
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Selected
from fakes.comparing import CheckTasks
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of

UPDATE = {"role": "services", "tasks": "update"}
CHECK = {"service": "web", "port": 80}
OTHER = {"name": "other", "image": "other:1", "check_image": False}


class Site:
    """One node with the services web and other. The server answers for web."""

    def __init__(self, run_module, server, monkeypatch):
        self.run_module = run_module
        self.engine = SchedulingEngine()
        run_module("cluster", self.engine, {})
        self.engine.node["Status"]["Addr"] = "127.0.0.1"
        self.engine.node["ManagerStatus"]["Addr"] = "127.0.0.1:2377"
        self.url = f"http://127.0.0.1:{server.server_port}/"
        self.web = {"name": "web", "image": "web:1", "check_image": False}
        self.web["publish"] = [{"target_port": 80, "published_port": server.server_port}]
        self.web["labels"] = {"meshwork.swarm.untested-ports": "all"}
        self.change(self.web, OTHER)
        self.engine.on_this_host = True
        self.module_runs = 0
        self.tasks = CheckTasks(monkeypatch, self._execute)

    def _execute(self, name, options):
        self.module_runs += 1
        return self.run_module(name, self.engine, options)

    def change(self, *entries):
        result = self.run_module("services", self.engine, {"services": list(entries), "_skip_checks": True})
        assert not result["failed"], result["msg"]

    def drain(self):
        node = self.engine.get("/nodes")[0]
        spec = {**node["Spec"], "Availability": "drain"}
        self.engine.do(Call("POST", f"/nodes/{node['ID']}/update", {"version": node["Version"]["Index"]}, spec))

    def run(self, *checks, work=None, selection=None, tags=("all",), **variables):
        """Return the faults, or the message of the failure. `work` is a change between the baseline and the comparison."""
        known = {"live_manager_info": report(1, "manager"), "swarm_services": [self.web, OTHER], "swarm_checks": list(checks)}
        known.update({"site_phase": {"role": "checks"}, "__stacks_hosts": {"all": False}, "swarm_compare_timeout": 1, **variables})

        def current():
            run = run_of({"m1": known}, tags=tags)
            return replace(run, selection=selection, site=run.site.changed(lambda whole: Selected(whole, selection))) if selection else run

        known["site_plan"] = {"_includes": with_comparison(current(), [UPDATE] if work else [])}
        if not known["site_plan"]["_includes"]:
            return ""
        known["__checks_notes"] = self.tasks.step(current(), "note")
        if work:
            work()
        result = self.tasks.step(current(), "compare")
        return result.get("msg") or "\n".join(result.get("faults", ()))


@pytest.fixture
def site(run_module, server, monkeypatch):
    return Site(run_module, server, monkeypatch)


def test_an_inventory_without_checks_runs_no_module(site):
    assert (site.run(), site.module_runs) == ("", 0)


def test_checks_that_pass_cost_one_module_run(site, server):
    assert site.run(CHECK, {"url": site.url}) == ""
    assert (site.module_runs, len(server.requests), site.tasks.warnings) == (1, 2, [])


@pytest.mark.parametrize("kind", ["entry", "label", "url", "url of a service"])
@pytest.mark.parametrize("has_work", [False, True])
def test_a_failing_check_fails_each_run_until_it_passes(site, server, kind, has_work):
    checks = {"entry": [CHECK], "label": [], "url": [{"url": site.url}], "url of a service": [{"url": site.url, "service": "web"}]}[kind]
    if kind == "label":
        site.web["labels"][LABEL] = json.dumps({"port": 80})
        site.change(site.web)
    work = (lambda: site.change({**OTHER, "image": "other:2"})) if has_work else None
    server.status = lambda: 503
    for _attempt in range(2):
        assert "(status 503, expected 2xx). Correct the service or its check." in site.run(*checks, work=work)
    assert site.tasks.warnings == []
    server.status = lambda: 200
    assert site.run(*checks, work=work) == ""


def test_a_check_counts_as_it_is_after_the_work(site, server):
    def mend_its_database():
        statuses = itertools.chain([503, 503], itertools.repeat(200))
        server.status = lambda: next(statuses)

    server.status = lambda: 503
    assert site.run(CHECK, work=mend_its_database, swarm_compare_timeout=10) == ""


@pytest.mark.parametrize(
    "way",
    [{"selection": {"service": ["other"]}}, {"tags": ["firewall"]}, {"tags": ["stacks"]}, {"swarm_compare": False}],
    ids=["service", "firewall", "stacks", "swarm_compare"],
)
def test_a_failing_check_stops_no_other_work(site, server, way):
    server.status = lambda: 503
    assert site.run(CHECK, {"url": site.url}, work=lambda: site.change({**OTHER, "image": "other:2"}), **way) == ""


def test_the_service_of_a_later_play_is_left_to_the_role_prune(site, server):
    server.status = lambda: 503
    assert "swarm_prune_follows: true" in site.run(CHECK, swarm_services=[OTHER])
    assert site.run(CHECK, swarm_services=[OTHER], swarm_prune_follows=True) == ""


def test_the_label_of_a_service_without_an_entry_fails_no_run(site, server):
    site.change({**site.web, "labels": {LABEL: json.dumps({"port": 80})}})
    server.status = lambda: 503
    assert site.run(swarm_services=[OTHER], work=lambda: None) == ""


@pytest.mark.parametrize(("selection", "fails"), [(None, True), ({"service": ["web"]}, True), ({"service": ["other"]}, False)])
def test_a_check_that_cannot_be_sent_fails_the_runs_of_its_service(site, selection, fails):
    site.engine.node["Status"]["Addr"] = "fd00::1"
    site.engine.node["ManagerStatus"]["Addr"] = "[fd00::1]:2377"
    assert ("check web:80/ is not tested" in site.run(CHECK, selection=selection)) == fails


def test_a_service_that_the_inventory_stops_is_not_asked(site, server):
    site.change({**site.web, "replicas": 0})
    checks = (CHECK, {"url": site.url, "service": "web"})
    assert "service web: its checks cannot be sent, because it has 0 replicas. Write `replicas`" in site.run(*checks)
    site.web["replicas"] = 0
    server.requests.clear()
    assert (site.run(*checks), server.requests, site.tasks.warnings) == ("", [], [])


@pytest.mark.parametrize("is_url", [False, True])
def test_a_drained_service_is_not_asked(site, server, is_url):
    site.drain()
    server.status = lambda: 503
    check = {"url": site.url, "service": "web"} if is_url else CHECK
    assert (site.run(check), site.tasks.warnings) == ("", [])
