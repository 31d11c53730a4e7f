# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a role needs its files of rare work. Each task costs time and lines in the log, also if Ansible skips it.

The tasks in these files have their own conditions, and report the problems. So in doubt, the role includes the file.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._results.common import LIVE_MANAGER_HOSTS
from .._results.hosts import ENGINE_CONFIG
from .._roles.cluster_role.tasks import joining_hosts, prepare_cluster
from .._roles.host_role.tasks import configure_gwbridge
from .._roles.networks_role.tasks import uses_local_networks
from .._roles.services_role.jobs import role_schedules


def _host(run: Run) -> Json:
    has_options = any(configure_gwbridge(replace(run, host=name)) for name in run.active)
    return {"has_gwbridge": has_options or bool(run.site.problems)}


def _firewall(run: Run) -> Json:
    """After the role engine, no task must look for Docker."""
    results = [run.site[name].result(ENGINE_CONFIG) for name in run.active]
    return {"docker_runs": all(result.get("running") and not result.get("changed") for result in results)}


def _cluster(run: Run) -> Json:
    if _must_read(run) or run.hosts.limits or joining_hosts(run):
        return {"prepares": True}
    states = prepare_cluster(run)
    if states["tasks"] or states["problems"] or states["faults"] or run.site.problems:
        return {"prepares": True}
    return {"prepares": False, "warnings": states["warnings"]}


def _networks(run: Run) -> Json:
    if _must_read(run) or run.hosts.newly_encrypted or uses_local_networks(run) or run.site.problems:
        return {"prepares": True}
    return {"prepares": False}


def _services(run: Run) -> Json:
    return {"prepares": bool(_must_read(run) or run.hosts.limits or role_schedules(run) or run.site.problems)}


def _must_read(run: Run) -> bool:
    return bool(run.result(LIVE_MANAGER_HOSTS)["read"])


WORK_OF_ROLES: Mapping[str, Callable[[Run], Json]] = {
    "host": _host,
    "firewall": _firewall,
    "cluster": _cluster,
    "networks": _networks,
    "services": _services,
}
"""What the first task of a role adds to its comparison of the hosts."""
