# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role verify."""

from collections.abc import Callable

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, show_membership

Play = Callable[..., tuple[list[str], str]]
HOST = {"clock": 1.0, "clock_offset": 0.0, "address_here": True, "address_interface": "", "manager_addr": "", "manager_addr_here": None}
MANAGER = Membership("active", "a1", "10.0.0.1", "c1", True, hostname="one", managers=(("a1", "10.0.0.1:2377"),))
NODE = {"id": "a1", "hostname": "one", "address": "10.0.0.1", "role": "manager", "state": "ready", "reachability": "reachable"}


def test_hosts_do_not_get_the_options_of_services(play: Play) -> None:
    service = {"name": "shop", "env": {"DB_PASSWORD": "planted"}, "args": ["--password=planted"], "running": 1, "desired": 1}
    answers = {
        "membership": show_membership(MANAGER),
        "host": {**HOST, "certificate": None},
        "nodes": [{**NODE, "availability": "active", "leader": True, "labels": {}}],
        "services": [service],
        **dict.fromkeys(("networks", "tasks", "results"), ()),
    }
    done, output = play([{"ansible.builtin.include_role": {"name": "meshwork.swarm.verify"}}], answers, cluster_managers_group="swarm")
    (sent,) = [line for line in done if line.startswith("_probe ")] or [output]
    assert "shop" in sent, output
    assert not [line for line in done if "planted" in line]


def test_each_host_leaves_out_the_ports_that_its_firewall_limits(play: Play) -> None:
    answers = {
        "membership": show_membership(MANAGER),
        "host": {**HOST, "certificate": None},
        "nodes": [{**NODE, "availability": "active", "leader": True, "labels": {}}],
        **dict.fromkeys(("networks", "services", "tasks", "results"), ()),
    }
    published = [{"port": 5432, "sources": ["192.0.2.0/24"]}, {"port": 80, "sources": ["peers"]}]
    tasks = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.verify"}}]
    done, output = play(tasks, answers, cluster_managers_group="swarm", swarm_published=published)
    assert "limited_ports=[5432]" in "\n".join(done), output
