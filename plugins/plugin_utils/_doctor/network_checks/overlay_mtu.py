# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The MTU that the Engine of a host gives to the interfaces of an overlay network."""

from collections import Counter

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import HostState
from ....module_utils._networks.definitions.address_plan import IPV6_HEADER


def expected_mtu(host: HostState, network: Document) -> int:
    """Return the MTU of a network on this host, 0 if it is not known.

    Newer Engines also subtract the larger header of an IPv6 data path (moby/moby#54067). The interfaces show whether this one does.
    """
    mtu = int(network["mtu"] or 0)
    found = host.network_namespace(network) if mtu and ":" in host.vtep else None
    if not found:
        return mtu
    _name, namespace = found
    # a bridge follows its smallest port
    counts = Counter(link["mtu"] for link in namespace["links"].values() if link["kind"] != "bridge")
    smaller = mtu - IPV6_HEADER
    return smaller if counts[smaller] > counts[mtu] else mtu
