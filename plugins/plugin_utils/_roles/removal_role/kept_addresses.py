# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses that stay on a host which leaves the swarm, although clients can use them for the routing mesh."""

from __future__ import annotations

from collections.abc import Iterator

from ..._model.run import Run
from ..._results.operations import MAINTENANCE_FOUND


def kept_addresses(run: Run, host: str) -> Iterator[str]:
    """Yield a warning for each virtual address that another program manages, or can manage."""
    found = run.site[host].result(MAINTENANCE_FOUND)
    interfaces = found.get("interfaces", {}).values()
    virtual = found.get("foreign_addresses", {})
    impact = "Outside of the swarm, no published port answers there."
    for address, path in virtual.items():
        verb = "holds" if any(address in addresses for addresses in interfaces) else "can take"
        yield f"{host}: it {verb} the virtual address {address} of {path}. {impact} Stop keepalived on this host."
    # Pacemaker, and keepalived in a container, show only as a further address. Several IPv6 addresses are usual.
    own = run.info_of(host)["membership"]["node_addr"]
    known = {own, run.site[host].text("ansible_host"), *virtual, *found.get("floating", ())}
    for address in next((addresses for addresses in interfaces if own in addresses), ()):
        if address not in known and ":" not in address:
            yield f"{host}: it also has the address {address}. {impact} If clients use it, move it to another node."
