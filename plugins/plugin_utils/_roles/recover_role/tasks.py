# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the role recover can force a new cluster without splitting the swarm, and which lost nodes it removes."""

from collections.abc import Iterator

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership.model import majority
from ....module_utils._cluster.membership.problems import is_unreadable
from ....module_utils._operations.swarm.recovery import unreadable_state
from ..._model.node_names import node_names
from ..._model.run import Run
from ..._model.tasks import Outcome, decision, last_lines, next_command
from ..._results.common import RECOVER_LISTED
from ..._results.operations import RECOVER_LOST, RECOVER_MESH, RECOVER_PLAN, RECOVER_WAITS, LostNodes, Recovery, RecoveryNode
from ..readdress_role.tasks import requested_addresses

CONFIRMATION = "force a new cluster"
DELAY = 5
"""The seconds between two reads of the role."""


@decision()
def confirm_recovery(run: Run) -> RecoveryNode:
    """Return the `node`, and how often the role looks for a leader (`attempts`) and for the other nodes (`retries`). Raises SwarmError."""
    host = run.own.value("recover_node")
    if run.own.value("recover_confirmation") != CONFIRMATION or host not in run.active:
        raise SwarmError(
            f"Nothing was changed. Set recover_node to a remaining manager that answers (-e recover_node=manager1), and type: "
            f"{CONFIRMATION} (or set -e '{{recover_confirmation: {CONFIRMATION}}}')."
        )
    own = run.site[host]
    return {
        "node": host,
        "attempts": -(-own.value("recover_leader_timeout") // DELAY) + 1,
        "retries": own.value("recover_wait_timeout") // DELAY,
    }


@decision()
def plan_recovery(run: Run) -> Recovery:
    """Return the addresses of the new cluster and the names of the `lost` nodes, or the first reason against it."""
    host = run.own.value("recover_node")
    reasons = [*_only_moved(run, host), *_second_swarm(run, host), *_damaged(run, host)]
    problems = [f"{reasons[0]} Nothing was changed."] if reasons else []
    moved = f"{host}: it no longer has its address, so the other nodes will not find the new cluster. Run the playbook readdress next."
    warnings = [moved] if _address_gone(run, host) and not problems else []
    return {
        "addresses": requested_addresses(run, host, "recover"),
        "lost": _lost(run, host),
        "moved": _address_gone(run, host),
        "problems": problems,
        "warnings": warnings,
    }


def _lost(run: Run, host: str) -> list[str]:
    """Return the entries of recover_remove. An old address of the remaining manager is no lost node."""
    names = [name.strip() for entry in run.site[host].value("recover_remove") for name in entry.split(",") if name.strip()]
    return [name for name in names if name not in _old_addresses(run, host)]


def _old_addresses(run: Run, host: str) -> set[str]:
    """Return the addresses that the swarm has for a host, but the host does not."""
    info = run.info_of(host)
    facts = info.get("host") or {}
    stored = {"address_here": info.get("membership", {}).get("node_addr", ""), "manager_addr_here": facts.get("manager_addr", "")}
    return {host_part(address) for here, address in stored.items() if facts.get(here) is False}


def _address_gone(run: Run, host: str) -> bool:
    return run.info_of(host)["host"].get("address_here") is False


def _damaged(run: Run, host: str) -> Iterator[str]:
    error = run.info_of(host)["membership"].get("error") or ""
    if is_unreadable(error):
        yield str(unreadable_state(error, host))


def _only_moved(run: Run, host: str) -> Iterator[str]:
    """Yield a problem if the host only changed its address.

    A new cluster would keep the old address in Raft, and the workers would stay down.
    """
    membership = run.info_of(host)["membership"]
    if _address_gone(run, host) and membership["live_manager"] and len(membership["managers"]) == 1:
        yield (
            f"{host}: the swarm has not lost its majority, but its only manager no longer has the address {membership['node_addr']}. Set "
            "the new address in the inventory, and run the playbook readdress."
        )


def _second_swarm(run: Run, host: str) -> Iterator[str]:
    """Yield why other managers could continue as a swarm of their own."""
    membership = run.info_of(host)["membership"]
    managers, answering = membership["managers"], membership["answering_managers"] or ()
    # after an earlier run, the host itself can already be the only manager
    live = [name for name in run.view["all_managers"] if name != host or len(managers) > 1]
    if live:
        yield (
            f"The swarm has a leader, so it has not lost its majority: {', '.join(live)} can manage it. Remove lost managers with the "
            "playbook remove_node, and add new ones with the playbook site."
        )
    explained = set(_lost(run, host))
    for name in run.names:
        explained |= _old_addresses(run, name)
    unlisted = [address for address in run.view["unlisted"] if address not in explained]
    if unlisted:
        yield (
            f"{host}: it knows managers that are not in the inventory: {', '.join(unlisted)}. They could be up and have a majority. Add "
            "them to the inventory. If they are lost for good, add their addresses to recover_remove."
        )
    # the list includes this manager
    if len(answering) - 1 >= majority(len(managers)):
        yield (
            f"{host}: it reaches no leader, but these managers answer: {', '.join(answering)}. Without {host}, they are still a majority, "
            "so a new cluster would be a second swarm. Let all managers reach each other over 2377/tcp. If the others must not continue, "
            "stop Docker on them."
        )


@decision()
def list_lost_nodes(run: Run) -> LostNodes:
    """Return the entries of the module nodes that remove the lost nodes. Raises SwarmError."""
    names, listed = _lost(run, run.host), run.result(RECOVER_LISTED)["nodes"]
    shown = node_names(run, listed)
    found = {
        name: [node for node in listed if name in (node["id"], shown[node["id"]], node["hostname"], node["address"])] for name in names
    }
    nodes = {node["id"]: node for matching in found.values() for node in matching}
    # the role asks for the addresses of managers outside of the inventory, but a former leader can be listed at 0.0.0.0
    unknown = ", ".join(name for name in names if not found[name] and name not in run.view["unlisted"])
    hint = "the swarm lists no node at this address. Find its ID with `docker node ls`, and remove it with the playbook remove_node."
    up = ", ".join(shown[node["id"]] for node in nodes.values() if node["state"] == "ready")
    state = "The new cluster exists, but no node was removed."
    if unknown:
        raise SwarmError(f"recover_remove: the swarm has no node {unknown}. {state} To remove one, run the playbook remove_node.")
    if up:
        raise SwarmError(f"recover_remove: these nodes are up: {up}. {state} Remove these nodes from recover_remove, and run again.")
    warnings = [f"recover_remove: {name}: {hint}" for name in names if not found[name]]
    return {
        "nodes": [{"id": node_id, "state": "absent"} for node_id in nodes],
        "names": [shown[node_id] for node_id in nodes],
        "warnings": warnings,
    }


@last_lines()
def recover_outcome(run: Run) -> Outcome:
    """Name the new manager, and what is left to do."""
    host, plan = run.result(RECOVER_WAITS)["node"], run.result(RECOVER_PLAN)
    done, following = [f"{host} is the only manager, and the swarm has a leader again."], []
    removed = run.site[host].result(RECOVER_LOST).get("names", ())
    if removed:
        done.append(f"Removed the lost nodes {', '.join(removed)}.")
    silent = [f"{name}: {problem} yet." for name in run.active for problem in run.site[name].result(RECOVER_MESH).get("problems", ())]
    if silent:
        done += silent
        following.append(next_command("If this stays so, find the cause", "doctor"))
    if run.site[host].value("recover_unlock_key"):
        following.append(f"Save the new unlock key: run `docker swarm unlock-key` on {host}.")
    if plan["moved"]:
        following.append(next_command("Give the nodes its new address", "readdress"))
    for lost in run.site.groups.managers:
        if "membership" not in run.info_of(lost) and not {lost, run.configured_address(lost)}.intersection([*removed, *plan["lost"]]):
            following.append(next_command(f"If {lost} is lost for good", f"remove_node -e removal_node={lost}"))
    following.append(next_command("Replace the lost managers in the inventory, then", "site"))
    return Outcome(done, (), following)
