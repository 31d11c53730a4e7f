# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module host in Docker-in-Docker, and on the 32-bit Raspberry Pi OS."""

import socket
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.apply import HostWork
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import OPTIONS, FeatureError
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.read import read_requestable

from .test_outer_host import CONTAINER, FORWARDS, SWARM

BRIDGES = "/proc/sys/net/bridge"
PRIVILEGED = {
    "/proc/self/status": "CapEff:\t000001ffffffffff\n",
    "/proc/self/uid_map": "         0          0 4294967295\n",
    "/proc/modules": "",
}


def container(files):
    return SimpleNamespace(read=files.get, exists=lambda path: files.get(path) is not None)


def planned(files):
    return plan_host(SWARM, replace(CONTAINER, parameters=FORWARDS, requestable=read_requestable(container(files))))


def apply_first_step(files):
    HostWork({name: option.get("default") for name, option in OPTIONS.items()}, container(files)).apply(planned(files).steps[0])


def test_a_container_without_the_files_of_modules_gets_br_netfilter_from_the_kernel(monkeypatch):
    files = dict(PRIVILEGED)
    plan = planned(files)
    assert plan.problems == ()
    assert plan.steps[0].description == "load kernel modules br_netfilter"
    assert "outer host" in plan.steps[0].impact

    def load(name):
        files[BRIDGES] = name
        raise OSError("no interface with this name")

    monkeypatch.setattr(socket, "if_nametoindex", load)
    apply_first_step(files)
    assert files[BRIDGES] == "br_netfilter"
    assert plan_host(SWARM, replace(plan.after, requestable=read_requestable(container(files)))).steps == ()


def test_a_module_that_the_outer_host_lacks_has_its_fix(monkeypatch):
    monkeypatch.setattr(socket, "if_nametoindex", lambda _name: 0)
    with pytest.raises(CommandFailed, match="`modprobe --all br_netfilter` on the outer host"):
        apply_first_step(PRIVILEGED)


@pytest.mark.parametrize(
    "files", [{"/proc/self/status": "CapEff:\t00000000a80425fb\n"}, {"/proc/self/uid_map": "0 100000 65536\n"}, {"/proc/modules": None}]
)
def test_the_plan_stops_if_the_kernel_would_ignore_the_request(files):
    (problem,) = planned({**PRIVILEGED, **files}).problems
    assert "`modprobe --all br_netfilter` on the outer host" in problem.fix


@pytest.mark.parametrize("outer", [None, CONTAINER.outer])
def test_a_32_bit_system_without_ipsec_needs_the_64_bit_one(outer):
    parameters = {row.key: row.value for row in SWARM.parameters}
    works = replace(CONTAINER, release="6.12.47+rpt-rpi-v8", parameters=parameters, outer=outer, is_arm32_on_64=True)
    fails = replace(works, features={**works.features, "esp": FeatureError("RTNETLINK answers: Operation not supported")})
    (problem,) = plan_host(SWARM, fails).problems
    assert problem.fix == "install the 64-bit system on this host, or use no encrypted networks"
    assert plan_host(replace(SWARM, encrypted=False), fails).problems == plan_host(SWARM, works).problems == ()
    assert "modules" in plan_host(SWARM, replace(fails, is_arm32_on_64=False)).problems[0].fix
