# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts of which the inventory alone shows that they are one machine."""

from __future__ import annotations

from ..._members.states import one_machine
from ..._model.run import Run

ROUTE = ("ansible_port", "ansible_ssh_port", "ansible_user", "ansible_ssh_common_args", "ansible_ssh_extra_args", "ansible_ssh_args")
"""With these variables, one address can lead to several machines."""


def same_machines(run: Run) -> list[str]:
    """Return a problem for the hosts that Ansible reaches in the same way, and that have the same address in the swarm."""
    machines: dict[tuple[str, ...], list[str]] = {}
    for name in run.active:
        own = run.site[name]
        address = own.text("ansible_host") or name
        route = [own.text(variable) for variable in ROUTE]
        machines.setdefault((address, run.configured_address(name), *route), []).append(name)
    return [str(one_machine(names, address)) for (address, *_route), names in machines.items() if len(names) > 1]
