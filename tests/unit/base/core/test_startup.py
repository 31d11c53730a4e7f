# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Neither a host nor the controller compiles a file more often than it must."""

import ast
import os
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from ansible import constants
from ansible.errors import AnsibleError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime import startup as _startup
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime import versions

CHECKOUT = Path(__file__).resolve().parents[4]
PRINT_COMPILED = """
import sys
sys.addaudithook(lambda event, values: event == "compile" and print(values[1]))
"""


def compiled_by(code: str, **environment: str) -> list[str]:
    """Return the names of the files that a new Python compiles for this code."""
    command = [sys.executable, "-c", PRINT_COMPILED + code]
    output = subprocess.check_output(command, env=environment, text=True, timeout=120)
    return [Path(line).name for line in output.splitlines()]


def test_a_host_compiles_a_file_once_and_can_read_its_source(tmp_path: Path) -> None:
    archive = tmp_path / "payload.zip"
    with zipfile.ZipFile(archive, "w") as files:
        for name in ("__init__.py", "code_cache.py", "payload.py", "private.py"):
            files.write(CHECKOUT / "plugins/module_utils/_base/core" / name, f"_core/{name}")
    code = "import inspect, _core.private; assert 'def hide' in inspect.getsource(_core.private)"
    assert compiled_by(code, PYTHONPATH=str(archive)).count("private.py") == 1


def controller_compiles(home, collections=CHECKOUT / ".build/collections", **environment):
    code = (
        "from ansible.plugins.loader import init_plugin_loader\n"
        f"init_plugin_loader([{str(collections)!r}])\n"
        "import ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.text_table"
    )
    return "text_table.py" in compiled_by(code, ANSIBLE_HOME=str(home), **environment)


def test_the_controller_uses_the_bytecode_of_an_earlier_run_also_from_another_folder(tmp_path):
    (tmp_path / "job").symlink_to(CHECKOUT / ".build/collections")
    assert controller_compiles(tmp_path)
    assert not controller_compiles(tmp_path)
    assert not controller_compiles(tmp_path, tmp_path / "job")


@pytest.mark.parametrize("damage", [lambda file: os.truncate(file, 100), lambda file: file.chmod(0o666)], ids=["cut", "open to all"])
def test_the_controller_replaces_bytecode_that_it_cannot_trust(tmp_path, damage):
    controller_compiles(tmp_path)
    for file in filter(Path.is_file, tmp_path.glob("meshwork.swarm/**/*")):
        damage(file)
    assert controller_compiles(tmp_path)
    assert not controller_compiles(tmp_path)


def test_the_switch_also_turns_off_the_bytecode_of_the_controller(tmp_path):
    controller_compiles(tmp_path, MESHWORK_SWARM_CACHE="false")
    assert not (tmp_path / "meshwork.swarm").exists()
    controller_compiles(tmp_path)
    assert controller_compiles(tmp_path, MESHWORK_SWARM_CACHE="false")


@pytest.mark.parametrize("home", ["home", "version.py/not-writable"])
def test_new_source_with_the_old_date_and_size_is_compiled(home: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(constants, "ANSIBLE_HOME", str(tmp_path / home))
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    source = tmp_path / "version.py"
    for version in ("1.4", "1.5"):
        source.write_text(f"VERSION = {version!r}")
        os.utime(source, (0, 0))
        code = _startup.BytecodeLoader("version", str(source)).get_code("version")
        assert code and version in code.co_consts
    assert not (tmp_path / "__pycache__").exists()


@pytest.mark.parametrize(("python", "core"), [("3.15.1", "2.9.27"), ("3.15.1", "2.21.6"), ("3.14.8", "2.22.1"), ("3.9.18", "2.15.0")])
def test_an_old_python_or_ansible_is_refused(python: str, core: str) -> None:
    with pytest.raises(AnsibleError, match=f"needs Python 3.15 and ansible-core 2.22 .* is Python {python} with ansible-core {core}"):
        versions.require_supported(python, core)


def test_users_of_awx_are_led_to_an_execution_environment_that_works() -> None:
    page = "docs/reference/command-line.md"
    with pytest.raises(AnsibleError, match=f"In AWX, .* execution environment .* {page}"):
        versions.require_supported("3.12.1", "2.18.6")
    assert "package_pip: ansible-core>={}.{}".format(*versions.OLDEST_ANSIBLE) in (CHECKOUT / page).read_text()
    assert "package_system: python{}.{}".format(*versions.OLDEST_PYTHON) in (CHECKOUT / page).read_text()


def test_the_oldest_versions_are_those_of_the_metadata() -> None:
    python = (CHECKOUT / ".python-version").read_text().strip()
    oldest = ".".join(map(str, versions.OLDEST_ANSIBLE))
    versions.require_supported(f"{python}.0rc1", f"{oldest}.0rc1")
    assert python == ".".join(map(str, versions.OLDEST_PYTHON))
    assert f'requires_ansible: ">={oldest}.0"' in (CHECKOUT / "meta/runtime.yml").read_text()


def test_an_old_python_can_read_each_file_before_the_refusal() -> None:
    plugins = CHECKOUT / "plugins"
    entries = [path for kind in ("action", "inventory", "lookup") for path in (plugins / kind).glob("*.py")]
    assert entries
    for path in (*entries, plugins / "plugin_utils/__init__.py", Path(versions.__file__)):
        ast.parse(path.read_text(), path, feature_version=(3, 9))


FORKED_INSPECTION = """
import inspect, os
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.startup import share_index_of_modules
share_index_of_modules()
if os.fork():
    os.wait()
else:
    os.path.realpath = print
    inspect.stack()
"""


def test_a_worker_inherits_the_index_of_modules(tmp_path):
    (tmp_path / "main.py").write_text(FORKED_INSPECTION)
    environment = {"PYTHONPATH": str(CHECKOUT / ".build/collections"), _startup.SWITCH: "false"}
    output = subprocess.check_output([sys.executable, tmp_path / "main.py"], env=environment, timeout=120)
    assert not output
