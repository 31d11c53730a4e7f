# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One plan for all hosts and the swarm, from the plans of the modules on each host."""

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, repeat

from ...module_utils._base.core.formats import versioned
from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._roles.checks_role.answers import settings
from .._roles.services_role.tasks import LATER
from .phases import BY_NAME, PHASES, Phase, includes

SWARM = "swarm"
"""The place of changes that apply to the whole swarm."""
MAX_PLACES = 3
NOT_APPLIED, INCOMPLETE, APPLIED = "not_applied", "incomplete", "applied"
"""The `outcome` of a run."""
RESTORES = "restarts Docker, unless it restores them"
BESIDE_RULES = ("require", "guard", "update")
"""The steps of the firewall that keep their own line: a package, the guard, and a rule of Docker."""
MOVES_TASKS = "its tasks move to other nodes"


@dataclass(frozen=True)
class Change:
    """One change of the site. `where` has the hosts on which it is made, or the swarm.

    The table has one line for all changes with the same topic, such as the files and values that prepare a kernel. Each of the `topics`
    has an action and a description.
    The `digest` stands for all values that the change writes. `hidden` is true if no output shows some of them.
    `options` decide how the change ends, such as "on_failure=rollback".
    `only_credentials` is true if the change only renews a registry login.
    """

    phase: str
    where: tuple[str, ...]
    action: str
    description: str
    impact: str = ""
    call: str = ""
    topics: tuple[tuple[str, str], ...] = ()
    digest: str = field(default="", compare=False)
    hidden: bool = field(default=False, compare=False)
    options: Sequence[str] = field(default=(), compare=False)
    only_credentials: bool = field(default=False, compare=False)

    @property
    def role(self) -> str:
        return BY_NAME[self.phase].role


@dataclass(frozen=True)
class SitePlan:
    """All changes, and all reasons why they cannot be applied. `hosts` is the number of planned hosts, `phases` are the planned ones."""

    changes: tuple[Change, ...]
    problems: tuple[str, ...]
    warnings: tuple[str, ...]
    hosts: int
    phases: frozenset[str] = frozenset()
    assumed: bool = False
    """True if the Engine of a node could not be read. Its swarm can then need more than the plan shows."""
    unplanned: tuple[str, ...] = ()
    """The hosts of the run that have no plan, since they are unreachable or have failed."""
    unlisted: tuple[Json, ...] = ()
    """The objects of the swarm that the inventory lacks, each with its `kind` and `name`, and a container with its `host`."""
    subject: str = ""
    """What the plan is limited to, such as "stack shop"."""
    scope: str = ""
    """The sentence that names what was compared, if tags or `--limit` leave something out."""
    without_hosts: tuple[str, ...] = ()
    """The warnings as the modules return them, without the hosts that `warnings` puts before each."""
    faults: tuple[str, ...] = ()
    """What is still wrong after the changes. The run applies them, and then fails."""
    notes: tuple[str, ...] = ()
    """What the run keeps on purpose, such as the build of a database."""

    @property
    def status(self) -> str:
        """Return the status for scripts, since Ansible has the same exit code for drift and for errors."""
        if self.problems or self.unplanned:
            return "error"
        if self.changes or self.without_entry:
            return "changes"
        return "faults" if self.faults else "unchanged"

    @property
    def without_entry(self) -> list[Json]:
        """Return the unlisted objects that count as drift."""
        return [entry for entry in self.unlisted if entry.get("drift")]

    @property
    def swarm(self) -> bool:
        """Return false if only hosts were planned: the run has no manager, or tags exclude the swarm.

        Nodes are also planned without one.
        """
        return any(BY_NAME[name].manager for name in self.phases - {"nodes"})

    @property
    def roles(self) -> list[str]:
        """Return the roles that have something to do."""
        return list(dict.fromkeys(change.role for change in self.changes))

    @property
    def includes(self) -> list[Json]:
        """Return the files of tasks that apply the plan."""
        if self.assumed and self.changes:
            return includes(self.phases, self.phases)
        actions = {change.action for change in self.changes if change.role in ("cluster", "nodes")}
        # the role cluster creates the ingress network of a new swarm
        done = {"ingress"} if "init" in actions else set()
        changing = {change.phase for change in self.changes} - done
        return includes(self.phases, changing | actions)

    def shown(self) -> Json:
        """Return the plan as JSON."""
        fields = ("role", "where", "action", "description", "impact", "call", "digest", "options")
        changes = []
        for change in self.changes:
            changes.append({name: getattr(change, name) for name in fields if getattr(change, name)})
        lists = {name: [*getattr(self, name)] for name in ("problems", "faults", "warnings", "roles", "unplanned", "unlisted")}
        return versioned("plan", {"status": self.status, "outcome": NOT_APPLIED, "changes": changes, **lists})


def plan_site(
    hosts: Mapping[str, Mapping[str, Json]],
    other_phases: Iterable[str] = (),
    problems: Iterable[str] = (),
    warnings: Iterable[str] = (),
    faults: Iterable[str] = (),
) -> SitePlan:
    """Return the plan of the site.

    `hosts` has the plans of each host by name. `problems`, `warnings` and `faults` come from the comparison of the hosts.
    """
    by_phase: dict[str, list[tuple[str, Json]]] = {}
    for host, plans in hosts.items():
        for name, plan in plans.items():
            by_phase.setdefault(plan.get("phase", name), []).append((host, plan))
    changes: dict[Change, list[Change]] = {}
    given = {"problems": problems, "warnings": warnings, "faults": faults, "notes": ()}
    places: dict[str, dict[str, dict[str, None]]] = {kind: {text: {} for text in texts} for kind, texts in given.items()}
    for phase in PHASES:
        for host, plan in by_phase.get(phase.name, ()):
            for change in _changes(phase, host, plan):
                changes.setdefault(replace(change, where=()), []).append(change)
            place = {} if phase.manager else {host: None}
            for kind, of_kind in places.items():
                for text in plan.get(kind, ()):
                    of_kind.setdefault(text, {}).update(place)
    merged = sorted(map(_merged, changes.values()), key=lambda change: change.phase in LATER.values())
    return SitePlan(
        changes=tuple(merged),
        problems=_texts(places["problems"], len(hosts)),
        warnings=_texts(places["warnings"], len(hosts)),
        faults=_texts(places["faults"], len(hosts)),
        notes=_texts(places["notes"], len(hosts)),
        hosts=len(hosts),
        phases=frozenset((*by_phase, *other_phases)),
        without_hosts=tuple(places["warnings"]),
    )


def _merged(same: Sequence[Change]) -> Change:
    """Return one change for the same one on several hosts. It has no digest unless each of them has one."""
    return replace(
        same[0],
        where=tuple(dict.fromkeys(place for change in same for place in change.where)),
        digest=_one_digest([change.digest for change in same]),
        hidden=any(change.hidden for change in same),
        options=sorted({option for change in same for option in change.options}),
    )


def _one_digest(digests: Sequence[str]) -> str:
    return hashlib.sha256(" ".join(sorted(digests)).encode()).hexdigest() if all(digests) else ""


def places_text(places: Sequence[str], hosts: int) -> str:
    """Return where a change is made or a problem was found, in short."""
    if len(places) == hosts and hosts > 1:
        return "both hosts" if hosts == 2 else f"all {hosts} hosts"
    return ", ".join(places) if len(places) <= MAX_PLACES else f"{len(places)} hosts ({', '.join(places[:MAX_PLACES])}, ...)"


def _texts(found: Mapping[str, Iterable[str]], hosts: int) -> tuple[str, ...]:
    """Return the messages, each with the hosts that returned it."""
    return tuple(f"{places_text(tuple(places), hosts)}: {text}" if places else text for text, places in found.items())


def _changes(phase: Phase, host: str, plan: Json) -> Iterator[Change]:
    """Yield the changes of one plan: its steps, what the role restarts for it, and what it waits for."""
    place = (SWARM,) if phase.manager else (host,)
    results = plan["results"]
    digests: Iterator[Json] = chain(plan.get("_digests", ()), repeat({}))
    for step, values in zip(plan["steps"], digests, strict=False):
        # a swarm begins on one host, which can need its docker_gwbridge first
        begins = step["action"] == "init" or (phase.name, step["action"]) == ("cluster", "create")
        where = (host,) if begins else place
        impact = step.get("impact") or ""
        topics = () if impact else _topics(phase, step["action"], plan)
        yield Change(phase.name, where, step["action"], step["description"], impact, step.get("call") or "", topics, **values)
    if results.get("_restart_reason"):
        yield Change(phase.name, place, "restart", f"restart Docker: {results['_restart_reason']}", MOVES_TASKS)
    if results.get("saved_availability"):
        yield Change(
            phase.name, place, "update", f"set the availability to {results['saved_availability']} again, after an interrupted run"
        )
    if results.get("missing_docker_rules"):
        lost = ", ".join(results["missing_docker_rules"])
        yield Change(phase.name, place, "restart", f"restore rules of Docker that a reload or flush has removed: {lost}", RESTORES)
    if results.get("needs_drain"):
        yield Change(phase.name, place, "replace", "recreate docker_gwbridge", MOVES_TASKS)
    for pending in plan["pending"]:
        yield Change(LATER.get(phase.name, phase.name), place, "wait", f"wait: {pending}")


def _topics(phase: Phase, action: str, plan: Json) -> tuple[tuple[str, str], ...]:
    """Return what a step is part of: the first preparation of a kernel, or the requested changes of the firewall."""
    if phase.name == "host" and not plan.get("prepared") and action in ("load", "set", "write", "unmanage"):
        return (("create", "prepare the kernel and the network services for the swarm, now and at boot"),)
    if action in BESIDE_RULES:
        return ()
    return tuple((verb, text) for verb, text in plan.get("summary", ()))


def untested(run: Run, plan: SitePlan) -> list[str]:
    """Return what only the run itself tests.

    A plan cannot know these things, and a run with --check must not promise too much.
    """
    roles = {change.role for change in plan.changes if change.action not in ("wait", "remove")}
    deploys = not roles.isdisjoint(("services", "stacks"))
    texts = []
    if deploys and not run.live_manager:
        texts.append("whether the registries have the images and accept the logins. This needs a running swarm.")
    if "volume_backups" in roles:
        texts.append("whether the repositories of the backups accept their keys and passwords. The run opens them.")
    if deploys and settings(run).value("swarm_checks"):
        texts.append("whether the changed services are healthy and pass swarm_checks.")
    return texts
