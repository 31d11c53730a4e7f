# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A digest for each step of a plan, with which a later run can tell that it would write the same values, also the hidden ones.

Plans are posted in merge requests, and a salt would not stop their readers from trying passwords. So a digest is an HMAC, and its key
never leaves the host: the join token for managers, which all managers share, and on other hosts the machine ID (machine-id(5)).
"""

from __future__ import annotations

import hmac
import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._base.core.errors import EngineError
from .._base.core.plan import Call, Plan, Step
from .._base.core.private import hide
from .._base.core.work import Reconciliation
from .._services.registries.logins import LABEL as LOGIN_LABEL
from .._services.registries.logins import NewCredentials
from .._services.secrets.model import DIGEST_LABEL
from .._services.spec.schedule import RUN_LABEL

MACHINE_ID = Path("/etc/machine-id")
MACHINE_ID_LENGTH = 32
SALTED = (DIGEST_LABEL, LOGIN_LABEL, RUN_LABEL)
"""These labels change between two plans: they get a new salt, or note the last run of a job."""
CONTENTS = ("Data", "SigningCAKey")
"""The keys in the body of a call whose values no diff shows."""
Changed = Mapping[str, tuple[Any, Any]]
"""The objects that a plan changes, each before and after."""


def step_digests(module: str, options: Mapping[str, Any], work: Reconciliation[Any], plan: Plan[Any], engine: Any) -> list[dict[str, Any]]:
    """Return the `digest` of each step, which is empty on a host without a key, and whether the step writes `hidden` values."""
    if not plan.steps:
        return []
    key, before, after = _read_key(engine), work.show(plan.before), work.show(plan.after)
    changed = {name: (before.get(name), after.get(name)) for name in {**before, **after} if before.get(name) != after.get(name)}
    named = {name for step in plan.steps for name in _names(step)}
    shared = {name: change for name, change in changed.items() if name not in named}
    # neither the calls nor the diffs have these values
    registries = options.get("registries") or ()
    unshown: Mapping[str, Any] = {"registries": [_without_password(entry) for entry in registries]}
    if module == "daemon_config":
        # only the run with --check has this one, and its plan must approve the real run
        role = {name: value for name, value in options.get("_role", {}).items() if name != "_users_can_follow"}
        unshown = {**options, "_role": role}
    # a step of a secret names its object, and not its entry. So all entries can be shared
    shared_text, hides_shared = _text(shared), _hides(shared)
    found = []
    for step in plan.steps:
        own = {name: changed[name] for name in _names(step) if name in changed}
        call = [step.call.method, step.call.path, _unsalted(step.call.body)] if isinstance(step.call, Call) else []
        objects = _text({**shared, **own}) if own else shared_text
        values = [*map(_text, ("meshwork.swarm plan", module, step.item, call)), objects, _text(unshown)]
        hidden = (
            hides_shared or _hides(own) or _has_content(call) or bool(options.get("registries")) or _text(hide(unshown)) != _text(unshown)
        )
        digests = {"digest": _digest(key, values), "hidden": hidden}
        if registries:
            digests["only_credentials"] = isinstance(step.call, NewCredentials) and not step.impact
        found.append(digests)
    return found


def _digest(key: bytes, values: list[str]) -> str:
    """Return the digest of a list, whose values are given as JSON."""
    return hmac.new(key, f"[{', '.join(values)}]".encode(), "sha256").hexdigest() if key else ""


def _without_password(registry: Mapping[str, Any]) -> dict[str, Any]:
    """Return a registry without its password, since each job of a pipeline can have its own token."""
    return {name: value for name, value in registry.items() if name not in ("password", "identity_token")}


def _read_key(engine: Any) -> bytes:
    try:
        if (engine.get("/info").get("Swarm") or {}).get("ControlAvailable"):
            return str(engine.get("/swarm")["JoinTokens"]["Manager"]).encode()
    except EngineError:
        # the steps of the host can be the fix for a manager without a majority
        pass
    try:
        found = MACHINE_ID.read_bytes().strip()
    except OSError:
        return b""
    return found if len(found) == MACHINE_ID_LENGTH else b""


def _names(step: Step) -> tuple[str, ...]:
    """Return the names that the object of a step can have in a diff."""
    return step.item, step.name, step.item.partition(" ")[2]


def _text(value: Any) -> str:
    return json.dumps(value, sort_keys=True, default=lambda other: dict(other) if isinstance(other, Mapping) else str(other))


def _unsalted(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {name: _unsalted(inner) for name, inner in value.items() if name not in SALTED}
    return value


def _has_content(value: Any) -> bool:
    if isinstance(value, Mapping):
        return any(value.get(name) for name in CONTENTS) or any(map(_has_content, value.values()))
    return isinstance(value, list) and any(map(_has_content, value))


def _hides(objects: Changed) -> bool:
    """Return whether the diff has a placeholder for one of the new values."""
    new = []
    for before, after in objects.values():
        if isinstance(after, Mapping):
            new.append({name: value for name, value in after.items() if value != (before or {}).get(name)})
        else:
            new.append(after)
    return _text(hide(new)) != _text(new)
