# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of one host, and those that must be the same on all hosts."""

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.names import common_default
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY, ROLES, Variables, role_variables
from fakes.site import site

WEB, API = ([{"name": name, "replicas": 2}] for name in ("web", "api"))


@pytest.fixture
def loaded(tmp_path, monkeypatch):
    """Variables as Ansible loads them from a file."""
    monkeypatch.chdir(tmp_path)

    def load(name, text):
        (tmp_path / name).write_text(text)
        return DataLoader().load_from_file(str(tmp_path / name), trusted_as_template=True)

    return load


def own(**variables):
    return site({"m1": variables})["m1"]


def test_the_variable_of_a_role_comes_before_that_of_the_inventory_and_the_default():
    assert own().services_list == []
    assert own(swarm_services=WEB).services_list == WEB
    assert own(swarm_services=WEB, services_list=API).services_list == API


def test_short_forms_work_for_a_role_too():
    assert own(services_list=[{"name": "web", "networks": ["front"]}]).services_list == [{"name": "web", "networks": [{"name": "front"}]}]


def test_text_of_the_command_line_is_converted():
    variables = own(cluster_allow_missing_managers="false", cluster_wait_timeout="5", nodes_availability="")
    assert (variables.cluster_allow_missing_managers, variables.cluster_wait_timeout, variables.nodes_availability) == (False, 5, "")
    assert variables.problems == []


def test_no_default_of_a_role_hides_a_variable_of_the_inventory():
    defaults = {name for path in ROLES.glob("*/defaults/main.yml") for name in yaml.safe_load(path.read_text()) or ()}
    assert defaults & set(OF_INVENTORY) == set()


def test_each_constant_default_is_that_of_the_argument_spec():
    defaults = {
        name: value for path in ROLES.glob("*/defaults/main.yml") for name, value in (yaml.safe_load(path.read_text()) or {}).items()
    }
    constants = {name: value for name, value in defaults.items() if "{{" not in str(value)}
    assert {name: role_variables()[name].get("default") for name in constants} == constants


def test_each_typed_variable_exists():
    assert set(Variables.__annotations__) <= {*VARIABLES, *role_variables()}


def test_an_empty_variable_is_a_mistake_only_in_the_plan_of_the_site():
    alone, planned = (site({"m1": {"swarm_networks": None}}, strict=strict)["m1"] for strict in (False, True))
    assert (alone.networks_list, alone.problems, planned.networks_list, len(planned.problems)) == ([], [], [], 1)


def test_a_variable_that_the_manager_does_not_see_is_a_problem(loaded):
    hosts = {"m1": {}, "w1": loaded("workers.yml", "swarm_services:\n  - name: app\n")}
    (problem,) = site(hosts).differences("m1", list(hosts))
    assert problem.startswith("swarm_services is set for w1 (workers.yml:1), but not for m1, the manager that changes the swarm.")


def test_two_swarms_are_not_merged(loaded):
    hosts = {"m1": loaded("production.yml", "swarm_services: [{name: a}]"), "m2": loaded("staging.yml", "\nswarm_services: [{name: b}]")}
    (problem,) = site(hosts).differences("m1", list(hosts))
    assert problem.startswith("swarm_services differs between m1 (production.yml:1) and m2 (staging.yml:2)")
    assert problem.endswith("choose one with -e swarm_group=GROUP.")


def test_a_difference_is_found_through_templates(loaded):
    common = loaded("all.yml", "swarm_services: [{name: a, image: '{{ image }}'}]\nimage: 'shop:{{ tag }}'")
    hosts = {"m1": {**common, **loaded("a.yml", "tag: '1'")}, "w1": {**common, **loaded("b.yml", "tag: '2'")}}
    (problem,) = site(hosts).differences("m1", list(hosts))
    assert problem.startswith("swarm_services uses tag, which differs between m1 (a.yml:1) and w1 (b.yml:1)")


@pytest.mark.parametrize(
    ("manager", "worker"),
    [
        ("swarm_services: [{name: a}]", "{}"),
        ("swarm_services: [{name: a}]", "swarm_services: [{name: a}]"),
        ("swarm_services: [{name: a}]", "swarm_services: '{{ mine }}'\nmine: [{name: a}]"),
        ("swarm_services: [{name: '{{ only }}'}]\nonly: a", "swarm_services: [{name: '{{ only }}'}]"),
        (
            "swarm_services: [{name: '{{ ansible_host }}'}]\nansible_host: a",
            "swarm_services: [{name: '{{ ansible_host }}'}]\nansible_host: b",
        ),
    ],
    ids=["only on managers", "twice the same", "the same after its template", "a variable of the managers", "a value of the manager"],
)
def test_what_gave_one_value_in_a_release_is_no_problem(loaded, manager, worker):
    assert list(site({"m1": loaded("m.yml", manager), "w1": loaded("w.yml", worker)}).differences("m1", ["w1"])) == []


def test_a_common_default_applies_unless_the_role_has_its_own_value():
    variables = own(swarm_wait_timeout="7", swarm_allow_interruption="true", host_wait_timeout=9, backup_allow_interruption=False)
    assert (variables.cluster_wait_timeout, variables.host_wait_timeout, own().cluster_wait_timeout) == (7, 9, 120)
    assert (variables.engine_allow_interruption, variables.value("backup_allow_interruption")) == (True, False)


def test_the_defaults_of_all_roles_follow_the_common_ones():
    for path in ROLES.glob("*/defaults/main.yml"):
        for name, value in (yaml.safe_load(path.read_text()) or {}).items():
            if common_default(name):
                assert value == f"{{{{ {common_default(name)} | default({str(role_variables()[name]['default']).lower()}) }}}}", name


def test_a_timeout_of_the_user_is_no_misspelling_of_the_common_one():
    assert site({"m1": {"swarm_join_timeout": 5, "swarm_init_timeout": 5}}).unknown_variables(["m1"]) == []
