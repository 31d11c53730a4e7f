# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only the package `ansible_internals` uses private interfaces of ansible-core, and a test takes each of them away."""

import ast
import re
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals.module_runs import ACTION_METHODS, MODULE_HOOKS
from fakes import ansible_interfaces as interfaces

PLUGINS = Path(__file__).resolve().parents[3] / "plugins"
BOUNDARY = PLUGINS / "plugin_utils/_runtime/ansible_internals"
PUBLIC = (
    *("constants", "context", "errors", "module_utils", "release", "template", "utils.display.Display", "utils.path.unfrackpath"),
    *("plugins.action.ActionBase", "plugins.inventory", "plugins.lookup", "plugins.loader.inventory_loader"),
    *("inventory.data.InventoryData", "inventory.manager.InventoryManager", "parsing.dataloader", "vars.manager.VariableManager"),
    *("parsing.vault.AnsibleVaultError", "parsing.vault.EncryptedString", "parsing.vault.is_encrypted"),
)
"""What plugins and the users of the Python API import from the package `ansible`."""
OF_ACTIONS = (*ACTION_METHODS, "_task", "_templar", "_connection", "_shell")
OF_PYTHON = ("_replace", "_asdict", "_fields", "_make", "_exit", "_fix_co_filename")
OF_OUR_CLASSES = ("_plugin", "_strict")
ON_HOSTS = {"apply_module.py": MODULE_HOOKS, "apply_lock.py": ("_name",)}
"""The boundary is not on the hosts. It probes these members of AnsibleModule on the controller."""


def private_imports(node):
    if isinstance(node, ast.ImportFrom) and not node.level:
        names = [f"{node.module}.{alias.name}" for alias in node.names]
    else:
        names = [alias.name for alias in node.names] if isinstance(node, ast.Import) else []
    public = tuple(f"ansible.{name}." for name in PUBLIC)
    return [
        name for name in names if name.startswith("ansible.") and (re.search(r"\._[a-zA-Z]", name) or not f"{name}.".startswith(public))
    ]


def foreign_member(node):
    """Return the name of the member that a node takes from another object than `self`, else ""."""
    if isinstance(node, ast.Attribute) and getattr(node.value, "id", "") not in ("self", "cls"):
        return node.attr
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") in ("getattr", "hasattr", "setattr"):
        return str(getattr(node.args[1], "value", ""))
    return ""


def private_uses(source):
    found = set()
    for node in ast.walk(ast.parse(source)):
        found.update(private_imports(node))
        name = foreign_member(node)
        is_private = re.match("_[a-zA-Z]", name) and name not in (*OF_ACTIONS, *OF_PYTHON, *OF_OUR_CLASSES)
        if is_private and f"def {name}(" not in source:
            found.add(name)
        if (
            isinstance(node, ast.Attribute)
            and isinstance(node.ctx, ast.Store)
            and node.attr in (*ACTION_METHODS, "no_log", "load_from_file")
        ):
            found.add(node.attr)
        if isinstance(node, ast.Constant) and re.match(r"ansible(\.\w+)*\.(_|executor|playbook)", str(node.value)):
            found.add(node.value)
    return found


def test_no_file_outside_of_the_boundary_uses_a_private_interface():
    found = []
    for path in PLUGINS.rglob("*.py"):
        if path.parent != BOUNDARY:
            names = private_uses(path.read_text()).difference(ON_HOSTS.get(path.name, ()))
            found += [f"{path.relative_to(PLUGINS)}: {name}" for name in names]
    assert found == []


def test_each_private_name_inside_of_the_boundary_is_taken_away_by_a_test():
    used = {name.rpartition(".")[2] for path in BOUNDARY.glob("*.py") for name in private_uses(path.read_text())}
    # this public method is only replaced, which has its own test
    used.remove("load_from_file")
    assert used - set(re.findall(r"\w+", " ".join(interfaces.ALL))) == set()


@pytest.mark.parametrize(
    "source",
    [
        "from ansible.playbook import Playbook",
        "from ansible.module_utils._internal import _messages",
        "import ansible.executor.module_common",
        "import_module('ansible._internal._task')",
        "self._task._parent",
        "getattr(hostvars, '_inventory', None)",
        "action._execute_module = execute",
    ],
)
def test_the_rule_detects_a_private_use(source):
    assert len(private_uses(source)) == 1
