# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The warnings that the controller adds to a plan. A planner of a module returns its own, and so does a rule that also finds problems."""

from collections.abc import Iterator

from .._inventory.facts import templates_in
from .._inventory.variables import unknown_names
from .._model.facts import stack_files
from .._model.run import Run
from .._model.site import known_variables
from .._model.without_effect import variables_without_effect
from .._results.objects import STACKS_HOSTS
from .._roles.firewall_role.hidden_clients import client_warnings
from .._roles.firewall_role.unlisted_nodes import stray_warnings, unlisted_nodes
from .._roles.services_role.jobs import omitted_timers
from .._roles.stacks_role.one_manager import deploy_warnings
from .host_results import host_results
from .scope import kept_peers


def entry_warnings(run: Run) -> Iterator[str]:
    """Yield the warnings about the objects of the swarm. The task that plans them on the manager has parsed their entries."""
    yield from omitted_timers(run)


def site_warnings(run: Run) -> Iterator[str]:
    """Yield the warnings that need the reports or the plans of all hosts."""
    results = host_results(run)
    for result in results.values():
        yield from result["notes"]
    if run.selection:
        yield from deploy_warnings(run, run.result(STACKS_HOSTS))
        refused = unknown_problems(run)
        yield from (text for text in run.site.unknown_variables(run.active) if text not in refused)
    yield from variables_without_effect(run.site, run.active)
    yield from unlisted_nodes(run).warnings
    if run.applies("firewall"):
        yield from stray_warnings(run)
    yield from client_warnings(run, list(results))
    yield from template_warnings(run)
    yield from kept_peers(run)


def unknown_problems(run: Run) -> list[str]:
    """Return the unknown variables that stop a run. A deploy needs few of the variables, but a lost limit opens its port."""
    if not run.selection:
        return run.site.unknown_variables(run.active)
    if run.own.from_swarm:
        return []
    hosts = run.site.groups.hosts
    unknown = unknown_names(run.site.variables_of_all(hosts), known_variables())
    return run.site.unknown_variables(hosts, only=[name for name, meant in unknown.items() if meant.endswith("_published")])


def template_warnings(run: Run) -> Iterator[str]:
    """Return a warning for each stack that would change if another manager deployed it."""
    manager = run.live_manager
    others = [name for name in run.site.groups.managers if name != manager and "membership" in run.info_of(name)]
    if not (manager and others and run.selects("stacks") and templates_in(stack_files(run.site[manager]))):
        return
    for stack in run.site[manager].stacks:
        differing = [name for name in others if stack not in run.site[name].stacks]
        if differing:
            yield (
                f"stack {stack.name}: its templates have another result on {', '.join(differing)} than on {manager}. "
                f"While {manager} is down, a run would deploy that result. Set the variables of the templates once for all managers."
            )
