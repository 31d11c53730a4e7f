# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of a validation."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from ...module_utils._services.secrets.model import STILL_ENCRYPTED
from .._inventory.templates import UNKNOWN
from .._runtime.vault import PASSWORD_OPTIONS


@dataclass
class Report:
    """Only `problems` fail the run. Hosts share most variables, so each list keeps a message once."""

    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    not_checked: list[str] = field(default_factory=list)
    counts: dict[str, int] = field(default_factory=dict)
    """How many objects the inventory has, by their noun."""
    _seen: set[tuple[str, str]] = field(default_factory=set, repr=False, compare=False)

    @property
    def summary(self) -> str:
        """The sentences that say how much was checked."""
        checked = ", ".join(counted(number, noun) for noun, number in self.counts.items())
        text = f"Checked {checked or 'nothing'}."
        if self.not_checked:
            text += f" Left out {counted(len(self.not_checked), 'item')}, see above."
        return text

    def refuse(self, messages: Iterable[str]) -> None:
        """Add the messages with which `site` would stop. A missing vault password or key is no mistake."""
        for message in messages:
            if PASSWORD_OPTIONS in message or STILL_ENCRYPTED in message:
                self.skip(message)
            else:
                self._add("problems", message)

    def warn(self, messages: Iterable[str]) -> None:
        """Add warnings."""
        for message in messages:
            self._add("warnings", message)

    def skip(self, message: str) -> None:
        """Add something that the inventory alone cannot show."""
        self._add("not_checked", message)

    def _add(self, kind: str, message: str) -> None:
        # the template behind a placeholder is already listed as not checked
        if (kind, message) not in self._seen and UNKNOWN not in message:
            self._seen.add((kind, message))
            getattr(self, kind).append(str(message))


def counted(number: int, noun: str) -> str:
    """Return "1 host" or "3 hosts"."""
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"
