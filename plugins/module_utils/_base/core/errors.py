# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exceptions of this collection, and the places of messages. Only `reconcile.py` and `apply_module.py` call `fail_json`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace

from .private import hide_at
from .wording import as_yaml


def sentence(text: str, capital: bool = True) -> str:
    """Add a final period, and a capital letter unless the text begins with an option's name or a place."""
    first = text.split(" ", 1)[0]
    if capital and first.isalpha() and not place_of(text):
        text = text[0].upper() + text[1:]
    return text if text.endswith((".", "!", "?")) else f"{text}."


OBJECTS = ("attachments", "backups", "configs", "containers", "networks", "nodes", "secrets", "services", "stacks", "volumes")
"""The lists whose entries can go by their names."""


class Naming:
    """How this process words an entry: "services[0] (web)", or `by_name` "service web" for a user who has not written that list."""

    by_name = False


@dataclass(frozen=True)
class EntryPlace:
    """An entry of the list `option`, and the `path` of one of its options, such as ".mounts[1].source"."""

    option: str
    index: int
    name: str = ""
    path: str = ""
    is_by_name: bool = False

    @property
    def keys(self) -> list[str]:
        """The names in the path before its first list: a short form can give that list other positions."""
        return self.path.partition("[")[0].split(".")[1:]

    def __str__(self) -> str:
        if self.is_by_name:
            return f"{self.option.removesuffix('s')} {self.name}{self.path}"
        name = f" ({self.name})" if self.name else ""
        return f"{self.option}[{self.index}]{name}{self.path}"


class Placed(str):
    """A text that begins with its `place`. Formatting it gives a plain text, so extend it with `at` and `about`."""

    place: EntryPlace

    def __reduce__(self) -> tuple[object, ...]:
        # Ansible pickles results, and stores only plain texts
        return str, (str(self),)


def place_of(text: object) -> EntryPlace | None:
    """Return the entry that a message is about, if any."""
    return text.place if isinstance(text, Placed) else None


def placed(place: EntryPlace | None, text: str) -> str:
    """Return a text with this place."""
    if place is None:
        return text
    found = Placed(text)
    found.place = place
    return found


def entry_at(option: str, index: int, name: str = "") -> str:
    """Return the `where` of an entry: "networks[3] (backend)"."""
    place = EntryPlace(option, index, name, is_by_name=Naming.by_name and option in OBJECTS and bool(name))
    return placed(place, str(place))


def at(where: str, key: str | int) -> str:
    """Return the `where` of an option, or of a position in it: "networks[3] (backend).subnets[0]"."""
    place = place_of(where)
    step = f"[{key}]" if isinstance(key, int) else f".{key}"
    return placed(place and replace(place, path=place.path + step), where + step)


def about(where: str, text: str) -> str:
    """Return the message "WHERE: text"."""
    return placed(place_of(where), f"{where}: {text}")


class SwarmError(Exception):
    """An error for the user; the text is the whole message."""

    def lines(self) -> list[str]:
        """Return the lines of the message. Unlike `str()`, this keeps their places."""
        lines = str(self).splitlines()
        return [placed(place_of(self.args[0]), lines[0]), *lines[1:]] if lines else []


class InvalidEntry(SwarmError):
    """An error with the message "WHERE: text"."""

    def __init__(self, where: str, text: str) -> None:
        super().__init__(about(where, text))


class InvalidOption(InvalidEntry):
    """The value of an option is not valid, whatever the state of the hosts.

    `item` is the option as the user wrote it ("networks[3] (backend).subnets"), `expected` a valid value in words, `found` the value.
    """

    def __init__(self, item: str, expected: str, found: object, fix: str = "") -> None:
        text = f"{as_yaml(hide_at(item, found))} is not valid. Use {expected}."
        super().__init__(item, f"{text} {sentence(fix)}" if fix else text)


class InvalidOptions(SwarmError):
    """Several options are not valid; the message has one line for each."""

    def __init__(self, errors: Sequence[SwarmError]) -> None:
        super().__init__("\n".join(str(error) for error in errors))
        self.errors = tuple(errors)

    def lines(self) -> list[str]:
        """Return the lines of all errors."""
        return [line for error in self.errors for line in error.lines()]


class OptionErrors:
    """Collects the errors of several options, so that one run reports all of them."""

    def __init__(self) -> None:
        self._errors: list[SwarmError] = []

    @contextmanager
    def collect(self) -> Iterator[None]:
        """Keep an error that is raised inside, and continue after the block."""
        try:
            yield
        except InvalidOptions as several:
            self._errors += several.errors
        except SwarmError as error:
            self._errors.append(error)

    def check(self) -> None:
        """Raise the error if there was one, and InvalidOptions if there were several."""
        if len(self._errors) == 1:
            raise self._errors[0]
        if self._errors:
            raise InvalidOptions(self._errors)


class NotReady(SwarmError):
    """A wait reached its deadline, or the swarm did not reach the requested state."""


class Interrupted(SwarmError):
    """The module ended before its work was complete: Ansible has ended, or a signal stopped the module."""


class EngineError(SwarmError):
    """The Engine answered with an error; `status` is its HTTP status."""

    def __init__(self, call: str, status: int, message: str) -> None:
        super().__init__(f"Docker refused {call}: {message} (HTTP {status})")
        self.call = call
        self.status = status
        self.message = message


class OutOfSequence(EngineError):
    """Another client changed the object between the read and the update. Read and plan again.

    Either `Version.Index` has changed, or an object with the same name exists now (such as the ingress network that a new swarm
    creates), or a published port is not free yet.
    """


class NoLeader(EngineError):
    """The swarm had no leader for this request, as for some seconds after a manager is lost. The change may have been applied.

    Read and plan again: the managers elect a new leader as long as a majority of them is reachable.
    """


class EngineUnreachable(SwarmError):
    """No Engine answers on this host."""


class NoControl(SwarmError):
    """This host cannot manage the swarm now: it is not a manager, it is locked, or it reaches no leader."""


class MissingLibrary(SwarmError):
    """The host does not have a Python library that the module needs, or it does not work. `library` is its name on PyPI."""

    def __init__(self, library: str, package: str, message: str = "") -> None:
        super().__init__(
            message
            or f"The Python library {library} is not installed on this host. Install the package {package}, "
            f"or run `pip install {library}` for the Python interpreter that Ansible uses on the host."
        )
        self.library = library


class CommandFailed(SwarmError):
    """A program on the host failed, or a file could not be read or written."""
