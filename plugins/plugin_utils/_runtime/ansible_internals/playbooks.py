# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays, tasks and includes of the playbooks of a run. Ansible has no public interface for them."""

from __future__ import annotations

from typing import Any

from .changes import expect_members, needed_to

reads_playbooks = needed_to("find the calls of its roles in the playbooks")


@reads_playbooks
def playbook_path(name: str) -> str:
    """Return the file of a playbook on the command line. No public function finds that of a collection."""
    from ansible.utils.collection_loader._collection_finder import _get_collection_playbook_path

    found = _get_collection_playbook_path(name)
    return str(found[1]) if found else name


@reads_playbooks
def load_plays(path: str, task: Any) -> list[Any]:
    """Return a new copy of the plays in a file, for the run of a task. Raises AnsibleError."""
    from ansible.playbook import Playbook

    return list(Playbook.load(path, variable_manager=task.get_variable_manager(), loader=task.get_loader()).get_plays())


@reads_playbooks
def imported_folder(play: Any) -> str:
    """Return the folder of an imported play, else "". `playbook_dir` exists only while it runs."""
    return str(play._included_path or "")


@reads_playbooks
def role_of(task: Any) -> tuple[str, str]:
    """Return the name and the entry point of the role of a task. No variable has the entry point."""
    if not task._role:
        return "", ""
    return task._role.get_name(), task._role._from_files.get("tasks", "main").removesuffix(".yml")


@reads_playbooks
def kind_of(node: Any) -> str:
    """Return what a part of a play is: "block", "include_role", "include_tasks" or "task"."""
    from ansible.playbook.block import Block
    from ansible.playbook.role_include import IncludeRole
    from ansible.playbook.task_include import TaskInclude

    if isinstance(node, Block):
        return "block"
    if isinstance(node, IncludeRole):
        return "include_role"
    return "include_tasks" if isinstance(node, TaskInclude) else "task"


@reads_playbooks
def role_blocks(include: Any, templar: Any, **tools: Any) -> list[Any]:
    """Return the blocks and handlers of an include_role. Ansible renders its name only when the task runs."""
    include._role_name = templar.template(include._role_name)
    blocks, handlers = include.get_block_list(**tools)
    return [*blocks, *handlers]


@reads_playbooks
def included_blocks(include: Any, tasks: Any, **tools: Any) -> Any:
    """Return the blocks for the `tasks` of an include_tasks. Ansible loads them only in its strategy."""
    from ansible.playbook.helpers import load_list_of_blocks

    return load_list_of_blocks(tasks, parent_block=include.build_parent_block(), role=include._role, **tools)


@reads_playbooks
def probe_playbooks() -> None:
    """Check what each run reads. Only `exclusive` loads the playbooks, and it stops before it removes anything."""
    from ansible.playbook.role import Role
    from ansible.playbook.task import Task

    playbook_path("site.yml")
    expect_members(Task(), "_role", "get_first_parent_include")
    expect_members(Role(), "_from_files")
