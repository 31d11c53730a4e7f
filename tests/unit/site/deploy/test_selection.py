# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbooks stack and service see of the inventory, and which hosts they need."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import Stack
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import requested_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.scale import find_scaled_volumes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.one_manager import choose_needed_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import KIND, limited, select
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.waves import waits_last
from fakes.site import report, run_of

WEB = {"name": "web", "image": "web:1", "networks": ["front", "new"], "secrets": ["key"]}
DB = {"name": "db", "image": "db:1", "mounts": ["data:/data"], "placement": {"constraints": ["node.labels.db == a"]}}
LISTED_DB = {"name": "db", "mounts": [{"source": "data"}], "placement": {"constraints": ["node.labels.db==a"]}}
INFO = {**report(1, "manager"), "networks": [{"name": "front"}, {"name": "shop_default"}], "services": [LISTED_DB]}


@pytest.fixture
def shop(tmp_path):
    (tmp_path / "compose.yml").write_text('services: {api: {image: "shop:${TAG:-1.0}", environment: {PASSWORD: "${PASSWORD:-admin}"}}}')
    return {"name": "shop", "files": [str(tmp_path / "compose.yml")], "env": {"TAG": "1.2", "PASSWORD": "tide"}, "on_failure": "rollback"}


def selected(kind, **variables):
    hosts = {"m1": {"live_manager_info": INFO}, "w1": {}}
    selection = select(run_of(hosts, common={KIND: kind, **variables}))
    return limited(
        run_of(hosts, common={KIND: kind, "__stacks_selection": selection, "__stacks_hosts": {"all": False}, **variables}, planning=True)
    )


def planned(run):
    found = requested_plans(run)
    assert found.problems == []
    return {entry["name"]: entry["options"] for entry in found.entries}


def api(run):
    (service,) = planned(run)["stack_services"]["services"]
    return service["image"], service["env"]["PASSWORD"], service["on_failure"]


def test_a_stack_has_the_options_of_its_entry_and_variables_override_parts(shop):
    variables = {"stack": "shop", "swarm_stacks": [{"name": "blog", "prun": True}, shop], "swarm_services": None}
    assert api(selected("stack", **variables)) == ("shop:1.2", "tide", "rollback")
    assert api(selected("stack", **variables, file=shop["files"][0])) == ("shop:1.2", "tide", "rollback")
    run = selected("stack", **variables, stack_options={"env": {"TAG": "1.3"}})
    assert api(run) == ("shop:1.3", "tide", "rollback")
    assert "this run overrides env.TAG" in run.selection["notes"][0]


def test_a_variable_of_the_shell_does_not_lose_against_env_in_silence(shop, monkeypatch):
    monkeypatch.setenv("TAG", "2")
    with pytest.raises(SwarmError, match="stack shop: TAG has another value in the environment"):
        selected("stack", stack="shop", swarm_stacks=[shop])
    assert api(selected("stack", stack="shop", swarm_stacks=[{**shop, "keep_env": ["TAG"]}]))[0] == "shop:2"
    assert api(selected("stack", stack="shop", swarm_stacks=[{**shop, "ignore": ["TAG"]}]))[0] == "shop:1.2"
    assert api(selected("stack", stack="shop", swarm_stacks=[shop], stack_options={"env": {"TAG": "3"}}))[0] == "shop:3"


def test_a_service_brings_what_it_uses_and_nothing_is_exclusive():
    networks = [{"name": "front", "replace": "rolling"}, {"name": "new"}, {"name": "other", "mtu": "large"}]
    secrets = [{"name": name, "content": "x"} for name in ("key", "other")]
    exclusive = {"services_exclusive": True, "networks_exclusive": True}
    run = selected("service", service="web", swarm_services=[DB, WEB], swarm_networks=networks, swarm_secrets=secrets, **exclusive)
    found = planned(run)
    names = {kind: [each["name"] for each in options[kind]] for kind, options in found.items()}
    assert names == {"networks": ["new"], "secrets": ["key"], "services": ["web"]}
    assert not any(options.get("exclusive") for options in found.values())


@pytest.mark.parametrize(("kind", "name", "plan"), [("service", "db", "services"), ("stack", "shop", "stack_services")])
def test_a_deploy_knows_which_backups_only_site_restores(shop, kind, name, plan):
    backups = [{"name": "night", "service": "db", "database": "postgres", "restore_on_create": True}, {"name": "day", "service": "db"}]
    run = selected(kind, **{kind: name}, swarm_services=[DB], swarm_stacks=[shop], swarm_backups=backups)
    assert [backup["needs_site"] for backup in planned(run)[plan]["_backups"]] == [True, False]
    skipping = limited(replace(run, skipped_tags=("volume_backups",)))
    assert not any(backup["needs_site"] for backup in planned(skipping)[plan]["_backups"])


def test_the_selection_of_an_earlier_play_does_not_limit_site():
    run = limited(run_of({"m1": {"__stacks_selection": {"service": ["web"]}, "swarm_services": [DB, WEB]}}))
    assert len(run.own.services_list) == 2


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({}, "stack is not set. Name an entry of swarm_stacks with -e stack=NAME."),
        ({"stack": "shpo"}, "stack shpo: swarm_stacks has no entry with this name. Did you mean shop?"),
        ({"stack": "shop", "file": ""}, "file is empty."),
        ({"stack": "shop,blog", "file": "a.yml"}, "file and stack_options are for one stack."),
        ({"stack": "shop", "stack_options": {"prun": True}}, "stack_options.prun: unknown option."),
    ],
)
def test_an_unclear_selection_is_refused(shop, variables, message):
    with pytest.raises(SwarmError) as refused:
        selected("stack", swarm_stacks=[shop], **variables)
    assert message in str(refused.value)


@pytest.mark.parametrize(
    ("service", "variables", "nodes", "reason"),
    [
        (DB, {}, 2, ""),
        ({**DB, "image": "db:2", "networks": ["front"]}, {"swarm_networks": [{"name": "front"}, {"name": "new"}]}, 2, ""),
        ({**DB, "networks": ["new"]}, {"swarm_networks": [{"name": "new"}]}, 2, "a network is new"),
        ({**DB, "mounts": ["data:/data", "/srv:/srv"]}, {}, 2, "a service has new mounts"),
        ({**DB, "placement": {"constraints": ["node.labels.db == b"]}}, {}, 2, "a service has new mounts"),
        (DB, {"swarm_images": {}}, 2, "swarm_images is set"),
        (DB, {}, 1, "the swarm has fewer nodes than the inventory"),
    ],
)
def test_other_hosts_are_read_only_if_they_can_change_the_plan(service, variables, nodes, reason):
    read = {"results": [{**INFO, "nodes": [{}] * nodes, "stacks_host": "m1"}]}
    found = choose_needed_hosts(selected("service", service="db", swarm_services=[service], __stacks_managers=read, **variables))
    assert (found["reason"], found["read"]) == (reason, ["w1"] if reason else [])


@pytest.mark.parametrize(("pinned", "others"), [(False, ["w1"]), (True, [])])
def test_all_hosts_are_read_for_the_volume_of_a_stopped_service_without_a_pin(pinned, others):
    stopped = [{**service, "replicas": 0, "pinned": pinned} for service in INFO["services"]]
    read = {"results": [{**INFO, "services": stopped, "nodes": [{}, {}], "stacks_host": "m1"}]}
    assert choose_needed_hosts(selected("service", service="db", swarm_services=[DB], __stacks_managers=read))["read"] == others


def test_a_broken_service_of_a_stack_stops_only_the_changes_that_depend_on_it(tmp_path):
    services = "{db: {image: a}, flaky: {image: a}, api: {image: a, depends_on: {db: {condition: service_healthy}}}}"
    (tmp_path / "compose.yml").write_text(f"services: {services}")
    (shop,) = load_stacks({"stacks": [{"name": "shop", "files": [str(tmp_path / "compose.yml")]}]}).stacks
    blog = replace(Stack("blog"), waves=(("blog_db",), ("blog_web",)))

    def order(broken, waits=True):
        plan = {"awaited": [broken], "steps": [{"item": "service shop_api"}, {"item": "service blog_web"}]}
        waves = zip(*(stack.waves for stack in waits_last([shop, blog], plan, waits)), strict=True)
        return [name for group in waves for wave in group for name in wave]

    assert order("shop_flaky") == ["shop_db", "blog_db", "shop_api", "blog_web", "shop_flaky"]
    assert "shop_flaky" not in order("shop_flaky", waits=False)
    assert order("shop_db") == ["blog_db", "blog_web", "shop_db", "shop_flaky", "shop_api"]


def test_a_deploy_claims_its_services_and_secrets_and_only_for_a_new_network_the_subnets(shop):
    first = {"__stacks_first": {"reports": {"m1": INFO}}}
    web = selected("service", service="web", swarm_services=[WEB, DB], swarm_networks=[{"name": "new"}], **first)
    assert web.selection["ticket"]["claims"] == ["service web", "secret key"]
    assert choose_needed_hosts(web)["claims"] == ["free subnets"]
    stack = selected("stack", stack="shop", swarm_stacks=[shop], **first)
    assert stack.selection["ticket"]["claims"] == ["stack shop"]
    assert choose_needed_hosts(stack)["claims"] == []


def test_a_deploy_that_prunes_images_claims_everything(shop):
    run = selected("stack", stack="shop", swarm_stacks=[shop], swarm_images={"prune": True})
    assert run.selection["ticket"] == {"claims": ["*"], "seconds": 300}


@pytest.mark.parametrize("seconds", ["soon", -1])
def test_a_wrong_queue_timeout_is_refused(shop, seconds):
    with pytest.raises(SwarmError, match="deploy_queue_timeout"):
        selected("stack", stack="shop", swarm_stacks=[shop], deploy_queue_timeout=seconds)


def test_scale_knows_the_node_with_the_volume_of_a_service():
    manager = {**report(1, "manager", live_manager=True), "services": [{"name": "db", "mounts": [{"source": "data"}]}]}
    hosts = {"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": {**report(2, "worker"), "_volumes": ["data"]}}}
    assert find_scaled_volumes(run_of(hosts, common={"live_manager_host": "m1"})) == {"_volume_nodes": {"data": ["n2"]}}
