# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The texts of a template that are also in its result. To render each template of a vault would run the lookups of unused variables."""

from __future__ import annotations

import re
import string
from collections.abc import Iterator

TAG = re.compile(r"\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}", re.DOTALL)
CONSTANT = re.compile(r"""(?P<key>[\w\])]\[|[=!]= *)?(?P<quote>['"])(?P<text>.*?)(?P=quote)""", re.DOTALL)
"""A key and the right side of a comparison are not in the result."""
LOOKUP = re.compile(r"\b(lookup|query|q)\([^()]*\)")
SYNTAX = re.compile(r"\W*([a-z_+-]+(=|://))?")
"""A part such as "https://" or " host=" is in many values that are no secret."""


def literal_parts(template: str) -> Iterator[str]:
    """Yield the texts between the tags, and the constants inside of them. A text without tags has none."""
    tags = TAG.findall(template)
    if not tags:
        return
    parts = TAG.split(template)
    for tag in tags:
        constants = CONSTANT.finditer(LOOKUP.sub("", tag))
        parts += [found["text"] for found in constants if not found["key"]]
    for part in parts:
        if not SYNTAX.fullmatch(part):
            # a short secret counts only as a word, without the separators around it
            yield from (part, part.strip(string.punctuation))
