# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the names that YAML and Python share. For Python, a misspelled result looks like that of a task that has not run."""

from __future__ import annotations

import ast
import functools
import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY, Variables, role_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import TASKS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.decisions import BEFORE_PLAN, DECISIONS
from variable_tables import playbooks_variables

CHECKOUT = Path(__file__).resolve().parents[2]
ANY = r"\w+"
OF_ANSIBLE = ("ansible_", "groups", "hostvars", "inventory_", "playbook_dir")
WITHOUT_YAML = {"site_drains", *playbooks_variables()}
"""The result of a module that an action plugin runs, and the variables in playbooks/meta/."""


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

    files = [*CHECKOUT.glob("roles/*/tasks/*.yml"), *CHECKOUT.glob("playbooks/*.yml")]
    return [mapping for path in files for mapping in below(load(path))]


def values_of(key):
    return [mapping[key] for mapping in mappings() if key in mapping]


@functools.cache
def set_by_yaml():
    files = [*CHECKOUT.glob("roles/*/vars/*.yml"), *CHECKOUT.glob("roles/*/defaults/*.yml")]
    tables = [*values_of("vars"), *values_of("ansible.builtin.set_fact"), *(load(path) or {} for path in files)]
    return {*values_of("register"), *values_of("loop_var"), *(name for table in tables for name in table)}


class Source:
    """The Python code of the controller."""

    def __init__(self, texts):
        self.trees = {name: ast.parse(text) for name, text in texts.items()}
        self.calls = [(tree, node) for tree in self.trees.values() for node in ast.walk(tree) if isinstance(node, ast.Call)]

    def constant(self, tree, name):
        """The values of a constant of the file, or of the one that it imports."""

        def assigned(trees):
            nodes = [node for each in trees for node in each.body if isinstance(node, ast.Assign)]
            return [node.value for node in nodes if getattr(node.targets[0], "id", "") == name]

        return assigned([tree]) or assigned(self.trees.values())

    def arguments(self, tree, parameter):
        """What the callers give for a parameter of a function."""
        for function in ast.walk(tree):
            if isinstance(function, ast.FunctionDef) and function.lineno <= parameter.lineno <= function.end_lineno:
                names = [each.arg for each in function.args.args]
                if parameter.id in names and "self" not in names:
                    for caller, call in self.calls:
                        if ast.unparse(call.func).rpartition(".")[2] == function.name:
                            yield from ((caller, each) for each in call.args[names.index(parameter.id) :][:1])

    def patterns(self, tree, node, depth=3):
        """The names that an expression can give, as regular expressions."""
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            return [node.value]
        if isinstance(node, ast.JoinedStr):
            return ["".join(part.value if isinstance(part, ast.Constant) else ANY for part in node.values)]
        if isinstance(node, ast.Starred):
            return self.patterns(tree, node.value, depth)
        inner = [(tree, each) for each in node.elts] if isinstance(node, ast.Tuple) else []
        if isinstance(node, ast.Name) and depth:
            inner = [(tree, each) for each in self.constant(tree, node.id)] if node.id.isupper() else self.arguments(tree, node)
        return [pattern for where, each in inner for pattern in self.patterns(where, each, depth - 1)]

    def read(self):
        """The names that the code reads, each with its place and with whether it must be a variable for users."""
        for file, tree in self.trees.items():
            for node in ast.walk(tree):
                for prefix, name, public in reads(node):
                    yield from ((f"{file}:{node.lineno}", prefix + pattern, public) for pattern in self.patterns(tree, name))


def reads(node):
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.args:
        method, first = node.func.attr, node.args[0]
        if method in ("result", "text", "value", "variable") or ast.unparse(node.func).endswith(".raw.get"):
            yield "", first, method == "value"
        elif method == "options" and isinstance(first, ast.Constant):
            yield from ((f"{first.value}_", name, True) for name in node.args[1:])
    elif isinstance(node, ast.Subscript) and getattr(node.value, "attr", "") == "raw":
        yield "", node.slice, False
    elif isinstance(node, ast.Compare) and getattr(node.comparators[0], "attr", "") == "raw":
        yield "", node.left, False


def unknown(source):
    public = {*VARIABLES, *role_variables()}
    return [
        f"{place}: {pattern}"
        for place, pattern, is_public in source.read()
        if not pattern.startswith(OF_ANSIBLE)
        and not any(re.fullmatch(pattern, name) for name in (public if is_public else public | set_by_yaml() | WITHOUT_YAML))
    ]


def test_each_name_that_python_reads_is_set_by_a_role_or_has_a_spec():
    files = [*CHECKOUT.glob("plugins/plugin_utils/**/*.py"), *CHECKOUT.glob("plugins/action/*.py")]
    texts = {str(path.relative_to(CHECKOUT)): path.read_text() for path in files}
    source = Source({name: text for name, text in texts.items() if re.search(r"\b(Run|Variables|Site|current_run)\b", text)})
    assert len({pattern for _place, pattern, _public in source.read()}) > 42
    assert unknown(source) == []


@pytest.mark.parametrize(
    "code",
    [
        "run.result('firewall_resutl')",
        "NAME = 'firewall_resutl'\nrun.result(NAME)",
        "run.result(f'{kind}_resutl')",
        "def of(run, name):\n    run.result(name)\nof(run, 'firewall_resutl')",
        "run.own.raw.get('firewall_resutl')",
        "'firewall_resutl' in run.own.raw",
        "run.own.options('firewall', 'peers', 'resutl')",
    ],
)
def test_a_misspelled_name_is_found(code):
    (found,) = unknown(Source({"file.py": code}))
    assert found.endswith("_resutl")
    assert unknown(Source({"file.py": code.replace("'resutl'", "'role'").replace("resutl", "result")})) == []


def test_each_typed_variable_has_a_spec():
    assert {*Variables.__annotations__, *OF_INVENTORY, *OF_INVENTORY.values()} - {*VARIABLES, *role_variables()} == set()


@pytest.mark.parametrize("table", [DECISIONS, TASKS], ids=["decisions", "phases"])
def test_the_tasks_ask_for_exactly_the_functions_of_python(table):
    asked = values_of("_phase") if table is TASKS else [options["what"] for options in values_of("meshwork.swarm._decide")]
    patterns = {re.sub(r"\{\{.*?\}\}", lambda _found: ANY, value) for value in asked}
    assert [pattern for pattern in patterns if not any(re.fullmatch(pattern, name) for name in table)] == []
    # a task that takes the whole name from a variable does not show which one it uses
    values = [*values_of("vars"), *map(load, CHECKOUT.glob("roles/*/vars/*.yml"))] if ANY in patterns else []
    words = {word for table in values for value in table.values() for word in re.findall(ANY, str(value))}
    assert [name for name in table if name not in words and not any(re.fullmatch(each, name) for each in patterns - {ANY})] == []


def test_the_decisions_before_the_plan_exist():
    assert set(BEFORE_PLAN) <= DECISIONS.keys()
