# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables that a deploy took from its environment, or from an optional env file. A later run without them would lose their values."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

from ..._base.core.image_name import ImageName
from ..._base.core.plan import Problem
from ..._base.core.table import Document, Json, read
from ..planner.fingerprints import differing, places, release_options
from ..spec.model import SERVICE
from .history import Deploy

Places = Mapping[str, Sequence[str]]
"""The options of a service that each variable has set, such as "image" and "env.TAG"."""
OF_DOTENV = ".env:"
"""Before the name of a variable from `.env`. Git often ignores that file, so another clone lacks it."""
OPTIONAL_FILE = "file "
"""With its path, all else that an optional env file sets counts as one variable."""


def after_deploy(recorded: Mapping[str, Places], deploys: Mapping[str, Deploy]) -> dict[str, Places]:
    """Return the places by service. A run can have only a part of the services of its stack."""
    found = {name: own for name, own in recorded.items() if name not in deploys}
    for deploy in deploys.values():
        found.update(deploy.of_shell)
    return found


def changing_places(entry: Document, current: Document, planned: Document, new_contents: Mapping[str, Collection[str]]) -> set[str]:
    """Return the places that a run changes. `new_contents` has the secrets and configs that it replaces."""
    changing = set(differing(_values(entry, current), _values(entry, planned)))
    for kind in ("secrets", "configs"):
        if any(file["source"] in new_contents.get(kind, ()) for file in entry[kind] or ()):
            changing.add(kind)
    # the planner refuses a variable that is passed through and loses its value
    return changing.difference(f"env.{name}" for name, value in (entry["env"] or {}).items() if value is None)


def _values(entry: Document, spec: Document) -> Json:
    options = read(SERVICE, {"Spec": spec})
    values = places(release_options(spec))
    values.update({option: options[option] for option in ("replicas", "placement.constraints")})
    # a new build of the same tag is not the work of a variable
    if not ImageName.parse(entry["image"]).digest:
        values["image"] = ImageName.parse(values["image"]).name
    return values


def lost_values(service: str, recorded: Places, unset: Sequence[str], changing: set[str]) -> Iterator[Problem]:
    """Yield a problem for each variable that the run lacks, if it changes a value that the variable has set."""
    for variable in unset:
        lost = changing.intersection(recorded.get(variable, ()))
        if variable.startswith(OF_DOTENV):
            name = variable.removeprefix(OF_DOTENV)
            cause = f"the file .env is missing. The last deploy took {name} from it"
            fix = f"Copy this file into the project, or set {name}. To deploy without its values, create it empty for one run"
        elif variable.startswith(OPTIONAL_FILE):
            cause = f"the {variable} is missing. The last deploy had it"
            fix = "Copy this file into the project. To deploy without its values, create it empty for one run"
        else:
            cause = f"the variable {variable} is not set. The last deploy had it in its environment"
            fix = f"Set {variable} in the environment, or in `env` of the stack. If it is not secret, also add it to `keep_env`"
        if lost:
            yield Problem(f"service {service}", f"its {', '.join(sorted(lost))} would change, because {cause}", fix)
