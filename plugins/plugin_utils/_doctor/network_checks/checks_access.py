# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks who uses the networks that list their teams or stacks. Only the inventory has these lists."""

from collections.abc import Iterator
from dataclasses import replace

from ....module_utils._base.core.plan import Problem
from ....module_utils._diagnosis.evidence.cluster import Cluster
from ....module_utils._networks.definitions.access_rules import labeled_user, refused
from ....module_utils._operations.ingress.names import NAME as BYPASS
from ..._model.run import Run
from ..._roles.networks_role.access import host_rules, swarm_rules, with_attachment_team
from ..findings.model import Finding


def check_access(cluster: Cluster, run: Run) -> Iterator[Finding]:
    """Yield services and standalone containers on a network that does not allow them. Raises SwarmError if the inventory is not valid."""
    rules = swarm_rules(replace(run, host=cluster.live or run.host))
    for service in cluster.services:
        user = labeled_user(f"service {service['name']}", service["networks"], service.get("labels") or {})
        for _user, network, problem in refused(rules, [user]):
            yield _finding("swarm", network, problem, f"docker service update --network-rm {network} {service['name']}")
    for host in cluster.active:
        containers = [container for container in host.evidence["containers"] if not container["service"] and container["name"] != BYPASS]
        rules = host_rules(replace(run, host=host.name)) if containers else {}
        if not rules:
            continue
        for container in containers:
            name, attachments = container["name"], run.site[host.name].attachments_list
            user = labeled_user(f"container {name}", (), container.get("labels") or {})
            users = [with_attachment_team(user, name, network, attachments) for network in container["networks"]]
            for _user, network, problem in refused(rules, users):
                yield _finding(host.name, network, problem, f"docker network disconnect {network} {name}")


def _finding(host: str, network: str, problem: Problem, command: str) -> Finding:
    return Finding(
        id="F122",
        host=host,
        subject=f"{problem.item} on network {network}",
        seen=problem.reason,
        expected="only the listed teams and stacks use it",
        cause="Docker does not know these lists, so it attaches any service or container",
        impact=f"it reaches all containers on network {network}",
        fix=f"Run `{command}`. If it may use the network, {problem.fix}",
    )
