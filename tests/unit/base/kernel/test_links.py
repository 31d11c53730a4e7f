# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Interfaces and their addresses, read over netlink."""

import contextlib
import json
import subprocess

from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import host_network, links
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.mounted_namespaces import mtu_by_address


class OwnNamespace:
    def entered(self) -> contextlib.nullcontext[None]:
        return contextlib.nullcontext()


def test_addresses_and_mtus_are_those_that_ip_shows() -> None:
    listed = json.loads(subprocess.run(["ip", "-json", "address", "show", "lo"], check=True, capture_output=True, timeout=30).stdout)[0]
    addresses = tuple(each["local"] for each in listed["addr_info"])
    assert host_network.interfaces()["lo"] == addresses
    assert mtu_by_address(OwnNamespace()).items() >= dict.fromkeys(addresses, listed["mtu"]).items()


def test_the_interface_of_a_route() -> None:
    assert links.egress_interfaces(["127.0.0.1"]) == {"127.0.0.1": "lo"}
