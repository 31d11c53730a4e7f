# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets Ansible make the same pack of a module in less time, for a controller that has not kept it."""

from __future__ import annotations

import gc
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from ..startup import PLUGINS
from .changes import CHANGED_INTERFACE

COLLECTION = Path(__file__).parents[4]
PACKAGE = tuple(PLUGINS.split("."))


@contextmanager
def quick_packing() -> Iterator[None]:
    """Let Ansible look for each of our files, and not for each name that is imported from them."""
    from ansible.executor import module_common

    find_imports = module_common.ModuleDepFinder.__init__

    def find_files(finder: Any, *arguments: Any, **options: Any) -> None:
        find_imports(finder, *arguments, **options)
        with suppress(*CHANGED_INTERFACE):
            finder.submodules = set(map(_imported_file, finder.submodules))

    collects_garbage = gc.isenabled()
    # syntax trees have so many objects that Python would search for garbage all the time
    gc.disable()
    module_common.ModuleDepFinder.__init__ = find_files
    try:
        yield
    finally:
        module_common.ModuleDepFinder.__init__ = find_imports
        if collects_garbage:
            gc.enable()


def _imported_file(name: tuple[str, ...]) -> tuple[str, ...]:
    """Return the parts of a dotted name without the last one, if the others name one of our files."""
    if name[: len(PACKAGE)] != PACKAGE:
        return name
    path = "/".join(name[len(PACKAGE) : -1])
    return name[:-1] if os.path.isfile(f"{COLLECTION}/plugins/{path}.py") else name
