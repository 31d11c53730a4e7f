# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of one service that conflict with each other. The Engine refuses them, or accepts them although no task could run.

Conflicts between services are in plan.py.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ..._base.core.errors import InvalidEntry, InvalidOption, OptionErrors, at
from ..._base.core.item import Item, check_labels
from ..._networks.definitions.check import check_swarm_name
from ..http_checks.model import label_problem
from .model import JOBS
from .ports import Port, ranges
from .schedule import SCHEDULE_LABEL

Values = Mapping[str, Any]


class Conflict(NamedTuple):
    """An option whose value does not fit the other options. `expected` follows the word "Use", as in InvalidOption."""

    option: str
    expected: str
    found: Any


def check_service(item: Item) -> None:
    """Raise InvalidOption if the name, the labels or the combination of the options is not valid."""
    check_labels(item)
    problem = label_problem(item.values.get("labels") or {})
    if problem:
        raise InvalidEntry(item.where, problem)
    check_swarm_name(item)
    errors = OptionErrors()
    for conflict in conflicts(item.values):
        with errors.collect():
            raise InvalidOption(at(item.where, conflict.option), conflict.expected, conflict.found)
    errors.check()


def conflicts(values: Values) -> tuple[Conflict, ...]:
    """Return the conflicts between the options of a service. Options without a value are ignored."""
    known = {option: value for option, value in values.items() if value is not None}
    return (*_mode_conflicts(known), *_port_conflicts(known), *_container_conflicts(known))


def _mode_conflicts(values: Values) -> Iterator[Conflict]:
    mode = values.get("mode", "replicated")
    has_schedule = mode == "replicated-job" and SCHEDULE_LABEL in values.get("labels", ())
    if mode != "replicated" and "replicas" in values and not has_schedule:
        expected = f"this option only in mode replicated, not {mode}"
        if mode == "replicated-job":
            expected = "total_completions and max_concurrent for a job"
        yield Conflict("replicas", expected, values["replicas"])
    for option in ("total_completions", "max_concurrent"):
        if values.get("mode") not in (None, "replicated-job") and option in values:
            yield Conflict(option, f"this option only in mode replicated-job, not {mode}", values[option])
    rolling = next((option for option in values if option.startswith(("update_config.", "rollback_config."))), None)
    if mode in JOBS and rolling is not None:
        yield Conflict(rolling, "this option only for services, since jobs have no rolling updates", values[rolling])


def _port_conflicts(values: Values) -> Iterator[Conflict]:
    ports: tuple[Port, ...] = values.get("publish") or ()
    if values.get("endpoint_mode") == "dnsrr" and any(port.mode == "ingress" for port in ports):
        yield Conflict("endpoint_mode", "vip, or publish the ports in host mode", "dnsrr")
    counted = Counter((port.published, port.protocol) for port in ports if port.published)
    for protocol in ("tcp", "udp", "sctp"):
        duplicates = [number for (number, used_protocol), count in counted.items() if used_protocol == protocol and count > 1]
        if duplicates:
            yield Conflict("publish", "each published port only once", f"{ranges(duplicates)}/{protocol}")
    # the new task of a replicated service can start on another node
    if values.get("mode") == "global" and needs_free_port(values):
        expected = "stop-first with ports in host mode, because the old task uses the port until it stops"
        yield Conflict("update_config.order", expected, "start-first")


def needs_free_port(values: Values) -> bool:
    """Return whether an update starts a new task while the old one still has a port in host mode."""
    has_host_port = any(port.mode == "host" and port.published for port in values.get("publish") or ())
    return has_host_port and values.get("update_config.order") == "start-first"


def _container_conflicts(values: Values) -> Iterator[Conflict]:
    if values.get("healthcheck.disable") and values.get("healthcheck.test"):
        yield Conflict("healthcheck", "either `test` or `disable: true`", list(values["healthcheck.test"]))
    if "limits.swap" in values and values.get("limits.memory") == 0:
        yield Conflict("limits.swap", "this option only together with limits.memory", values["limits.swap"])
    if values.get("seccomp.profile") and values.get("seccomp.mode", "custom") != "custom":
        yield Conflict("seccomp.mode", "custom, or remove the profile", values["seccomp.mode"])
