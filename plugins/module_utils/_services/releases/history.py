# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the last deploy of a stack or a lone service.

A run writes it before its updates. It does not say which of them were applied or rolled back:
the fingerprint of each service shows that, and also that another client has changed it.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, replace
from functools import cached_property
from itertools import chain
from typing import Any

from ..._base.core.private import HIDDEN
from ..._base.core.table import Document
from ..planner.fingerprints import Earlier, changed_options, patch_to, patched, places, release_options
from .unverified import Unverified, is_older, is_unfinished


@dataclass(frozen=True)
class Deploy:
    """The variables of its stack for one service, in its option `_deploy`. The `values` are those of `keep_env`."""

    values: Mapping[str, str] = field(default_factory=dict)
    places: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Where the service uses each variable, such as "image" or "env.TAG"."""
    users: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The services of the stack whose release decides which value each variable keeps."""
    inherited: Sequence[str] = ()
    """The variables that the run has not set."""
    rerun: Mapping[str, Any] = field(default_factory=dict)
    """Of a job whose release was rolled back: the options that it gets if it must run again anyway."""
    defaults: Mapping[str, str] = field(default_factory=dict)
    """The values that the inventory has itself, as far as they are known. A kept value lasts until this one changes."""
    public: Sequence[str] = ()
    """The variables that are part of an image or a number of replicas. The others can be secrets, as each value of `env`."""
    notes: Sequence[str] = ()
    """What the plan says about the values that the run keeps."""
    of_shell: Mapping[str, Mapping[str, Sequence[str]]] = field(default_factory=dict)
    """The places that have their value from the environment of the run or an optional env file, by service and variable."""
    unset: Sequence[str] = ()
    """The variables that the files use and the run has not set. They have a default, or a value in `.env`. Also the missing env files."""

    def shown(self, variable: str) -> str:
        return f"{variable}={self.values[variable]}" if variable in self.public else f"{variable}={HIDDEN}"

    @property
    def defaults_of_service(self) -> dict[str, str]:
        return {variable: value for variable, value in self.defaults.items() if variable in self.places}

    def used_by(self, name: str) -> list[str]:
        """Return the variables that have this service among their `users`."""
        return [variable for variable, users in self.users.items() if name in users]


@dataclass(frozen=True)
class State:
    """One release of a service, with its `Deploy`. `places` has a digest of each place."""

    fingerprints: Sequence[str] = ()
    values: Mapping[str, str] = field(default_factory=dict)
    used: Sequence[str] = ()
    places: Mapping[str, str] = field(default_factory=dict)
    defaults: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class DeployedService:
    """What the deploy did to a service. Only an updated one has `before`, to which `patch` leads."""

    after: State = State()
    before: State | None = None
    patch: Document = field(default_factory=dict)
    attempt: State | None = None
    """The unfinished deploy that `after` replaces."""
    is_created: bool = False
    is_closed: bool = False
    """Whether a deploy has succeeded although this service looks failed. Docker keeps the state `paused` until its next update."""

    @property
    def states(self) -> list[State]:
        """The releases that the service can have."""
        return [state for state in (self.after, self.before, self.attempt) if state]


@dataclass(frozen=True)
class Record:
    """The last deploy. `is_open` says that its later waves have not begun."""

    stack: str = ""
    services: Mapping[str, DeployedService] = field(default_factory=dict)
    values_before: Mapping[str, str] = field(default_factory=dict)
    unverified: Mapping[str, Unverified] = field(default_factory=dict)
    is_open: bool = False
    is_rolled_back: bool = False
    time: str = ""
    defaults_before: Mapping[str, str] = field(default_factory=dict)
    of_shell: Mapping[str, Mapping[str, Sequence[str]]] = field(default_factory=dict)
    """See `Deploy`."""


def show_record(record: Record) -> dict[str, Any]:
    """Return the content that is stored for a record. Only one of a stack with variables has the keys for them."""

    def filled(pairs: Sequence[tuple[str, Any]]) -> dict[str, Any]:
        return {name: value for name, value in pairs if value or name not in ("defaults", "defaults_before", "of_shell")}

    return asdict(record, dict_factory=filled)


def parse_record(content: Document) -> Record:
    """Parse a stored record."""
    services = {}
    for name, member in content.get("services", {}).items():
        states = {key: _parsed(State, member.get(key)) for key in ("after", "before", "attempt")}
        services[name] = _parsed(DeployedService, {**member, **states})
    unverified = {}
    for name, release in content.get("unverified", {}).items():
        unverified[name] = _parsed(Unverified, {**release, "earlier": _parsed(Earlier, release.get("earlier"))})
    record: Record = _parsed(Record, {**content, "services": services, "unverified": unverified})
    return record


def _parsed(kind: Any, content: Document | None) -> Any:
    if content is None:
        return None
    return kind(**{part.name: content[part.name] for part in fields(kind) if part.name in content})


@dataclass(frozen=True)
class History:
    """A record beside its `services` as they are now, by name."""

    record: Record
    services: Mapping[str, Document]
    digest: Callable[[Any], str]
    sources: Callable[[str], Iterable[Document]]
    """Yields the specs in which Docker can still have earlier private values of a service."""
    clock: float | None = None

    def spec(self, name: str) -> Document:
        """Return the current spec of a service."""
        return dict(self.services[name]["Spec"])

    def fingerprint(self, spec: Document) -> str:
        """Return the fingerprint of a spec. A restart, a scale and our own labels do not change it."""
        return self.digest(release_options(spec))

    def member(self, name: str) -> DeployedService:
        """Return what the deploy did to a service."""
        return self.record.services.get(name, DeployedService())

    def runs(self, name: str, state: State | None) -> bool:
        """Return whether a service has this release now."""
        if state is None or name not in self.services:
            return False
        return self.fingerprint(self.spec(name)) in state.fingerprints

    def state(self, name: str) -> State:
        """Return the release that a service has, or the one that another client has changed."""
        member = self.member(name)
        for state in member.states:
            if self.runs(name, state) or name not in self.services:
                return state
        if member.before is None:
            return member.after
        current = {(place, self.digest(value)) for place, value in places(release_options(self.spec(name))).items()}
        # the first one counts if the places of the variables do not decide
        states = [member.before, *member.states] if self.record.is_rolled_back else member.states
        return max(states, key=lambda state: len(current.intersection(state.places.items())))

    def restored(self, name: str, earlier: Earlier | None, seen: Iterable[Document] = ()) -> Document | None:
        """Return an earlier spec; None if neither Docker nor a spec that the run has `seen` has its private values."""
        if earlier is None:
            return None
        specs = (patched(self.spec(name), earlier.patch, source) for source in chain(seen, self.sources(name)))
        return next((spec for spec in specs if self.fingerprint(spec) == earlier.fingerprint), None)

    def spec_before(self, name: str) -> Document | None:
        """Return the spec of a service before the deploy, if it is known."""
        member = self.member(name)
        if member.before is None:
            return None
        return self.restored(name, Earlier(member.before.fingerprints[0], member.patch))

    @cached_property
    def kept_values(self) -> dict[str, str]:
        """The variables of `keep_env`. A new value counts once all its users have it."""
        return self._kept(lambda state: state.values, self.record.values_before)

    @cached_property
    def kept_defaults(self) -> dict[str, str]:
        """The values that the inventory had when the `kept_values` were deployed. Versions before 3.0.0 recorded none."""
        return self._kept(lambda state: state.defaults, self.record.defaults_before)

    def _kept(self, values_of: Callable[[State], Mapping[str, str]], before: Mapping[str, str]) -> dict[str, str]:
        found: dict[str, set[str | None]] = {}
        for state in map(self.state, self.services):
            for variable in state.used:
                found.setdefault(variable, set()).add(values_of(state).get(variable))
        kept = {}
        for variable, values in found.items():
            value = values.pop() if len(values) == 1 else before.get(variable)
            if value is not None:
                kept[variable] = value
        return kept

    def why_stale(self, name: str) -> str:
        """Return why the unverified release of a service no longer counts; "" if it counts."""
        release = self.record.unverified[name]
        if is_older(release.time, self.clock):
            return "it is older than a day"
        return "" if self.is_about_current_spec(name) else "the service has changed since"

    def is_about_current_spec(self, name: str) -> bool:
        """Return whether the record of an unverified release names the spec that its service has now."""
        known = self.record.unverified[name].fingerprints or self.member(name).after.fingerprints
        return not known or self.runs(name, State(known))

    def is_unfinished(self, changing: Collection[str], is_running: Callable[[str], bool]) -> bool:
        """Return whether the deploy failed or was canceled. The next one then continues its record.

        `is_running` says whether all tasks of a service run with its current spec.
        """
        if self.record.is_rolled_back:
            return False
        if self.record.is_open or any(self._has_failed(name, is_running) for name in self.services):
            return True
        members = self.record.services
        missing = [name for name in changing if name not in self.services and self.member(name).is_created]
        behind = [name for name in members if self.state(name) is not members[name].after]
        return bool(missing or behind) and not is_older(self.record.time, self.clock)

    def _has_failed(self, name: str, is_running: Callable[[str], bool]) -> bool:
        """Return whether the update of a service has not passed. That of a restart does not count."""
        service = self.services[name]
        if self.member(name).is_closed:
            return False
        if name in self.record.unverified and not self.why_stale(name):
            earlier = self.record.unverified[name].earlier
            return earlier is None or earlier.fingerprint != self.fingerprint(service["Spec"])
        if not self._looks_unfinished(name) or not changed_options(service.get("PreviousSpec") or service["Spec"], service["Spec"]):
            return False
        return not is_running(name)

    def _looks_unfinished(self, name: str) -> bool:
        """Return whether Docker has not completed an update that belongs to this deploy."""
        member = self.member(name)
        is_updated = bool(member.before or member.attempt)
        return is_updated and is_unfinished(self.services[name]) and self.runs(name, member.after)

    def closed(self, names: Collection[str]) -> Record:
        """Return the record after a successful deploy. The next one does not continue it for any of these services."""
        members = dict(self.record.services)
        for name in set(names).intersection(members, self.services):
            if self._looks_unfinished(name) or name in self.record.unverified:
                members[name] = replace(members[name], is_closed=True)
        return replace(self.record, services=members)

    def with_defaults(self, deploys: Mapping[str, Deploy]) -> Record:
        """Return the record after the inventory has got values that already run. That is no release, so the way back stays."""
        members = dict(self.record.services)
        for name in set(deploys).intersection(members, self.services):
            member, state = members[name], self.state(name)
            noted = replace(state, defaults=deploys[name].defaults_of_service)
            states: dict[str, Any] = {key: noted for key in ("after", "before", "attempt") if getattr(member, key) is state}
            members[name] = replace(member, **states)
        return replace(self.record, services=members)

    def begun(self, continues: bool, deploy: Deploy | None) -> History:
        """Return the history at the start of a deploy, which accepts each service as it is."""
        record = self.record
        if not continues:
            record = Record(values_before=self.kept_values, defaults_before=self.kept_defaults, unverified=record.unverified)
        members = dict(record.services)
        for name in self.services:
            state = self.state(name)
            used = [variable for variable in state.used if variable in state.values]
            if deploy:
                # the files can have changed, and version 1.6.0 only guessed the users
                used = [variable for variable in used if variable in deploy.used_by(name)]
            state = replace(state, used=used)
            if continues and self.runs(name, state):
                members[name] = replace(members[name], after=state)
            else:
                members[name] = DeployedService(replace(state, fingerprints=[self.fingerprint(self.spec(name))]))
        return replace(self, record=replace(record, services=members, time=""))

    def deployed(self, name: str, spec: Document, deploy: Deploy | None, is_new: bool) -> DeployedService:
        """Return the member for a service that the deploy which has `begun` gives this spec."""
        member = self.member(name)
        after = replace(member.after, fingerprints=[self.fingerprint(spec)])
        if deploy:
            inserted = places(release_options(spec))
            digests = {place: self.digest(inserted.get(place)) for paths in deploy.places.values() for place in paths}
            values = {variable: deploy.values[variable] for variable in deploy.places}
            after = State(after.fingerprints, values, deploy.used_by(name), digests, deploy.defaults_of_service)
        if is_new:
            return DeployedService(after, is_created=True)
        if self.runs(name, after):
            return replace(member, after=after)
        if member.is_created:
            return replace(member, after=after, attempt=member.after, is_closed=False)
        before = member.before or member.after
        # after a rollback, a variable that is new in this deploy is not kept
        before = replace(before, used=sorted({*before.used, *after.used}))
        target = self.spec_before(name) if member.before else self.spec(name)
        patch = patch_to(target, self.spec(name), spec) if target else member.patch
        return DeployedService(after, before, patch, member.after if member.before else None)
