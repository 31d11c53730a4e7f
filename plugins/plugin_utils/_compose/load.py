# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entry point: it parses the text of Compose files with PyYAML, which Ansible installs on the controller."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import yaml

from ...module_utils._base.core.errors import SwarmError
from .._runtime.known_secrets import learn
from .._runtime.vault import is_vault, plain_content
from .document import YamlNode
from .limits import MAX_NESTING
from .lost_values import FOR_YAML, check_yaml
from .merge_files import Texts
from .model import InvalidFile, OverLimit, Place, Project, Tally
from .project import build_project

# with libyaml, large files load ten times as fast
_Loader: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_NOT_YAML = re.compile("[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


def load_project(
    files: Sequence[str],
    read: Callable[[str], str],
    environment: Mapping[str, str],
    profiles: Sequence[str] = (),
    name: str = "",
    tally: Tally | None = None,
) -> Project:
    """Return the project of one or more Compose files; later files override earlier ones.

    Relative paths in `files` begin at the folder of the first file, as with Docker's CLI, those in an included or extended file at its own
    folder. `read` returns the text of a file by its path, or raises OSError. `environment` has the variables for the files; the file
    `.env` beside the first file has default values. `name` replaces the name in the files. Raises SwarmError with a line for each mistake.
    `tally` gets the doubts, also if the files have mistakes.
    """
    if not files:
        raise SwarmError("The list of Compose files is empty. Add a file.")
    try:
        return build_project(Texts(read, _parse), files, environment, profiles, name, tally or Tally())
    except OverLimit as error:
        raise InvalidFile(*error.args) from None


def _parse(text: str, place: Place) -> list[YamlNode]:
    """Return the root nodes of all YAML documents. Raises InvalidFile, without the text of the file: it can contain secrets."""
    if wrong := _NOT_YAML.search(text):
        line = text.count("\n", 0, wrong.start()) + 1
        raise place.at(line).error(f"line {line} has a control character, or is not text in UTF-8. Save the file as UTF-8.")
    composer = _Composer(yaml.parse(text, _Loader), place)
    try:
        roots = [composer.node(next(composer.events), 1) for event in composer.events if isinstance(event, yaml.DocumentStartEvent)]
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line if error.problem_mark else 0
        # libyaml reads ahead, and since 0.2.6 has a higher limit of its own
        if "nesting depth" in (error.problem or ""):
            composer.check_nesting(MAX_NESTING + 1, line + 1)
        if re.match(r" *\t", "".join(text.split("\n", line + 1)[line : line + 1])):
            raise place.at(line + 1).error(f"line {line + 1} is indented with a tab. YAML allows only spaces.") from None
        if wrong := re.search("^ *\xa0|:\xa0|^ *-\xa0", text, re.MULTILINE):
            line = text.count("\n", 0, wrong.start()) + 1
            raise place.at(line).error(f"line {line} has a no-break space, as in text from a web page. Replace it with a space.") from None
        problem = _without_found_text(error.problem or "")
        lines = {line}
        if problem == "could not find expected ':'" and error.context_mark:
            # the parser notices a missing colon only at the next name
            line = error.context_mark.line
            lines.add(line)
        has_inserted = any(value.line in lines for value in place.tally.inserted.get(place.file, ()))
        fix = FOR_YAML if has_inserted else "Correct the YAML syntax there."
        raise place.at(line + 1).error(f"{problem}. {fix}") from None
    if place.tally.inserted.get(place.file):
        check_yaml(list(yaml.scan(text, _Loader)), place)
    return roots


def _without_found_text(problem: str) -> str:
    """PyYAML without libyaml quotes the text of the file, which can be a secret. What the parser expected is none."""
    if problem.startswith(("expected ", "did not find expected ", "could not find expected ")):
        return problem.partition(", but ")[0]
    return re.sub(" '.*'$", "", problem)


class _Composer:
    """Makes nodes of the events of PyYAML, whose own composer has no limits, and refuses a second anchor with the same name."""

    def __init__(self, events: Iterator[Any], place: Place) -> None:
        self.events = events
        self._place = place
        self._anchors: dict[str, YamlNode] = {}

    def node(self, event: Any, level: int) -> YamlNode:
        line = event.start_mark.line + 1
        if isinstance(event, yaml.AliasEvent):
            return self._alias(event.anchor or "", line, level)
        self._place.tally.count(self._place, 1, documents=level == 1)
        if isinstance(event, yaml.ScalarEvent) and event.tag == "!vault":
            found = YamlNode("scalar", line, "", self._decrypted(event.value, line), True)
        elif isinstance(event, yaml.ScalarEvent):
            found = YamlNode("scalar", line, event.tag or "", event.value, bool(event.style))
        else:
            found = YamlNode("mapping" if isinstance(event, yaml.MappingStartEvent) else "sequence", line, event.tag or "", size=0)
        if event.anchor:
            self._anchors[event.anchor] = found
        if found.kind != "scalar":
            self.check_nesting(level, line)
            children = []
            while not isinstance(inner := next(self.events), yaml.CollectionEndEvent):
                children.append(self.node(inner, level + 1))
            found.children = tuple(children)
            found.size = 1 + sum(child.size for child in children)
            found.height = 1 + max((child.height for child in children), default=0)
        return found

    def _decrypted(self, value: str, line: int) -> str:
        """Return the text of a value of `ansible-vault encrypt_string`. A dollar sign in it is no variable."""
        if not is_vault(value.encode()):
            raise self._place.at(line).error("the value of !vault is not encrypted. Use the output of `ansible-vault encrypt_string`.")
        try:
            plain = plain_content(value.encode(), "", "value")
            learn([plain.decode()])
            return plain.decode().replace("$", "$$")
        except SwarmError as error:
            raise InvalidFile(self._place.at(line).message(str(error))) from None
        except UnicodeDecodeError:
            raise self._place.at(line).error("the value of !vault is not text in UTF-8. Use an encrypted file for it.") from None

    def _alias(self, anchor: str, line: int, level: int) -> YamlNode:
        found = self._anchors.get(anchor)
        if found is None:
            # without the name, which can be a password that begins with an asterisk
            raise self._place.at(line).error("found undefined alias. Define its anchor before it, or put the value in quotes.")
        if not found.size:
            raise self._place.at(line).error("the alias refers to the value that contains it. Remove the alias.")
        self.check_nesting(level - 1 + found.height, line)
        self._place.tally.count(self._place.at(line), found.size)
        return found

    def check_nesting(self, level: int, line: int) -> None:
        """Raise InvalidFile if the level is too deep."""
        if level > MAX_NESTING:
            raise self._place.at(line).error(f"lists and mappings are nested more than {MAX_NESTING} levels deep. Use fewer levels.")
