# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Passes the start and the recreation of a container through the rule for data."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, Json
from ..local_data.data_change import Change
from ..local_data.data_rule import risks_of_new_spec
from ..local_data.database_mounts import Files
from ..local_data.risks import SOURCE, DataReport, Risk, report
from ..spec.local_data import CONCURRENT_LABEL, DATE, Storage, abandoned, declares
from .mounts import ANONYMOUS, all_mounts


def judge_recreation(old: Item, new: Item) -> DataReport:
    """Return what a new container does to the data of the old one."""
    # the change can be the repair of a server that does not start
    tasks = () if old.document["State"].get("Restarting") else None
    change = Change(_spec(new.name, old.document), _spec(new.name, new.document), (), tasks, Storage())
    found = report((new.name, _for_container(risk)) for risk in risks_of_new_spec(change)).problems
    return DataReport(tuple(replace(problem, item=new.where) for problem in found), judged=frozenset({new.name}))


def second_servers(new: Item, running: Mapping[str, Document]) -> Iterator[Problem]:
    """Yield the `running` containers whose database a container would open, too, as after a change of its name."""
    own = Files(_spec(new.name, new.document))
    unshared = [data for data in own.databases if not declares(own.spec, CONCURRENT_LABEL, data)] if own.server_place else []
    for name, document in running.items() if unshared else ():
        if name != new.name and Files(_spec(name, document)).server_place == own.server_place:
            yield Problem(
                new.where,
                f"it starts a second database server on {unshared[0]}, to which container {name} writes. That can destroy the data",
                f"Use another volume, or remove {name} with `state: absent`. "
                f"If the program allows several writers, add the label {CONCURRENT_LABEL}={unshared[0].source}",
            )


def _for_container(risk: Risk) -> Risk:
    """Return a risk in the words of a container. Its label names paths, since an anonymous volume has no name to remember."""
    fix = risk.fix.replace("service label", "label").replace(SOURCE, ",".join(data.target for data in risk.data))
    if any(ANONYMOUS.fullmatch(data.source) for data in risk.data):
        fix = f"To keep this anonymous volume, mount it by its name. {fix}"
    return replace(risk, fix=fix)


def given_up(old: Item, new: Item) -> list[str]:
    """Return the volumes and paths whose data the user leaves behind with this recreation."""
    entries = abandoned(_spec(new.name, old.document), _spec(new.name, new.document))
    return [entry for entry in entries if not DATE.match(entry)]


def _spec(name: str, document: Document) -> Json:
    """Describe a container as the rule takes it: in the words of a service."""
    config = document["Config"]
    container = {
        "Image": config.get("Image") or "",
        "Env": config.get("Env"),
        "Command": [word for word in config.get("Entrypoint") or () if word],
        "Args": config.get("Cmd"),
        "Mounts": all_mounts(document),
    }
    return {"Name": name, "Labels": config.get("Labels") or {}, "TaskTemplate": {"ContainerSpec": container}}
