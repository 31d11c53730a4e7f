# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The automatic rollback of a change of the firewall, unless a new SSH connection confirms the change in time.

Before the change, systemd starts a script with the commands of the rollback. The script waits until the module has ended, for any reason,
and then for the confirmation. So a slow change does not use up the time. A shutdown ends the wait, since the host would boot with the new
rules. The files are in /run, so a hard reset keeps these.

Only one side can win: the script renames itself before it starts the rollback (rename(2)), and a confirmation removes it.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from .._base.core.commands import Action, Command, Commands, RemoveFile, WriteFile
from .._base.core.plan import Plan, Problem, Step
from .._base.core.work import Reconciliation
from .._base.old_formats.names import stored_names
from .._base.system.host import Host
from .rules.guard import LOCK
from .rules.model import Desired
from .rules.plan import Backend, Observed

FOLDER = "/run/meshwork-swarm"
SCRIPT = f"{FOLDER}/firewall-rollback.sh"
STARTED = f"{FOLDER}/firewall-rollback-started.sh"
"""The name of the script after the rollback has started."""
UNIT = "meshwork-swarm-firewall-rollback.service"
MAX_RUN_SECONDS = 600
"""The script waits no longer than this for the end of the module."""


def with_rollback(plan: Plan[Observed], rollback: Sequence[Action], seconds: int, process: int) -> Plan[Observed]:
    """Return the plan with a new first step, which schedules the `rollback` for `seconds` after the end of the `process`.

    A plan that changes nothing stays the same.
    """
    changes = [step for step in plan.steps if isinstance(step.call, Commands)]
    if not changes or not seconds:
        return plan
    description = f"schedule a rollback to the current rules {seconds} s after this run, unless a new SSH connection confirms the new ones"
    start = Command(("systemd-run", "--quiet", "--collect", "--property=KillMode=mixed", f"--unit={UNIT}", "/bin/sh", SCRIPT))
    write = WriteFile(SCRIPT, script(rollback, seconds, process))
    first = Step("rollback", UNIT, description, Commands((RemoveFile(STARTED), write, start)))
    index = plan.steps.index(changes[0])
    return replace(plan, steps=(*plan.steps[:index], first, *plan.steps[index:]))


def rollback_actions(plan: Plan[Observed], backend: Backend) -> list[Action]:
    """Return the actions from the state after the plan to the state before it: the steps of the backend in the other direction."""
    layers = [*plan.before.runtime.values(), *plan.before.permanent.values()]
    previous = Desired(
        present=any(not layer.empty for layer in layers),
        peers=dict.fromkeys(plan.before.runtime, ()),
        persistent=any(not layer.empty for layer in plan.before.permanent.values()),
    )
    return [action for step in backend.steps(previous, plan.after, plan.before) for action in step.call.actions]


def script(actions: Sequence[Action], seconds: int, process: int) -> str:
    """Return the actions as a script for sh. It continues after an error, to restore as much as possible."""
    only_at_shutdown = '[ "$(systemctl is-system-running)" = stopping ] || exit 0'
    pause_guard = f"[ -w {LOCK} ] && exec 9>{LOCK} && flock --shared --wait 30 9"
    lines = (
        "roll_back() {",
        f"trap '{only_at_shutdown}' TERM",
        f"mv {SCRIPT} {STARTED} || exit 0",
        pause_guard,
        *map(_shell, actions),
        "}",
        # The trap does the work itself, because a signal that comes just before `wait` does not end it.
        f"trap '{only_at_shutdown}; roll_back; exit $?' TERM",
        f"{{ timeout {MAX_RUN_SECONDS} tail --pid={process} -f /dev/null; sleep {seconds}; }} & wait",
        "roll_back",
    )
    return "".join(f"{line}\n" for line in lines)


def _shell(action: Action) -> str:
    if isinstance(action, Command):
        line = shlex.join(action.argv)
        return f"printf %s {shlex.quote(action.stdin)} | {line}" if action.stdin else line
    path = shlex.quote(action.path)
    if isinstance(action, WriteFile):
        return f'mkdir -p "$(dirname {path})" && printf %s {shlex.quote(action.text)} > {path}'
    return f"rm -f {path}" if isinstance(action, RemoveFile) else f"rmdir --ignore-fail-on-non-empty {path}"


def rollback_problems(host: Host, seconds: int) -> tuple[Problem, ...]:
    """Return why the rules cannot be changed now: a pending rollback would undo parts of any change, even of one without a rollback.

    `seconds` is the option confirm_within. A script whose unit has ended, for example because a user stopped it, is ignored.
    """
    if seconds and not host.exists("/run/systemd/system"):
        return (Problem("confirm_within", "the rollback needs systemd, which does not run on this host", "set confirm_within=0"),)
    for *files, unit in list(zip(*map(stored_names, (SCRIPT, STARTED, UNIT))))[1:]:
        if any(map(host.exists, files)) and host.run(Command(("systemctl", "is-active", unit))).status == 0:
            reason = "an earlier version scheduled a rollback of the rules"
            return (Problem("firewall", reason, f"wait until it has finished (`systemctl status {unit}`)"),)
    pending = host.exists(SCRIPT)
    if not (pending or host.exists(STARTED)) or host.run(Command(("systemctl", "is-active", UNIT))).status != 0:
        return ()
    if pending:
        fix = f"wait until the host has restored its previous rules. To keep the new ones, run `{CONFIRM_COMMAND}` there as root"
        return (Problem("firewall", "an earlier change of the rules is not confirmed yet", fix),)
    reason = "this host is restoring its previous rules, because no new SSH connection confirmed the last change"
    return (Problem("firewall", reason, f"wait until it has finished (`systemctl status {UNIT}`)"),)


# rm fails if the rollback has just started.
CONFIRM = Step("confirm", UNIT, "confirm the new rules and cancel the rollback", Commands((Command(("rm", SCRIPT)),)))
CONFIRM_COMMAND = f"rm {SCRIPT} && {{ systemctl stop {UNIT}; true; }}"
"""The same as a command for the shell: a new SSH connection runs it in a tenth of the time that a module needs."""


class Confirmation(Reconciliation[str]):
    """Confirms a change, so that its rules stay. The state is "pending", "started" (the rollback) or ""."""

    def __init__(self, host: Host) -> None:
        self._host = host

    def read(self) -> str:
        """Read the state from the name of the script."""
        if self._host.exists(SCRIPT):
            return "pending"
        return "started" if self._host.exists(STARTED) else ""

    def plan(self, found: str) -> Plan[str]:
        """Plan one step if a change is not confirmed yet. Report a problem if it is too late."""
        if found == "started":
            reason = "the last change was not confirmed in time, so this host restored its previous rules"
            return Plan(
                found, found, problems=(Problem("firewall", reason, "check that new SSH connections reach this host, and run again"),)
            )
        if not found:
            return Plan(found, found)
        return Plan(found, "", (CONFIRM,))

    def apply(self, step: Step) -> None:
        """Remove the script, then stop its unit. Raises CommandFailed."""
        self._host.do(step.call)
        # Without the script, the unit also ends automatically, perhaps before this command.
        self._host.run(Command(("systemctl", "stop", UNIT)))

    def show(self, state: str) -> dict[str, Any]:
        """Return the state of the rollback."""
        return {"rollback": state} if state else {}
