# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a failure can have skipped a call of our roles or modules. Such a call leaves no record of its entries."""

import os
from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._base.core.wording import list_names
from .ansible_internals import COLLECTION, failures, loaded_files
from .output import PLAYBOOKS

type Files = Mapping[str, Any]
"""The content of each file that Ansible has loaded, by its path."""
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
    fix = "Correct the failure, or move the call or the include out of this block"
    return f"a task has failed on {list_names(rescued)}, and a block with `rescue` in {path} can have skipped a call. {fix}"


def rescued_calls(files: Files) -> str:
    """Return the first file of the user that has a call inside of a block with `rescue`. Ansible does not record which block has failed."""
    ours = (PLAYBOOKS, PLAYBOOKS.parent / "roles")
    for path, content in files.items():
        if any(os.path.realpath(path).startswith(f"{folder}/") for folder in ours):
            continue
        if any(task.get("rescue") and _can_call(task.get("block"), (path,), files) for task in _tasks(content)):
            return path
    return ""


def _tasks(listed: Any) -> Iterator[Mapping[str, Any]]:
    """Yield the plays, blocks and tasks of a list, and all inside of them."""
    for task in listed if isinstance(listed, list) else ():
        if isinstance(task, Mapping):
            yield task
            for section in SECTIONS:
                yield from _tasks(task.get(section))


def _can_call(tasks: Any, paths: tuple[str, ...], files: Files) -> bool:
    """Return whether tasks have a call. They are in the last of the `paths`, which include each other. An unread file can have one."""
    for task in _tasks(tasks):
        for keyword, options in task.items():
            action = str(keyword).rpartition(".")[2]
            if action in WITH_ENTRIES or (action in ("action", "local_action") and COLLECTION in str(options)):
                return True
            if action in ("include_tasks", "import_tasks", "include_role", "import_role"):
                included = _included(action, options, paths[-1], files)
                if not included or any(_can_call(files[path], (*paths, path), files) for path in included if path not in paths):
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
