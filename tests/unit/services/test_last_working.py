# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planner gets the last release that worked, for each service whose current one has not."""

from unittest.mock import patch

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data import data_steps
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.risks import DataReport
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.read import ServiceList
from ansible_collections.meshwork.swarm.plugins.module_utils._services.releases.last_working import last_working
from ansible_collections.meshwork.swarm.plugins.module_utils._services.releases.read_history import Records
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.image_names import image_of
from fakes.releases import CheckedStack, http_server


@pytest.fixture
def shop(run_module, tmp_path):
    with http_server() as server:
        yield CheckedStack(run_module, server, tmp_path, on_failure="fail")


def worked(shop):
    listed = ServiceList(shop.engine)
    records = Records(shop.engine, listed, shop.engine.now.timestamp())
    spec = last_working(records.of_service("shop_web"), "shop_web", lambda name: listed.progress([name])[0])
    return spec and image_of(spec)


def crash(shop):
    for task in shop.engine.managed().tasks:
        if task["Status"]["State"] == "running":
            task["Status"].update(State="failed", Err="task: non-zero exit (1)")


def refusal(shop, tag):
    with pytest.raises(AssertionError):
        shop.deploy(tag)
    return str(shop.plans["stack_services"]["problems"])


@pytest.mark.parametrize(
    ("tags", "image"),
    [
        ("1 2", "web:2"),
        ("1 crash", "web:1"),
        ("1 bad", "web:1"),
        ("1 bad crash", "web:1"),
        ("1 crash 2", "web:2"),
        ("crash", None),
        ("crash bad", None),
    ],
)
def test_the_last_release_that_worked(shop, tags, image):
    for tag in tags.split():
        assert shop.deploy(tag)["failed"] != tag.isdigit()
    assert worked(shop) == image


def test_a_release_without_a_port_or_a_check_has_one_too(shop):
    shop.services["web"] = {"image": "web:${TAG}"}
    assert not shop.deploy("1")["failed"]
    assert shop.deploy("crash")["failed"]
    assert worked(shop) == "web:1"


@pytest.mark.parametrize(("tag", "image"), [("crash", "web:crash"), ("2", "web:2")])
def test_after_a_day_an_unverified_release_has_worked(shop, tag, image):
    shop.deploy("1")
    if tag == "crash":
        shop.deploy(tag)
    else:
        shop.cancel(tag)
    shop.settle()
    shop.wait(days=3)
    assert worked(shop) == image


@pytest.mark.parametrize("mark", ["paused", "unverified"])
@pytest.mark.parametrize("days", [0, 90])
def test_an_outage_brings_back_no_earlier_build(shop, mark, days):
    shop.entry, shop.options = {"check_image": True}, {"_compare_tags": True}
    builds = []
    for build in ("one", "two"):
        shop.engine.distribution.builds["web:1"] = build
        shop.has_database = build == "one" or mark == "paused"
        assert shop.deploy("1")["failed"] != shop.has_database
        builds.append(image_of(shop.document()["Spec"]))
    swarm = shop.engine.managed()
    if mark == "paused":
        swarm.services[shop.document()["ID"]]["UpdateStatus"] = {"State": "paused", "StartedAt": f"{shop.engine.now:%FT%TZ}"}
    shop.has_database, shop.options = True, {}
    shop.wait(days=days)
    swarm.tasks[-1]["Status"].update(State="failed", Err="task: non-zero exit (1)")
    shop.deploy("1")
    assert builds[0] != builds[1] and image_of(shop.document()["Spec"]) == builds[1]


@pytest.mark.parametrize(
    ("options", "reason"), [({"image": "postgres:17"}, "on no named volume"), ({"volumes": ["/data"]}, "in an anonymous volume")]
)
def test_a_failed_release_that_has_kept_the_task_is_no_consent_to_the_loss_of_its_files(shop, options, reason):
    shop.web.update(options)
    shop.running = lambda: {"web": "1"}
    with patch.object(data_steps, "report", return_value=DataReport()):
        assert not shop.deploy("1")["failed"]
    shop.web["deploy"]["labels"]["meshwork.swarm.check"] = '{"port": 80, "status": 204}'
    assert shop.deploy("1")["failed"]
    shop.web["environment"] = {"A": "b"}
    assert reason in refusal(shop, "1")


def test_an_outage_is_no_consent_to_hide_the_volume_of_a_release_that_has_served(shop):
    assert not shop.deploy("1")["failed"]
    shop.web["volumes"], shop.has_database = ["/srv/uploads:/data"], False
    assert shop.deploy("2")["failed"]
    shop.has_database = True
    shop.wait(days=90)
    crash(shop)
    shop.web["volumes"] = ["/srv/other:/data"]
    assert "/srv/uploads" in refusal(shop, "3")


def test_an_outage_is_no_consent_to_the_removal_of_a_service_that_has_served(shop):
    shop.services = {"api": {"image": "api:1"}}
    assert not shop.deploy("1")["failed"]
    shop.services["web"], shop.web["volumes"], shop.has_database = shop.web, ["/srv/uploads:/data"], False
    assert shop.deploy("1")["failed"]
    shop.wait(days=90)
    crash(shop)
    del shop.services["web"]
    assert "has local data" in refusal(shop, "1")


def test_an_outage_brings_no_new_build_to_a_first_release_that_has_served(shop):
    shop.entry, shop.has_database = {"check_image": True}, False
    shop.engine.distribution.builds["web:1"] = "one"
    assert shop.deploy("1")["failed"]
    served, shop.has_database = image_of(shop.document()["Spec"]), True
    shop.wait(days=90)
    shop.engine.distribution.builds["web:1"] = "two"
    crash(shop)
    shop.deploy("1")
    assert image_of(shop.document()["Spec"]) == served


def test_an_unverified_release_is_no_consent_to_the_loss_of_a_database(shop):
    shop.web.update(image="postgres:17")
    shop.running = lambda: {"web": "1"}
    with patch.object(data_steps, "report", return_value=DataReport()):
        assert not shop.deploy("1")["failed"]
        shop.web["environment"], shop.has_database = {"A": "a"}, False
        assert shop.deploy("1")["failed"]
    shop.has_database = True
    shop.wait(hours=20)
    shop.web["environment"] = {"A": "b"}
    assert "on no named volume" in refusal(shop, "1")


@pytest.mark.parametrize("mark", ["paused", "unverified"])
def test_the_retry_of_a_release_that_never_ran_still_fails_after_days(shop, mark):
    shop.services = {"web": {"image": "web:${TAG}"}, "api": {"image": "api:1"}}
    assert not shop.deploy("1")["failed"]
    if mark == "paused":
        shop.update_container_by_hand(Image="web:crash")
        shop.engine.managed().services[shop.document()["ID"]]["UpdateStatus"] = {
            "State": "paused",
            "StartedAt": f"{shop.engine.now:%FT%TZ}",
        }
    assert shop.deploy("crash")["failed"]
    shop.wait(days=3)
    shop.services["api"], shop.options = {"image": "api:2"}, {"_spares_failing": True}
    assert shop.deploy("crash")["failed"] and shop.running() == {"api": "2"}


def test_the_failures_of_a_neighbor_are_no_consent_to_the_removal_of_a_service_that_has_served(shop):
    assert not shop.deploy("1")["failed"]
    shop.services["files"] = {"image": "files:1", "volumes": ["/srv/uploads:/data"]}
    for number in range(4):
        assert shop.deploy(f"bad{number}")["failed"]
        shop.wait(hours=20)
    del shop.services["files"]
    assert "has local data" in refusal(shop, "2")
