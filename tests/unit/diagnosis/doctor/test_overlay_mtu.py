# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With an IPv6 data path, newer Engines give the interfaces of overlay networks 20 bytes less."""

import pytest
from fakes.evidence import recorded

from .findings import diagnose


@pytest.mark.parametrize(("is_ipv6", "less", "is_fault"), [(True, 20, False), (True, 0, False), (False, 20, True), (True, 40, True)])
def test_both_sizes_are_right_only_with_ipv6(is_ipv6, less, is_fault):
    hosts = recorded()
    if is_ipv6:
        hosts["node2"]["membership"]["data_path_addr"] = "fd97::12"
    for namespace in hosts["node2"]["namespaces"].values():
        for link in namespace["links"].values():
            if link["mtu"] < 1500:
                link["mtu"] -= less
    assert any(finding.id == "F07" for finding in diagnose(hosts)) == is_fault
