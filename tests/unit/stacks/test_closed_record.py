# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A rollback undoes the last deploy, whatever old states and later restarts there are."""

import pytest
from fakes.stopped_updates import EXITED, StoppedUpdate
from fakes.week import OPTIONS, App


@pytest.fixture
def app(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.services["worker"]["image"] = "worker:1"
    assert not app.deploy()["failed"]
    app.services["worker"]["image"] = "worker:2"
    return app


def returned_images(app):
    result = app.rollback()
    assert not result["failed"], result["msg"]
    return app.images()["web"], app.images()["worker"]


@pytest.mark.parametrize("last", [2, 4])
@pytest.mark.parametrize("on_failure", ["fail", "pause"])
def test_a_rollback_undoes_only_the_last_deploy(app, on_failure, last):
    app.entry["on_failure"] = on_failure
    StoppedUpdate(app.engine, "app_worker", EXITED)
    app.deploy()
    for number in range(2, last + 1):
        assert not app.deploy(APP_IMAGE=f"app:{number}")["failed"]
    assert app.service("worker")["UpdateStatus"]["State"] == "paused"
    assert returned_images(app) == (f"app:{last - 1}", "worker:2")


def pause_half_way(app):
    app.services["worker"]["deploy"] = {"replicas": 2}
    app.scale("app_worker", 2)
    StoppedUpdate(app.engine, "app_worker", EXITED)
    assert app.deploy()["failed"]


def test_a_successful_deploy_of_one_service_closes_the_record(app):
    pause_half_way(app)
    for image in ("app:2", "app:3", "app:4"):
        entry = {"name": "app_web", "stack": "app", "image": image, "check_image": False}
        assert not app.run_module("services", app.engine, {"services": [entry], **OPTIONS})["failed"]
    assert not app.rollback("app_web")["failed"]
    assert app.images()["web"] == "app:3"


def test_a_failed_deploy_and_its_fix_stay_one_release_after_a_restart(app):
    pause_half_way(app)
    assert not app.restart("app_web")["failed"]
    app.services["worker"]["image"] = "worker:3"
    assert not app.deploy()["failed"]
    assert returned_images(app) == ("app:1", "worker:1")


def deploy_label(app, label):
    for value in ("first-value", "second-value"):
        app.services["web"]["deploy"] = {"labels": {label: value}}
        assert not app.deploy()["failed"]


@pytest.mark.parametrize(
    "label",
    [
        "traefik.http.routers.keycloak.rule",
        "traefik.http.routers.auth.middlewares",
        "traefik.http.services.web.loadbalancer.passHostHeader",
        "traefik.http.middlewares.sso.forwardauth.address",
        "org.opencontainers.image.authors",
    ],
)
def test_a_restart_makes_no_difference_to_a_rollback(app, label):
    deploy_label(app, label)
    app.restart("app_web")
    returned_images(app)
    assert app.service("web")["Spec"]["Labels"][label] == "first-value"


@pytest.mark.parametrize(
    "label",
    [
        "traefik.http.middlewares.admin.basicauth.users",
        "traefik.http.middlewares.api.headers.customrequestheaders.Authorization",
        "keycloak.password",
        "homepage.widget.key",
    ],
)
def test_the_record_has_no_credential_of_a_label(app, label):
    deploy_label(app, label)
    assert "first-value" not in app.records()
