# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How an action plugin runs a module, and what the logs get of it."""

import inspect
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from types import SimpleNamespace
from typing import Any

from ansible import constants
from ansible.module_utils import basic
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from .changes import expect, expect_members, needed_to

ACTION_METHODS = (
    "_execute_module",
    "_fixup_perms2",
    "_low_level_execute_command",
    "_make_tmp_path",
    "_remove_tmp_path",
    "_transfer_data",
    "_transfer_file",
)
"""ActionBase has them for its subclasses, so any file can call them."""
MODULE_HOOKS = ("_load_params", "_log_invocation")
"""Our subclass of AnsibleModule overrides them. The hosts get that class from the controller, so one probe serves all."""
SSH_PRINTS_RESULTS = 3
"""From this verbosity on, on the screen or in the log file."""
keeps_lock = needed_to("keep the lock of the swarm")


@contextmanager
def modules_run_by(action: Any, replacement: Callable[..., Any]) -> Iterator[None]:
    """Replace `_execute_module` of an action plugin. Ansible has no hook around the run of a module."""
    execute = action._execute_module
    action._execute_module = replacement
    try:
        yield
    finally:
        action._execute_module = execute


@contextmanager
def without_log(action: Any) -> Iterator[None]:
    """Keep the options of a module, which contain secrets, out of each log at any verbosity. The keyword would also hide the result."""
    with _no_log(action._task), without_connection_output(action):
        yield


def without_connection_output(action: Any) -> AbstractContextManager[None]:
    """Keep what a module returns out of the log of ssh. That also hides its errors, so it applies only where ssh would print the result."""
    if max(Display().verbosity, constants.LOG_VERBOSITY or 0) < SSH_PRINTS_RESULTS:
        return nullcontext()
    # the connection has its own copy of the play context
    return _no_log(action._connection._play_context)


@contextmanager
def _no_log(owner: Any) -> Iterator[None]:
    before, owner.no_log = owner.no_log, True
    try:
        yield
    finally:
        owner.no_log = before


@keeps_lock
def discard_output() -> None:
    """Let a fork of a worker print nothing. It must not write to the queue that it has inherited."""
    no_output: Any = SimpleNamespace(send_display=lambda *_arguments, **_options: None)
    Display().set_queue(no_output)


@keeps_lock
def probe_fork() -> None:
    """Check the queue of Display. A fork could not report its own failure."""
    inspect.signature(Display().set_queue).bind(None)


@needed_to("run its modules")
def probe_actions() -> None:
    """Check the methods of ActionBase."""
    expect_members(ActionBase, *ACTION_METHODS)
    signature = inspect.signature(ActionBase._execute_module)
    # a callback or a strategy can wrap this method, so only a call must fit
    signature.bind(None, "name", {}, task_vars={}, wrap_async=False)
    signature.bind(None, module_name="name", module_args={})


@needed_to("keep secrets out of the logs")
def probe_logs() -> None:
    """Check that AnsibleModule calls our hooks, and that a running task can still set no_log for its module."""
    expect_members(basic.AnsibleModule, *MODULE_HOOKS)
    used = basic.AnsibleModule.__init__.__code__.co_names
    for name in (*MODULE_HOOKS, "_name"):
        expect(name in used, f"AnsibleModule does not use {name}")
    action = _idle_action()
    options: dict[str, Any] = {}
    with without_log(action):
        action._update_module_args("probe", options, {})
    expect_members(action._connection._play_context, "no_log")
    expect(options.get("_ansible_no_log"), "a module does not get no_log")


def _idle_action() -> Any:
    """Return an action plugin that runs nothing."""
    from ansible.playbook.play_context import PlayContext
    from ansible.playbook.task import Task
    from ansible.plugins.action.normal import ActionModule
    from ansible.plugins.loader import connection_loader

    task, context = Task(), PlayContext()
    connection = connection_loader.get("local", context)
    return ActionModule(task=task, connection=connection, play_context=context, loader=None, templar=None)
