# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of the playbooks, from what their tasks have registered. `meshwork.swarm._show` prints them."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from ...module_utils._base.core.wording import list_names
from .._model.run import Run
from .._plan.objects_alone import is_alone
from .._roles.firewall_role.outdated_nodes import missed_changes, missed_lines


@dataclass(frozen=True)
class Outcome:
    """What a playbook did, what it left out, and what to do next."""

    done: Sequence[str]
    omitted: Sequence[str] = ()
    following: Sequence[str] = ()


def _command(purpose: str, playbook: str) -> str:
    return f"{purpose}: ansible-playbook meshwork.swarm.{playbook}"


VERIFY = _command("Test the swarm", "verify")
READING = ("verify",)
"""These do the same in check mode."""


def outcome_of(playbook: str, run: Run) -> Outcome:
    """Return the outcome of a playbook. Ansible also reaches its last task if only some hosts have failed."""
    gone = [host for host in run.targeted if host not in run.active]
    planned = run.result("site_plan")["_planned"] if playbook == "site" else ()
    if run.selection or (playbook == "site" and is_alone(run)):
        # these runs leave out the hosts that they do not need
        gone = [host for host in gone if host in planned]
    failed = [host for host in gone if host in planned or "membership" in run.info_of(host)]
    unread = [host for host in gone if host not in failed]
    if failed:
        outcome = Outcome([f"Not complete: the run has failed on {', '.join(failed)}."], (), ["Correct the error above, and run again."])
    elif run.check_mode and playbook not in READING:
        outcome = Outcome(["Nothing was changed, because of --check."], (), ["To apply the plan, run again without --check."])
    else:
        outcome = OUTCOMES[playbook](run)
    if unread:
        return replace(outcome, omitted=[*outcome.omitted, f"{', '.join(unread)}, which Ansible could not read."])
    return outcome


def _site(run: Run) -> Outcome:
    plan = run.result("site_plan")
    missed = missed_changes(run)
    behind = list(dict.fromkeys([*missed, *plan["_unplanned"]]))
    following = [] if run.selection else [VERIFY]
    if behind:
        following.insert(0, _command(f"Update {list_names(behind)} as soon as possible", "site"))
    return Outcome([plan["_done"]], missed_lines(missed), following)


def _turns(run: Run, verb: str) -> Outcome:
    plan = run.result("maintenance_plan")
    hosts = [host for step in plan["steps"] for host in step["hosts"]]
    omitted = [f"{host}: it is not in the swarm." for host in run.active if host not in plan["members"]]
    if not hosts:
        return Outcome([f"No host was {verb}."], omitted)
    return Outcome([f"{verb.capitalize()} {', '.join(hosts)}."], omitted, [VERIFY])


def _backup(run: Run) -> Outcome:
    host = run.own.text("backup_host")
    file, manifest = run.site[host].text("backup_file"), run.site[host].result("backup_result")["manifest"]
    done = [f"{file} contains the state of swarm {manifest['cluster_id']} at {manifest['created']}, from {host}."]
    if manifest["autolock"]:
        done.append("To restore it, you need the unlock key.")
    restore = f"restore -e restore_node={host} -e restore_archive={shlex.quote(file)}"
    return Outcome(done, ["The data in volumes, which swarm_backups saves."], [_command("After a total loss", restore)])


def _recover(run: Run) -> Outcome:
    host, plan = run.result("recover_waits")["node"], run.result("recover_plan")
    done, following = [f"{host} is the only manager, and the swarm has a leader again."], []
    removed = run.site[host].result("recover_lost").get("names", ())
    if removed:
        done.append(f"Removed the lost nodes {', '.join(removed)}.")
    silent = [f"{name}: {problem} yet." for name in run.active for problem in run.site[name].result("__recover_mesh").get("problems", ())]
    if silent:
        done += silent
        following.append(_command("If this stays so, find the cause", "doctor"))
    if run.site[host].value("recover_unlock_key"):
        following.append(f"Save the new unlock key: run `docker swarm unlock-key` on {host}.")
    if plan["moved"]:
        following.append(_command("Give the nodes its new address", "readdress"))
    for lost in run.site.groups.managers:
        if "membership" not in run.info_of(lost) and not {lost, run.configured_address(lost)}.intersection([*removed, *plan["lost"]]):
            following.append(_command(f"If {lost} is lost for good", f"remove_node -e removal_node={lost}"))
    following.append(_command("Replace the lost managers in the inventory, then", "site"))
    return Outcome(done, (), following)


def _remove_node(run: Run) -> Outcome:
    node = run.own.value("removal_node")
    done = f"Removed {node} from the swarm." if run.result("removal_plan")["remove"] else f"{node} is not in the swarm."
    successors = run.result("removal_plan").get("successors")
    if successors:
        return Outcome([done, f"{', '.join(successors)} stays in the swarm as another node."], (), [])
    guard = (
        "The firewall rules and their guard stay on its host, and admit only the old peers. To remove both: "
        "ansible HOST --become -m meshwork.swarm.firewall -a state=absent"
    )
    kept = run.result("removal_plan").get("_kept_addresses", ())
    return Outcome([done], (), [*kept, _command("Remove its host from the inventory, then update the firewalls", "site"), guard])


def _readdress(run: Run) -> Outcome:
    plan = run.result("readdress_plan")
    if not plan["changes"]:
        return Outcome(["No node was moved."])
    return Outcome([f"These nodes use the addresses of the inventory: {', '.join(plan['_compared'])}."], (), [VERIFY])


def _rebalance(run: Run) -> Outcome:
    return Outcome(["Moved the tasks as shown above." if run.result("rebalance_result")["changed"] else "No task was moved."])


def _reset(run: Run) -> Outcome:
    done = f"These hosts are in no swarm: {', '.join(run.active)}."
    return Outcome([done], ["Docker, its images and its volumes stay."], [_command("Create a new swarm", "site")])


def _rotate(run: Run) -> Outcome:
    secrets, following = run.result("rotate_plan")["rotate"], []
    if "unlock_key" in secrets:
        following.append(f"Save the new unlock key: run `docker swarm unlock-key` on {run.live_manager}.")
    following.append(_command("Earlier archives have the old values. Make a new one", "backup"))
    return Outcome([f"Rotated {', '.join(secrets)}."], (), following)


def _scale(run: Run) -> Outcome:
    counts = ", ".join(f"{service['name']} to {service['replicas']}" for service in run.result("scale_plan")["services"])
    return Outcome([f"Scaled {counts}."], (), ["If the inventory or a Compose file sets the replicas, change them there, too."])


def _verify(run: Run) -> Outcome:
    skipped = len(run.result("verify_report")["skipped"])
    return Outcome(["No test has failed."], [f"{skipped} of the tests. See the lines `not tested` above."] if skipped else [])


OUTCOMES: Mapping[str, Callable[[Run], Outcome]] = {
    "backup": _backup,
    "mend": lambda _run: Outcome(["No problem remains."]),
    "readdress": _readdress,
    "rebalance": _rebalance,
    "reboot": lambda run: _turns(run, "rebooted"),
    "recover": _recover,
    "remove_node": _remove_node,
    "reset": _reset,
    "rotate": _rotate,
    "scale": _scale,
    "site": _site,
    "upgrade": lambda run: _turns(run, "upgraded"),
    "verify": _verify,
}
