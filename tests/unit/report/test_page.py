# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the page of the playbook report says. tests/browser checks how it looks."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report import health
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.page import render_page
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.picture import draw, reached, shared_networks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.sources import Sources
from fakes.report import DAY, generated, recorded, with_markup


def test_nodes_are_sorted_by_zone_role_and_number() -> None:
    sources = generated(12, 10)
    del sources.info["nodes"][1]["labels"]["zone"]
    zones = {zone: [node.name for node in nodes] for zone, nodes in draw(sources).zones}
    assert list(zones) == ["eu-west-a", "eu-west-b", "eu-west-c", ""]
    assert (zones["eu-west-a"], zones[""]) == (["manager1", "worker4", "worker7", "worker10"], ["manager2"])


def test_services_and_containers_reach_those_on_their_networks() -> None:
    members = draw(recorded()).members
    matrix = {one.name: [other.name for other, shared in zip(members, row, strict=True) if shared] for one, row in shared_networks(members)}
    assert (matrix["api"], matrix["legacy"], matrix["stuck"]) == (["api", "shop_db", "web"], ["agent", "web", "legacy"], [])
    assert {each.name: reached(each) for each in members} == {"agent": 2, "api": 2, "shop_db": 2, "stuck": 0, "web": 4, "legacy": 2}


def test_a_bridge_network_joins_only_the_tasks_of_one_node() -> None:
    sources = generated(5, 3)
    sources.info["networks"][2]["driver"] = "bridge"
    sources.info["tasks"][:] = [
        {"service": f"shop_{name}", "node_id": f"id{node}"} for name, node in (("web", 0), ("api", 1), ("worker", 1))
    ]
    assert {each.name: reached(each) for each in draw(sources).members} == {"shop_api": 2, "shop_web": 1, "shop_worker": 1}


@pytest.mark.parametrize(("unreachable", "spare", "state"), [(0, "2", "good"), (1, "1", "warning"), (2, "0", "warning")])
def test_an_unreachable_manager_has_already_failed(unreachable: int, spare: str, state: str) -> None:
    sources = generated(30, 1)
    for node in sources.info["nodes"][1 : 1 + unreachable]:
        node["reachability"] = "unreachable"
    figure, _warnings = health.quorum(sources)
    assert (figure.value, figure.state) == (spare, state)


@pytest.mark.parametrize(
    ("left", "value", "state"),
    [(20 * DAY, "20 days", "good"), (10 * DAY, "10 days", "warning"), (9000, "2 hours", "warning"), (-1, "expired", "bad")],
)
def test_a_certificate_that_docker_has_not_renewed(left: int, value: str, state: str) -> None:
    evidence = {"m1": {"host": {"certificate": {"not_before": left - 90 * DAY, "not_after": left}}}}
    (figure,) = health.certificates(Sources({}, evidence))
    assert (figure.value, figure.state) == (value, state)


def test_the_figures_of_the_lab() -> None:
    sources = recorded()
    assert [(each.name, each.value) for each in health.certificates(sources)[2:]] == [("node3", "90 days"), ("root CA", "20 years")]
    fullest = health.addresses(draw(sources).networks)[0]
    assert (fullest.name, fullest.value, fullest.detail, fullest.state) == ("tiny", "0 free", "of 6", "bad")


def test_the_failed_rows_of_a_test_are_first() -> None:
    report = generated(5, 30).verify
    report["results"][-1]["ok"] = False
    ((figure, rows),) = health.tests(report)
    assert (figure.value, figure.state, rows[0]["subject"]) == ("29 of 30", "bad", "search_importer")


def test_the_verdict_says_that_not_everything_was_checked() -> None:
    note = {"kind": "not_checked", "host": "swarm", "subject": "port 80/tcp of web", "text": "a firewall blocks it"}
    sources = Sources({"nodes": recorded().info["nodes"][:1]}, {}, diagnosis={"notes": [note]})
    assert render_page(sources)[1] == "No problems found, but not everything was checked"


def test_a_new_swarm_has_a_page() -> None:
    sources = recorded()
    assert render_page(Sources({"nodes": sources.info["nodes"][:1]}, {}))[1] == "No problems found"


def test_text_from_the_swarm_is_escaped() -> None:
    page, _summary = render_page(with_markup(recorded()))
    assert ("<img" in page, "1337" in page, page.count("</style>"), "{{ 7 * 191 }}" in page) == (False, False, 1, True)


def test_no_option_that_can_be_a_secret_is_on_the_page() -> None:
    sources, secret = recorded(), {"name": "hunter2"}
    for each in (*sources.info["services"], *sources.info["networks"], sources.info["swarm"]):
        each.update(dict.fromkeys(("env", "labels", "container_labels", "driver_opts", "command", "args"), secret))
    sources.info.update(join_tokens=secret, unlock_key="hunter2")
    assert "hunter2" not in render_page(sources)[0]


def test_without_a_live_manager_the_page_has_the_hosts() -> None:
    sources = replace(
        recorded(), info={}, verify={}, diagnosis={"notes": [{"kind": "not_checked", "host": "swarm", "subject": "tasks", "text": "t"}]}
    )
    sources.evidence["node3"] = {}
    page, summary = render_page(sources)
    assert (summary, "no manager has a majority" in page) == ("Needs attention", True)
    assert "Not checked: <b>swarm, tasks:</b> t" in page
    assert [(node.name, node.notes) for node in draw(sources).nodes] == [("node1", []), ("node2", []), ("node3", ["no answer"])]


def test_all_running_containers_are_listed_with_their_ports() -> None:
    sources = recorded()
    bindings = [{"IP": each, "PublicPort": 51820, "PrivatePort": 51820, "Type": "udp"} for each in ("0.0.0.0", "::")]
    bindings += [{"IP": "127.0.0.1", "PublicPort": 5433, "PrivatePort": 5432, "Type": "tcp"}]
    sources.evidence["node1"]["containers"].append({"name": "wg", "task": "", "networks": {"bridge": "172.17.0.2"}, "bindings": bindings})
    picture, page = draw(sources), render_page(sources)[0]
    assert [each.name for each in picture.containers] == ["wg", "legacy"] and "wg" not in [each.name for each in picture.members]
    assert "<code>127.0.0.1:5433/tcp → 5432</code><code>51820/udp → 51820</code></span>" in page


@pytest.mark.parametrize(
    ("mode", "counts", "completed", "state"),
    [
        ("replicated-job", (0, 1, 1), True, "good"),
        ("global-job", (0, 0, 3), True, "good"),
        ("replicated-job", (1, 1, 1), False, "unknown"),
        ("replicated", (0, 1, 1), True, "good"),
        ("replicated", (0, 2, 1), False, "bad"),
        ("replicated", (0, 0, 0), False, "unknown"),
    ],
)
def test_what_has_completed_lacks_no_task(mode: str, counts: tuple[int, ...], completed: bool, state: str) -> None:
    sources = generated(5, 1)
    sources.info["services"][0].update(zip(("running", "desired", "completed"), counts, strict=True), mode=mode)
    assert (" completed<" in render_page(sources)[0].replace(" <small", "<"), draw(sources).services[0].state) == (completed, state)


def test_a_command_is_code_and_stays_text() -> None:
    note = {"kind": "hint", "host": "swarm", "subject": "a", "text": "Run `docker logs <b>` or `"}
    page, _summary = render_page(replace(recorded(), diagnosis={"notes": [note]}))
    assert 'Run <code class="command">docker logs &lt;b&gt;</code> or `</p>' in page
