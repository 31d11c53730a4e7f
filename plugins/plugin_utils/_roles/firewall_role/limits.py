# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A port of swarm_published gets its limit on each node before it opens there, also in a run without the role firewall.

The run asks all nodes first, and changes none unless each one can get its limits.
"""

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TypedDict

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Document, Json
from ....module_utils._firewall.limits import by_port, within, without
from ....module_utils._firewall.rules.model import Published, parse_published
from ....module_utils._services.spec.ports import Port
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._model.variables import Variables
from ..._model.without_effect import unapplied_limits
from ..._results.hosts import FIREWALL_RESULT
from ..._runtime.messages import with_variables
from ..services_role.ports import ports_of, requested_ports, requested_services, swarm_ports
from .absent_nodes import DOWN, absent_problem, is_down, nodes_by_name, opening_on

RUN_THE_ROLE = "the playbook site with `--tags firewall`, or the role firewall, as root on all nodes"
WAY_AROUND = "To continue without the limit, add `--skip-tags firewall`."


class NeededLimits(TypedDict):
    """The `limits` that a `host` needs. The run `opens` those of them whose port is not published yet."""

    host: str
    limits: list[Json]
    opens: list[str]
    without_swarm: bool
    """Whether the host needs them even if it is no node now, or its Docker does not run."""


def limit_mistakes(own: Variables) -> list[str]:
    """Return what is wrong with the limits of a host."""
    try:
        problems = own.problems_of("firewall_published")
        if not problems:
            parse_published(own.value("firewall_published") or ())
    except SwarmError as error:
        return [with_variables(line, own.source) for line in error.lines()]
    return problems


def requested_limits(own: Variables) -> Sequence[Published]:
    """Return the limits that the inventory has for a host. A mistake in them stops only a run that opens a port."""
    if not own.source("firewall_published") or own.value("firewall_state") == "absent" or limit_mistakes(own):
        return ()
    return parse_published(own.value("firewall_published") or ())


def limits_for(limits: Iterable[Published], ports: Sequence[Port]) -> list[Published]:
    """Return the limits that apply to any of these ports."""
    numbers = sorted((port.protocol, port.published) for port in ports)

    def has_port(limit: Published) -> bool:
        return bisect_left(numbers, (limit.protocol, limit.port)) < bisect_left(numbers, (limit.protocol, limit.ports.stop))

    return list(filter(has_port, limits))


def cut_to(limits: Iterable[Published], ports: Sequence[Port]) -> list[Published]:
    """Return the parts of the limits for these ports. The other ports of a range can belong to other services."""
    return within(limits_for(limits, ports), [Published(port.protocol, port.published, {}) for port in ports])


def inherited_limits(run: Run, manager: str, host: str) -> list[Published]:
    """Return the limits that the swarm has without an entry. A host that joins needs them, too."""
    report = run.info_of(manager)
    listed = [*requested_limits(run.site[manager]), *requested_limits(run.site[host])]
    return cut_to(without(parse_published(report.get("_limits") or ()), listed), list(swarm_ports(report).values()))


def can_apply(run: Run, *roles: str) -> bool:
    """Return whether the run can have one of these roles. Without a plan, the tags decide, so that no limit is overlooked."""
    return run.applies(*roles) if run.own_play else any(map(run.selects, roles))


def deploys_services(run: Run) -> bool:
    """Return whether this run or role deploys services or stacks."""
    return can_apply(run, "services", "stacks")


def misplaced_limits(run: Run, manager: str) -> list[str]:
    """Return a problem for each new port whose only limit is in a file that Ansible does not apply."""
    if not (manager and deploys_services(run)) or "firewall" in run.skipped_tags:
        return []
    own, report = run.site[manager], run.info_of(manager)
    return unapplied_limits(own, lambda: _new_open_ports(own, report).values())


def _new_open_ports(own: Variables, report: Mapping[str, Any]) -> dict[str, Port]:
    limits = by_port([*requested_limits(own), *parse_published(report.get("_limits") or ())])
    new = {name: port for name, port in requested_ports(own).items() if name not in report.get("_published", ())}
    return {name: port for name, port in new.items() if (port.published, port.protocol) not in limits}


def new_limits(run: Run, host: str, name: str = "", nodes: Sequence[Document] = ()) -> list[Published]:
    """Return the limits of a host for the ports that the swarm does not publish yet. With `nodes`, only for those that open on them."""
    limits = requested_limits(run.site[host])
    published = run.info_of(run.hosts.manager).get("_published")
    if not limits or published is None:
        return []
    services = requested_services(run.site[run.hosts.manager])
    new = [port for subject, port in ports_of(services).items() if subject not in published]
    return cut_to(limits, opening_on(run, name or host, nodes, services, new))


def down_problems(run: Run, report: Document, limits: Sequence[Published], ports: Sequence[Port], services: Sequence[Json]) -> list[str]:
    """Return the refusal of a run that asks only one manager, and opens these new `ports` of the `services`."""
    if not limits_for(limits, ports):
        return []
    down = {name: list(filter(is_down, nodes)) for name, nodes in nodes_by_name(run, report).items()}
    opened = {name: cut_to(limits, opening_on(run, name, nodes, services, ports)) for name, nodes in down.items() if nodes}
    subjects = sorted({limit.subject for own in opened.values() for limit in own})
    return [absent_problem([name for name, own in opened.items() if own], subjects, DOWN)] if subjects else []


@module_task()
def apply_limits(run: Run) -> Json | None:
    """Return the options of the module firewall. A host that has rules keeps its role and its peers."""
    request: NeededLimits = run.variable("firewall_request")
    is_planned = run.own.raw.get("ansible_check_mode") and run.own.result(FIREWALL_RESULT).get("changed")
    if is_planned or not request["limits"]:
        return None
    peers = [*(run.own.firewall_peers or run.hosts.peers), *run.hosts.node_addresses]
    given = run.own.options("firewall", "backend", "persistent", "confirm_within")
    private = {"_only_limits": True, "_without_swarm": request["without_swarm"]}
    return {**given, "role": "edge", "peers": peers, "published": request["limits"], **private}


def after_check(_run: Run, result: Json) -> Json:
    """Keep the error of a node for the verdict, which names all nodes at once."""
    if not result.get("failed"):
        return {**result, "changed": False, "diff": []}
    error = str(result.get("module_stderr") or result.get("msg")).strip()
    return {"changed": False, "_lacks": result.get("_lacks"), "_error": error}


@module_task(after=after_check, only_reads=True)
def read_limits(run: Run) -> Json | None:
    """Return the same options, for a task in check mode."""
    return apply_limits(run)
