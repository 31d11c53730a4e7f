# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the variables that the user's templates and conditions read."""

from collections.abc import Iterator
from typing import Any

from jinja2 import Environment, TemplateSyntaxError, meta, nodes

BY_NAME = frozenset(("vars", "hostvars", "ansible.builtin.vars"))
"""With these, a template reads a variable whose name is a text or an attribute."""


def referenced_names(value: Any) -> set[str]:
    """Return the variables that the templates and the conditions in a value use."""
    names: set[str] = set()
    for template in set(templates_of(value)):
        names.update(_variables_of(str(template)))
    return names


def templates_of(value: Any) -> Iterator[str]:
    """Yield the templates and the conditions in a value."""
    waiting, seen = [value], set()
    while waiting:
        value = waiting.pop()
        # the hosts of a group share its values
        if id(value) in seen:
            continue
        seen.add(id(value))
        # any other mapping is `hostvars`, which evaluates its values
        if isinstance(value, dict):
            waiting += value.values()
            yield from _conditions(value.get("when", []))
        elif isinstance(value, list):
            waiting += value
        elif isinstance(value, str) and ("{{" in value or "{%" in value):
            yield value


def _conditions(when: Any) -> list[str]:
    """Return the conditions of a task as templates."""
    conditions = when if isinstance(when, list) else [when]
    return [f"{{{{ {condition} }}}}" for condition in conditions]


def _variables_of(template: str) -> set[str]:
    environment = Environment(extensions=["jinja2.ext.do", "jinja2.ext.loopcontrols"])
    try:
        tree = environment.parse(template)
        # Jinja refuses a template with a filter or a test that it does not know, such as those of Ansible.
        environment.filters = dict.fromkeys((node.name for node in tree.find_all(nodes.Filter)), _unused)
        environment.tests = dict.fromkeys((node.name for node in tree.find_all(nodes.Test)), _unused)
        names = meta.find_undeclared_variables(tree)
    except TemplateSyntaxError:
        # such as Docker's own {{.Task.Slot}}
        return set()
    texts = {node.value for node in tree.find_all(nodes.Const) if isinstance(node.value, str)}
    if BY_NAME.isdisjoint(names | texts):
        return names
    attributes = {node.attr for node in tree.find_all(nodes.Getattr)}
    return names | texts | attributes


def _unused(*arguments: Any, **options: Any) -> None:
    """Stand in for each filter and test, since no template is rendered."""
