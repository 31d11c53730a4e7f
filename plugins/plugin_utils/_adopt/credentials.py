# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the commands, labels and contents that look as if they had a credential."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._base.core.harmless import LOGIN, is_harmless, names_credential

_ASSIGNMENT = re.compile(r"""(?<![\w.-])(-*[\w.-]+)["']?(?:[ \t]*[=:][ \t]*|[ \t]+(?!-))(?=["']?([^\s"']+))""")
_SHORT_OPTION = re.compile(r"\b(mysql|mariadb)\S* (.* )?-p\S|\bredis-cli (.* )?-a \S|\b(curl (.* )?(-u|--user)) ?\S+:\S")
REVIEWED = ("command", "args", "healthcheck", "labels", "container_labels", "content")
"""The options that stay in place, although they can have a credential."""


def _has_credential(text: str) -> bool:
    """Return whether a command or a file looks as if it had one. Most of their text is harmless, so here a rule must say that it is not."""
    for name, value in _ASSIGNMENT.findall(text):
        if names_credential(name) and not is_harmless(name, value) and value[0] not in "$/":
            return True
    return bool(LOGIN.search(text) or _SHORT_OPTION.search(text))


def to_review(options: Mapping[str, Any]) -> Iterator[str]:
    """Yield the options of an object that seem to have a credential, such as "args" and "labels[basicauth.users]"."""
    for option in REVIEWED:
        value: Any = options.get(option) or ""
        if option.endswith("labels"):
            # the other words of a label name a router or a middleware
            lines = {name: f"{'.'.join(name.split('.')[-2:])}={text}" for name, text in (value or {}).items()}
            yield from (f"{option}[{name}]" for name, line in lines.items() if _has_credential(line))
            continue
        words = value.get("test", ()) if isinstance(value, Mapping) else value
        if _has_credential(words if isinstance(words, str) else " ".join(words)):
            yield option
