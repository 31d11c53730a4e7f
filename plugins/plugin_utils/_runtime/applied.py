# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps that a playbook has applied so far, for its last lines after a failure."""

from collections.abc import Mapping
from typing import Any

from .known_secrets import censored_message
from .output import remember, take

APPLIED = "applied"
SHOWN = 20
WITHOUT_CHANGE = ("wait", "check")


def note_applied(result: Mapping[str, Any]) -> None:
    """Keep the steps in the result of a module. One that has failed returns only those that it has applied."""
    steps = [step for step in result.get("steps", ()) if step["action"] not in WITHOUT_CHANGE]
    if steps:
        remember(APPLIED, [censored_message(step["description"]) for step in steps])


def take_applied() -> list[str]:
    """Return the lines about the applied steps, and forget them. Of many, the last ones are shown."""
    steps = list(dict.fromkeys(take(APPLIED)))
    if not steps:
        return []
    hidden = [f"  {len(steps) - SHOWN} earlier steps of the plan above"] if len(steps) > SHOWN else []
    return ["It has applied:", *hidden, *(f"  {step}" for step in steps[-SHOWN:])]
