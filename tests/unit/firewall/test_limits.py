# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A call that only limits a port changes no other rule: that of a user, and that of a deploy."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.port_limits import LIMITS_FILE, read_limits
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import EDGE_ON_NODE, FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_limits import NEEDS_ROOT, LimitsWork, check_limits
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import read_overlays
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.limits import is_enforced
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import OPTIONS, parse_published

from .guard_service.test_guard import BACK, PUBLISHED, apply, planned, repaired
from .guard_service.test_guard_kernel import node
from .guard_service.test_guard_kernel import pytestmark as in_kernel

__all__ = ["node"]

DEFAULTS = {name: spec.get("default") for name, spec in OPTIONS.items()}
UNUSUAL = {"data_path_port": 4790, "encrypted": True, "block_local_vxlan": True, "vrrp": True}


def limit(port: object, *sources: str) -> dict[str, Any]:
    return {"port": port, "protocol": "tcp", "sources": list(sources)}


@pytest.fixture(params=["iptables", "firewalld", pytest.param("nftables", marks=in_kernel)])
def backend(request: pytest.FixtureRequest, host: Any) -> str:
    if request.param == "firewalld":
        host.start_firewalld()
    if request.param == "nftables":
        request.getfixturevalue("node")
    return request.param


def deploy(host: Any, *limits: dict[str, Any]) -> Any:
    work = LimitsWork({**DEFAULTS, "role": "edge", "peers": ["10.9.0.99"], "published": list(limits), "_only_limits": True}, host)
    plan = work.plan(work.read())
    for step in plan.steps:
        host.do(step.call)
    assert work.plan(work.read()).steps == ()
    return plan


def test_options_that_are_not_set_stay(host: Any, options: dict[str, Any], backend: str) -> None:
    apply(host, options, backend=backend, published=[], **UNUSUAL)
    apply(host, DEFAULTS, role="manager", peers=options["peers"])
    assert planned(host, options, **UNUSUAL).steps == ()


def test_the_first_rules_open_what_docker_uses(host: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_overlays, "read_overlays", lambda: [BACK._replace(port=4790)])
    monkeypatch.setattr(read_overlays, "read_ends", lambda: {("10.9.0.11", "10.9.0.12")})
    apply(host, DEFAULTS, role="manager", peers=options["peers"])
    assert planned(host, options, data_path_port=4790, encrypted=True).steps == ()


def test_the_plan_says_which_port_becomes_public(host: Any, options: dict[str, Any]) -> None:
    apply(host, options)
    work = FirewallWork({**options, "published": [limit("8081-8085", "peers")], "_site": {"opened": ["8080/tcp"]}}, host)
    removals = [text for action, text in work.summary(work.plan(work.read())) if action == "remove"]
    assert removals == ["remove the limit of 8080/tcp, so that any client can reach it", "remove the limit of 8086-8089/tcp"]


@pytest.mark.parametrize("others", [UNUSUAL, {"role": "worker", "encrypted": False, "block_others": False}])
def test_a_deploy_adds_its_limits_and_changes_nothing_else(host: Any, options: dict[str, Any], backend: str, others: Any) -> None:
    apply(host, options, backend=backend, **others)
    added = [limit(8089), limit(9000, "peers")]
    assert deploy(host, *added).problems == ()
    assert planned(host, options, published=[{**PUBLISHED[0], "port": "8080-8088"}, *added], **others).steps == ()


def test_a_deploy_does_not_undo_the_rule_of_an_administrator(host: Any, options: dict[str, Any]) -> None:
    apply(host, options)
    host.tables[4].chains["MESHWORK-SWARM"].insert(0, "-s 10.9.0.12/32 -j DROP")
    assert deploy(host, *PUBLISHED).problems == ()
    assert "its rules differ" in str(deploy(host, limit(9000)).problems[0])


def test_a_host_without_rules_gets_only_the_limit(host: Any) -> None:
    deploy(host, limit(9000))
    assert "--dport 9000" in host.tables[4].save()
    assert "7946" not in host.tables[4].save()


def test_a_deploy_does_not_reload_firewalld(host: Any) -> None:
    host.start_firewalld()
    assert "has not run on this host" in str(deploy(host, limit(9000)).problems[0])


def test_a_user_without_root_sees_which_limits_are_set(host: Any, options: dict[str, Any]) -> None:
    apply(host, options)
    host.paths.add("/sys/class/net/docker_gwbridge")
    assert check_limits({"published": PUBLISHED}, host) == {"_lacks": [], "_error": ""}
    assert check_limits({"published": [limit(9000)]}, host) == {"_lacks": ["9000/tcp"], "_error": NEEDS_ROOT}


def test_the_guard_keeps_a_copy_of_the_limits(host: Any, options: dict[str, Any]) -> None:
    apply(host, options)
    assert read_limits(host) is None
    repaired(host)
    assert parse_published(read_limits(host)) == parse_published(PUBLISHED)
    host.files[LIMITS_FILE] = (Path(__file__).parents[1] / "released/guard_limits.json").read_text()
    assert parse_published(read_limits(host)) == parse_published(PUBLISHED)


@pytest.mark.parametrize(
    ("rules", "enforced"),
    [
        ([limit("1-99", "10.0.0.0/9")], True),
        ([limit(80), limit(81)], True),
        ([limit(80)], False),
        ([limit("80-81", "10.0.0.0/7")], False),
        ([limit("80-81", "peers")], False),
        ([{**limit("80-81"), "protocol": "udp"}], False),
    ],
)
def test_a_limit_is_enforced_if_no_other_client_reaches_any_port(rules: Any, enforced: bool) -> None:
    (requested,) = parse_published([limit("80-81", "10.0.0.0/8")])
    assert is_enforced(requested, parse_published(rules)) == enforced


def test_a_limit_stays_until_its_service_has_left_the_port(host: Any, options: dict[str, Any]) -> None:
    apply(host, options, published=[limit(8401, "peers"), limit(8402)])
    apply(host, options, published=[limit(8403)], _leaving=[{"port": port, "protocol": "tcp"} for port in (80, 8401)])
    assert planned(host, options, published=[limit(8401, "peers"), limit(8403)]).steps == ()


@pytest.mark.parametrize(("opened", "left"), [([], [limit(8401)]), (["8401/tcp"], [])])
def test_a_limit_stays_while_its_port_is_in_use(host: Any, options: Any, monkeypatch: Any, opened: Any, left: Any) -> None:
    monkeypatch.setattr(f"{FirewallWork.__module__}.programs", lambda: {"8401/tcp": "dockerd", "8500/tcp": "dockerd"})
    apply(host, options, published=[limit("8400-8409"), limit(8500, "0.0.0.0/0", "::/0")])
    apply(host, options, published=[], _site={"opened": opened})
    assert planned(host, options, published=left).steps == ()


def test_a_limit_that_closes_only_ipv6_stays_while_its_port_is_in_use(host: Any, options: Any, monkeypatch: Any) -> None:
    monkeypatch.setattr(f"{FirewallWork.__module__}.programs", lambda: {"8500/tcp": "dockerd"})
    apply(host, options, published=[limit(8500, "0.0.0.0/0")])
    apply(host, options, published=[], _site={"opened": []})
    assert planned(host, options, published=[limit(8500, "0.0.0.0/0")]).steps == ()


def test_a_node_does_not_become_an_edge_host(host: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    apply(host, options)
    assert planned(host, options, role="edge").steps
    monkeypatch.setattr(read_overlays, "read_overlays", lambda: [BACK._replace(port=4789)])
    work = FirewallWork({**options, "role": "edge"}, host)
    assert work.plan(work.read()).problems == (EDGE_ON_NODE,)
    assert deploy(host, limit(9000)).problems == ()


def test_a_host_in_no_swarm_needs_only_the_limits_of_its_own_ports(host: Any) -> None:
    options = {"published": [limit(9000)]}
    assert check_limits(options, host)["_lacks"] == []
    assert check_limits({**options, "_without_swarm": True}, host)["_lacks"] == ["9000/tcp"]


def test_a_limit_in_a_file_without_effect_stays(host: Any, options: dict[str, Any]) -> None:
    apply(host, options, published=[limit(8401, "peers"), limit(8402)])
    unread = [{"port": port, "protocol": "tcp", "place": "apps.yml:3"} for port in ("8400-8401", "{{ port }}")]
    apply(host, options, published=[], _leaving=unread)
    assert planned(host, options, published=[limit(8401, "peers")]).steps == ()
