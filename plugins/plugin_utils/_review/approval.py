# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares a plan with the one that was reviewed, both as JSON."""

import json
from collections import Counter
from collections.abc import Mapping
from typing import Any, NamedTuple

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.formats import readable
from ...module_utils._base.core.table import Json
from .._plan.combined import SitePlan, places_text

TEXTS = ("role", "action", "description", "impact")


class Key(NamedTuple):
    """What a reviewer has read of a change."""

    role: str
    action: str
    description: str
    impact: str
    where: tuple[str, ...]

    def __str__(self) -> str:
        impact = f" ({self.impact})" if self.impact else ""
        return f"{self.description}{impact}, on {places_text(self.where, 0)}"


def parse_plan(text: str | bytes, where: str) -> Json:
    """Return a plan of this or of an earlier version. Raises SwarmError."""
    try:
        document = json.loads(text)
    except ValueError, RecursionError:
        document = None
    plan = readable("plan", document, where) if isinstance(document, dict) else {}
    if not (isinstance(plan.get("changes"), list) and all(map(_is_change, plan["changes"])) and _are_texts(plan.get("unplanned", []))):
        raise SwarmError(f"{where}: the file is not a plan of site. Use the JSON that `site --check -e site_plan_path=FILE` writes.")
    if plan.get("problems"):
        raise SwarmError(f"{where}: this plan has problems, so it cannot be applied. Fix them, and review a new plan.")
    return plan


def _are_texts(value: Any) -> bool:
    return isinstance(value, list) and all(isinstance(text, str) for text in value)


def _is_change(value: Any) -> bool:
    if not isinstance(value, dict):
        return False
    texts = [value.get(name, "") for name in (*TEXTS, "digest")]
    return _are_texts(value.get("where")) and _are_texts(value.get("options", [])) and _are_texts(texts)


def compare_plans(approved: Json, plan: SitePlan) -> list[str]:
    """Return the differences, one for each line. Their order does not count, since Docker lists its objects in any order."""
    shown = plan.shown()
    old, new = _digests(approved), _digests(shown)
    old_options, new_options = _options(approved), _options(shown)
    hidden = {_key({**vars(change), "role": change.role}) for change in plan.changes if change.hidden}
    found = [f"only in the approved plan: {key}" for key in old if key not in new]
    # each job of a pipeline can have its own token, and the plan has tested it
    renewals = {_key({**vars(change), "role": change.role}) for change in plan.changes if change.only_credentials}
    found += [f"only in the new plan: {key}" for key in new if key not in old and key not in renewals]
    for key in (key for key in new if key in old):
        if key in hidden and (old[key][""] or new[key][""]):
            found.append(f"with hidden values, and a plan has no digest of them: {key}")
        elif old[key] != new[key]:
            found.append(f"with other values{', which can be hidden ones' if key in hidden else ''}: {key}")
        if old_options[key] != new_options[key]:
            before = _options_text(old_options[key] - new_options[key])
            after = _options_text(new_options[key] - old_options[key])
            found.append(f"approved with {before}, but planned with {after}: {key}")
    missing = set(approved.get("unplanned", ()))
    found += [f"{host} has a plan only in the new one" for host in sorted(missing.difference(plan.unplanned))]
    found += [f"{host} is unreachable or has failed, so it has no plan" for host in plan.unplanned if host not in missing]
    return found


def _options_text(options: set[str]) -> str:
    return ", ".join(sorted(options)) or "the default options"


def _options(plan: Json) -> dict[Key, set[str]]:
    found: dict[Key, set[str]] = {}
    for change in plan["changes"]:
        found.setdefault(_key(change), set()).update(change.get("options", ()))
    return found


def _key(change: Mapping[str, Any]) -> Key:
    return Key(**{name: change.get(name, "") for name in TEXTS}, where=tuple(sorted(change["where"])))


def _digests(plan: Json) -> dict[Key, Counter[str]]:
    """Count the digests of each change. Waits for tasks are left out: they change nothing, and their text differs every second."""
    found: dict[Key, Counter[str]] = {}
    for change in plan["changes"]:
        if change.get("action") != "wait" or change.get("call"):
            found.setdefault(_key(change), Counter())[change.get("digest", "")] += 1
    return found
