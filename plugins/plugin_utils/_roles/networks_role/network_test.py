# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The test of a parallel network on the hosts, for which the module `networks` has ended."""

from collections.abc import Iterator
from typing import Literal

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.objects import NETWORKS_PINGED, NETWORKS_RESULT, NETWORKS_STARTED, TestVerdict

FAULTS: tuple[tuple[Literal["silent", "only_small"], str, str, str], ...] = (
    (
        "silent",
        "PortReachable",
        "packets are lost",
        "Open the data-path port between the hosts, and for an encrypted network ESP (IP protocol 50). The playbook preflight tests both",
    ),
    ("only_small", "PathMTU", "large packets are lost", "Set a lower `mtu` for the network"),
)
"""The result of the module, the name in preflight_ignore, what is wrong, and the fix."""


def _hosts(run: Run) -> list[str]:
    return [name for name in run.targeted if _takes_part(run, name)]


def _takes_part(run: Run, host: str) -> bool:
    return run.info_of(host).get("membership", {}).get("node_id") in run.result(NETWORKS_RESULT)["_test"]["nodes"]


@module_task()
def discard_parallel_network(run: Run) -> Json:
    """Return the options that all steps of the module `_traffic` have."""
    return {"network": run.result(NETWORKS_RESULT)["_test"]["network"], **run.own.options("networks", "wait_timeout")}


@module_task()
def run_network_test(run: Run) -> Json | None:
    """Return the options for a host, if its node takes part."""
    return discard_parallel_network(run) if _takes_part(run, run.host) else None


def _owners(run: Run) -> dict[str, str]:
    started = {name: run.site[name].result(NETWORKS_STARTED) for name in _hosts(run)}
    return {result["address"]: name for name, result in started.items() if result.get("address")}


@decision()
def collect_test_addresses(run: Run) -> Json:
    """Return the addresses of all containers of the test."""
    return {"addresses": list(_owners(run))}


@decision()
def judge_network_test(run: Run) -> TestVerdict:
    """Return the `failures` of the network, and the option `_proved` for the next run of the module `networks`."""
    network = discard_parallel_network(run)["network"]
    containers, warnings = [], []
    for name in _hosts(run):
        started = run.site[name].result(NETWORKS_STARTED)
        pinged = run.site[name].result(NETWORKS_PINGED)
        if "container" in started:
            containers.append(started["container"])
        if "silent" not in pinged:
            reason = started.get("error") or pinged.get("error") or "the host did not answer"
            warnings.append(f"network {network} was not tested on {name}: {reason}")
    return {"failures": list(_failures(run, network)), "warnings": warnings, "proved": {network: containers}}


def _failures(run: Run, network: str) -> Iterator[str]:
    owners = _owners(run)
    for key, check, fault, fix in FAULTS:
        lost = [f"{name} to {owners[address]}" for name in _hosts(run) for address in run.site[name].result(NETWORKS_PINGED).get(key, ())]
        if lost and check not in run.own.preflight_ignore:
            yield (
                f"network {network}: {fault} from {list_names(lost)}. The services stay on their network. {fix}. "
                f"To continue anyway, add {check} to preflight_ignore."
            )
