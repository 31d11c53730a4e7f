# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The host's addresses, routes, nameservers and MTUs. The example files are from a node of the lab."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import host_network


def test_nameservers_of_both_files_without_duplicates(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    files = (tmp_path / "one", tmp_path / "two", tmp_path / "none")
    files[0].write_text("# nameserver 1.1.1.1\nsearch lab\nnameserver 127.0.0.53\nnameserver\n")
    files[1].write_text("nameserver 10.0.0.2\nnameserver fe80::1%eth0\nnameserver 127.0.0.53\n")
    monkeypatch.setattr(host_network, "_RESOLVERS", files)
    assert host_network.nameservers() == ["127.0.0.53", "10.0.0.2", "fe80::1"]


def test_loopback_interface_of_this_machine() -> None:
    assert "127.0.0.1" in host_network.addresses()
    assert host_network.mtus()["lo"] >= 1500


@pytest.mark.parametrize(
    ("address", "exists", "interface"), [("127.0.0.1", True, "lo"), ("192.0.2.199", False, ""), ("2001:db8::99", False, "")]
)
def test_address_is_found_with_its_interface(address: str, exists: bool, interface: str) -> None:
    assert host_network.is_here(address) is exists
    assert host_network.interface_of(address) == interface
