# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of Compose files after parsing, and the place of a value in them.

Source of the rules in this folder: the Compose specification (github.com/compose-spec/compose-spec). Where it leaves a question open, the
answer is that of `docker compose` (github.com/compose-spec/compose-go) or `docker stack` (github.com/docker/cli).
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from .limits import Tally

NOT_TEXT = re.compile("[\0\ud800-\udfff]")
"""Characters that no environment variable can have. Surrogates stand for bytes that are not UTF-8."""
SUFFIX = ".j2"
"""Compose files and env files with this ending are Jinja templates."""
TEMPLATE, DECRYPT = "x-template", "x-decrypt"
"""Our options for the file of a secret or config. Docker ignores them."""
Json = dict[str, Any]
Section = Mapping[str, Mapping[str, Any]]
"""The services, networks, volumes, configs or secrets of a project, by name."""


@dataclass(frozen=True)
class Project:
    """The services of one or more Compose files, and what they use, in the long syntax of the specification.

    Options that are not set are missing. All values have one form, however they were written:

    - `environment`, `labels`, `sysctls`, `driver_opts` and the like are mappings of names to strings. A variable of `environment` without a
      value is None. `env_file` and `label_file` are already merged into `environment` and `labels`.
    - `ports` has one entry for each container port, with `target` (integer), `protocol` and `mode`, and `published` (string) if it is set.
      `volumes`, `tmpfs`, `configs`, `secrets` and `devices` are lists of mappings.
    - `networks` and `depends_on` are mappings by name. A service without networks is on the network `default`. `extra_hosts` is a mapping
      of names to lists of addresses, `ulimits` one of names to `soft` and `hard`.
    - `command` and `entrypoint` are lists, or None for those of the image. `healthcheck.test` is a list that begins with CMD, CMD-SHELL
      or NONE.
    - Durations, sizes and numbers of processors are strings ("1m30s", "50M", "0.5"). Other numbers are numbers, and `mode` of a file is
      the number of its permission bits.
    - Paths on this controller and sources of bind mounts are absolute.
    - An external object has `external: true` and its `name`. Other objects have a `name` only if the file sets one.
    - A config or secret that is not external has its `content`, or the path of its `file`.

    Options that begin with `x-` are missing, except for ours. So are services of inactive profiles, and the objects that only they use.
    """

    name: str
    services: Section = field(repr=False)
    networks: Section = field(repr=False)
    volumes: Section = field(repr=False)
    configs: Section = field(repr=False)
    secrets: Section = field(repr=False)
    warnings: tuple[str, ...] = ()
    source_fixes: Mapping[str, str] = field(default_factory=dict)
    """The fix for each source of a bind mount that the user has probably not meant."""


@dataclass(frozen=True)
class Content:
    """The content of a secret or config. `vault_text` is its file as it is stored, if that is encrypted."""

    data: bytes = field(repr=False)
    vault_text: bytes = b""


class InvalidFile(SwarmError):
    """A Compose file, or a file that it uses, is not valid. The message begins with the file and the option."""

    def __init__(self, place: object, text: str) -> None:
        super().__init__(f"{place}: {text}")


@dataclass
class Place:
    """The place of a value: its file, and its path in the file ("services.web.ports[0]").

    Relative paths in the file begin at `folder`, and `~` is `home`. All places of a project share the tally.
    """

    file: str
    folder: str
    home: str
    tally: Tally = field(default_factory=Tally, repr=False)
    path: tuple[str | int, ...] = ()

    @property
    def warnings(self) -> list[str]:
        """Return the warnings of the project."""
        return self.tally.warnings

    def option(self, name: str) -> Place:
        """Return the place of an option in this mapping."""
        return Place(self.file, self.folder, self.home, self.tally, (*self.path, name))

    def entry(self, index: int) -> Place:
        """Return the place of an entry in this list."""
        return Place(self.file, self.folder, self.home, self.tally, (*self.path, index))

    def absolute(self, path: str) -> str:
        """Return the absolute path of a path in this file. Windows paths and URLs stay as they are."""
        if re.match("~[^/]", path):
            self.warn("Docker replaces ~ with your own home folder, also before the name of a user. Use an absolute path.")
        if path.startswith("~"):
            path = self.home + path[1:]
        if re.match(r"/|[A-Za-z]:[\\/]|\\\\|[a-z-]+://", path):
            return path
        return posixpath.normpath(posixpath.join(self.folder, path))

    def error(self, text: str) -> InvalidFile:
        """Return the error for the value at this place. `text` says what is wrong, and how to fix it."""
        error = InvalidFile(self, text)
        self.tally.mistake(str(error))
        return error

    def warn(self, text: str) -> None:
        """Add a warning about the value at this place, once."""
        self.tally.warn(f"{self}: {text}")

    def unset(self, variable: str) -> None:
        """Add a warning about a variable without a value. Such a variable can be the cause of another mistake."""
        fix = f"Set it, or use ${{{variable}:-default}}."
        self.tally.warn(f"{self}: the variable {variable} is not set, and an empty string replaces it. {fix}", unset=True)

    def __str__(self) -> str:
        path = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in self.path).removeprefix(".")
        return f"{self.file}: {path}" if path else self.file
