# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the swarm records its deploys: in one config for each stack or lone service.

A label of a service cannot do this. `docker stack deploy` removes it, and each change of it is an
update, which overwrites the previous spec. `_services/releases/history.py` defines the content.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Collection
from http import HTTPStatus

from ..core.errors import EngineError, SwarmError
from ..core.formats import read_json, write_json
from ..core.item import OUR_LABELS, RECORD_PREFIX, STACK_LABEL, TAKEOVER_LABEL
from ..core.lock_holder import LockCall
from ..core.stack import stack_of
from ..core.table import Document, Json, dig
from .client import Engine

SUBJECT_LABEL = OUR_LABELS + "release"
UNVERIFIED_LABEL = OUR_LABELS + "unproved"
"""The services with an unverified release. Up to version 1.6.0, each had a config of its own."""


def subject_of(service: Document) -> str:
    """Return whose record has a service, such as "stack shop" or "service web"."""
    stack = stack_of(service)
    return f"stack {stack}" if stack else f"service {service['Spec']['Name']}"


def has_no_replicas(service: Document) -> bool:
    return bool(dig(service, ("Spec", "Mode", "Replicated", "Replicas")) == 0)


def is_record(config: Document) -> bool:
    """Return whether a config is the record of a deploy or of a takeover."""
    labels = dig(config, ("Spec", "Labels")) or {}
    return SUBJECT_LABEL in labels or UNVERIFIED_LABEL in labels or TAKEOVER_LABEL in labels


class ReleaseConfigs:
    """The configs by their subject, the newest last. Those up to 1.6.0 are by their service."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self.by_subject: dict[str, list[Document]] = {}
        self._stopped: dict[str, frozenset[str]] = {}
        self.taken_over: dict[str, list[tuple[str, str]]] = {}
        """By the ID of a service, the label `defined-by` that each takeover has found, and the new one. The newest is last."""
        configs = engine.get("/configs", {"filters": {"name": [RECORD_PREFIX]}}) or ()
        for config in sorted(filter(is_record, configs), key=lambda each: (_number(each), dig(each, ("Version", "Index")) or 0)):
            labels = config["Spec"]["Labels"]
            if TAKEOVER_LABEL in labels:
                content = _content(config)
                for identity, definer in content["defined_by"].items():
                    self.taken_over.setdefault(identity, []).append((content.get("labels", {}).get(identity, ""), definer))
                continue
            subject = labels.get(SUBJECT_LABEL) or labels[UNVERIFIED_LABEL]
            self.by_subject.setdefault(subject, []).append(config)

    def content(self, subject: str) -> Json:
        """Return a record, or {}. Raises SwarmError."""
        record: Json = {}
        for config in self.by_subject.get(subject, ()):
            replaced = record.get("unverified")
            record = _content(config)
            # A run has ended between the two calls of `store`. Only the second one ends the unverified state.
            if replaced:
                record["unverified"] = {**replaced, **record.get("unverified", {})}
        return record

    def store(self, subject: str, content: Document) -> None:
        """Replace a record, or remove an empty one. The content of a config cannot change. The stops outlast each deploy."""
        replaced = self.by_subject.get(subject, [])
        if "stopped" not in content and self.stopped(subject):
            content = {**content, "stopped": sorted(self.stopped(subject))}
        if not (content.get("services") or content.get("unverified") or content.get("stopped")):
            self.remove(subject)
            return
        labels = {SUBJECT_LABEL: subject}
        if content.get("stack"):
            # `docker stack rm` then removes the record, too
            labels[STACK_LABEL] = content["stack"]
        if content.get("unverified"):
            labels[UNVERIFIED_LABEL] = " ".join(sorted(content["unverified"]))
        number = max(map(_number, replaced), default=0) + 1
        spec = {
            "Name": f"{RECORD_PREFIX}{hashlib.sha256(subject.encode()).hexdigest()[:16]}.{number}",
            "Labels": labels,
            "Data": base64.b64encode(write_json("release", content).encode()).decode(),
        }
        created = self._engine.do(LockCall("POST", "/configs/create", body=spec))
        self.remove(subject)
        self.by_subject[subject] = [{"ID": created["ID"], "Spec": spec}]

    def remove(self, subject: str) -> None:
        """Remove a record."""
        self._stopped.pop(subject, None)
        for config in self.by_subject.pop(subject, ()):
            try:
                self._engine.do(LockCall("DELETE", f"/configs/{config['ID']}"))
            except EngineError as error:
                if error.status != HTTPStatus.NOT_FOUND:
                    raise

    def stopped(self, subject: str) -> frozenset[str]:
        """Return the services that their entries have stopped with `replicas: 0`."""
        if subject not in self._stopped:
            self._stopped[subject] = frozenset(self.content(subject).get("stopped", ()))
        return self._stopped[subject]

    def note_stop(self, service: Document, is_stopped: bool) -> None:
        """Record that its entry stops a service, or that this has ended."""
        subject, name = subject_of(service), service["Spec"]["Name"]
        stopped = self.stopped(subject)
        if is_stopped != (name in stopped):
            self.store(subject, {**self.content(subject), "stack": stack_of(service), "stopped": sorted(stopped ^ {name})})

    def end_unverified(self, names: Collection[str]) -> None:
        """Record that the releases of these services need no further check."""
        for subject, configs in list(self.by_subject.items()):
            labeled = [name for config in configs for name in config["Spec"]["Labels"].get(UNVERIFIED_LABEL, "").split()]
            if set(names).isdisjoint(labeled):
                continue
            content = self.content(subject)
            unverified = content.get("unverified", {})
            remaining = {name: part for name, part in unverified.items() if name not in names}
            self.store(subject, {**content, "unverified": remaining})


def mark_verified(engine: Engine, names: Collection[str]) -> None:
    """Record that these services have passed their checks."""
    verified = []
    for service in engine.get("/services") or ():
        # during an update, the old tasks can have answered
        is_updating = dig(service, ("UpdateStatus", "State")) == "updating"
        if service["Spec"]["Name"] in names and not is_updating:
            verified.append(service)
    configs = ReleaseConfigs(engine)
    configs.end_unverified([service["Spec"]["Name"] for service in verified])
    for service in verified:
        if not has_no_replicas(service):
            configs.note_stop(service, is_stopped=False)


def note_broken(engine: Engine, names: Collection[str], broken: Collection[str]) -> None:
    """Record the ports and checks of others that these services broke, so that a retry demands them."""
    configs = ReleaseConfigs(engine)
    for service in engine.get("/services") or ():
        name = service["Spec"]["Name"]
        if name not in names:
            continue
        content = configs.content(subject_of(service))
        release = content.setdefault("unverified", {}).setdefault(name, {})
        before = {**release.get("before", {}), **dict.fromkeys(broken, True)}
        if before != release.get("before"):
            release.update(before=before, service_id=service["ID"])
            configs.store(subject_of(service), content)


def _content(config: Document) -> Json:
    """Parse a config. A part without a `time` is new in it."""
    name = config["Spec"]["Name"]
    try:
        text = base64.b64decode(config["Spec"]["Data"]).decode()
        content = read_json("release", text, f"config {name}")
    except ValueError:
        fix = f"Remove it with `docker config rm {name}`"
        raise SwarmError(f"config {name}: it is not the record of a release. {fix}.") from None
    for part in (content, *content.get("unverified", {}).values()):
        part["time"] = part.get("time") or config.get("CreatedAt", "")
    return content


def _number(config: Document) -> int:
    suffix = config["Spec"]["Name"].rpartition(".")[2]
    return int(suffix) if suffix.isdecimal() else 0
