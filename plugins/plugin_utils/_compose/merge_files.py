# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Several Compose files as one mapping: later files override earlier ones, `extends` and `include` add services of other files."""

from __future__ import annotations

import copy
import posixpath
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Callable

from .document import Document, Path, read_document
from .env_file import parse_env_file
from .model import Json, Place
from .schema import COMPOSE, SERVICE


class Texts:
    """The files of a project. Each is read and parsed only once.

    `read` returns the text of a file, or raises OSError. `parse` returns the root nodes of the YAML documents in a text, or raises
    ValueError with the line of the mistake.
    """

    def __init__(self, read: Callable[[str], str], parse: Callable[[str], Iterable[Any]]) -> None:
        self._read = read
        self._parse = parse
        self._nodes: dict[str, list[Any]] = {}

    def text(self, path: str, place: Place, required: bool = True) -> str:
        """The text of a file that `place` refers to. It is empty if the file does not exist and is not required."""
        if "://" in path:
            raise place.error(f"{path} is not on this controller. Download the file, and use its path.")
        try:
            return self._read(path)
        except OSError as error:
            if isinstance(error, FileNotFoundError) and not required:
                return ""
            raise place.error(f"the file {path} cannot be read: {error.strerror or error}. Check its path.") from None
        except UnicodeDecodeError:
            raise place.error(f"the file {path} is not a text file in UTF-8. Check its path.") from None

    def nodes(self, path: str, place: Place) -> list[Any]:
        """The root nodes of a Compose file that `place` refers to."""
        if path not in self._nodes:
            text = self.text(path, place)
            try:
                self._nodes[path] = list(self._parse(text))
            except ValueError as error:
                raise replace(place, file=path, path="").error(f"{error}. Correct the YAML syntax there.") from None
        return self._nodes[path]


@dataclass(frozen=True)
class Files:
    """The files of a folder, and the variables for them. `chain` has the files that include these files."""

    texts: Texts
    folder: str
    variables: Mapping[str, str]
    warnings: list[str]
    chain: tuple[str, ...] = ()
    parsed: dict[tuple[str, str], list[Document]] = field(default_factory=dict)

    def place(self, file: str) -> Place:
        """The place of a whole file."""
        return Place(file, self.folder, self.variables.get("HOME") or posixpath.expanduser("~"), self.warnings)

    def load(self, files: Sequence[str]) -> Json:
        """The merged content of the files, in the long syntax, with the values of the variables that they pass on."""
        merged: Json = {}
        for file in files:
            for document in self._documents(file, self.place(file)):
                earlier, later = without(merged, document.replaced), self._complete(document)
                merged = COMPOSE.merge(earlier, later)
                # Docker's CLI sorts the volumes of a service that an earlier file defines, too
                for name in earlier.get("services", {}).keys() & later.get("services", {}).keys():
                    if earlier["services"][name].get("volumes"):
                        merged["services"][name]["volumes"].sort(key=lambda mount: mount["target"])
        values = {"services": self._with_environment, "configs": self._with_content, "secrets": self._with_content}
        return {
            section: {name: values[section](each) for name, each in objects.items()} if section in values else objects
            for section, objects in merged.items()
        }

    def _with_environment(self, service: Json) -> Json:
        """The service, with the values of the variables that it passes on to its containers."""
        if "environment" not in service:
            return service
        given = service["environment"].items()
        return {**service, "environment": {name: self.variables.get(name) if value is None else value for name, value in given}}

    def _with_content(self, options: Json) -> Json:
        """The config or secret, with the value of the variable that has its content."""
        if "content" in options or options.get("environment") not in self.variables:
            return options
        kept = {name: each for name, each in options.items() if name != "environment"}
        return {**kept, "content": self.variables[options["environment"]]}

    def read_variables(self, file: str, place: Place, known: Mapping[str, str], required: bool = True) -> dict[str, str]:
        """The variables in an env file that `place` refers to. Its values can use those in `known`, too."""
        text = self.texts.text(file, place, required)
        there = self.place(file)
        try:
            return parse_env_file(text, {**known, **self.variables}, there.unset)
        except ValueError as error:
            raise there.error(str(error)) from None

    def _documents(self, file: str, place: Place) -> list[Document]:
        """The documents of a file that `place` refers to, in the long syntax, with `include` and `extends`."""
        key = (file, self.folder)
        if key not in self.parsed:
            documents = [read_document(node, self.place(file), self.variables) for node in self.texts.nodes(file, place)]
            filled = [each for each in documents if each.values is not None]
            self.parsed[key] = [replace(each, values=COMPOSE.parse(each.values, each.place)) for each in filled]
        return self.parsed[key]

    def _complete(self, document: Document) -> Json:
        """The content of a document with the services that it includes and extends."""
        values: Json = {name: each for name, each in document.values.items() if name != "include"}
        for index, entry in enumerate(document.values.get("include", ())):
            included = self._include(entry, document.place.option("include").entry(index))
            values = COMPOSE.merge(without(included, document.replaced), values)
        services = values.get("services", {})
        return {**values, "services": {name: self._extend(name, services, document, ()) for name in services}}

    def _include(self, entry: Json, place: Place) -> Json:
        """The content of other files, with their own folder and default values for variables."""
        first = entry["path"][0]
        if first in (*self.chain, place.file):
            raise place.error(f"{first} includes itself. Remove one of the entries: {' > '.join((*self.chain, place.file, first))}.")
        for file in entry["path"]:
            self.texts.nodes(file, place)
        folder = entry.get("project_directory", posixpath.dirname(first))
        defaults: dict[str, str] = {}
        for file in entry.get("env_file", [f"{folder}/.env"]):
            defaults.update(self.read_variables(file, place, defaults, required="env_file" in entry))
        inner = replace(self, folder=folder, variables={**defaults, **self.variables}, chain=(*self.chain, place.file), parsed={})
        return inner.load(entry["path"])

    def _extend(self, name: str, services: Mapping[str, Json], document: Document, chain: tuple[tuple[str, str], ...]) -> Json:
        """A service, merged with the service that it extends."""
        service = services[name]
        if "extends" not in service:
            return service
        place = document.place.option("services").option(name).option("extends")
        base = service["extends"]["service"]
        file = service["extends"].get("file", document.place.file)
        if (file, base) in (*chain, (document.place.file, name)):
            raise place.error(f"service {base} extends itself. Remove one of the `extends`.")
        source = document if file == document.place.file else self._other_file(file, place)
        found = services if source is document else source.values.get("services", {})
        if base not in found:
            raise place.error(f"service {base} does not exist in {file}. Use one of {', '.join(sorted(found)) or 'another file'}.")
        extended = self._extend(base, found, source, (*chain, (document.place.file, name)))
        extended = without({"services": {name: extended}}, document.replaced)["services"].get(name, {})
        merged: Json = SERVICE.merge(extended, {option: each for option, each in service.items() if option != "extends"})
        return merged

    def _other_file(self, file: str, place: Place) -> Document:
        """A file with a service that another file extends. Its relative paths begin at its own folder."""
        there = replace(self, folder=posixpath.dirname(file))
        merged = Document(there.place(file), {}, ())
        for each in there._documents(file, place):
            values = COMPOSE.merge(without(merged.values, each.replaced), each.values)
            merged = replace(merged, values=values, replaced=merged.replaced + each.replaced)
        return merged


def without(values: Json, paths: Iterable[Path]) -> Json:
    """A copy of the values without those at the given paths."""
    result = copy.deepcopy(values) if paths else values
    for *parents, name in paths:
        level: Any = result
        for parent in parents:
            level = level.get(parent) if isinstance(level, dict) else None
        if isinstance(level, dict):
            level.pop(name, None)
    return result
