# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A role touches only the entries of its call, names its steps, and refuses the variables that it would ignore."""

import pytest

from .conftest import Node
from .test_own_plays import ONE, SERVICES, deployed, entries, in_project, include, options_of, playbook, role  # noqa: F401

SECRETS = [{"name": name, "content": f"content-of-{name}"} for name in ("db_password", "shop_key")]
INVENTORY = {"swarm_secrets": SECRETS, "swarm_configs": [{"name": "db_conf", "content": "a"}], "swarm_services": entries("db")}
STEP = {"action": "update", "description": "update service shop: image", "impact": "restarts 2 tasks"}
SITE = {"m1": Node("manager", variables=INVENTORY, results={"services": {"changed": True, "steps": [STEP]}})}
SHOP = [{"name": "shop", "image": "shop:1", "secrets": ["shop_key"]}]


def secrets_of(done):
    return [entry["name"] for options in options_of(done, "secrets") for entry in options["secrets"]]


@pytest.mark.parametrize(
    "own",
    [{"tasks": [include(SERVICES, swarm_services=SHOP)]}, {"vars": {"swarm_services": SHOP}, "roles": [SERVICES]}],
    ids=["call", "play"],
)
def test_own_services_bring_only_their_secrets(play, own):
    done = play(playbook(own), SITE)
    assert (deployed(done), secrets_of(done), done.of("configs")) == (["shop"], ["shop_key"], {})
    assert "m1: update service shop: image (restarts 2 tasks)" in done.output.splitlines()


def test_own_secrets_deploy_no_service_of_the_inventory(play):
    done = play(playbook({"tasks": [include(SERVICES, swarm_secrets=SECRETS[1:])]}), SITE)
    assert (done.changes, secrets_of(done)) == ([("m1", "secrets")], ["shop_key"])


def test_a_play_with_the_secrets_of_the_inventory_in_a_file_deploys_all(play):
    done = play(playbook({"vars": {"swarm_secrets": SECRETS[::-1]}, "roles": [SERVICES]}), SITE)
    assert (deployed(done), secrets_of(done), list(done.of("configs"))) == (["db"], ["shop_key", "db_password"], ["m1"])


def test_own_networks_leave_the_local_networks_of_the_inventory(play):
    hosts = {"m1": Node("manager", variables={"swarm_local_networks": [{"name": "lan", "driver": "bridge"}]})}
    done = play(playbook({"tasks": [include("meshwork.swarm.networks", swarm_networks=[{"name": "shop"}])]}), hosts)
    assert [entry["name"] for options in options_of(done, "networks") for entry in options["networks"]] == ["shop"]


def test_a_role_refuses_misspelled_and_old_names_also_of_a_node_outside_of_the_play(play):
    hosts = {**ONE, "w1": Node(variables={"swarm_publised": [{"port": 9000, "sources": []}]})}
    done = play(playbook({"hosts": "m1", "tasks": [include(SERVICES, services_wanted=entries("web"))]}), hosts)
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "swarm_publised: unknown variable. Did you mean swarm_published?" in done.text
    assert "services_wanted: unknown variable. Did you mean services_list?" in done.text


def test_the_variables_of_the_user_stop_no_role(play):
    own = {"swarm_network": "web", "restore_host": "db1", "swarm_stack": ["shop"]}
    tasks = [
        {"debug": {"msg": "{{ swarm_stack }}"}, "register": "swarm_secret"},
        {**include(SERVICES, services_list=["{{ swarm_service }}"]), "loop": entries("web"), "loop_control": {"loop_var": "swarm_service"}},
    ]
    done = play(playbook({"vars": own, "roles": [role("other", defaults={"swarm_config": {"a": 1}})], "tasks": tasks}), ONE)
    assert deployed(done) == ["web"]
    assert "WARNING" not in done.output


def test_a_playbook_refuses_an_unknown_variable_that_it_needs(play):
    hosts = {"m1": Node("manager", variables={"swarm_publised": [], "swarm_services": entries("web")})}
    done = play("service", hosts, service="web")
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "swarm_publised: unknown variable." in done.text


def test_a_change_of_the_swarm_notifies_the_first_host(play):
    tasks = [{"notify": "warm", "import_role": {"name": SERVICES}}]
    own = {"hosts": "w1,m1", "tasks": tasks, "handlers": [{"name": "warm", "debug": {"msg": "warm on {{ inventory_hostname }}"}}]}
    done = play(playbook(own), {**SITE, "w1": Node()})
    assert (done.returncode, "warm on w1" in done.text, "warm on m1" in done.text) == (0, True, False), done.output
