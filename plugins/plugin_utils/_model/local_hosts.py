# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notices hosts whose connections all end on the controller, as with ansible-pull."""

from collections.abc import Sequence

from ansible import context

from ...module_utils._base.core.wording import list_names
from .run import Run
from .variables import Variables

LOCAL = ("local", "ansible.builtin.local", "ansible.legacy.local")


def local_python(host: Variables) -> str:
    """Return the program on the controller that runs the modules of a host. Empty if its connection leaves the controller."""
    connection = host.text("ansible_connection") or context.CLIARGS.get("connection")
    if connection not in LOCAL:
        return ""
    # a wrapper in place of Python can lead to another machine
    return host.text("ansible_python_interpreter") or "auto"


def with_local_hosts(run: Run, problems: Sequence[str], warnings: list[str], live: bool) -> tuple[list[str], list[str]]:
    """Return the problems and warnings of the comparison. If it has read one machine as several hosts, its problems follow from that."""
    by_python: dict[str, list[str]] = {}
    for name in run.names:
        # a deploy that finds a live manager needs no other host
        counts = bool(run.info_of(name)) or (name in run.active and not live)
        python = local_python(run.site[name]) if counts else ""
        if python:
            by_python.setdefault(python, []).append(name)
    same = max(by_python.values(), key=len, default=[])
    if len(same) < 2:
        return [*problems], warnings
    changed = [name for name in same if name in run.targeted]
    others = [name for name in same if name not in changed] if len(changed) == 1 else same
    message = (
        f"{list_names(same)}: these hosts have a local connection, as with ansible-pull, so Ansible reads this machine for each of them. "
        f"The run needs SSH to the other nodes. Set ansible_connection=ssh for {list_names(others)} in the inventory, "
        "or run ansible-playbook on a controller."
    )
    # the run would create a second swarm, or configure one machine as several nodes
    does_harm = "members" in run.own.live_manager_needs and (not live or len(changed) > 1)
    if problems or does_harm:
        return [message], warnings
    return [], [*warnings, message]
