# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A module plans again, and so returns the warnings that the plan of the run has shown."""

from .conftest import CHANGED, Node

WARNINGS = {"networks": ["network back: its subnet is nearly full."], "firewall": ["published[0]: it allows each client."]}


def test_each_warning_is_printed_and_counted_once(play):
    plans = {"*": {"*": {}, **{name: {**CHANGED, "warnings": texts} for name, texts in WARNINGS.items()}}}
    results = {
        "networks": {"warnings": [*WARNINGS["networks"], "Only the run can know this."]},
        "firewall": {"backend": "nftables", "warnings": WARNINGS["firewall"]},
    }
    nodes = {"m1": Node("manager", results=results), "w1": Node(results=results)}
    done = play("site", nodes, plans=plans, swarm_networks=[{"name": "back"}], swarm_published=[{"port": 80, "sources": ["0.0.0.0/0"]}])
    assert done.returncode == 0, done.output
    assert done.of("networks") and done.of("firewall")
    for text in ("its subnet is nearly full", "it allows each client", "Only the run can know this"):
        assert done.text.count(text) == 1, done.output
    assert "Warnings: 3, see above." in done.output


def test_a_warning_is_not_taken_for_another_one_that_ends_with_its_words(play):
    plans = {"*": {"*": {}, "networks": {**CHANGED, "warnings": WARNINGS["networks"]}}}
    nodes = {"m1": Node("manager", results={"networks": {"warnings": ["its subnet is nearly full."]}})}
    done = play("site", nodes, plans=plans, swarm_networks=[{"name": "back"}])
    assert done.returncode == 0, done.output
    assert done.text.count("its subnet is nearly full") == 2, done.output
