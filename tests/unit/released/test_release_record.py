# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of an unproved release, as 1.5.0 stores it, and the variables of the shell, as 3.1.0 does. Never change the samples."""

import base64
import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.releases import CheckedStack, http_server
from fakes.week import App

CONFIG = {"Name": "meshwork.swarm.release.687307ed0c66004f.1", "Labels": {"io.meshwork.swarm.unproved": "shop_web"}}
CONTENT = (
    '{"before": {"check shop_web:80/": true}, "format_version": 1, "previous": {"Labels": {}, "Mode": '
    '{"Replicated": {"Replicas": 1}}, "Name": "shop_web", "TaskTemplate": {"ContainerSpec": {"Image": '
    '"web:stored"}}}, "service_id": "SERVICE_ID"}'
)


def store(shop, content):
    shop.engine.do(Call("POST", "/configs/create", body={**CONFIG, "Data": base64.b64encode(content.encode()).decode()}))


@pytest.mark.parametrize(("passed_before", "served"), [("true", "stored"), ("false", "bad")])
def test_a_run_judges_the_release_by_the_stored_answers_and_returns_to_the_stored_spec(run_module, tmp_path, passed_before, served):
    with http_server() as server:
        shop = CheckedStack(run_module, server, tmp_path)
        shop.deploy("bad")
        shop.engine.managed().configs.clear()
        content = CONTENT.replace("SERVICE_ID", shop.document()["ID"]).replace("true", passed_before)
        store(shop, content)
        result = shop.deploy("bad")
    assert (result["failed"], shop.running()) == (True, {"web": served})
    assert bool(shop.configs()) == (served != "stored"), "a release that is not rolled back stays unverified"


@pytest.mark.parametrize(("later_tags", "hours", "served"), [(["2"], 1, "stored"), (["2", "3"], 1, "3"), (["2"], 25, "2")])
def test_a_record_without_a_digest_allows_a_rollback_for_one_update_and_one_day(run_module, tmp_path, later_tags, hours, served):
    with http_server() as server:
        shop = CheckedStack(run_module, server, tmp_path)
        shop.deploy("stored")
        content = {**json.loads(CONTENT), "previous": shop.document()["Spec"], "service_id": shop.document()["ID"]}
        for tag in later_tags:
            shop.deploy(tag)
        store(shop, json.dumps(content))
        shop.wait(hours=hours)
        shop.has_database = False
        result = shop.deploy(later_tags[-1])
    assert (result["failed"], shop.running()) == (True, {"web": served})
    assert bool(shop.configs()) == (served != "stored"), "a release that is not rolled back stays unverified"


def test_a_run_needs_the_variables_that_a_record_of_3_1_names(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.deploy()
    content = (
        '{"format_version": 2, "of_shell": {"app_worker": {"RELEASE": ["image"]}}, "services": {"app_worker": {"after": {}}}, '
        '"stack": "app"}'
    )
    spec = {"Name": "meshwork.swarm.release.sample.9", "Labels": {"io.meshwork.swarm.release": "stack app"}}
    app.engine.do(Call("POST", "/configs/create", body={**spec, "Data": base64.b64encode(content.encode()).decode()}))
    app.services["worker"]["image"] = "app:${RELEASE:-latest}"
    message = app.deploy()["msg"]
    assert "service app_worker: " in message and "RELEASE is not set" in message and "Set RELEASE in the environment" in message
