# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge of one host in the subnet of an overlay network."""

from fakes.evidence import recorded

from .findings import diagnose


def test_the_first_fix_is_to_remove_the_bridge() -> None:
    hosts = recorded()
    hosts["node2"]["addresses"]["networks"].append({"name": "oldapp_default", "interface": "br-0", "subnets": ["10.20.1.0/25"]})
    (finding,) = diagnose(hosts)
    assert (finding.id, "network oldapp_default of node2" in finding.seen) == ("F16", True)
    assert finding.fix.index("docker network rm") < finding.fix.index("--availability drain") < finding.fix.index("replace: rolling")
