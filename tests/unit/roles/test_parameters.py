# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A role takes the variables of the inventory as its parameters."""

import json
from importlib.resources import files

import pytest
import yaml
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY, ROLES, role_variables
from jsonschema import Draft7Validator


@pytest.mark.parametrize(("name", "of_inventory"), OF_INVENTORY.items())
def test_the_name_in_the_inventory_is_a_parameter(name: str, of_inventory: str) -> None:
    validated = ArgumentSpecValidator({name: role_variables()[name]}).validate({of_inventory: None})
    assert validated.unsupported_parameters == set()


def test_the_specs_follow_the_schema_of_ansible_lint_apart_from_aliases() -> None:
    schema = json.loads((files(pytest.importorskip("ansiblelint")) / "schemas" / "role-arg-spec.json").read_text())
    schema["$defs"]["option"]["properties"]["aliases"] = {"type": "array"}
    for path in ROLES.glob("*/meta/argument_specs.yml"):
        errors = Draft7Validator(schema).iter_errors(yaml.load(path.read_bytes(), yaml.CSafeLoader))
        assert [error.message for error in errors] == [], path


@pytest.mark.parametrize("role", [name.removesuffix("_list") for name in OF_INVENTORY if name.endswith("_list")])
def test_a_role_with_entries_runs_for_each_role_that_depends_on_it(role: str) -> None:
    assert yaml.safe_load((ROLES / role / "meta" / "main.yml").read_text())["allow_duplicates"]
