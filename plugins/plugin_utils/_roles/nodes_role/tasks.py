# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role nodes."""

from ....module_utils._base.core.own_keys import left_keys
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._cluster.membership.problems import LEAVE
from ....module_utils._cluster.nodes.model import DATA_LABELS
from ....module_utils._cluster.nodes.own_labels import left_by, own_labels, with_record, without_record
from ..._model.owners import place_of_keys
from ..._model.removals import notes_by_folder, with_kept, with_warnings
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import Variables
from ..._results.hosts import NODES_CHOICE, NODES_INFO, NodesChoice
from ..cluster_role.tasks import NO_NETWORKS, staying_manager
from ..registry_logins import registry_logins
from ..whole_entries import keys_of_inventory
from .availability import listed_node


def _role(run: Run, host: str, managers: set[str]) -> str:
    return run.site[host].nodes_role or ("manager" if host in managers else "worker")


def promoted_hosts(run: Run) -> list[str]:
    """Return the workers that become managers."""
    managers = set(run.site.groups_of("nodes_managers_group").managers)
    workers = [name for name in run.active if run.info_of(name)["membership"]["role"] == "worker"]
    return [name for name in workers if _role(run, name, managers) == "manager"]


@decision()
def choose_nodes_manager(run: Run) -> NodesChoice:
    """Return the manager that changes the nodes, if possible one that stays a manager. Otherwise it is `demoted_last`, by another one."""
    staying, live = run.site.groups_of("nodes_managers_group").managers, run.view.get("managers", [])
    chosen = run.own.nodes_manager or staying_manager(run, staying) or next(iter(staying), "")
    # hosts that could not be read or have failed since then are no longer in the run
    missing = [name for name in staying if name not in run.active and name not in live]
    managers = [name for name in run.active if run.info_of(name)["membership"]["role"] == "manager"]
    leaving = sorted(name for name in managers if _role(run, name, set(staying)) == "worker")
    message = (
        f"{list_names(leaving)}: not demoted, because these hosts of the managers' group did not answer as managers: "
        f"{list_names(missing)}. Make sure that Ansible reaches them, and run again. Remove them from the group only if they are lost."
    )
    problems = [message] if missing and leaving else []
    if run.pending("nodes") and run.live_manager in leaving and chosen not in run.targeted:
        problems.append(f"{run.live_manager}: after its demotion, this run would have no manager. Add {chosen} to --limit.")
    return NodesChoice(
        manager=chosen or run.host, demoted_last=chosen in leaving, leaving=leaving, promoted=promoted_hosts(run), problems=problems
    )


def _is_in_other_swarm(run: Run, host: str) -> bool:
    """Return whether the plan of the role cluster has the problem that the swarm does not list the node of a host."""
    if not (run.pending("cluster") and run.live_manager and run.info_of(run.live_manager).get("nodes")):
        return False
    return bool(run.info_of(host)["membership"]["node_id"]) and not listed_node(run, host)


def left_labels(run: Run, host: str) -> list[str]:
    """Return the labels of a node that stay without a line, although a whole inventory with the variable would remove them."""
    labels, own = listed_node(run, host).get("labels") or {}, run.site[host]
    if run.own.value("nodes_merge_labels") or not _has_labels(own):
        left = left_keys(own.nodes_labels, own_labels(labels))
        return list(left if not left or _listed_labels(run, host) is None else _left_by(run, host))
    others = {name: value for name, value in without_record(labels).items() if not name.startswith(DATA_LABELS)}
    return list(left_keys(own.nodes_labels, others)) if run.removal_obstacle else []


def _left_by(run: Run, host: str) -> dict[str, str]:
    """Return the labels that a node keeps because another place has set them, each with its folder."""
    if _listed_labels(run, host) is None:
        return {}
    own = run.site[host]
    return left_by(own.nodes_labels, listed_node(run, host).get("labels") or {}, place_of_keys(own, "nodes_labels"))


def _has_labels(own: Variables) -> bool:
    return bool(own.nodes_labels) or "swarm_labels" in own.raw


def _listed_labels(run: Run, host: str) -> Json | None:
    return keys_of_inventory(run, host, "nodes_labels") if run.own.value("nodes_merge_labels") else None


def _with_kept_labels(run: Run, result: Json) -> Json:
    """Add the fault or the warnings for the labels that the role may not remove."""
    if not run.removal_obstacle:
        return with_warnings(result, label_notes(run))
    return with_kept(run.own, result, [f"label {label} on {host}" for host in run.active for label in left_labels(run, host)])


def label_notes(run: Run) -> list[str]:
    """Return a note for each other place whose labels the nodes keep."""
    return notes_by_folder({f"label {label} on {host}": folder for host in run.active for label, folder in _left_by(run, host).items()})


@module_task(without_plan=_with_kept_labels)
def update_nodes(run: Run) -> Json:
    """Return the role, availability and labels of the node of each host."""
    managers, chosen = set(run.site.groups_of("nodes_managers_group").managers), choose_nodes_manager(run)["manager"]
    entries = []
    for name in run.active:
        if _is_in_other_swarm(run, name):
            continue
        own, role = run.site[name], _role(run, name, managers)
        entry = {"id": run.info_of(name)["membership"]["node_id"], "name": name}
        listed = _listed_labels(run, name)
        if listed is not None:
            entry["labels"] = {**own.nodes_labels, **with_record(listed, place_of_keys(own, "nodes_labels"))}
        elif _has_labels(own):
            entry["labels"] = own.nodes_labels
        if own.nodes_availability:
            entry["availability"] = own.nodes_availability
        demoted_last = role == "worker" and name == chosen
        if not demoted_last:
            entry["role"] = role
        entries.append(entry)
    options = {"nodes": entries, **run.own.options("nodes", "merge_labels", "zone_label", "accept_data_loss", "wait_timeout")}
    if not options.get("merge_labels", True) and run.removal_obstacle:
        options["merge_labels"] = True
    drains = any(entry.get("availability") == "drain" for entry in entries)
    facts = {
        "demoted_later": [entry["id"] for entry in entries if "role" not in entry],
        "keeps_services": drains and not run.own.value("swarm_allow_interruption"),
    }
    if facts["keeps_services"]:
        options.update(registry_logins(run))
    site = {name: value for name, value in facts.items() if value}
    return {**options, "_site": site} if site else options


@module_task()
def demote_last_manager(run: Run) -> Json:
    """Return the demotion of the manager that changed the other nodes."""
    name = run.result(NODES_CHOICE)["manager"]
    node = {"id": run.info_of(name)["membership"]["node_id"], "name": name, "role": "worker"}
    return {"nodes": [node], **run.own.options("nodes", "zone_label", "wait_timeout")}


@decision()
def list_demoted_restarts(run: Run) -> Json:
    """Return the demoted nodes that need a restart, and a fault for each one that has not become a worker.

    If Docker reconnected to the swarm as a manager, it cannot create networks as a worker.
    """
    reports = {name: info for name in run.active if "membership" in (info := run.site[name].result(NODES_INFO))}
    restarts = {name: NO_NETWORKS for name, info in reports.items() if info["membership"]["restart_needed"]}
    fix = f"Make sure that it reaches the managers on port 2377/tcp, {LEAVE}, and run site to join it again."
    faults = [
        f"{name}: this host is demoted, but has not become a worker. {fix}" for name, info in reports.items() if not info["is_worker"]
    ]
    return {"restarts": restarts, "faults": faults}


def other_manager(run: Run, host: str) -> str:
    """Return the manager that changes the node of a host while its Docker restarts: another one, if there is one."""
    return str(next((name for name in run.view.get("managers", ()) if name != host), host))


@decision()
def choose_successor(run: Run) -> Json:
    """Return the manager that demotes the one that has changed the other nodes."""
    return {"manager": other_manager(run, run.result(NODES_CHOICE)["manager"])}
