# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the side effect, each service works as if it had been created with its new modes."""

from publishing import Hosts, Publishing


class TestSwapped(Publishing):
    in_mesh = "exporter"
    on_hosts = "shop"


def test_exclusive_removed_only_the_former_service_of_its_team(hosts: Hosts) -> None:
    names = hosts["node1"].check_output("docker service ls --format '{{.Name}}'").split()
    assert sorted(names) == ["blog", "cache", "exporter", "shop"]
