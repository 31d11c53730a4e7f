# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What happens if ansible-core has changed a private interface: a convenience turns itself off, and a safeguard stops the run."""

import functools
from collections.abc import Callable
from typing import Any, cast

from ansible import release

TESTED_CORE = "2.22"
CHANGED_INTERFACE = (ImportError, AttributeError, TypeError)
"""A later ansible-core can lack a module, a name or an argument. A convenience suppresses these errors."""


class UnsupportedAnsible(Exception):
    """A safeguard cannot work. This is no AnsibleError or SwarmError, since some handlers of those let the run continue."""


def needed_to[Function: Callable[..., Any]](purpose: str) -> Callable[[Function], Function]:
    """Return the decorator for the functions of a safeguard. They raise UnsupportedAnsible if their interface has changed."""

    def decorate(function: Function) -> Function:
        @functools.wraps(function)
        def guarded(*arguments: Any, **options: Any) -> Any:
            try:
                return function(*arguments, **options)
            except CHANGED_INTERFACE as error:
                raise UnsupportedAnsible(_message(purpose, error)) from None

        return cast("Function", guarded)

    return decorate


def _message(purpose: str, error: Exception) -> str:
    return (
        f"ansible-core {release.__version__}: meshwork.swarm cannot {purpose}, because an interface has changed ({error})."
        " Upgrade the collection, or install an earlier ansible-core."
        f" This version of the collection is tested with {TESTED_CORE}."
    )


def expect(holds: object, otherwise: str) -> None:
    """Fail a probe if an interface still exists, but has another effect."""
    if not holds:
        raise TypeError(otherwise)


def expect_members(owner: Any, *names: str) -> None:
    """Fail a probe if a class or an object lacks one of these members."""
    for name in names:
        getattr(owner, name)
