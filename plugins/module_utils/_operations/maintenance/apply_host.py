# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_maintenance_host`, on the host of a node that goes away and returns.

The host stores the availability of its node and a baseline of what ran. So the next run can complete the work of an interrupted one.
"""

from __future__ import annotations

import os
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.commands import RemoveFile, WriteFile
from ..._base.core.errors import EngineError, EngineUnreachable, SwarmError
from ..._base.core.formats import read_json, write_json, write_words
from ..._base.core.plan import Call
from ..._base.core.table import Document
from ..._base.core.waiting import look_until
from ..._base.engine.balancers import read_mesh_address
from ..._base.engine.client import Engine, connect
from ..._base.engine.plain import reading_engine
from ..._base.kernel import routing
from ..._base.kernel.host_network import interfaces, source_address
from ..._base.old_formats.names import stored_names
from ..._base.system.host import Host
from ..._firewall.rules import guard
from ..._hosts.daemon.read_next_start import installed_version, read_configuration, read_trust, read_zones
from ..._hosts.daemon.read_saved_availability import FILE, read_saved_availability
from ..._hosts.floating_addresses.model import AWAY, SETTINGS
from ..._hosts.floating_addresses.read_foreign import foreign_addresses
from ..._networks.definitions.model import TASK_LABEL
from ..._services.spec.read_listeners import read_listeners, with_containers
from .baseline import HostBaseline, read_service_baselines, show_service_baselines
from .read_storage import read_storage
from .send_mesh import Mesh, closing_forward_rule, wait_for_mesh
from .send_traffic import SILENT, answering, has_peers, silent_networks
from .standalone import container_baseline, is_stopped, missing_containers, returns

BASELINE_FILE = "/var/lib/meshwork-swarm/running"
BASELINE_SECONDS = 24 * 3600
"""An older baseline is from a run that was given up."""
STARTS = 3
"""How often the module starts a container. The first attachment to an overlay network can time out."""


class HostStep:
    """One step of a maintenance on this host. Each method returns the values of the module."""

    def __init__(self, module: Any) -> None:
        self._params, self._checking, self._host = module.params, bool(module.check_mode), Host()
        self._starts: dict[str, int] = {}

    def run(self) -> Mapping[str, Any]:
        """Run the requested step. Raises SwarmError."""
        steps = (self.read, self.save, self.route, self.mesh, self.overlays, self.back, self.forget)
        return next(step for step in steps if step.__name__ == self._params["step"])()

    def read(self) -> Mapping[str, Any]:
        """Return what runs here, and what an interrupted run left. The work can be to start an Engine that does not answer."""
        saved = read_saved_availability(self._host)
        left: dict[str, Any] = {"saved_availability": saved.availability, "saved_node_id": saved.node_id}
        baseline = self._stored()
        left["noted"] = baseline is not None
        left["noted_node_id"] = baseline.node_id if baseline else ""
        left["sources"] = {address: source for address in self._params["destinations"] if (source := source_address(address))}
        left["foreign_addresses"] = foreign_addresses()
        left["interfaces"] = interfaces()
        left["_installed_version"] = installed_version(self._host)
        left["_zones"] = asdict(read_zones(self._host))
        left["_trust"] = asdict(read_trust(*read_configuration(self._host)))
        left["_has_guard"] = self._host.exists(guard.WANTED_LINK)
        if self._host.exists(SETTINGS):
            from ..._hosts.floating_addresses.read import read_floating

            left["floating"] = [address for address, state in read_floating(self._host).items() if state["held"]]
        try:
            engine = reading_engine(self._params)
            left["_mesh_address"] = read_mesh_address(engine)
            left["_listeners"] = with_containers(read_listeners(), engine)
            return {**left, "containers": _container_baselines(engine), "storage": read_storage(engine), "silent": _silent(engine)}
        except (EngineError, EngineUnreachable):
            return {**left, "containers": []}

    def save(self) -> Mapping[str, Any]:
        """Store the availability and what runs here. Floating addresses leave the host until `forget`.

        The baseline of an interrupted run stays: what it has is not back yet.
        """
        params = self._params
        files = {}
        result = {}
        if not self._stored():
            baseline = HostBaseline(params["node_id"], read_service_baselines(params["services"]))
            with suppress(EngineUnreachable):
                engine = reading_engine(params)
                ports = answering(engine, self._served_ports())
                baseline = replace(baseline, containers=_container_baselines(engine), ports=ports, peers=has_peers(engine))
                baseline = replace(baseline, closed=bool(closing_forward_rule(engine)))
                if params["silent"] is None:
                    result["silent"] = _silent(engine)
            files[BASELINE_FILE] = write_json("note", asdict(baseline))
        if params["availability"]:
            files[FILE] = write_words("availability", (params["availability"], params["node_id"]))
        for path, text in files.items():
            if not self._checking:
                self._host.write(WriteFile(path, text + "\n"))
        if self._host.exists(SETTINGS) and not self._checking:
            from ..._hosts.floating_addresses.apply import leave

            leave(self._host)
        return {"acted": bool(files), **result}

    def route(self) -> Mapping[str, Any]:
        """Make the host send to each address of `sources` from the given one, until it boots or loses that address."""
        wrong = {address: source for address, source in self._params["sources"].items() if source_address(address) != source}
        if self._checking:
            return {"acted": bool(wrong)}
        for address, source in wrong.items():
            try:
                routing.set_source(address, source)
            except OSError as error:
                raise SwarmError(
                    f"no route to {address} with the source address {source} can be added: {error}. Add it, and run again."
                ) from None
        return {"acted": bool(wrong)}

    def mesh(self) -> Mapping[str, Any]:
        """Wait for the routing mesh and the overlay networks. Also returns whether something on this node `waits` until it is active."""
        params = self._params
        baseline = self._stored() or HostBaseline()
        tasks_wait = any(params["node_id"] in service.waiting for service in baseline.services.values())
        containers_wait = any(container["overlays"] and returns(container, "active") for container in baseline.containers)
        waits = tasks_wait or containers_wait
        if not params["expected"]:
            return {**asdict(Mesh()), "waits": waits}
        ports = params["expected"]["ports"]
        if params["only_noted_ports"]:
            ports = [port for port in ports if port in baseline.ports]
        found = wait_for_mesh(reading_engine(params), params["expected"], ports, params["seconds"], baseline.closed)
        return {**asdict(found), "waits": waits}

    def overlays(self) -> Mapping[str, Any]:
        """Wait until other nodes answer on each overlay network of this node, except for those that were `silent` before."""
        engine, unasked = reading_engine(self._params), (self._params["expected"] or {}).get("unasked", ())

        def look() -> list[str]:
            return [SILENT.format(name) for name in _silent(engine, unasked) if name not in (self._params["silent"] or ())]

        return {"problems": look_until(look, lambda found: not found, self._params["seconds"])}

    def back(self) -> Mapping[str, Any]:
        """Wait for what the baseline has. Without the option `containers`, it starts the containers that Docker has given up."""
        params, engine = self._params, connect(self._params)
        baseline = HostBaseline(containers=params["containers"] or ())
        if params["containers"] is None:
            baseline = self._stored() or baseline
        recorded = baseline.containers
        ports = [port for port in self._served_ports() if port in baseline.ports]

        def look() -> list[str]:
            current = _inspect(engine, [container["name"] for container in recorded])
            if params["containers"] is None and not self._checking:
                returning = [container["name"] for container in recorded if returns(container, params["availability"])]
                self._start(engine, [current[name] for name in returning if name in current])
            closed = sorted(set(ports) - set(answering(engine, ports)))
            missing = list(missing_containers(recorded, current, params["availability"]))
            if baseline.peers and not has_peers(engine):
                missing.append("it has no gossip with any other node")
            return missing + [f"port {port}/tcp does not answer" for port in closed]

        problems = look_until(look, lambda found: not found, params["seconds"])
        return {"acted": bool(self._starts), "problems": problems, "services": show_service_baselines(baseline.services)}

    def _served_ports(self) -> list[int]:
        """Return the published ports that this node can serve. One in host mode needs a task here."""
        if self._params["availability"] == "drain":
            return list(self._params["ports"])
        return [*self._params["host_ports"], *self._params["ports"]]

    def _start(self, engine: Engine, containers: Sequence[Document]) -> None:
        """Start stopped containers. Docker tries only once to start one on an overlay network, which fails while the node is drained."""
        for container in containers:
            starts = self._starts.get(container["Id"], 0)
            if not is_stopped(container) or starts >= STARTS:
                continue
            self._starts[container["Id"]] = starts + 1
            # the container has the error
            with suppress(EngineError, EngineUnreachable):
                engine.do(Call("POST", f"/containers/{container['Id']}/start"))

    def forget(self) -> Mapping[str, Any]:
        """Delete the saved availability, and the baseline unless something is still missing."""
        if self._host.exists(AWAY) and not self._checking:
            from ..._hosts.floating_addresses.apply import come_back

            come_back(self._host)
        candidates = list(stored_names(FILE))
        if not self._params["keep_note"]:
            candidates.append(BASELINE_FILE)
        paths = [path for path in candidates if self._host.exists(path)]
        if not self._checking:
            for path in paths:
                self._host.remove(RemoveFile(path))
        return {"acted": bool(paths)}

    def _stored(self) -> HostBaseline | None:
        text = self._host.read(BASELINE_FILE)
        if text is None or time.time() - os.stat(BASELINE_FILE).st_mtime > BASELINE_SECONDS:
            return None
        try:
            baseline = HostBaseline.read(read_json("note", text, BASELINE_FILE))
        except (ValueError, KeyError, TypeError, AttributeError):
            raise SwarmError(f"{BASELINE_FILE}: this file is damaged. Check what runs on this host, and delete the file.") from None
        return baseline if self._params["node_id"] in ("", baseline.node_id) else None


def _silent(engine: Engine, unasked: Sequence[str] = ()) -> list[str]:
    """Return the overlay networks on which no other node answers. What cannot be tested is not among them."""
    try:
        return silent_networks(engine, unasked=unasked) if engine.on_this_host else []
    except (SwarmError, OSError):  # such as a namespace that Docker has removed in the meantime
        return []


def _container_baselines(engine: Engine) -> list[dict[str, Any]]:
    running = engine.get("/containers/json", {"filters": {"status": ["running"]}}) or ()
    ids = [container["Id"] for container in running if TASK_LABEL not in (container.get("Labels") or {})]
    if not ids:
        return []
    overlays = [network["Name"] for network in engine.get("/networks", {"filters": {"scope": ["swarm"]}}) or ()]
    return [container_baseline(document, overlays) for _name, document in sorted(_inspect(engine, ids).items())]


def _inspect(engine: Engine, names: Sequence[str]) -> dict[str, Document]:
    """Return the containers that exist, by name."""
    found = {}
    for name in names:
        try:
            document = engine.get(f"/containers/{name}/json")
        except EngineError as error:
            if error.status != 404:
                raise
            continue
        found[str(document["Name"]).lstrip("/")] = document
    return found
