# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The limits in a plan: those that a deploy adds, those of a rollback, and those whose ports close."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ....module_utils._base.core.plan import planned
from ....module_utils._base.core.table import Document, Json
from ....module_utils._firewall.limits import is_enforced, limit_of, without
from ....module_utils._firewall.rules.model import Published, parse_published
from ....module_utils._services.spec.ports import Port, parse_ports
from ..._model.removals import kept_faults
from ..._model.run import Run
from ..._model.variables import Variables
from ..._results.common import SITE_HOST_PLAN
from ..._runtime.records import effects_of
from ..services_role.ports import planned_ports, ports_of
from .kept_limits import kept_by, kept_message, limit_names
from .limit_verdict import closed_port_warnings, judge_limits
from .limits import RUN_THE_ROLE, WAY_AROUND, cut_to, down_problems, requested_limits
from .missed_ports import listed_services, moved_message
from .unlisted_nodes import unlisted_nodes


class Move(NamedTuple):
    """The ports that a plan takes from a service, and those that it adds."""

    service: str
    closed: list[Port]
    opened: list[Port]
    after: Json


def _ports(service: Document) -> dict[tuple[int, str], Port]:
    return {(port.published, port.protocol): port for port in parse_ports(service.get("publish") or ())}


def _moves(plans: Mapping[str, Json]) -> Iterator[Move]:
    effects = effects_of(plan for plan in plans.values() if plan.get("phase") in ("services", "stacks"))
    later = {service["name"]: dict(service) for service in effects.after.services}
    for service in effects.before.services:
        before = _ports(service)
        entry = later.get(service["name"], {})
        after = _ports(entry)
        closed = [port for key, port in before.items() if key not in after]
        opened = [port for key, port in after.items() if key not in before]
        yield Move(service["name"], closed, opened, entry)


def _unlimited(run: Run, move: Move) -> Iterator[str]:
    """Yield a problem for each port to which a rollback returns without its limit."""
    requested = requested_limits(run.site[run.hosts.manager])
    reported = run.info_of(run.hosts.manager).get("_limits")
    current = requested if reported is None else parse_published(reported)
    left = [limit for limit in cut_to([*current, *requested], move.closed) if not limit.is_public]
    for port in move.opened:
        limit = next(iter(cut_to(requested, [port])), None)
        if limit and not is_enforced(limit, current) and not limit.is_public:
            reason = f"it returns to {limit.subject}, whose limit in swarm_published is not set"
            yield f"service {move.service}: {reason}. First run {RUN_THE_ROLE}. {WAY_AROUND}"
        elif left and not limit and not limit_of(current, port.published, port.protocol):
            yield f"{moved_message(f'service {move.service}', left[0].subject, port)} {WAY_AROUND}"
        elif not limit and len(move.opened) > len(move.closed) and _can_be_retired(run, port):
            reason = f"it opens {port.published}/{port.protocol} again to any client, and the limit of this port can have been deleted"
            yield f"service {move.service}: {reason}. Put the port back into the inventory, with its limit if it had one. {WAY_AROUND}"


def _can_be_retired(run: Run, port: Port) -> bool:
    """Return whether the inventory manages the limits, and does not publish a port. No host remembers a limit that is removed."""
    own = run.site[run.hosts.manager]
    if not own.source("firewall_published"):
        return False
    # a rollback has its own entries in place of those of the inventory
    return f"{port.published}/{port.protocol}" not in ports_of(listed_services(Variables(own.raw, own.template)))


def _open_on_return(run: Run, move: Move) -> list[str]:
    """Return a problem if a node that is down can lack the limit of a new port."""
    report = run.info_of(run.hosts.manager)
    limits = [*requested_limits(run.site[run.hosts.manager]), *parse_published(report.get("_limits") or ())]
    return down_problems(run, report, limits, move.opened, [move.after])


def _plan_kept_limits(run: Run, plans: Mapping[str, dict[str, Json]]) -> list[str]:
    """Add the removal of the limits whose ports close. Return a warning for each one that stays."""
    warnings: list[str] = []
    for host, of_host in plans.items():
        result = of_host.get("firewall", {}).get("results", {})
        closing = closing_limits(run, host, result)
        if closing:
            steps = [("remove", f"remove the limit of {limit.subject}, after its port has closed") for limit in closing]
            of_host["old_limits"] = planned(steps)
        warnings += map(kept_message, without(kept_by(run, result), closing))
    return list(dict.fromkeys(warnings))


def _creates_services(plans: Mapping[str, Json]) -> bool:
    """Return whether a plan has a new service, or gives one a new port."""
    steps = [step for plan in plans.values() if plan.get("phase") in ("services", "stacks") for step in plan.get("steps", ())]
    return any(step["action"] == "create" for step in steps) or any(move.opened for move in _moves(plans))


def plan_limits(run: Run, plans: Mapping[str, dict[str, Json]]) -> Json:
    """Add the missing limits to the plans of the manager. Return the problems, faults and warnings."""
    if not plans or "firewall" in run.skipped_tags:
        return {}
    # a run without a manager can still start containers
    of_manager = plans.get(run.hosts.manager, next(iter(plans.values())))
    found = judge_limits(run)
    found["warnings"] += _plan_kept_limits(run, plans)
    results = {host: of_host.get("firewall", {}).get("results", {}) for host, of_host in plans.items()}
    found["faults"] += [*unlisted_nodes(run).faults, *kept_faults(run.own, limit_names(results.values()))]
    if found["steps"]:
        of_manager["limits"] = planned([("update", step) for step in found["steps"]])
    if _creates_services(of_manager):
        found["warnings"] += closed_port_warnings(run, results)
    # the entries of a rollback are those of an earlier release, so only its plan has their ports
    for move in _moves(of_manager) if run.own.from_swarm else ():
        if move.opened:
            found["problems"] += [*_unlimited(run, move), *_open_on_return(run, move)]
    return found


def closing_limits(run: Run, host: str, result: Json) -> list[Published]:
    """Return the limits that the module firewall keeps on a host, and whose ports the plan of `site` closes."""
    kept = kept_by(run, result)
    if not kept:
        return []
    of_swarm = _moves(run.site[run.hosts.manager or host].result(SITE_HOST_PLAN).get("plans", {}))
    of_host = run.site[host].result(SITE_HOST_PLAN).get("plans", {}).values()
    before, after = planned_ports(of_host, "before"), planned_ports(of_host, "after")
    return cut_to(kept, [*(port for move in of_swarm for port in move.closed), *(before[name] for name in before.keys() - after)])


def old_limits(run: Run, host: str) -> list[Published]:
    """Return the limits that `site` removes from a host in its last phase."""
    plan = run.site[host].result(SITE_HOST_PLAN).get("plans", {}).get("firewall", {})
    return closing_limits(run, host, plan.get("results", {}))
