# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the plot of a failed month shorter, for as long as it fails in the same way."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from .commits import Entry
from .steps import Plot


def shrunk(plot: Plot, fails: Callable[[Plot], bool]) -> Plot:
    """Return a plot that `fails`, and from which no step, service or option can go."""
    # each try costs a month, so a success does not start the list again until its end
    tried: list[Plot] = []
    position = 0
    while untried := [(number, each) for number, each in enumerate(_smaller(plot)) if each not in tried]:
        position, smaller = next((pair for pair in untried if pair[0] >= position), untried[0])
        tried.append(smaller)
        if fails(smaller):
            plot = smaller
    return plot


def _smaller(plot: Plot) -> Iterator[Plot]:
    first, steps = plot.first, list(plot.steps)
    for name in first.entries if len(first.entries) > 1 else ():
        yield Plot(first.without(name), steps)
    for length in (3, 1):
        for start in range(1 if length > 1 else 0, len(steps) - length):
            yield Plot(first, steps[:start] + steps[start + length :])
    for number, step in enumerate(steps):
        for flag in ("twice", "accepts", "exports"):
            if getattr(step, flag):
                yield Plot(first, [*steps[:number], replace(step, **{flag: False}), *steps[number + 1 :]])
    if first.keeps_tag:
        yield Plot(replace(first, keeps_tag=False), steps)
    for name, entry in first.entries.items():
        for option, plain in vars(Entry(name)).items():
            if getattr(entry, option) != plain and not (option == "mounts" and entry.is_database):
                yield Plot(first.changed(name, **{option: plain}), steps)
