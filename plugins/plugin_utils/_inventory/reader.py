# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the value of one variable along its spec: evaluates templates, restores what YAML has changed, and expands short forms."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

import datetime
import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from ansible.errors import AnsibleError
from ansible.module_utils.common.validation import check_type_dict
from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.private import hide
from ...module_utils._services.secrets.model import Family, check_size
from ...module_utils._services.spec.file_mode import FILE_MODE
from .._runtime.ansible_internals import origin
from . import entry_rules, short_forms
from .names import OTHER_CHOICES, meant_option
from .source import WORDS, Sources, located, where
from .templates import UNKNOWN, Templates, explain, is_template

type Spec = Mapping[str, Any]
"""One option, as in the argument spec of a module."""
MAX_DEPTH = 50
MAX_VALUES = 1_000_000
"""Aliases can refer to aliases, so that a short file contains billions of values."""
MAX_TEXT = 4 * 2**20
MAX_MESSAGES = 100
AMOUNTS = ("cpus", "memory", "swap", "size", "sysctls")
"""Options that are text for Ansible, but numbers for Docker. 1_024 and 0.50 mean what YAML makes of them."""
KEYS = ("_key", "password", "_token", "content_base64")
"""The ends of the names of options that users read from files. The `content` of a secret stays as it is."""
INVALID: Any = object()
ANY: Spec = {"type": "raw"}
TEXT: Spec = {"type": "str"}
LISTS = (list, tuple, set)
NESTED = (*LISTS, dict)
NUMBERS = (int, float, datetime.date)
_NAME = re.compile(r"[\w./-]{1,200}")
_PAIRS = re.compile(r"\{|\w+=")


class TooLarge(Exception):
    """The value is above a limit, and none of it is used."""


class At(NamedTuple):
    """A value with its key in the value around it. `final` is true for what a template has returned."""

    value: Any
    key: Any
    outer: At | None = None
    final: bool = False
    depth: int = 0

    def __str__(self) -> str:
        if self.outer is None:
            return str(self.key)
        if not isinstance(self.outer.value, dict):
            return f"{self.outer}[{self.key}]" if isinstance(self.outer.value, LISTS) else str(self.outer)
        # a comma or a missing space makes a key of a password's text
        hidden = not _NAME.fullmatch(str(self.key)) or (self.value is None and {"content", "password"} & self.outer.value.keys())
        return f"{self.outer}.{'(hidden)' if hidden else self.key}"

    def where(self) -> str:
        """Return the file and the line."""
        return where(self.value) if self.outer is None else where({self.key: self.value}, self.key) or self.outer.where()


class Written(NamedTuple):
    """Where the `name` of an entry is written. `file` is empty if Ansible does not know it."""

    file: str
    is_from_template: bool


class Reader:
    """Each method returns plain data, or INVALID after it has added a problem. `family` is for a list of secrets or configs.

    With `only`, it reads only the entries of a list that have one of these names.
    """

    def __init__(self, template: Callable[[Any], Any], family: Family | None, only: Collection[str] | None = None) -> None:
        self._only = only
        self.problems: list[str] = []
        self.entries: dict[str, Written] = {}
        self._sources = Sources()
        self._templates = Templates(template, self._sources)
        self._family = family
        self._count = 0

    def variable(self, name: str, raw: Any, spec: Spec) -> Any:
        """Return the value of a variable. None if nothing is valid."""
        found = None
        try:
            _check_limits(_size(raw, 0, {}), 0)
            for at in self._evaluated(At(raw, name)):
                found = self._read(at, spec, name)
                if at.value is None and name.startswith("swarm_") and spec.get("type") in ("list", "dict"):
                    self._problem(at, f"this variable is empty. Remove it, or set it to {'[]' if spec['type'] == 'list' else '{}'}.")
        except TooLarge as error:
            self.problems = [located(where(raw), f"{name}: {error}")]
        return None if found is INVALID or (self.problems and not found) else found

    def _problem(self, at: At, text: str, place: str = "") -> Any:
        # a placeholder can have any type, but the name of its option must be right
        is_placeholder = isinstance(at.value, str) and UNKNOWN in at.value
        if place or not is_placeholder:
            _add(self.problems, at, text, place)
        return INVALID

    def _evaluated(self, at: At) -> list[At]:
        """Return the value after its template, or nothing for `omit`."""
        self._count += 1
        _check_limits(self._count, at.depth)
        if at.final:
            if isinstance(at.value, str) and origin(at.value):
                return [at._replace(value=self._restored(at, at.value, ""))]
            return [at]
        if not is_template(at.value):
            return [at]
        try:
            found = self._templates.evaluate(at.value)
        except AnsibleError as error:
            return [at._replace(value=self._problem(at, explain(error), where(error.obj)))]
        values = [self._restored(at, value, at.value) if isinstance(value, str) else value for value in found]
        return [at._replace(value=value, final=True) for value in values]

    def _restored(self, at: At, text: str, raw: Any) -> str:
        text, unsure = self._templates.restored(text, raw)
        if unsure:
            self._problem(at, f"YAML has not read the variable {unsure} as text, so its value can differ. Put that value in quotes.")
        return text

    def _inner(self, at: At) -> Iterator[At]:
        """Yield the entries of a list or a mapping."""
        pairs = at.value.items() if isinstance(at.value, dict) else enumerate(at.value)
        for key, value in pairs:
            yield from self._evaluated(At(value, key, at, at.final, at.depth + 1))

    def _read(self, at: At, spec: Spec, option: str) -> Any:
        kind, value = spec.get("type", "str"), at.value
        if value is None or value is INVALID:
            return value
        try:
            if self._family:
                check_size(self._family, "", {option: value})
        except SwarmError as error:
            return self._problem(at, str(error).partition(": ")[2])
        if (isinstance(value, (str, bytes)) and len(value) > MAX_TEXT) or (isinstance(value, int) and value.bit_length() > 4096):
            return self._problem(at, f"the value is too large. The limit is {MAX_TEXT >> 20} MiB for a text, and 1000 digits for a number.")
        if kind == "list":
            return self._list(at, spec, option)
        if kind == "dict":
            return self._dict(at, spec, option)
        if (kind == "raw" and option != "mode") or (kind == "json" and isinstance(value, NESTED)):
            return self._data(at)
        if isinstance(value, NESTED):
            return self._problem(at, f"must be a single value, not {_kind(value)}.")
        return self._mode(at) if kind == "raw" else self._single(at, spec, option)

    def _data(self, at: At) -> Any:
        """Return a value without a spec, such as the settings of the daemon."""
        if not isinstance(at.value, NESTED):
            return _plain(at.value)
        found = {}
        for entry in self._inner(at):
            value = self._read(entry, ANY, "")
            if value is not INVALID:
                found[_plain(entry.key)] = value
        return found if isinstance(at.value, dict) else list(found.values())

    def _single(self, at: At, spec: Spec, option: str) -> Any:
        kind, value = spec.get("type", "str"), at.value
        if kind == "bool":
            with suppress(TypeError):
                return boolean(value)
            return self._problem(at, f"{_shown(value)} is not valid. Use true or false.")
        if kind in ("int", "float"):
            return self._number(at, kind)
        text = str(_plain(value) if option in AMOUNTS else self._text(at))
        # the lookup `file` keeps the byte order mark of an editor
        text = text.removeprefix("\ufeff") if option.endswith(KEYS) else text
        if spec.get("choices") and text not in map(str, spec["choices"]):
            choices = ", ".join(filter(None, map(str, spec["choices"])))
            return self._problem(at, f"{_shown(text)} is not valid. Use one of {choices}.{OTHER_CHOICES.get(option, '')}")
        if kind == "path" and "\0" in text:
            return self._problem(at, "a path cannot have a null character. Put a path with backslashes in single quotes.")
        if isinstance(value, bool) and text == str(value):
            return self._problem(at, entry_rules.BOOLEAN)
        return text

    def _number(self, at: At, kind: str) -> Any:
        value = at.value
        if isinstance(value, int):
            typed = self._sources.number(value) or ""
            # YAML reads 010 as octal, and 1:30 with the base 60
            if re.match(r"0\d|.*:", typed):
                value = typed
        with suppress(TypeError, ValueError, OverflowError):
            if kind == "float":
                return float(value)
            if float(value).is_integer() and not isinstance(value, bool):
                return int(value if isinstance(value, int) or str(value).isdigit() else float(value))
        return self._problem(at, f"{_shown(value)} is not valid. Use {'a number' if kind == 'float' else 'a whole number'}.")

    def _text(self, at: At) -> Any:
        """Return what the user typed. true and false stay booleans, and an integer without a known text stays an integer."""
        value = at.value
        if isinstance(value, bool):
            typed = self._sources.boolean(value, at.outer.value, at.key) if at.outer else None
            self._restored(at, str(value), typed)
            return typed if str(typed).lower() in WORDS else value
        if not isinstance(value, NUMBERS):
            return _plain(value)
        typed = self._sources.number(value)
        if typed is None and not isinstance(value, int):
            kind = "a number, so that 1.10 becomes 1.1" if isinstance(value, float) else "a date"
            self._problem(at, f"Ansible has read this value as {kind}. Put it in quotes, or add `| string` to its template.")
        return _plain(value) if typed is None or (isinstance(value, int) and typed == str(value)) else typed

    def _mode(self, at: At) -> Any:
        """Return the mode of a file. A decimal number is its bits, unless it is a usual mode without the leading 0."""
        if not isinstance(at.value, int) or isinstance(at.value, bool):
            return _plain(at.value)
        if (self._sources.number(at.value) or "").startswith("0"):
            return f"{at.value:04o}"
        with suppress(ValueError):
            return int(FILE_MODE.parse(at.value))
        if not re.fullmatch("[0-7]{3,4}", str(at.value)):
            return self._problem(at, f"{_shown(at.value)} is not valid. Use a file mode in quotes, such as '0440'.")
        return f"{at.value:04d}"

    def _list(self, at: At, spec: Spec, option: str) -> Any:
        element = {"type": spec.get("elements", "raw"), "options": spec.get("options"), "choices": spec.get("choices")}
        expand = short_forms.entries(option, spec["options"]) if spec.get("options") else None
        if isinstance(at.value, dict) or (not isinstance(at.value, LISTS) and element["type"] == "dict" and not expand):
            return self._problem(at, f"must be a list, not {_kind(at.value)}.{_ini_hint(at.value)}")
        entries: Iterable[At]
        if isinstance(at.value, LISTS):
            entries = self._inner(at)
        elif expand:
            entries = [at]
        else:
            entries = self._words(at, option)
        if not at.outer and self._only is not None:
            entries = filter(self._is_selected, entries)
        found = []
        for entry in entries:
            if entry.value is None:
                self._problem(entry, "this entry is empty.")
            elif expand and isinstance(entry.value, (str, *NUMBERS)) and not _PAIRS.match(str(entry.value)):
                long_forms = self._short(entry, expand, str(self._text(entry)))
                found += [self._read(At(long_form, 0, entry, True), element, option) for long_form in long_forms]
            else:
                found.append(self._read(entry, element, option))
                self._note_entry(entry, found[-1])
        return [value for value in found if value is not INVALID]

    def _note_entry(self, at: At, value: Any) -> None:
        """Keep the place of an entry of the variable itself. The filter `combine` gives a mapping the origin of its defaults."""
        if at.depth != 1 or not isinstance(value, dict) or not isinstance(value.get("name"), str):
            return
        keys = at.value if isinstance(at.value, dict) else ()
        found = origin(next((key for key in keys if key == "name"), at.value))
        self.entries[value["name"]] = Written((found and found.path) or "", at.final)

    def _is_selected(self, entry: At) -> bool:
        """Return whether the run selects an entry. A folder has a path in place of a name."""
        given = (entry.value.get("name") or entry.value.get("path")) if isinstance(entry.value, dict) else None
        names = self._evaluated(At(given, "name", entry, entry.final))
        return any(posixpath.normpath(str(self._text(name))) in (self._only or ()) for name in names if name.value not in (None, INVALID))

    def _words(self, at: At, option: str) -> list[At]:
        """Return the entries of a list that is one string."""
        typed = self._text(at)
        if isinstance(typed, bool):
            return [At(typed, 0, at, True)]
        text = str(typed)
        split = short_forms.WORDS.get(option, lambda whole: whole.split(","))
        return [At(word, 0, at, True) for word in self._short(at, split, text)]

    def _short(self, at: At, expand: Callable[[str], Any], text: str) -> Any:
        try:
            return expand(text)
        except (SwarmError, ValueError) as error:
            self._problem(at, re.sub(r"(?<=\S{60})\S+", "", str(error)))
            return ()

    def _dict(self, at: At, spec: Spec, option: str) -> Any:
        if isinstance(at.value, str) and at.outer:
            # as Ansible reads the options of modules: "a=1 b=2", or JSON
            with suppress(TypeError, RecursionError):
                at = at._replace(value=check_type_dict(at.value), final=True)
        if short_forms.is_pairs(option) and not spec.get("options"):
            return self._pairs(at, option)
        if not isinstance(at.value, dict):
            if _ini_hint(at.value):
                return self._problem(at, f"must be a mapping of options, not a single value.{_ini_hint(at.value)}")
            names = list(spec.get("options") or ())
            example = next((name for name in names if spec["options"][name].get("required")), names[0] if names else "NAME")
            return self._problem(at, f"must be a mapping of options, not {_kind(at.value)}. Write {{{example}: ...}}.")
        if not spec.get("options"):
            return self._data(at)
        entry = entry_rules.without_status(at.value, spec["options"])
        return self._options(at._replace(value=entry), spec["options"])

    def _pairs(self, at: At, option: str) -> Any:
        """Return a mapping of names to texts."""
        if not isinstance(at.value, NESTED):
            return self._problem(at, "must be a mapping, or a list of NAME=value.")
        found = {}
        for entry in self._inner(at):
            if isinstance(entry.value, NESTED):
                fix = "Put it in quotes." if isinstance(at.value, dict) else "Write NAME=value, in quotes."
                self._problem(entry, f"must be a single value, not {_kind(entry.value)}. {fix}")
            elif self._read(entry, ANY, "") is INVALID:
                continue
            elif isinstance(at.value, dict):
                found[self._key(entry.key, at)] = _plain(entry.value) if _is_parsed(option, entry) else self._text(entry)
            else:
                text = "" if entry.value is None else str(self._text(entry))
                found.update(self._short(entry, lambda text: [short_forms.pair(option, text)], text))
        return found

    def _key(self, key: Any, at: At) -> str:
        typed = self._sources.boolean_key(key, at.value) if isinstance(key, bool) else None
        return typed or str(self._text(At(key, key, at)))

    def _options(self, at: At, options: Mapping[str, Spec]) -> Any:
        found, subnet, reported = {}, {}, set()
        of_subnet = (options.get("subnets") or {}).get("options") or ()
        for entry in self._inner(at):
            name = str(entry.key)
            # only the collection sets its private options
            if name in options and not name.startswith("_"):
                found[name] = self._read(entry, options[name], name)
            elif name in short_forms.SUBNET and of_subnet:
                subnet[name] = self._read(entry, TEXT, name)
            elif len(self.problems) <= MAX_MESSAGES:
                meant, fix = meant_option(name[:100], options)
                reported.add(meant)
                self._problem(entry, f"unknown option. {fix}", where(entry.key))
        if subnet and (found.get("subnets") is not None or not subnet.get("subnet")):
            self._problem(at, f"{', '.join(subnet)} describes the only subnet. Set it together with subnet, and without subnets.")
        elif subnet and INVALID not in subnet.values():
            found["subnets"] = [subnet]
        if problem := entry_rules.ignored_driver_option(found, options):
            self._problem(at, problem)
        missing = [name for name, spec in options.items() if spec.get("required") and found.get(name) in (None, INVALID)]
        for name in missing:
            if found.get(name) is None and name not in reported:
                self._problem(at, f"the option {name} is missing.")
        return INVALID if missing else {name: value for name, value in found.items() if value not in (None, INVALID)}


def _check_limits(values: int, depth: int) -> None:
    if values > MAX_VALUES:
        raise TooLarge(f"this variable has more than {MAX_VALUES} values, with aliases expanded. Remove nested aliases.")
    if depth > MAX_DEPTH:
        raise TooLarge(f"this variable is nested more than {MAX_DEPTH} levels deep. Check its indentation and its aliases.")


def _size(value: Any, depth: int, known: dict[int, int]) -> int:
    """Return the number of values, and visit each alias once. A wrong type would hide them from the reader, but not from other code."""
    if not isinstance(value, NESTED):
        return 1
    if id(value) not in known:
        _check_limits(0, depth)
        known[id(value)] = 1 + sum(_size(inner, depth + 1, known) for inner in (value.values() if isinstance(value, dict) else value))
    return known[id(value)]


def _is_parsed(option: str, at: At) -> bool:
    """Return whether Docker reads an entry as a number or a boolean. Its own drivers take "false", and refuse "no"."""
    of_driver = option.endswith(("_opts", "options")) and str(at.key).startswith(("com.docker.", "compress"))
    return option in AMOUNTS or (of_driver and isinstance(at.value, bool))


def _add(messages: list[str], at: At, text: str, place: str = "") -> None:
    if len(messages) < MAX_MESSAGES:
        messages.append(located(place or at.where(), f"{at}: {text}"))
    elif len(messages) == MAX_MESSAGES:
        messages.append(located(at.where(), f"{at}: more messages follow. Correct the first {MAX_MESSAGES}, and run again."))


def _plain(value: Any) -> Any:
    """Return a single value without Ansible's tags, so that Ansible never takes it for a template again."""
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, (int, float)):
        return int(value) if isinstance(value, int) else float(value)
    return value.decode(errors="surrogateescape") if isinstance(value, bytes) else str(value)


def _shown(value: Any) -> str:
    return repr(hide(str(value)[:1000])[:60])


def _ini_hint(value: Any) -> str:
    """Return the fix for JSON that has stayed text in an INI file, whose values have a line but no column."""
    found = origin(value)
    if found and found.line and not found.column and str(value).startswith(("[", "{")):
        return " An INI file needs the syntax of Python, with True and False. Or move the variable to group_vars."
    return ""


def _kind(value: Any) -> str:
    """Return what a value is. The value itself can be a secret."""
    if isinstance(value, LISTS):
        return "a list"
    return "a mapping" if isinstance(value, dict) else "a single value"
