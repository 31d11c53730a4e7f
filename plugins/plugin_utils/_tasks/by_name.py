# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the function that a task names in YAML. No two of them have the same name."""

import importlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .._model.tasks import Decision, LastLines, ModuleTask

CONTROLLER = Path(__file__).parents[1]
FILES = ("_roles/*/[a-z]*.py", "_playbooks/[a-z]*.py", "_*/*tasks.py", "_plan/phases.py")


def declared_tasks() -> Iterator[ModuleTask[Any] | Decision[Any] | LastLines]:
    """Yield each task, also from the files that only import it."""
    for path in sorted(path for pattern in FILES for path in CONTROLLER.glob(pattern)):
        name = ".".join(path.relative_to(CONTROLLER).with_suffix("").parts)
        module = importlib.import_module(f"..{name}", __package__)
        yield from (value for value in vars(module).values() if isinstance(value, (ModuleTask, Decision, LastLines)))


# Ansible imports this file before it forks, so no task imports the others again
_DECLARED = list(declared_tasks())
MODULE_TASKS = {task.function.__name__: task for task in _DECLARED if isinstance(task, ModuleTask)}
DECISIONS = {task.function.__name__: task for task in _DECLARED if isinstance(task, Decision)}
LAST_LINES = {task.function.__name__: task for task in _DECLARED if isinstance(task, LastLines)}
