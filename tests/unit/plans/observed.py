# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the `observed.yml` of a golden case, which names objects that `objects/*.yml` describe.

    /info: manager
    /services: [web, {from: agent, ServiceStatus.RunningTasks: 2}]

The names in `/services` are those of `objects/services.yml`, and so on. `from` copies an object and replaces some of its values,
in a case as well as in `objects/*.yml`.
"""

import copy
import functools
from pathlib import Path
from typing import Any

import yaml

OBJECTS = Path(__file__).parent / "objects"


def read_observed(folder: Path) -> dict[str, Any]:
    """The answers of the Engine by path, and the state of the host."""
    observed = yaml.safe_load((folder / "observed.yml").read_text())
    return {path: expand(value, objects(path)) for path, value in observed.items()}


@functools.cache
def objects(path: str) -> dict[str, Any]:
    """The named objects for a path such as /networks. Values without a file in `objects/`, such as `answering`, have no names."""
    file = OBJECTS / f"{path.strip('/').split('/')[0]}.yml"
    named: dict[str, Any] = yaml.safe_load(file.read_text()) if file.exists() else {}
    return named


def expand(value: Any, named: dict[str, Any]) -> Any:
    """Replace each name, and each `from`, with the complete object."""
    if isinstance(value, list):
        return [expand(each, named) for each in value]
    if isinstance(value, str) and named:
        return expand(named[value], named)
    if not isinstance(value, dict) or "from" not in value:
        return copy.deepcopy(value)
    changed = expand(value["from"], named)
    for place, new in value.items():
        if place != "from":
            *parents, key = place.split(".")
            functools.reduce(dict.__getitem__, parents, changed)[key] = copy.deepcopy(new)
    return changed
