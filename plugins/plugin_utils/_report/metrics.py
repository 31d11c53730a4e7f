# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of `doctor` in the text format of Prometheus, for the textfile collector of node-exporter.

A value that the run could not read has no sample: 0 free addresses would be a wrong alarm.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from ...module_utils._backups.schedules.report import backup_states
from ...module_utils._diagnosis.evidence.cluster import Cluster
from ...module_utils._services.http_checks.answers import PASSED, UNSENT, Answer
from .._doctor.findings.model import NOT_CHECKED, Finding, Note
from .health import root_validity

PREFIX = "meshwork_swarm_"
HELP: Mapping[str, str] = {
    "doctor_last_run_timestamp_seconds": "When the doctor ran.",
    "doctor_hosts": "The hosts of the run.",
    "doctor_findings": "The problems that the doctor found.",
    "doctor_finding": "The problems with this ID, host and subject.",
    "doctor_not_checked": "The checks that were not possible.",
    "check_passed": "Whether a check of an application passed on a node.",
    "quorum": "Whether a manager of the run has a majority.",
    "managers": "The managers of the swarm.",
    "managers_reachable": "The managers that the leader reaches.",
    "node_certificate_expiry_timestamp_seconds": "When the certificate of a node expires.",
    "root_certificate_expiry_timestamp_seconds": "When the root certificate of the swarm expires.",
    "network_addresses": "The addresses of a network.",
    "network_free_addresses": "The free addresses of a network.",
    "backup_last_success_timestamp_seconds": "When a backup last succeeded, or 0 if it never did.",
    "backup_age_seconds": "The age of the last successful backup when the doctor ran.",
    "backup_failed": "Whether the last attempt of a backup failed.",
    "backup_overdue": "Whether a backup is overdue.",
    "backup_last_proof_timestamp_seconds": "When a drill or a restore of a backup last succeeded, or 0 if none did.",
    "backup_drill_failed": "Whether the last drill of a backup failed.",
    "backup_repository_damaged": "Whether the last check of the repository of a backup found errors.",
}
type Sample = tuple[str, Mapping[str, str], float]
"""The name of a gauge without its prefix, the labels and the value."""


def doctor_metrics(cluster: Cluster, findings: Sequence[Finding], notes: Sequence[Note], now: float, checks: Sequence[Answer] = ()) -> str:
    """Return the text of the file. It has no time stamps after the values, since node-exporter refuses these."""
    lines: dict[str, list[str]] = {}
    samples = [*_run(cluster, findings, notes, now), *_swarm(cluster), *_certificates(cluster), *_backups(cluster), *_checks(checks)]
    for name, labels, value in samples:
        pairs = ",".join(f'{label}="{_escaped(text)}"' for label, text in labels.items())
        head = [f"# HELP {PREFIX}{name} {HELP[name]}", f"# TYPE {PREFIX}{name} gauge"]
        selector = f"{{{pairs}}}" if pairs else ""
        lines.setdefault(name, head).append(f"{PREFIX}{name}{selector} {int(value)}")
    return "".join(f"{line}\n" for family in lines.values() for line in family)


def _escaped(text: str) -> str:
    return text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")


def _run(cluster: Cluster, findings: Sequence[Finding], notes: Sequence[Note], now: float) -> Iterator[Sample]:
    yield "doctor_last_run_timestamp_seconds", {}, now
    yield "doctor_hosts", {}, len(cluster.hosts)
    yield "doctor_findings", {}, len(findings)
    # two samples with the same labels are an error for node-exporter
    for (identity, host, subject), number in Counter((finding.id, finding.host, finding.subject) for finding in findings).items():
        yield "doctor_finding", {"id": identity, "host": host, "subject": subject}, number
    yield "doctor_not_checked", {}, sum(note.kind == NOT_CHECKED for note in notes)


def _checks(answers: Sequence[Answer]) -> Iterator[Sample]:
    """Return one sample for each check and node, also if the node runs several tasks."""
    states: dict[tuple[str, str, str], set[str]] = {}
    for answer in answers:
        if answer.state != UNSENT:
            states.setdefault((answer.name, answer.service, answer.node), set()).add(answer.state)
    for (name, service, node), seen in states.items():
        yield "check_passed", {"check": name, "service": service, "node": node}, seen == {PASSED}


def _swarm(cluster: Cluster) -> Iterator[Sample]:
    # only a manager with a majority lists the swarm
    yield "quorum", {}, bool(cluster.live)
    if cluster.live:
        managers = [node["reachability"] for node in cluster.nodes if node["reachability"]]
        yield "managers", {}, len(managers)
        yield "managers_reachable", {}, managers.count("reachable")
    for network in cluster.networks:
        if not network["capacity"]["size"]:
            continue
        yield "network_addresses", {"network": network["name"]}, network["capacity"]["size"]
        yield "network_free_addresses", {"network": network["name"]}, network["capacity"]["free"]


def _certificates(cluster: Cluster) -> Iterator[Sample]:
    for host in cluster.hosts:
        certificate = (host.evidence.get("host") or {}).get("certificate")
        if certificate:
            yield "node_certificate_expiry_timestamp_seconds", {"host": host.name}, certificate["not_after"]
    for _begin, end in root_validity(str(cluster.swarm.get("root_certificate"))):
        yield "root_certificate_expiry_timestamp_seconds", {}, end


def _backups(cluster: Cluster) -> Iterator[Sample]:
    for backup in backup_states({host.name: host.evidence for host in cluster.hosts}):
        labels = {"backup": backup.name, "host": backup.host}
        yield "backup_last_success_timestamp_seconds", labels, backup.last_success or 0
        if backup.age is not None:
            yield "backup_age_seconds", labels, backup.age
        yield "backup_failed", labels, bool(backup.error)
        yield "backup_overdue", labels, backup.overdue
        yield "backup_last_proof_timestamp_seconds", labels, backup.last_proof
        yield "backup_drill_failed", labels, bool(backup.test_error)
        yield "backup_repository_damaged", labels, bool(backup.repository_error)
