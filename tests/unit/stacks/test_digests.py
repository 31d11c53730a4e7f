# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which build of a tag the tasks of a service run."""

import hashlib

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.old_formats.images import DEPLOYED_LABEL
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks
from fakes import containers, documents
from fakes.engine import FakeEngine
from fakes.refusal import Refusal

from .test_releases import AFTER_MIGRATION, REGISTRY, WEB, Json, Shop, shop

__all__ = ["shop"]

LATEST = f"{REGISTRY}/web:latest"
NEW_ENV = {**WEB, "environment": {"A": "b"}}


def push(shop: Shop, build: str) -> str:
    """Move the tag, and return it with its new digest."""
    shop.registry.builds[LATEST] = build
    return f"{LATEST}@sha256:{hashlib.sha256(build.encode()).hexdigest()}"


def deploy_as_version_1(shop: Shop, labeled: str) -> None:
    shop.entry = {"check_image": False}
    shop.deploy("latest")
    shop.entry = {}
    (web,) = shop.engine.managed().services.values()
    web["Spec"]["Labels"].update({DEPLOYED_LABEL: labeled} if labeled else {})


def test_a_deploy_stores_the_digest_and_follows_a_moved_tag(shop: Shop) -> None:
    for build in ("one", "two"):
        reference = push(shop, build)
        assert len(shop.deploy("latest")) >= 1
        assert shop.images() == {"shop_web": reference}
        assert shop.plan("latest").warnings == ()


def test_site_asks_no_registry_for_an_unchanged_service_and_keeps_its_build_in_an_update(shop: Shop) -> None:
    shop.options = {"_compare_tags": False}
    first = push(shop, "one")
    shop.deploy("latest")
    push(shop, "two")
    shop.registry.asked.clear()
    assert shop.plan("latest").changes == () and shop.registry.asked == []
    shop.compose["services"]["web"] = NEW_ENV
    shop.deploy("latest")
    assert shop.images() == {"shop_web": first}


def test_a_database_keeps_its_build_until_its_image_has_the_digest(shop: Shop) -> None:
    define(shop, db=DATABASE)
    push(shop, "one")
    shop.deploy()
    second = push(shop, "two")
    plan = shop.plan()
    assert (plan.changes, plan.warnings, plan.faults) == ((), (), ())
    (note,) = plan.notes
    assert note.startswith("service shop_db: it is a database") and f"`image: {second}`" in note
    define(shop, db={**DATABASE, "image": second})
    shop.deploy()
    assert shop.images() == {"shop_db": second}


def test_an_application_gets_the_newest_build_beside_uploads_and_a_database_of_its_image(shop: Shop) -> None:
    define(shop, web=WITH_DATA, broker=APP, db={**APP, "volumes": ["db:/var/lib/mysql"]})
    shop.compose["volumes"]["db"] = {}
    first = push(shop, "one")
    shop.deploy()
    second = push(shop, "two")
    assert shop.plan().warnings == ()
    shop.deploy()
    assert shop.images() == {"shop_web": second, "shop_broker": second, "shop_db": first}


@pytest.mark.parametrize("error", [Refusal(429, "toomanyrequests"), Refusal(401, "unauthorized"), EngineUnreachable("timed out")])
def test_a_deploy_without_a_change_fails_if_the_registry_does_not_name_the_build(shop: Shop, error: Exception) -> None:
    define(shop, web=APP)
    shop.deploy()
    shop.registry.error = error
    (fault,) = shop.plan().faults
    assert f"it is not known whether the tag {LATEST} has moved" in fault
    assert run_services(shop, {"name": "shop_web", "stack": "shop", **APP}, _compare_tags=True)["failed"]
    define(shop, web=APP, other={"image": "local:1", "deploy": {"replicas": 0}})
    (problem,) = shop.plan().problems
    assert f"the tag {LATEST} has moved" in problem and "`site`" in problem
    shop.options = {"_compare_tags": False}
    assert shop.deploy()


DOWN = Refusal(500, "dial tcp 192.0.2.1:443: connect: connection refused")


def test_a_new_service_gets_no_old_build_of_another_one_while_the_registry_is_down(shop: Shop) -> None:
    run_services(shop, {"name": "web", **APP})
    shop.registry.error = DOWN
    result = run_services(shop, {"name": "worker", **APP}, _compare_tags=True)
    assert f"the tag {LATEST} has moved" in result["msg"] and list(shop.images()) == ["web"]


@pytest.mark.parametrize("error", [DOWN, Refusal(429, "toomanyrequests")])
@pytest.mark.parametrize("way", ["tag", "setting", "rollback"])
def test_the_way_back_needs_no_registry(shop: Shop, monkeypatch: pytest.MonkeyPatch, way: str, error: Exception) -> None:
    working = {"web": APP, "worker": {"image": f"{REGISTRY}/worker:1", **CHANGE}}
    define(shop, **working)
    shop.deploy()
    before = shop.images()
    crash_the_worker(shop, monkeypatch, before["shop_worker"])
    shop.engine.managed().failing[f"{REGISTRY}/worker:2"] = 1
    define(shop, web=APP, worker={"image": f"{REGISTRY}/worker:{1 if way == 'setting' else 2}"})
    assert shop.apply()["failed"]
    shop.engine.images[before["shop_worker"]] = {"Id": "sha256:worker"}
    shop.registry.error = error
    define(shop, **working)
    result = run_services(shop, {"name": "shop_worker", "_earlier_release": True}) if way == "rollback" else shop.apply()
    assert not result.get("failed") and shop.images() == before
    assert not restart(shop)["failed"]


def test_a_deploy_waits_for_a_registry_that_needs_15_s_for_each_endpoint(shop: Shop, monkeypatch: pytest.MonkeyPatch) -> None:
    raw = FakeEngine.raw

    def slow(engine: FakeEngine, call: Call, timeout: float) -> bytes:
        if call.path.startswith("/distribution/") and timeout <= 3 * 15:
            raise EngineUnreachable("timed out")
        return raw(engine, call, timeout)

    monkeypatch.setattr(FakeEngine, "raw", slow)
    for build in ("one", "two"):
        reference = push(shop, build)
        assert "did not answer" not in str(shop.apply("latest"))
        assert shop.images() == {"shop_web": reference}


HUB_DENIES = Refusal(403, "denied: requested access to the resource is denied")
PING_TIMES_OUT = Refusal(500, 'Get "https://registry-1.docker.io/v2/": context deadline exceeded')


@pytest.mark.parametrize(
    ("image", "error", "on_manager", "is_doubted"),
    [
        (LATEST, DOWN, "", True),
        (LATEST, DOWN, "pulled", True),
        (LATEST, DOWN, "built", False),
        (LATEST, Refusal(401, "unauthorized"), "in containerd", True),
        (LATEST, Refusal(404, "manifest unknown"), "in containerd", False),
        ("acme/shop:1", HUB_DENIES, "pulled", True),
        ("acme/shop:1", HUB_DENIES, "in containerd", False),
        ("shop:1", DOWN, "", False),
        ("shop:1", PING_TIMES_OUT, "", True),
        ("shop:1", EngineUnreachable("timed out"), "", True),
    ],
)
def test_a_deploy_of_a_service_without_a_digest_fails_only_if_its_image_comes_from_the_failing_registry(
    shop: Shop, monkeypatch: pytest.MonkeyPatch, image: str, error: Exception, on_manager: str, is_doubted: bool
) -> None:
    run_services(shop, {"name": "web", "image": image, "check_image": False})
    if on_manager:
        digests = [] if on_manager == "built" else [f"{image.rpartition(':')[0]}@sha256:1"]
        shop.engine.images[image] = {"Id": "sha256:1", "RepoDigests": digests}
    if on_manager == "in containerd":
        info = documents.info
        store = [["driver-type", "io.containerd.snapshotter.v1"]]
        monkeypatch.setattr(documents, "info", lambda engine: {**info(engine), "DriverStatus": store})
    shop.registry.error = error
    result = run_services(shop, {"name": "web", "image": image}, _compare_tags=True)
    assert result["failed"] == is_doubted
    assert not is_doubted or "`check_image: false`" in result["msg"]


LOCAL = {"image": "shop:latest"}


def build_on_the_manager(shop: Shop, monkeypatch: pytest.MonkeyPatch, *builds: str) -> None:
    """The containers of the present tasks have the first of these builds, and those of later tasks the last one."""
    shop.registry.error = HUB_DENIES
    shop.engine.images["shop:latest"] = {"Id": f"sha256:{builds[-1]}", "RepoDigests": []}
    old = {task["Status"]["ContainerStatus"]["ContainerID"] for task in shop.engine.managed().tasks}
    read = containers.read

    def inspect(engine: FakeEngine, path: str) -> object:
        kind, identity = path.split("/")[1], path.split("/")[-2]
        if kind != "containers" or identity == kind:
            return read(engine, path)
        return {"Image": f"sha256:{builds[0] if identity in old else builds[-1]}"}

    monkeypatch.setattr(containers, "read", inspect)


@pytest.mark.parametrize("entry", [{}, {"check_image": False}], ids=["default", "check_image"])
def test_only_a_deploy_brings_a_new_build_of_the_manager(shop: Shop, monkeypatch: pytest.MonkeyPatch, entry: Json) -> None:
    shop.entry = entry
    database = {**LOCAL, "volumes": ["data:/var/lib/mysql"]}
    define(shop, web={**LOCAL, **AFTER_MIGRATION}, migrate={**JOB, **LOCAL}, db=database)
    build_on_the_manager(shop, monkeypatch, "first")
    shop.deploy()
    old = {task["ID"] for task in shop.engine.managed().tasks}
    build_on_the_manager(shop, monkeypatch, "first", "second")
    shop.options = {"_compare_tags": False}
    assert shop.plan().changes == ()
    shop.options = {}
    shop.deploy()
    swarm = shop.engine.managed()
    started = [swarm.services[task["ServiceID"]]["Spec"]["Name"] for task in swarm.tasks if task["ID"] not in old]
    assert started == ["shop_migrate", "shop_web"]


def test_a_new_build_on_the_manager_is_refused_if_other_nodes_can_start_the_old_one(shop: Shop, monkeypatch: pytest.MonkeyPatch) -> None:
    define(shop, web=LOCAL)
    build_on_the_manager(shop, monkeypatch, "first")
    shop.deploy()
    shop.add_worker()
    assert shop.plan().problems == ()
    build_on_the_manager(shop, monkeypatch, "first", "second")
    (problem,) = shop.plan().problems
    assert "node2" in problem and "`swarm_images: {copy: [shop], copy_from: node1}`" in problem
    shop.entry = {"check_image": False}
    assert shop.deploy()


@pytest.mark.parametrize(
    ("error", "words"),
    [
        ("unknown: current image with 3 vulnerabilities cannot be pulled due to configured policy", "blocks the image"),
        ("unknown: Tag 2 was deleted or has expired. To pull, revive via time machine", "does not have the image"),
    ],
)
def test_no_task_stops_for_an_image_that_its_registry_refuses(shop: Shop, error: str, words: str) -> None:
    shop.add_worker()
    shop.deploy("1")
    shop.registry.error = Refusal(500, error)
    (problem,) = shop.plan("2").problems
    assert words in problem and error in problem


@pytest.mark.parametrize("case", ["only on the nodes", "check_image", "database", "digest", "site"])
def test_a_run_whose_build_does_not_depend_on_the_registry_passes_without_it(shop: Shop, case: str) -> None:
    services = {"only on the nodes": {"image": "local:latest"}, "database": DATABASE, "digest": {"image": push(shop, "one")}}
    define(shop, web=services.get(case, APP))
    shop.entry = {"check_image": case != "check_image"}
    shop.options = {"_compare_tags": case != "site"}
    shop.engine.images["local:latest"] = {"Id": "sha256:local"}
    shop.deploy()
    shop.registry.error = EngineUnreachable("timed out")
    plan = shop.plan()
    assert (plan.changes, plan.problems, plan.warnings, plan.faults, plan.notes) == ((), (), (), (), ())


def test_site_deploys_a_mended_build_if_none_has_worked(shop: Shop) -> None:
    shop.options = {"_compare_tags": False}
    shop.engine.managed().failing[push(shop, "crashes")] = 1
    assert shop.apply("latest")["failed"]
    mended = push(shop, "mended")
    shop.deploy("latest")
    assert shop.images() == {"shop_web": mended}


def test_site_gives_a_database_that_has_never_worked_no_other_build(shop: Shop) -> None:
    shop.options = {"_compare_tags": False}
    define(shop, db=DATABASE)
    first = push(shop, "crashes")
    shop.engine.managed().failing[first] = 1
    assert shop.apply()["failed"]
    push(shop, "two")
    assert shop.apply()["failed"] and shop.images() == {"shop_db": first}


@pytest.mark.parametrize("way", ["site", "restart"])
def test_after_a_failed_deploy_other_runs_keep_its_build(shop: Shop, way: str) -> None:
    push(shop, "one")
    shop.deploy("latest")
    failed = push(shop, "crashes")
    shop.engine.managed().failing[failed] = 1
    assert shop.apply("latest")["failed"]
    push(shop, "three")
    shop.options = {"_compare_tags": False}
    result = restart(shop) if way == "restart" else shop.apply("latest")
    assert result["failed"] and shop.images() == {"shop_web": failed}


def test_site_returns_to_the_tag_that_worked_with_the_build_that_worked(shop: Shop) -> None:
    working = push(shop, "one")
    shop.deploy("latest")
    shop.engine.managed().failing.update({push(shop, "crashes"): 1, f"{REGISTRY}/web:2": 1})
    assert shop.apply("2")["failed"]
    shop.options = {"_compare_tags": False}
    shop.deploy("latest")
    assert shop.images() == {"shop_web": working}


@pytest.mark.parametrize("has_digest", [True, False])
def test_a_restart_after_a_failed_first_start_keeps_the_build(shop: Shop, has_digest: bool) -> None:
    first = push(shop, "one")
    define(shop, web={"image": first if has_digest else LATEST})
    shop.engine.managed().failing[first] = 1
    assert shop.apply()["failed"]
    shop.engine.managed().failing.clear()
    push(shop, "two")
    assert not restart(shop)["failed"] and shop.images() == {"shop_web": first}


def crash_the_worker(shop: Shop, monkeypatch: pytest.MonkeyPatch, *images: str) -> None:
    """Let the worker exit with these builds, unless it has a variable."""
    start_task = documents.start_task

    def start(task: Json, code: int | None = None) -> None:
        container = task["Spec"]["ContainerSpec"]
        is_worker = shop.engine.managed().services[task["ServiceID"]]["Spec"]["Name"] == "shop_worker"
        start_task(task, 1 if is_worker and container["Image"] in images and not container.get("Env") else code)

    monkeypatch.setattr(documents, "start_task", start)


@pytest.mark.parametrize("before", ["an earlier build", "an earlier tag", "only web", "nothing"])
def test_site_mends_one_service_of_a_stack_with_the_build_of_the_others(shop: Shop, monkeypatch: pytest.MonkeyPatch, before: str) -> None:
    push(shop, "one")
    old = {"image": f"{REGISTRY}/web:1"}
    earlier = {"an earlier build": {"web": APP, "worker": APP}, "an earlier tag": {"web": old, "worker": old}, "only web": {"web": APP}}
    if before in earlier:
        define(shop, **earlier[before])
        shop.deploy()
    second = push(shop, "two")
    crash_the_worker(shop, monkeypatch, second)
    define(shop, web=APP, worker=APP)
    assert shop.apply()["failed"]
    push(shop, "three")
    shop.options = {"_compare_tags": False}
    define(shop, web=APP, worker={**APP, **CHANGE})
    shop.deploy()
    assert shop.images() == {"shop_web": second, "shop_worker": second}


def test_site_gives_a_migration_the_mended_build_of_an_application_that_has_never_worked(
    shop: Shop, monkeypatch: pytest.MonkeyPatch
) -> None:
    shop.options = {"_compare_tags": False}
    crash_the_worker(shop, monkeypatch, push(shop, "crashes"))
    define(shop, worker={**APP, **AFTER_MIGRATION}, migrate=JOB)
    assert shop.apply()["failed"]
    mended = push(shop, "mended")
    shop.deploy()
    assert shop.images() == {"shop_worker": mended, "shop_migrate": mended}


def test_a_service_that_returns_to_a_tag_gets_the_build_that_its_stack_has(shop: Shop) -> None:
    push(shop, "one")
    define(shop, web=APP, worker=APP)
    shop.deploy()
    second = push(shop, "two")
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    define(shop, web=APP, worker={"image": f"{REGISTRY}/web:2"})
    assert shop.apply()["failed"]
    shop.options = {"_compare_tags": False}
    define(shop, web=APP, worker=APP)
    shop.deploy()
    assert shop.images() == {"shop_web": second, "shop_worker": second}


def test_site_gives_another_tag_its_newest_build_although_an_earlier_one_has_worked(shop: Shop) -> None:
    shop.options = {"_compare_tags": False}
    push(shop, "one")
    shop.deploy("latest")
    shop.deploy("2")
    second = push(shop, "two")
    shop.deploy("latest")
    assert shop.images() == {"shop_web": second}


@pytest.mark.parametrize("has_label", [True, False])
def test_a_service_without_a_digest_gets_one_only_with_new_tasks(shop: Shop, has_label: bool) -> None:
    reference = push(shop, "one")
    deploy_as_version_1(shop, reference if has_label else "")
    # without the label, a deploy cannot know that the service has the newest build
    shop.options = {"_compare_tags": has_label}
    assert shop.plan("latest").changes == ()
    shop.compose["services"]["web"] = {**WEB, "deploy": {"replicas": 2}}
    shop.deploy("latest")
    assert shop.images() == {"shop_web": LATEST}
    shop.compose["services"]["web"] = NEW_ENV
    shop.deploy("latest")
    assert shop.images() == {"shop_web": reference}


@pytest.mark.parametrize("of_version_1", [False, True])
def test_a_failed_build_is_rolled_back_to_the_earlier_one_and_fails_again(shop: Shop, of_version_1: bool) -> None:
    working = push(shop, "one")
    if of_version_1:
        deploy_as_version_1(shop, working)
    else:
        shop.deploy("latest")
    shop.entry = {"on_failure": "rollback"}
    shop.engine.managed().failing[push(shop, "broken")] = 1
    for _attempt in range(2):
        assert shop.apply("latest")["failed"]
        assert shop.images() == {"shop_web": working}


@pytest.mark.parametrize("of_version_1", [False, True])
def test_the_playbook_rollback_returns_to_the_earlier_build(shop: Shop, of_version_1: bool) -> None:
    first = push(shop, "one")
    if of_version_1:
        deploy_as_version_1(shop, first)
    else:
        shop.deploy("latest")
    push(shop, "two")
    shop.deploy("latest")
    options = {"services": [{"name": "shop_web", "_earlier_release": True}], "registries": [shop.login], "_compare_tags": True}
    for changed in (True, False):
        result = shop.run_module("services", shop.engine, options)
        assert (result["failed"], result["changed"]) == (False, changed), result
        assert shop.images() == {"shop_web": first}
        assert not changed or "the next deploy undoes this rollback" in " ".join(shop.run_module.warnings)


@pytest.mark.parametrize("has_image", [True, False])
def test_a_forced_update_follows_the_tag_only_if_it_names_the_image(shop: Shop, has_image: bool) -> None:
    first = push(shop, "one")
    shop.deploy("latest")
    second = push(shop, "two")
    entry = {"name": "shop_web", "stack": "shop", "force": True, **({"image": LATEST} if has_image else {})}
    assert not shop.run_module("services", shop.engine, {"services": [entry], "registries": [shop.login]})["failed"]
    assert shop.images() == {"shop_web": second if has_image else first}


def test_without_its_registry_an_earlier_tag_gets_the_digest_that_the_nodes_have(shop: Shop) -> None:
    shop.deploy("1")
    earlier = shop.images()
    shop.deploy("2")
    shop.registry.error = EngineUnreachable("timed out")
    assert not shop.apply("1").get("failed")
    assert shop.images() == earlier


APP = {"image": LATEST}
WITH_DATA = {**APP, "volumes": ["data:/data"]}
DATABASE = {**APP, "volumes": ["data:/var/lib/mysql"]}
JOB = {**APP, "deploy": {"mode": "replicated-job"}}
CHANGE = {"environment": {"A": "b"}}
DEPLOY_AND_SITE = pytest.mark.parametrize("follows", [True, False], ids=["stack", "site"])


def define(shop: Shop, **services: Json) -> None:
    shop.compose = {"services": services, "volumes": {"data": {}}}


def store(shop: Shop, name: str, image: str, labeled: str = "", **placement: object) -> None:
    """Give a service and its tasks the image that another client or version has stored."""
    swarm = shop.engine.managed()
    (service,) = [service for service in swarm.services.values() if service["Spec"]["Name"] == name]
    service["Spec"]["Labels"].update({DEPLOYED_LABEL: labeled} if labeled else {})
    for template in (service["Spec"]["TaskTemplate"], *(task["Spec"] for task in swarm.tasks if task["ServiceID"] == service["ID"])):
        template["ContainerSpec"]["Image"] = image
        template.setdefault("Placement", {}).update(placement)


def run_services(shop: Shop, *entries: Json, **options: object) -> Json:
    return shop.run_module("services", shop.engine, {"services": list(entries), "registries": [shop.login], **options})


def restart(shop: Shop) -> Json:
    return run_services(shop, {"name": "shop_web", "stack": "shop", "force": True}, _compare_tags=True, wait_timeout=10)


@DEPLOY_AND_SITE
def test_a_database_of_version_1_gets_no_build_of_a_moved_tag_unasked(shop: Shop, follows: bool) -> None:
    """A restart can have pulled any build since that of its label."""
    release: Json = {"db": {**DATABASE, **CHANGE}}
    shop.options = {"_compare_tags": follows}
    first = push(shop, "17")
    define(shop, db=DATABASE)
    shop.deploy()
    store(shop, "shop_db", LATEST, first)
    define(shop, **release)
    assert shop.plan().problems == ()
    second = push(shop, "18")
    (problem,) = shop.plan().problems
    assert f"`image: {second}`" in problem
    assert not run_services(shop, {"name": "shop_db", "stack": "shop", "force": True})["failed"]
    define(shop, db=DATABASE)
    assert shop.plan().changes == ()
    define(shop, **{name: {**service, "image": second} for name, service in release.items()})
    shop.deploy()
    define(shop, **release)
    assert shop.plan().changes == () and set(shop.images().values()) == {second}


@pytest.mark.parametrize("has_data", [True, False])
def test_a_service_without_a_digest_never_gets_that_of_another_one(shop: Shop, has_data: bool) -> None:
    wiki, blog = ({"name": name, **APP, "mounts": [{"source": name, "target": "/var/lib/mysql"}] * has_data} for name in ("wiki", "blog"))
    push(shop, "17")
    run_services(shop, wiki)
    second = push(shop, "18")
    run_services(shop, {**blog, "check_image": False})
    result = run_services(shop, wiki, {**blog, "env": {"A": "b"}})
    assert (result["failed"], shop.images()["blog"]) == ((True, LATEST) if has_data else (False, second)), result


@pytest.mark.parametrize("has_image", [True, False])
def test_the_label_of_version_1_is_not_deployed(shop: Shop, has_image: bool) -> None:
    """Its registry can have deleted this build."""
    deploy_as_version_1(shop, push(shop, "one"))
    second = push(shop, "two")
    assert not run_services(shop, {"name": "shop_web", "stack": "shop", "env": {"A": "b"}, **(APP if has_image else {})})["failed"]
    assert shop.images() == {"shop_web": second if has_image else LATEST}


def test_a_failed_update_of_version_1_does_not_return_to_the_moved_tag(shop: Shop) -> None:
    first = push(shop, "one")
    deploy_as_version_1(shop, first)
    second = push(shop, "two")
    shop.options, shop.entry = {"_compare_tags": False}, {"on_failure": "rollback"}
    define(shop, web={**WEB, "deploy": {"placement": {"constraints": ["node.role == manager"]}}, **CHANGE})
    shop.engine.managed().failing[second] = 1
    assert shop.apply("latest")["failed"]
    assert shop.images() == {"shop_web": first}


def test_the_plan_shows_the_build_that_replaces_an_unknown_one(shop: Shop) -> None:
    deploy_as_version_1(shop, "")
    newest = push(shop, "two")
    shop.compose["services"]["web"] = NEW_ENV
    assert shop.plan("latest").warnings == ()
    assert f"image from '{LATEST}' to '{newest}'" in shop.deploy("latest")[0]


def test_a_deploy_gives_an_application_with_an_unknown_build_the_newest_one(shop: Shop) -> None:
    deploy_as_version_1(shop, "")
    newest = push(shop, "two")
    shop.deploy("latest")
    assert shop.images() == {"shop_web": newest}


@DEPLOY_AND_SITE
@pytest.mark.parametrize("web", [WITH_DATA, APP], ids=["data", "no data"])
def test_a_new_migration_runs_the_build_of_its_application(shop: Shop, web: Json, follows: bool) -> None:
    shop.options = {"_compare_tags": follows}
    first = push(shop, "one")
    define(shop, web=web)
    shop.deploy()
    second = push(shop, "two")
    define(shop, web={**web, **CHANGE, **AFTER_MIGRATION}, migrate=JOB)
    shop.deploy()
    assert set(shop.images().values()) == {second if follows else first}


def test_a_new_service_outside_of_a_stack_gets_the_build_of_the_other_entries(shop: Shop) -> None:
    first = push(shop, "one")
    run_services(shop, {"name": "web", **APP})
    push(shop, "two")
    run_services(shop, {"name": "web", **APP}, {"name": "worker", **APP})
    assert shop.images() == {"web": first, "worker": first}


@pytest.mark.parametrize("exists", [True, False])
def test_all_waves_get_the_build_of_the_plan(shop: Shop, exists: bool) -> None:
    define(shop, web={**APP, **AFTER_MIGRATION}, migrate=JOB)
    if exists:
        shop.deploy()
    planned = push(shop, "planned")
    shop.plan()

    def run_after_a_push(name: str, options: Json) -> Json:
        push(shop, f"after {len(shop.registry.asked)} requests")
        return shop.run_module(name, shop.engine, options)

    assert not apply_stacks(shop.request, shop.plans, True, run_after_a_push).get("failed")
    assert shop.images() == {"shop_web": planned, "shop_migrate": planned}


def test_several_builds_in_a_stack_stay_in_site_and_end_with_a_deploy(shop: Shop) -> None:
    other, first = push(shop, "other"), push(shop, "one")
    define(shop, web=WITH_DATA, worker=APP)
    shop.deploy()
    store(shop, "shop_worker", other)
    shop.options = {"_compare_tags": False}
    define(shop, web=WITH_DATA, worker={**APP, **CHANGE})
    shop.deploy()
    assert shop.images() == {"shop_web": first, "shop_worker": other}
    shop.options = {}
    shop.deploy()
    assert set(shop.images().values()) == {first}


def test_several_builds_stop_no_rollback(shop: Shop) -> None:
    other, _first = push(shop, "other"), push(shop, "one")
    for change in ({}, CHANGE):
        define(shop, web={**APP, **change}, worker=APP)
        shop.deploy()
    store(shop, "shop_worker", other)
    result = run_services(shop, {"name": "shop_web", "_earlier_release": True}, _compare_tags=True)
    assert (result["failed"], result["changed"]) == (False, True), result


def test_services_outside_of_a_stack_keep_their_own_builds(shop: Shop) -> None:
    builds = {}
    for name in ("cache", "queue"):
        builds[name] = push(shop, name)
        run_services(shop, {"name": name, **APP})
    entries = [{"name": name, **APP, "env": {"A": "b"}} for name in builds]
    assert not run_services(shop, *entries)["failed"] and shop.images() == builds


@pytest.mark.parametrize("change", [{}, CHANGE], ids=["alone", "with a change"])
@pytest.mark.parametrize("entry", [{}, {"prune": True}], ids=["default", "prune"])
def test_check_image_false_takes_the_digest_from_a_stack(shop: Shop, entry: Json, change: Json) -> None:
    shop.entry = entry
    define(shop, web=APP)
    shop.deploy()
    shop.entry = {**entry, "check_image": False}
    define(shop, web={**APP, **change})
    shop.deploy()
    assert shop.images() == {"shop_web": LATEST}


def test_check_image_false_takes_the_digest_in_the_task_of_a_module(shop: Shop) -> None:
    for more in ({}, {"check_image": False}):
        assert not run_services(shop, {"name": "web", **APP, **more})["failed"]
    assert shop.images() == {"web": LATEST}


def test_the_digest_of_the_docker_cli_alone_replaces_no_task(shop: Shop) -> None:
    first = push(shop, "one")
    shop.options = {"_compare_tags": False}
    define(shop, web=APP)
    shop.deploy()
    store(shop, "shop_web", first, Platforms=[{"OS": "linux"}])
    push(shop, "two")
    assert shop.plan().changes == ()
    shop.entry = {"check_image": False}
    (problem,) = shop.plan().problems
    assert f"`image: {first}`" in problem
    define(shop, web={"image": first})
    plan = shop.plan()
    assert (plan.problems, plan.changes) == ((), ())
    define(shop, web={**APP, **CHANGE})
    shop.deploy()
    assert shop.images() == {"shop_web": LATEST}
