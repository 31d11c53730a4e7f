# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The uses of ansible-core's private interfaces. Each says why no public one does the job.

The members that ActionBase gives to each action plugin, such as `_task` and `_execute_module`, are
its documented interface despite their underscore, so other files use them, too.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from importlib import import_module
from typing import Any, NamedTuple

from ansible import constants
from ansible._internal._datatag._tags import Origin as OriginTag
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import AnsibleVaultError, VaultLib, VaultSecretsContext, is_encrypted, match_encrypt_secret
from ansible.playbook.helpers import load_list_of_blocks
from ansible.utils import display
from ansible.utils.vars import load_extra_vars

COLLECTION = "meshwork.swarm."
MESSAGES = "ansible.module_utils._internal._messages"
CHANGED_INTERFACE = (ImportError, AttributeError, TypeError)
"""A later ansible-core can lack a module, a name or an argument. The functions that only shorten the output then leave it as it is."""


class Origin(NamedTuple):
    """Where Ansible read a value. `-e` has no path, JSON has no line, and INI has no column. Lines and columns begin at 1."""

    path: str | None
    line: int | None
    column: int | None


def origin(value: Any) -> Origin | None:
    """Return the origin of a value. Booleans and None have none.

    Ansible shows origins in its own errors, but has no public function that returns one.
    """
    tag = OriginTag.get_tag(value)
    return None if tag is None else Origin(tag.path, tag.line_num, tag.col_num)


def decrypted(content: bytes) -> bytes:
    """Return the content of a file, decrypted with the Vault passwords of this run. Raises AnsibleError.

    Only the DataLoader of a plugin has the passwords in public, and a Templar does not give its loader away.
    """
    return bytes(VaultLib(_vault_secrets()).decrypt(content)) if is_encrypted(content) else content


def has_vault_password() -> bool:
    """Return whether this run has a Vault password."""
    return bool(_vault_secrets())


def encrypted(content: bytes) -> bytes:
    """Return the content as a Vault file, with the password of `vault_encrypt_identity`, else the first one. Raises AnsibleError."""
    identity, secret = match_encrypt_secret(_vault_secrets(), constants.config.get_config_value("DEFAULT_VAULT_ENCRYPT_IDENTITY"))
    return bytes(VaultLib().encrypt(content, secret, identity))


class Unresolved(NamedTuple):
    """A part of a template that has no value: an undefined name, a value of a locked vault, or another error."""

    template: Any
    undefined_name: str
    is_encrypted: bool
    is_rest: bool
    """Jinja has stopped at the part before, as at a condition."""


def with_replacements(templar: Any, replacement: Callable[[Unresolved], str | None]) -> Callable[[Any], Any]:
    """Return `templar.template` with a `replacement` for each part without a value. For None, the template fails as usual.

    The public Templar fails as a whole, so one password would hide a list of services. The module debug uses the same hook.
    """
    from ansible._internal._templating._jinja_common import TruncationMarker, UndefinedMarker, VaultExceptionMarker
    from ansible._internal._templating._marker_behaviors import MarkerBehavior

    class Replacing(MarkerBehavior):
        def handle_marker(self, value: Any) -> Any:
            source, name = value._marker_template_source, ""
            if isinstance(value, UndefinedMarker):
                name = str(value._undefined_name or "a value")
            is_locked = _is_vault_error(value._as_exception())
            if isinstance(value, VaultExceptionMarker):
                source, is_locked = value._marker_undecryptable_ciphertext, True
            unresolved = Unresolved(source, name, is_locked, isinstance(value, TruncationMarker))
            return replacement(unresolved) or value.trip()

    template: Callable[[Any], Any] = templar._engine.extend(marker_behavior=Replacing()).template
    return template


def _is_vault_error(error: BaseException | None) -> bool:
    """Return whether an error comes from an encrypted file. A lookup wraps it in its own errors."""
    if error is None:
        return False
    return isinstance(error, AnsibleVaultError) or _is_vault_error(error.__cause__)


def _vault_secrets() -> list[Any]:
    context = VaultSecretsContext.current(optional=True)
    return list(context.secrets) if context else []


def host_variables(task: Any, host: str, variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the variables that a task would have on another host, not yet templated. `variables` are those of the task on its own host.

    `hostvars` lacks the variables of the play, of roles and of the task. Without the lists of hosts, Ansible looks up all hosts each time.
    """
    manager, everyone = task.get_variable_manager(), variables["ansible_play_hosts_all"]
    found: Mapping[str, Any] = manager.get_vars(
        play=task.get_play(), host=manager._inventory.get_host(host), task=task, _hosts=variables["ansible_play_batch"], _hosts_all=everyone
    )
    # only the worker of a task adds this variable, with which lookups find the files of a role
    return {**found, "ansible_search_path": variables.get("ansible_search_path", [])}


def hosts_in_limit(task: Any) -> list[str]:
    """Return the hosts of the inventory that `--limit` allows. `ansible_limit` has only its pattern, which can name a file."""
    return [host.name for host in inventory_of(task).get_hosts("all", ignore_restrictions=True)]


class Call(NamedTuple):
    """Who has set the variables of a task.

    `given` has those of the task and of the user's roles that lead to it.
    `shared` has the defaults and vars of each other role that the play can see.
    """

    given: Mapping[str, Any] = {}
    shared: Sequence[Mapping[str, Any]] = ()


def call_of(task: Any) -> Call:
    """Return who has set the variables of a task. A plugin gets them only merged."""
    chain = task.get_dep_chain() or []
    given: dict[str, Any] = {}
    for role in chain:
        given.update({**role._default_vars, **role._role_vars, **role.vars, **role._role_params})
    callers = {role.get_name() for role in chain}
    shared = []
    for role in task.get_play().roles:
        name = role.get_name()
        if role.public and name not in callers and not name.startswith(COLLECTION):
            shared.append({**role._default_vars, **role._role_vars})
    return Call({**given, **task.get_vars()}, shared)


def inventory_of(node: Any) -> Any:
    """Return the inventory of a task or a play. A plugin gets only the names of its hosts."""
    return node.get_variable_manager()._inventory


def parsed_sources(manager: Any) -> list[str]:
    """Return the sources that a plugin of an InventoryManager has accepted."""
    return list(manager._inventory.processed_sources)


def loaded_variables(task: Any) -> list[Mapping[str, Any]]:
    """Return the variables of all hosts that Ansible has loaded so far. `hostvars` would load and merge them again for each host."""
    manager = task.get_variable_manager()
    inventory = manager._inventory
    found = [owner.vars for owner in (*inventory.hosts.values(), *inventory.groups.values())]
    found += [content for path, content in manager._loader._FILE_CACHE.items() if "/host_vars/" in path or "/group_vars/" in path]
    found += manager._vars_cache.values()
    # the results of tasks are large, and have no value that is known to be from the vault
    for facts in manager._nonpersistent_fact_cache.values():
        found.append({name: value for name, value in facts.items() if not (isinstance(value, Mapping) and "changed" in value)})
    return [variables for variables in found if isinstance(variables, Mapping)]


def playbook_path(name: str) -> str:
    """Return the file of a playbook on the command line. No public function finds that of a collection."""
    found = import_module("ansible.utils.collection_loader._collection_finder")._get_collection_playbook_path(name)
    return str(found[1]) if found else name


def imported_folder(play: Any) -> str:
    """Return the folder of an imported play, else "". `playbook_dir` exists only while it runs."""
    return str(play._included_path or "")


def role_of(task: Any) -> tuple[str, str]:
    """Return the name and the entry point of the role of a task. No variable has the entry point."""
    if not task._role:
        return "", ""
    return task._role.get_name(), task._role._from_files.get("tasks", "main").removesuffix(".yml")


def render_role_name(include: Any, templar: Any) -> None:
    """Render the name in an include_role. Ansible does so only when the task runs."""
    include._role_name = templar.template(include._role_name)


def included_blocks(include: Any, tasks: Any, **tools: Any) -> Any:
    """Return the blocks for the `tasks` of an include_tasks. Ansible loads them only in its strategy."""
    return load_list_of_blocks(tasks, parent_block=include.build_parent_block(), role=include._role, **tools)


def without_origin(task: Any) -> None:
    """Keep Ansible from printing the lines of its file below the message if this task fails. No setting turns them off."""
    with suppress(*CHANGED_INTERFACE):
        task._ds = None


def short_error(result: Mapping[str, Any], text: str) -> Any:
    """Return the `exception` with which the line [ERROR] of a failed result has this text, or None to keep the result as it is.

    Ansible would print `msg` there, and again in the result. No setting turns one of them off.
    """
    with suppress(*CHANGED_INTERFACE):
        messages = import_module(MESSAGES)
        error = result.get("exception")
        # an error with a traceback or a cause has more than `msg`, so it stays
        if isinstance(error, messages.ErrorSummary):
            error = error.event.formatted_traceback or error.event.chain
        if not error:
            return messages.ErrorSummary(event=messages.Event(msg=text))
    return None


def handles_failure(task: Any) -> bool:
    """Return whether the play can continue after a failure of the task. A task has no public reference to the blocks around it."""
    if task.ignore_errors or task.failed_when or task.until:
        return True
    try:
        return _has_rescue(task)
    except CHANGED_INTERFACE:
        return True


def _has_rescue(task: Any) -> bool:
    child, parent = task, task._parent
    while parent is not None:
        rescue = getattr(parent, "rescue", None)
        if rescue and child._uuid not in [member._uuid for member in rescue]:
            return True
        child, parent = parent, parent._parent
    return False


def task_warnings(result: Mapping[str, Any]) -> list[str]:
    """Return the warnings of the current task, with those of its filters and of its module. Only callbacks get them in public."""
    try:
        return _warning_texts([*_deferred_warnings(), *(result.get("warnings") or ())])
    except CHANGED_INTERFACE:
        # Ansible prints them with the result
        return []


def warning_text(warning: Any) -> str:
    """Return the text of one of the `warnings` in the result of a module. Empty if it is Ansible's own."""
    with suppress(*CHANGED_INTERFACE):
        return "".join(_warning_texts([warning]))
    return ""


def _deferred_warnings() -> list[Any]:
    # the class moved during 2.19
    deferred = getattr(display, "_DeferredWarningContext", None) or display._display_utils.DeferredWarningContext
    current = deferred.current(optional=True)
    return list(current.get_warnings()) if current else []


def _warning_texts(warnings: list[Any]) -> list[str]:
    summary = import_module(MESSAGES).WarningSummary
    texts = []
    for warning in warnings:
        if not isinstance(warning, summary):
            texts.append(str(warning))
        # those with further parts are Ansible's own
        elif not (warning.event.help_text or warning.event.formatted_source_context or warning.event.chain):
            texts.append(warning.event.msg)
    return texts


def extra_variables() -> Mapping[str, Any]:
    """Return the variables of `-e`, which Ansible read at its start. A plugin gets them only mixed with all others."""
    found: Mapping[str, Any] = load_extra_vars(DataLoader())
    return found


@contextmanager
def without_log(action: Any, hides_output: bool = True) -> Iterator[None]:
    """Keep the options of a module, which contain secrets, out of each log at any verbosity.

    The keyword no_log would also hide the result. The connection reads it from the play context. Unless this `hides_output`,
    the connection still shows its errors, and from -vvv on the result.
    """
    task, context = action._task, action._play_context
    before = (task.no_log, context.no_log)
    task.no_log = True
    context.no_log = context.no_log or hides_output
    try:
        yield
    finally:
        task.no_log, context.no_log = before
