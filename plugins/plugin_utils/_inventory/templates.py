# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Jinja templates in a variable. Each is evaluated alone, so that a mistake has its own place and spoils nothing else."""

import datetime
import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError, AnsibleTemplateSyntaxError, AnsibleUndefinedVariable
from ansible.template import trust_as_template

from ...module_utils._base.core.errors import sentence
from .source import WORDS, Sources

UNKNOWN = "unknown-to-validate"
"""The placeholder of the role validate for a fact, or for a value of a locked vault. It is a valid name and image."""
_DATA = (int, float, list, tuple, set, dict, bytes, datetime.date, type(None))
_JINJA = re.compile(r"\{[{%#]|^#jinja2:")
_GO = re.compile(r"""\{\{-?\s*(?:[.$]|\w+\s+[."($])""")
_MISSING_FILE = re.compile(r"file '?([^/'\s][^'\s]{0,200})'?(?:: File not found| could not be found)")
_EXPRESSION = re.compile(r"\{\{-?([^{}]*?)-?\}\}")
_VARIABLE = re.compile(r"\s*([A-Za-z_][\w.]*)\s*(?:\|\s*(?:default|d|string|trim|mandatory)\b.*)?")


def is_template(value: Any) -> bool:
    """Return whether Ansible must evaluate a value. To ask it for each value takes too long."""
    return bool(_JINJA.search(value)) if isinstance(value, str) else not isinstance(value, _DATA)


class Templates:
    """`template` is the method of Ansible's Templar."""

    def __init__(self, template: Callable[[Any], Any], sources: Sources) -> None:
        self._template = template
        self._sources = sources
        self._changes: dict[str, tuple[str, str | None]] = {}

    def evaluate(self, value: Any) -> list[Any]:
        """Return the result of a template or of `!vault`, or nothing for `omit`. Raises AnsibleError."""
        return list(self._template([value]))

    def restored(self, text: str, raw: Any = "") -> tuple[str, str]:
        """Return the result of a template with the typed text of its variables: "web:{{ tag }}" is web:1.10, not web:1.1.

        The second value is the name of a variable for which this is not possible.
        """
        unsure = ""
        source = ""
        if re.search(r"\d|True|False", text):
            source = self._sources.template(text) or str(raw)
        expressions = _EXPRESSION.findall(source) if source != text else []
        operands = [operand for expression in expressions for operand in expression.split("~")]
        names = [found[1] for found in map(_VARIABLE.fullmatch, operands) if found]
        for name in dict.fromkeys(names):
            read, typed = self._change(name)
            parts = re.split(rf"(?<!\d){re.escape(read)}(?!\d)", text) if read != typed else [text]
            if typed is not None and len(parts) == names.count(name) + 1:
                text = typed.join(parts)
            elif read != typed and read in text:
                unsure = name
        return text, unsure

    def _change(self, name: str) -> tuple[str, str | None]:
        """Return the text of a variable for Ansible, and the typed one."""
        if name not in self._changes:
            self._changes[name] = ("", "")
            with suppress(AnsibleError):
                value = self._expression(name)
                if isinstance(value, str):
                    text, unsure = self.restored(value)
                    self._changes[name] = (str(value), None if unsure else text)
                elif isinstance(value, bool):
                    # `debug: yes` is a boolean and `country: NO` is a text, and only the user knows which
                    self._changes[name] = (str(value), None if self._is_word(name, value) else str(value))
                elif isinstance(value, (int, float, datetime.date)):
                    self._changes[name] = (str(value), self._sources.number(value) or (str(value) if isinstance(value, int) else None))
        return self._changes[name]

    def _is_word(self, name: str, value: bool) -> bool:
        """Return whether a boolean variable is yes, no, on or off. A boolean has no origin, but its name has."""
        outer, _dot, key = name.rpartition(".")
        parent = self._expression(outer) if outer else dict.fromkeys(self._expression(f"query('varnames', '^{key}$')"))
        if not isinstance(parent, Mapping):
            return False
        # only the key of the mapping itself has the origin
        typed = [self._sources.boolean(value, parent, own_key) for own_key in parent if own_key == key]
        return any(str(text).lower() in WORDS for text in typed)

    def _expression(self, expression: str) -> Any:
        return self._template(trust_as_template(f"{{{{ {expression} }}}}"))


def explain(error: AnsibleError) -> str:
    """Return the problem of a template. The details of Jinja and of filters can quote a secret, so they are left out."""
    if isinstance(error, AnsibleTemplateSyntaxError) and isinstance(error.obj, str) and _GO.search(error.obj):
        return 'Ansible reads this template of Docker as Jinja. Write !unsafe before the value, as in !unsafe "{{.Node.Hostname}}".'
    text = str(error)
    if missing := _MISSING_FILE.search(text):
        fix = f"A relative path begins at the playbook. For a file beside the inventory, use inventory_dir ~ '/{missing[1]}'."
        return f"Ansible cannot evaluate this value. {sentence(text[:300].partition(' Use -vvvvv')[0])} {fix}"
    if isinstance(error, AnsibleUndefinedVariable) or re.search(r"File not found|(could not be|was not) found|No \w+ named", text):
        return f"Ansible cannot evaluate this value. {sentence(text[:300])}"
    if isinstance(error, AnsibleTemplateSyntaxError):
        return "Ansible cannot evaluate this value: its template has a syntax error. Correct it, or write !unsafe before a plain text."
    return f"Ansible cannot evaluate this value. {sentence(text.partition(': ')[0])} The module debug shows the reason."
