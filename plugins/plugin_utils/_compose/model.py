# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of Compose files after parsing, the place of a value in them, and the messages about such places.

Source of the rules in this folder: the Compose specification (github.com/compose-spec/compose-spec). Where it leaves a question open, the
answer is that of `docker compose` (github.com/compose-spec/compose-go) or `docker stack` (github.com/docker/cli).
"""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=used-before-assignment

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from ...module_utils._base.core.errors import InvalidOptions, SwarmError
from .inserted import Inserted
from .limits import EXPANDED, MAX_DOCUMENTS, MAX_MESSAGES, MAX_TEXT, MAX_VALUES, MIB

NOT_TEXT = re.compile("[\0\x1a\ufeff\ud800-\udfff]")
"""Characters of other encodings, and what joined files keep of them. Surrogates stand for bytes that are not UTF-8."""
SUFFIX = ".j2"
"""Compose files and env files with this ending are Jinja templates."""
TEMPLATE, DECRYPT = "x-template", "x-decrypt"
"""Our options for the file of a secret or config. Docker ignores them."""
type Json = dict[str, Any]
type OptionPath = tuple[str | int, ...]
type Section = Mapping[str, Mapping[str, Any]]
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
    doubts: tuple[Message, ...] = ()
    """What is valid, but probably not meant. The project has the values that Docker would take."""
    inactive: tuple[str, ...] = ()
    """The services that no active profile has."""
    variables: Mapping[str, str | None] = field(default_factory=dict, repr=False, compare=False)
    """The variables that the files use, with their values."""
    optional_files: Mapping[str, bool] = field(default_factory=dict, repr=False, compare=False)
    """Whether each env file that may be missing exists, by its path from the first Compose file."""

    def message(self, path: str, text: str, accepted_by: str = "") -> Message:
        """Return a message about the option at a path, which any of the files can have."""
        return Message(f"stack {self.name}: {path}: {text}", path=path, accepted_by=accepted_by)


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
    accepted_by: str = ""
    """The entry of the stack's `ignore` with which this is no problem."""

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


class Doubt(NamedTuple):
    """A message with the file and the path of the option that has its value. Only the whole project shows whether that is in use."""

    message: Message
    file: str = ""
    path: OptionPath = ()


class OverLimit(Exception):
    """Ends the load with its messages. It is no SwarmError, since those are collected while the work continues."""


@dataclass
class Tally:
    """What the files of a project have used of the limits, and the messages about them."""

    doubts: dict[Doubt, None] = field(default_factory=dict)
    """An ordered set."""
    extended: set[str] = field(default_factory=set)
    """The services that others extend."""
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

    def doubt(self, message: Message, where: Place | None = None) -> None:
        """Record a value that is valid, but probably not meant."""
        self.doubts[Doubt(message, where.file, where.path) if where else Doubt(message)] = None

    @property
    def unset(self) -> list[Message]:
        """The messages about variables without a value, which can be the cause of any mistake."""
        return summarized(doubt.message for doubt in self.doubts if not doubt.message.accepted_by)


def summarized(messages: Iterable[Message]) -> list[Message]:
    """Return the first messages, with a single one for all unset variables."""
    unique = list(dict.fromkeys(messages))
    others = [message for message in unique if not message.variable][:MAX_MESSAGES]
    unset = [message for message in unique if message.variable]
    if not unset:
        return others
    names = list(dict.fromkeys(message.variable for message in unset))[:MAX_MESSAGES]
    subject = f"the variable {names[0]} is" if len(names) == 1 else f"the variables {', '.join(names)} are"
    empty = ", ".join(f'{name}: ""' for name in names)
    fix = f"Set each in `env` of the stack, in the environment or in .env. For empty values, write `env: {{{empty}}}`."
    return [replace(unset[0], text=f"{subject} not set. {fix} For a dollar sign, write $$."), *others]


@dataclass
class Place:
    """The place of a value: its file, and its path in the file ("services.web.ports[0]").

    Relative paths in the file begin at `folder`, and `~` is `home`. All places of a project share the tally.
    """

    file: str
    folder: str
    home: str
    tally: Tally = field(default_factory=Tally, repr=False)
    path: OptionPath = ()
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
            self.doubt("Docker replaces ~ with your own home folder, also before the name of a user. Use an absolute path.")
        if path.startswith("~"):
            path = self.home + path[1:]
        if re.match(r"/|[A-Za-z]:[\\/]|\\\\|[a-z-]+://", path):
            return path
        return posixpath.normpath(posixpath.join(self.folder, path))

    def at(self, line: int) -> Place:
        """Return the place of a line of this file."""
        return replace(self, line=line)

    def message(self, text: str) -> Message:
        """Return a message about this place. `text` says what is wrong, and how to fix it. A short form of the inventory has no file."""
        path = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in self.path).removeprefix(".")
        return Message(f"{path}: {text}", self.file, path) if path and self.file else Message(text, self.file, "", self.line)

    def error(self, text: str) -> InvalidFile:
        """Return the error for the value at this place."""
        self.tally.mistake(self.message(text))
        return InvalidFile(self.message(text))

    def doubt(self, text: str) -> None:
        """Record that Docker ignores the value at this place, or reads it as something else. The stack can accept its option or file."""
        name = ".".join(map(str, self.path[:3])) or posixpath.basename(self.file)
        self.tally.doubt(replace(self.message(text), accepted_by=name), self)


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
