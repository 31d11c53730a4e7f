# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Both caches with the real ansible-playbook and a local connection. Each run has a mount namespace with a /run of its own."""

import ast
import inspect
import json
import os
import re
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml
from ansible.executor import module_common
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.payload import FOLDER
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals.packed_modules import only_imports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.startup import SWITCH
from fakes.ansible_interfaces import OF_CACHES
from fakes.changed_ansible import code_without

pytestmark = pytest.mark.playbook

CHECKOUT = Path(__file__).resolve().parents[4]
UNSHARE = ["unshare", "--mount", *(["--map-root-user"] if os.geteuid() else [])]
MODULE = """#!/usr/bin/python
import sys
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base import core
compiled = []
sys.addaudithook(lambda event, values: event == "compile" and compiled.append(values[1]))
from ansible_collections.meshwork.swarm.plugins.module_utils._base import release
module = AnsibleModule({"word": {}}, supports_check_mode=True)
importer = type(sys.modules[AnsibleModule.__module__].__loader__).__name__
module.exit_json(version=release.VERSION, compiled=release.__file__ in compiled, word=module.params["word"], importer=importer)
"""
ACTION = """
from ansible.plugins.action.normal import ActionModule
import ansible_collections.meshwork.swarm.plugins.plugin_utils
"""
EDIT_AND_REVERT = """
import pathlib
from ansible.executor import module_common
def pack(*arguments, original=module_common.recursive_finder):
    source = pathlib.Path({source!r})
    source.write_text("VERSION = 2")
    result = original(*arguments)
    source.write_text("VERSION = 1")
    return result
module_common.recursive_finder = pack
"""
WITHOUT_LOCKS = """
import errno, fcntl
def refuse(*arguments):
    raise OSError(errno.ENOLCK, "No locks available")
fcntl.lockf = refuse
"""
END_OF_RESET = yaml.safe_load((CHECKOUT / "roles/reset/tasks/main.yml").read_text())[-1]
PROBE = {"meshwork.swarm.probe": {"word": "{{ word | default('') }}"}}


class Seen(NamedTuple):
    """Whether the controller has packed the module and a host has compiled it, and which source has run."""

    packed: bool
    compiled: bool
    version: int = 1


COLD, WARM = Seen(True, True), Seen(False, False)


class Machine:
    """A controller that is its own host. Its copy of the collection has the module `probe`."""

    def __init__(self, folder):
        self.folder = folder
        self.packs = folder / "home/meshwork.swarm/modules"
        self.bytecode = folder / FOLDER.lstrip("/")
        self.plugins = folder / "ansible_collections/meshwork/swarm/plugins"
        self.source = self.plugins / "module_utils/_base/release.py"
        for part in ("module_utils/_base/core", "plugin_utils/_runtime"):
            shutil.copytree(CHECKOUT / "plugins" / part, self.plugins / part, ignore=shutil.ignore_patterns("__pycache__"))
        for package in ("module_utils", "module_utils/_base", "plugin_utils"):
            shutil.copy(CHECKOUT / "plugins" / package / "__init__.py", self.plugins / package)
        for kind, text in (("modules", MODULE), ("action", ACTION)):
            (self.plugins / kind).mkdir()
            for name in ("probe.py", "_lock.py"):
                (self.plugins / kind / name).write_text(text)
        self.source.write_text("VERSION = 1")
        self.bytecode.parent.mkdir()
        self.set_tasks(PROBE)

    def set_tasks(self, *tasks):
        (self.folder / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))

    def play(self, *arguments, mounts="true", **variables):
        environment = {
            "PATH": os.defpath,
            "LC_ALL": "C.UTF-8",
            "ANSIBLE_HOME": str(self.folder / "home"),
            "ANSIBLE_COLLECTIONS_PATH": str(self.folder),
            "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
            "ANSIBLE_PIPELINING": "true",
            "ANSIBLE_REMOTE_TMP": str(self.folder / "remote"),
            **variables,
        }
        playbook = [sys.executable, "-m", "ansible", "playbook", "-vvvvv", "-c", "local", "-i", "a,", "play.yml", *arguments]
        command = [*UNSHARE, "sh", "-ec", f'mount -n --bind run /run; {mounts}; exec "$@"', "sh", *playbook]
        ended = subprocess.run(
            command, cwd=self.folder, env=environment, input="", capture_output=True, text=True, timeout=900, check=False
        )
        self.output = output = ended.stdout + ended.stderr
        assert ended.returncode == 0, output
        assert "[WARNING]" not in output
        (version,) = set(re.findall(r'"version": (\d)', output))
        return Seen("_base/release.py" in output, '"compiled": true' in output, int(version))

    def files(self):
        return [*self.packs.iterdir(), *self.bytecode.iterdir()]


@pytest.fixture
def machine(tmp_path):
    if subprocess.run([*UNSHARE, "true"], check=False, timeout=60).returncode:
        pytest.skip("This user cannot create a mount namespace.")
    return Machine(tmp_path)


def test_the_second_run_reuses_our_code_and_no_option(machine):
    machine.set_tasks(PROBE, {"ansible.builtin.ping": {}})
    assert machine.play("-e", "word=swordfish", ANSIBLE_PYTHON_INTERPRETER="auto_silent") == COLD
    assert len(os.listdir(machine.packs)) == 1
    assert not [file for file in machine.files() if b"swordfish" in file.read_bytes()]
    machine.set_tasks(PROBE)
    assert machine.play("-e", "word=marlin", ANSIBLE_PYTHON_INTERPRETER="auto_silent", ANSIBLE_PIPELINING="false") == WARM
    assert '"word": "marlin"' in machine.output
    assert '"importer": "CachingImporter"' in machine.output, "the files of Ansible in the pack have bytecode, too"


def test_a_pack_has_the_files_that_ansible_alone_would_choose(machine):
    lazy = "def rare():\n    from .core.reconcile import run\n    from .core import compile_once, wording\n"
    machine.source.write_text(f"VERSION = 1\n{lazy}")
    shutil.copytree(CHECKOUT / "plugins/module_utils/_base", machine.source.parent, dirs_exist_ok=True)
    packs = []
    for is_cached in ("true", "false"):
        machine.play(**{SWITCH: is_cached})
        packs.append(set(re.findall(r"Including module_utils file (\S+)", machine.output)))
    assert packs[0] == packs[1]
    assert {"reconcile.py", "wording.py", "basic.py"} <= set(map(os.path.basename, packs[0]))


def imported_files(name, source, is_package):
    """What Ansible finds in a source. A name that is imported from one of our files stands for this file."""
    takes_tree = "tree" in inspect.signature(module_common.ModuleDepFinder).parameters
    found = module_common.ModuleDepFinder(name, ast.parse(source) if takes_tree else source.encode(), is_package).submodules
    return {parts[:-1] if CHECKOUT.joinpath(*parts[3:-1]).with_suffix(".py").is_file() else parts for parts in found}


def test_the_imports_alone_name_the_same_files_as_the_whole_source():
    imports = 0
    for path in (CHECKOUT / "plugins/module_utils").rglob("*.py"):
        is_package = path.stem == "__init__"
        parts = (path.parent if is_package else path.with_suffix("")).relative_to(CHECKOUT).parts
        name, source = ".".join(("ansible_collections.meshwork.swarm", *parts)), path.read_text()
        expected = imported_files(name, source, is_package)
        assert imported_files(name, only_imports(name, source), is_package) == expected, path
        imports += len(expected)
    assert imports > 1000


def test_an_edited_file_runs_although_it_has_the_old_date_and_size(machine):
    for version in (1, 2):
        machine.source.write_text(f"VERSION = {version}")
        os.utime(machine.source, (0, 0))
        assert machine.play() == Seen(True, True, version)
    (machine.plugins / "modules/probe.py").write_text(MODULE.replace("release.VERSION", "3"))
    assert machine.play() == Seen(True, False, 3)


def test_a_pack_is_not_kept_if_its_source_changes_meanwhile(machine):
    action = machine.plugins / "action/probe.py"
    action.write_text(ACTION + EDIT_AND_REVERT.format(source=str(machine.source)))
    assert machine.play().version == 2
    action.write_text(ACTION)
    assert machine.play() == COLD


def test_the_module_utils_of_the_user_and_the_compression_shape_a_pack(machine):
    machine.play()
    assert machine.play("-e", "ansible_module_compression=ZIP_STORED").packed
    (machine.folder / "module_utils").mkdir()
    shutil.copy(Path(module_common._MODULE_UTILS_PATH, "basic.py"), machine.folder / "module_utils")
    assert machine.play().packed


def test_two_runs_at_once_repair_damaged_caches(machine):
    machine.play()
    for file in machine.files():
        file.write_bytes(file.read_bytes()[:-9])
    with ThreadPoolExecutor() as pool:
        runs = [pool.submit(machine.play, "-i", "b,") for _run in range(2)]
    assert COLD.version == runs[0].result().version == runs[1].result().version
    assert machine.play() == WARM


@pytest.mark.parametrize("options", ["ro,mode=700", "size=4k,mode=700", "nr_inodes=1,mode=700", "mode=777"])
def test_a_read_only_full_or_foreign_cache_does_not_fail_a_run(machine, options):
    machine.set_tasks(PROBE, END_OF_RESET)
    caches = f"{machine.packs} {machine.packs.with_name('plugins')} {FOLDER}"
    mounts = f"for path in {caches}; do mkdir -p $path; mount -n -t tmpfs -o {options} none $path; done"
    assert machine.play(mounts=mounts) == COLD


@pytest.mark.parametrize(("arguments", "keyword"), [(["--check"], False), ([], True)])
def test_check_mode_writes_nothing_on_a_host(machine, arguments, keyword):
    machine.set_tasks({**PROBE, "check_mode": keyword})
    assert machine.play(*arguments) == COLD
    assert not machine.bytecode.exists()


def test_both_work_without_file_locks(machine):
    (machine.plugins / "action/probe.py").write_text(ACTION + WITHOUT_LOCKS)
    assert machine.play("-i", "b,c") == COLD
    assert machine.play("-i", "b,c") == WARM


@pytest.mark.parametrize("interface", OF_CACHES)
def test_a_module_runs_if_ansible_lacks_an_interface_of_the_caches(machine, interface):
    (machine.plugins / "action/probe.py").write_text(code_without(interface) + ACTION)
    assert machine.play() == COLD


def test_one_variable_turns_both_off(machine):
    assert machine.play(**{SWITCH: "false"}) == COLD
    assert not machine.packs.exists()
    assert not machine.bytecode.exists()


def test_the_end_of_reset_leaves_no_bytecode(machine):
    machine.set_tasks(PROBE, END_OF_RESET, {"meshwork.swarm._lock": {}})
    machine.play()
    assert not machine.bytecode.exists()
