# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the module `_answers` is asked, and what it returns."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field

from .._core.table import Document, Json, dig
from .answers import Answer, read_answers
from .targets import Target


@dataclass(frozen=True)
class Errand:
    """The checks that another node must send, because the manager is not on their network."""

    node_id: str
    hostname: str
    address: str
    targets: Sequence[Target]
    labels: Mapping[str, str]
    """The checks in the labels of the services. A worker cannot read them."""

    @classmethod
    def read(cls, document: Document) -> Errand:
        """Read an errand from JSON."""
        targets = []
        for target in document["targets"]:
            targets.append(Target(**{**target, "answer": Answer(**target["answer"])}))
        return cls(document["node_id"], document["hostname"], document["address"], targets, document["labels"])


@dataclass(frozen=True)
class Survey:
    """What answers at one time. The survey before a run is its note."""

    answers: Sequence[Answer] = ()
    errands: Sequence[Errand] = ()
    fingerprints: Mapping[str, str] = field(default_factory=dict)
    """The `fingerprint` of each service by its name."""
    warnings: Sequence[str] = ()

    @classmethod
    def read(cls, document: Document) -> Survey:
        """Read a survey from JSON."""
        errands = [Errand.read(errand) for errand in document["errands"]]
        return cls(read_answers(document["answers"]), errands, document["fingerprints"], document["warnings"])

    def shown(self) -> Json:
        """Return the survey as JSON."""
        return asdict(self)


@dataclass(frozen=True)
class Request:
    """The options of a survey. With the one `before`, it waits for up to `seconds` until nothing is worse."""

    checks: Sequence[Document] = ()
    """The entries of `swarm_checks` that name a service."""
    ports: bool = True
    limited_ports: Sequence[int] = ()
    before: Survey | None = None
    seconds: float = 0
    pending_is_planned: bool = False
    deployed: Sequence[str] | None = None
    """The services of a deploy, beside which others can run. None if the run is about the whole swarm."""
    only_services: Sequence[str] | None = None
    """If set, the other services are not asked."""
    errand: Errand | None = None

    @classmethod
    def read(cls, document: Document) -> Request:
        """Read a request from JSON."""
        values = dict(document)
        if values.get("before"):
            values["before"] = Survey.read(values["before"])
        if values.get("errand"):
            values["errand"] = Errand.read(values["errand"])
        return cls(**values)

    def is_of_another_run(self, service: Document) -> bool:
        """Whether another run has changed a service since the note, and so is responsible for it."""
        name = service["Spec"]["Name"]
        if self.before is None or self.deployed is None or name in self.deployed:
            return False
        noted = self.before.fingerprints.get(name)
        return not noted or noted != fingerprint(service)


def fingerprint(service: Document) -> str:
    """Return a text that changes with each deploy of a service; "" during a rolling update.

    Secrets and configs do not count: a deploy also gives their new content to the services that share them.
    """
    if dig(service, ("UpdateStatus", "State")) in ("updating", "rollback_started"):
        return ""
    spec = service["Spec"]
    container = {**(spec["TaskTemplate"].get("ContainerSpec") or {}), "Secrets": None, "Configs": None}
    compared = {**spec, "TaskTemplate": {**spec["TaskTemplate"], "ContainerSpec": container}}
    # too short to confirm a guess of a password in the environment
    return hashlib.sha256(json.dumps(compared, sort_keys=True).encode()).hexdigest()[:4]
