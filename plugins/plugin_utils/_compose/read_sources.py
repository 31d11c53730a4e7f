# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files of stacks as `copy` and `template` do: from the vault, and with the variables of the inventory."""

import base64
import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError, AnsibleTemplateSyntaxError, AnsibleUndefinedVariable
from ansible.template import trust_as_template

from ...module_utils._base.core.errors import SwarmError, sentence
from .._runtime.vault import is_vault, is_vault_file, plain_content
from .inserted import inserted_values
from .interpolate import bare_names
from .model import DECRYPT, SUFFIX, TEMPLATE, Content, InvalidFile, Message, Tally
from .read_files import read_bytes, read_text, with_linux_line_ends

type Template = Callable[[Any], Any]
"""The method `template` of Ansible's Templar."""
_OF_DOCKER = re.compile(r"""\{\{-?\s*(?:[.$]|(?:index|join|json|env|secret|config)\s+[."($])""")
_KEPT = re.compile(r"""\{%[-+]?\s*raw\b.*?\bendraw\s*[-+]?%\}|\{#.*?#\}|\{\{\s*(['"]).*?\1\s*\}\}""", re.DOTALL)
"""The parts of a template in which Jinja leaves braces alone."""
COLLECTION = Path(__file__).resolve().parents[3]
ROLES = COLLECTION / "roles"
SUBFOLDERS = ("files", "templates", "")
SEARCH_PATH = trust_as_template("{{ ansible_search_path | default([]) }}")
INVENTORIES = trust_as_template("{{ ansible_inventory_sources | default([]) }}")
MODELS = "inventories/models"
"""The examples name their files from the folder of the collection."""


@dataclass(frozen=True)
class StackFiles:
    """The files on the controller. Each method raises OSError or SwarmError."""

    template: Template | None

    def text(self, tally: Tally, path: str) -> str:
        """Return the text of a Compose file or an env file, and record what its rendering has added in `tally`."""
        source = read_text(path)
        if is_vault_file(path):
            tally.encrypted.add(path)
        if not path.endswith(SUFFIX):
            return source
        rendered = with_linux_line_ends(self._rendered(path))
        tally.inserted_names |= bare_names(rendered) - bare_names(source)
        tally.inserted[path] = list(inserted_values(source, rendered))
        return rendered

    def content(self, options: Mapping[str, Any]) -> Content:
        """Return the content of the secret or config with these options."""
        path = options["file"]
        stored = read_bytes(path)
        if not options.get(DECRYPT, True):
            return Content(stored)
        vault_text = stored if is_vault(stored) else b""
        if options.get(TEMPLATE):
            return Content(self._rendered(path).encode(errors="surrogateescape"), vault_text)
        return Content(plain_content(stored, path), vault_text)

    def _rendered(self, path: str) -> str:
        # this also applies the limits, and names a missing password
        source = read_text(path)
        if self.template is None:
            return source
        # a path is data, and can contain quotes and braces
        encoded_path = base64.b64encode(os.fsencode(path)).decode()
        lookup = trust_as_template(f"{{{{ lookup('template', '{encoded_path}' | b64decode) }}}}")
        try:
            rendered = self.template(lookup)
        except AnsibleError as error:
            raise InvalidFile(_explained(error, path, source)) from None
        return "" if rendered is None else str(rendered)


def _explained(error: AnsibleError, path: str, source: str) -> Message:
    """Return the problem of a template. The details of Jinja and of filters can quote a secret, so they are left out."""
    causes: list[BaseException] = [error]
    while cause := causes[-1].__cause__:
        causes.append(cause)
    for cause in causes:
        if isinstance(cause, AnsibleUndefinedVariable):
            text = f"Ansible cannot render this template. {sentence(str(cause)[:300])} Set the variable in the inventory, or with -e."
            # Ansible has no field for the name
            return Message(text, path, variable=next(iter(re.findall(r"'(\w+)' is undefined", str(cause))), ""))
        if isinstance(cause, AnsibleTemplateSyntaxError):
            return _syntax_problem(path, source, getattr(causes[-1], "lineno", 0))
    reason = sentence(str(causes[0]).partition(": ")[0])
    return Message(f"Ansible cannot render this template. {reason} The lookup template in the module debug shows the reason.", path)


def _syntax_problem(path: str, source: str, line: int) -> Message:
    without_kept = _KEPT.sub(lambda kept: "\n" * kept[0].count("\n"), source)
    if of_docker := _OF_DOCKER.search(without_kept):
        line = without_kept.count("\n", 0, of_docker.start()) + 1
        fix = "To keep it for Docker, write it as a Jinja string, as in {{ '{{.Task.Slot}}' }}."
        return Message(f"line {line} has a template of Docker, which Ansible reads as Jinja. {fix}", path, line=line)
    place = f" in line {line}" if line else ""
    fix = "Correct it. For a text with {{, {% or {#, use {% raw %} and {% endraw %}."
    return Message(f"the template has a syntax error{place}. {fix}", path)


def find_files(names: Sequence[str], template: Template | None) -> list[str]:
    """Return the absolute paths. A file is in the current directory or in the search path of Ansible, and not in both.

    So a Compose file can be in the role or beside the playbook that names it. Raises SwarmError.
    """
    folders = [Path(folder) for folder in template(SEARCH_PATH)] if template else []
    of_user = [folder for folder in folders if not _is_ours(folder)]
    paths = [os.path.expanduser(str(name)) for name in names]
    found = [_find_file(path, of_user) for path in paths]
    for path in paths:
        if template and not os.path.isabs(path):
            _check_beside_inventory(path, template(INVENTORIES))
    return found


def _check_beside_inventory(name: str, sources: Sequence[str]) -> None:
    """Raise SwarmError if the current directory can be that of another project. A source is a file or a folder."""
    for source in filter(os.path.exists, sources):
        places = [os.path.abspath(os.path.join(folder, name)) for folder in (source, os.path.dirname(source))]
        beside = next(filter(os.path.isfile, places), "")
        if beside and os.path.exists(name) and not os.path.samefile(name, beside):
            fix = "Give its full path, for example with inventory_dir."
            raise SwarmError(f"the file {name} can be {os.path.abspath(name)} or {beside}, beside the inventory. {fix}")


def _find_file(name: str, folders: Sequence[Path]) -> str:
    given = os.path.abspath(name)
    relative = _outside_of_our_role(name)
    places = [folder / subfolder / relative for folder in folders for subfolder in SUBFOLDERS]
    if relative.is_relative_to(MODELS) and not os.path.exists(given):
        places.append(COLLECTION / relative)
    found = next((os.path.abspath(place) for place in places if os.path.isfile(place)), given)
    if not os.path.exists(found) and os.path.isabs(name) and Path(name).resolve().is_relative_to(COLLECTION / "playbooks"):
        fix = "Use inventory_dir, or a path from the current directory."
        raise SwarmError(f"the file {name} does not exist. In this playbook, playbook_dir is a folder of the collection. {fix}")
    if not os.path.exists(given):
        return found
    if not os.path.samefile(given, found):
        raise SwarmError(f"the file {name} can be {given} or {found}. Give its full path.")
    return given


def _outside_of_our_role(name: str) -> Path:
    """Return a path without our role in front. Ansible renders a user's `role_path` in our task."""
    real = Path(os.path.realpath(name))
    if os.path.isabs(name) and real.is_relative_to(ROLES):
        return Path(*real.relative_to(ROLES).parts[1:])
    return Path(name)


def _is_ours(folder: Path) -> bool:
    real = folder.resolve()
    return real.is_relative_to(ROLES) or real.is_relative_to(COLLECTION / "playbooks")
