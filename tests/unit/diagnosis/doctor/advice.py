# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A recorded swarm whose ports answer, and the advice that the doctor prints for it."""

from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.restarts import restarts_last
from fakes.evidence import recorded

from .findings import diagnose

ADDRESSES = {"node1": "10.97.0.11", "node2": "10.97.0.12", "node3": "10.97.0.13"}
MEND = "ansible-playbook meshwork.swarm.mend"


def answering():
    """Each node has asked the port of the routing mesh, and the one in host mode, on each node."""
    hosts = recorded("engine-29.7")
    for host in hosts.values():
        host["requests"] = [{"address": to, "port": port, "sent": 2, "failed": {}} for to in ADDRESSES.values() for port in (8080, 9100)]
        host["units"]["docker"]["uptime"] = 7200.0
    return hosts


def fail_port(hosts, *names, port=8080, outcome="timed out", count=2):
    for host in hosts.values():
        for request in host["requests"]:
            if request["port"] == port and request["address"] in map(ADDRESSES.get, names):
                request["failed"] = {outcome: count}


def advised(hosts):
    return restarts_last(read_cluster(hosts), diagnose(hosts))


def lines(finding):
    return [step.line for step in finding.steps]
