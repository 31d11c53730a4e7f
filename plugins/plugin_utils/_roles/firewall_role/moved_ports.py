# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What happens to the limit of a port when a service moves to another port."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import NamedTuple

from ....module_utils._base.core.docker_names import PORT_HOLDERS
from ....module_utils._base.core.plan import planned
from ....module_utils._base.core.table import Document, Json, Unfit
from ....module_utils._firewall.limits import OPENS_PORT, is_enforced, limit_of, without
from ....module_utils._firewall.rules.model import parse_published
from ....module_utils._services.secrets.use import CAN_ROLL_BACK
from ....module_utils._services.spec.ports import Port, parse_ports
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.without_effect import unread_limits
from ..._results.common import SITE_HOST_PLAN
from ..._runtime.records import effects_of
from .limit_verdict import closed_port_warnings, judge_limits
from .limits import RUN_THE_ROLE, WAY_AROUND, cut_to, down_problems, limits_for, requested_limits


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


def _unlimited(run: Run, move: Move, is_rollback: bool) -> Iterator[str]:
    """Yield a message for each new port that would lack its limit."""
    requested = requested_limits(run.site[run.hosts.manager])
    reported = run.info_of(run.hosts.manager).get("_limits")
    current = requested if reported is None else parse_published(reported)
    left = limits_for([*current, *requested], move.closed)
    for port in move.opened:
        name = f"{port.published}/{port.protocol}" if port.published else "a port that Docker chooses"
        limit = next(iter(cut_to(requested, [port])), None)
        if limit and is_rollback and not is_enforced(limit, current):
            yield f"service {move.service}: it returns to {name}, whose limit in swarm_published is not set. First run {RUN_THE_ROLE}."
        elif left and not limit and not limit_of(current, port.published, port.protocol):
            yield (
                f"service {move.service}: it moves from the limited port {left[0].subject} to {name}, which any client can reach. "
                f"Add this port to swarm_published, and run {RUN_THE_ROLE}."
            )


def _open_on_return(run: Run, move: Move) -> list[str]:
    """Return a problem if a node that is down can lack the limit of a new port."""
    report = run.info_of(run.hosts.manager)
    limits = [*requested_limits(run.site[run.hosts.manager]), *parse_published(report.get("_limits") or ())]
    return down_problems(run, report, limits, move.opened, [move.after])


def _unlisted(run: Run, move: Move) -> Iterator[str]:
    """Yield a warning for each new port whose limit the next run of the role firewall would remove."""
    own = run.site[run.hosts.manager]
    if not own.source("firewall_published"):
        return
    current = parse_published(run.info_of(run.hosts.manager).get("_limits") or ())
    for limit in without(cut_to(current, move.opened), requested_limits(own)):
        yield f"service {move.service}: add {limit.subject} to swarm_published. Otherwise, site removes the limit of this port."


def _drop_warnings_of_moves(run: Run, plans: Mapping[str, dict[str, Json]]) -> None:
    """A host does not know that its port closes before the limit ends."""
    for host, of_host in plans.items():
        harmless = [OPENS_PORT.format(limit.subject) for limit in parse_published(old_limits(run, host)) if limit.count == 1]
        if harmless and "firewall" in of_host:
            warnings = [text for text in of_host["firewall"]["warnings"] if text not in harmless]
            of_host["firewall"] = {**of_host["firewall"], "warnings": warnings}


def _creates_services(plans: Mapping[str, Json]) -> bool:
    """Return whether a plan has a new service, or gives one a new port."""
    steps = [step for plan in plans.values() if plan.get("phase") in ("services", "stacks") for step in plan.get("steps", ())]
    return any(step["action"] == "create" for step in steps) or any(move.opened for move in _moves(plans))


def plan_limits(run: Run, plans: Mapping[str, dict[str, Json]]) -> Json:
    """Add the missing limits to the plans of the manager. Return the problems and warnings."""
    if not plans or "firewall" in run.skipped_tags:
        return {}
    # a run without a manager can still start containers
    of_manager = plans.get(run.hosts.manager, next(iter(plans.values())))
    _drop_warnings_of_moves(run, plans)
    found = judge_limits(run)
    if found["steps"]:
        of_manager["limits"] = planned([("update", step) for step in found["steps"]])
    if _creates_services(of_manager):
        results = {host: of_host.get("firewall", {}).get("results", {}) for host, of_host in plans.items()}
        found["warnings"] += closed_port_warnings(run, results)
    is_rollback = "action" in run.selection
    messages: list[str] = []
    for move in _moves(of_manager):
        if move.opened:
            messages += _unlimited(run, move, is_rollback)
            found["warnings"] += _unlisted(run, move)
            if is_rollback:
                found["problems"] += _open_on_return(run, move)
    # The user has written the ports of a deploy, but not those of a rollback.
    if is_rollback:
        found["problems"] += [f"{message} {WAY_AROUND}" for message in messages]
    else:
        found["warnings"] += messages
    return found


def old_limits(run: Run, host: str) -> list[Json]:
    """Return the limits that the plan of `site` removes from a host, and whose ports it closes."""
    plan = run.site[host].result(SITE_HOST_PLAN).get("plans", {}).get("firewall", {})
    removed = parse_published(plan.get("results", {}).get("_removed_limits", ()))
    if not removed or not run.hosts.manager:
        return []
    moves = _moves(run.site[run.hosts.manager].result(SITE_HOST_PLAN).get("plans", {}))
    closed = [port for move in moves for port in move.closed]
    return [limit.shown() for limit in limits_for(removed, closed)]


def _later_entries(run: Run, manager: str) -> list[Json]:
    """Return the services that the plan of this run does not cover. Their other options can still be undefined."""
    own = run.site[manager]
    has_plan = not run.own_play and manager in run.targeted
    entries: list[Json] = []
    if not (has_plan and run.selects("services")):
        entries += partial_entries(own, "services_list", ("name", "state", "publish")).value or ()
    if not (has_plan and run.selects("stacks")):
        entries += own.stack_services
    return entries


def _of_old_tasks(run: Run, manager: str) -> list[Json]:
    """Return the ports that only the old tasks of an unfinished update still have. After a rollback, no spec names them."""
    swarm = run.info_of(manager)
    if not any(state in CAN_ROLL_BACK for state in swarm.get("_updates", ())):
        return []
    held: set[str] = set()
    for host in run.names:
        found = run.info_of(host).get("_listeners") or {}
        of_docker = {port for port, program in found.get("programs", {}).items() if program in PORT_HOLDERS}
        held |= of_docker.difference(found.get("containers", ()), swarm["_published"])
    return [{"port": int(number), "protocol": protocol} for number, protocol in sorted(port.split("/") for port in held)]


def leaving_ports(run: Run, manager: str) -> list[Json]:
    """Return the ports that keep their limits: a later role or run will take them from their services, or their entry was not read."""
    if not manager or run.selection or not run.site[manager].source("firewall_published"):
        return []
    if run.own_play and "firewall" not in run.roles:
        return []
    published = run.info_of(manager).get("_service_ports", {})
    leaving = [*unread_limits(run.site[manager]), *_of_old_tasks(run, manager)]
    for entry in _later_entries(run, manager) if published else ():
        is_absent = entry.get("state") == "absent"
        if entry.get("publish") is None and not is_absent:
            continue
        # the role that deploys the service reports a port that is not valid
        with suppress(Unfit, KeyError):
            requested = {} if is_absent else _ports(entry)
            current = published.get(entry["name"], ())
            leaving += [port for port in current if (port["port"], port["protocol"]) not in requested]
    return leaving
