# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the extra variables, the tags and the limit of a playbook, before its first task."""

import itertools
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible import context
from ansible.inventory.manager import InventoryManager
from ansible.parsing.vault import is_encrypted
from ansible.vars.manager import VariableManager

from ...module_utils._base.core.errors import SwarmError
from .._inventory.extra_variables import LOOSE_WORDS, Command, Extra, MistypedVariable, find_mistyped, with_job_as_command_line
from .._inventory.ignored_limits import Scope, leaves_out_hosts
from .._inventory.playbooks import PLAYBOOKS, SPECS, Playbook, playbook_variables
from .._inventory.source import located
from .._inventory.template_names import referenced_names
from .._inventory.variables import VARIABLES
from .._model.variables import role_variables, variables_by_role
from .._runtime.ansible_internals import extra_variables, has_quotes, running_inventory, words_of
from .._runtime.command_plays import command_plays, our_playbook, runs_alone
from .._runtime.output import warn

TAGGED = ("doctor", "mend", "preflight", "verify")
"""The tasks of these playbooks have its name as their tag."""
QUOTE_TWICE = """Quote a command with arguments twice: -e "exec_command='PROGRAM ARGUMENT'"."""


def describe_command(name: str, extras: Sequence[Extra], scope: Scope) -> Command:
    """Return a run of a playbook, with the variables from the argument specs."""
    playbook = PLAYBOOKS[name]
    of_playbooks = {path.stem: playbook_variables(path.stem) for path in SPECS.glob("*.yml") if path.stem in PLAYBOOKS}
    own = [*of_playbooks.get(name, ()), *variables_by_role().get(playbook.role or name, ())]
    if playbook.deploys and name != "site":
        own += of_playbooks["site"]
    known = frozenset((*VARIABLES, *role_variables()))
    for variables in of_playbooks.values():
        known = known.union(variables)
    return Command(playbook, own, known, with_job_as_command_line(extras), scope)


def check_extra_variables(name: str, variables: Mapping[str, Any], loader: Any, hosts: Sequence[str]) -> None:
    """Warn about the variables that a playbook ignores. Raises SwarmError if it would change something that the user has not meant."""
    extras = _extras(loader)
    if not extras:
        return
    command = describe_command(name, extras, _scope(variables, hosts))
    if name == "exec":
        check_quotes_of_command(context.CLIARGS.get("extra_vars") or (), command.own)
    mistakes = [mistyped for mistyped in find_mistyped(command) if not _is_vault(mistyped.extra.file)]
    if not mistakes:
        return
    used = referenced_names([command_plays(loader), *inventory_values(variables, loader)])
    # the user's own tasks, and our other playbooks, can read any variable
    alone = runs_alone(loader)
    problems = []
    for mistyped in mistakes:
        is_users_own = mistyped.extra.name in used and not mistyped.extra.name.startswith("ansible_")
        if not is_users_own and _stops_the_run(command.playbook, mistyped, alone):
            problems.append(_message(name, mistyped))
        elif not is_users_own or mistyped.widens_run:
            warn(_message(name, mistyped))
    if problems:
        raise SwarmError("\n".join(problems))


def _stops_the_run(playbook: Playbook, mistyped: MistypedVariable, alone: bool) -> bool:
    if not (mistyped.certain and playbook.changes):
        return False
    reserved = mistyped.extra.name.startswith(playbook.reserved) and mistyped.extra.name not in role_variables()
    return alone or reserved or mistyped.widens_run


def check_selection(name: str, variables: Mapping[str, Any], loader: Any, hosts: Sequence[str]) -> None:
    """Raise SwarmError if Ansible would skip the whole playbook. Beside other plays, the tags and the limit can be meant for these."""
    problem = _left_out_by_limit(name, variables, loader, hosts) or _left_out_by_tags(name, loader)
    if problem and runs_alone(loader):
        raise SwarmError(problem)
    if problem:
        warn(problem)


def _left_out_by_limit(name: str, variables: Mapping[str, Any], loader: Any, hosts: Sequence[str]) -> str:
    limit = context.CLIARGS.get("subset")
    if not limit:
        return ""
    inventory = running_inventory() or InventoryManager(loader, variables["ansible_inventory_sources"])
    inventory.subset(limit)
    if inventory.get_hosts(list(hosts), ignore_restrictions=True):
        return ""
    return f"--limit {limit}: the playbook {name} has none of these hosts, so it skips its work. Add one, such as {hosts[0]}."


def _left_out_by_tags(name: str, loader: Any) -> str:
    """The plan of `site` judges its own tags. Those of an import inside of another import are not known."""
    imports = [play for play in command_plays(loader) if our_playbook(play) == name]
    chosen, skipped = context.CLIARGS.get("tags") or ("all",), context.CLIARGS.get("skip_tags") or ()
    if name in ("site", "validate") and "always" in skipped:
        return f"--skip-tags always skips all tasks of the playbook {name}. Run it without this tag."
    if name in ("site", "validate") or not imports:
        return ""
    for play in imports:
        given = play.get("tags") or []
        tags = set(given if isinstance(given, list) else map(str.strip, str(given).split(","))) | {name}.intersection(TAGGED)
        tags |= {"all", "tagged" if tags else "untagged"}
        if ("always" in tags or tags.intersection(chosen)) and tags.isdisjoint(skipped):
            return ""
    return f"The tags of this run select no task of the playbook {name}, so it skips its work. Run it without --tags and --skip-tags."


def chosen_hosts(name: str, value: Any, hosts: Sequence[str]) -> list[str]:
    """Return the hosts that a variable such as reboot_node names. Raises SwarmError, since an empty value must not mean all hosts."""
    given = value if isinstance(value, list) else str(value).split(",")
    chosen = [str(host).strip() for host in given]
    for host in chosen or [""]:
        if host not in hosts:
            raise SwarmError(f"{name}: '{host}' is not a host of the swarm. Use its name in the inventory, such as {hosts[-1]}.")
    return chosen


def check_node_in_inventory(name: str, variables: Mapping[str, Any], loader: Any, hosts: Sequence[str]) -> None:
    """Raise SwarmError if the inventory names some hosts in a variable such as reboot_node, which only counts with -e."""
    scope = _scope(variables, hosts)
    for values in inventory_values(variables, loader):
        if name in values and leaves_out_hosts(values[name], scope):
            raise SwarmError(f"{name}: the playbook does not read it from the inventory. Remove it there, and use -e {name}=HOST.")


def check_quotes_of_command(options: Sequence[str], own: Sequence[str]) -> None:
    """Raise SwarmError if Ansible has taken arguments of exec_command for further variables. `options` are those of -e."""
    for option in options:
        if option.startswith(("@", "{", "[")):
            continue
        words = words_of(option)
        for word, following in itertools.pairwise(words):
            name, _equals, value = word.partition("=")
            if name != "exec_command" or has_quotes(value):
                continue
            next_name = following.partition("=")[0]
            if next_name not in own and not next_name.startswith(("ansible_", "swarm_")):
                raise SwarmError(f"exec_command: Ansible ends its value at the first space. {QUOTE_TWICE}")


def _scope(variables: Mapping[str, Any], hosts: Sequence[str]) -> Scope:
    return Scope(hosts, variables["groups"], bool(context.CLIARGS.get("check")), context.CLIARGS.get("subset") or "")


def _message(playbook: str, mistyped: MistypedVariable) -> str:
    """Return the message about a variable. It lacks the value, which can be a secret."""
    if mistyped.extra.name == LOOSE_WORDS:
        return f"-e: Ansible ignores a word without `=`. {mistyped.fix}"
    return located(mistyped.extra.file, f"{mistyped.extra.name}: the playbook {playbook} has no such variable. {mistyped.fix}")


def _extras(loader: Any) -> list[Extra]:
    """Return the extra variables with their files. The loader still has the content of these."""
    values, files = extra_variables(), {}
    for option in context.CLIARGS.get("extra_vars") or ():
        if option.startswith("@"):
            content = loader.load_from_file(option[1:], trusted_as_template=True, unsafe=True)
            # a later -e can replace a text
            files.update({name: option[1:] for name, value in content.items() if not isinstance(value, str) or value == values[name]})
    return [Extra(str(name), value, files.get(name, "")) for name, value in values.items()]


def _is_vault(file: str) -> bool:
    return Path(file).is_file() and bool(is_encrypted(Path(file).read_bytes()))


def inventory_values(variables: Mapping[str, Any], loader: Any) -> list[Mapping[str, Any]]:
    """Return the variables of each host. The keyword `hosts` does not see them, so the inventory is read again."""
    inventory = InventoryManager(loader, variables["ansible_inventory_sources"])
    manager = VariableManager(loader, inventory)
    return [manager.get_vars(host=host) for host in inventory.hosts.values()]
