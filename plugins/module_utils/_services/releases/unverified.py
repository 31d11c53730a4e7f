# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A release that has not passed its checks. A later run judges it as the first run would have.

It is tested until it passes. But a run rolls it back only while it has the spec that its run wrote, and only for a day.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timezone

from ..._base.core.plan import Step, Wait
from ..._base.core.table import Document, dig, read
from ..._cluster.membership.model import instant
from ..http_checks.answers import FAILED, PASSED, STOPPED, Answer, Baseline, port_subject
from ..planner.fingerprints import Earlier, changed_options
from ..spec.image_names import image_of
from ..spec.model import SERVICE

CHECK = "check"
"""The action of the step with which a run takes over the unverified release of an earlier run."""
RECORD_SECONDS = 24 * 60 * 60


@dataclass(frozen=True)
class Unverified:
    """An unverified release of one service."""

    service_id: str = ""
    """Empty if the release has created the service."""
    earlier: Earlier | None = None
    """The last spec that has worked. Docker's previous spec is lost with any further update, such as `docker service scale`."""
    before: Mapping[str, bool] = field(default_factory=dict)
    """Whether each port and check has passed before the release, by its name. The release owes the answer of any other port."""
    fingerprints: Sequence[str] = ()
    """The specs that it is about."""
    time: str = ""

    def counts_as_failure(self, answer: Answer) -> bool:
        """Return whether this answer fails now, and either passed before the release or is a new check of its service."""
        return answer.state == FAILED and self.before.get(answer.name, answer.is_check and bool(answer.service))

    def owes(self, answer: Answer) -> bool:
        """Return whether this is a dead port that the release has added or broken."""
        return answer.state == FAILED and not answer.is_check and self.before.get(answer.name, True)

    def without_way_back(self) -> Unverified:
        """Return what counts of a stale release: its own ports and checks must still answer."""
        return replace(self, earlier=None, before={name: False for name, has_passed in self.before.items() if not has_passed})


def is_older(time: str, clock: float | None, seconds: float = RECORD_SECONDS) -> bool:
    """Return whether a time of the Engine is known, and more than these seconds ago."""
    written = instant(time)
    return bool(clock and written and clock - written > seconds)


def describe_target(previous: Document, spec: Document) -> str:
    """Return what a rollback from `spec` returns to, such as "web:1 with the earlier env". It shows no value that can be secret."""
    changed = [option for option in changed_options(previous, spec) if option != "image"]
    image = image_of(previous)
    return f"{image} with the earlier {', '.join(changed)}" if changed else image


def before_releases(answers: Iterable[Answer], records: Mapping[str, Unverified]) -> list[Answer]:
    """Return the answers at the start of a run as they were before the unverified releases, so that their own failures excuse nothing."""
    restored = []
    for answer in answers:
        concerned = [record for service, record in records.items() if answer.service in (service, "") or answer.name in record.before]
        must_pass = any(record.counts_as_failure(answer) for record in concerned)
        restored.append(replace(answer, state=PASSED) if must_pass else answer)
    return restored


def summarize(answers: Iterable[Answer]) -> list[Answer]:
    """Return one answer for each port and check that was tested. It has failed if it has failed on any node."""
    by_name: dict[str, Answer] = {}
    for answer in answers:
        if answer.state == STOPPED and not answer.service:
            # the URL of a new stack gives its release a record, so that a retry asks it again
            answer = replace(answer, state=FAILED)
        if answer.state == FAILED or (answer.state == PASSED and answer.name not in by_name):
            by_name[answer.name] = replace(answer, node="", node_id="", sender="", detail="", seconds=0.0)
    return list(by_name.values())


def taken_over(spec: Document, before: Baseline) -> list[Answer]:
    """Return the new ports of a release that continue a working one, as if they had passed themselves."""
    return [replace(subject, state=PASSED) for subject in port_subjects(spec) if before.takes_over(subject)]


def with_new_target(spec: Document, before: Baseline) -> set[str]:
    """Return the names of the ports that a release leads to another target port."""
    return {subject.name for subject in port_subjects(spec) if before.has_new_target(subject)}


def port_subjects(spec: Document) -> list[Answer]:
    ports = [port for port in dig(spec, ("EndpointSpec", "Ports")) or () if port.get("Protocol", "tcp") == "tcp"]
    return [port_subject(spec["Name"], port) for port in ports]


def baseline_of(
    service: Document, replaced: Unverified | None, last_working: Document | None, answers: Iterable[Answer], runs: bool
) -> tuple[dict[str, bool], Document | None]:
    """Return what has passed before a new release, and the spec to which it can return.

    `answers` are those of the service now, and `runs` says whether all its tasks run.
    """
    summary = summarize(answers)
    before = {answer.name: answer.state == PASSED for answer in summary}
    if replaced:
        must_pass = {answer.name: True for answer in summary if replaced.counts_as_failure(answer)}
        before = {**replaced.before, **before, **must_pass}
        if not runs or (replaced.earlier and (must_pass or any(map(replaced.owes, summary)))):
            return before, last_working
    elif not runs and is_unfinished(service):
        # what fails in the middle of an update can have passed before it
        passed = {name: True for name, has_passed in before.items() if has_passed}
        return passed, service.get("PreviousSpec") or service["Spec"]
    return before, service.get("Spec")


def is_unfinished(service: Document) -> bool:
    """Return whether the last update of a service has neither completed nor been rolled back."""
    return dig(service, ("UpdateStatus", "State")) in ("updating", "paused")


def was_rolled_back(service: Document | None) -> bool:
    """Return whether the last update of a service was a rollback by Docker, which can be complete."""
    return str(dig(service, ("UpdateStatus", "State"))).startswith("rollback")


def same_release(spec: Document | None, other: Document | None) -> bool:
    """Return whether two specs differ only in what a run adds on its way, such as the label of the credentials."""
    return spec is not None and other is not None and read(SERVICE, {"Spec": spec}) == read(SERVICE, {"Spec": other})


def check_step(name: str, time: str, stale: str, target: str) -> Step:
    """Return the step that takes over a release of this time. With a `target`, the run can roll it back."""
    release = "its release"
    # an approved plan must have the same text later, so it shows no age
    if written := instant(time):
        release += f" of {datetime.fromtimestamp(written, timezone.utc):%Y-%m-%d %H:%M} UTC"
    description = f"check service {name}: an earlier run did not verify {release}"
    if stale:
        description += f". The run does not roll it back, because {stale}"
    impact = f"if it fails, rolls it back to {target}" if target else ""
    wait = Wait(f"service {name} runs and passes its checks")
    return Step(CHECK, f"service {name}", description, wait, impact, name=name)
