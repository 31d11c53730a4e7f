# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventories of swarms that others built."""

import pytest

from .test_validate import HOSTS, STACK, validated

LOCAL = """
swarm_host_local_networks:
  - name: lan-config
    config_only: true
    subnets: [{subnet: 10.97.1.0/24, gateway: 10.97.1.1, ip_range: RANGE}]
    driver_opts: {parent: eth1}
"""
LAN = "swarm_networks: [{name: lan, driver: macvlan, config_from: lan-config}]"


@pytest.mark.parametrize("variables", [LAN, f"{LAN}\n{STACK}"], ids=["alone", "with a stack"])
def test_each_host_has_its_config_only_network(tmp_path, monkeypatch, variables):
    files = {
        "hosts.yml": HOSTS,
        "compose.yml": "services: {web: {image: 'web:1'}}",
        "group_vars/swarm.yml": variables,
        "host_vars/node1.yml": LOCAL.replace("RANGE", "10.97.1.64/27"),
        "host_vars/node2.yml": LOCAL.replace("RANGE", "10.97.1.96/27"),
    }
    monkeypatch.chdir(tmp_path)
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    report = validated(tmp_path / "hosts.yml")
    assert (report.problems, report.warnings) == ([], [])


def test_two_hosts_with_one_address_are_refused(tmp_path):
    (tmp_path / "hosts.yml").write_text(HOSTS.replace("192.0.2.2,", "192.0.2.1,"))
    (problem,) = validated(tmp_path / "hosts.yml").problems
    assert "node1, node2: these hosts have the same address 192.0.2.1" in problem
