# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Releases of a stack that fail, are refused or are rolled back. The modules run in this process, on a fake Engine."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.releases import is_record
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries import logins
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.image_names import image_of
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import SitePlan, plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.approval import compare_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import end_failed_release, listed_group, read_release
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.refusal import Refusal

Json = dict[str, Any]
REGISTRY = "registry.example.org"
WEB = {"image": REGISTRY + "/web:${TAG}", "ports": ["8080:8080"]}
API = {"image": REGISTRY + "/api:${TAG}"}
MIGRATE = {"image": REGISTRY + "/migrate:${TAG}", "restart": "no"}
AFTER_MIGRATION = {"depends_on": {"migrate": {"condition": "service_completed_successfully"}}}
KINDS = pytest.mark.parametrize("kind", ["configs", "secrets"])


class Shop:
    """The stack shop. Tests change `compose`, `entry` and `login` between its deploys."""

    def __init__(self, run_module: Runner, folder: Path) -> None:
        self.engine = FakeEngine()
        self.registry = self.engine.distribution
        self.registry.passwords = {"first", "second", "third"}
        self.run_module = run_module
        self.folder = folder
        self.compose: Json = {"services": {"web": WEB}}
        self.entry: Json = {}
        self.options: Json = {}
        self.other_stacks: list[Json] = []
        self.login = {"server": REGISTRY, "username": "ci", "password": "first"}
        run_module("cluster", self.engine, {})

    def plan(self, tag: str = "1") -> SitePlan:
        path = self.folder / "compose.yml"
        path.write_text(yaml.safe_dump(self.compose))
        stack = {"name": "shop", "files": [str(path)], "env": {"TAG": tag}, **self.entry}
        options = {"registries": [self.login], "docker_host": "tcp://127.0.0.1:9", "wait_timeout": 10, "_compare_tags": True}
        self.request = load_stacks(
            {"stacks": [stack, *self.other_stacks], "_stack_owners": {"shop": "inventory"}, **options, **self.options}
        )
        assert self.request.problems == ()
        self.plans = plan_modules(self.request.entries)
        return plan_site({"node1": {name: {**plan, "phase": "stacks"} for name, plan in self.plans.items()}})

    def apply(self, tag: str = "1") -> Json:
        assert self.plan(tag).problems == ()
        return apply_stacks(self.request, self.plans, True, lambda name, options: self.run_module(name, self.engine, options))

    def deploy(self, tag: str = "1") -> list[str]:
        """Return the steps of a deploy that succeeds, does what its plan shows, and leaves nothing to do."""
        result = self.apply(tag)
        assert not result.get("failed"), result["msg"]
        steps = [step["description"] for step in result["steps"]]
        assert sorted(steps) == sorted(step["description"] for plan in self.plans.values() for step in plan["steps"])
        assert self.plan(tag).changes == ()
        return steps

    def use(self, kind: str, content: str, name: str = "conf") -> None:
        (self.folder / "app.conf").write_text(content)
        self.compose = {"services": {"web": {**WEB, kind: [{"source": name, "target": "/conf"}]}}, kind: {name: {"file": "app.conf"}}}

    def objects(self, kind: str) -> Json:
        return {document["Spec"]["Name"]: document for document in self.engine.get(f"/{kind}") if not is_record(document)}

    def tags(self) -> dict[str, str]:
        return {name: image.partition("@")[0].rpartition(":")[2] for name, image in self.images().items()}

    def images(self) -> dict[str, str]:
        return {name: image_of(service["Spec"]) for name, service in self.objects("services").items()}

    def update_by_hand(self, **query: str) -> None:
        web = self.objects("services")["shop_web"]
        self.engine.do(Call("POST", f"/services/{web['ID']}/update", {"version": web["Version"]["Index"], **query}, web["Spec"]))

    def mounted(self, kind: str) -> list[str]:
        """Return the existing objects that web uses."""
        spec = str(self.objects("services")["shop_web"]["Spec"])
        return [name for name, document in self.objects(kind).items() if document["ID"] in spec]

    def add_worker(self) -> None:
        worker = FakeEngine("10.0.0.12", "node2", hosts=self.engine.hosts)
        token = self.engine.get("/swarm")["JoinTokens"]["Worker"]
        worker.do(Call("POST", "/swarm/join", body={"RemoteAddrs": [self.engine.address], "JoinToken": token}))


@pytest.fixture
def shop(run_module: Runner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Shop:
    monkeypatch.setattr(logins, "COST", (14, 8, 1))
    return Shop(run_module, tmp_path)


def two_contents(shop: Shop, kind: str) -> None:
    for content in ("one", "two"):
        shop.use(kind, content)
        shop.deploy()


@KINDS
def test_rollback_has_the_previous_content_and_the_next_deploy_returns(shop: Shop, kind: str) -> None:
    two_contents(shop, kind)
    shop.update_by_hand(rollback="previous")
    assert shop.mounted(kind) == ["shop_conf"]
    shop.deploy()
    assert shop.mounted(kind) == ["shop_conf-2"]


@KINDS
def test_the_next_release_removes_the_old_object_and_an_update_by_hand_is_no_drift(shop: Shop, kind: str) -> None:
    two_contents(shop, kind)
    shop.use(kind, "three")
    assert shop.deploy()[-1] == f"remove {kind[:-1]} shop_conf"
    shop.update_by_hand()
    assert shop.plan().changes == ()
    assert shop.deploy("2")[-1] == f"remove {kind[:-1]} shop_conf-2"
    assert list(shop.objects(kind)) == ["shop_conf-3"]


@pytest.mark.parametrize("content", ["two", "three"], ids=["afterwards", "with the new content"])
def test_leaked_secret_is_removed_at_once_and_a_rollback_does_no_harm(shop: Shop, content: str) -> None:
    two_contents(shop, "secrets")
    shop.entry = {"keep_previous": False}
    shop.use("secrets", content)
    shop.deploy()
    (newest,) = shop.objects("secrets")
    shop.update_by_hand(rollback="previous")
    assert shop.mounted("secrets") == [newest]


@KINDS
@pytest.mark.parametrize("with_entry", [True, False])
def test_reference_to_a_removed_object_is_repaired(shop: Shop, kind: str, with_entry: bool) -> None:
    two_contents(shop, kind)
    shop.engine.do(Call("DELETE", f"/{kind}/{shop.objects(kind)['shop_conf']['ID']}"))
    shop.update_by_hand(rollback="previous")
    shop.engine.managed().updating.clear()
    if with_entry:
        (step,) = shop.deploy()
        assert step.startswith(f"update service shop_web: {kind[:-1]} shop_conf (removed) -> shop_conf-2")
    else:
        assert not shop.run_module(kind, shop.engine, {kind: [{"name": "shop_conf"}]})["failed"]
    assert shop.mounted(kind) == ["shop_conf-2"]


def test_prune_keeps_a_renamed_config_and_network_for_one_release(shop: Shop) -> None:
    shop.entry = {"prune": True}
    for name in ("v1", "v2"):
        shop.use("configs", name, name)
        shop.compose["networks"] = {name: {}}
        shop.compose["services"]["web"]["networks"] = [name]
        assert not [step for step in shop.deploy() if step.startswith("remove")]
    _update, network, config = shop.deploy("2")
    assert network.startswith("remove overlay network shop_v1") and config == "remove config shop_v1"


def test_removed_stack_leaves_no_old_object(shop: Shop) -> None:
    two_contents(shop, "secrets")
    shop.entry = {"state": "absent"}
    shop.deploy()
    assert shop.objects("secrets") == {}


def test_failure_names_the_services_that_stay_on_the_new_release(shop: Shop) -> None:
    shop.compose["services"].update(api=API, db={"image": f"{REGISTRY}/db:1"})
    shop.entry = {"on_failure": "rollback"}
    shop.deploy()
    shop.engine.managed().failing[f"{REGISTRY}/api:2"] = 1
    shop.login["password"] = "second"
    result = shop.apply("2")
    assert shop.tags() == {"shop_web": "2", "shop_api": "1", "shop_db": "1"}
    assert "These services stay on the new release: shop_web.\n" in result["msg"] and "rollback_all" in result["msg"]


def test_rollback_all_returns_earlier_waves_but_no_job_and_no_complete_stack(shop: Shop) -> None:
    api = {**API, "depends_on": {"web": {"condition": "service_healthy"}}}
    shop.compose["services"] = {"migrate": MIGRATE, "web": {**WEB, **AFTER_MIGRATION}, "api": api}
    shop.entry = {"on_failure": "rollback_all"}
    (shop.folder / "blog.yml").write_text(yaml.safe_dump({"services": {"api": API}}))
    shop.other_stacks = [{"name": "blog", "files": [str(shop.folder / "blog.yml")], "env": {"TAG": "7"}, **shop.entry}]
    shop.deploy()
    shop.other_stacks[0]["env"] = {"TAG": "8"}
    shop.compose["services"]["worker"] = {"image": WEB["image"]}
    shop.engine.managed().failing[f"{REGISTRY}/api:2"] = 1
    result = shop.apply("2")
    assert result["failed"]
    assert shop.tags() == {"shop_migrate": "2", "shop_web": "1", "shop_api": "1", "blog_api": "8"}
    assert result["msg"].splitlines()[1:] == [
        "Also rolled back: shop_web.",
        "New, and removed again: shop_worker.",
        "These services stay on the new release: blog_api.",
        "These jobs have started, and are not undone: shop_migrate.",
    ]


def test_rollback_all_in_a_list_of_services(shop: Shop) -> None:
    def run(options: Json) -> Json:
        return shop.run_module("services", shop.engine, {**options, "wait_timeout": 10})

    shop.registry.passwords.clear()
    run({"services": [{"name": "web", "image": "web:1"}, {"name": "api", "image": "api:1"}]})
    shop.engine.managed().failing["api:2"] = 1
    entries = [{"name": "web", "image": "web:2"}, {"name": "api", "image": "api:2", "on_failure": "rollback_all"}]
    result = run({"services": entries})
    assert end_failed_release(result, listed_group(entries, read_release(result)), run)["failed"]
    assert shop.tags() == {"web": "1", "api": "1"}


def test_rollback_whose_tasks_fail_serves_no_task(shop: Shop) -> None:
    shop.entry = {"on_failure": "rollback"}
    shop.deploy()
    shop.engine.managed().failing.update({f"{REGISTRY}/web:1": 1, f"{REGISTRY}/web:2": 1})
    assert "  Serving: no task" in shop.apply("2")["failures"]["shop_web"]


def test_migration_gets_one_attempt_and_a_completed_one_does_not_run_for_that(shop: Shop) -> None:
    shop.compose["services"] = {"migrate": {"image": MIGRATE["image"]}, "web": {**WEB, **AFTER_MIGRATION}}
    shop.deploy()
    shop.compose["services"]["migrate"] = MIGRATE
    assert shop.plan().changes == ()
    shop.engine.managed().failing[f"{REGISTRY}/migrate:2"] = 1
    result = shop.apply("2")
    assert shop.objects("services")["shop_migrate"]["Spec"]["TaskTemplate"]["RestartPolicy"]["Condition"] == "none"
    assert "It has stopped" in str(result["failures"]["shop_migrate"]) and shop.tags()["shop_web"] == "1"


def test_renamed_service_is_pointed_to_its_removal(shop: Shop) -> None:
    shop.deploy()
    shop.compose["services"] = {"front": WEB}
    shop.entry = {"prune": False}
    (problem,) = shop.plan().problems
    assert "shop_web is no longer in the files of stack shop. Remove it with `docker service rm shop_web`" in problem
    shop.entry = {"prune": True}
    shop.deploy()
    assert list(shop.tags()) == ["shop_front"]


@pytest.mark.parametrize(("tag", "digest"), [("1", ""), ("1", "@sha256:" + "a" * 64), ("2", "")])
def test_refused_token_is_a_problem(shop: Shop, tag: str, digest: str) -> None:
    shop.deploy("1" + digest)
    shop.login["password"] = "expired"
    (problem,) = shop.plan(tag).problems
    assert f"{REGISTRY} refuses the credentials" in problem and "expired" not in problem
    shop.entry = {"check_image": False}
    assert shop.plan(tag).problems == ()


def test_unchanged_token_that_has_expired_stops_only_an_image_that_the_nodes_lack(shop: Shop) -> None:
    shop.add_worker()
    shop.deploy("1")
    shop.deploy("2")
    shop.registry.passwords = {"second"}
    assert "refuses the credentials" in shop.plan("3").problems[0]
    earlier = shop.plan("1")
    assert earlier.problems == () and "Tasks can fail on nodes that do not have the image" in earlier.warnings[0]


@pytest.mark.parametrize("public", [True, False])
def test_tag_that_was_not_pushed_is_a_problem(shop: Shop, public: bool) -> None:
    shop.add_worker()
    if public:
        shop.registry.passwords.clear()
        shop.options = {"registries": []}
    shop.deploy()
    shop.registry.missing.add(f"{REGISTRY}/web:2")
    assert f"does not have the image {REGISTRY}/web:2" in shop.plan("2").problems[0]


@pytest.mark.parametrize("refusal", [Refusal(404, "manifest unknown"), Refusal(403, "denied: no access")])
def test_next_release_of_an_image_that_only_workers_have_is_deployed(shop: Shop, refusal: Refusal) -> None:
    shop.add_worker()
    shop.registry.error = refusal
    shop.entry = {"check_image": False}
    shop.deploy("1")
    shop.entry = {}
    assert "Tasks can fail on nodes that do not have the image" in shop.plan("2").warnings[0]
    assert shop.deploy("2")
    assert shop.images() == {"shop_web": f"{REGISTRY}/web:2"}


@pytest.mark.parametrize("exists", [False, True])
def test_image_that_neither_its_registry_nor_a_known_node_has_is_refused(shop: Shop, exists: bool) -> None:
    shop.add_worker()
    if exists:
        shop.deploy()
    image = f"{REGISTRY}/library/wbe:1"
    shop.registry.missing.add(image)
    shop.compose["services"] = {"web": {**WEB, "image": image}}
    (problem,) = shop.plan().problems
    assert f"does not have the image {image}" in problem and "check_image: false" in problem
    shop.engine.images[image] = {"Id": "sha256:1"}
    assert shop.plan().problems == shop.plan().warnings == ()


def test_service_can_have_credentials_that_the_run_does_not_know(shop: Shop) -> None:
    shop.deploy()
    shop.options = {"registries": []}
    plan = shop.plan("2")
    assert plan.problems == () and "without a login" in plan.warnings[0]


def test_local_builds_need_no_registry(shop: Shop) -> None:
    shop.compose["services"] = {"web": {"image": "shop-web:${TAG}"}}
    shop.login["server"] = "docker.io"
    shop.registry.error = Refusal(403, "errors:\ndenied: requested access to the resource is denied\nunauthorized: authentication required")
    shop.engine.images["shop-web:1"] = {"Id": "sha256:1"}
    shop.options = {"image_references": {"shop-web:2": "shop-web:2-3fa2b1c0d9e8"}}
    for tag in ("1", "2"):
        plan = shop.plan(tag)
        assert plan.problems == plan.warnings == ()
    assert shop.plan("3").problems
    shop.add_worker()
    assert shop.plan("3").problems == ()


@pytest.mark.parametrize(
    "error",
    [
        EngineUnreachable("timed out"),
        Refusal(500, "dial tcp 192.0.2.1:443: connect: permission denied"),
    ],
)
def test_registry_that_does_not_answer_is_a_warning(shop: Shop, error: Exception) -> None:
    shop.deploy()
    shop.registry.error = error
    assert f"{REGISTRY} did not answer" in shop.plan("2").warnings[0]
    assert shop.deploy("2")


@pytest.mark.parametrize("error", ["http: server gave HTTP response to HTTPS client", "tls: x509: certificate signed by unknown authority"])
def test_no_task_stops_for_a_registry_that_docker_does_not_trust(shop: Shop, error: str) -> None:
    shop.deploy()
    shop.registry.error = Refusal(500, error)
    assert "Add it to `insecure-registries`" in shop.plan("2").problems[0]
    # the same run can make Docker trust the registry of a new service
    shop.compose["services"]["api"] = API
    shop.options = {"_compare_tags": False}
    assert shop.plan("1").problems == ()


@pytest.mark.parametrize("reviewed_with", ["first", "second"])
def test_approved_plan_holds_for_a_new_token_but_not_for_another_user(shop: Shop, reviewed_with: str) -> None:
    shop.compose["services"]["db"] = {"image": f"{REGISTRY}/db:1"}
    shop.deploy()
    shop.login["password"] = reviewed_with
    approved = shop.plan("2").shown()
    shop.login["password"] = "third"
    assert compare_plans(approved, shop.plan("2")) == []
    shop.login["username"] = "admin"
    assert compare_plans(approved, shop.plan("2"))


def test_approved_plan_with_the_digests_of_another_version_needs_a_new_review(shop: Shop) -> None:
    shop.deploy()
    plan = shop.plan("2")
    approved = plan.shown()
    approved["changes"][0]["digest"] = "0" * 64
    (difference,) = compare_plans(approved, plan)
    assert difference.startswith("with other values")


def test_rollback_keeps_the_new_token(shop: Shop) -> None:
    shop.deploy()
    shop.login["password"] = "second"
    shop.deploy("2")
    first, second = [call for call in shop.engine.done if call.path.startswith("/services/")][-2:]
    assert first.auth == second.auth and "/web:1@" in image_of(first.body)
    shop.update_by_hand(rollback="previous")
    assert [change for change in shop.plan("1").changes if change.action != "wait"] == []


@pytest.mark.parametrize("state", ["paused", "updating"])
def test_content_that_worked_outlasts_failed_releases(shop: Shop, state: str) -> None:
    two_contents(shop, "configs")
    (web,) = shop.engine.managed().services.values()
    web["UpdateStatus"] = {"State": state}
    shop.use("configs", "three")
    assert "remove" not in [change.action for change in shop.plan().changes]
    web["UpdateStatus"] = {"State": "paused"}
    shop.deploy()
    assert "shop_conf" in shop.objects("configs")
    shop.deploy("2")
    assert list(shop.objects("configs")) == ["shop_conf-3"]


def test_healthy_service_returns_with_start_first_and_the_leaked_secret_is_named(shop: Shop) -> None:
    def release(content: str) -> None:
        shop.use("secrets", content)
        shop.compose["services"]["web"]["deploy"] = {"update_config": {"order": "start-first"}}
        shop.compose["services"]["api"] = API

    shop.entry = {"on_failure": "rollback_all", "keep_previous": False}
    release("leaked")
    shop.deploy()
    release("new")
    shop.engine.managed().failing[f"{REGISTRY}/api:2"] = 1
    assert shop.apply("2")["msg"].endswith("can still be in use: shop_conf.")
    last = [call for call in shop.engine.done if call.path.startswith("/services/")][-1]
    assert (last.body["Name"], last.body["UpdateConfig"]["Order"]) == ("shop_web", "start-first") and "rollback" not in last.query
    assert shop.tags() == {"shop_web": "1", "shop_api": "1"}


@pytest.mark.parametrize(("entry", "kept"), [({"prune": True}, ["network shop_back", "config shop_conf"]), ({}, [])])
def test_a_run_with_a_gap_fails_for_the_objects_that_prune_would_remove(shop: Shop, entry: Json, kept: list[str]) -> None:
    shop.use("configs", "one")
    shop.compose["services"]["web"]["networks"], shop.compose["networks"] = ["back"], {"back": {}}
    shop.deploy()
    shop.compose, shop.entry = {"services": {"web": WEB}}, {"prune_settings": True}
    shop.deploy()
    shop.entry, shop.options = {**entry, "keep_previous": False}, {"_has_gap": True}
    plan = shop.plan()
    assert (plan.changes, [fault.partition(":")[0] for fault in plan.faults]) == ((), kept)
