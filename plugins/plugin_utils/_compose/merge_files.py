# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Several Compose files as one mapping: later files override earlier ones, `extends` and `include` add services of other files."""

import errno
import posixpath
from collections import ChainMap
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._runtime.known_secrets import learn, learn_definitions
from .document import YamlDocument, YamlNode, read_document, within, without
from .env_file import parse_env_file, parse_raw_file, parse_short_file
from .limits import MAX_LEVELS
from .lost_values import check_env_file
from .model import Doubt, Json, OverLimit, Place, Tally
from .schema import COMPOSE, OBJECTS, SERVICE

type Extended = dict[tuple[str, str, str], tuple[Json, int]]
"""Services after `extends` with their number of levels, by folder, file and name."""


class Texts:
    """The files of a project. Each is read and parsed only once, and counts for the limits each time that it is used.

    `read` returns the text of a file, or raises OSError. `parse` returns the root nodes of the YAML documents in a text.
    """

    def __init__(self, read: Callable[[str], str], parse: Callable[[str, Place], list[YamlNode]]) -> None:
        self._read = read
        self._parse = parse
        self._texts: dict[str, str] = {}
        self._nodes: dict[str, list[YamlNode]] = {}
        self.optional: dict[str, bool] = {}
        """The files that may be missing, and whether each one exists."""

    def text(self, path: str, place: Place, required: bool = True) -> str:
        """Return the text of a file that `place` refers to. It is empty if the file is not required, and is missing or a folder."""
        if "://" in path:
            raise place.error(f"{path} is not on this controller. Download the file, and use its path.")
        if path not in self._texts:
            try:
                self._texts[path] = self._read(path)
            except OSError as error:
                if isinstance(error, (FileNotFoundError, IsADirectoryError, NotADirectoryError)) and not required:
                    return ""
                fix = "Save the file as UTF-8" if error.errno == errno.EILSEQ else "Check its path"
                raise place.error(f"the file {path} cannot be read: {error.strerror or error}. {fix}.") from None
            place.tally.count(place, characters=len(self._texts[path]))
        return self._texts[path]

    def optional_text(self, path: str, place: Place) -> str:
        """Return the text of a file that may be missing."""
        text = self.text(path, place, required=False)
        self.optional[path] = path in self._texts
        return text

    def nodes(self, there: Place, place: Place) -> list[YamlNode]:
        """Return the root nodes of the Compose file `there`, which `place` refers to."""
        if there.file in self._nodes:
            place.tally.count(place, sum(node.size for node in self._nodes[there.file]), documents=len(self._nodes[there.file]))
        else:
            self._nodes[there.file] = self._parse(self.text(there.file, place), there)
        return self._nodes[there.file]


@dataclass(frozen=True)
class Files:
    """The files of a folder, and the variables for them.

    `chain` has the files that include these files, and `defaults` the variables that their `include` has added.
    """

    texts: Texts
    folder: str
    variables: Mapping[str, str]
    tally: Tally
    chain: tuple[str, ...] = ()
    defaults: tuple[frozenset[tuple[str, str]], ...] = ()
    known: dict[tuple[Any, ...], Any] = field(default_factory=dict)
    """What was included or extended before. Without it, files that include the same files would take exponential time."""

    def place(self, file: str) -> Place:
        """Return the place of a whole file."""
        return Place(file, self.folder, self.variables.get("HOME") or posixpath.expanduser("~"), self.tally)

    def load(self, files: Sequence[str], place: Place | None = None) -> Json:
        """Return the merged content of the files, in the long syntax, with the values of the variables that they pass on."""
        merged: Json = {}
        for file in files:
            for document in self._documents(file, place or self.place(file)):
                # a file that includes this one overrides it
                if not self.chain:
                    self.tally.doubts = {doubt: None for doubt in self.tally.doubts if not _overrides(document, doubt)}
                later = self._complete(document)
                _remove(merged, document)
                both = [name for name in later["services"] if name in merged.get("services", ())]
                for name in both:
                    merged["services"][name] = self._below_env_files(merged["services"][name], later["services"][name], document, name)
                mounting = [name for name in both if merged["services"][name].get("volumes")]
                _add(merged, later, document.place)
                # Docker's CLI sorts the volumes of a service that an earlier file defines, too
                for name in mounting:
                    service = merged["services"][name]
                    merged["services"][name] = {**service, "volumes": sorted(service["volumes"], key=lambda mount: mount["target"])}
        values = {"services": self._with_environment, "configs": self._with_content, "secrets": self._with_content}
        return {
            section: {name: values.get(section, dict)(options) for name, options in objects.items()} for section, objects in merged.items()
        }

    def _with_environment(self, service: Json) -> Json:
        """Return the service, with the values of the variables that it passes on to its containers."""
        passed = {name: self.variables.get(name) for name, value in service.get("environment", {}).items() if value is None}
        self.tally.count(self.place(self.folder), characters=sum(len(value or "") for value in passed.values()))
        self.tally.absent.update(name for name, value in passed.items() if value is None)
        if not passed:
            return service
        environment = {**service["environment"], **passed}
        return {**service, "environment": environment}

    def _with_content(self, options: Json) -> Json:
        """Return the config or secret, with the value of the variable that has its content."""
        if "content" in options or options.get("environment") not in self.variables:
            return options
        kept = {name: value for name, value in options.items() if name != "environment"}
        return {**kept, "content": self.variables[options["environment"]]}

    def _below_env_files(self, earlier: Json, later: Json, document: YamlDocument, name: str) -> Json:
        """Return the earlier service without the variables that the env files of a later file set.

        `docker stack deploy` reads the env files of each Compose file before it merges them. It knows only their short syntax.
        """
        if not earlier.get("environment"):
            return earlier
        place = document.place.option("services").option(name).option("env_file")
        found = self.read_env_files([{**entry, "required": False} for entry in later.get("env_file", ()) if entry.get("short")], {}, place)
        names = [variable for variable in found if variable in earlier["environment"] and variable not in later.get("environment", ())]
        return {**earlier, "environment": without(earlier["environment"], dict.fromkeys(names, True))}

    def read_env_files(self, entries: Sequence[Json], environment: Mapping[str, str], place: Place) -> dict[str, str]:
        """Return the variables in the env files that `place` refers to.

        Their values can use those of the `environment` of a service, too.
        """
        found: dict[str, str] = {}
        variables: Mapping[str, str] = ChainMap[str, Any](self.variables, environment)  # type: ignore[arg-type]
        for entry in entries:
            if entry.get("required", True) or entry.get("short"):
                text = self.texts.text(entry["path"], place, entry.get("required", True))
            else:
                text = self.texts.optional_text(entry["path"], place)
            there = self.place(entry["path"])
            self.tally.count(there, text.count("\n") + text.count("$") + 1, len(text))
            earlier = set(found.items()) if there.file in self.tally.encrypted else None
            if entry.get("format") == "raw":
                found.update(parse_raw_file(text, self.variables, there))
            elif entry.get("short"):
                parse_short_file(text, self.variables, found, there)
            else:
                parse_env_file(text, variables, found, there)
            check_env_file(found.values(), there)
            if earlier is not None:
                learn(value for _name, value in found.items() - earlier)
        return found

    def _documents(self, file: str, place: Place) -> list[YamlDocument]:
        """Return the documents of a file that `place` refers to, in the long syntax, with `include` and `extends`."""
        there = self.place(file)
        documents = [read_document(node, there, self.variables) for node in self.texts.nodes(there, place)]
        parsed = [
            replace(document, values=COMPOSE.parse(document.values, document.place))
            for document in documents
            if document.values is not None
        ]
        if file in self.tally.encrypted:
            for document in parsed:
                services = document.values.get("services", {}).values()
                learn_definitions([*services, *(service.get("deploy") for service in services)])
        return parsed

    def _complete(self, document: YamlDocument) -> Json:
        """Return the content of a document with the services that it includes and extends."""
        values: Json = {}
        entries = enumerate(document.values.get("include", ()))
        # an earlier entry overrides a later one
        for index, entry in reversed([*entries]):
            place = document.place.option("include").entry(index)
            _add(values, self._include(entry, place), place)
        _remove(values, document)
        _add(values, document.values, document.place)
        whole = replace(document, values=values)
        done: Extended = {}
        return {**values, "services": {name: self._extend(name, whole, (), done)[0] for name in values.get("services", ())}}

    def _include(self, entry: Json, place: Place) -> Json:
        """Return the content of other files, with their own folder and default values for variables."""
        chain = (*self.chain, place.file)
        for file in entry["path"]:
            if file in chain:
                raise place.error(f"{file} includes itself. Remove one of the entries: {' > '.join((*chain, file))}.")
            self.texts.text(file, place)
        if len(chain) > MAX_LEVELS:
            raise place.error(f"`include` is nested more than {MAX_LEVELS} levels deep. Include the files from an earlier level.")
        folder = entry.get("project_directory", posixpath.dirname(entry["path"][0]))
        env_files = [{"path": file, "required": "env_file" in entry} for file in entry.get("env_file", [f"{folder}/.env"])]
        added = {name: value for name, value in self.read_env_files(env_files, {}, place).items() if name not in self.variables}
        inner = replace(self, folder=folder, chain=chain)
        if added:
            variables = ChainMap[str, Any](added, self.variables)  # type: ignore[arg-type]
            inner = replace(inner, variables=variables, defaults=(*self.defaults, frozenset(added.items())))
        key = (tuple(entry["path"]), folder, inner.defaults)
        if key not in self.known:
            self.known[key] = inner.load(entry["path"], place)
        return dict(self.known[key])

    def _extend(self, name: str, document: YamlDocument, chain: tuple[tuple[str, str], ...], done: Extended) -> tuple[Json, int]:
        """Return a service, merged with the service that it extends, and its number of levels."""
        service = document.values["services"][name]
        key = (document.place.folder, document.place.file, name)
        if "extends" not in service or key in done:
            return done.get(key, (service, 0))
        place = document.place.option("services").option(name).option("extends")
        base, file = service["extends"]["service"], service["extends"].get("file", document.place.file)
        chain = (*chain, (document.place.file, name))
        self.tally.extended.add(base)
        if (file, base) in chain:
            raise place.error(f"service {base} extends itself. Remove one of the `extends`.")
        source = document if file == document.place.file else self._other_file(file, place)
        found = source.values.get("services", {})
        if base not in found:
            raise place.error(f"service {base} does not exist in {file}. Use one of {', '.join(sorted(found)) or 'another file'}.")
        extended, levels = self._extend(base, source, chain, done) if len(chain) <= MAX_LEVELS else ({}, MAX_LEVELS)
        if levels == MAX_LEVELS:
            fix = "Extend a service of an earlier level."
            raise OverLimit(place.message(f"`extends` is nested more than {MAX_LEVELS} levels deep. {fix}"))
        self.tally.count_copy(place, extended)
        extended = without(extended, within(document.replaced, "services", name))
        done[key] = SERVICE.merge(extended, without(service, {"extends": True})), levels + 1
        return done[key]

    def _other_file(self, file: str, place: Place) -> YamlDocument:
        """Return a file with a service that another file extends. Its relative paths begin at its own folder."""
        key = (file, self.defaults)
        if key not in self.known:
            there = replace(self, folder=posixpath.dirname(file))
            merged: Json = {}
            replaced: Json = {}
            for document in there._documents(file, place):
                _remove(merged, document)
                _add(merged, document.values, document.place)
                replaced = document.replaced or replaced
            self.known[key] = YamlDocument(there.place(file), merged, replaced)
        found: YamlDocument = self.known[key]
        return found


def _overrides(document: YamlDocument, doubt: Doubt) -> bool:
    """Return whether a document replaces the value of an earlier file that a doubt is about."""
    if doubt.path[:1] == ("services",) and not document.place.tally.extended.isdisjoint(doubt.path[1:2]):
        # another service has copied the value
        return False
    values = document.values
    for step in doubt.path:
        values = values.get(step) if isinstance(values, dict) else None
    is_replaced = isinstance(values, str) or within(document.replaced, *map(str, doubt.path)) is True
    return is_replaced and doubt.file != document.place.file


def _remove(merged: Json, document: YamlDocument) -> None:
    """Remove what a later document replaces."""
    for section, objects in merged.items():
        replaced = within(document.replaced, section)
        names = list(objects if replaced is True else replaced)
        for name in names:
            if within(replaced, name) is True:
                objects.pop(name, None)
            elif name in objects:
                document.place.tally.count_copy(document.place, objects[name])
                objects[name] = without(objects[name], replaced[name])


def _add(merged: Json, later: Json, place: Place) -> None:
    """Merge the objects of a later file. It replaces the objects in `merged`, and does not change them: other files can share them."""
    for section, kind in OBJECTS.items():
        objects = merged.setdefault(section, {})
        for name, definition in later.get(section, {}).items():
            place.tally.count(place, 1)
            if name in objects and objects[name] != definition:
                place.tally.count_copy(place, [objects[name], definition])
                objects[name] = kind.merge(objects[name], definition)
            else:
                objects[name] = definition
