# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How to give a network another MTU or subnet. The ingress network and those of stacks are not in swarm_networks."""

from ....module_utils._base.core.table import Document
from ....module_utils._networks.definitions.address_plan import REPLACE_INGRESS
from ....module_utils._networks.definitions.model import MTU_OPTION, underlay_mtu


def mtu_fix(network: Document, mtu: int) -> str:
    """Return the fix that gives the containers of a network this MTU."""
    if network["ingress"]:
        return f"Set `mtu: {mtu}` in swarm_ingress, and {REPLACE_INGRESS}"
    if network.get("stack"):
        return _in_stack(network, f"the driver option `{MTU_OPTION}: {underlay_mtu(mtu, network['encrypted'])}`")
    return f"Set `mtu: {mtu}` and `replace: rolling` for this network in swarm_networks"


def subnet_fix(network: Document, subnet: str) -> str:
    """Return the fix that recreates a network with a `subnet` such as "a larger subnet"."""
    if network["ingress"]:
        return f"Set {subnet} as `subnet` in swarm_ingress, and {REPLACE_INGRESS}"
    if network.get("stack"):
        return _in_stack(network, f"{subnet} in `ipam`")
    return f"Set {subnet} as `subnet` and `replace: rolling` for this network in swarm_networks"


def _in_stack(network: Document, setting: str) -> str:
    return f"Set {setting} for this network in the Compose file, and `replace: rolling` for stack {network['stack']} in swarm_stacks"
