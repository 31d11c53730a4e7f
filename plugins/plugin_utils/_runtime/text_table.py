# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tables for a terminal, with aligned columns as in the docker CLI."""

import textwrap
from collections.abc import Sequence

type Line = tuple[str, str]
"""A line and its color ("" for none)."""


def text_table(rows: Sequence[Sequence[str]], width: int = 0, indent: str = "") -> list[list[str]]:
    """Return the lines of each row. With a `width`, the last column is wrapped; paths, addresses and options stay whole."""
    sizes = [max(map(len, column)) for column in zip(*rows, strict=False)]
    lines = []
    for *first, last in rows:
        begin = indent + "".join(f"{text:<{size}}  " for text, size in zip(first, sizes, strict=False))
        if width and last:
            lines.append(wrapped(last, width, begin))
        else:
            lines.append([(begin + last).rstrip()])
    return lines


def wrapped(text: str, width: int, begin: str = "") -> list[str]:
    """Return the lines of a text that starts after `begin`, and continues below its first word."""
    below = " " * len(begin)
    return textwrap.wrap(text, width, initial_indent=begin, subsequent_indent=below, break_long_words=False, break_on_hyphens=False)
