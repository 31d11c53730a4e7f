# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the playbook exec: the words of the command, its task, and the line for a shell. Each can raise SwarmError."""

import re
import shlex
from collections.abc import Mapping
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.tasks import decision
from .._model.variables import Variables
from .._results.operations import EXEC_AS_ROOT, EXEC_AS_USER

EXAMPLE = """-e "exec_command='ls -l /data'\""""
_QUOTED = re.compile(r"""\\.|'[^']*'|"(?:\\.|[^"\\])*\"""", re.DOTALL)
_OPERATOR = re.compile(r"[|;<>]|&&|(?<!\S)&(?!\S)")
SSH_OPTIONS = ("host", "port", "remote_user", "private_key_file", "ssh_common_args", "ssh_extra_args")
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")


def command_words(command: Any) -> list[str]:
    """Return the program and its arguments. No message repeats them, since they can have a password."""
    if isinstance(command, str):
        try:
            words = shlex.split(command)
        except ValueError:
            raise SwarmError(f"exec_command: a quote is not closed. Write it as in {EXAMPLE}.") from None
        if operator := _OPERATOR.search(_QUOTED.sub("x", command)):
            raise SwarmError(f'exec_command: no shell runs it, so {operator[0]} would be text. Put it in quotes, or use sh -c "COMMAND".')
    elif isinstance(command, list) and all(isinstance(word, str) for word in command):
        words = command
    else:
        raise SwarmError("exec_command must be a text or a list of texts. Put numbers, true and false in quotes, since YAML changes them.")
    if not words:
        raise SwarmError(f"exec_command is empty. Write it as in {EXAMPLE}, or omit it to get the line for a shell.")
    return words


def timeout(own: Variables) -> int:
    """Return how many seconds the command can take."""
    text = own.text("exec_timeout") or "300"
    if not (text.isdecimal() and int(text)):
        raise SwarmError(f"exec_timeout: {text} is not valid. Use a number of seconds, such as 3600.")
    return int(text)


@decision()
def choose_exec_task(run: Run) -> Json:
    """Return the task for the command, from what the hosts have reported."""
    reports = {}
    for host in run.active:
        report = run.site[host].result(EXEC_AS_USER)
        reports[host] = run.site[host].result(EXEC_AS_ROOT) if report.get("denied") else report
    return choose(run.own.text("exec_service"), run.own.text("exec_node"), reports)


def choose(service: str, node: str, reports: Mapping[str, Mapping[str, Any]]) -> Json:
    """Return the first task of the service in the order of the hosts. One that is not healthy comes last."""
    if node and node not in reports:
        raise SwarmError(f"exec_node: {node} is no host of this run. Use one of {', '.join(reports)}.")
    tasks, unread = [], []
    for host in [node] if node else reports:
        report = reports[host]
        if "tasks" not in report:
            unread.append(f"{host} was not searched: {report.get('error') or 'its user is not in the group docker.'}")
            continue
        tasks += [{**task, "host": host, "become": report["become"]} for task in report["tasks"]]
    suitable = [task for task in tasks if task["service"] == service]
    if suitable:
        return {"task": min(suitable, key=lambda task: not task["is_ready"]), "warnings": unread}
    running = ", ".join(sorted({task["service"] for task in tasks}))
    problem = f"exec_service: no task of {service} runs on {node or 'these hosts'}." if service else "exec_service is required."
    fix = f"Use one of {running}." if running else "Run the playbook doctor to see why no service runs there."
    raise SwarmError("\n".join([f"{problem} {fix}", *unread]))


def shell_line(task: Mapping[str, Any], user: str, ssh: Mapping[str, Any]) -> str:
    """Return the command for a shell in the task. `ssh` has the options of Ansible's connection to its host."""
    remote = ["sudo"] if task["become"] else []
    remote += ["docker", "exec", "-it"]
    if user:
        remote.append(f"--user={user}")
    remote += [task["container"], "sh"]
    return ssh_line(task["host"], ssh, shlex.join(remote))


def ssh_line(host: str, ssh: Mapping[str, Any], command: str) -> str:
    """Return the line that runs a command on a host, in a terminal."""
    words = ["ssh", "-t"]
    for flag, option in (("-p", "port"), ("-i", "private_key_file"), ("-l", "remote_user")):
        if ssh.get(option):
            words += [flag, str(ssh[option])]
    for option in ("ssh_common_args", "ssh_extra_args"):
        words += shlex.split(ssh.get(option) or "")
    return shlex.join([*words, ssh.get("host") or host, command])


def printable(output: str) -> str:
    """Return the output without characters that control a terminal."""
    return _CONTROL.sub(lambda found: f"\\x{ord(found[0]):02x}", output.replace("\r\n", "\n"))
