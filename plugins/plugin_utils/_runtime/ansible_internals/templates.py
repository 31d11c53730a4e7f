# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluates templates and files whose values are partly unknown."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple

from ansible.parsing.vault import AnsibleVaultError

from .changes import CHANGED_INTERFACE, expect_members, needed_to


class Unresolved(NamedTuple):
    """A part of a template that has no value: an undefined name, a value of a locked vault, or another error."""

    template: Any
    undefined_name: str
    is_encrypted: bool
    is_rest: bool
    """Jinja has stopped at the part before, as at a condition."""


@needed_to("evaluate templates without all of their variables")
def with_replacements(templar: Any, replacement: Callable[[Unresolved], str | None]) -> Callable[[Any], Any]:
    """Return `templar.template` with a `replacement` for each part without a value. For None, the template fails as usual.

    The public Templar fails as a whole, so one password would hide a list of services. The module debug uses the same hook.
    """
    from ansible._internal._templating._jinja_common import TruncationMarker, UndefinedMarker, VaultExceptionMarker
    from ansible._internal._templating._marker_behaviors import MarkerBehavior

    # inside of a template, Ansible would report a missing member as a mistake of the user
    expect_members(MarkerBehavior, "handle_marker")
    expect_members(UndefinedMarker, "_marker_template_source", "_undefined_name", "_as_exception", "trip")
    expect_members(VaultExceptionMarker, "_marker_undecryptable_ciphertext")

    class Replacing(MarkerBehavior):
        def handle_marker(self, value: Any) -> Any:
            source, name = value._marker_template_source, ""
            if isinstance(value, UndefinedMarker):
                name = str(value._undefined_name or "a value")
            is_locked = _is_vault_error(value._as_exception())
            if isinstance(value, VaultExceptionMarker):
                source, is_locked = value._marker_undecryptable_ciphertext, True
            unresolved = Unresolved(source, name, is_locked, isinstance(value, TruncationMarker))
            return replacement(unresolved) or value.trip()

    template: Callable[[Any], Any] = templar._engine.extend(marker_behavior=Replacing()).template
    return template


def _is_vault_error(error: BaseException | None) -> bool:
    """Return whether an error comes from an encrypted file. A lookup wraps it in its own errors."""
    if error is None:
        return False
    return isinstance(error, AnsibleVaultError) or _is_vault_error(error.__cause__)


def read_locked_files_as_empty(loader: Any, note: Callable[[str], None]) -> None:
    """Let a DataLoader `note` a file that it cannot decrypt, and continue. Otherwise, Ansible stops and asks for the password."""
    load = loader.load_from_file

    def load_or_skip(file_name: str, *arguments: Any, **options: Any) -> Any:
        try:
            return load(file_name, *arguments, **options)
        except AnsibleVaultError:
            note(str(file_name))
            return {}

    with suppress(*CHANGED_INTERFACE):
        loader.load_from_file = load_or_skip
