# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a service remembers of its last release, for the playbook rollback and for `keep_env`.

The record is a label, written in the same update as the release. So it belongs to this spec: a rollback by Docker returns to the
earlier record, a restart or a scale keeps it, and it ends with the service. Of a value that can be a secret, it has only a short digest.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, replace
from typing import Any

from ..._base.core.formats import read_json, write_json
from ..._base.core.item import OUR_LABELS
from ..._base.core.private import hide
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json, Values, dig, read
from ..spec.local_data import AWAITS_LABEL
from ..spec.model import SERVICE

LABEL = OUR_LABELS + "last-release"
ROWS = {row.option: row for row in SERVICE}
NO_RELEASE = ("mode", "replicas", "total_completions", "max_concurrent", "pinned", "team", "placement.platforms")
"""A change of these options is no release, and a rollback leaves them as they are."""
WITH_PASSWORDS = ("env", "command", "args", "healthcheck")
"""Options that users put passwords into, besides those that the output hides."""


@dataclass(frozen=True)
class Deploy:
    """What the controller knows about the deploy of a stack. It is the option `_deploy` of each of its services."""

    id: str = ""
    """The same for all waves, and for a run that repeats an interrupted one."""
    values: Mapping[str, str] = field(default_factory=dict)
    """The variables of `keep_env`."""
    used: Sequence[str] = ()
    """Those of them that this service uses."""
    inherited: Sequence[str] = ()
    """Those of them that the run has not set."""
    rerun: Mapping[str, Any] = field(default_factory=dict)
    """Of a job that keeps a release which was rolled back: the options that it gets if it must run again anyway."""


@dataclass(frozen=True)
class Record:
    """The last release of a service. The services that one deploy of a stack has changed have the same `number`."""

    number: int = 0
    deploy: str = ""
    is_rolled_back: bool = False
    earlier: Mapping[str, Any] = field(default_factory=dict)
    """The options that the release has changed, with their values before it."""
    private: Mapping[str, str] = field(default_factory=dict)
    """The same for those that can have a secret, each with the digest of its value."""
    result: str = ""
    """The digest of all these options after the release."""
    values: Mapping[str, str | None] = field(default_factory=dict)
    """The variables of `keep_env`. None stands for the value of the inventory."""
    values_before: Mapping[str, str | None] = field(default_factory=dict)
    used: Sequence[str] = ()
    since: int = 0
    """The number of the first deploy of the release, if deploys before this one have failed or were canceled."""

    @property
    def options(self) -> list[str]:
        """The options that the release has changed."""
        return sorted({*self.earlier, *self.private})

    def includes(self, other: Record) -> bool:
        """Return whether another record is of the same release, and no rollback has undone it."""
        return (self.since or self.number) <= other.number <= self.number and not other.is_rolled_back


def record_of(spec: Document | None) -> Record:
    """Return the record in a spec; an empty one if it has none. Raises SwarmError for a newer format."""
    text = dig(spec, ("Labels", LABEL))
    if not text:
        return Record()
    try:
        content = read_json("last-release", text, f"service {dig(spec, ('Name',))}, label {LABEL}")
    except ValueError:
        return Record()
    return Record(**{part.name: content[part.name] for part in fields(Record) if part.name in content})


def with_record(spec: Document, record: Record) -> Json:
    """Return the spec with this record."""
    content = {name: value for name, value in asdict(record).items() if value}
    return {**spec, "Labels": {**(spec.get("Labels") or {}), LABEL: write_json("last-release", content)}}


def digest(value: Any) -> str:
    """Return a text that tells two values apart, and is too short to confirm the guess of a password."""
    return hashlib.sha256(json.dumps(value, sort_keys=True, default=str).encode()).hexdigest()[:4]


def shown_options(values: Values, options: Iterable[str]) -> Json:
    """Return some of the canonical values of a service, as users write them."""
    return {option: None if values[option] is None else ROWS[option].kind.show(values[option]) for option in options}


def members(service: Document, services: Iterable[Document]) -> list[Document]:
    """Return the services that are deployed together with one: those of its stack, or itself."""
    stack = stack_of(service)
    if stack:
        return [other for other in services if stack_of(other) == stack]
    return [service]


def last_deploy(services: Iterable[Document]) -> Record:
    """Return a record of the last deploy of these services. After an automatic rollback, only the previous specs have one."""
    records = [record_of(service.get(spec)) for service in services for spec in ("Spec", "PreviousSpec")]
    return max(records, key=_age, default=Record())


def _age(record: Record) -> tuple[int, bool]:
    return record.number, record.is_rolled_back


def kept_values(services: Iterable[Document]) -> dict[str, str]:
    """Return the variables of `keep_env` of one stack. Of the services that use one, that with the newest release counts."""
    values: dict[str, str | None] = {}
    for record in sorted((record_of(service["Spec"]) for service in services), key=_age):
        values.update({name: record.values.get(name) for name in record.used})
    return {name: value for name, value in values.items() if value is not None}


def changed_options(before: Document, after: Document) -> list[str]:
    """Return the options in which two specs differ as releases."""
    old = read(SERVICE, {"Spec": before})
    new = read(SERVICE, {"Spec": after})
    changed = []
    for option, row in ROWS.items():
        if option in NO_RELEASE or old[option] == new[option]:
            continue
        # the constraints of a pinned service say where its data is
        if option == "placement.constraints" and (old["pinned"] or new["pinned"]):
            continue
        if old[option] is None or new[option] is None or not row.kind.same(old[option], new[option]):
            changed.append(option)
    return changed


def recorded_spec(
    before: Document | None, after: Document, deploy: Deploy | None, group: Sequence[Document], unverified: Mapping[str, Document | None]
) -> Document:
    """Return the spec of an update or a creation with its record. `group` has the `members` of the service before the step.

    `unverified` has the last working spec of each service whose release no run has verified. A rollback must not return to such a release,
    so it becomes a part of the new one.
    """
    if before is None and deploy is None:
        return after
    own = record_of(before)
    deploy = deploy or Deploy(values=kept_values(group), used=own.used)
    # a service that waits for its data has not run yet
    is_first = before is None or AWAITS_LABEL in (before.get("Labels") or {})
    options = [] if before is None or is_first else changed_options(before, after)
    has_new_values = any(own.values.get(name) != deploy.values.get(name) for name in deploy.used)
    if not (is_first or options or has_new_values):
        return after

    last = last_deploy(group)
    continues = bool(deploy.id) and last.deploy == deploy.id and not last.is_rolled_back
    if continues and own.number == last.number and not has_new_values:
        # the run only repairs what another client has changed
        return after
    record = Record(last.number + 1, deploy.id, values=deploy.values, values_before=kept_values(group), used=deploy.used)
    if continues:
        record = replace(record, number=last.number, values_before=last.values_before, since=last.since)
    elif _is_unverified(last, group, unverified):
        record = replace(record, values_before=last.values_before, since=last.since or last.number)
    has_never_worked = after["Name"] in unverified and unverified[after["Name"]] is None
    if before is None or is_first or has_never_worked:
        return with_record(after, record)

    record = _with_earlier_values(record, before, options)
    if record.since and record.includes(own) and result_of(before, own.options) == own.result:
        record = _with_failed_deploy(record, own, after)
    if record.options:
        record = replace(record, result=result_of(after, record.options))
    return with_record(after, record)


def _is_unverified(last: Record, group: Sequence[Document], unverified: Mapping[str, Document | None]) -> bool:
    """Return whether the last deploy has not passed. A failed restart or scale does not count, since it leaves the record as it is."""
    for service in group:
        name = service["Spec"]["Name"]
        record = record_of(service["Spec"])
        if name in unverified and last.includes(record) and record != record_of(unverified[name]):
            return not last.is_rolled_back
    return False


def _with_earlier_values(record: Record, before: Document, options: Sequence[str]) -> Record:
    earlier = {}
    private = {}
    for option, value in shown_options(read(SERVICE, {"Spec": before}), options).items():
        if _can_be_secret(option, value):
            private[option] = digest(value)
        else:
            earlier[option] = value
    return replace(record, earlier=earlier, private=private)


def _with_failed_deploy(record: Record, failed: Record, after: Document) -> Record:
    """Return the record with the values before a failed deploy, except for the options that now have these values again."""
    earlier = {option: value for option, value in record.earlier.items() if option not in failed.options}
    private = {option: value for option, value in record.private.items() if option not in failed.options}
    now = shown_options(read(SERVICE, {"Spec": after}), failed.options)
    earlier.update({option: value for option, value in failed.earlier.items() if value != now[option]})
    private.update({option: value for option, value in failed.private.items() if value != digest(now[option])})
    return replace(record, earlier=earlier, private=private)


def result_of(spec: Document, options: Sequence[str]) -> str:
    """Return the digest of some options. It is the same for the spec that is sent, and for the one that the Engine returns."""
    values = read(SERVICE, {"Spec": spec})
    # the Engine fills in the default propagation of a bind mount
    values["mounts"] = tuple({**mount, "bind_options.propagation": ""} for mount in values["mounts"] or ())
    return digest(shown_options(values, options))


def _can_be_secret(option: str, value: Any) -> bool:
    if not value:
        return False
    named = {option.rpartition(".")[2]: value}
    return option.partition(".")[0] in WITH_PASSWORDS or json.dumps(hide(named)) != json.dumps(named)
