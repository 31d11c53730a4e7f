# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A value that is hidden in `env` is hidden wherever else it stands."""

import json
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import Engine
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_swarm import _task
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import with_known_secrets
from fakes import containers
from fakes.engine import FakeEngine
from fakes.served import served
from fakes.week import App

OLD, NEW = "Tide-Kx77-old1", "Tide-Kx77-new2"


@pytest.fixture
def engine():
    found = FakeEngine()
    containers.pull(found, "redis:7")
    return found


@pytest.fixture
def address(engine):
    with served(engine) as found:
        yield found


@pytest.fixture
def run(run_module, address):
    """Runs a module as a task does: the controller and the host know nothing of each other's secrets, or of earlier runs."""

    def on_host(name, options):
        of_controller = list(KNOWN)
        KNOWN.clear()
        result = run_module.ended(name.rpartition(".")[2], options)
        KNOWN.clear()
        KNOWN.update(of_controller)
        return result

    def task(module, **options):
        KNOWN.clear()
        action = SimpleNamespace(_execute_module=on_host)
        with with_known_secrets(action, {}, is_for_user=True):
            result = action._execute_module(f"meshwork.swarm.{module}", {**options, "docker_host": address})
        assert not result["failed"], result["msg"]
        return json.dumps(result)

    task("cluster")
    return task


def redis(password, *more):
    return {"name": "redis", "image": "redis:7", "args": ["--requirepass", password, *more], "recreate": True}


@pytest.mark.parametrize("module", ["services", "containers"])
def test_a_command_has_neither_the_new_nor_the_old_value(run, module):
    results = []
    for entry in (redis(OLD), redis(OLD, "--maxmemory", "1gb"), redis(NEW)):
        results.append(run(module, **{module: [{**entry, "env": {"REDIS_PASSWORD": entry["args"][1]}}]}))
    results.append(run(module, **{module: [{"name": "redis", "image": "redis:7", "exact": True, "recreate": True}]}))
    assert "Tide" not in "".join(results)


@pytest.mark.parametrize("variable", [f"PASSWORD={OLD}", f"CACHE=redis://:{OLD}@redis/0"])
def test_the_env_of_another_service_counts_also_if_the_run_does_not_have_it(run, engine, variable):
    run("services", services=[redis(OLD), {"name": "app", "image": "app:1"}])
    (app,) = [service for service in engine.swarm.services.values() if service["Spec"]["Name"] == "app"]
    app["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] = [variable]
    assert "Tide" not in run("cluster_info", gather=["services"])
    assert "Tide" not in run("services", services=[redis("other")])


def test_the_doctor_hides_it_in_the_error_of_a_task(run, engine, address):
    run("services", services=[{**redis(OLD), "env": {"PASSWORD": OLD}}])
    KNOWN.clear()
    (service,) = Engine(address, 5).get("/services")
    task = {**engine.swarm.tasks[0], "Status": {"State": "failed", "Err": f'exec: "redis-server {OLD}": executable file not found'}}
    assert _task(task, service["Spec"], 0)["error"] == 'exec: "redis-server (hidden)": executable file not found'


def test_settings_names_and_the_commit_of_a_tag_stay_readable(run):
    env = {"MODE": "production", "RELEASE": "3f9a1c7e", "UPSTREAM": "my_shop_api"}
    web = {"name": "web", "image": "web:3f9a1c7e", "env": env, "args": ["production", "my_shop_api"]}
    result = json.loads(run("services", services=[web, {"name": "my_shop_api", "image": "api:1"}]))
    (shown,) = [service for service in result["services"] if service["name"] == "web"]
    assert (shown["image"].partition("@")[0], shown["args"]) == (web["image"], web["args"])


@pytest.mark.parametrize("environment", [["REDIS_PASSWORD=${REDIS_PASSWORD}"], []])
def test_the_plan_of_a_stack_hides_a_password_of_its_env_file(run_module, tmp_path, environment):
    app = App(run_module, tmp_path)
    (tmp_path / ".env").write_text(f"REDIS_PASSWORD={OLD}\n")
    app.services["worker"].update(command="redis-server --requirepass ${REDIS_PASSWORD}", environment=environment)
    app.deploy()
    KNOWN.clear()
    app.services["worker"]["command"] += " --maxmemory 1gb"
    plan = plan_modules(app.load().entries)["stack_services"]
    assert "update service app_worker: args" in str(plan["steps"])
    assert "Tide" not in str([plan["steps"], plan["diff"]]) + app.records()
