# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The step of a restore or a drill that loads and checks the new data."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from ..._base.core.table import Json
from ..restic import apply_files as files
from ..restic.apply_backup import lineage_of
from ..restic.apply_build import Builder
from ..restic.apply_load import Loader, record_drill, recording_failure
from ..restic.apply_programs import Programs
from ..restic.job import FILES, INTO_COPY, INTO_EMPTY, INTO_SERVICE, Job, Prepared
from ..restic.model import Failed
from ..restic.mounts import within
from ..restic.records import read_record
from .apply_choice import foreign_sources, kept_line, outranked_line, read_layers
from .apply_node import opened_plan
from .apply_switch import Switcher
from .model import RestorePlan, Switch
from .plan_restore import DEFAULT_SETTINGS

POSTGRES_SETTINGS = ("*.conf", "conf.d", "*.crt", "*.crl", "*.key", "*.pem")
POSTGRES_FOLDERS = ("", "*/", "*/*/")
"""Where PGDATA can be in a volume. The image of version 18 has it in 18/docker."""


def validate(module: Any) -> Json:
    """Load and test the new data. Returns the switch that puts it in place, if one is needed."""
    plan, builder = opened_plan(module)
    job = plan.job
    if job.is_drill:
        return _validate_drill(module, plan, builder)
    sources = _load(module, plan, builder, ())
    lines: list[str] = []
    if plan.keeps_data:
        sources, lines = _without_kept_data(module, plan, builder, sources)
        if lines and not sources:
            return _nothing_restored(plan, lines)
    switch = replace(plan.switch, sources=tuple(sources))
    lines += _check_unchanged(job, switch, builder.backup.settings.external_database)
    builder.storage.check_unused(sources, stopping=switch.service)
    # after an upgrade, the current settings are those of a new, empty server
    if plan.carries_settings and _carry_settings(builder, sources) and _is_of_current_data(builder, job):
        lines.append("PostgreSQL keeps its settings and its pg_hba.conf.")
    elif plan.carries_settings and job.snapshot.database == "postgres":
        lines.append(DEFAULT_SETTINGS)
    _mark(builder, job, sources)
    if job.method == INTO_SERVICE and not switch.moves:
        return {"is_restored": True, "lines": lines}
    Switcher(switch, module.params["seconds"]).await_backup()
    return {"is_restored": True, "lines": lines, "switch": asdict(switch)}


def _load(module: Any, plan: RestorePlan, builder: Builder, test_command: Sequence[str]) -> list[str]:
    """Run the temporary task if there is one. Returns the sources with new data. Raises Failed."""
    prepared = read_record(Prepared, module.params["prepared"])
    if plan.needs_task:
        Loader(builder, plan.job, module.params["wait_timeout"]).run(test_command)
    return _changed_sources(builder, plan.job, prepared)


def _validate_drill(module: Any, plan: RestorePlan, builder: Builder) -> Json:
    job = plan.job
    backup = builder.backup
    test_command = module.params["test_command"] or backup.settings.test_command
    with recording_failure(backup):
        _load(module, plan, builder, test_command)
    if job.method != FILES and not job.snapshot.database:
        _load_again(module, builder, job)
    record_drill(backup)
    judged = ", and the test command has passed" if test_command else ""
    return {"is_restored": False, "lines": [f"The drill has restored snapshot {job.snapshot}{judged}. It has changed no data."]}


def _load_again(module: Any, builder: Builder, job: Job) -> None:
    """Load the dump over existing data, as a restore of a running service does, and warn if that fails."""
    for container in builder.backup.programs.containers("--filter", f"label={builder.label}"):
        try:
            Loader(builder, job, module.params["wait_timeout"]).load(container)
        except Failed as error:
            module.warn(
                f"backup {job.backup}: a restore works only into empty storage. Over existing data, {error}. "
                "Let the dump replace what exists, as `pg_dump --clean --if-exists` does."
            )


def _has_only_logs(job: Job, source: str) -> bool:
    return all(within(mount.target, "/var/log") for mount in job.mounts if within(mount.source, source))


def _without_kept_data(module: Any, plan: RestorePlan, builder: Builder, changed: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the sources that site may replace, and the lines that name the others."""
    job = plan.job
    layer = plan.switch.layer
    layers = read_layers(plan.switch.service, layer.service_id)
    occupied = foreign_sources(builder, changed, layers)
    sources = [source for source in changed if source not in occupied]
    lines = []
    if occupied:
        lines.append(kept_line(plan.switch.target.host, occupied, job.backup))
    if job.method == FILES:
        outranked = [source for source in sources if layers.better_backup(source, layer)]
        if outranked:
            lines.append(outranked_line(job, outranked, layers, layer))
        return [source for source in sources if source not in outranked], lines
    # the folders of one database belong together
    if not all(_has_only_logs(job, source) for source in occupied):
        if sources:
            module.warn(
                f"service {plan.switch.service}: it starts without the dump, although {', '.join(sources)} is empty. "
                "If it lacks its data, run restore_volume."
            )
        return [], lines
    line = outranked_line(job, [source for source in sources if not _has_only_logs(job, source)], layers, layer)
    return ([], [line]) if line else (sources, lines)


def _nothing_restored(plan: RestorePlan, lines: Sequence[str]) -> Json:
    """End a restore of site that has found data, and pin the service to it."""
    result: Json = {"is_restored": False, "lines": lines}
    if plan.switch.moves:
        result["pin"] = asdict(plan.switch)
    return result


def _carry_settings(builder: Builder, sources: Sequence[str]) -> bool:
    carried = False
    for source in sources:
        carried |= carry_settings(builder.backup.programs, builder.storage.reach(source), builder.staging(source).ready)
    return carried


def _is_of_current_data(builder: Builder, job: Job) -> bool:
    folders = [builder.storage.reach(source) for source in job.sources]
    return lineage_of(builder.backup, folders).origin == job.snapshot.origin


def _changed_sources(builder: Builder, job: Job, prepared: Prepared) -> list[str]:
    """List the sources with new data. A folder to which the load has not written stays as it is."""
    if job.method == FILES:
        return list(job.sources)
    sources = []
    for source, before, after in zip(job.sources, prepared.fingerprints, builder.fingerprints(job)):
        if before != after:
            sources.append(source)
    if not sources and job.snapshot.database:
        raise Failed(f"the database keeps its files outside of {', '.join(job.sources)}. Mount a volume at its data folder")
    return sources


def _check_unchanged(job: Job, switch: Switch, is_external: bool) -> list[str]:
    """Name the sources to which a dump has not written. Raises Failed if it has written to none."""
    unchanged = ", ".join(source for source in job.sources if source not in switch.sources)
    if job.method == FILES or not unchanged:
        return []
    if not switch.sources and not is_external:
        raise Failed(f"restore_command has not written to {unchanged}. If it writes to another server, set `external_database: true`")
    if switch.moves:
        return [f"The dump has nothing for {unchanged}, and these files do not follow service {switch.service}. Restore their backup next."]
    return []


def _mark(builder: Builder, job: Job, sources: Sequence[str]) -> None:
    """Give the new data the origin of the snapshot, and a new generation."""
    folders = [builder.staging(source).ready for source in job.sources]
    # folders of the same data keep their own origins, by which other backups and doctor know them
    is_other_data = job.method in (INTO_EMPTY, INTO_COPY) and lineage_of(builder.backup, folders).origin != job.snapshot.origin
    generation = str(int(time.time()))
    for source in sources:
        folder = builder.staging(source).ready
        files.write_mark(folder, files.GENERATION, generation)
        if is_other_data:
            files.write_mark(folder, files.ORIGIN, job.snapshot.origin)
        # so that the downtime does not wait for the disk
        builder.backup.programs.run("sync", "--file-system", builder.staging(source).folder)


def carry_settings(programs: Programs, current: str, new: str) -> bool:
    """Copy the settings of the current server to a new one of its version. Returns whether there were any.

    PostgreSQL keeps its settings and its access rules in the data folder, and no dump has them.
    """
    carried = False
    for depth in POSTGRES_FOLDERS:
        for marker in Path(new).glob(f"{depth}postgresql.auto.conf"):
            target = marker.parent
            source = current / target.relative_to(new)
            # a link of the container would lead elsewhere on the host
            has_link = source.resolve() != source or target.resolve() != target
            if has_link or _postgres_version(source) != _postgres_version(target):
                continue
            for pattern in POSTGRES_SETTINGS:
                for path in source.glob(pattern):
                    programs.run("cp", "--archive", "--remove-destination", "--target-directory", str(target), str(path))
                    carried = True
    return carried


def _postgres_version(folder: Path) -> bytes:
    file = folder / "PG_VERSION"
    return file.read_bytes() if file.is_file() else b""
