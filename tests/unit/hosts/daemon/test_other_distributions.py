# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What differs on RHEL and on Raspberry Pi OS. Their files and programs are simulated."""

import shlex
import subprocess
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Step
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system import distribution
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_engine import read_engine
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import read_backend
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_iptables import read_peers
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_system import kernel_companions
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.apply import HostWork
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.calls import ChangeFile
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.files import FORWARDING_DROP_IN, FORWARDING_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.forwarding import forwarding_files
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import OPTIONS, parse_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.observed import Observed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.sysctl import read_settings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from fakes.evidence import recorded

from .test_plan_role import bare, install
from .test_server_images import DEBIAN, ROCKY, Server

DEFAULTS = {name: option.get("default") for name, option in OPTIONS.items()}


@pytest.mark.parametrize(("ending", "kernel"), [("x86_64", "kernel"), ("x86_64_v2", "kernel"), ("aarch64+64k", "kernel-64k")])
def test_the_running_kernel_gets_its_modules_although_newer_ones_exist(ending, kernel):
    release, package = f"6.12.0-55.el10.{ending}", f"{kernel}-modules-extra"
    companions = tuple(kernel_companions(Server(ROCKY, release), "dnf", release))
    work = install(bare("rocky", companions=companions, available={package: ("6.12.0-55.el10", "6.12.0-124.el10")}))
    assert f"{package}-{release.removesuffix('+64k')}" in work["packages"]
    assert work["allow_downgrade"]
    assert not install(bare("rocky"))["allow_downgrade"]


def test_a_kernel_without_its_modules_has_no_set_of_peers():
    refused = Finished(1, "", "ipset v7.22: Kernel error received: Invalid argument")
    assert read_peers(SimpleNamespace(read=ROCKY.get, run=lambda _command: refused), 4) == (None, True)
    with pytest.raises(CommandFailed):
        read_peers(SimpleNamespace(read=DEBIAN.get, run=lambda _command: refused), 4)


def test_the_warnings_about_nftables_follow_its_unit(tmp_path, monkeypatch):
    main, included = tmp_path / "nftables.conf", tmp_path / "main.nft"
    main.write_text(f'include "{tmp_path}/*"')
    included.write_text("flush ruleset\ntable inet own { chain in { type filter hook input priority 0; reject; }; }")
    unit = (
        f"ExecStart={{ path=/sbin/nft ; argv[]=/sbin/nft -f {main} ; ignore_errors=no }}\n"
        f'ExecReload={{ path=/sbin/nft ; argv[]=/sbin/nft flush ruleset; include "{main}"; ; ignore_errors=no }}\n'
    )
    host = SimpleNamespace(
        read=lambda path: Path(path).read_text() if Path(path).is_relative_to(tmp_path) else None,
        run=lambda _command: Finished(0, unit, ""),
    )
    host.exists = lambda path: path.endswith("nftables.service")
    monkeypatch.setattr(read_backend, "_read_nftables", lambda _host: (("nftables.service",), False, ()))
    reload, flush, not_loaded = read_backend.firewall_hints(host)
    assert f"`nft -f {main}`" in reload
    assert flush.startswith(f"{included}: `flush ruleset`")
    assert f"`nft -f {main}`" in not_loaded


@pytest.mark.parametrize(
    ("files", "warns"),
    [
        ({"cgroup.controllers": "cpuset cpu io pids\n"}, True),
        ({"cgroup.controllers": "cpuset cpu io memory pids\n"}, False),
        ({"cpu": ""}, True),
        ({"cpu": "", "memory": ""}, False),
    ],
)
def test_the_plan_names_a_kernel_without_the_memory_cgroup(files, warns):
    lacks = distribution.lacks_memory_cgroup(Server({f"/sys/fs/cgroup/{name}": text for name, text in files.items()}))
    desired = parse_host(DEFAULTS)
    found = Observed(features={feature.name: None for feature in desired.features}, lacks_memory_cgroup=lacks)
    assert ("cgroup_enable=memory" in str(plan_host(desired, found).warnings)) == warns


def test_doctor_names_the_files_whose_reload_closes_the_ports():
    hosts = recorded()
    before = find_notes(read_cluster(hosts))
    hosts["node2"]["settings"].update(firewall_hints=["/etc/nftables.conf: it flushes."], against_forwarding=["/etc/sysctl.conf"])
    added = [(note.host, note.subject) for note in find_notes(read_cluster(hosts)) if note not in before]
    assert added == [("node2", "nftables"), ("node2", "/etc/sysctl.conf")]


def test_doctor_names_an_engine_that_ignores_memory_limits():
    hosts = recorded()
    for name, has_limits in (("node1", True), ("node2", False)):
        hosts[name]["engine"] = read_engine({"/info": {"MemoryLimit": has_limits}})
    assert [note.host for note in find_notes(read_cluster(hosts)) if "cgroup_enable=memory" in note.text] == ["node2"]


@pytest.mark.parametrize("has_selinux", [True, False])
def test_the_module_labels_the_override_of_forwarding(has_selinux):
    host = Mock(has=lambda _program: has_selinux)
    HostWork(DEFAULTS, host).apply(Step("write", FORWARDING_FILE, "", ChangeFile(FORWARDING_FILE, "text", "")))
    assert [call.args[0].argv for call in host.output.mock_calls] == [("restorecon", "-R", "-i", "/run/sysctl.d")] * has_selinux


def test_each_start_of_docker_labels_the_override_of_forwarding(tmp_path):
    drop_in = forwarding_files(read_settings("/etc/sysctl.d/60-own.conf", "net.ipv4.ip_forward=0"))[FORWARDING_DROP_IN]
    command = shlex.split(drop_in.partition("ExecStartPost=-")[2].replace("/run/sysctl.d", f"{tmp_path}/sysctl.d"))
    (tmp_path / "restorecon").write_text('#!/bin/sh\nls "$3"')
    (tmp_path / "restorecon").chmod(0o755)
    labeled = subprocess.check_output(command, env={"PATH": f"{tmp_path}:/usr/bin:/bin"}, text=True)
    assert labeled.split() == [Path(FORWARDING_FILE).name]
