# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of `site` has one line for each requested change of the firewall, with each backend."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import planned
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import shown_changes, sign_of

from .guard_service.test_guard import apply
from .guard_service.test_guard_kernel import CLOSED, shell
from .test_limits import backend, limit, node

__all__ = ["backend", "node"]


def lines(host, options, **changes):
    work = FirewallWork({**options, "confirm_within": 60, **changes}, host)
    plan = work.plan(work.read())
    shown = {**planned([]), "steps": [step.shown() for step in plan.steps], "summary": work.summary(plan)}
    site = plan_site({"node1": {"firewall": shown}, "node2": {"firewall": shown}})
    return [f"{sign_of(change)} {change.description}" for change in shown_changes(site, details=False)]


def test_esp_and_a_limit_take_two_lines(host, options, backend):
    apply(host, options, backend=backend, published=[], encrypted=False)
    assert lines(host, options, published=[limit(8082, "peers", "192.0.2.0/24")]) == [
        "+ allow ESP between the hosts of the swarm",
        "+ limit 8082/tcp to 192.0.2.0/24 and peers",
    ]


def test_each_removal_has_its_line(host, options, backend):
    kept = limit(8080, "192.0.2.0/25", "192.0.2.128/25")
    apply(host, options, backend=backend, published=[kept, limit(8081, "peers"), limit(8082, "peers")], block_local_vxlan=True)
    assert lines(host, options, published=[kept, limit(8081, "0.0.0.0/0")], encrypted=False, peers=options["peers"][1:]) == [
        "- remove peer 10.9.0.11",
        "- no longer allow ESP between the hosts of the swarm",
        "~ limit 8081/tcp to 0.0.0.0/0",
        "- remove the limit of 8082/tcp",
    ]


def test_the_first_plan_names_the_guard_and_the_limits(host, options):
    assert lines(host, options, keep_rules=True, published=[limit(8082)]) == [
        "~ install meshwork-swarm-guard, which keeps networks encrypted and ports closed after a reload or flush of the firewall",
        "+ allow the ports of the swarm only between its hosts, now and at boot",
        "+ block 8082/tcp for all clients",
    ]


def test_a_rule_that_was_added_by_hand_is_not_removed_in_silence(host, options):
    apply(host, options, published=[])
    host.tables[4].chains["MESHWORK-SWARM"].append("-s 192.0.2.7/32 -j ACCEPT")
    assert any("remove the unknown rule" in line for line in lines(host, options, published=[limit(8082)]))


def test_the_last_encrypted_network_takes_one_line_for_each_rule(host, options, backend):
    options["peers"] = ["10.9.0.11", "10.9.0.12"]
    if backend == "nftables":
        shell(CLOSED)
    apply(host, options, backend=backend, published=[], block_local_vxlan=True)
    assert lines(host, options, encrypted=False, block_local_vxlan=False) == [
        "- no longer allow ESP between the hosts of the swarm",
        "- no longer block programs on the host from sending into overlay networks",
    ]
