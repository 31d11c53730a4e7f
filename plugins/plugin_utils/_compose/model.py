# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of Compose files after parsing, the place of a value in them, and the messages about such places.

Source of the rules in this folder: the Compose specification (github.com/compose-spec/compose-spec). Where it leaves a question open, the
answer is that of `docker compose` (github.com/compose-spec/compose-go) or `docker stack` (github.com/docker/cli).
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from ...module_utils._base.core.errors import InvalidOptions, SwarmError
from .inserted import Inserted
from .limits import EXPANDED, MAX_DOCUMENTS, MAX_MESSAGES, MAX_TEXT, MAX_VALUES, MIB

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
    warnings: tuple[Message, ...] = ()
    source_fixes: Mapping[str, str] = field(default_factory=dict)
    """The fix for each source of a bind mount that the user has probably not meant."""

    def message(self, path: str, text: str) -> Message:
        """Return a message about the option at a path, which any of the files can have."""
        return Message(f"stack {self.name}: {path}: {text}", path=path)


@dataclass(frozen=True)
class Content:
    """The content of a secret or config. `vault_text` is its file as it is stored, if that is encrypted."""

    data: bytes = field(repr=False)
    vault_text: bytes = b""


@dataclass(frozen=True)
class Message:
    """The `text` follows the `file`. It is about the option at a `path` ("services.web.ports[0]"), a `line`, or an unset `variable`."""

    text: str
    file: str = ""
    path: str = ""
    line: int = 0
    variable: str = ""

    def __str__(self) -> str:
        adds_line = self.line and not self.text.startswith(f"line {self.line} ")
        return ": ".join(filter(None, [self.file, f"line {self.line}" if adds_line else "", self.text]))


class InvalidFile(SwarmError):
    """A Compose file, or a file that it uses, is not valid. Each argument is a Message."""

    def __str__(self) -> str:
        return "\n".join(map(str, self.args))


def messages_of(error: SwarmError) -> Iterator[Message]:
    """Yield a message for each line of an error."""
    for each in error.errors if isinstance(error, InvalidOptions) else [error]:
        for message in each.args if isinstance(each, InvalidFile) else [Message(str(each))]:
            first, *others = message.text.splitlines()
            yield from (replace(message, text=first), *map(Message, others))


class OverLimit(Exception):
    """Ends the load with its messages. It is no SwarmError, since those are collected while the work continues."""


@dataclass
class Tally:
    """What the files of a project have used of the limits, and the messages about them. `unset` has the warnings about variables."""

    warnings: list[Message] = field(default_factory=list)
    unset: list[Message] = field(default_factory=list)
    mistakes: list[Message] = field(default_factory=list)
    values: int = 0
    characters: int = 0
    documents: int = 0
    inserted_names: set[str] = field(default_factory=set, repr=False)
    """The names after dollar signs that Jinja has put into a template. Each can be the rest of a password."""
    inserted: dict[str, list[Inserted]] = field(default_factory=dict, repr=False)
    """The values with special characters that Jinja has put into each template."""
    absent: set[str] = field(default_factory=set, repr=False)
    """The unset variables that the Compose files use, also those with a default."""
    encrypted: set[str] = field(default_factory=set)
    """The files that are in the vault."""

    def count(self, where: Place, values: int = 0, characters: int = 0, documents: int = 0) -> None:
        """Add to the totals. Raises OverLimit if the project is then too large."""
        self.values += values
        self.characters += characters
        self.documents += documents
        if self.values > MAX_VALUES:
            raise OverLimit(where.message(f"the stack has more than {MAX_VALUES} values, {EXPANDED}"))
        if self.characters > MAX_TEXT:
            raise OverLimit(where.message(f"the stack has more than {MAX_TEXT // MIB} MiB of text, {EXPANDED}"))
        if self.documents > MAX_DOCUMENTS:
            raise OverLimit(where.message(f"the stack has more than {MAX_DOCUMENTS} Compose files and YAML documents. Split the stack."))

    def count_copy(self, where: Place, value: Any) -> None:
        """Count a value that is used once more, with all values in it."""
        self.count(where, 1, len(value) if isinstance(value, str) else 0)
        if isinstance(value, dict):
            self.count(where, characters=sum(map(len, value)))
        if isinstance(value, (dict, list)):
            children = value.values() if isinstance(value, dict) else value
            for child in children:
                self.count_copy(where, child)

    def mistake(self, message: Message) -> None:
        """Record a mistake. Raises OverLimit with the first mistakes if there are too many."""
        if len(self.mistakes) == MAX_MESSAGES:
            raise OverLimit(*self.mistakes, Message(f"The files have more than these {MAX_MESSAGES} mistakes. Correct these first."))
        self.mistakes.append(message)

    def warn(self, message: Message, unset: bool = False) -> None:
        """Add a warning, once."""
        if len(self.warnings) >= MAX_MESSAGES:
            message = Message(f"The Compose files have more warnings than the first {MAX_MESSAGES}. Correct these first.")
            unset = False
        if message not in self.warnings:
            self.warnings.append(message)
            self.unset += [message] if unset else []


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
    line: int = 0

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

    def at(self, line: int) -> Place:
        """Return the place of a line of this file."""
        return replace(self, line=line)

    def message(self, text: str, variable: str = "") -> Message:
        """Return a message about this place. `text` says what is wrong, and how to fix it. A short form of the inventory has no file."""
        path = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in self.path).removeprefix(".")
        return Message(f"{path}: {text}", self.file, path) if path and self.file else Message(text, self.file, "", self.line, variable)

    def error(self, text: str) -> InvalidFile:
        """Return the error for the value at this place."""
        self.tally.mistake(self.message(text))
        return InvalidFile(self.message(text))

    def warn(self, text: str) -> None:
        """Add a warning about the value at this place, once."""
        self.tally.warn(self.message(text))


def object_name(project: Project, section: str, name: str) -> str:
    """Return the name of a network, volume, config or secret in the swarm: `shop_NAME`, unless the file sets another one."""
    options = getattr(project, section).get(name) or {}
    return str(options.get("name") or f"{project.name}_{name}")


def defined_volume(mount: Mapping[str, Any]) -> bool:
    """Return whether the source of a mount is a volume under `volumes`. A group of cluster volumes (`group:NAME`) is not defined there."""
    source = str(mount.get("source") or "")
    return mount["type"] in ("volume", "cluster") and source != "" and not source.startswith("group:")


def references(section: str, service: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the networks, volumes, configs or secrets that a service uses, with the option that refers to them.

    The number of an entry is not known here, since entries with the same target are merged.
    """
    if section == "networks":
        yield from ((f"networks.{name}", name) for name in service.get("networks", ()))
        return
    yield from ((section, entry["source"]) for entry in service.get(section, ()) if section != "volumes" or defined_volume(entry))
    if section == "configs" and "config" in service.get("credential_spec", {}):
        yield "credential_spec.config", service["credential_spec"]["config"]


def used_names(project: Project, section: str) -> set[str]:
    """Return the networks, volumes, configs or secrets that the services of a project use."""
    return {name for service in project.services.values() for _option, name in references(section, service)}
