# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The MTU of docker_gwbridge on a host whose default route has less than Docker's 1500, if the inventory sets none."""

from __future__ import annotations

from ....module_utils._base.core.bridge_subnets import GWBRIDGE, reported_gwbridge
from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.model import DEFAULT_MTU, MTU_OPTION
from ..._members.uplink import gwbridge_mtu_fix, uplink
from ..._model.run import Run


def fitted_mtu(run: Run) -> Json:
    """Return the option `mtu` for the bridge, if it is too large and can change without an interruption."""
    mtu = _needed_mtu(run)
    return {"mtu": mtu} if mtu and _can_change(run) else {}


def mtu_warnings(run: Run) -> list[str]:
    """Return a warning if the bridge is too large and in use."""
    mtu = _needed_mtu(run)
    if not mtu or GWBRIDGE not in _mtus(run) or _can_change(run):
        return []
    return [
        f"{GWBRIDGE} has an MTU of {_mtus(run)[GWBRIDGE]}, but the default route has only {mtu}. Large packets between containers and "
        f"other networks can be lost. {gwbridge_mtu_fix(mtu)}. This drains each node, and restarts its Docker."
    ]


def _mtus(run: Run) -> Json:
    """Return the MTU of each interface. That of docker_gwbridge has the name of its network."""
    addresses = run.info.get("addresses", {})
    bridge = reported_gwbridge(addresses)
    return {GWBRIDGE if name == bridge else name: mtu for name, mtu in addresses.get("mtus", {}).items()}


def _needed_mtu(run: Run) -> int:
    """Return the MTU of the default route if the bridge has or would get a larger one, else 0."""
    requested = run.own.host_gwbridge or {}
    if run.own.host_state != "present" or requested.get("mtu") or MTU_OPTION in (requested.get("driver_opts") or {}):
        return 0
    mtus = _mtus(run)
    interface = uplink(run.info.get("addresses", {}).get("routes", ()))
    mtu = int(mtus.get(interface, 0))
    return mtu if mtu < mtus.get(GWBRIDGE, DEFAULT_MTU) else 0


def _can_change(run: Run) -> bool:
    """Return whether the host is in no swarm, will have Docker, and can have no container on a bridge from an earlier swarm."""
    membership, links = run.info["membership"], _mtus(run)
    gets_docker = run.with_plan and run.selects("engine")
    can_be_used = GWBRIDGE in links and any(name.startswith("veth") for name in links)
    return membership["state"] == "inactive" and bool(membership["engine_version"] or gets_docker) and not can_be_used
