# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps our packed modules between runs, and decides what each module may do with the bytecode on its host.

Ansible parses all source of a module to pack it, and keeps the pack for one run. No setting keeps it longer.
A pack has only source: Ansible adds the options of a task afterwards.
"""

import dataclasses
import fcntl
import functools
import gc
import hashlib
import os
import re
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from importlib.util import resolve_name
from pathlib import Path
from typing import Any

from ansible import constants, context, module_utils, release

from ....module_utils._base.core.code_cache import MIB, CodeCache
from ....module_utils._base.core.payload import ACCESS, READ, WRITE
from ..startup import PLUGINS, kept_folder
from .changes import CHANGED_INTERFACE

COLLECTION = Path(__file__).parents[4]
IMPORT = re.compile(r"\n( *)from (\.[\w.]*|ansible[\w.]*) import (\([^)]*\)|.*)")
"""The only form in which module_utils imports what a pack must have. A test compares it with the syntax tree of each file."""
REQUEST = frozenset(("module_path", "b_module_data", "module_compression", "module_args"))
"""What the caches read of the arguments with which Ansible builds a module."""
LIMIT = 128 * MIB
PACK_IS_READY = b"\n        sys.path.insert(0, modlib_path)\n"
"""After this line, the script that Ansible sends to the host can import from the pack."""
USE_BYTECODE = """\
        import contextlib, os
        os.environ[{variable!r}] = {access!r}
        with contextlib.suppress(Exception):
            import {plugins}.module_utils._base.core
"""
"""Starts our importer before the files of Ansible are compiled. After an error, the module repeats the import and reports it."""


def keep_packed_modules() -> None:
    """Turn both caches on. Each stays off if this ansible-core lacks what it needs."""
    with suppress(*CHANGED_INTERFACE):
        from ansible.executor import module_common

        module_common._find_module_utils = functools.partial(_build_with_caches, module_common._find_module_utils)


def _build_with_caches(build: Callable[..., Any], /, *arguments: Any, **request: Any) -> Any:
    path = Path(request.get("module_path", ""))
    if path.parent != COLLECTION / "plugins" / "modules" or not REQUEST.issubset(request):
        return build(*arguments, **request)
    with ExitStack() as stack:
        with suppress(OSError, *CHANGED_INTERFACE):
            stack.enter_context(_kept_pack(path.stem, request["b_module_data"], request["module_compression"]))
        built = build(*arguments, **request)
    with suppress(*CHANGED_INTERFACE):
        return _with_bytecode(built, _access_on_host(path.stem, request["module_args"]))
    return built


def _with_bytecode(built: Any, access: str) -> Any:
    lines = USE_BYTECODE.format(variable=ACCESS, access=access, plugins=PLUGINS).encode()
    script = built.b_module_data.replace(PACK_IS_READY, PACK_IS_READY + lines, 1)
    return dataclasses.replace(built, b_module_data=script)


def _access_on_host(module: str, options: Mapping[str, Any]) -> str:
    # --check also runs tasks with `check_mode: false`
    is_checking = context.CLIARGS.get("check") or options.get("_ansible_check_mode")
    # the locks are released after the role reset has removed the cache
    return READ if is_checking or module == "_lock" else WRITE


@contextmanager
def _kept_pack(module: str, source: bytes, compression: str) -> Iterator[None]:
    """Give Ansible the pack of an earlier run, or keep the one that it makes in this context."""
    # "none" stands for a pack without a debugger or coverage
    pack = Path(constants.DEFAULT_LOCAL_TMP, "ansiballz_cache", f"{PLUGINS}.modules.{module}-{compression}-none")
    pack.parent.mkdir(parents=True, exist_ok=True)
    with open(f"{pack}.turn", "ab") as turn:
        # One worker does the work for all hosts. Without file locks, as on some NFS mounts, each does it.
        with suppress(OSError):
            fcntl.lockf(turn, fcntl.LOCK_EX)
        if not pack.exists():
            with _restored_or_stored(pack, source), quick_packing():
                yield
            return
    yield


@contextmanager
def _restored_or_stored(pack: Path, source: bytes) -> Iterator[None]:
    cache = CodeCache(kept_folder("modules"), LIMIT)
    files = _source_files()
    key = _key(pack.name, source, files)
    # only the first worker has read the files before any other one began to pack them
    is_first = _create(Path(f"{pack}.first"))
    if kept := cache.get(key):
        incomplete = Path(f"{pack}.{os.getpid()}")
        incomplete.write_bytes(kept)
        incomplete.replace(pack)
    try:
        yield
    finally:
        # Ansible raises an exception after the packing if it must still discover the Python of the host.
        # A file that has changed meanwhile can be in the pack with other content than in the key.
        if is_first and not kept and pack.exists() and _source_files() == files:
            cache.put(key, pack.read_bytes())


def _create(path: Path) -> bool:
    """Create an empty file. Returns False if it exists, or cannot be created."""
    try:
        path.touch(exist_ok=False)
    except OSError:
        return False
    return True


def _source_files() -> dict[str, int]:
    """Return each file that can shape a pack, with the time of its last change."""
    from ansible.executor import module_common
    from ansible.plugins.loader import module_utils_loader

    # a folder module_utils of the user can replace files of Ansible
    roots = [*module_utils_loader._get_paths(subdirs=False), *module_utils.__path__, COLLECTION / "plugins" / "module_utils"]
    paths = [module_common.__file__, str(COLLECTION / "meta" / "runtime.yml")]
    for root in dict.fromkeys(map(os.path.abspath, roots)):
        below_root = []
        for folder, _folders, names in os.walk(root, followlinks=True):
            below_root += [os.path.join(folder, name) for name in names if name.endswith(".py")]
        paths += sorted(below_root)
    files = {}
    for path in paths:
        with suppress(OSError):
            files[path] = os.stat(path).st_ctime_ns
    return files


def _key(name: str, source: bytes, files: Mapping[str, int]) -> str:
    """Return a checksum of the contents. Dates would differ after each installation, and some packages give all versions one date."""
    checksum = hashlib.sha256(repr((name, source, release.__version__, sys.version)).encode())
    for path in files:
        with suppress(OSError), open(path, "rb", buffering=0) as file:
            checksum.update(b"\0".join((b"", os.fsencode(path), file.read())))
    return checksum.hexdigest()


@contextmanager
def quick_packing() -> Iterator[None]:
    """Let Ansible parse only the imports of our files. It looks for nothing else, and would parse the same code again for each module.

    So a controller that has not kept a pack makes the same one in less time.
    """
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
