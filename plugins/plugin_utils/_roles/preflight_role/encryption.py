# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a run must test ESP between hosts that are already in the swarm."""

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._diagnosis.preflight.peers import ALL_PORTS, ESP, NO_PORTS
from ....module_utils._networks.definitions.model import is_encrypted
from ..._model.run import Run
from ..entries import names, present
from ..networks_role.requested import requested_ingress, stack_networks
from .checks import CHECKS

ROLES = ("ingress", "networks", "stacks")
FOR_ENCRYPTION = ("PortReachable", "PathMTU", "EngineVersions", "EngineVulnerable")


def newly_encrypted(run: Run, manager: str) -> list[str]:
    """Return the encrypted networks that this run or role creates in a swarm of several nodes."""
    info = run.info_of(manager) if manager else {}
    if "overlays" not in info or len(info.get("nodes", ())) < 2 or "preflight" in run.skipped_tags:
        return []
    own = run.site[manager]
    # a deploy does not change a network that other services share
    unchanged = names(info.get("networks", ())) if run.selection else ()
    by_role = {
        "ingress": requested_ingress(own),
        "networks": [network for network in own.networks_list if network["name"] not in unchanged],
        "stacks": stack_networks(own),
    }
    imported = [] if run.selection else [role for role in ROLES if role in run.roles]
    requested = [network for role in imported or filter(run.selects, by_role) for network in present(by_role[role])]
    return [name for name in names(filter(is_encrypted, requested)) if name not in info["overlays"]["encrypted"]]


def _before_change(run: Run) -> bool:
    """Return false if the user has asked for the role preflight itself."""
    return run.with_plan or any(role in run.roles for role in ROLES)


def member_options(run: Run) -> Json:
    """Return what members test. The firewall of a host counts unless this run can still open it."""
    if not _before_change(run):
        in_use = run.info_of(run.hosts.manager or run.host).get("overlays", {}).get("encrypted")
        return {"_members": ALL_PORTS, "_firewall": bool(in_use and not run.view["new_hosts"])}
    if not run.hosts.newly_encrypted:
        return {"_members": NO_PORTS}
    opens = run.selects("firewall") if run.in_site else bool(run.own.raw.get("ansible_check_mode"))
    options: Json = {"_members": ESP, "_firewall": not opens}
    tested = {peer["address"] for peer in run.hosts.preflight_peers}
    untested = [address for address in run.hosts.node_addresses if address not in tested]
    if untested and _left_out(run):
        options["_untested"] = untested
    return options


def _left_out(run: Run) -> list[str]:
    """Return the nodes that are not in the run."""
    return [*(name for name in run.site.groups.hosts if name not in run.active), *run.hosts.unlisted]


def unrelated_checks(run: Run) -> list[str]:
    """Return the checks that are not about encryption, if that is the only reason for the test."""
    joins = run.view["new_hosts"] and run.planning and run.selects("cluster", "preflight")
    return [name for name in CHECKS if name not in FOR_ENCRYPTION] if _before_change(run) and not joins else []


def untested_hosts(run: Run) -> list[str]:
    """Return a warning if the test of ESP left out hosts."""
    left_out = _left_out(run)
    if not (left_out and run.hosts.newly_encrypted):
        return []
    return [
        f"{list_names(left_out)}: these nodes are not in the run, so it has not tested that ESP reaches them. "
        f"The encryption of {list_names(run.hosts.newly_encrypted)} needs it. Run the playbook preflight on all hosts."
    ]
