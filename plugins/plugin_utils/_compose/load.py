# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entry point: it parses the text of Compose files with PyYAML, which Ansible installs on the controller. All other files are pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Callable

from ...module_utils._core.errors import MissingLibrary, SwarmError
from .document import PLAIN
from .merge_files import Texts
from .model import Project
from .project import build_project

try:
    import yaml
except ImportError:
    HAS_YAML = False
else:
    HAS_YAML = True

    # with libyaml, large files load ten times as fast
    _SAFE: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)

    class _Loader(_SAFE):
        """Marks the scalars without quotes. `document.py` resolves them, because PyYAML and Docker do so in different ways."""

    _Loader.yaml_implicit_resolvers = {None: [(PLAIN, re.compile(""))]}


def load_project(
    files: Sequence[str],
    read: Callable[[str], str],
    environment: Mapping[str, str],
    profiles: Sequence[str] = (),
    name: str = "",
    warnings: list[str] | None = None,
) -> Project:
    """The project of one or more Compose files; later files override earlier ones.

    Relative paths in `files` begin at the folder of the first file, as with Docker's CLI, those in an included or extended file at its own
    folder. `read` returns the text of a file by its path, or raises OSError. `environment` has the variables for the files; the file
    `.env` beside the first file has default values. `name` replaces the name in the files. Raises SwarmError with a line for each mistake.
    `warnings` gets the warnings, also if the files have mistakes.
    """
    if not files:
        raise SwarmError("The list of Compose files is empty. Add a file.")
    return build_project(Texts(read, _parse), files, environment, profiles, name, [] if warnings is None else warnings)


def _parse(text: str) -> Iterator[Any]:
    """The root nodes of all YAML documents. Raises ValueError, without the text of the file: it can contain secrets."""
    if not HAS_YAML:
        raise MissingLibrary("PyYAML", "python3-yaml")
    try:
        yield from yaml.compose_all(text, _Loader)
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        # the name of an unknown alias can be a password that begins with an asterisk
        problem = re.sub(" '.*'$", "", getattr(error, "problem", None) or "the file has a character that is not allowed")
        raise ValueError(f"line {mark.line + 1}: {problem}" if mark else problem) from None
