# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role services for secrets and configs."""

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.objects import CONTENTS
from ..corrections import with_corrections
from ..earlier_roles import recorded, with_planned
from ..entries import absent, names, present
from ..registry_logins import registry_logins
from .options import USERS


def _created(run: Run, kind: str) -> Json | None:
    """Return the options that create secrets or configs before the services change. These switch to them with their other changes."""
    own, kept = run.own, present(run.own.value(f"services_{kind}"))
    users = [service for service in own.services_list if service.get("state") == "absent" or set(USERS[kind]) & set(service)]
    if not kept or _has_nothing_to_do(run.locked_plans.get(kind, {})):
        return None
    later = sorted([*names(users), *_services_of_stacks(run)])
    options = {kind: kept, "services_updated_later": later, **own.options("services", "wait_timeout"), **registry_logins(run)}
    return with_corrections(run, options)


def _has_nothing_to_do(plan: Json) -> bool:
    return bool(plan) and not plan["steps"] and not plan["pending"]


def _services_of_stacks(run: Run) -> list[str]:
    """Return the services that the run deploys from Compose files. A second update would overwrite their previous spec."""
    if not run.applies("stacks"):
        return []
    return [service["name"] for service in run.own.stack_services]


def _old(run: Run, kind: str) -> Json | None:
    """Return the options that remove old objects which no rollback may use. In check mode, the services still use them."""
    results = run.locked_plans.get(kind, {}).get("results") or run.result(CONTENTS[kind])
    found = results.get(kind, ())
    old: list[Json] = [{"name": content["name"], "state": "present"} for content in found if "old_objects" in content]
    if not old or run.check_mode:
        return None
    at_once = {entry["name"] for entry in run.own.value(f"services_{kind}") if entry.get("keep_previous") is False}
    for entry in old:
        if entry["name"] in at_once:
            entry["keep_previous"] = False
    stacks = _services_of_stacks(run)
    later = {"services_updated_later": stacks} if stacks and at_once.isdisjoint(names(old)) else {}
    return {kind: old, **later, **run.own.options("services", "wait_timeout")}


def _absent(run: Run, kind: str) -> Json | None:
    """Return the options that remove secrets or configs after the services changed."""
    own, removed = run.own, absent(run.own.value(f"services_{kind}"))
    earlier = {"services_updated_earlier": names(own.services_list)}
    if not removed:
        return None
    return {kind: removed, **earlier, **own.options("services", "wait_timeout")}


@module_task(after=lambda run, result: recorded(run, "secrets", result), on_manager=True, variables=("services_secrets",))
def create_secrets(run: Run) -> Json | None:
    """Return the secrets that the services will use."""
    return with_planned(run, "secrets", _created(run, "secrets"))


@module_task(on_manager=True)
def remove_old_secrets(run: Run) -> Json | None:
    """Return the secrets that have old objects."""
    return _old(run, "secrets")


@module_task(on_manager=True)
def remove_secrets(run: Run) -> Json | None:
    """Return the secrets with `state: absent`."""
    return with_planned(run, "secrets", _absent(run, "secrets"))


@module_task(after=lambda run, result: recorded(run, "configs", result), on_manager=True, variables=("services_configs",))
def create_configs(run: Run) -> Json | None:
    """Return the configs that the services will use."""
    return with_planned(run, "configs", _created(run, "configs"))


@module_task(on_manager=True)
def remove_old_configs(run: Run) -> Json | None:
    """Return the configs that have old objects."""
    return _old(run, "configs")


@module_task(on_manager=True)
def remove_configs(run: Run) -> Json | None:
    """Return the configs with `state: absent`."""
    return with_planned(run, "configs", _absent(run, "configs"))
