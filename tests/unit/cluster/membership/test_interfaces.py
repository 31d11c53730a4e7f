# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The name of an interface stands for its fixed address."""

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import read_interfaces
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.address_checks import address_problems
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.addresses import Addresses


def test_the_holder_of_a_floating_address_can_advertise_its_interface(tmp_path, monkeypatch):
    settings = tmp_path / "settings.json"
    monkeypatch.setattr(read_interfaces, "SETTINGS", str(settings))
    monkeypatch.setattr(read_interfaces.host_network, "interfaces", lambda: {"eth0": ("10.0.0.100", "10.0.0.11")})
    (problem,) = address_problems(Addresses("eth0"), read_interfaces.interfaces(), "", "swarm")
    assert "several addresses" in str(problem)

    settings.write_text('{"format_version": 1, "addresses": {"10.0.0.100": {"hosts": ["m1", "m2"]}}}')
    assert read_interfaces.interfaces() == {"eth0": ("10.0.0.11",)}
    assert address_problems(Addresses("eth0"), read_interfaces.interfaces(), "", "swarm") == ()
