# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed task shows the reason first."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader

Play = Callable[..., tuple[list[str], str]]
ROLES = Path(__file__).resolve().parents[3] / "roles"


def tasks(found: list[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    """The tasks of a file, including those in blocks."""
    for task in found:
        yield task
        for part in ("block", "rescue", "always"):
            yield from tasks(task.get(part) or [])


def test_no_condition_hides_the_error_of_a_module() -> None:
    """Ansible's headline is "A 'failed_when' expression evaluated to 'True'", for any error of the module."""
    hiding = [
        f"{file.relative_to(ROLES)}: {task['name']}"
        for file in sorted(ROLES.glob("*/tasks/*.yml"))
        for task in tasks(DataLoader().load_from_file(str(file)) or [])
        if task.get("failed_when") and "ansible.builtin.command" not in task
    ]
    assert hiding == []


def test_no_task_ignores_errors() -> None:
    """Ansible prints an ignored error as a failure, and continues without a message that explains it."""
    ignoring = [
        f"{file.relative_to(ROLES)}: {task['name']}"
        for file in sorted(ROLES.glob("*/tasks/*.yml"))
        for task in tasks(DataLoader().load_from_file(str(file)) or [])
        if task.get("ignore_errors")
    ]
    assert ignoring == []


@pytest.mark.parametrize(("missing", "reported"), [([], 1), (["ipset"], 0)])
def test_the_error_of_the_firewall_module_is_shown(play: Play, missing: list[str], reported: int) -> None:
    """If packages are missing, the role installs them and does not fail."""
    rules = [{"ansible.builtin.import_tasks": str(ROLES / "firewall" / "tasks" / "rules.yml")}]
    _done, output = play(rules, {"missing_packages": missing}, {"one": {"live_manager_info": {"membership": {}}}}, failing=("firewall",))
    assert f"failed={reported}" in output, output
    assert output.count("no room") == 2 * reported
