# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the page is made of: the results that the roles `live_manager`, `verify` and `doctor` have left."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ...module_utils._base.core.table import Document
from .._model.run import Run
from .._results.diagnosis import DOCTOR_DIAGNOSIS, DOCTOR_EVIDENCE, VERIFY_REPORT
from .._runtime.results import plain

GOOD, WARNING, BAD, UNKNOWN = "good", "warning", "bad", "unknown"
"""The states of what the page shows. Each is a class of its style sheet."""


@dataclass(frozen=True)
class Sources:
    """`info` is the result of cluster_info on a live manager, {} without one. `verify` is {} if its tests did not run.

    `evidence` has that of each host by its name in the inventory, {} for a host that did not answer. `now` is in seconds since 1970.
    """

    info: Document
    evidence: Mapping[str, Document]
    verify: Document = field(default_factory=dict)
    diagnosis: Document = field(default_factory=dict)
    now: float = 0.0
    title: str = ""
    zone_label: str = "zone"

    def listed(self, part: str) -> Sequence[Document]:
        """Return the nodes, networks, services or tasks."""
        found: Sequence[Document] = self.info.get(part) or ()
        return found

    @cached_property
    def hosts(self) -> dict[str, str]:
        """Return the name in the inventory of each node, by its ID."""
        return {shown["membership"]["node_id"]: host for host, shown in self.evidence.items() if shown.get("membership")}


def read_sources(run: Run, now: float) -> Sources:
    """Return the results of the role `report`."""
    evidence = {host: run.site[host].result(DOCTOR_EVIDENCE).get("evidence") or {} for host in run.targeted}
    info = plain(run.info_of(run.live_manager)) if run.live_manager else {}
    parts = {}
    for host, shown in evidence.items():
        parts[host] = {part: plain(shown.get(part)) for part in ("membership", "host", "containers")}
    verify = plain(run.result(VERIFY_REPORT)) if run.live_manager and run.own.value("report_verify") else {}
    return Sources(
        info=info,
        evidence=parts,
        verify=verify,
        diagnosis=plain(run.result(DOCTOR_DIAGNOSIS)),
        now=now,
        title=run.own.value("report_title"),
        zone_label=run.own.value("nodes_zone_label"),
    )


def count(number: int, noun: str) -> str:
    """Return a number with its noun: "1 node", "1,200 tasks"."""
    return f"{number:,} {noun}{'' if number == 1 else 's'}"
