# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's task that publishes ports cannot set the limits of swarm_published. So it checks its host, and that no node is down."""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.utils.display import Display

from ...module_utils._base.core.table import Document, Json
from ...module_utils._base.core.waiting import look_until
from ...module_utils._base.core.wording import list_names
from ...module_utils._firewall.limits import unenforced
from ...module_utils._firewall.rules.model import Published, parse_published
from ...module_utils._services.spec.ports import Port
from .._roles.firewall_role.limits import WAY_AROUND, cut_to, down_problems, requested_limits
from .._roles.firewall_role.missed_ports import moved_containers, moved_services
from .._roles.services_role.ports import container_ports, listening_ports, ports_of
from .._runtime.ansible_internals import COLLECTION
from .task import current_run

GUARD_SECONDS = 10.0
"""The guard reports the limits of an earlier task only after its next check."""


def _new_ports(ports: Mapping[str, Port], report: Document, role: str) -> list[Port]:
    """Return the ports that are not published yet."""
    # without a live manager, the module has the better message
    published = report.get("_published", ports)
    if role == "containers":
        published = listening_ports(report)
    return [port for name, port in ports.items() if name not in published]


def _lacking(limits: Sequence[Published], ports: Mapping[str, Port], report: Document, role: str) -> list[str]:
    """Return the limits of new ports that the report of a host does not show."""
    current = parse_published(report.get("_limits") or ())
    return [limit.subject for limit in unenforced(cut_to(limits, _new_ports(ports, report, role)), current)]


def _valid_ports(entries: Sequence[Json], role: str) -> dict[str, Port]:
    """The module has not validated its entries yet, and reports their mistakes."""
    try:
        return container_ports(entries) if role == "containers" else ports_of(entries)
    except AttributeError, TypeError:
        return {}


def limit_problems(action: Any, variables: Mapping[str, Any], entries: Sequence[Json], role: str = "services or stacks") -> list[str]:
    """Return a problem if these entries would open a port without its limit. Warns if that is not certain. The `role` would set it."""
    has_limits = "swarm_published" in variables or "firewall_published" in variables
    if not has_limits or variables.get("ansible_role_name", "").startswith(COLLECTION):
        return []
    run = current_run(action, variables)
    limits = requested_limits(run.site[run.caller])
    ports = _valid_ports(entries, role)
    if "firewall" in run.skipped_tags or not (limits and ports):
        return []
    engine = {name: value for name, value in action._task.args.items() if name in ("docker_host", "timeout")}

    def read() -> Any:
        return action._execute_module(f"{COLLECTION}cluster_info", {**engine, "gather": ["_ports", "nodes"]}, task_vars=variables)

    def is_certain(report: Document) -> bool:
        # in check mode, an earlier task can have planned the limit
        return report.get("_limits") is not None and not run.check_mode

    report = look_until(read, lambda found: not (is_certain(found) and _lacking(limits, ports, found, role)), GUARD_SECONDS)
    find_moved = moved_containers if role == "containers" else moved_services
    if problems := list(find_moved(run.site[run.caller], report, [entry for entry in entries if "name" in entry])):
        return problems
    if role != "containers" and (problems := down_problems(run, report, limits, _new_ports(ports, report, role), entries)):
        return problems
    lacking = _lacking(limits, ports, report, role)
    if not lacking:
        return []
    reason = f"swarm_published limits {list_names(lacking)}, but a module sets no limit"
    fix = f"First run the role firewall on all nodes, or use the role {role}."
    if is_certain(report):
        return [f"{reason}, and {run.host} lacks it. {fix} {WAY_AROUND}"]
    Display().warning(f"{reason}, and cannot tell whether the nodes have it. {fix}")
    return []
