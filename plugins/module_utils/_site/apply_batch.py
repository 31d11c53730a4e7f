# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the modules of neighboring phases in one process. Each reads and plans for itself, as in a task of its own."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from .._base.core.commands import Command
from .._base.core.context import ClusterContext, HostContext
from .._base.core.errors import CommandFailed
from .._base.core.table import Document, Json
from .._base.core.waiting import look_until
from .._base.system.host import Host
from .apply_inner import read_inner, run_inner
from .model import DeployReport, ModuleCall
from .read_host_modules import host_module

REPORT = "cluster_info"
MESH_SECONDS = 10
"""A node sets up the routing mesh a moment after its join. A report without it would start a repair."""


def run_batch(modules: Sequence[ModuleCall], outer: Any) -> DeployReport:
    """Run the modules in their order, until one fails. Returns their `outcomes`."""
    began = time.monotonic()
    outcomes: list[Json] = []
    for module in modules:
        if module["name"] == REPORT:
            outcome = _report(module["options"], began)
        else:
            outcome = run_inner(module["name"], host_module(module["name"]), module["options"], outer)
        outcomes.append(outcome)
        if outcome.get("failed"):
            break
    if any(HostContext.of(module["options"]).reloads_later for module in modules):
        _reload_units(Host())
    return {"outcomes": outcomes}


def _reload_units(host: Host) -> None:
    """Reload systemd, unless a module has done so since the last change of Docker's unit."""
    needs_reload = Command(("systemctl", "show", "--property=NeedDaemonReload", "--value", "docker.service"))
    # an error must not prevent the confirmation of the firewall
    with suppress(CommandFailed):
        if host.output(needs_reload).strip() == "yes":
            host.output(Command(("systemctl", "daemon-reload")))


def _report(options: Document, began: float) -> Json:
    from .._base.engine.balancers import has_ingress_sandbox
    from .._base.engine.plain import reading_engine
    from .._operations.swarm.read_for_task import read_for_task
    from .._operations.swarm.read_info import info_options

    def read(module: Any) -> Mapping[str, Any]:
        if ClusterContext.of(options).awaits_mesh:
            look_until(partial(has_ingress_sandbox, reading_engine(module.params)), bool, MESH_SECONDS, pause=0.2)
        # the time in this process is no difference between the clocks
        if "reference_clock" in options:
            module.params["reference_clock"] = options["reference_clock"] + time.monotonic() - began
        return read_for_task(module)

    return read_inner(REPORT, info_options(), options, read)
