# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What one host plans: its own phases, and on the manager those of the swarm."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import zip_longest

from ...module_utils._base.core.errors import EntryPlace, placed
from ...module_utils._base.core.table import Json
from ...module_utils._cluster.membership.apply_manager import ASSUMED
from .._inventory.source import located, where
from .._inventory.variables import locate
from .._model.facts import evaluated
from .._model.run import Run
from .._roles.checks_role.unknown_services import check_problems
from .._roles.exclusive import exclusive_problems
from .._roles.host_role.bridges import bridge_warnings
from .._roles.host_role.tasks import mtu_faults
from .._runtime.messages import with_variables
from .._stacks.request import load_stacks
from .phases import PHASES, Phase, selected
from .warnings import entry_warnings

LISTS = {
    "firewall": ("firewall_published",),
    "local_networks": ("networks_local", "swarm_host_local_networks"),
    "networks": ("networks_list",),
    "absent_networks": ("networks_list",),
    "absent_local_networks": ("networks_local", "swarm_host_local_networks"),
    "services": ("services_list",),
    "volumes": ("volumes_list",),
    "volume_backups": ("volume_backups_list",),
    "containers": ("containers_list",),
    "stack_containers": ("containers_list",),
    "attachments": ("attachments_list",),
    "secrets": ("services_secrets",),
    "configs": ("services_configs",),
    "absent_secrets": ("services_secrets",),
    "absent_configs": ("services_configs",),
}
"""The variables that have the entries of a phase, for the file and the line of a problem."""


@dataclass
class HostPlans:
    """`entries` is the option `plans` of the module, and `phases` has the phase of each by its name."""

    entries: list[Json] = field(default_factory=list)
    phases: dict[str, str] = field(default_factory=dict)
    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def requested_plans(run: Run) -> HostPlans:
    """Return the plans of this host in the order of the phases, with all mistakes in its variables."""
    found, acts = HostPlans(), _plans_swarm(run)
    for phase in PHASES:
        if phase.has_plan and selected(run, phase) and (acts or not phase.manager):
            found.problems += phase.options.problems(run)
            found.problems += exclusive_problems(run, phase.name)
            for entry in _entries(run, phase, found):
                found.entries.append(entry)
                found.phases[entry["name"]] = phase.name
    # also those that no phase has used
    if run.own.is_whole:
        run.site.parse_all(run.host, is_acting=run.host == run.hosts.manager)
    elif acts:
        found.problems += check_problems(run)
    if acts:
        found.warnings += entry_warnings(run)
    found.problems = [with_variables(problem, run.own.source) for problem in found.problems]
    found.problems += run.site.problems
    return found


def _plans_swarm(run: Run) -> bool:
    """Return whether this host plans the swarm.

    Without a live manager, the comparison of all hosts reports the problem of a member once for the whole swarm.
    """
    return run.host == run.hosts.manager and bool(run.live_manager or run.info["membership"]["state"] in ("inactive", "unknown"))


def _entries(run: Run, phase: Phase, found: HostPlans) -> Iterator[Json]:
    options = phase.options(run)
    lacks_address = run.hosts.address_problems or (run.hosts.join_problems and run.selects("cluster"))
    if options is None or (lacks_address and phase.name in ("firewall", "cluster")):
        return
    # a stopped Engine can have a swarm with any objects. Without the phase ingress, the plan does not know that network
    if phase.name == "cluster" and run.info["membership"]["state"] == "inactive" and run.selects("ingress"):
        # only an Engine reports its hostname
        has_hostnames = all(run.info_of(name)["membership"]["hostname"] for name in run.active)
        options = {**options, "_site": {"new_swarm": {"has_hostnames": has_hostnames}}}
    if phase.name == "stacks":
        stacks = load_stacks(options, run.own.template)
        found.problems += map(str, stacks.problems)
        yield from stacks.entries
    else:
        yield {"name": phase.name, "module": phase.module, "options": options}


def explained(run: Run, requested: HostPlans, plans: Mapping[str, Json]) -> dict[str, Json]:
    """Return the plans of the module, each with its phase, and with messages that name the place in the inventory."""
    found = {}
    for name, plan in plans.items():
        phase = requested.phases[name]
        # a template can join several lists, whose entries keep their lines
        sources = map(run.own.source, LISTS.get(phase, ())) if plan["problems"] else ()
        lists = [evaluated(run.own, run.own.raw[source]) for source in sources if source]
        # the plan of the site has the step that creates the swarm
        warnings = [warning for warning in plan["warnings"] if warning != ASSUMED or not run.selects("cluster")]
        faults = list(plan.get("faults", ()))
        if phase == "host":
            faults += mtu_faults(run)
            warnings += bridge_warnings(run)
        places = [record and EntryPlace(**record) for record in plan.get("_places", ())]
        problems = [_locate_ingress(run, locate(placed(place, text), lists)) for place, text in zip_longest(places, plan["problems"])]
        messages = {"problems": problems, "warnings": warnings, "faults": faults}
        for kind, texts in messages.items():
            messages[kind] = [with_variables(text, run.own.source) for text in texts]
        found[name] = {**plan, **messages, "phase": phase}
        found[name].pop("_places", None)
    return found


def _locate_ingress(run: Run, problem: str) -> str:
    """Return a message about the ingress network with the file and the line of its option."""
    variable, *path = problem.partition(":")[0].split(".")
    if variable != "ingress_network" or not run.own.source(variable):
        return problem
    return located(where(run.own.raw[run.own.source(variable)], *path), problem)
