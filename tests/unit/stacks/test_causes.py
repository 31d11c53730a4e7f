# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A failed release names its cause, and the usual repairs of one server need no more than the same command."""

from datetime import UTC, datetime

import pytest
from fakes import containers, documents

from . import test_releases
from .test_releases import REGISTRY, Shop

shop = test_releases.shop

WGET = ["CMD", "wget", "-q", "http://127.0.0.1:3000/"]
REFUSED = "wget: can't connect to remote host (127.0.0.1): Connection refused"
HEALTHY_DB = {"depends_on": {"db": {"condition": "service_healthy"}}}
CLEANUP = {"restart_policy": {"condition": "any", "delay": "24h"}, "update_config": {"failure_action": "continue"}}


class HealthChecks:
    """While it is `failing`, a task with a health check stays in the state "starting". It began `age` seconds ago."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.failing = True
        self.age = 0
        start_task, info = documents.start_task, documents.info
        began = datetime(2026, 11, 20, 13, tzinfo=UTC).timestamp()

        def time(seconds: float) -> str:
            return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")

        def start(task, exit_code):
            start_task(task, exit_code)
            if self.failing and task["Spec"]["ContainerSpec"].get("Healthcheck"):
                task["Status"]["State"] = "starting"
                task["UpdatedAt"] = time(began)

        def info_with_time(engine):
            # the time stands still until the cause is corrected
            self.age += 0 if self.failing else 1
            return {**info(engine), "SystemTime": time(began + self.age)}

        state = {"Health": {"Log": [{"ExitCode": 1, "Output": f"{REFUSED}\n"}]}}
        monkeypatch.setattr(documents, "start_task", start)
        monkeypatch.setattr(documents, "info", info_with_time)
        monkeypatch.setattr(containers, "read", self._with_container(containers.read, state))

    @staticmethod
    def _with_container(read, state):
        container = {"Config": {"Healthcheck": {"Test": WGET}}, "State": state}
        return lambda engine, path: container if path.startswith("/containers/") and path != "/containers/json" else read(engine, path)


@pytest.fixture
def health(monkeypatch):
    return HealthChecks(monkeypatch)


def service(name, **options):
    return {"image": f"{REGISTRY}/{name}:${{TAG}}", **options}


def test_a_wrong_port_shows_the_health_check_and_its_output(shop: Shop, health):
    shop.compose["services"] = {"web": service("web", healthcheck={"test": WGET})}
    result = shop.apply()
    assert result["failures"]["shop_web"][1:4] == [
        "  Cause:   its health check has not passed (task 1 starting on node1)",
        "  Check:   wget -q http://127.0.0.1:3000/",
        f"  Output:  exit code 1: {REFUSED}",
    ]
    assert "earlier release" not in result["msg"]
    assert "wait, and run again without a change. A change restarts it" in " ".join(result["failures"]["shop_web"])


def test_the_progress_shows_the_output_of_the_health_check(shop: Shop, health):
    web = {"name": "web", "image": "web:1", "healthcheck": {"test": WGET}}
    shop.registry.passwords.clear()
    lines, progress = [], {"pause": 0.1}
    for _run in range(5):
        progress = shop.run_module("services", shop.engine, {"services": [web], "wait_timeout": 60, "_progress": progress})["progress"]
        lines.append(progress["lines"]["web"])
        if "until" not in progress:
            break
    assert lines[-1].endswith(f"health check `wget -q http://127.0.0.1:3000/` has not passed: exit code 1: {REFUSED}")


@pytest.mark.parametrize("policy", ["fail", "rollback", "rollback_all"])
def test_the_same_command_succeeds_after_the_dns_record_is_corrected(shop: Shop, health, policy):
    labels = {"meshwork.swarm.disposable": "/acme"}
    proxy = service("proxy", healthcheck={"test": WGET}, volumes=["certificates:/acme"], deploy={"labels": labels})
    shop.compose = {"services": {"proxy": proxy}, "volumes": {"certificates": {}}}
    shop.entry = {"on_failure": policy}
    assert shop.apply()["failed"]
    health.failing, health.age = False, 10
    assert shop.plan().changes
    assert "because no task has passed its health check in 10 s" in shop.plans["stack_services"]["steps"][0]["impact"]
    assert shop.deploy() == ["force an update of service shop_proxy"]


@pytest.mark.parametrize(("age", "volumes"), [(9, []), (3600, ["data:/data"])], ids=["it still has time", "it has data"])
def test_a_task_that_starts_slowly_is_not_replaced(shop: Shop, health, age, volumes):
    shop.compose = {"services": {"web": service("web", healthcheck={"test": WGET}, volumes=volumes)}, "volumes": {"data": {}}}
    assert shop.apply()["failed"]
    health.age = age
    assert not [change for change in shop.plan().changes if change.action == "update"]


def with_password(shop: Shop, password: str, **services) -> None:
    (shop.folder / "password").write_text(password)
    everything = {"db": service("db"), "web": service("web", **HEALTHY_DB), **services}
    shop.compose["services"] = {name: {**options, "secrets": ["password"]} for name, options in everything.items()}
    shop.compose["secrets"] = {"password": {"file": "password"}}


def password_of(shop: Shop, name: str) -> str:
    (secret,) = shop.objects("services")[f"shop_{name}"]["Spec"]["TaskTemplate"]["ContainerSpec"]["Secrets"]
    return secret["SecretName"]


@pytest.mark.parametrize("policy", ["rollback", "rollback_all"])
@pytest.mark.parametrize("deploy", [CLEANUP, {"mode": "replicated-job", "restart_policy": {"condition": "none"}}], ids=["periodic", "job"])
def test_a_new_password_reaches_the_application_although_a_job_fails(shop: Shop, policy, deploy):
    shop.entry = {"on_failure": policy}
    with_password(shop, "old", cleanup=service("cleanup", deploy=deploy))
    shop.deploy()
    with_password(shop, "new", cleanup=service("cleanup", deploy=deploy))
    shop.engine.managed().failing[f"{REGISTRY}/cleanup:1"] = 1
    result = shop.apply()
    assert result["failed"]
    assert [password_of(shop, "db"), password_of(shop, "web")] == ["shop_password-2", "shop_password-2"]
    assert "earlier release" not in result["msg"]
    assert result["msg"].endswith("Correct the cause, and run it again.")


def test_a_periodic_job_runs_after_the_database_is_back(shop: Shop):
    with_password(shop, "old", cleanup=service("cleanup", deploy=CLEANUP))
    shop.deploy()
    with_password(shop, "new", cleanup=service("cleanup", deploy=CLEANUP))
    updates = [step.split(":")[0] for step in shop.deploy() if step.startswith("update service")]
    assert updates == ["update service shop_db", "update service shop_web", "update service shop_cleanup"]


def test_a_failure_names_the_services_that_the_run_has_not_reached(shop: Shop):
    with_password(shop, "old")
    shop.deploy()
    with_password(shop, "new")
    shop.engine.managed().failing[f"{REGISTRY}/db:2"] = 1
    assert "The run has not reached these services: shop_web." in shop.apply("2")["msg"].splitlines()
    assert shop.tags()["shop_web"] == "1"


@pytest.mark.parametrize(("policy", "tag"), [("rollback", "2"), ("rollback_all", "1")])
def test_only_rollback_all_returns_a_worker_with_the_bad_image(shop: Shop, policy, tag):
    shop.compose["services"] = {"web": service("web"), "worker": service("worker")}
    shop.entry = {"on_failure": policy}
    shop.deploy()
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    result = shop.apply("2")
    assert shop.tags() == {"shop_web": "1", "shop_worker": tag}
    assert ("stay on the new release: shop_worker." in result["msg"]) == (policy == "rollback")


def test_the_plan_shows_a_new_volume_without_the_label_of_its_stack(shop: Shop):
    shop.compose["services"] = {"web": service("web")}
    shop.deploy()
    shop.compose = {"services": {"web": service("web", volumes=["uploads:/uploads"])}, "volumes": {"uploads": {}}}
    (update,) = [change.description for change in shop.plan().changes if change.description.startswith("update service")]
    assert "mounts (/uploads (type=volume source=shop_uploads) added)" in update
