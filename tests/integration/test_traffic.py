# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Aliases and the playbook verify in the cluster of inventories/lab. The scenarios of molecule/ test its other traffic."""

import json
from pathlib import Path

from stories.machines import Machines
from stories.playing import Ansible


def virtual_ip(cluster: Machines, service: str, network: str) -> str:
    requested = cluster.inspect("network", network)["Id"]
    addresses = cluster.inspect("service", service)["Endpoint"]["VirtualIPs"]
    return next(each["Addr"].partition("/")[0] for each in addresses if each["NetworkID"] == requested)


def task_addresses(cluster: Machines, service: str, network: str) -> set[str]:
    found = set()
    for task in cluster.tasks(service):
        attachments = cluster.inspect("", task)["NetworksAttachments"]
        found |= {
            address.partition("/")[0] for each in attachments if each["Network"]["Spec"]["Name"] == network for address in each["Addresses"]
        }
    return found


def test_dns_on_the_unencrypted_network(cluster: Machines) -> None:
    node, container = cluster.container("agent")
    vip = virtual_ip(cluster, "web", "front")
    tasks = task_addresses(cluster, "web", "front")
    assert len(tasks) == 2
    assert cluster.lookup(node, container, "web") == {vip}
    assert cluster.lookup(node, container, "www") == {vip}
    assert cluster.lookup(node, container, "tasks.web") == tasks
    assert cluster.lookup(node, container, "api") == set(), "api is not on this network"


def test_verify_reports_what_it_tested_and_changes_nothing(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    report = tmp_path / "report.json"
    before = cluster.swarm_objects()
    ansible.playbook("verify.yml", "-e", f"verify_report_path={report}").succeeded()
    assert cluster.swarm_objects() == before
    tests = {(row["test"], row["subject"]): row for row in json.loads(report.read_text())["tests"]}
    assert tests["nodes", "all"]["passed"] == "3 of 3"
    assert "0 unencrypted" in tests["encryption", "back"]["details"] and "VXLAN" in tests["encryption", "front"]["details"]
    assert tests["routing_mesh", "web:8080/tcp"]["passed"] == "9 of 9"
