# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of what the updates of a host have changed for Docker: the AppArmor labels of containers, and the installed Engine."""

from collections.abc import Iterator

from ....module_utils._base.core.wording import list_names
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._hosts.daemon.updates import RESTRICTS_UNCONFINED, STACKED_FIX, STACKED_IMPACT, STACKED_LABEL, Updates, denies_stacked
from ..findings.cases import TASKS, Case
from ..findings.model import BLOCKED, HINT, Finding, Note


def check_labels(host: HostState) -> Iterator[Case]:
    """Report containers with a label that the profile of their Engine does not know."""
    stacked = host.evidence.get("stacked_labels", ())
    containers = [container for container in host.evidence.get("containers", ()) if container["id"] in stacked]
    version = host.engine.get("version", "")
    if not containers or not denies_stacked(version):
        return
    names = sorted({container["service"] or container["name"] for container in containers})
    finding = Finding(
        id=BLOCKED,
        host=host.name,
        subject="AppArmor",
        seen=f"the processes of {list_names(names)} have the label {STACKED_LABEL}",
        expected="the label docker-default",
        cause=f"they started while {RESTRICTS_UNCONFINED} was 1, and the profile of Docker {version} has no rule for this label",
        impact=STACKED_IMPACT,
        fix=STACKED_FIX,
    )
    # most programs work with this label, so it does not hide the failures of their services
    yield Case(finding, TASKS, frozenset((host.name,)), proven=True)


def update_hints(cluster: Cluster) -> Iterator[Note]:
    """Name each installed Engine that is not the running one."""
    nodes = cluster.nodes if cluster.encrypted else ()
    for host in cluster.active:
        updates = Updates(**host.evidence.get("updates", {}))
        text = updates.version_warning(host.engine.get("version", ""), host.membership.get("node_id", ""), nodes)
        if text:
            yield Note(HINT, host.name, "Docker Engine", text.removesuffix("."))


def reload_hints(cluster: Cluster) -> Iterator[Note]:
    """Name the files that close the published ports when an update or an administrator loads them again."""
    for host in cluster.active:
        settings = host.evidence.get("settings") or {}
        for text in settings.get("firewall_hints", ()):
            yield Note(HINT, host.name, "nftables", text.removesuffix("."))
        for path in settings.get("against_forwarding", ()):
            text = "it turns forwarding off, so `sysctl --system` can close the published ports. Remove the parameter from this file"
            yield Note(HINT, host.name, path, text)
