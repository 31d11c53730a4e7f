# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The two tables with which the guard drops each packet of an encrypted network that would leave in cleartext.

Inside of its namespace, an encrypted network gives its frames the mark for IPsec, and a tag. VXLAN looks up
its route with the mark, which applies Docker's policy (Linux, udp_tunnel_dst_lookup). The kernel then clears
the mark, but keeps the priority of the packet (skb_scrub_packet). So the priority is the tag.

The table of the host knows only the tag and the mark, and no VNI. So it cannot become stale.

It drops packets only after NAT. Docker's policy selects by the address of the node, and Linux looks for a
policy again if SNAT corrects the source (nf_xfrm_me_harder). Until then, a rule for traffic shaping can
replace the tag, and one for policy routing the mark. So the packet carries both, and either is enough.
"""

from __future__ import annotations

from ..._base.kernel import nf_tables as nft
from ..._cluster.membership.ports import IPSEC_MARK
from ..rules.guard import ENCRYPTION_TABLE

TAG = IPSEC_MARK << 8
"""Queues choose a band by the lowest four bits, so these stay 0."""
FIRST, LAST = -1000, 1000

_MARK = nft.set_meta(nft.META_MARK, IPSEC_MARK)
_SET_TAG = nft.set_meta(nft.META_PRIORITY, TAG)
_TAGGED = nft.has_meta(nft.META_PRIORITY, TAG)
_TAGGED_CLEARTEXT = _TAGGED + nft.lacks_ipsec()
_MARKED_CLEARTEXT = nft.has_meta(nft.META_MARK, IPSEC_MARK) + nft.is_udp() + nft.lacks_ipsec()
_DROP_CLEARTEXT = (_TAGGED_CLEARTEXT + nft.drop(), _MARKED_CLEARTEXT + nft.drop())
_CLEAR_INHERITED_MARK = _MARKED_CLEARTEXT + nft.set_meta(nft.META_MARK, 0)
"""If the underlay is a UDP tunnel, its packet has the mark of the ESP packet inside."""
_CLEAR_TAG = _TAGGED + nft.set_meta(nft.META_PRIORITY, 0)


def network_table(interface: str) -> nft.Table:
    """Return the table for a network with this VXLAN interface. Those of its other subnets differ only in their number."""
    to_vxlan = nft.leaves_through(interface.rstrip("0123456789"))
    # Up to version 1.6.0, the table had only the first rule.
    rules = [to_vxlan + _MARK, to_vxlan + _SET_TAG]
    return nft.Table(nft.BRIDGE, ENCRYPTION_TABLE, [nft.Chain("postrouting", nft.POSTROUTING, 0, rules)])


OF_NETWORK = network_table("vxlan")
"""Stands for the table of any network where only its name and its chains count."""
OF_HOST = nft.Table(
    nft.INET,
    ENCRYPTION_TABLE,
    [
        nft.Chain("output", nft.OUTPUT, FIRST, [_CLEAR_INHERITED_MARK, _TAGGED_CLEARTEXT + _MARK]),
        # The last mark wins, and an ACCEPT in another chain does not skip this one.
        nft.Chain("last_mark", nft.OUTPUT, LAST, [_TAGGED + _MARK], kind="route"),
        # After NAT. The ESP packet passes all chains again, and must not have the tag then.
        nft.Chain("postrouting", nft.POSTROUTING, LAST, [*_DROP_CLEARTEXT, _CLEAR_TAG]),
    ],
)
_RULES_OF_1_7 = ["last_mark", "output", "postrouting", "postrouting"]


def drops_cleartext() -> bool:
    """Return whether the host has its table, or that of the guard of version 1.7.0."""
    return nft.is_complete(OF_HOST) or sorted(nft.read_rules(OF_HOST)) == _RULES_OF_1_7
