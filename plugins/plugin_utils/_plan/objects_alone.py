# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When the playbook site, with tags for objects of the swarm alone, reads only its first manager.

The manager decides only an ordinary case. In any other, the run reads all hosts, so that their plans and messages count.
"""

from collections.abc import Mapping

from ...module_utils._base.core.table import Json
from .._compose.plan import PREFIX
from .._model.facts import fact_use
from .._model.node_names import hosts_of_nodes
from .._model.run import Run
from .._results.common import SITE_HOST_PLAN
from .._roles.networks_role.tasks import uses_local_networks
from .._roles.stacks_role.one_manager import deploy_needs, inventory_reasons
from .._roles.volumes_role.tasks import mounting_services

ALONE = "_alone"
"""This key in the plan of the manager says that the run has left out the other hosts."""
WITHOUT_HOSTS = ("secrets", "configs", "services", "absent_secrets", "absent_configs")
"""The plans whose steps need no report of another host. Those of stacks have the same names after a prefix."""


def is_alone(run: Run) -> bool:
    """Return whether the plan of site has left out all hosts but the manager."""
    return ALONE in run.result(SITE_HOST_PLAN)


def inventory_needs_hosts(run: Run) -> bool:
    """Return whether the plan needs all hosts, whatever the swarm has."""
    if run.limited or run.site.groups.problems:
        return True
    managers = run.site.groups.managers
    if any(fact_use(run.site[host], host in managers).used for host in run.active):
        return True
    if any(inventory_reasons(run, run.host)) or uses_local_networks(run):
        return True
    if any(run.site[host].volumes_list for host in run.active):
        return True
    for host in run.active:
        run.site.parse_all(host, is_acting=host == run.host)
    return bool(run.site.problems or run.site.unknown_variables(run.active) or any(run.site.differences(run.host, run.active)))


def swarm_needs_hosts(run: Run) -> bool:
    """Return whether the report of the manager is not enough. A host whose node is not up can be in another swarm."""
    if deploy_needs(run, run.host).unmet(run.info):
        return True
    hosts = hosts_of_nodes(run)
    ready = {hosts.get(node["id"]) for node in run.info["nodes"] if node["state"] == "ready"}
    return not ready.issuperset(run.active)


def plan_needs_hosts(run: Run, result: Json) -> bool:
    """Return whether the result of the manager's plan has a problem, or a change that depends on other hosts."""
    plans: Mapping[str, Json] = result["plans"]
    if result["mistakes"] or any(plan["problems"] for plan in plans.values()):
        return True
    changing = {name.removeprefix(PREFIX) for name, plan in plans.items() if plan["steps"]}
    # only the host of a task can see its volumes and folders
    if changing and mounting_services(run.own):
        return True
    return not changing.issubset(WITHOUT_HOSTS)
