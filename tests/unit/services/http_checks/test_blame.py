# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The comparison of a deploy, with its action plugin, the modules on a simulated Engine, and a real server."""

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._services.waiting import send_checks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role import answers as rules
from fakes.comparing import CheckTasks
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of


class Teams:
    """The stacks shop and blog. The server answers for blog_web, with 500 for the tag `bad`."""

    def __init__(self, run_module, server, folder, monkeypatch):
        self.run_module = run_module
        self.engine = SchedulingEngine()
        run_module("cluster", self.engine, {})
        self.engine.on_this_host = True
        self.url = f"http://127.0.0.1:{server.server_port}/?token=hunter2"
        self.has_database = True
        self.variables = {"swarm_compare_timeout": 2}
        self.proved = []
        self.file = folder / "compose.yml"
        self.file.write_text(yaml.safe_dump({"services": {"web": {"image": "web:1"}}}))
        server.status = lambda: 500 if self.tags().get("blog_web", "bad") == "bad" or not self.has_database else 200
        self.tasks = CheckTasks(monkeypatch, lambda name, options: run_module(name, self.engine, options))
        self.shown = self.tasks.lines
        monkeypatch.setattr(send_checks, "mark_verified", lambda _engine, names: self.proved.extend(names))
        for stack in ("shop", "blog"):
            self.change(stack, "1")

    def tags(self):
        specs = [service["Spec"] for service in self.engine.managed().services.values()]
        return {spec["Name"]: spec["TaskTemplate"]["ContainerSpec"]["Image"].partition("@")[0].partition(":")[2] for spec in specs}

    def change(self, stack, tag, service="web", **options):
        entry = {"name": f"{stack}_{service}", "image": f"web:{tag}", "stack": stack, "labels": {"com.docker.stack.namespace": stack}}
        result = self.run_module("services", self.engine, {"services": [{**entry, "check_image": False, **options}]})
        assert not result["failed"], result["msg"]
        return result

    def run(self, stack, check, on_failure="rollback", **results):
        variables = {
            **self.variables,
            "live_manager_info": report(1, "manager"),
            "swarm_stacks": [{"name": stack, "files": [str(self.file)], "on_failure": on_failure}],
            "swarm_checks": [{"url": self.url, **check}],
            "site_phase": {"role": "checks"},
            "__stacks_hosts": {"all": False},
            "site_plan": {"_includes": [{"role": "stacks", "tasks": "stacks"}]},
        }
        return run_of({"m1": {**variables, **results}}, selection={"stack": [stack]})

    def deploy(self, stack, tag, check, on_failure="rollback", meanwhile=lambda: None):
        """Return the message of the failure, or ""."""
        notes = self.tasks.step(self.run(stack, check), "note")
        release = {**self.change(stack, tag).get("_release", {}), "unverified": [f"{stack}_web"]}
        meanwhile()
        run = self.run(stack, check, on_failure, __stacks_result={"_release": release}, __checks_notes=notes)
        return self.tasks.step(run, "compare").get("msg", "")


@pytest.fixture
def teams(run_module, server, tmp_path, monkeypatch):
    return Teams(run_module, server, tmp_path, monkeypatch)


OF_BLOG = {"stack": "blog"}


@pytest.mark.parametrize(("check", "on_failure"), [(OF_BLOG, "rollback"), (OF_BLOG, "rollback_all"), ({"service": "blog_web"}, "rollback")])
def test_a_url_rolls_back_what_it_names(teams, check, on_failure):
    message = teams.deploy("blog", "bad", check, on_failure)
    assert "also after 2 s" in message and "swarm_compare_timeout" in message and message.endswith("Rolled back: blog_web.")
    assert (teams.tags()["blog_web"], teams.proved) == ("1", [])


@pytest.mark.parametrize("change", [{}, {"state": "absent"}, {"service": "db"}], ids=["updated", "removed", "its database"])
def test_a_url_of_another_run_does_not_fail_a_deploy(teams, change):
    def other_run():
        teams.has_database = False
        teams.change("blog", "bad", **change)

    assert teams.deploy("shop", "2", {"service": "blog_web"}, meanwhile=other_run) == ""
    assert (teams.tags()["shop_web"], teams.proved) == ("2", ["shop_web"])


def test_a_deploy_that_breaks_the_url_of_a_neighbor_fails_without_a_rollback(teams):
    message = teams.deploy("shop", "2", OF_BLOG, "rollback_all", lambda: setattr(teams, "has_database", False))
    assert "worse than before" in message and "rollback_all" not in message
    assert teams.tags() == {"shop_web": "2", "blog_web": "1"}


def test_a_url_without_a_stack_names_the_other_run(teams):
    message = teams.deploy("shop", "2", {}, meanwhile=lambda: teams.change("blog", "bad"))
    assert "another run has changed blog_web" in message and "`stack` or `service`" in message and "rollback_all" not in message


def test_rollback_all_is_advised_where_it_would_act(teams):
    assert "`on_failure: rollback_all` does that" in teams.deploy("blog", "bad", OF_BLOG, "fail")


def test_a_good_release_is_proved(teams):
    assert (teams.deploy("blog", "2", OF_BLOG), teams.proved, teams.shown) == ("", ["blog_web"], [])


def test_a_release_whose_database_was_down_before_fails_and_stays(teams):
    teams.has_database = False
    message = teams.deploy("blog", "2", OF_BLOG)
    assert "nothing is rolled back" in message and "deploy the earlier release" not in message
    assert (teams.tags()["blog_web"], teams.shown) == ("2", [])
    assert teams.deploy("shop", "2", OF_BLOG) == ""


def test_the_url_of_a_new_stack_must_answer(teams):
    teams.change("blog", "1", state="absent")
    assert "status 500" in teams.deploy("blog", "bad", OF_BLOG)


@pytest.mark.parametrize("logs", [True, False])
def test_a_failed_check_shows_the_log_on_request_without_its_query(teams, monkeypatch, logs):
    line = b"GET /?token=hunter2: no such table"
    monkeypatch.setattr(teams.engine, "raw", lambda _call, _timeout: len(line).to_bytes(8, "big") + line)
    teams.variables["swarm_task_logs"] = logs
    teams.deploy("blog", "bad", OF_BLOG)
    assert teams.shown == ["blog_web: a check fails. The log of a task ends with:\n  | GET /?token=(hidden): no such table"] * logs


@pytest.mark.parametrize(("stack", "tasks"), [("blog", ["note", "compare"]), ("shop", [])])
def test_a_deploy_without_steps_sends_its_own_checks(teams, stack, tasks):
    assert [file["tasks"] for file in rules.with_comparison(teams.run(stack, OF_BLOG), [])] == tasks
