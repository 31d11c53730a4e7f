# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The six rules of a month. The judge knows the commits, the events and what it sees, and nothing of the collection.

1. After exit code 0, each service is as its entry says, answers with the right build, and sees its markers. No file has had two writers.
2. Nothing is gone whose line is still written, or whose file the run could not read. Only its owner deletes a line unasked.
3. A second run changes nothing.
4. A return to what has worked passes without an edit, also with another tag, variable or secret.
5. The advice of a refusal gets the user through. The same mistake is refused again later.
6. What was broken before a run delays it by seconds, and stops no other deploy or rollback.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from itertools import combinations

from .commits import CONTAINER_NODE, CONTAINERS, PAGE, STACK, Commit, Entry, image_of
from .seen import Ended, Found, Seen
from .steps import DEPLOYS, Step

ABANDON, CONCURRENT = "meshwork.swarm.abandon", "meshwork.swarm.concurrent"
WITHOUT_HOME = {"meshwork.swarm.disposable", "meshwork.swarm.shared", CONCURRENT}
"""With these labels, the user has said that a task can start on other files."""
FOLLOWS_TAGS = ("stack", "service", "pipeline")


class Violation(AssertionError):
    """`kind` is the same for all cases of one fault."""

    def __init__(self, rule: int, kind: str, detail: object = "") -> None:
        super().__init__(f"rule {rule}: {kind}" + (f": {detail}" if detail else ""))
        self.kind = f"rule {rule}: {kind}"


def demand(holds: object, rule: int, kind: str, detail: object = "") -> None:
    if not holds:
        raise Violation(rule, kind, detail)


@dataclass
class Events:
    """What the world has done. `builds` has all builds of each image, the newest one last."""

    builds: dict[str, list[str]] = field(default_factory=dict)
    digests: dict[str, str] = field(default_factory=dict)
    lost: set[str] = field(default_factory=set)
    off: set[str] = field(default_factory=set)
    crashing: set[str] = field(default_factory=set)
    is_registry_down: bool = False
    skips_file: str = ""


@dataclass
class Past:
    """What the judge remembers of a service or a container."""

    passed: Entry | None = None
    """Its entry in the last run that passed."""
    working: Entry | None = None
    """Its entry in the last run after which it worked."""
    applied: Entry | None = None
    image: str = ""
    replicas: int = 1
    builds: dict[str, set[str]] = field(default_factory=dict)
    """What has last worked of each image."""
    served: str = ""
    """The image with its digest that has run for days. Its release has worked, whatever its checks say."""
    all_builds: set[str] = field(default_factory=set)
    markers: set[str] = field(default_factory=set)
    unproved_markers: set[str] = field(default_factory=set)
    """Those of the mounts that its last release has added."""
    homes: set[str] = field(default_factory=set)
    is_touched: bool = False
    """Whether anything but a deploy has changed it since the last one passed."""
    was_asked_for: bool = False
    owners: set[str] = field(default_factory=set)
    """Who can have defined it last. A run that has failed can have taken it over, or not."""


@dataclass(frozen=True)
class Run:
    step: Step
    commit: Commit
    allows_interruption: bool
    before: Seen
    ended: Ended
    after: Seen

    @property
    def entries(self) -> list[Entry]:
        """Those that the run is about."""
        step, entries = self.step, self.commit.entries.values()
        if step.what == "adopt":
            return list(entries)
        if step.what == "site":
            return [entry for entry in entries if not entry.place]
        if self.has_stack and step.what != "scale":
            return [entry for entry in entries if entry.in_stack]
        if step.what == "role":
            return [entry for entry in entries if (entry.kind, entry.place) == (Entry(step.name).kind, self.commit.place_of(step.name))]
        return [entry for entry in entries if entry.name == step.name]

    @property
    def has_stack(self) -> bool:
        return self.step.what in ("site", "stack", "pipeline") or Entry(self.step.name).in_stack

    @property
    def left_services(self) -> list[str]:
        """Those that a deploy must remove, since they have left the Compose file."""
        if not (self.step.what in DEPLOYS and self.has_stack and any(entry.in_stack for entry in self.entries)):
            return []
        return [name for name in self.before.objects if Entry(name).in_stack and name not in self.commit.entries]

    @property
    def is_refused(self) -> bool:
        return self.ended.code == 2 and self.before.definitions == self.after.definitions

    @property
    def replaced(self) -> list[str]:
        """The services that worked, and have other tasks now."""
        now = {name: found.identities for name, found in self.after.objects.items()}
        return [name for name, found in self.before.objects.items() if found.works and found.identities != now.get(name)]

    @property
    def lacks_variable(self) -> bool:
        """Whether a deploy of the stack comes from another shell than the one whose value the services have."""
        has_value = any(found.has_shell_value for found in self.before.objects.values())
        return has_value and self.step.what in DEPLOYS and self.has_stack and not self.step.exports

    def lost_lines(self, entry: Entry) -> frozenset[str]:
        """Return the variables of a service that a deploy of its entry would remove."""
        before = self.before.objects.get(entry.name)
        return before.env - self.commit.env(entry) if before and self.step.what in DEPLOYS else frozenset()

    def has_changed(self, name: str) -> bool:
        return name in self.after.objects and (
            name not in self.before.objects or self.before.objects[name].spec != self.after.objects[name].spec
        )

    def has_worked(self, name: str) -> bool:
        return name in self.before.objects and self.before.objects[name].works


def _form(entry: Entry | None) -> Entry | None:
    """Return an entry without what each release may change. Any number of tasks may write to a share."""
    if entry and entry.is_on_share:
        entry = replace(entry, replicas=None, starts_first=False)
    labels = {key: value for key, value in entry.labels.items() if key != ABANDON} if entry else {}
    return entry and replace(entry, tag="", place="", lines=frozenset(), labels=labels)


def _one_server_for_each_database(seen: Seen) -> None:
    servers = {name: found for name, found in seen.objects.items() if Entry(name).is_database}
    markers = {name: {marker for process in found.processes for marker in process.markers} for name, found in servers.items()}
    for one, other in combinations(markers, 2):
        demand(markers[one].isdisjoint(markers[other]), 1, "two servers run on one database", f"{one} and {other}")


def _one_build_for_each_tag(run: Run) -> None:
    applications = [run.after.objects[entry.name] for entry in run.entries if entry.in_stack and not entry.is_database]
    for one, other in combinations(applications, 2):
        if one.image == other.image and one.works and other.works:
            demand(one.builds == other.builds, 1, "a stack has two builds of one tag", f"{one.builds} and {other.builds}")


class Judge:
    def __init__(self, events: Events) -> None:
        self._events = events
        self._past: defaultdict[str, Past] = defaultdict(Past)
        self._written_tag = ""
        self._kept_tags: set[str] = set()
        """The values that `keep_env` can have while the inventory has the `_written_tag`."""
        self._secret = ""
        self._has_build_by_hand = False

    def event(self, step: Step, seen: Seen) -> None:
        """Note what an event has left. What the docker CLI has done to data is not the fault of a run."""
        if step.what.startswith("cli-"):
            self._past[step.name].is_touched = True
            self._past[step.name].markers.clear()
            self._has_build_by_hand |= step.what == "cli-image" and Entry(step.name).in_stack
            self._kept_tags |= {step.value} if step.what == "cli-image" and Entry(step.name).in_stack else set()
        if step.what == "days":
            for name in (name for name, found in seen.objects.items() if found.works):
                self._past[name].served = seen.objects[name].reference
                self._past[name].unproved_markers.clear()
        self._remember(seen)

    def any_run(self, run: Run) -> None:
        """Judge what holds whatever the exit code."""
        self._nothing_is_gone(run)
        _one_server_for_each_database(run.after)
        for name, found in run.after.objects.items():
            self._keeps_its_data(run, name, found)
            served, before = self._past[name].served, run.before.objects.get(name)
            if run.step.what == "site" and before and (before.reference, before.image) == (served, found.image):
                demand(found.reference == served, 1, "an outage has changed a build", name)
        waited_for = [name for name, found in run.after.objects.items() if run.has_changed(name) and not found.works]
        demand(waited_for or not run.ended.has_timed_out, 6, "the run has waited for what it has not changed")
        if run.is_refused and not self.obstacles(run):
            demand(not self._is_harmless(run), 4, f"a harmless {'deploy' if run.step.what in DEPLOYS else run.step.what} is refused")

    def passed(self, run: Run) -> None:
        for entry in run.entries:
            self._is_as_asked(run, entry, 1)
        # site and the roles keep the build that the docker CLI has given one service
        if run.step.what in FOLLOWS_TAGS or (run.step.what in DEPLOYS and not self._has_build_by_hand):
            _one_build_for_each_tag(run)
        for name in run.left_services:
            demand(name not in run.after.objects, 1, "a deleted service of the stack stays", name)
        if run.step.what == "site":
            labels = {node: run.commit.labels(node) for node in run.after.labels}
            is_applied = (run.after.labels, run.after.drained) == (labels, run.commit.drained)
            demand(is_applied or self._events.skips_file, 1, "the nodes differ from the inventory")
            for name in (name for name, past in self._past.items() if past.owners and "inventory" not in past.owners):
                subject = f"stack {STACK}" if Entry(name).in_stack else name
                demand(not re.search(rf"lacks .*\b{subject}\b", run.ended.output), 1, "site names the object of another owner", name)

    def failed(self, run: Run) -> None:
        """Judge a run that has failed, and that has no further advice."""
        obstacles = self.obstacles(run)
        if run.step.what not in DEPLOYS:
            may_refuse = run.is_refused and not self._is_harmless(run)
            demand(obstacles or may_refuse, 4, f"{run.step.what} fails without a reason")
            return
        demand(obstacles, 5, "no advice leads past a refusal" if run.is_refused else "the run fails without a reason")
        if all(is_old for _name, is_old in obstacles):
            for entry in run.entries:
                if entry.name not in dict(obstacles):
                    self._is_as_asked(run, entry, 6)

    def repeated(self, run: Run) -> None:
        # a deploy that changes nothing must know whether its tags have moved
        is_in_doubt = self._events.is_registry_down and run.step.what in FOLLOWS_TAGS
        demand(run.ended.code == 0 or is_in_doubt, 3, "the second run fails")
        demand(run.before.definitions == run.after.definitions, 3, "the second run changes something")
        demand(not run.replaced, 3, "the second run replaces tasks", run.replaced)

    def adopted(self, run: Run) -> None:
        """Judge `site` with the inventory of `adopt`, which has what runs and no checks."""
        if all(found.works for found in run.before.objects.values()) and not any(past.is_touched for past in self._past.values()):
            demand(run.ended.code == 0 or self._events.off, 3, "site fails after adopt")
        demand(not run.replaced, 3, "site replaces tasks after adopt", run.replaced)
        for past in self._past.values():
            past.owners.add("inventory")

    def learn(self, run: Run) -> None:
        """Remember a run that is judged."""
        is_deploy = run.step.what in DEPLOYS
        for entry in run.entries:
            past, found = self._past[entry.name], run.after.objects.get(entry.name)
            # a refusal records no owner, but a run that fails without another change can
            if found and is_deploy and not run.lost_lines(entry) & found.env:
                past.owners = {entry.owner} | (past.owners if run.ended.code else set())
            if not found or not (run.ended.code == 0 or run.has_changed(entry.name)):
                continue
            if run.has_changed(entry.name) and is_deploy and _form(entry) != _form(past.working):
                past.unproved_markers = {marker for process in found.processes for marker in process.markers} - past.markers
            if run.step.what in ("rollback", "scale"):
                past.is_touched = True
            elif is_deploy and run.ended.code == 0:
                past.is_touched = False
            if is_deploy:
                past.applied = entry
                past.working = entry if found.works else past.working
                past.passed = entry if run.ended.code == 0 else past.passed
                self._secret = run.commit.secret if entry.has_secret else self._secret
        for name in run.left_services:
            self._past[name].was_asked_for |= run.is_refused and name in run.ended.output
        self._learn_tag(run)
        self._remember(run.after)

    def obstacles(self, run: Run) -> list[tuple[str, bool]]:
        """Return what may fail a run, and whether it was broken before and is none of its business."""
        found = [("the skipped file", False)] if self._events.skips_file else []
        if run.step.what in ("site", "role", "scale"):
            found += [(node, True) for node in self._events.off]
        return found + [(entry.name, is_old) for entry in run.entries for is_old in self._obstacles_of(run, entry)]

    def _obstacles_of(self, run: Run, entry: Entry) -> Iterator[bool]:
        events, past = self._events, self._past[entry.name]
        is_same = self._is_unchanged(run, entry)
        builds = self._builds(run, entry)
        if any(map(entry.fails_with, builds)) or entry.name in events.crashing:
            yield is_same and not run.has_worked(entry.name) and (entry.name in events.crashing or run.step.what not in FOLLOWS_TAGS)
        if entry.check not in ("", PAGE):
            yield False
        moves = run.step.what == "site" and run.commit.drained != run.before.drained
        starts_tasks = moves or not is_same or not run.has_worked(entry.name)
        if events.is_registry_down and (starts_tasks or run.step.what in FOLLOWS_TAGS):
            yield False
        # the node on which a build has worked still has it
        is_way_back = run.step.what == "rollback" and not (run.has_worked(entry.name) or events.off or run.before.drained)
        if builds & events.lost and starts_tasks and not is_way_back:
            yield False
        homes = {CONTAINER_NODE} if entry.name in CONTAINERS else past.homes
        drained = run.after.drained | (run.commit.drained if run.step.what == "site" else set())
        has_no_node = entry.constraints and not run.commit.suitable_nodes(entry) - events.off - drained
        if homes & events.off or (has_no_node and (events.off or not is_same)):
            yield is_same
        if has_no_node and not self._has_run_there(entry):
            yield is_same
        if entry.name not in CONTAINERS and homes & (run.after.drained | run.commit.drained) and not is_same:
            yield False

    def _has_run_there(self, entry: Entry) -> bool:
        """Return whether a service has worked with these constraints. Only such a one can have been stopped by a drain."""
        working = self._past[entry.name].working
        return bool(working) and working.constraints == entry.constraints

    def _is_unchanged(self, run: Run, entry: Entry) -> bool:
        past = self._past[entry.name]
        has_old_secret = entry.has_secret and self._secret != run.commit.secret
        has_moved = run.step.what in FOLLOWS_TAGS and not entry.is_database and self._builds(run, entry) != past.builds.get(past.image)
        before = run.before.objects.get(entry.name)
        gets_value = run.step.exports and entry.in_stack and before and not before.has_shell_value
        return run.step.what in DEPLOYS and entry == past.applied and not (past.is_touched or has_old_secret or has_moved or gets_value)

    def _is_harmless(self, run: Run) -> bool:
        pasts = [(entry, self._past[entry.name]) for entry in run.entries]
        if run.lacks_variable or any(self._past[entry.name].owners != {entry.owner} and run.lost_lines(entry) for entry in run.entries):
            return False
        touched = [entry for entry, past in pasts if past.is_touched and not self._is_only_scaled_on_share(run, entry)]
        if touched or not pasts or not all(past.working for _entry, past in pasts):
            return False
        if run.step.what == "rollback":
            return any(not run.has_worked(entry.name) for entry, _past in pasts) and all(
                past.passed == past.working for _entry, past in pasts
            )
        if run.step.what not in DEPLOYS:
            return all(past.applied.is_on_share or not (past.markers or past.applied.mounts) for _entry, past in pasts)
        has_same_nodes = run.commit.drained <= run.before.drained and all(
            run.commit.labels(node) == own for node, own in run.before.labels.items()
        )
        leaves_data = any(self._may_leave_data(run, name) for name in run.left_services)
        has_same_forms = all(_form(entry) == _form(past.working) for entry, past in pasts)
        return has_same_forms and (has_same_nodes or run.step.what != "site") and not leaves_data and not run.commit.patched

    def _is_only_scaled_on_share(self, run: Run, entry: Entry) -> bool:
        before = run.before.objects.get(entry.name)
        return entry.is_on_share and run.step.what != "rollback" and bool(before) and before.image == entry.image

    def _may_leave_data(self, run: Run, name: str) -> bool:
        past = self._past[name]
        return bool(self._own_markers(run.before, name, run.commit) or (not past.markers and (not past.applied or past.applied.mounts)))

    def _own_markers(self, seen: Seen, name: str, commit: Commit) -> set[str]:
        """Return the markers of a service that none of those in the commit sees."""
        others = [found for other, found in seen.objects.items() if other in commit.entries]
        return self._past[name].markers - {marker for found in others for process in found.processes for marker in process.markers}

    def _images(self, run: Run, entry: Entry) -> set[str]:
        if not run.commit.follows_variable(entry):
            return {entry.image}
        if run.step.what == "pipeline":
            return {image_of(entry.name, run.step.value)}
        return {image_of(entry.name, tag) for tag in (self._kept_tags if self._written_tag == entry.tag else [entry.tag])}

    def _builds(self, run: Run, entry: Entry) -> set[str]:
        """Return the builds of which a service must have one after a run."""
        past, found = self._past[entry.name], run.before.objects.get(entry.name)
        if run.step.what == "rollback":
            # a moved tag is a release with the same entry
            is_other_release = past.applied != past.working or (found and any(map(entry.fails_with, found.builds)))
            has_failed = past.working and not past.is_touched and not run.has_worked(entry.name) and is_other_release
            return past.builds[past.image] if has_failed else past.all_builds or set(self._events.builds[entry.image])
        if run.step.what not in DEPLOYS:
            if found and found.works:
                return found.builds
            if found and (has := self._events.digests.get(found.reference.partition("@")[2])):
                return {has}
            return set(self._events.builds[found.image if found else entry.image])
        return {build for image in self._images(run, entry) for build in self._builds_of_image(run, entry, image)}

    def _builds_of_image(self, run: Run, entry: Entry, image: str) -> set[str]:
        past, pushed = self._past[entry.name], self._events.builds[image]
        newest, kept = {pushed[-1]}, past.builds.get(image, set())
        if entry.name in CONTAINERS:
            # a container knows only the name of its image
            return kept if past.image == image else set(pushed)
        before = run.before.objects.get(entry.name)
        if entry.is_database and before and before.image == image and not kept:
            # also a build that has never worked can have changed the files, so a database may keep it
            return set(pushed)
        if run.step.what in FOLLOWS_TAGS and not entry.is_database:
            return newest
        if before and before.image == image and kept and (has := self._events.digests.get(before.reference.partition("@")[2])):
            return {has} | (newest if has in self._events.lost else set())
        if past.image == image and not past.is_touched:
            return kept | (newest if kept & self._events.lost else set())
        of_stack = [self._past[other.name].builds.get(image, set()) for other in run.entries if entry.in_stack and other.in_stack]
        return newest.union(kept, *of_stack, past.all_builds.intersection(pushed))

    def _replicas(self, run: Run, entry: Entry) -> set[int]:
        before, past = run.before.objects.get(entry.name), self._past[entry.name]
        if run.step.what == "scale":
            return {int(run.step.value)}
        if run.step.what in DEPLOYS and entry.replicas is not None:
            return {entry.replicas}
        if run.step.what in DEPLOYS and before and before.replicas == 0:
            # only a line stops a service here, and this line is gone
            return {1, past.replicas}
        return {before.replicas if before else 1}

    def _is_as_asked(self, run: Run, entry: Entry, rule: int) -> None:
        name, way = entry.name, run.step.what
        found, before = run.after.objects.get(name), run.before.objects.get(name)
        if way not in DEPLOYS and not before:
            return
        demand(found, rule, "an entry has no object", name)
        has_no_node = run.commit.suitable_nodes(entry) <= run.after.drained and self._has_run_there(entry)
        is_stopped = name not in CONTAINERS and (self._past[name].homes & run.after.drained or has_no_node or found.replicas == 0)
        # a deploy of the other services of a stack passes beside one that was broken, and so does an operation that leaves it out
        is_neighbor = way != "site" and len(run.entries) > 1 and not run.has_worked(name) and not run.has_changed(name)
        is_neighbor = is_neighbor and (way not in DEPLOYS or bool(self._past[name].homes & self._events.off))
        demand(found.works or is_stopped or is_neighbor, rule, "a service does not work", name)
        if found.works:
            demand(found.builds <= self._builds(run, entry), rule, "a service has the wrong build", f"{name} has {sorted(found.builds)}")
        demand(
            found.replicas in self._replicas(run, entry), rule, "a service has the wrong number of replicas", f"{name} has {found.replicas}"
        )
        if way not in DEPLOYS:
            return
        unknown = {"LINE_PRIVATE=1"} if self._events.skips_file else set()
        demand(found.image in self._images(run, entry), rule, "a service has the wrong tag", f"{name} has {found.image}")
        demand(found.env - unknown == run.commit.env(entry) - unknown, rule, "a service has the wrong variables", name)
        if run.commit.reads_shell and entry.in_stack:
            demand(found.has_shell_value or not run.step.exports, rule, "a service lacks the value of the shell", name)
        demand(entry.check in ("", PAGE) or found.replicas == 0 or way == "role", rule, "a check fails", name)
        for process in found.processes:
            demand(process.rows.keys() == entry.mounts.keys(), rule, "a task has the wrong mounts", name)
            demand(process.secret == run.commit.secret * entry.has_secret, rule, "a task has the wrong secret", name)

    def _nothing_is_gone(self, run: Run) -> None:
        for name, before in run.before.objects.items():
            after, entry = run.after.objects.get(name), run.commit.entries.get(name)
            if not after:
                demand(name in run.left_services, 2, "a service is gone", name)
                past = self._past[name]
                # only local data is lost with its service
                is_on_share = past.applied and past.applied.is_on_share
                has_consent = past.was_asked_for or not self._own_markers(run.before, name, run.commit)
                demand(has_consent or is_on_share, 5, "a service with data is removed without a question", name)
                del self._past[name]
                continue
            if entry and run.step.what != "rollback":
                gone = (before.env & run.commit.env(entry)) - after.env
                demand(not gone, 2, "a variable is gone", f"{name} lacks {sorted(gone)}")
                demand(after.has_shell_value or not before.has_shell_value, 2, "the value of another shell is gone", name)
                has_consent = "exact" in entry.options or (entry.in_stack and {"prune", "prune_settings"} & run.commit.stack_options.keys())
                may_remove = has_consent or entry.owner in self._past[name].owners or not self._past[name].owners
                demand(may_remove or run.lost_lines(entry) <= after.env, 2, "another owner has removed a variable", name)
            if before.works and not after.processes:
                is_bad = entry and run.step.what in DEPLOYS and any(map(entry.fails_with, self._builds(run, entry)))
                is_asked_for = entry in run.entries and entry.replicas == 0
                demand(
                    is_bad or is_asked_for or run.allows_interruption or self._events.is_registry_down,
                    2,
                    "the run has stopped a service",
                    name,
                )
        for node, labels in run.before.labels.items():
            demand(labels & run.commit.labels(node) <= run.after.labels[node], 2, "a label of a node is gone", node)

    def _keeps_its_data(self, run: Run, name: str, found: Found) -> None:
        past, entry, before = self._past[name], run.commit.entries.get(name), run.before.objects.get(name)
        is_applied = entry in run.entries and run.step.what in DEPLOYS and (run.has_changed(name) or run.ended.code == 0)
        labels = entry.labels if is_applied else past.applied.labels if past.applied else {}
        earlier = past.applied.labels.get(ABANDON) if past.applied else None
        if WITHOUT_HOME.intersection(labels) or labels.get(ABANDON) not in (None, earlier):
            past.markers.clear()
        if run.has_changed(name) and (
            run.step.what == "rollback" or (is_applied and _form(entry) == _form(past.passed) != _form(past.working))
        ):
            past.markers -= past.unproved_markers
        new = [process for process in found.processes if not before or process.identity not in before.identities]
        # a flaw that the docker CLI has made stops no deploy, but site must not pass with it
        judged = [] if past.is_touched and before and before.replicas > 1 else new
        if run.step.what == "site" and run.ended.code == 0 and entry in run.entries:
            judged = found.processes
        rule, kind = (5, "an old consent has accepted a new loss") if earlier else (1, "a task does not see its data")
        for process in judged:
            demand(past.markers <= process.markers, rule, kind, f"{name} on {process.node}")
        if judged and WITHOUT_HOME.isdisjoint(labels):
            demand(all(process.markers == judged[0].markers for process in found.processes), 1, "replicas have split their data", name)
            has_company = any(process.has_had_company for process in judged if process in new or found.replicas > 1)
            is_on_share = any(each and each.is_on_share for each in (entry, past.applied))
            demand(not has_company or is_on_share or run.commit.is_pinned(name), 1, "a file has had two writers", name)

    def _learn_tag(self, run: Run) -> None:
        entry = next(filter(run.commit.follows_variable, run.entries), None)
        if not entry or entry.name not in run.after.objects or run.is_refused:
            return
        running = run.after.objects[entry.name].image.rpartition(":")[2]
        if run.step.what == "rollback":
            # the record returns with the services, and with it the value that the inventory had then
            self._kept_tags = {running, entry.tag}
        elif run.step.what in DEPLOYS:
            doubtful = {entry.tag, *self._kept_tags} if run.ended.code else set()
            self._written_tag, self._kept_tags = entry.tag, {running, *doubtful}

    def _remember(self, seen: Seen) -> None:
        for name, found in seen.objects.items():
            past = self._past[name]
            past.all_builds |= found.builds
            if found.works:
                past.image, past.builds[found.image], past.replicas = found.image, found.builds, found.replicas
            if past.applied and past.applied.is_on_share:
                past.homes = set()
            elif found.processes:
                past.homes = {process.node for process in found.processes if process.rows}
            else:
                past.homes = found.nodes or past.homes
            has_home = past.applied and WITHOUT_HOME.isdisjoint(past.applied.labels)
            if has_home and found.processes and all(process.markers == found.processes[0].markers for process in found.processes):
                past.markers |= found.processes[0].markers
