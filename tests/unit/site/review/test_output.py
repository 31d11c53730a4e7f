# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Diffs, masked plans, and roles and modules that run without the playbook site."""

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan, Step, planned
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.module_options import long_forms
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.masking import masking_warning
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.diffs import diff_lines, object_diffs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import render
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.earlier_roles import REGISTERED
from fakes.site import report, run_of


def changing(phase, item, name, before, after):
    return {"phase": phase, "steps": [{"item": item}], "diff": [{"before": {name: before}, "after": {name: after}}]}


def test_a_diff_names_its_hosts_and_its_object_and_is_shown_once():
    usual, other = (changing("host", "/etc/a.conf", "/etc/a.conf", f"a = {value}\n", "a = 10\n") for value in (60, 30))
    web = changing("services", "service web", "web", {"replicas": 1}, {"replicas": 2})
    found = object_diffs({"m1": {"host": usual, "services": web}, "w1": {"host": usual}, "w2": {"host": other}})
    assert [(each["after_header"], diff_lines(each)) for each in found] == [
        ("m1, w1: /etc/a.conf", ["-a = 60", "+a = 10"]),
        ("swarm: service web", [" {", '-  "replicas": 1', '+  "replicas": 2', " }"]),
        ("w2: /etc/a.conf", ["-a = 30", "+a = 10"]),
    ]


@pytest.mark.parametrize(("prepared", "line"), [(True, "set vm.swappiness from 60 to 10"), (False, "prepare the kernel")])
def test_only_the_first_preparation_of_a_kernel_is_one_line(prepared, line):
    plan = {**planned([("set", "set vm.swappiness from 60 to 10"), ("write", "set them at boot")]), "prepared": prepared}
    assert line in render(plan_site({"m1": {"host": plan}}))[1][0]


def test_the_steps_of_a_module_do_not_repeat_their_action():
    assert Plan(None, None, (Step("create", "network a", "create network a", None),)).table() == "  1  create network a\n"


def test_the_short_values_of_a_vault_that_mask_the_plan_are_named_by_their_place(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    secret = VaultSecret(b"password")
    (tmp_path / "vault.yml").write_bytes(VaultLib().encrypt("key: tide-4711\nenv:\n  DB_NAME: blog\n", secret))
    (tmp_path / "main.yml").write_text("name: blog\n")
    loader = DataLoader()
    loader.set_vault_secrets([("default", secret)])
    variables = {**loader.load_from_file(str(tmp_path / "main.yml")), **loader.load_from_file(str(tmp_path / "vault.yml"))}
    warning = masking_warning("update service blog_db", variables, lambda text: text.replace("blog", "$REDACTED$"))
    assert "occur in it: vault.yml:3. Move" in warning and "blog" not in warning
    assert masking_warning("update service blog_db", variables, str) == ""


def after_roles(task, variables, *earlier, check_mode=True):
    """The options of a task after earlier roles, each with its own variables."""
    registered = {"live_manager_info": report(1, "manager")}
    for name, own in earlier:
        registered[REGISTERED[name].name] = BY_NAME[name].options.after(run_of({"m1": {**registered, **own}}, check_mode=check_mode), {})
    return BY_NAME[task].options(run_of({"m1": {**registered, **variables}}, check_mode=check_mode))


def test_check_mode_knows_what_earlier_roles_would_create(tmp_path):
    (tmp_path / "compose.yml").write_text("services: {api: {image: a}}")
    earlier = [("networks", {"networks_list": [{"name": name, "attachable": True}]}) for name in ("team", "second")]
    earlier.append(("secrets", {"services_secrets": [{"name": "key", "content": "x"}]}))
    web = {"services_list": [{"name": "web", "image": "web:1", "networks": ["team"]}]}
    assert after_roles("services", web, *earlier)["planned"]["networks"] == ["team", "second"]
    assert after_roles("services", web, *earlier, check_mode=False)["planned"]["networks"] == []
    stacks = {"stacks_list": [{"name": "shop", "files": [str(tmp_path / "compose.yml")]}]}
    assert after_roles("stacks", stacks, *earlier)["_planned"]["secrets"] == ["key"]
    assert after_roles("services", web, ("stacks", stacks))["planned"]["networks"] == ["shop_default"]
    attachments = {"attachments_list": [{"container": "db", "network": "team"}]}
    assert after_roles("attachments", attachments, *earlier)["planned_networks"] == ["team", "second"]


def test_check_mode_knows_which_services_would_have_left_a_network():
    services = [{"name": "old", "state": "absent"}, {"name": "web", "networks": ["team"]}, {"name": "api", "networks": []}]
    found = after_roles("networks", {"networks_list": [{"name": "team", "state": "absent"}]}, ("services", {"services_list": services}))
    assert found["services_updated_earlier"] == ["old", "api"]


def test_a_key_from_a_file_loses_its_byte_order_mark_and_a_secret_keeps_it():
    own = run_of({"m1": {"swarm_unlock_key": "\ufeffSWMKEY-1-a", "swarm_secrets": [{"name": "a", "content": "\ufeffx"}]}}).own
    assert (own.cluster_unlock_key, own.services_secrets[0]["content"]) == ("SWMKEY-1-a", "\ufeffx")


def test_modules_take_the_short_forms():
    short = {"name": "web", "publish": "8400:80", "networks": ["team2", "name=b"], "env": ["A=1"], "command": "a b"}
    (found,) = long_forms("services", {"services": [short]})["services"]
    assert (found["publish"][0]["published_port"], found["publish"][0]["target_port"]) == ("8400", "80")
    assert (found["networks"], found["env"], found["command"]) == ([{"name": "team2"}, "name=b"], {"A": "1"}, ["a", "b"])
    network = {"name": "a", "subnet": "10.1.0.0/24"}
    assert long_forms("networks", {"networks": [network]}) == {"networks": [{"name": "a", "subnets": [{"subnet": "10.1.0.0/24"}]}]}


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({"publish": ["127.0.0.1:80:80"]}, "services[0].publish[0]: a swarm publishes a port on all addresses."),
        (
            {"placement": {"preferences": ["zone"]}},
            "preferences[0]: must be a mapping of options, not a single value. Write {spread: ...}.",
        ),
        ({"env": ["tide-4711"]}, "services[0].env[0]: this entry has no name or no value."),
    ],
)
def test_a_short_form_that_is_not_valid_is_named(entry, message):
    with pytest.raises(SwarmError) as refused:
        long_forms("services", {"services": [{"name": "web", **entry}]})
    assert message in str(refused.value) and "tide" not in str(refused.value)
