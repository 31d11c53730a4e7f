# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays of the command line, as their files have them."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible import context

from .ansible_internals import COLLECTION
from .output import PLAYBOOKS


def command_plays(loader: Any) -> list[Any]:
    """Return the plays. Each of our playbooks counts as one import."""
    plays = []
    for argument in context.CLIARGS.get("args") or ():
        path = Path(argument).resolve()
        if not path.is_file():
            plays.append({"import_playbook": argument})
        elif path.parent == PLAYBOOKS:
            plays.append({"import_playbook": COLLECTION + path.stem})
        else:
            plays += loader.load_from_file(str(path), cache="none")
    return plays


def our_playbook(play: Mapping[str, Any]) -> str:
    """Return which of our playbooks a play imports, "" if none."""
    name = str(play.get("import_playbook") or play.get("ansible.builtin.import_playbook") or "")
    return name.removeprefix(COLLECTION) if name.startswith(COLLECTION) else ""


def has_own_plays(loader: Any) -> bool:
    """Return whether the run has anything but our playbooks."""
    return not all(map(our_playbook, command_plays(loader)))


def runs_alone(loader: Any) -> bool:
    """Return whether one of our playbooks is the whole run, so that the command line is meant for it."""
    plays = command_plays(loader)
    return len(plays) == 1 and bool(our_playbook(plays[0]))
