# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets Ansible make the same pack of a module in less time, for a controller that has not kept it."""

from __future__ import annotations

import gc
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from importlib.util import resolve_name
from pathlib import Path
from typing import Any

from ..startup import PLUGINS

COLLECTION = Path(__file__).parents[4]
IMPORT = re.compile(r"\n( *)from (\.[\w.]*|ansible[\w.]*) import (\([^)]*\)|.*)")
"""The only form in which module_utils imports what a pack must have. A test compares it with the syntax tree of each file."""


@contextmanager
def quick_packing() -> Iterator[None]:
    """Let Ansible parse only the imports of our files. It looks for nothing else, and would parse the same code again for each module."""
    from ansible.executor import module_common

    parse = module_common._compile_module_ast

    def parse_imports(name: Any, source: Any, *arguments: Any, **options: Any) -> Any:
        if isinstance(source, bytes) and str(name).startswith(f"{PLUGINS}.module_utils."):
            source = only_imports(name, source.decode()).encode()
        return parse(name, source, *arguments, **options)

    collects_garbage = gc.isenabled()
    # syntax trees have so many objects that Python would search for garbage all the time
    gc.disable()
    module_common._compile_module_ast = parse_imports
    try:
        yield
    finally:
        module_common._compile_module_ast = parse
        if collects_garbage:
            gc.enable()


def only_imports(name: str, source: str) -> str:
    """Return a source that imports the same files of Ansible and of the collection as the module with this dotted name."""
    package = name if os.path.isdir(_path_of(name)) else name.rpartition(".")[0]
    lines = []
    for indentation, origin, names in IMPORT.findall(f"\n{source}"):
        imported = resolve_name(origin, package)
        # Ansible would look for a file for each of the names
        line = f"import {imported}" if os.path.isfile(f"{_path_of(imported)}.py") else f"from {imported} import {names}"
        # Ansible does not require the file of a nested import
        lines.append(f"if True: {line}" if indentation else line)
    return "\n".join(lines)


def _path_of(name: str) -> str:
    return f"{COLLECTION}/plugins{name.removeprefix(PLUGINS).replace('.', '/')}"
