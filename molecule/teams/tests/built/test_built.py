# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The applications of both teams, as their roles deploy them by default."""

from probes import fetch, task
from publishing import Hosts, Publishing
from stories.machines import Machines


class TestBuilt(Publishing):
    in_mesh = "shop"
    on_hosts = "exporter"


def test_only_the_shop_reaches_its_backend(hosts: Hosts, lab: Machines) -> None:
    host = hosts["node1"]
    shop, exporter = task(host, "shop"), task(host, "exporter")
    (backend,) = lab.lookup("node1", shop, "tasks.checkout")
    assert fetch(host, shop, backend)
    assert lab.lookup("node1", exporter, "checkout") == set()
    assert host.run(f"docker exec {exporter} timeout 5 wget -q -O - http://{backend}:8080/").failed
