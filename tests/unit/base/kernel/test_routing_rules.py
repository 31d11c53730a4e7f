# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A routing rule keeps each of its selectors. Without one, it would match every packet."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.routing import _rule
from pyroute2.netlink.rtnl.fibmsg import fibmsg


@pytest.mark.parametrize(
    ("header", "attributes", "text"),
    [
        ({}, {}, "from all lookup 7"),
        ({}, {"FRA_FWMARK": 1, "FRA_FWMASK": 0xFFFFFFFF}, "from all fwmark 0x1 lookup 7"),
        ({}, {"FRA_FWMASK": 0xFF00}, "from all fwmark 0x0/0xff00 lookup 7"),
        ({"tos": 0x10}, {}, "from all tos 0x10 lookup 7"),
        ({"table": 0}, {"FRA_L3MDEV": 1}, "from all l3mdev 1"),
    ],
)
def test_the_selectors_of_a_rule(header, attributes, text):
    sent = fibmsg()
    sent.update({"family": 2, "action": 1, "table": 7, **header, "attrs": list(map(list, attributes.items()))})
    sent.encode()
    received = fibmsg(sent.data)
    received.decode()
    assert _rule(received).text == text
