# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is left to do on the nodes that have missed a change of the firewalls."""

from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.rules.model import parse_published
from ..._model.run import Run
from ..._results.common import FIREWALL_LIMITS, SITE_HOST_PLAN
from .absent_nodes import nodes_of
from .limits import deploys_services, new_limits


def missed_changes(run: Run) -> dict[str, list[str]]:
    """Return by node the changes of the firewall that this playbook could not make there."""
    nodes = nodes_of(run, run.info_of(run.hosts.manager or run.host))
    absent = [name for name in run.names if name in nodes.members and name not in run.active]
    of_others = _planned_changes(run)
    if of_others:
        return dict.fromkeys(absent, of_others)
    missed = {name: _needs_of_objects(run, name) for name in absent if name in nodes.down}
    for answer in run.result(FIREWALL_LIMITS).get("results", ()):
        request = answer["firewall_request"]
        if answer.get("_error") and request["host"] in nodes.members:
            subjects = answer.get("_lacks") or [limit.subject for limit in parse_published(request["limits"])]
            missed.setdefault(request["host"], []).extend(f"limit {subject}" for subject in subjects)
    return {name: list(dict.fromkeys(changes)) for name, changes in missed.items() if changes}


def _planned_changes(run: Run) -> list[str]:
    plans = [run.site[name].result(SITE_HOST_PLAN).get("plans", {}).get("firewall", {}) for name in run.active]
    return list(dict.fromkeys(text for plan in plans for _action, text in plan.get("summary", ())))


def _needs_of_objects(run: Run, host: str) -> list[str]:
    needs = [f"allow ESP for network {name}" for name in run.hosts.newly_encrypted]
    if deploys_services(run):
        needs += [f"limit {limit.subject}" for limit in new_limits(run, host)]
    return needs


def missed_lines(missed: dict[str, list[str]]) -> list[str]:
    """Return one line for all nodes that have missed the same changes."""
    by_changes: dict[str, list[str]] = {}
    for name, changes in missed.items():
        by_changes.setdefault("; ".join(changes), []).append(name)
    return [
        f"The firewall of {list_names(names)} keeps its old rules, and can lack this: {changes}." for changes, names in by_changes.items()
    ]


def role_notes(run: Run) -> list[str]:
    """Return what the role firewall says after a change in a play of the user."""
    lost = run.lost_hosts
    if not lost or run.host != run.active[0]:
        return []
    return [f"The firewall of {list_names(lost)} keeps its old limits, peers and ports. Run this role again as soon as Ansible reaches it."]
