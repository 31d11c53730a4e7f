# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of playbooks have a spec, and the tables of variables in the documentation are those of the specs."""

import re

import jinja2
import pytest
import variable_tables
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import SPECS, playbook_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import role_variables
from variable_tables import CHECKOUT, IN_README, current, pages, playbooks_variables, role_specs

from .modules.test_modules import documented
from .test_shared_names import OF_ANSIBLE, set_by_yaml


def test_the_tables_are_current():
    old = [str(page.relative_to(CHECKOUT)) for page in pages() if current(page) != page.read_text()]
    assert old == [], "run: python tests/bin/variable_tables.py"


def test_each_role_with_variables_has_a_table():
    readmes = CHECKOUT.glob("roles/*/README.md")
    assert [path.parent.name for path in readmes if role_specs(path.parent.name) and not IN_README.search(path.read_text())] == []


def test_each_variable_of_the_inventory_has_a_description():
    assert playbook_variables("inventory").keys() == VARIABLES.keys(), "see playbooks/meta/inventory.yml"


def test_each_spec_belongs_to_a_playbook():
    assert [path.name for path in SPECS.iterdir() if not (SPECS.parent / path.name).exists()] == ["inventory.yml"]


def used_variables(text):
    """The variables in the templates of a playbook. Filters and tests of Ansible are unknown to Jinja, so the tree is not compiled."""
    trees = [jinja2.Environment(autoescape=True).parse(template) for template in re.findall(r"\{\{.*?\}\}", text, re.DOTALL)]
    called = {node.node.name for tree in trees for node in tree.find_all(jinja2.nodes.Call) if isinstance(node.node, jinja2.nodes.Name)}
    return {node.name for tree in trees for node in tree.find_all(jinja2.nodes.Name)} - called


def test_each_variable_that_a_playbook_uses_has_a_spec():
    paths = [*CHECKOUT.glob("playbooks/*.yml"), CHECKOUT / "roles/site/tasks/main.yml"]
    used = {name for path in paths for name in used_variables(path.read_text())}
    assert {"adopt_path", "site_plan_path", "from"} <= used
    known = {*VARIABLES, *role_variables(), *playbooks_variables(), *set_by_yaml(), "omit", "item", "hostvars", "role_path"}
    assert [name for name in used - known if not name.startswith(OF_ANSIBLE)] == []


def test_rotate_offers_the_choices_of_its_module():
    assert playbook_variables("rotate")["rotate_secrets"]["choices"] == documented("cluster")["rotate"]["choices"]


@pytest.mark.parametrize(
    ("name", "spec", "row"),
    [
        ("a", "{description: 'Use V(x|y) of P(b.c.d#role).', default: 0}", r"| `a` | `0` | Use `x\|y` of `b.c.d`. |"),
        ("a", "{description: [One., Two.], required: true, choices: ['', x]}", "| `a` | required | One. Two. Values: `x`. |"),
        ("a", "{description: Hosts. By default C(b.c). More., default: x}", "| `a` | `b.c`, else `x` | Hosts. More. |"),
        (
            "nodes_labels",
            "{description: Labels. By default C(swarm_labels)., default: {}}",
            "| `nodes_labels` | `swarm_labels` | Labels. |",
        ),
    ],
)
def test_a_row_has_the_default_and_the_description(name, spec, row):
    assert variable_tables.row(name, yaml.safe_load(spec), CHECKOUT / "README.md") == row + "\n"


@pytest.mark.parametrize(
    ("name", "spec", "short"),
    [
        ("a_wait_timeout", "{description: Seconds., default: 120}", "`a_wait_timeout` (120)"),
        ("a_wait_timeout", "{description: Seconds. Raise it for many tasks., default: 120}", ""),
        ("a_manager", "{description: The manager. By default a live one.}", "`a_manager`"),
        ("a_manager", "{description: The manager., required: true}", ""),
        ("services_configs", "{description: The configs.}", "`services_configs` for `swarm_configs`"),
        ("a_listen_addr", "{description: The address.}", "`a_listen_addr` for `swarm_listen_addr`"),
        ("a_path", "{description: A file.}", ""),
    ],
)
def test_a_common_variable_has_a_row_only_for_its_details(name, spec, short):
    assert variable_tables.common(name, yaml.safe_load(spec), CHECKOUT / "README.md") == short


def test_the_page_of_each_role_names_each_of_its_variables():
    readmes = CHECKOUT.glob("roles/*/README.md")
    assert [name for path in readmes for name in role_specs(path.parent.name) if f"`{name}`" not in path.read_text()] == []
