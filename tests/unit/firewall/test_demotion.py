# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The role nodes closes the port of managers without the variables of the role firewall."""

from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_demotion import DemotionWork

from .guard_service.test_guard import apply, planned
from .test_limits import DEFAULTS, UNUSUAL, backend, node

__all__ = ["backend", "node"]


def demote(host: Any) -> Any:
    work = DemotionWork({**DEFAULTS, "role": "worker", "peers": ["10.9.0.99"]}, host)
    plan = work.plan(work.read())
    for step in plan.steps:
        host.do(step.call)
    assert work.plan(work.read()).steps == ()
    return plan


def test_only_the_port_of_managers_closes(host: Any, options: dict[str, Any], backend: str) -> None:
    unusual = {**UNUSUAL, "backend": backend, "block_others": False}
    apply(host, options, role="manager", **unusual)
    assert demote(host).steps
    assert planned(host, options, role="worker", **unusual).steps == ()


def test_a_host_without_our_rules_gets_none(host: Any, backend: str) -> None:
    plan = demote(host)
    assert (plan.steps, plan.problems) == ((), ())
