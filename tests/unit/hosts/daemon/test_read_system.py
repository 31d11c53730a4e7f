# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the module finds the libraries of a host, and whether they work."""

import sys
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import venv
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.distribution import lacks_extra_modules
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_system import sdk_error
from docker.transport.basehttpadapter import BaseHTTPAdapter


def test_an_sdk_that_works_has_no_error() -> None:
    assert sdk_error() == ""


def test_an_sdk_from_before_requests_changed_its_adapters_has_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(BaseHTTPAdapter, "get_connection_with_tls_context")
    assert "Not supported URL scheme http+docker" in sdk_error()


def test_the_recorded_virtual_environment_comes_before_the_system(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = tmp_path / f"lib/python3.{sys.version_info[1]}/site-packages"
    (tmp_path / "pointer").write_text(f"{tmp_path}\n")
    monkeypatch.setattr(venv, "POINTER", str(tmp_path / "pointer"))
    monkeypatch.setattr(sys, "path", ["module.zip", "system"])
    venv.use_venv()
    assert sys.path == ["module.zip", "system"]
    folder.mkdir(parents=True)
    venv.use_venv()
    venv.use_venv()
    assert sys.path == ["module.zip", str(folder), "system"]


@pytest.mark.parametrize(
    ("version", "modules", "lacks"), [("10.0", "", True), ("10.0", "kernel/net/netfilter/xt_addrtype.ko.xz:", False), ("9.6", "", False)]
)
def test_only_rhel_10_needs_extra_modules(monkeypatch: pytest.MonkeyPatch, version: str, modules: str, lacks: bool) -> None:
    files = {"/etc/os-release": f'ID="rhel"\nVERSION_ID="{version}"', "/lib/modules/6.12/modules.dep": modules}
    monkeypatch.setattr(Host, "read", lambda _host, path: files.get(path))
    assert lacks_extra_modules(Host(), "6.12") == lacks
