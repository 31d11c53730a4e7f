# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates and removes the volumes of this host, and creates its folders."""

from __future__ import annotations

import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.context import Context
from ..._base.core.errors import CommandFailed, EngineError
from ..._base.core.plan import Call, Plan, Step
from ..._base.core.table import argument_spec, show
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.system.host import Host
from ..._cluster.membership.apply_manager import apply_call
from ..spec.local_data import is_within
from .model import FOLDER, VOLUME, parse_users, parse_volumes
from .plan import DEFAULT_MODE, RequestedVolumes, SetFolder, Volumes, plan_volumes
from .read import read_holders, read_volume_users, read_volumes, users_here


class VolumesWork(Reconciliation[Volumes]):
    """The requested volumes and folders."""

    def __init__(self, module: Any) -> None:
        volumes, folders = parse_volumes(module.params["volumes"])
        self.engine = client.connect(module.params)
        self.deadline = float(module.params["wait_timeout"])
        site, info = Context.of(module.params).site, self.engine.get("/info")
        # in the plan for a new host, no Engine answers yet
        self._installed = "ID" in info or "Name" in info
        users = users_here(parse_users(site.get("users", ())), info, site.get("node", {}))
        earlier = frozenset(site.get("changed_earlier", ()))
        self.requested = RequestedVolumes(volumes, folders, users, earlier, bool(site.get("needs_services")))
        self._site, self._info = site, info

    def read(self) -> Volumes:
        found = read_volumes(self.engine, self.requested, self._installed)
        removes = any(item.state == "absent" and item.name in found.items for item in self.requested.volumes)
        return replace(found, services=read_volume_users(self.engine, self._info, self._site)) if removes else found

    def plan(self, found: Volumes) -> Plan[Volumes]:
        return plan_volumes(self.requested, found)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError."""
        if isinstance(step.call, SetFolder):
            _set_folder(step.call)
            return
        if step.action == "remove":
            look_until(lambda: self._release(step.name), bool, self.deadline)
        apply_call(self.engine, step)

    def _release(self, volume: str) -> bool:
        """Try to free a volume, and return whether no container has it.

        Docker keeps the containers of old tasks as their history, so these are removed.
        """
        holders = read_holders(self.engine).get(volume, ())
        for holder in holders:
            if holder.ended_task:
                # Docker can remove it at the same time
                with suppress(EngineError):
                    self.engine.do(Call("DELETE", f"/containers/{holder.id}"))
        return not holders

    def show(self, state: Volumes) -> Mapping[str, Any]:
        volumes = {item.name: show(VOLUME, state.items[item.name].values) for item in self.requested.volumes if item.name in state.items}
        folders = {item.name: state.paths.get(item.name) for item in self.requested.folders}
        shown_folders = {path: folder.shown() for path, folder in folders.items() if folder}
        return {**volumes, **shown_folders}

    def results(self, state: Volumes) -> Mapping[str, Any]:
        listed = []
        for name, shown in self.show(state).items():
            key = "path" if name.startswith("/") else "name"
            listed.append({key: name, **shown})
        found = {}
        if self.requested.users:
            found = {"_loose_databases": self._loose_databases(), "_unmounted": self._unmounted(), "_has_files": self._has_files()}
        return {"volumes": listed, **{name: entries for name, entries in found.items() if entries}}

    def _has_files(self) -> dict[str, dict[str, bool]]:
        """Return for each service that can run here whether its folders have anything in them."""
        found: dict[str, dict[str, bool]] = {}
        for name, path in self.requested.sources() if self.engine.on_this_host else ():
            with suppress(OSError):
                found.setdefault(name, {})[path] = False
                with os.scandir(path) as entries:
                    found[name][path] = any(entries)
        return found

    def _unmounted(self) -> dict[str, str]:
        """Return the share of each service or container that would write to the folder below its mount point."""
        from ..._hosts.daemon.read_start_order import read_start_order

        sources = list(self.requested.sources()) if self.engine.on_this_host else []
        shares = read_start_order(Host(), ["mounts"], {"sources": [path for _name, path in sources]}, "").mounts if sources else ()
        return {name: share.point for name, path in sources for share in shares or () if share.occupied and is_within(path, share.point)}

    def _loose_databases(self) -> list[dict[str, Any]]:
        """Return the databases of this host that miss their volume. The manager that plans the services cannot read their images."""
        from ..local_data.read_containers import read_loose_database

        found = [read_loose_database(self.engine, container) for container in self.engine.get("/containers/json") or ()]
        return [asdict(database) for database in found if database and database.misplaced and not database.known_by_name]

    def final_results(self, found: Volumes) -> Mapping[str, Any]:
        return self.results(found)


def _set_folder(action: SetFolder) -> None:
    """Create or update a folder.

    A new folder is closed to others until it has its owner. Its new parents are open, whatever the umask of the user is.
    """
    umask = os.umask(0o777 & ~DEFAULT_MODE)
    try:
        os.makedirs(action.path, 0o700, exist_ok=True)
        os.chown(action.path, action.folder.owner, action.folder.group)
        os.chmod(action.path, action.folder.mode)
    except OSError as error:
        raise CommandFailed(f"Cannot create or change the folder {action.path}: {error.strerror}.") from None
    finally:
        os.umask(umask)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    suboptions = {**client.named_item(), "name": {"type": "str"}, "path": {"type": "str"}, **argument_spec((*VOLUME, *FOLDER))}
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "volumes": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
    }
