# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a month: commits, events and runs. A seed draws the first commit and the steps, and knows nothing of their results."""

import random
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from .commits import (
    CONTAINER,
    CONTAINERS,
    DATABASE_FOLDER,
    HIDDEN,
    MISSING,
    MISSPELLED,
    NEIGHBOR,
    PAGE,
    PLACES,
    PORTS,
    PROXY,
    REPOSITORIES,
    SERVERS,
    TAGS,
    Commit,
    Entry,
)
from .seen import MANAGER, NODES, SHARE, WORKERS

DEPLOYS = ("site", "stack", "service", "pipeline", "role")
"""These apply the commit. `pipeline` is `stack` with a value for the variable of `keep_env`."""
RUNS = (*DEPLOYS, "rollback", "restart", "scale", "adopt")
EDITS = ("tag", "line", "unline", "replicas", "start-first", "constrain", "check", "mount", "move", "rename", "unmount", "patch", "delete")
"""These change one entry. `replicas` without a value deletes this line."""
GOOD_TAGS, BAD_TAG = TAGS[:-1], TAGS[-1]
ANONYMOUS = "anonymous"
LATE_FAILURES = 1000
"""From this seed on, a month can be about a failed release that stays. Lower seeds keep the steps with which they have found faults."""
MORE_KINDS = 2000
"""From this seed on, each month has one of the stories in `_Drawing._story`, between its other episodes."""
OTHER_PLACES = 3000
"""From this seed on, the entries can be outside of the inventory, and they move."""


@dataclass(frozen=True)
class Step:
    """`name` is a service or a node. After a refusal, the user follows the first advice, or else the one that `accepts` the risk.

    The shell of a run that `exports` has the variable of the pipeline.
    """

    what: str
    name: str = ""
    value: str = ""
    accepts: bool = False
    twice: bool = False
    exports: bool = False

    def __str__(self) -> str:
        flags = ("accepting" * self.accepts, "twice" * self.twice, "exporting" * self.exports)
        return " ".join(filter(None, (self.what, self.name, self.value, *flags)))


@dataclass(frozen=True)
class Plot:
    first: Commit
    steps: Sequence[Step]

    def __str__(self) -> str:
        plain = Entry("")
        described = []
        for entry in self.first.entries.values():
            own = {key: value for key, value in vars(entry).items() if key != "name" and value != getattr(plain, key)}
            described.append(entry.name + "".join(f" {key}={sorted(value) if key == 'lines' else value}" for key, value in own.items()))
        flags = "; keep_env" * self.first.keeps_tag + "; shell" * self.first.reads_shell
        return f"[{'; '.join(described)}{flags}] {', '.join(map(str, self.steps))}"


def edited(commit: Commit, step: Step) -> Commit | None:
    """Return the next commit, or None if the step is no edit. An edit that does not apply changes nothing."""
    match step.what:
        case "drain":
            return replace(commit, drained=frozenset([step.name]))
        case "activate":
            return replace(commit, drained=frozenset())
        case "label":
            return replace(commit, ssd=commit.ssd | {step.name})
        case "add":
            new = Entry(PROXY, needs_manager=True) if step.name == PROXY else Entry(step.name, mounts={DATABASE_FOLDER: SERVERS[0]})
            return replace(commit, entries={**commit.entries, step.name: new})
        case "unlabel":
            return commit.changed(step.name, labels={}) if step.name in commit.entries else commit
        case "place":
            moved = [name for name in commit.entries if name == step.name or (Entry(name).in_stack and Entry(step.name).in_stack)]
            for name in moved:
                commit = commit.changed(name, place=step.value)
            return replace(commit, patched="") if commit.patched in moved else commit
        case "secret":
            return replace(commit, secret=f"password-{step.value}")
        case what if what in EDITS:
            return _with_edit(commit, commit.entries[step.name], step) if step.name in commit.entries else commit
    return None


def _with_edit(commit: Commit, entry: Entry, step: Step) -> Commit:
    if step.what == "tag":
        for other in commit.entries.values():
            if other is entry or (REPOSITORIES[other.name] == REPOSITORIES[entry.name] and not entry.is_database):
                commit = commit.changed(other.name, tag=step.value)
        return commit
    if step.what == "delete":
        return commit.without(entry.name)
    if step.what == "patch":
        return replace(commit, patched=entry.name) if entry.in_stack and not entry.place else commit
    values = {
        "line": {"lines": entry.lines | {step.value}},
        "unline": {"lines": frozenset(sorted(entry.lines)[1:])},
        "replicas": {"replicas": int(step.value) if step.value.isdigit() and entry.name not in CONTAINERS else None},
        "constrain": {"needs_manager": entry.name not in CONTAINERS},
        "start-first": {"starts_first": entry.name not in CONTAINERS},
        "check": {"check": step.value} if entry.name in PORTS else {},
    }
    return commit.changed(entry.name, **values.get(step.what, {"mounts": _mounts(entry, step)}))


def _mounts(entry: Entry, step: Step) -> dict[str, str]:
    if step.what == "mount":
        return {**entry.mounts, "/more": "" if step.value == ANONYMOUS else f"{entry.name}-more"}
    if not entry.mounts:
        return {}
    *others, (target, source) = entry.mounts.items()
    renamed = ("/srv/files2" if source.startswith("/") else f"{source}2") if source else ""
    last = {"move": {f"/new{target}": source}, "rename": {target: renamed}}
    return dict(others) | last.get(step.what, {})


def draw(seed: int, episodes: int = 3) -> Plot:
    drawing = _Drawing(random.Random(seed))
    if seed >= OTHER_PLACES:
        return drawing.plot_with_places(episodes)
    return drawing.plot_with_story(episodes) if seed >= MORE_KINDS else drawing.plot(episodes, seed >= LATE_FAILURES)


def _with_gap(steps: Sequence[Step], gap: str) -> list[Step]:
    return [replace(step, value=gap) if step.what == "skip-file" else step for step in steps]


class _Drawing:
    """Most steps are about one service, and a month has few kinds of episodes. So things happen twice, and to the same service."""

    def __init__(self, chance: random.Random) -> None:
        self._chance = chance
        self._first = self._first_commit()
        self._hero = chance.choice([name for name in self._first.entries if name != NEIGHBOR])

    def _kinds(self) -> list[Callable[[str], Iterator[Step]]]:
        known = [self._release, self._bad_release, self._push, self._data, self._size, self._deletion]
        return [*known, self._drain, self._outage, self._by_hand, self._gap, self._operation]

    def plot_with_story(self, episodes: int) -> Plot:
        story = list(self._story())
        others = [list(self._one(*self._kinds())(self._name())) for _episode in range(episodes - 1)]
        others.insert(self._one(0, 0, 1), story)
        steps = [self._run("site"), *chain.from_iterable(others)]
        return Plot(self._first, _with_gap(steps, MISSING))

    def plot_with_places(self, episodes: int) -> Plot:
        self._cast(self._one("web", "shop_app") if self._hero in CONTAINERS else self._hero)
        self._first = self._first.changed(self._hero, lines=frozenset("ABC"), check="")
        steps = [Step("place", self._hero, self._one(*PLACES)), self._run("site"), self._run("role", self._hero)]
        for _episode in range(episodes):
            steps += self._one(self._relocation, self._relocation, self._release, self._one(*self._kinds()))(self._hero)
        if self._sometimes(0.3):
            steps += self._one(self._gap, self._undone_mount)(self._hero)
        return Plot(self._first, _with_gap(steps, self._one(MISSING, HIDDEN)))

    def _undone_mount(self, name: str) -> Iterator[Step]:
        yield from (Step(self._one("mount", "move"), name), replace(self._deploy(name), accepts=True), self._run("rollback", name))

    def _relocation(self, name: str) -> Iterator[Step]:
        """An entry moves to another file, and can lose a line in the same commit or in the next one."""
        yield Step("place", name, self._one(*PLACES))
        if self._sometimes():
            yield self._run("role", name)
        yield from (Step("unline", name), self._run("role", name))
        if self._sometimes():
            yield self._run("site")

    def _story(self) -> Iterator[Step]:
        """Each of these can change the first commit and the hero."""
        return self._one(self._drained_manager, self._stopped_service, self._two_shells, self._share, self._shared_tag)()

    def _cast(self, *names: str) -> str:
        """Give the first commit these entries, and make the first one the hero."""
        self._first = replace(self._first, entries={**{name: self._entry(name) for name in names}, **self._first.entries})
        self._hero = names[0]
        return self._hero

    def plot(self, episodes: int, has_late_failures: bool) -> Plot:
        kinds = self._chance.sample(self._kinds(), 2)
        steps = [Step("push", self._hero, "bad")] if self._sometimes(0.06) else []
        steps.append(self._run("site"))
        first_episode = len(steps)
        for _episode in range(episodes):
            steps += self._chance.choice(kinds)(self._name())
        # these are drawn last, so that a seed keeps the steps with which it has found a fault
        gap = self._one(MISSING, MISSPELLED)
        steps = _with_gap(steps, gap)
        if self._sometimes(0.12):
            steps[first_episode:first_episode] = self._second_server()
        served = [name for name in self._first.entries if name in PORTS]
        if has_late_failures and served and self._sometimes(0.3):
            steps[first_episode:] = self._one(self._late_outage, self._passing_files)(self._one(*served))
        elif has_late_failures and served and self._sometimes(0.2):
            steps[first_episode:] = self._weekend(self._one(*served))
        return Plot(self._first, steps)

    def _sometimes(self, share: float = 0.5) -> bool:
        return self._chance.random() < share

    def _one[Value](self, *values: Value) -> Value:
        return self._chance.choice(values)

    def _name(self) -> str:
        return self._hero if self._sometimes(0.75) else self._one(*self._first.entries)

    def _first_commit(self) -> Commit:
        stack = self._one((), ("shop_app",), ("shop_app", "shop_worker"), ("shop_app", "shop_worker"), ("shop_app", "shop_db"))
        others = [name for name, share in (("web", 0.4), ("db", 0.25), (CONTAINER, 0.2), (NEIGHBOR, 0.3)) if self._sometimes(share)]
        names = [*stack, *others] if {*stack, *others} - {NEIGHBOR} else ["web", *others]
        return Commit({name: self._entry(name) for name in names}, keeps_tag=bool(stack) and self._sometimes(0.3))

    def _entry(self, name: str) -> Entry:
        entry = Entry(name, lines=frozenset("A" * self._sometimes()))
        if name == NEIGHBOR:
            return entry
        if entry.is_database:
            return replace(entry, mounts={DATABASE_FOLDER: "db"}, needs_ssd=self._sometimes(0.3))
        volume = "uploads" if entry.in_stack else name
        if name in CONTAINERS:
            return replace(entry, mounts=self._one({}, {"/data": volume}))
        mounts = self._one({}, {}, {}, {}, *[{"/data": volume}] * 4, {"/data": "/srv/files"}, {"/data": ""})
        return replace(
            entry,
            mounts=mounts,
            replicas=self._one(None, None, 1, 1 if mounts else 2),
            starts_first=self._sometimes(0.15),
            has_secret=name == "web" and self._sometimes(),
            check=PAGE if name in PORTS and self._sometimes(0.2) else "",
        )

    def _run(self, what: str, name: str = "", value: str = "") -> Step:
        return Step(what, name, value, accepts=self._sometimes(), twice=self._sometimes(0.3))

    def _deploy(self, name: str) -> Step:
        own = "role" if name in CONTAINERS else "stack" if Entry(name).in_stack else "service"
        way = self._one("site", "site", own, own, own, "role")
        return self._run(way, "" if way in ("site", "stack") else name)

    def _small_edit(self, name: str) -> Step:
        tag = Step("tag", name, self._one(*GOOD_TAGS[1:]))
        secret = [Step("secret", value=self._one("1", "2"))] * (name == "web")
        return self._one(tag, tag, Step("line", name, self._one("B", "C")), Step("unline", name), *secret)

    def _release(self, name: str) -> Iterator[Step]:
        if self._first.keeps_tag and self._sometimes():
            yield self._run("pipeline", value=self._one(*GOOD_TAGS))
        yield self._small_edit(name)
        if self._sometimes(0.25):
            yield self._one(Step("check", name, self._one(PAGE, "absent")), Step("patch", name), Step("start-first", name))
        yield self._deploy(name)

    def _bad_release(self, name: str) -> Iterator[Step]:
        release = self._one(Step("tag", name, BAD_TAG), Step("tag", name, BAD_TAG), Step("push", name, "bad"))
        # web has a port, and an image of its own
        if release.what == "push" and name == "web":
            yield from (Step("push", name, "deaf"), Step("drop", name))
        else:
            yield release
        if self._sometimes():
            yield self._one(Step("mount", name), self._small_edit(self._name()))
        yield self._deploy(name)
        way_back = self._one(
            Step("revert"), Step("revert"), Step("push", name), self._run("rollback", name), self._small_edit(self._name())
        )
        yield way_back
        if way_back.what != "rollback":
            yield self._deploy(way_back.name or name)

    def _push(self, name: str) -> Iterator[Step]:
        yield Step("push", name)
        if self._sometimes(0.4):
            yield Step("drop", name)
            yield self._one(Step("line", name, "D"), Step("replicas", name, "3"), Step("drain", self._one(*WORKERS)))
        yield self._one(self._deploy(name), self._deploy(name), self._deploy(name), self._run("restart", name))

    def _data(self, name: str) -> Iterator[Step]:
        yield Step(self._one("mount", "move", "rename", "rename", "unmount"), name)
        yield self._deploy(name)

    def _size(self, name: str) -> Iterator[Step]:
        replicas = self._one("1", "2", "3")
        yield self._one(Step("replicas", name, replicas), self._run("scale", name, replicas), Step("cli-scale", name, replicas))
        yield self._deploy(name)

    def _deletion(self, _name: str) -> Iterator[Step]:
        name = self._one(*self._first.entries)
        yield Step("delete", name)
        yield self._deploy(name)

    def _drain(self, name: str) -> Iterator[Step]:
        if self._sometimes(0.4):
            yield Step("label", self._one(*NODES))
            yield self._run("site")
        yield Step("drain", self._one(*WORKERS))
        yield self._run("site")
        yield self._small_edit(name)
        yield self._deploy(name)
        if self._sometimes():
            yield Step("activate")
            yield self._run("site")

    def _outage(self, name: str) -> Iterator[Step]:
        events = [
            Step("off", self._one(*WORKERS)),
            Step("registry-down"),
            *[Step("crash", NEIGHBOR)] * 2 * (NEIGHBOR in self._first.entries),
        ]
        yield self._one(Step("push", name), self._small_edit(name), self._small_edit(name))
        yield self._one(*events)
        yield self._one(self._deploy(name), self._deploy(name), self._deploy(name), self._run("rollback", name))
        if self._sometimes(0.7):
            yield Step("repair")
            yield self._deploy(name)

    def _by_hand(self, name: str) -> Iterator[Step]:
        yield self._one(Step("cli-image", name, self._one(*TAGS)), Step("cli-scale", name, self._one("1", "3")))
        if self._sometimes():
            yield self._small_edit(name)
        yield self._deploy(name)

    def _gap(self, name: str) -> Iterator[Step]:
        yield Step("skip-file")
        if self._sometimes():
            yield self._small_edit(name)
        yield self._deploy(name)
        yield Step("repair")

    def _second_server(self) -> Iterator[Step]:
        """A database container gets another name, or a service on its volume."""
        first, second = SERVERS[0], self._one(*SERVERS[1:])
        yield Step("add", first)
        yield self._deploy(first)
        if second in CONTAINERS or self._sometimes():
            yield Step("delete", first)
        yield Step("add", second)
        yield replace(self._deploy(second), accepts=False)

    def _late_outage(self, name: str) -> Iterator[Step]:
        """A release fails only at its check, and serves for days before its tasks crash."""
        release, remedy = (Step(what, name) for what in self._one(("mount", "rename"), ("push", "push")))
        yield from (release, Step("check", name, "absent"), self._run("stack" if Entry(name).in_stack else "service", name))
        yield from (Step("days"), Step("crash", name), remedy, Step("check", name, PAGE), self._run("site"))
        yield from (Step("repair"), self._run("site"))

    def _weekend(self, name: str) -> Iterator[Step]:
        """A release never starts. Days later, its pipeline runs again, and then that of the revert."""
        deploy = self._run("stack" if Entry(name).in_stack else "service", name)
        yield from (Step("tag", name, BAD_TAG), deploy, Step("days"), deploy, Step("revert"), deploy)

    def _passing_files(self, name: str) -> Iterator[Step]:
        """The files in an anonymous volume stop being disposable while a release that has failed at its check serves."""
        yield from (Step("mount", name, ANONYMOUS), Step("site", accepts=True))
        yield from (Step("line", name, "E"), Step("check", name, "absent"), self._run("site"))
        yield from (Step("unlabel", name), self._run("site"))
        yield from (Step("line", name, "F"), Step("check", name, PAGE), self._deploy(name))

    def _operation(self, name: str) -> Iterator[Step]:
        what = self._one("rollback", "rollback", "restart", "adopt")
        if what == "rollback":
            yield from self._release(name)
        yield self._run(what, "" if what == "adopt" else name)
        if self._sometimes():
            yield self._deploy(name)

    def _drained_manager(self) -> Iterator[Step]:
        """A new service, or one that runs, needs the manager while this is drained."""
        name = self._one(PROXY, PROXY, self._cast(self._one("web", "shop_worker")))
        # a service with local data cannot follow a constraint
        self._first = self._first.changed(self._hero, mounts={})
        yield from (Step("drain", MANAGER), self._run("site"))
        yield Step("add" if name == PROXY else "constrain", name)
        yield from (self._deploy(name) for _try in range(self._one(1, 2)))
        yield from (Step("activate"), self._run("site"))

    def _stopped_service(self) -> Iterator[Step]:
        name = self._cast(self._one("web", "db", "shop_app", "shop_worker"))
        yield from (Step("replicas", name, "0"), self._deploy(name))
        if self._sometimes(0.4):
            yield from (self._small_edit(name), self._deploy(name))
        yield from (Step("replicas", name, self._one("", "", "", "1")), self._deploy(name))

    def _two_shells(self) -> Iterator[Step]:
        """Only the shell of the pipeline has a variable of the Compose file."""
        name = self._cast("shop_app")
        self._first = replace(self._first, reads_shell=True)
        yield replace(self._deploy(name), exports=True)
        for _run in range(2):
            if self._sometimes():
                yield self._small_edit(name)
            yield self._one(self._deploy(name), self._deploy(name), self._run(self._one("restart", "rollback"), name))

    def _share(self) -> Iterator[Step]:
        name = self._cast(self._one("web", "shop_app"))
        self._first = self._first.changed(name, mounts={"/data": SHARE}, replicas=self._one(None, 1, 3))
        for _change in range(2):
            replicas = self._one("1", "2", "3")
            changes = (Step("start-first", name), Step("replicas", name, replicas), Step("drain", self._one(*WORKERS)))
            yield self._one(*changes, self._run("scale", name, replicas), self._run("restart", name))
            yield from (self._small_edit(name), self._deploy(name))

    def _shared_tag(self) -> Iterator[Step]:
        """A new build fails in one of the two services that have its tag. The fix is a variable."""
        name = self._cast("shop_worker", "shop_app")
        yield from (Step("push", name, "picky"), self._run("stack"))
        if self._sometimes(0.3):
            yield self._one(Step("push", name), self._run("restart", name), self._run("site"))
        yield from (Step("line", name, "FIX"), self._deploy(name))
