# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the playbooks restart and rollback, and the option `keep_env`, must know before their plan."""

from __future__ import annotations

from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json, dig
from ..._base.engine.client import Engine
from ..._services.local_data.database_mounts import Files
from ..._services.rollout.read_documents import ServiceDocuments
from ..._services.rollout.read_history import Records
from ..._services.spec.completion import is_periodic
from ..._services.spec.model import has_completed, is_job, read_service
from ..._services.spec.schedule import schedule_of


def read_releases(engine: Engine, details: bool) -> Json:
    """Return the `kept` variables by stack, those with which each of the `jobs` completed, and with `details` the `services`."""
    records = Records(engine, ServiceDocuments(engine))
    services = records.services.values()
    kept = {}
    jobs = {}
    for service in filter(stack_of, services):
        name = service["Spec"]["Name"]
        history = records.of_service(name)
        kept[stack_of(service)] = history.kept_values
        # an update does not start a job with a schedule
        if is_job(service) and not schedule_of(service) and has_completed(read_service(service)):
            jobs[name] = history.state(name).values
    return {"kept": kept, "jobs": jobs, "services": [_summary(service) for service in services] if details else []}


def _summary(service: Document) -> Json:
    spec = service["Spec"]
    files = Files(spec)
    return {
        "name": spec["Name"],
        "stack": stack_of(service),
        "is_job": is_job(service) or is_periodic(spec),
        "is_database": bool(files.databases or files.runs_server),
        "is_stopped": dig(spec, ("Mode", "Replicated", "Replicas")) == 0,
        "labels": read_service(service).values["labels"],
    }
