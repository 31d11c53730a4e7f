# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The role prune turns the calls that have run into entries for the roles services, attachments and networks."""

from collections.abc import Iterator, Sequence

from ansible import context

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ..._inventory.variables import Parsed
from ..._model.partial_entries import partial_entries
from ..._model.removals import kept_faults
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import OF_INVENTORY
from ..._results.objects import PRUNE_ENTRIES, PRUNE_INFO
from ..._runtime.ansible_internals import extra_variables
from ..attachments_role.tasks import usable_networks
from ..entries import names, present
from .calls import Call, absent_entries, recorded_calls

OF_MOLECULE = ("notest", "molecule-notest", "molecule-idempotence-notest")
"""Molecule skips these tags in each playbook."""


def _own_calls(run: Run, role: str) -> list[Call]:
    """Return the calls of a role for this swarm."""
    return [call for call in recorded_calls() if call.role == role and tuple(call.swarm) == run.site.groups.managers]


@module_task(only_reads=True)
def read_owners(run: Run) -> Json | None:
    """Return the options of cluster_info, if a call has asked for `exclusive`."""
    is_asked = any(call.exclusive for role in ("services", "networks") for call in _own_calls(run, role))
    return {"gather": ["_owners"]} if is_asked and run.live_manager else None


@decision()
def choose_pruned(run: Run) -> Json:
    """Return the entries for `services` and `networks`, and by host those for `local` networks and `attachments`.

    If the role may not remove, the attachments are `held` instead.
    """
    local: dict[str, list[Json]] = {host: [] for host in run.active}
    for call in _own_calls(run, "networks"):
        for host in set(call.by_host).intersection(local):
            local[host] += [entry for entry in call.by_host[host] if entry not in local[host]]
    attachments = {host: _attachments(run, host) for host in run.active}
    absent_configs = [entry["name"] for entries in local.values() for entry in entries]
    unlisted = {role: list(_unlisted(run, role, absent_configs)) for role in ("services", "networks")}
    faults = _kept_faults(run, [f"{found['kind']} {found['name']}" for objects in unlisted.values() for found in objects])
    held = {}
    if run.removal_obstacle or _obstacle(run):
        unlisted, attachments, held = {"services": [], "networks": []}, {}, attachments
    problems = [problem for role, objects in unlisted.items() for problem in _problems(run, role, objects)]
    left = [name for call in _own_calls(run, "networks") for name in call.absent if name not in _listed("networks")]
    networks = absent_entries(list(dict.fromkeys([*left, *names(unlisted["networks"])])))
    entries = {"services": absent_entries(names(unlisted["services"])), "networks": networks, "local": local, "attachments": attachments}
    return {**entries, "held": held, "problems": [*problems, *_overridden(entries)], "faults": faults}


def _with_kept_attachments(run: Run, result: Json) -> Json:
    kept = [step["item"] for step in result.get("steps", ()) if step["action"] == "disconnect"]
    return {**result, "steps": [], "faults": _kept_faults(run, kept)}


@module_task(after=_with_kept_attachments)
def find_kept_attachments(run: Run) -> Json | None:
    """Return the options that plan which networks the containers of this host would lose."""
    held = run.result(PRUNE_ENTRIES)["held"].get(run.host)
    return {"attachments": held, "exclusive": True, **usable_networks(run)} if held else None


def _kept_faults(run: Run, kept: Sequence[str]) -> list[str]:
    """Return a fault if the role may not remove these objects."""
    if kept and (obstacle := _obstacle(run)):
        return [f"The role prune keeps {list_names(kept)}, because {obstacle}."]
    return kept_faults(run.own, kept)


def _overridden(entries: Json) -> Iterator[str]:
    """Yield a problem for each extra variable that wins over the entries which the role passes on."""
    removes_networks = bool(entries["networks"]) or any(entries["local"].values())
    passed = {
        "services_list": entries["services"],
        "attachments_list": any(entries["attachments"].values()),
        "networks_list": removes_networks,
        "networks_local": removes_networks,
    }
    for name in passed:
        if passed[name] and name in extra_variables():
            yield f"{name}: -e overrides the entries with which the role prune removes. Pass this list as {OF_INVENTORY[name]}."


def _listed(role: str) -> set[str]:
    """Return the names that any call has kept. A task with a module does not say for which swarm it is."""
    return {name for call in recorded_calls() if call.role == role for name in call.present}


def _unlisted(run: Run, role: str, absent_configs: Sequence[str]) -> Iterator[Json]:
    """Yield the objects of this collection that `exclusive` of a call covers, and that neither a call nor the inventory has."""
    teams = {call.team for call in _own_calls(run, role) if call.exclusive}
    if not teams:
        return
    kept = _listed(role).union(*(names(present(parsed.value or ())) for parsed in _of_inventory(run, role)))
    for found in run.result(PRUNE_INFO).get("_owners", ()):
        # with config_from, Docker allows no label that shows who created a network
        is_ours = (found["is_ours"] and not found["stack"]) or found["config_from"] in absent_configs
        if f"{found['kind']}s" == role and is_ours and found["name"] not in kept and teams & {None, found["team"]}:
            yield found


def _of_inventory(run: Run, role: str) -> list[Parsed]:
    hosts = dict.fromkeys((run.host, run.live_manager or run.host))
    return [partial_entries(run.site[host], f"{role}_list", ("name", "state")) for host in hosts]


def _problems(run: Run, role: str, unlisted: Sequence[Json]) -> Iterator[str]:
    """Yield why the lists cannot be trusted. A mistyped variable gives an empty list, too."""
    if not unlisted:
        return
    yield from (problem for parsed in _of_inventory(run, role) for problem in parsed.problems)
    calls, owners = _own_calls(run, role), run.result(PRUNE_INFO)["_owners"]
    teams = {found["name"]: found["team"] for found in owners if f"{found['kind']}s" == role}
    for team in {call.team for call in calls if call.exclusive}:
        removed = [found["name"] for found in unlisted if team in (None, found["team"]) and found["is_ours"]]
        # in check mode, a new service does not exist
        entries = [name for call in calls if call.team == team for name in call.present if team in (None, teams.get(name, team))]
        if removed and not entries:
            scope = "" if team is None else f" of the team {team!r}"
            fix = "Correct the list, or give each of them an entry with `state: absent`."
            yield f"{role}_exclusive: no call has an entry{scope}, so the role would remove {list_names(removed)}. {fix}"


def _attachments(run: Run, host: str) -> list[Json]:
    """Return all networks of the containers that a call with `exclusive` has listed."""
    entries = [entry for call in _own_calls(run, "attachments") for entry in call.by_host.get(host, ())]
    exclusive = {entry["container"] for entry in entries if entry["exclusive"]}
    pairs = dict.fromkeys((entry["container"], entry["network"]) for entry in entries if entry["container"] in exclusive)
    return [{"container": container, "network": network} for container, network in pairs]


def _obstacle(run: Run) -> str:
    """Return why a call with more entries can be missing. Empty if all have run."""
    raw = run.own.raw
    options = {
        "--tags": "all" not in raw.get("ansible_run_tags", ("all",)),
        "--skip-tags": set(raw.get("ansible_skip_tags", ())).difference(OF_MOLECULE),
        "--limit": raw.get("ansible_limit"),
        "--start-at-task": context.CLIARGS.get("start_at_task"),
    }
    if option := next((name for name, is_set in options.items() if is_set), ""):
        return f"{option} can have left out a call. Run the whole playbook"
    if not all(call.is_valid for call in recorded_calls()):
        return "a call has failed. Correct its entries"
    return run.skipped_calls()
