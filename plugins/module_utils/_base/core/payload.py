# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the start of a module cheaper. Ansible sends its source in a ZIP file with each run."""

from __future__ import annotations

import atexit
import gc
import os
import sys
from types import CodeType, ModuleType
from typing import Any
from zipimport import zipimporter

from .code_cache import MIB, CodeCache

OBJECTS_BETWEEN_COLLECTIONS = 200_000
FOLDER = "/run/meshwork-swarm-bytecode"
LIMIT = 24 * MIB
ACCESS = "_MESHWORK_SWARM_BYTECODE"
"""The environment variable with which the controller allows a module to use the FOLDER."""
READ, WRITE = "read", "write"


class PayloadImporter(zipimporter):
    """Compiles each file once. zipimporter compiles it a second time, only to find its name."""

    def get_filename(self, fullname: str) -> str:
        """Return the path of the source of a module."""
        path = os.path.join(self.archive, self.prefix, fullname.rpartition(".")[2])
        if self.is_package(fullname):
            return os.path.join(path, "__init__.py")
        return f"{path}.py"


class CachingImporter(PayloadImporter):
    """Compiles only the files whose bytecode the host does not have from an earlier module."""

    def __init__(self, path: str, cache: CodeCache, may_write: bool) -> None:
        super().__init__(path)
        self._cache = cache
        self._may_write = may_write

    def get_code(self, fullname: str) -> CodeType:
        """Return the bytecode of a module."""
        path = self.get_filename(fullname)
        return self._cache.bytecode(self.get_data(path), path, self._may_write)

    def create_module(self, spec: object) -> None:
        """Let Python create the module."""

    def exec_module(self, module: ModuleType) -> None:
        """Run the code of a module. The zipimporter of Python 3.9 would not call `get_code`."""
        exec(self.get_code(module.__name__), vars(module))


def compile_once(loader: object) -> None:
    """Take over the further imports from the ZIP file of `loader`, if it has one."""
    if not isinstance(loader, zipimporter):
        return
    archive = loader.archive
    access = os.environ.pop(ACCESS, "")
    cache = CodeCache(FOLDER, LIMIT)

    def importer_of(path: str) -> Any:
        if not path.startswith(archive):
            raise ImportError(f"{path} is not in {archive}")
        if access and os.geteuid() == 0:
            return CachingImporter(path, cache, may_write=access == WRITE)
        return PayloadImporter(path)

    sys.path_hooks.insert(0, importer_of)
    for folder in list(sys.path_importer_cache):
        if folder.startswith(archive):
            del sys.path_importer_cache[folder]
    # Imports create many objects but no garbage, and a process that ends need not look for any.
    gc.set_threshold(OBJECTS_BETWEEN_COLLECTIONS)
    atexit.register(gc.freeze)
