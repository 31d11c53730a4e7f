# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds which of many texts are part of another one, without a search for each of them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

PIECE = 6
COMPARED = 100
"""The rarest piece of a text is chosen among so many of its last characters."""


class TextIndex:
    """A set of texts. Each is listed under one of its pieces, since only a text with this piece can contain it."""

    def __init__(self) -> None:
        self._texts: set[str] = set()
        self._by_piece: dict[str, list[str]] = {}

    def __iter__(self) -> Iterator[str]:
        return iter(self._texts)

    def __len__(self) -> int:
        return len(self._texts)

    def add(self, text: str) -> None:
        if text in self._texts:
            return
        self._texts.add(text)
        # many texts have common parts. One that is shorter than a piece is always searched for
        piece = min(_pieces(text[-COMPARED:]), key=lambda piece: len(self._by_piece.get(piece, ())), default="")
        self._by_piece.setdefault(piece, []).append(text)

    def update(self, texts: Iterable[str]) -> None:
        for text in texts:
            self.add(text)

    def clear(self) -> None:
        self._texts.clear()
        self._by_piece.clear()

    def found_in(self, whole: str) -> set[str]:
        """Return the texts that are part of this one."""
        pieces = {"", *filter(self._by_piece.__contains__, _pieces(whole))}
        return {text for piece in pieces for text in self._by_piece.get(piece, ()) if text in whole}


def _pieces(text: str) -> Iterator[str]:
    return (text[start : start + PIECE] for start in range(len(text) - PIECE + 1))
