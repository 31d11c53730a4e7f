# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module open_ports."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import InvalidOption, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_open_ports import OpenPortsWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.open_ports import parse_open_ports


def run(host: Any, *ports: int, checking: bool = False, **options: Any) -> Outcome:
    outcome = Outcome()
    reconcile(OpenPortsWork(parse_open_ports({"ports": list(ports), **options}), host), checking, outcome)
    return outcome


def descriptions(outcome: Outcome) -> list[str]:
    return [step.description for step in outcome.steps]


def rule(port: int) -> str:
    return f'rule priority="-1414" port port="{port}" protocol="tcp" accept'


def test_firewalld_opens_ports_now_and_at_boot_without_a_reload(host: Any) -> None:
    firewalld = host.start_firewalld()
    own = 'rule family="ipv4" source address="192.0.2.1" accept'
    firewalld.zones["public"]["rich rules"].append(own)
    requested = ["runtime, zone public: open 80/tcp and 443/tcp", "permanent, zone public: open 80/tcp and 443/tcp"]
    assert descriptions(run(host, 443, 80, checking=True)) == requested
    assert firewalld.zones["public"]["rich rules"] == [own]
    assert descriptions(run(host, 443, 80)) == requested
    assert firewalld.zones["public"]["rich rules"] == [own, rule(80), rule(443)]
    assert firewalld.permanent_zones["public"]["rich rules"] == [rule(80), rule(443)]
    assert descriptions(run(host, 443, 80)) == []
    assert descriptions(run(host, 80, 7000))[0] == "runtime, zone public: open 7000/tcp; close 443/tcp"
    run(host)
    assert firewalld.zones["public"]["rich rules"] == [own]
    assert (firewalld.permanent_zones["public"]["rich rules"], firewalld.reloads) == ([], 0)


def test_ports_move_to_another_zone(host: Any) -> None:
    firewalld = host.start_firewalld()
    run(host, 80)
    run(host, 80, zone="docker")
    assert [firewalld.zones[zone]["rich rules"] for zone in ("public", "docker")] == [[], [rule(80)]]
    with pytest.raises(SwarmError, match=r"zone: firewalld has no zone dmz\. Use one of docker, public"):
        run(host, 80, zone="dmz")


def test_rules_of_users_stay_in_ufw(host: Any) -> None:
    host.programs.add("ufw")
    host.files["/etc/ufw/ufw.conf"] = "ENABLED=yes\n"
    assert descriptions(run(host, 80)) == ["open 80/tcp"]
    assert host.ufw == ["ufw allow 22/tcp", "ufw allow 80/tcp comment 'meshwork.swarm open_ports'"]
    assert descriptions(run(host, 80)) == []
    assert descriptions(run(host, 443)) == ["open 443/tcp; close 80/tcp"]
    run(host, 22)
    assert host.ufw == ["ufw allow 22/tcp"]
    run(host)
    assert host.ufw == ["ufw allow 22/tcp"]


def test_nothing_changes_without_firewalld_or_ufw(host: Any) -> None:
    outcome = run(host, 80)
    assert (descriptions(outcome), outcome.returned) == ([], {"firewall": ""})


def test_an_invalid_port_is_an_error() -> None:
    with pytest.raises(InvalidOption, match=r"ports\[1\]: 70000 is not valid. Use a port from 1 to 65535."):
        parse_open_ports({"ports": [80, 70000]})
