# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the module `evidence`, for the action plugins that compare all hosts."""

from collections.abc import Mapping
from typing import Any

from .._results.diagnosis import DOCTOR_COUNTED, DOCTOR_EVIDENCE


def all_evidence(variables: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Return the evidence of each host in the play, or the error of the module there."""
    hosts = {host: variables["hostvars"].raw_get(host) for host in variables["ansible_play_hosts_all"]}
    return {
        host: host_evidence(DOCTOR_EVIDENCE.of(own), DOCTOR_COUNTED.of(own), str(own.get("ansible_host") or ""))
        for host, own in hosts.items()
    }


def host_evidence(result: Mapping[str, Any], counted: Mapping[str, Any], address: str = "") -> Mapping[str, Any]:
    """Return the evidence of one host, from the results of the modules `_evidence` and `_traffic`."""
    found: Mapping[str, Any] = result.get("evidence") or {}
    if "details" in found:
        # the packets are counted right before the details are read
        return {**found, "packets": counted.get("packets")}
    error = " ".join(str(result.get("msg") or "an earlier task failed").split())
    return found or {"error": error, "unreachable": bool(result.get("unreachable")), "address": address}
