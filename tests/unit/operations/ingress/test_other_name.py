# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An ingress network that a user recreated under another name."""

from fakes.engine import FakeEngine


def test_it_keeps_its_name_unless_another_one_is_set(run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    run_module("ingress_network", engine, {"name": "my-ingress"})
    assert not run_module("ingress_network", engine, {})["changed"]
    replaced = run_module("ingress_network", engine, {"mtu": 1400})["ingress"]
    assert (replaced["name"], replaced["mtu"]) == ("my-ingress", 1400)
    assert run_module("ingress_network", engine, {"name": "ingress"})["ingress"]["name"] == "ingress"
