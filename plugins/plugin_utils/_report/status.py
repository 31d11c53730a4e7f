# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The screen of the playbook status."""

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ...module_utils._backups.schedules.report import BackupReport, backup_states
from ...module_utils._base.core.image_name import ImageName
from ...module_utils._base.core.table import Document
from ...module_utils._base.core.wording import list_names
from ...module_utils._cluster.nodes.stale import with_stale_names
from ...module_utils._services.http_checks.answers import PASSED, UNSENT, Answer, expires_soon, first_to_expire, time_left
from ...module_utils._services.spec.image_names import HUB, registry_of
from ...module_utils._services.spec.schedule import JobResult
from .._doctor.findings.model import duration
from .._playbooks.exec import printable, ssh_line
from .._runtime.text_table import Line, text_table

RED = "red"
SHORT_DIGEST = len("sha256:") + 12


@dataclass(frozen=True)
class Row:
    """One line of a table. It is red unless all `is_well`."""

    cells: Sequence[str]
    is_well: bool = True


@dataclass(frozen=True)
class Status:
    """What the hosts have reported, by host. `manager` has listed the swarm. `kind` and `names` limit the screen."""

    hosts: Mapping[str, Document]
    manager: str
    answers: Sequence[Answer] = ()
    kind: str = "service"
    names: Sequence[str] = ()
    builds: Mapping[str, Document] = field(default_factory=dict)
    """What the registries say, by service."""

    @property
    def swarm(self) -> Document:
        swarm: Document = self.hosts[self.manager]["swarm"]
        return swarm

    @property
    def services(self) -> list[Document]:
        """Return the chosen services, by name."""
        key = "stack" if self.kind == "stack" else "name"
        chosen = [service for service in self.swarm["services"] if not self.names or service[key] in self.names]
        return sorted(chosen, key=lambda service: service["name"])

    @property
    def with_digest(self) -> list[str]:
        """The chosen services whose build a registry can be asked for."""
        return [service["name"] for service in self.services if ImageName.parse(service["image"]).digest]

    @property
    def unasked(self) -> list[str]:
        """Those of them from Docker Hub, unless the user has named them. It counts each request as a pull, and allows few."""
        from_hub = {service["name"] for service in self.services if registry_of(service["image"]) == HUB}
        return [] if self.names else [name for name in self.with_digest if name in from_hub]

    def shows(self, service: str) -> bool:
        """Return whether a check or a backup of this service is on the screen. One without a service always is."""
        return not self.names or not service or any(chosen["name"] == service for chosen in self.services)

    def ago(self, time: float | None) -> str:
        """Describe how long ago a time of the swarm was."""
        return f"{duration(self.hosts[self.manager]['clock'] - time)} ago" if time else "never"


def status_lines(status: Status) -> list[Line]:
    """Return the tables of the screen. An empty one is left out."""
    services = [service for service in status.services if not service["is_job"]]
    jobs = [service for service in status.services if service["is_job"]]
    backups = [backup for backup in backup_states(status.hosts) if status.shows(backup.service)]
    node_rows = [_node(status, node) for node in with_stale_names(status.swarm["nodes"])]
    service_rows = [_with_build(status, service, _service(status, service)) for service in services]
    job_rows = [_with_build(status, job, _job(status, job)) for job in jobs]
    check_rows = _checks([answer for answer in status.answers if status.shows(answer.service)])
    backup_rows = [_backup(backup) for backup in backups]
    tables = (
        (("NODE", "ROLE", "STATE", "AVAILABILITY", "ENGINE"), node_rows),
        (("SERVICE", "TASKS", "CHANGED", "IMAGE"), service_rows),
        (("JOB", "LAST RUN", "IMAGE"), job_rows),
        (("CHECK", "RESULT"), check_rows),
        (("BACKUP", "LAST BACKUP", "LAST DRILL"), backup_rows),
    )
    lines: list[Line] = []
    for header, rows in tables:
        if not rows:
            continue
        cells = [[_one_line(cell) for cell in row.cells] for row in rows]
        colors = [""]  # of the header
        colors += ["" if row.is_well else RED for row in rows]
        lines.append(("", ""))
        lines += [(text[0], color) for text, color in zip(text_table([header, *cells]), colors, strict=False)]
    return lines


def _one_line(text: str) -> str:
    """Return a text as one printable line. Names and errors come from the hosts, so they must not control the terminal."""
    return printable(" ".join(text.split()))


def _node(status: Status, node: Document) -> Row:
    name = next((host for host, report in status.hosts.items() if report.get("node_id") == node["id"]), node["hostname"])
    role = "leader" if node["leader"] else node["role"]
    state = "unreachable" if node["state"] == "ready" and node["reachability"] == "unreachable" else node["state"]
    return Row((name, role, state, node["availability"], node["engine_version"]), state == "ready")


def _image(service: Document) -> str:
    image = ImageName.parse(service["image"])
    return str(ImageName(image.name, image.digest[:SHORT_DIGEST]))


def _with_build(status: Status, service: Document, row: Row) -> Row:
    """Return the row of a service, with what its registry says after the image. A moved tag alone is no fault."""
    build = status.builds.get(service["name"], {})
    remarks = ["the tag has moved"] if build.get("has_moved") else []
    if build.get("is_lost"):
        remarks.append("the registry has lost this build")
    if build.get("lacking"):
        remarks.append(f"new tasks can fail on {list_names(build['lacking'])}")
    if not remarks:
        return row
    return Row((*row.cells[:-1], f"{row.cells[-1]} ({'; '.join(remarks)})"), row.is_well and not build["lacking"])


def _service(status: Status, service: Document) -> Row:
    tasks = f"{service['running']}/{service['desired']}"
    changed = status.ago(service["changed"])
    if service["update"] not in ("", "completed"):
        changed += f" ({service['update'].replace('_', ' ')})"
    is_well = service["running"] >= service["desired"] and not service["update"].endswith("paused")
    return Row((service["name"], tasks, changed, _image(service)), is_well)


def _job(status: Status, job: Document) -> Row:
    if "scheduled" in job:
        return _scheduled_job(status, job, JobResult(**job["scheduled"]))
    run = job.get("last_run")
    if not run:
        return Row((job["name"], "never", _image(job)))
    result = f"{run['state']} {status.ago(run['time'])}"
    if run["exit_code"]:
        result += f", exit code {run['exit_code']}"
    return Row((job["name"], result, _image(job)), run["state"] not in ("failed", "rejected"))


def _scheduled_job(status: Status, job: Document, run: JobResult) -> Row:
    result = "never"
    if run.ended:
        result = f"{run.state} {status.ago(run.ended)}"
    elif run.started:
        result = f"started {status.ago(run.started)}"
    if run.is_overdue:
        result += "; overdue"
    if run.is_paused:
        result += "; paused"
    return Row((f"{job['name']} ({run.schedule})", result, _image(job)), not (run.error or run.is_overdue))


def _checks(answers: Sequence[Answer]) -> list[Row]:
    certificates = first_to_expire(answers)
    rows = []
    for name in sorted({answer.name for answer in answers}):
        own = [answer for answer in answers if answer.name == name]
        failed = [answer for answer in own if answer.state not in (PASSED, UNSENT)]
        if failed:
            nodes = ", ".join(sorted({answer.node for answer in failed if answer.node}))
            result = f"fails on {nodes}: {failed[0].detail}" if nodes else f"fails: {failed[0].detail}"
        elif any(answer.state == PASSED for answer in own):
            result = "passes"
        else:
            result = f"not tested: {own[0].detail}"
        is_well = not failed
        if name in certificates:
            result += f"; the certificate {time_left(certificates[name])}"
            is_well = is_well and not expires_soon(certificates[name])
        rows.append(Row((name, result), is_well))
    return rows


def _backup(backup: BackupReport) -> Row:
    saved = _last_success(backup.age, backup.error, backup.overdue)
    if backup.restore_only:
        saved = "restore_only"
    drilled = _last_success(backup.proof_age, backup.test_error, backup.test_overdue)
    is_saved = backup.age is not None or backup.restore_only
    has_failed = backup.error or backup.overdue or backup.test_error or backup.test_overdue
    return Row((backup.name, saved, drilled), is_saved and not has_failed)


def _last_success(age: float | None, error: str, is_overdue: bool) -> str:
    text = "never" if age is None else f"{duration(age)} ago"
    if error:
        return f"{text}; the last attempt failed"
    return f"{text}; overdue" if is_overdue else text


def log_line(status: Status, ssh: Mapping[str, str], needs_sudo: bool) -> str:
    """Return the command that follows the log of a service: of one that lacks tasks, or else of the one that has changed last."""

    def interest(service: Document) -> tuple[bool, bool, float]:
        return not service["is_job"], service["running"] < service["desired"], service["changed"] or 0

    service = max(status.services, key=interest)
    remote = ["docker", "service", "logs", "--follow", "--tail", "100", service["name"]]
    if needs_sudo:
        remote.insert(0, "sudo")
    return ssh_line(status.manager, ssh, shlex.join(remote))
