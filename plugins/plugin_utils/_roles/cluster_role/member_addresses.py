# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the addresses in the inventory that a host does not have. A new one cannot join, and no playbook could move a member there."""

from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import host_part
from ..._members.address_states import DIFFERS, ON_EVERY_HOST
from ..._members.addresses import is_loopback, is_missing, wrong_address
from ..._model.run import Run

IN_MEMBERSHIP = {"advertise_addr": "node_addr", "data_path_addr": "data_path_addr", "listen_addr": "listen_addr"}
"""The field of the membership that has the current value of each option."""
ALL_INTERFACES = ("0.0.0.0", "::")
ADDRESSES = ("cluster_advertise_addr", "cluster_data_path_addr")


def foreign_addresses(run: Run, host: str) -> dict[str, str]:
    """Return a message for each option whose address this member cannot use, with the line that corrects it."""
    report = run.info_of(host)
    if not _has_working_address(report):
        return {}
    messages = {}
    for option, field in IN_MEMBERSHIP.items():
        requested = host_part(run.site[host].value(f"cluster_{option}") or "")
        current = report["membership"].get(field)
        if not current or requested == host_part(current):
            continue
        reason = _unusable(option, requested, report)
        if reason:
            variable = run.site[host].source(f"cluster_{option}")
            # YAML would read [::]:2377 as a list
            value = f'"{current}"' if ":" in current else current
            messages[option] = f"{host}: {variable} {requested} {reason}. Its node uses {current}. Set `{variable}: {value}` for this host."
    return messages


def member_messages(run: Run) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings about such addresses of all hosts. They are warnings if the user ignores this state."""
    messages = [message for host in run.active for message in foreign_addresses(run, host).values()]
    if messages and DIFFERS in run.own.cluster_ignored_states:
        return [], messages
    return messages, []


def _has_working_address(report: Document) -> bool:
    """Return whether a host is a member that can keep its address. Otherwise it must move, which _members/address_states.py reports."""
    if not report.get("interfaces") or report["membership"]["state"] != "active":
        return False
    return report["host"]["address_here"] is not False and report["host"]["address_interface"] not in ON_EVERY_HOST


def _unusable(option: str, requested: str, report: Document) -> str:
    """Return why a node cannot have this address, "" if it can."""
    if option == "listen_addr" and (requested in ALL_INTERFACES or report["membership"]["role"] != "manager"):
        return ""
    if option != "listen_addr" and is_loopback(requested):
        return "is a loopback address, at which no other host reaches this one"
    return "is not an address of this host" if is_missing(requested, report) else ""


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
