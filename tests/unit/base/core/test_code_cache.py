# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cache returns what was stored or nothing, whatever has happened to its folder."""

import os
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import code_cache, payload
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.code_cache import CodeCache

LIMIT = 10_000


@pytest.fixture
def folder(tmp_path):
    return tmp_path / "cache"


@pytest.fixture
def cache(folder):
    filled = CodeCache(str(folder), LIMIT)
    filled.put("a", b"code")
    filled.put("b", b"other code")
    return filled


def test_only_the_owner_can_read_what_is_stored(cache, folder):
    assert (cache.get("a"), cache.get("c")) == (b"code", None)
    assert [path.stat().st_mode & 0o777 for path in (folder, folder / "a")] == [0o700, 0o600]


DAMAGES = {
    "empty": lambda file: file.write_bytes(b""),
    "incomplete": lambda file: file.write_bytes(file.read_bytes()[:-1]),
    "changed": lambda file: file.write_bytes(file.read_bytes().replace(b"code", b"cove")),
    "of another key": lambda file: shutil.copy(file.with_name("b"), file),
    "writable": lambda file: file.chmod(0o666),
    "pipe": lambda file: (file.unlink(), os.mkfifo(file, 0o600)),
}


@pytest.mark.parametrize("damage", DAMAGES)
def test_a_damaged_file_is_ignored_and_replaced(cache, folder, damage):
    DAMAGES[damage](folder / "a")
    assert cache.get("a") is None
    cache.put("a", b"code")
    assert cache.get("a") == b"code"


def test_a_link_to_a_file_is_not_followed(cache, folder, tmp_path):
    target = (folder / "a").rename(tmp_path / "target")
    (folder / "a").symlink_to(target)
    assert cache.get("a") is None
    cache.put("a", b"new")
    assert target.read_bytes().endswith(b"code")


@pytest.mark.parametrize("flaw", ["link", "owner", "group", "world"])
def test_a_foreign_folder_is_neither_read_nor_written(cache, folder, flaw, monkeypatch):
    if flaw == "link":
        folder.symlink_to(folder.rename(folder.with_name("target")))
    elif flaw == "owner":
        monkeypatch.setattr(os, "geteuid", lambda: os.getuid() + 1)
    else:
        folder.chmod({"group": 0o770, "world": 0o707}[flaw])
    cache.put("c", b"new")
    assert cache.get("a") is None
    assert sorted(os.listdir(folder)) == ["a", "b"]


def test_one_process_stops_at_the_limit(cache, folder):
    for number in range(30):
        cache.put(str(number), bytes(1000))
    assert LIMIT / 2 < sum(file.stat().st_size for file in folder.iterdir()) <= LIMIT


def test_later_processes_remove_the_oldest_files(folder):
    for number in range(30):
        CodeCache(str(folder), LIMIT).put(str(number), bytes(1000))
        os.utime(folder / str(number), (number, number))
    assert sorted(os.listdir(folder)) == ["25", "26", "27", "28", "29"]


def test_the_last_space_is_left_to_other_programs(folder, tmp_path, monkeypatch):
    monkeypatch.setattr(code_cache, "KEPT_FREE", shutil.disk_usage(tmp_path).total)
    CodeCache(str(folder), LIMIT).put("a", b"code")
    assert os.listdir(folder) == []


MODULE = """
import inspect, os, sys, zipimport
sys.path.insert(0, {archive!r})
from core import payload
payload.FOLDER, os.environ[payload.ACCESS] = {folder!r}, {access!r}
payload.os = type("Os", (), dict(vars(os), geteuid=lambda: {user}))
payload.compile_once(zipimport.zipimporter({archive!r}))
sys.addaudithook(lambda event, values: event == "compile" and str(values[1]).endswith("release.py") and print("compiled"))
from core import release
assert release.version.__code__.co_filename == release.__file__
assert "def version" in inspect.getsource(release)
print(release.version())
"""


@pytest.fixture
def start(folder, tmp_path_factory):
    """Starts a Python with a new ZIP file, as Ansible does."""

    def output(version, access=payload.WRITE, user=0):
        archive = tmp_path_factory.mktemp("payload") / "payload.zip"
        with zipfile.ZipFile(archive, "w") as files:
            files.writestr("core/__init__.py", "")
            files.writestr("core/release.py", f"def version(): return {version}")
            for module in (payload, code_cache):
                files.write(module.__file__, f"core/{Path(module.__file__).name}")
        code = MODULE.format(archive=str(archive), folder=str(folder), access=access, user=user)
        return subprocess.check_output([sys.executable, "-c", code], text=True, timeout=120).split()

    return output


def test_a_host_compiles_each_source_once(start):
    assert start(1) == ["compiled", "1"]
    assert start(2) == ["compiled", "2"]
    assert start(1) == start(1, payload.READ) == ["1"]
    assert start(1, access="") == ["compiled", "1"]


@pytest.mark.parametrize(("access", "user"), [(payload.READ, 0), ("", 0), (payload.WRITE, 1000)])
def test_only_root_writes_and_only_if_the_controller_allows_it(start, folder, access, user):
    assert start(1, access, user) == ["compiled", "1"]
    assert not folder.exists()
