# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Published ports that the options do not define: existing rules stay."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork

PUBLISHED = [
    {"port": 8080, "protocol": "tcp", "sources": ["peers", "10.0.0.0/8", "fd00::7"]},
    {"port": 9000, "protocol": "udp", "sources": ["0.0.0.0/0"]},
    {"port": 53, "protocol": "udp", "sources": []},
]


def run(host: Any, options: dict[str, Any]) -> list[str]:
    outcome = Outcome()
    reconcile(FirewallWork(options, host), False, outcome)
    return [step.description for step in outcome.steps]


def published(host: Any) -> list[Any]:
    """The rules for published ports, in force and at boot."""
    if host.firewalld:
        return [sorted(map(tuple, host.firewalld.direct)), host.files.get("/etc/firewalld/direct.xml")]
    return [
        host.tables[4].mangle,
        host.tables[6].mangle,
        *(host.files[f"/etc/meshwork-swarm/firewall/rules.v{family}"] for family in (4, 6)),
    ]


@pytest.fixture(params=["iptables", "firewalld"])
def limited(request: pytest.FixtureRequest, host: Any, options: dict[str, Any]) -> Any:
    """A host with rules for published ports."""
    if request.param == "firewalld":
        host.start_firewalld()
    run(host, {**options, "published": PUBLISHED})
    return host


def test_existing_rules_stay_if_published_is_not_set(limited: Any, options: dict[str, Any]) -> None:
    before = published(limited)
    assert run(limited, {**options, "published": None}) == []
    assert published(limited) == before


def test_an_empty_list_removes_the_rules(limited: Any, options: dict[str, Any]) -> None:
    assert "no longer block 53/udp, 8080/tcp and 9000/udp for other clients" in " ".join(run(limited, {**options, "published": []}))
    assert run(limited, {**options, "published": None}) == []


def test_the_source_peers_follows_the_peers(limited: Any, new_host: Any, options: dict[str, Any]) -> None:
    changed = {**options, "peers": ["10.9.0.12", "10.9.0.13", "fd00:9::13"]}
    run(limited, {**changed, "published": None})
    expected = new_host()
    if limited.firewalld:
        expected.start_firewalld()
    run(expected, {**changed, "published": PUBLISHED})
    assert published(limited) == published(expected)


def test_lost_rules_are_restored_from_the_files_for_the_boot(limited: Any, options: dict[str, Any]) -> None:
    before = published(limited)
    if limited.firewalld:
        limited.firewalld.direct.clear()
    else:
        limited.tables[4].mangle = {"PREROUTING": []}
    assert run(limited, {**options, "published": None})
    assert published(limited) == before


def test_the_module_fails_if_an_existing_rule_would_block_its_ssh_connection(limited: Any, options: dict[str, Any]) -> None:
    """The client was allowed as a peer, and is no longer one."""
    run(limited, {**options, "published": [{"port": 22, "protocol": "tcp", "sources": ["peers"]}]})
    limited.connection = "10.9.0.12 50000 10.9.0.11 22"
    before = published(limited)
    with pytest.raises(SwarmError, match="published: the rule for 22/tcp would block the SSH connection of this run"):
        run(limited, {**options, "peers": ["10.9.0.11"], "published": None})
    assert published(limited) == before
