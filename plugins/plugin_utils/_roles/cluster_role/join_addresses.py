# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the addresses of the inventory with which a new host cannot join."""

from __future__ import annotations

from ..._members.addresses import is_loopback, is_missing, wrong_address
from ..._model.run import Run
from .member_addresses import member_messages

ADDRESSES = ("cluster_advertise_addr", "cluster_data_path_addr")


def join_problems(run: Run) -> list[str]:
    """Return one problem for each variable with such addresses. Those of members follow, since the same steps must not use them."""
    problems = []
    for name in ADDRESSES:
        wrong = {host: run.site[host].value(name) for host in run.active if _cannot_join(run, host, name)}
        if wrong:
            variable = run.site[next(iter(wrong))].source(name)
            problems.append(wrong_address(variable, wrong, run.reports))
    of_members, _warnings = member_messages(run)
    return [*problems, *of_members]


def _cannot_join(run: Run, host: str, variable: str) -> bool:
    report = run.reports.get(host, {})
    if not report.get("interfaces") or report["membership"]["state"] != "inactive":
        return False
    address = run.site[host].value(variable) or ""
    if is_loopback(address):
        # Docker accepts it for a single node, and only the firewall refuses it
        has_firewall = run.selects("firewall") and "cluster" not in run.roles
        return len(run.names) > 1 or has_firewall
    return is_missing(address, report)
