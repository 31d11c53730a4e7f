# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps a job or a service that fails from stopping the part of a release that does not depend on it."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.table import Json
from ...module_utils._services.releases.on_failure import ROLLBACK_ALL
from ...module_utils._services.releases.unverified import CHECK
from ...module_utils._services.spec.model import JOBS
from .._compose.convert import Stack


def changed_services(result: Mapping[str, Any]) -> set[str]:
    """Return the services that have a step in a plan, or in the result of a module."""
    return {step["item"].removeprefix("service ") for step in result.get("steps", ()) if step.get("item", "").startswith("service ")}


def written_services(result: Mapping[str, Any]) -> set[str]:
    """Return the `changed_services` without those whose release the run only checks."""
    return changed_services({"steps": [step for step in result.get("steps", ()) if step.get("action") != CHECK]})


def periodic_jobs_last(stacks: Sequence[Stack], plan: Mapping[str, Any]) -> list[Stack]:
    """Return the stacks with a last wave for the periodic jobs that the plan of their services updates, and that no service waits for.

    An update runs such a job at once. In an earlier wave, it would meet a database that restarts.
    """
    late = changed_services(plan).intersection(plan.get("periodic", ()))
    for stack in stacks:
        late -= _awaited(stack)
    if not late:
        return list(stacks)
    longest = max(len(stack.waves) for stack in stacks)
    return [_postponed(stack, late, longest) for stack in stacks]


def waits_last(stacks: Sequence[Stack], plan: Mapping[str, Any], waits: bool) -> list[Stack]:
    """Return the stacks with waves in which a service that does not run and does not change stops only those that depend on it.

    `plan` is that of all their services. The others of these services come in a last wave, if the task `waits` for them.
    """
    broken = set(plan.get("awaited", ()))
    changed = changed_services(plan)
    if not broken or (waits and not changed):
        return list(stacks)
    longest = max(len(stack.waves) for stack in stacks)
    found = []
    for stack in stacks:
        blocking = broken & {name for service in changed for name in stack.dependencies.get(service, ())}
        # a stack that waits for a broken service comes after all waves of the others
        delay = [()] * longest if blocking else []
        found.append(_postponed(replace(stack, waves=(*delay, *stack.waves)), broken - blocking, 2 * longest, waits))
    return found


def _postponed(stack: Stack, late: Collection[str], index: int, keeps_them: bool = True) -> Stack:
    """Return the stack with its `late` services in a last wave, which has this index."""
    waves = [tuple(name for name in wave if name not in late) for wave in stack.waves]
    padding = [()] * (index - len(waves))
    last = tuple(name for wave in stack.waves for name in wave if name in late and keeps_them)
    return replace(stack, waves=(*waves, *padding, last))


def as_one_release(runs: Sequence[tuple[str, Json]], stacks: Sequence[Stack], plan: Mapping[str, Any]) -> list[tuple[str, Json]]:
    """Return the runs of modules so that the waves of each stack share one record."""
    joined = [(module, dict(options)) for module, options in runs]
    waves = [options for module, options in joined if module == "services"]
    changed = changed_services(plan)
    if plan.get("awaited"):
        for wave in waves:
            wave["_changed_earlier"] = sorted(written_services(plan))
    stack_of = {service["name"]: stack.name for stack in stacks for service in stack.services}
    stack_of.update({service["name"]: service["stack"] for service in plan.get("pruned") or ()})
    for number, wave in enumerate(waves[:-1], 1):
        later = [service["name"] for other in waves[number:] for service in other["services"]]
        wave["_continued"] = sorted({stack_of[name] for name in changed.intersection(later)})
        # `rollback_all` can still roll these back, so the last wave verifies them
        if rolls_back_all(wave["services"]):
            wave["_keep_unproved"] = True
            waves[-1].setdefault("_proved", []).extend(service["name"] for service in wave["services"])
    return joined


def with_replaced_secret(stacks: Sequence[Stack], secrets_plan: Mapping[str, Any]) -> list[Stack]:
    """Return the stacks in which the plan gives a secret a new content."""
    created = {step["item"] for step in secrets_plan.get("steps", ()) if step["action"] == "create"}
    replaced = set()
    for secret in secrets_plan.get("results", {}).get("secrets", ()):
        # only the first object has the name of its secret
        if secret["object"] != secret["name"] and f"secret {secret['object']}" in created:
            replaced.add(secret["name"])
    return [stack for stack in stacks if any(secret["name"] in replaced for secret in stack.secrets)]


def continues(stack: Stack, failed: Collection[str], periodic: Collection[str]) -> bool:
    """Return whether a stack with a replaced secret goes forward after these services have failed.

    The old content can be a password that no longer works. So `rollback_all` ignores a job that no service waits for.
    """
    if not rolls_back_all(stack.services):
        return True
    for service in stack.services:
        name = service["name"]
        is_job = service.get("mode") in JOBS or name in periodic
        if name in failed and (not is_job or name in _awaited(stack)):
            return False
    return True


def independent(stack: Stack, failed: Collection[str]) -> set[str]:
    """Return the services of a stack that wait for none of the failed ones, also not through others."""
    blocked = set(failed)
    names = [name for wave in stack.waves for name in wave]
    # a service comes in a later wave than those that it waits for
    for name in names:
        if blocked.intersection(stack.dependencies.get(name, ())):
            blocked.add(name)
    return set(names) - blocked


def rolls_back_all(services: Sequence[Mapping[str, Any]]) -> bool:
    return any(service.get("on_failure") == ROLLBACK_ALL for service in services)


def _awaited(stack: Stack) -> set[str]:
    return {name for dependencies in stack.dependencies.values() for name in dependencies}
