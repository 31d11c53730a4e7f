# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prepares the controller for the import of the collection."""

import inspect
import io
import os
import sys
from collections.abc import Sequence
from functools import cache
from importlib.machinery import FileFinder, ModuleSpec, SourceFileLoader
from types import CodeType

from ansible import constants
from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils._base.core.code_cache import MIB, CodeCache

PLUGINS = __name__.rsplit(".", 3)[0]
PACKAGES = (f"{PLUGINS}.plugin_utils.", f"{PLUGINS}.module_utils.")
SWITCH = "MESHWORK_SWARM_CACHE"
BYTECODE_LIMIT = 64 * MIB


def share_index_of_modules() -> None:
    """Let the workers inherit the index that `inspect` makes of all loaded modules.

    Ansible inspects its stack for each skipped task. Each worker would resolve the paths of all modules for it.
    """
    os.register_at_fork(before=_index_modules)


@cache
def _index_modules() -> None:
    inspect.stack()


def flush_each_line() -> None:
    """Let progress reach a pipe when it happens. Ansible does not flush its output, and Python flushes lines only for a terminal."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(line_buffering=True)


def wants_caches() -> bool:
    """Return False if the user has turned the caches off."""
    return bool(boolean(os.environ.get(SWITCH) or True, strict=False))


def kept_folder(name: str) -> str:
    """Return a folder for what the controller keeps between runs."""
    return os.path.join(constants.ANSIBLE_HOME, "meshwork.swarm", name)


class BytecodeLoader(SourceFileLoader):
    """Python's own loader, with its bytecode in the home folder of Ansible.

    The folder of the collection can be read-only, and `ansible-galaxy collection verify` would
    report a __pycache__ in it. Python also fails at a .pyc file that a full disk has cut.
    """

    def get_code(self, fullname: str) -> CodeType:
        """Return the stored bytecode, or compile the source if it has changed."""
        kept = _cache_in(kept_folder("plugins"))
        return kept.bytecode(self.get_data(self.path), self.path, may_write=not sys.dont_write_bytecode)


@cache
def _cache_in(folder: str) -> CodeCache:
    """Return the same object for all files, since each new one lists its folder."""
    return CodeCache(folder, BYTECODE_LIMIT)


class BytecodeFinder:
    """Finds the library code of this collection."""

    def find_spec(self, name: str, path: Sequence[str] | None = None, _target: object = None) -> ModuleSpec | None:
        """Return how to import a module, or None to leave it to Ansible."""
        if not path or not name.startswith(PACKAGES):
            return None
        return FileFinder(path[0], (BytecodeLoader, [".py"])).find_spec(name)


def keep_bytecode() -> None:
    """Keep our bytecode between runs. The loader of Ansible compiles each file on each run."""
    of_ansible = type(__spec__.loader).__module__
    origins = [type(finder).__module__ for finder in sys.meta_path]
    # Without the loader of Ansible, Python keeps the bytecode anyway. Finders of other tools stay before ours.
    if of_ansible in origins:
        sys.meta_path.insert(origins.index(of_ansible), BytecodeFinder())
