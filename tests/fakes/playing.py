# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ansible-playbook for many short plays.

The start of ansible-playbook takes longer than such a play. So one process imports Ansible once, and forks for each play.
"""

import functools
import gc
import importlib.util
import json
import marshal
import os
import signal
import subprocess
import sys
import traceback
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[2]
PLUGINS = "action become cache callback connection filter inventory lookup shell strategy test"
"""Without the vars plugins: Ansible would skip one whose class is already loaded, and with it all group_vars and host_vars."""


@dataclass(frozen=True)
class Ended:
    """The result of a play."""

    returncode: int
    output: str


class Ansible:
    """The process that forks. It reads a play from each line of its input, and answers with the return code."""

    def __init__(self, folder: Path, tree: Path = CHECKOUT) -> None:
        self._output = folder / "output"
        (folder / "ansible.cfg").write_text("")
        self._process = subprocess.Popen(
            # -P: files next to this one have the same names as other modules
            [sys.executable, "-P", __file__, tree],
            env={**os.environ, "ANSIBLE_CONFIG": str(folder / "ansible.cfg")},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )

    def end(self) -> None:
        self._process.communicate(timeout=60)

    def play(self, arguments: Sequence[str], folder: Path, environment: Mapping[str, str] | None = None, timeout: int = 900) -> Ended:
        """Run ansible-playbook with an empty configuration file, in `folder`, which holds the collections, too.

        Raises TimeoutError for a play that was stopped because it took more than ``timeout`` seconds.
        """
        # the parent process has read the configuration file
        own = {"ANSIBLE_COLLECTIONS_PATH": str(folder), "ANSIBLE_LOCAL_TEMP": str(folder / "local"), "PWD": str(folder)}
        request = {
            "arguments": ["ansible-playbook", *arguments],
            "folder": str(folder),
            "environment": {**os.environ, **own, **(environment or {})},
            "output": str(self._output),
            "timeout": timeout,
        }
        assert self._process.stdin and self._process.stdout
        print(json.dumps(request), file=self._process.stdin, flush=True)
        returncode = int(self._process.stdout.readline())
        if returncode < 0:
            raise TimeoutError(f"the play was stopped by signal {-returncode}: {self._output.read_text()}")
        return Ended(returncode, self._output.read_text())


def serve(tree: Path) -> None:
    prepare(tree)
    gc.disable()  # a play is short, and without garbage collection its workers share more memory
    for line in sys.stdin:
        pid = os.fork()
        if not pid:
            play(**json.loads(line))
        print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), flush=True)


def prepare(tree: Path) -> None:
    """Import Ansible and its plugins, and read their documentation, which each play would do otherwise."""
    from ansible.cli import playbook
    from ansible.plugins import loader
    from ansible.utils.collection_loader import _collection_finder

    for kind in PLUGINS.split():
        for _plugin in getattr(loader, f"{kind}_loader").all(class_only=True):
            pass
    # This function is slow for the 10000 lines about moved plugins. Ansible allows to replace it.
    read = _collection_finder._meta_yml_to_dict = functools.cache(_collection_finder._meta_yml_to_dict)
    moved = Path(playbook.__file__).parents[1] / "config" / "ansible_builtin_runtime.yml"
    read(moved.read_bytes(), ("ansible.builtin", "runtime.yml"))
    import_decisions(tree)
    compile_modules()


def compile_modules() -> None:
    """Add bytecode to the packed modules. A module needs half of its time to compile its imports."""
    from ansible.executor import module_common

    add_module = module_common._add_module_to_zip

    def add_bytecode(archive: zipfile.ZipFile, *others: Any) -> None:
        add_module(archive, *others)
        # a pyc file without a check of its source (PEP 552)
        header = importlib.util.MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8)
        for name in archive.namelist():
            archive.writestr(f"{name}c", header + marshal.dumps(compile(archive.read(name), name, "exec")))

    module_common._add_module_to_zip = add_bytecode


def import_decisions(tree: Path) -> None:
    """Import the decisions of the collection, which all test copies of the collection share."""
    sys.path.insert(0, str(tree / ".build" / "collections"))
    for name in ("_tasks.by_name", "_tasks.task"):
        importlib.import_module(f"ansible_collections.meshwork.swarm.plugins.plugin_utils.{name}")
    del sys.path[0]
    # Ansible must find the folders without __init__.py in the test copy.
    for name, module in list(sys.modules.items()):
        if name.startswith("ansible_collections") and not module.__file__:
            del sys.modules[name]


def play(arguments: list[str], folder: str, environment: dict[str, str], output: str, timeout: int) -> None:
    """Become ansible-playbook."""
    from ansible import constants
    from ansible.cli.playbook import PlaybookCLI

    returncode = 1
    try:
        end_after(timeout)
        os.chdir(folder)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(os.open(output, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), 1)
        os.dup2(1, 2)
        os.environ.clear()
        os.environ.update(environment)
        # Ansible has read its settings at the import, in another environment
        for name in constants.config.get_configuration_definitions():
            constants.set_constant(name, constants.config.get_config_value(name, variables=vars(constants)))
        # all plays share the packed modules
        packed = Path(output).with_name("packed")
        packed.mkdir(exist_ok=True)
        (Path(constants.DEFAULT_LOCAL_TMP) / "ansiballz_cache").symlink_to(packed)
        sys.argv = arguments
        PlaybookCLI.cli_executor(arguments)
    except SystemExit as ended:
        returncode = int(ended.code or 0)
    except BaseException:  # noqa: BLE001 - the rest of the code belongs to the parent process
        traceback.print_exc()
    finally:
        # skip the exit handlers of the parent process
        sys.stdout.flush()
        os._exit(returncode)


def end_after(seconds: int) -> None:
    """End Ansible with SIGTERM after a timeout, so that it ends its workers and modules. Kill it if it does not end."""

    def end(_number: int, _frame: Any) -> None:
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        signal.alarm(10)
        os.kill(os.getpid(), signal.SIGTERM)

    signal.signal(signal.SIGALRM, end)
    signal.alarm(seconds)


if __name__ == "__main__":
    serve(Path(sys.argv[1]))
