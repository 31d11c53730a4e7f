# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the module `_answers` is asked and what it returns, also which URLs a run asks, and which services answer for them."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace

from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json, dig
from .answers import CONTROLLER, PASSED, PASSES_AFTER_OUTAGE, STOPPED, Answer, Baseline, read_answers
from .model import Check
from .silent_ports import SilentPort, read_silent_ports
from .targets import Target


@dataclass(frozen=True)
class NameTarget(Target):
    """A query for a `name` in a `container`. The response must have the address, and not the `old_address`."""

    container: str = ""
    name: str = ""
    old_address: str = ""


@dataclass(frozen=True)
class RemoteCheck:
    """The checks that another node must send, because the manager is not on their network."""

    node_id: str
    hostname: str
    address: str
    targets: Sequence[Target]
    labels: Mapping[str, str]
    """The checks in the labels of the services. A worker cannot read them."""
    silent_ports: Sequence[SilentPort] = ()
    """Those whose cause is in a container of this node."""

    @classmethod
    def read(cls, document: Document) -> RemoteCheck:
        """Read a remote check from JSON."""
        targets = []
        for target in document["targets"]:
            kind = NameTarget if "container" in target else Target
            targets.append(kind(**{**target, "answer": Answer(**target["answer"])}))
        silent_ports = read_silent_ports(document.get("silent_ports", ()))
        return cls(document["node_id"], document["hostname"], document["address"], targets, document["labels"], silent_ports)


@dataclass(frozen=True)
class CheckResults:
    """What answers at one time. The results before a run are its baseline."""

    answers: Sequence[Answer] = ()
    remote_checks: Sequence[RemoteCheck] = ()
    fingerprints: Mapping[str, str] = field(default_factory=dict)
    """The `fingerprint` of each service by its name."""
    warnings: Sequence[str] = ()
    stacks: Mapping[str, str] | None = None
    """The stack of each service, which can be "". None if no manager has listed the services."""
    stopped: Sequence[str] = ()
    """The services with 0 replicas."""
    drained: Sequence[str] = ()
    """The services whose nodes are all drained."""
    logs: Mapping[str, Sequence[str]] = field(default_factory=dict)
    verified: bool = False
    """Whether the module has recorded that the releases of `CheckRequest.verifies` have passed."""
    virtual_ips: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """Those of each service that has networks. With dnsrr, it has none."""
    unverified: Sequence[str] = ()
    """The services whose release an earlier run has not verified."""
    silent_ports: Sequence[SilentPort] = ()
    """Without those of the remote checks."""
    overruled: Sequence[str] = ()
    """The services that another client has changed or removed during the wait for their ports."""

    @classmethod
    def read(cls, document: Document) -> CheckResults:
        """Read the results from JSON."""
        remote_checks = [RemoteCheck.read(remote_check) for remote_check in document["remote_checks"]]
        records = {"answers": read_answers(document["answers"]), "silent_ports": read_silent_ports(document.get("silent_ports", ()))}
        return cls(**{**document, **records, "remote_checks": remote_checks})

    @property
    def all_silent_ports(self) -> list[SilentPort]:
        """The ports that do not answer, with those that another node has yet to explain."""
        return [*self.silent_ports, *(port for remote_check in self.remote_checks for port in remote_check.silent_ports)]

    def changed_since(self, earlier: CheckResults) -> set[str]:
        """Return the `earlier` services that have changed or are gone."""
        return {name for name, value in earlier.fingerprints.items() if self.fingerprints.get(name) != value}

    def shown(self) -> Json:
        """Return the results as JSON."""
        return asdict(self)


@dataclass(frozen=True)
class CheckRequest:
    """What to check. With the results from `before`, the module waits for up to `seconds` until nothing is worse."""

    checks: Sequence[Document] = ()
    """The entries of `swarm_checks` that the nodes send."""
    ports: bool = True
    limited_ports: Sequence[int] = ()
    before: CheckResults | None = None
    seconds: float = 0
    pending_is_planned: bool = False
    deployed: Sequence[str] | None = None
    """The services of a deploy, beside which others can run. None if the run is about the whole swarm."""
    only_services: Sequence[str] | None = None
    """If set, the other services are not asked."""
    checked: Sequence[str] = ()
    """The services whose checks are all sent, also those that failed before."""
    repeat_seconds: float = 0
    """How long a check gets that failed before, too. The run can just have mended what its service needs."""
    remote_check: RemoteCheck | None = None
    verifies: Sequence[str] = ()
    """The services whose release has passed if nothing is worse."""
    blamed: Sequence[str] = ()
    broken: Sequence[str] = ()
    """The ports and checks that the releases of the `blamed` services have broken."""
    logs_for: Sequence[Answer] = ()
    """Failed answers. The results have the end of a log for each of their services, without the `secrets`."""
    secrets: Sequence[str] = ()
    answer_seconds: float = 0
    """How long the other ports of the `released` services get to answer. With 0, they are not asked."""
    start_seconds: float = 0
    """How much longer a program gets that listens on no port yet."""
    requires_answer: bool = False
    """Whether a release with a dead port stays unverified."""
    lock_of: str = ""
    """The run whose lock a rollback may take while the request waits."""
    keeps_waiting: bool = False
    """Whether this run waits for URLs afterwards."""
    only_started: bool = False
    """Whether the run deploys nothing. Then only the services that had 0 replicas count as `released`."""

    @classmethod
    def read(cls, document: Document) -> CheckRequest:
        """Read a request from JSON."""
        values = dict(document)
        if values.get("before"):
            values["before"] = CheckResults.read(values["before"])
        if values.get("remote_check"):
            values["remote_check"] = RemoteCheck.read(values["remote_check"])
        values["logs_for"] = read_answers(values.get("logs_for", ()))
        return cls(**values)

    def without_changes(self) -> CheckRequest:
        """Return the request of a deploy that changes nothing. It only sends the checks of its own services."""
        return replace(self, only_services=self.deployed, ports=False)

    def sends_checks_of(self, services: set[str]) -> bool:
        """Return whether the request is about the checks of one of these services."""
        return self.only_services is None or not services.isdisjoint((*self.only_services, *self.checked))

    def with_new_mode(self, now: CheckResults) -> dict[str, Mapping[str, str]]:
        """Return the old virtual IPs of each service whose endpoint mode this run has changed, or an unverified one can have."""
        before = self.before or CheckResults()
        changed = {name for name, ips in now.virtual_ips.items() if bool(ips) != bool(before.virtual_ips.get(name, ips))}
        return {name: before.virtual_ips.get(name, {}) for name in changed.union(before.unverified)}

    def released(self, now: CheckResults) -> set[str]:
        """Return the services whose ports are all asked: those that this run has created or changed, or has yet to verify."""
        if self.before is None or not self.answer_seconds:
            return set()
        if self.only_started:
            return set(self.before.stopped).difference(now.stopped)
        changed = {name for name, value in now.fingerprints.items() if value != self.before.fingerprints.get(name)}
        return changed.union(self.before.unverified) - self.of_other_runs(now)

    def failing_ports(self, ports: Iterable[SilentPort]) -> list[SilentPort]:
        """Return the ports that fail the run. One that answered before its target port changed always does."""
        answered = {answer.name for answer in (self.before.answers if self.before else ()) if answer.state == PASSED}
        return [port for port in ports if port.is_dead and (self.requires_answer or (port.name in answered and not port.task))]

    def is_repeated(self, before: Baseline, first: Answer) -> bool:
        """Return whether the other tasks get a request, too. A baseline must know a bad one, and this is then no reason to fail."""
        if self.before is None:
            return self.ports and first.state == PASSED
        return first.has_failures and before.was_partial(first)

    def changed_by_others(self, now: CheckResults) -> set[str]:
        """Return the services that another run has created, changed or removed since the baseline of a deploy."""
        if self.before is None or self.deployed is None:
            return set()
        changed = set()
        for name in {*self.before.fingerprints, *now.fingerprints}.difference(self.deployed):
            noted = self.before.fingerprints.get(name)
            if not noted or noted != now.fingerprints.get(name):
                changed.add(name)
        return changed

    def of_other_runs(self, now: CheckResults) -> set[str]:
        """Return the services for which another run is responsible. A new database can break all services of its stack."""
        if self.before is None or self.deployed is None:
            return set()
        changed = self.changed_by_others(now)
        stacks = {**(self.before.stacks or {}), **(now.stacks or {})}
        their_stacks = {stacks.get(name) for name in changed} - {""}
        neighbors = {name for name, stack in stacks.items() if stack in their_stacks}
        return changed | neighbors.difference(self.deployed)


def list_services(services: Sequence[Document]) -> CheckResults:
    """Return results for these services that have no answers yet."""
    by_name = {service["Spec"]["Name"]: service for service in services}
    return CheckResults(
        fingerprints={name: fingerprint(service) for name, service in by_name.items()},
        stacks={name: stack_of(service) for name, service in by_name.items()},
        virtual_ips={name: virtual_ips(service) for name, service in by_name.items() if dig(service, ("Spec", "TaskTemplate", "Networks"))},
        stopped=[name for name, service in by_name.items() if dig(service, ("Spec", "Mode", "Replicated", "Replicas")) == 0],
    )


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


def virtual_ips(service: Document) -> dict[str, str]:
    """Return the virtual IP of a service on each network, by its ID."""
    if dig(service, ("Spec", "EndpointSpec", "Mode")) == "dnsrr":
        return {}
    entries = dig(service, ("Endpoint", "VirtualIPs")) or ()
    return {entry["NetworkID"]: entry["Addr"].partition("/")[0] for entry in entries if entry.get("Addr")}


def url_targets(checks: Mapping[str, Check], request: CheckRequest, now: CheckResults) -> list[Target]:
    """Return the requests for URLs. One that names its stack or service follows the rules for a check of that service."""
    foreign = request.of_other_runs(now)
    targets = []
    for name, check in checks.items():
        answer = Answer(name, node=CONTROLLER)
        # a proxy can have several servers, and the test after a run can demand so many passes
        target = Target(answer, check.host, check.port, repeats=PASSES_AFTER_OUTAGE)
        if not check.owner or now.stacks is None:
            targets.append(target)
            continue
        owners = check.owners(now.stacks)
        if owners & foreign or not request.sends_checks_of(owners):
            continue
        if owners.intersection(now.drained):
            targets.append(Target(replace(answer, state=STOPPED, detail=f"a drain has stopped {check.owner}")))
        elif owners.difference(now.stopped):
            targets.append(target)
        else:
            detail = f"{check.owner} has 0 replicas" if owners else f"the swarm has no {check.owner}"
            targets.append(Target(replace(answer, state=STOPPED, detail=detail)))
    return targets


def with_owners(answers: Iterable[Answer], urls: Mapping[str, Check], stacks: Mapping[str, str]) -> list[Answer]:
    """Return the answers of checks, each with its service. That of a URL is there once for each service that it names."""
    owned = []
    for answer in answers:
        if answer.name in urls:
            owned += [replace(answer, service=service) for service in sorted(urls[answer.name].owners(stacks))]
        elif answer.is_check:
            owned.append(answer)
    return owned
