# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The part of each module that needs no host. Nothing here may read the controller's own Docker, kernel or files."""

from collections.abc import Callable, Mapping, Sequence
from types import SimpleNamespace
from typing import Any, NamedTuple

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ...module_utils._backups.schedules.model import parse_backups
from ...module_utils._base.core.context import split
from ...module_utils._base.core.errors import EntryPlace, SwarmError, place_of
from ...module_utils._base.core.plan import Plan, capped
from ...module_utils._base.core.table import Json, parse
from ...module_utils._base.engine.client import OPEN_ENGINE
from ...module_utils._cluster.membership.apply_manager import ASSUMED
from ...module_utils._firewall.rules.model import parse_firewall
from ...module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon
from ...module_utils._hosts.settings.model import parse_host
from ...module_utils._networks.attachments.model import parse_attachments
from ...module_utils._networks.attachments.plan import Attachments
from ...module_utils._networks.attachments.read import NetworkReader
from ...module_utils._networks.gwbridge.plan import parse_bridge
from ...module_utils._operations.job_timers.apply import parse_timers
from ...module_utils._operations.swarm.model import SWARM, check_swarm
from ...module_utils._operations.swarm.root_ca import check_key
from ...module_utils._services.containers.model import parse_containers
from ...module_utils._services.containers.plan import Containers, RequestedContainers, plan_containers
from ...module_utils._services.volumes.model import parse_volumes
from ...module_utils._site.read import site_module
from ...module_utils._site.read_plans import NoEngine
from .existing import changes_existing


def _daemon(params: Json) -> Plan[Daemon]:
    requested = RequestedDaemon(params["path"], params["settings"], params["swarm"])
    return plan_daemon(requested, Daemon(), checking=True)


def _containers(params: Json) -> Plan[Containers]:
    """Plan the containers as on a worker, which does not know all networks."""
    requested = RequestedContainers(parse_containers(params["containers"]))
    networks, _complete = NetworkReader(params[OPEN_ENGINE], params, checking=True).read()
    # a network can exist as an attachable one, although its entry does not say so
    attachable = {name: info for name, info in networks.items() if info.attachable}
    return plan_containers(requested, Containers(networks=Attachments(networks=attachable, complete=False)))


def _cluster(params: Json) -> None:
    check_swarm(parse(SWARM, params, "cluster"))
    if params["signing_ca_key"]:
        check_key(params["signing_ca_key"])


ON_EMPTY_ENGINE = ("ingress_network", "networks", "secrets", "configs", "services", "nodes")
"""These modules read only the Engine, so they make their whole plan."""
PURE_PARTS: Mapping[str, Callable[[Json], object]] = {
    "daemon_config": _daemon,
    "host": parse_host,
    "gwbridge": parse_bridge,
    "firewall": parse_firewall,
    "cluster": _cluster,
    "volumes": lambda params: parse_volumes(params["volumes"]),
    "containers": _containers,
    "attachments": lambda params: parse_attachments(params["attachments"]),
    "_job_timers": parse_timers,
    "_volume_backups": lambda params: parse_backups(params["backups"]),
}
"""The parser or planner of each module that reads its host."""
MODULES = (*ON_EMPTY_ENGINE, *PURE_PARTS)


class Messages(NamedTuple):
    """What a module reports about its options."""

    problems: Sequence[str] = ()
    warnings: Sequence[str] = ()


def module_messages(module: str, options: Json, current: Any = None) -> Messages:
    """Return what one of the MODULES would report on any new host, or for the `current` state."""
    spec, build = site_module(module)
    public, context = split(options)
    validated = ArgumentSpecValidator(spec).validate(public)
    if validated.error_messages:
        return Messages(validated.error_messages)
    params = {**validated.validated_parameters, **context, OPEN_ENGINE: NoEngine()}
    if module == "secrets":
        # a digest is slow on purpose, and there is no swarm to compare it with
        params[module] = [{**entry, "digest": False} for entry in params[module]]
    try:
        if module in PURE_PARTS:
            result = PURE_PARTS[module](params)
        else:
            work: Any = build(SimpleNamespace(params=params, check_mode=True))
            empty = work.read()
            result = work.plan(current or empty)
    except SwarmError as error:
        return Messages(error.lines())
    if not isinstance(result, Plan):
        return Messages()
    # it is about a deploy, and not about the inventory
    warnings = [warning for warning in result.warnings if warning != ASSUMED]
    # a run fails for a fault, too
    problems = [problem for problem in (*result.problems, *result.faults) if not _needs_existing(place_of(problem.item), params)]
    return Messages([str(problem) for problem in capped(problems)], warnings)


def _needs_existing(place: EntryPlace | None, params: Json) -> bool:
    """Return whether the plan of an entry depends on the current options of its object."""
    return place is not None and place.option in ("services", "containers") and changes_existing(params[place.option][place.index])
