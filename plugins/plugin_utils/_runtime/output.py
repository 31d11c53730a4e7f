# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prints the results, warnings and errors of our tasks, each once and with any setting of the callback."""

import contextvars
import functools
import json
import re
import shlex
import uuid
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext, suppress
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.utils.display import Display

from ...module_utils._base.core.table import Json
from .ansible_internals import (
    COLLECTION,
    UnsupportedAnsible,
    extra_variables,
    handles_failure,
    require_safeguards,
    short_error,
    task_warnings,
    without_origin,
)
from .known_secrets import censored_message, with_known_secrets
from .node_names import with_names

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
SITE_ROLE = f"{COLLECTION}site"
OMITTED, WARNINGS, WITHOUT_HOSTS = "omitted", "warnings", "without-hosts"
FAULTS = "faults"
"""What is wrong although all steps are applied. The result of a task has them under this name, too."""
HAS_FAULTS = "__has_faults"
"""The fact by which the last task of a role knows that there are some."""
NOTES = "notes"
"""What a phase says about its host. The result of its task has them under this name, too."""
REPORTING_ROLES = (
    *("cluster", "containers", "engine", "firewall", "host", "ingress"),
    *("networks", "nodes", "prune", "readdress", "services", "stacks", "volume_backups"),
)
"""These roles do all their work, and their last task fails for the faults. In the others, the task with the fault fails."""
FOLLOWING = "following"
GROUP_VARIABLES = ("swarm_group", "swarm_managers_group", "swarm_workers_group")
"""The commands that the routes of the edge need after this run."""
UNCHECKED = "unchecked"
"""The updated services that stay after a failed release."""
UNREAD_HEALTH = "health"
"""The containers of a failed release whose health check or closed ports only another node can show, each as JSON."""
SILENT_PORTS = "_silent_ports"
"""The lines about published ports that do not answer. The result of a task has them under this name, too."""
DEFAULT_CALLBACK = ("default", "ansible.builtin.default")
type ActionRun = Callable[..., Json]
BUILD_LISTS = ("stacks", "_host_plan", "_site_plan")
"""These build the lists of other modules, so their user does not have the positions either."""


def readable(run_action: ActionRun) -> ActionRun:
    """Decorate the method `run` of an action plugin, to shorten its output. The tasks of users keep the usual output of Ansible."""

    @functools.wraps(run_action)
    def run(action: Any, tmp: str | None = None, task_vars: Json | None = None) -> Json:
        is_for_user = not is_ours(task_vars or {})
        has_lists = is_for_user and action._task.action.rpartition(".")[2] not in BUILD_LISTS
        with with_known_secrets(action, task_vars or {}, is_for_user):
            with nullcontext() if has_lists else with_names(action, of_nodes=not (is_for_user or action._task.no_log)):
                result = _with_censored_error(_judge_faults(action._task, run_action(action, tmp, task_vars), task_vars or {}))
            if action._task.no_log:
                return result
            _report_silent_ports(result.pop(SILENT_PORTS, ()), task_vars or {})
        if is_for_user:
            return result
        for warning in task_warnings(result):
            warn(warning)
        if not result.get("failed"):
            return result
        without_origin(action._task)
        return _printed_once(action._task, result, task_vars or {})

    return _with_safeguards(run)


def _judge_faults(task: Any, result: Json, variables: Json) -> Json:
    """Keep the faults of a task for the last task of our playbook or role. Without one, this task fails."""
    faults = [censored_message(fault) for fault in result.get(FAULTS, ())]
    if not faults or result.get("failed"):
        return result
    if not (in_our_playbook(variables) or any(role in REPORTING_ROLES for role in our_roles(variables)[-1:])):
        return {**result, FAULTS: faults, "failed": True, "msg": "\n".join(faults)}
    # the plan has the same text after the names of its hosts
    known = recall(FAULTS)
    host = "" if task.run_once else f"{task.delegate_to or variables['inventory_hostname']}: "
    remember(FAULTS, [host + fault for fault in faults if not any(line.endswith(fault) for line in known)])
    return {**result, FAULTS: faults, "ansible_facts": {**result.get("ansible_facts", {}), HAS_FAULTS: True}}


def has_later_report(variables: Json) -> bool:
    """Return whether the role of a task is a part of a playbook or a role of ours that reports the faults at its own end."""
    roles = our_roles(variables)
    return bool(roles) and (in_our_playbook(variables) or (len(roles) > 1 and roles[-1] in REPORTING_ROLES))


def _report_silent_ports(lines: Sequence[str], variables: Json) -> None:
    """Keep the ports that do not answer for the last lines of our playbook. The play of a user has none."""
    if not in_our_playbook(variables):
        for line in lines:
            warn(line)
    elif lines:
        remember(SILENT_PORTS, map(censored_message, lines))


def _with_safeguards(run_action: ActionRun) -> ActionRun:
    """Let a task fail with one message if a safeguard cannot work with this ansible-core."""

    @functools.wraps(run_action)
    def run(action: Any, tmp: str | None = None, task_vars: Json | None = None) -> Json:
        try:
            require_safeguards()
            return run_action(action, tmp, task_vars)
        except UnsupportedAnsible as error:
            without_origin(action._task)
            return _printed_once(action._task, {"failed": True, "msg": str(error)}, task_vars or {})

    return run


def _with_censored_error(result: Json) -> Json:
    if result.get("failed") and isinstance(result.get("msg"), str):
        return {**result, "msg": censored_message(result["msg"])}
    return result


def _printed_once(task: Any, result: Json, variables: Json) -> Json:
    """Return a failure whose message Ansible prints either in its line [ERROR] or in the result."""
    message = result.get("msg")
    in_result = _callback_shows(message)
    if not in_result and not isinstance(message, str):
        return result
    # the line [ERROR] points nowhere, since the details can be above it or below it
    error = short_error(result, "" if in_result else str(message))
    if error is None:
        return result
    result = {**result, "exception": error}
    if in_result:
        return result
    # a task, a user's play or another callback can need the message in the result
    if in_our_playbook(variables) and constants.DEFAULT_STDOUT_CALLBACK in DEFAULT_CALLBACK and not handles_failure(task):
        result["msg"] = "See above."
    return result


def warn(warning: str) -> None:
    """Print a warning now. Ansible prints the same text only once.

    In the context of a task, Ansible keeps a warning for the result, and `display_ok_hosts = false` hides both.
    """
    warning = censored_message(warning)
    contextvars.Context().run(Display().warning, warning)
    count_warnings([warning])


def count_warnings(warnings: Iterable[str], without_hosts: Iterable[str] = ()) -> None:
    """Record printed warnings for the result. A module repeats those of a plan `without_hosts`."""
    remember(WARNINGS, warnings)
    remember(WITHOUT_HOSTS, map(censored_message, without_hosts))


def leave_out(omitted: Sequence[str]) -> None:
    """Warn about work that the run does not do. The result repeats it."""
    for text in omitted:
        warn(text)
    remember(OMITTED, omitted)


def keep_notes(host: str, result: Json) -> None:
    """Keep the notes of a host for the last task of our playbook or role, which knows those of all hosts."""
    if not result.get(NOTES):
        return
    remember(NOTES, (json.dumps([host, note]) for note in result[NOTES]))
    if result.get("failed"):
        # a role does not reach its last task then
        show_notes()


def show_notes() -> None:
    """Print each kept note once, with its hosts."""
    hosts: dict[str, set[str]] = {}
    for host, note in map(json.loads, take(NOTES)):
        hosts.setdefault(note, set()).add(host)
    for note, names in hosts.items():
        Display().display(f"{', '.join(sorted(names))}: {note}")


def show_result(done: Sequence[str], omitted: Sequence[str] = (), following: Sequence[str] = ()) -> None:
    """Print the last lines of a playbook: what it did, what it left out, and the next commands."""
    show_notes()
    left_out = list(dict.fromkeys([*take(OMITTED), *omitted]))
    take(WITHOUT_HOSTS)
    count = len(set(take(WARNINGS)).difference(left_out))
    warnings = [f"{count}, see above."] if count else []
    parts = (
        ("Result", done, None),
        ("Left out", left_out, "yellow"),
        ("Warnings", warnings, "yellow"),
        ("Ports", take(SILENT_PORTS), "red"),
        ("Next", [_with_command(text) for text in dict.fromkeys([*take(FOLLOWING), *following])], "cyan"),
    )
    for title, lines, color in parts:
        if lines:
            indent = "\n" + " " * len(f"{title}: ")
            Display().display(f"{title}: {indent.join(lines)}", color=color)


def _with_command(text: str) -> str:
    """Complete each `ansible-playbook` in a text, so that it acts on the same swarm as this run."""
    words = ["ansible-playbook"]
    sources = list(context.CLIARGS.get("inventory") or ())
    if sources != list(constants.DEFAULT_HOST_LIST):
        for source in sources:
            words += ["-i", source.removeprefix(f"{Path.cwd()}/")]
    for file in context.CLIARGS.get("vault_password_files") or ():
        words += ["--vault-password-file", file.removeprefix(f"{Path.cwd()}/")]
    for option, flag in (("ask_vault_pass", "-J"), ("become_ask_pass", "-K")):
        if context.CLIARGS.get(option):
            words.append(flag)
    for name, value in extra_variables().items():
        if name in GROUP_VARIABLES:
            words += ["-e", f"{name}={value}"]
    return re.sub(r"ansible-playbook(?= [^-])", lambda _found: shlex.join(words), text)


def is_ours(variables: Json) -> bool:
    """Return whether a task belongs to a playbook or a role of this collection."""
    return in_our_playbook(variables) or variables.get("ansible_collection_name") == "meshwork.swarm"


def our_roles(variables: Mapping[str, Any]) -> list[str]:
    """Return the role of a task and those that have included it, if they are of this collection. The role site counts as a playbook."""
    return [role.removeprefix(COLLECTION) for role in _roles(variables) if role.startswith(COLLECTION) and role != SITE_ROLE]


def _roles(variables: Mapping[str, Any]) -> list[str]:
    return [variables.get("ansible_role_name", ""), *variables.get("ansible_parent_role_names", ())]


def in_our_playbook(variables: Mapping[str, Any]) -> bool:
    """Return whether a task is part of a run that we lead to its end: one of our playbooks, also an imported one, or the role site."""
    return SITE_ROLE in _roles(variables) or _is_our_play(variables)


def in_site_of_user(variables: Mapping[str, Any]) -> bool:
    """Return whether a task is part of the role site in a play of the user."""
    return SITE_ROLE in _roles(variables) and not _is_our_play(variables)


def _is_our_play(variables: Mapping[str, Any]) -> bool:
    return Path(variables.get("playbook_dir", "/")).resolve() == PLAYBOOKS


def _callback_shows(message: Any) -> bool:
    """Return whether the message is easy to read in the result of its task. JSON escapes line breaks and quotes."""
    if not message:
        return False
    with suppress(AnsibleError):
        if constants.config.get_config_value("result_format", plugin_type="callback", plugin_name="default") == "yaml":
            return True
    return isinstance(message, str) and not set(message).intersection('\n"\\')


def _texts_file(kind: str) -> Path:
    """Return the file with the texts of one kind, since tasks share no memory. Ansible deletes its folder at the end of the run."""
    return Path(constants.DEFAULT_LOCAL_TMP, f"meshwork-{kind}")


def remember(kind: str, texts: Iterable[str]) -> None:
    """Keep texts for a later task, outside of the results that Ansible prints."""
    with _texts_file(kind).open("a", encoding="utf-8") as file:
        file.write("".join(f"{json.dumps(text)}\n" for text in texts))


def take(kind: str) -> list[str]:
    """Return the texts that `remember` kept, and forget them."""
    # of the tasks that several hosts run at once, only one gets them
    taken = f"{kind}-taken-{uuid.uuid4()}"
    with suppress(FileNotFoundError):
        _texts_file(kind).rename(_texts_file(taken))
    return recall(taken)


def recall(kind: str) -> list[str]:
    """Return the texts that `remember` kept."""
    # the task of another host can take them at any moment
    with suppress(FileNotFoundError):
        return [json.loads(line) for line in _texts_file(kind).read_text(encoding="utf-8").splitlines()]
    return []


def is_printed(warning: str) -> bool:
    """Return whether this playbook has shown a warning, alone or in its plan.

    Ansible prints each of its warnings once, but does not know those in the table of a plan.
    """
    return censored_message(warning) in (*recall(WARNINGS), *recall(WITHOUT_HOSTS))


def warn_once(warnings: Iterable[str]) -> None:
    """Add the warnings that are new to the current task, without their secrets."""
    for warning in warnings:
        if not is_printed(warning):
            Display().warning(censored_message(warning))
