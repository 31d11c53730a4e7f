# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the names that YAML and Python share. For Python, a misspelled result looks like that of a task that has not run."""

import functools
import importlib
import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY, Variables, role_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME, INNER_PHASES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.result import Result
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.by_name import DECISIONS, LAST_LINES, MODULE_TASKS, declared_tasks
from variable_tables import playbooks_variables

CHECKOUT = Path(__file__).resolve().parents[2]
ANY = r"\w+"
OF_ANSIBLE = ("ansible_", "groups", "hostvars", "inventory_", "playbook_dir")
CONTROLLER = "ansible_collections.meshwork.swarm.plugins.plugin_utils"
FILES = [*CHECKOUT.glob("roles/*/tasks/*.yml"), *CHECKOUT.glob("playbooks/*.yml"), *CHECKOUT.glob("playbooks/tasks/*.yml")]


def load(path):
    """This loader accepts tags such as !unsafe."""
    return yaml.load(path.read_bytes(), yaml.CBaseLoader)  # noqa: S506 - it builds only text, lists and mappings


@functools.cache
def mappings():
    """Each mapping in the tasks of the roles and in the playbooks."""

    def below(value):
        if isinstance(value, dict):
            yield value
        for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
            yield from below(inner)

    return [mapping for path in FILES for mapping in below(load(path))]


def values_of(key):
    return [mapping[key] for mapping in mappings() if key in mapping]


@functools.cache
def set_by_yaml():
    files = [*CHECKOUT.glob("roles/*/vars/*.yml"), *CHECKOUT.glob("roles/*/defaults/*.yml")]
    tables = [*values_of("vars"), *values_of("ansible.builtin.set_fact"), *(load(path) or {} for path in files)]
    return {*values_of("register"), *values_of("loop_var"), *(name for table in tables for name in table)}


def results():
    modules = [
        importlib.import_module(f"{CONTROLLER}._results.{path.stem}") for path in CHECKOUT.glob("plugins/plugin_utils/_results/[a-z]*.py")
    ]
    return [value for module in modules for value in vars(module).values() if isinstance(value, Result)]


def test_each_result_is_declared_once_and_a_task_registers_it():
    names = [result.name for result in results()]
    assert len(names) == len(set(names))
    of_phases = {phase.result.name for phase in BY_NAME.values() if phase.result}
    # an action plugin runs the module of this one
    assert set(names) - set_by_yaml() - of_phases == {"site_drains"}


def test_yaml_reads_only_the_declared_fields_of_a_result():
    text = "\n".join(path.read_text() for path in [*FILES, *CHECKOUT.glob("roles/*/vars/*.yml")])
    unknown = set()
    for result in results():
        read = re.findall(rf"(?<![\w/]){result.name}\.(\w+)\b(?!\()", text)
        unknown.update(f"{result.name}.{field}" for field in read if field not in result.fields.__annotations__)
    assert sorted(unknown) == []


def test_each_variable_that_python_names_has_a_spec_or_a_role_sets_it():
    files = [*CHECKOUT.glob("plugins/plugin_utils/**/*.py"), *CHECKOUT.glob("plugins/action/*.py")]
    text = "\n".join(path.read_text() for path in files)
    public = {*VARIABLES, *role_variables()}
    assert {*Variables.__annotations__, *OF_INVENTORY, *OF_INVENTORY.values(), *re.findall(r'\.value\("(\w+)"', text)} - public == set()
    of_roles = {
        f"{role}_{name}" for role, names in re.findall(r'\.options\("(\w+)", ([^)]*)', text) for name in re.findall(r'"(\w+)"', names)
    }
    assert of_roles and of_roles - public == set()
    others = {name for name in re.findall(r'\.(?:text|variable|raw\.get)\("(\w+)"', text) if not name.startswith(OF_ANSIBLE)}
    assert others and others - {*public, *set_by_yaml(), *playbooks_variables()} == set()


def test_yaml_lists_each_inner_phase_and_only_declared_phases():
    lists = [options["phases"] for options in values_of("meshwork.swarm._phases")]
    listed = {name for names in lists if isinstance(names, list) for name in names}
    assert {phase.name for phase in INNER_PHASES} <= listed <= BY_NAME.keys()


def test_no_two_tasks_have_the_same_name():
    functions = {task.function for task in declared_tasks()}
    assert len({function.__name__ for function in functions}) == len(functions)


@pytest.mark.parametrize(("key", "table"), [("_phase", MODULE_TASKS), ("what", DECISIONS), ("outcome", LAST_LINES)])
def test_yaml_asks_for_exactly_the_declared_tasks(key, table):
    holders = values_of("meshwork.swarm._decide") if key == "what" else mappings()
    asked = {options[key] for options in holders if key in options}
    assert {name for name in asked if "{{" not in name} - table.keys() == set()
    # a task can take the name from a variable, and the plan calls its phases itself
    patterns = [re.sub(r"\{\{.*?\}\}", lambda _found: ANY, name) for name in asked]
    tables = [*values_of("vars"), *map(load, CHECKOUT.glob("roles/*/vars/*.yml"))]
    words = set(re.findall(ANY, str([*asked, *tables]))) | {phase.options.function.__name__ for phase in BY_NAME.values()}
    assert [name for name in table if name not in words and not any(re.fullmatch(each, name) for each in patterns if each != ANY)] == []
