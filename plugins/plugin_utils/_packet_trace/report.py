# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A trace as text for a terminal, with one line for each hop."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from .._doctor.findings.model import UNKNOWN, by_place
from .._doctor.report import note_lines
from .._runtime.text_table import Line, text_table, wrapped
from .model import Hop, Path
from .overlay import listed
from .probe import Answers, describe

WIDTH = 100
FAILED = 3
"""How many paths that end early have all their hops and their fix in the report. The others have one line."""
OTHERS = 20


def render(paths: Sequence[Path], answers: Answers = (), details: bool = False, probed: bool = False) -> list[Line]:
    """Return the hops of the longest path that arrives and of the first ones that do not, and one line for each other path.

    Hops that a path shares with the one before it are left out. With `details`, all paths have their hops. `answers` are the results of
    real connections.
    """
    shown = list(paths) if details else _most_telling(paths)
    hops = [hop for path in shown for hop in path.hops]
    rows = dict(zip(hops, text_table([(hop.host, hop.lookup, hop.found) for hop in hops], WIDTH, indent="  "), strict=False))
    lines: list[Line] = []
    before: tuple[Hop, ...] = ()
    for path in shown:
        same = len([*takewhile(lambda pair: pair[0] == pair[1], zip(before, path.hops, strict=False))])
        until = f" (the same up to {path.hops[same - 1].lookup})" if same else ""
        lines += [("", ""), (f"{path.source} -> {path.to}{until}", "")]
        lines += [(line, "red" if hop.symptom else "") for hop in path.hops[same:] for line in rows[hop]]
        before = path.hops
    others = [path for path in paths if path not in shown]
    lines += _other_paths(others)
    unchecked = dict.fromkeys(path.unchecked for path in paths if probed and path.unchecked)
    if answers or unchecked:
        lines.append(("", ""))
    lines += [(line, "cyan") for reason in unchecked for line in wrapped(f"Connections not checked: {reason}.", WIDTH)]
    for answer in answers:
        color = "red" if answer["errors"] else "green"
        lines.append((describe(answer), color))
    lines += note_lines(list(dict.fromkeys(note for path in paths for note in path.doubts)))
    return [*lines, ("", ""), *_conclusion(paths, answers)]


def _most_telling(paths: Sequence[Path]) -> list[Path]:
    """Return the longest path that arrives, and the first ones that do not."""
    arriving = [path for path in paths if path.arrives]
    arriving.sort(key=lambda path: -len(path.hops))
    failing = [path for path in paths if not path.arrives]
    return arriving[:1] + failing[:FAILED]


def _other_paths(paths: Sequence[Path]) -> list[Line]:
    """Return one line for each of the first paths, and the number of the rest."""
    if not paths:
        return []
    lines: list[Line] = [("", "")]
    for path in paths[:OTHERS]:
        outcome = "passes each hop" if path.doubts else "arrives"
        outcome = outcome if path.arrives else f"ends {_end(path)}"
        lines.append((f"{path.source} -> {path.to}: {outcome}", ""))
    if len(paths) > OTHERS:
        lines.append((f"{len(paths) - OTHERS} more paths (-v shows them)", ""))
    return lines


def _end(path: Path) -> str:
    """Return where a path ends, with the finding of the doctor that explains it."""
    return f"on {path.hops[-1].host}, hop {path.hops[-1].lookup}" + (f" ({path.cause.id})" if path.cause else "")


def summary(paths: Sequence[Path], answers: Answers = ()) -> str:
    """Return whether the packet arrives, or where it ends."""
    failed = [path for path in paths if not path.arrives]
    if not failed and any(answer["errors"] for answer in answers):
        return "Connections fail, although the state of all hops is correct. Compare the numbers of packets of the hops."
    if not failed and any(path.doubts for path in paths):
        return "No hop stops this packet, but other connections to this port fail. See the hints above."
    if not failed:
        return "The packet arrives" + (f" on all {len(paths)} paths." if len(paths) > 1 else ".")
    ended = listed(dict.fromkeys(_end(path) for path in failed))
    if len(failed) == len(paths):
        return f"The packet does not arrive. It ends {ended}."
    return f"The packet arrives on {len(paths) - len(failed)} of {len(paths)} paths. The others end {ended}."


def _conclusion(paths: Sequence[Path], answers: Answers) -> Iterator[Line]:
    """Yield the summary, and each fix once. Commands stay on one line, so that users can copy them."""
    failed = {(path.problem.host, path.fix): path.problem for path in paths if path.problem}
    for line in wrapped(summary(paths, answers), WIDTH):
        yield line, "green" if not failed and not any(answer["errors"] for answer in answers) else "red"
    for problem in list(failed.values())[:FAILED]:
        sentences = [f"{problem.advice.replace('on this node', f'on {problem.host}')}."] if problem.advice else []
        if problem.cause and not problem.cause.startswith(UNKNOWN):
            yield from ((line, "") for line in wrapped(f"{problem.cause}.", WIDTH, "Cause: "))
        label = "Fix: "
        for place, commands in by_place(problem.steps):
            yield from ((line, "") for line in wrapped(" ".join([*sentences, f"Run on {place}:"]), WIDTH, label))
            yield from ((f"     {command}", "") for command in commands)
            sentences, label = [], " " * len(label)
        for sentence in sentences:
            yield from ((line, "") for line in wrapped(sentence, WIDTH, label))
