# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An ansible-core that has renamed a private interface: its own code still works, and the collection does not find the name."""

import inspect
import pkgutil
import sys
from pathlib import Path
from typing import Any

import pytest

CODE = """
import sys, pytest
sys.path.append({tests!r})
from fakes.changed_ansible import take_away
for name in {interfaces!r}:
    take_away(pytest.MonkeyPatch(), name)
"""


def code_without(*interfaces: str) -> str:
    """Return the code that takes these interfaces away in another process."""
    return CODE.format(tests=str(Path(__file__).parents[1]), interfaces=interfaces)


def take_away(patch: pytest.MonkeyPatch, interface: str) -> None:
    """Hide a name below the package `ansible`, such as "vars.hostvars:HostVars._inventory" or "vars.clean:clean_facts"."""
    module, _colon, path = interface.partition(":")
    class_name, _dot, name = path.rpartition(".")
    owner = pkgutil.resolve_name(f"ansible.{module}:{class_name}")
    kind = owner if class_name else type(owner)
    original = kind.__getattribute__

    def find(instance: Any, attribute: str) -> Any:
        if attribute == name:
            _refuse_the_collection(name)
        return original(instance, attribute)

    if not class_name:
        patch.setattr(owner, "__class__", type("Module", (kind,), {"__getattribute__": find}))
    elif hasattr(owner, name):
        patch.setattr(owner, name, _Hidden(name, inspect.getattr_static(owner, name)))
    else:
        patch.setattr(owner, "__getattribute__", find)


class _Hidden:
    """A member of a class."""

    def __init__(self, name: str, member: Any) -> None:
        self._name = name
        self._member = member

    def __get__(self, instance: Any, owner: Any) -> Any:
        _refuse_the_collection(self._name)
        return self._member.__get__(instance, owner)

    def __set__(self, instance: Any, value: Any) -> None:
        self._member.__set__(instance, value)


def _refuse_the_collection(name: str) -> None:
    if sys._getframe(2).f_globals["__name__"].startswith("ansible_collections.meshwork."):
        raise AttributeError(f"no attribute {name!r}")
