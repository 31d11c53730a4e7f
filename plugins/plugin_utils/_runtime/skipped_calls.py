# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which calls of our roles or modules the loaded files can have. One that a failure has skipped leaves no record of its entries."""

import os
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from ansible import context

from ...module_utils._base.core.wording import list_names
from .ansible_internals import COLLECTION, failures, loaded_files
from .command_plays import command_plays, has_own_plays, our_playbook
from .output import PLAYBOOKS

type Files = Mapping[str, Any]
"""The content of each file that Ansible has loaded, by its path."""
ROLES = PLAYBOOKS.parent / "roles"
SECTIONS = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")
WITH_ENTRIES = ("services", "networks")
"""The modules whose entries the role prune counts. With the keyword `collections`, they have these short names."""


def skipped_calls(loader: Any) -> str:
    """Return why a call can be missing, and the fix. Empty if no failure has skipped one."""
    failed, rescued = failures()
    if failed:
        return f"Ansible can have skipped a call after the failure of {list_names(failed)}. Correct it, and run again"
    path = rescued_calls(loaded_files(loader)) if rescued else ""
    if not path:
        return ""
    fix = "Correct the failure, or move the call, the include or the task `meta` out of this block"
    return f"a task has failed on {list_names(rescued)}, and a block with `rescue` in {path} can have skipped a call. {fix}"


def rescued_calls(files: Files) -> str:
    """Return the first file of the user with a block whose failure can skip a call. Ansible does not record which block has failed."""
    for path, content in _of_user(files).items():
        for task in (task for task in _tasks(content) if task.get("rescue")):
            if _can_have(_is_call, task.get("block"), (path,), files):
                return path
            if any(_can_have(_ends_work, task.get(section), (path,), files) for section in ("rescue", "always")):
                return path
    return ""


def can_call_prune(loader: Any) -> bool:
    """Return false if it is certain that the run lacks the role prune."""
    if not has_own_plays(loader):
        # unlike site, validate and a deploy stand for only a part of the user's runs
        return "site" not in map(our_playbook, command_plays(loader))
    # Ansible loads each playbook of the command line only after the one before has ended
    return len(context.CLIARGS["args"]) > 1 or leads_to_prune(loaded_files(loader))


def leads_to_prune(files: Files) -> bool:
    """Return whether Ansible has loaded the role prune, or has an include that can lead to it."""
    if any(os.path.realpath(path) == str(ROLES / "prune/tasks/main.yml") for path in files):
        return True
    for task in (task for content in _of_user(files).values() for task in _tasks(content)):
        for keyword, options in task.items():
            action = str(options if keyword in ("action", "local_action") else keyword)
            role = str(options.get("name")) if isinstance(options, Mapping) else ""
            is_other_role = role.startswith(COLLECTION) and role.removeprefix(COLLECTION).isidentifier() and role != f"{COLLECTION}prune"
            if "include_tasks" in action or ("include_role" in action and not is_other_role):
                return True
    return False


def _of_user(files: Files) -> Files:
    return {path: content for path, content in files.items() if not os.path.realpath(path).startswith((f"{PLAYBOOKS}/", f"{ROLES}/"))}


def _tasks(listed: Any) -> Iterator[Mapping[str, Any]]:
    """Yield the plays, blocks and tasks of a list, and all inside of them."""
    for task in listed if isinstance(listed, list) else ():
        if isinstance(task, Mapping):
            yield task
            for section in SECTIONS:
                yield from _tasks(task.get(section))


def _is_call(action: str, options: Any) -> bool:
    return action in WITH_ENTRIES or (action in ("action", "local_action") and COLLECTION in str(options))


def _ends_work(action: str, options: Any) -> bool:
    return action == "meta" and str(options).startswith("end_")


def _can_have(is_meant: Callable[[str, Any], bool], tasks: Any, paths: tuple[str, ...], files: Files) -> bool:
    """Return whether tasks have such an action. They are in the last of the `paths`, which include each other. An unread file can."""
    for task in _tasks(tasks):
        for keyword, options in task.items():
            action = str(keyword).rpartition(".")[2]
            if is_meant(action, options):
                return True
            if action in ("include_tasks", "import_tasks", "include_role", "import_role"):
                included = _included(action, options, paths[-1], files)
                if not included or any(_can_have(is_meant, files[path], (*paths, path), files) for path in included if path not in paths):
                    return True
    return False


def _included(action: str, options: Any, including: str, files: Files) -> list[str]:
    """Return the loaded files that an include means. None of them if it can lead to other tasks, too."""
    named = options if isinstance(options, Mapping) else {"file": options}
    if action.endswith("_tasks"):
        path = os.path.abspath(os.path.join(os.path.dirname(including), str(named.get("file"))))
        return [path] if path in files else []
    role = str(named.get("name"))
    meta = [content for path, content in files.items() if f"/{role}/meta/main" in path]
    if any(isinstance(content, Mapping) and content.get("dependencies") for content in meta):
        return []
    name = os.path.splitext(str(named.get("tasks_from", "main")))[0]
    return [path for path in files if os.path.splitext(path)[0].endswith(f"/{role}/tasks/{name}")]
