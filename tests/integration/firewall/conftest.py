# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The same tests run on each firewall. For a new backend, add a class in test_hosts/ and an entry here."""

import os
import shutil
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import SEARCH_PATH

sys.path.insert(0, str(Path(__file__).parent))

from test_hosts.base import FirewallHost
from test_hosts.firewalld import FirewalldNftables
from test_hosts.lab_node import FirewalldIptables, Iptables, Ufw
from test_hosts.nftables import Nftables, NftablesDefaultDrop

IN_NAMESPACES: dict[str, Callable[[Path], FirewallHost]] = {
    "nftables": Nftables,
    "nftables-default-drop": NftablesDefaultDrop,
    "firewalld-nftables": FirewalldNftables,
}
ON_THE_LAB: dict[str, Callable[[Path], FirewallHost]] = {"iptables": Iptables, "ufw": Ufw, "firewalld-iptables": FirewalldIptables}
PROGRAMS = {
    "nftables": ("nft",),
    "nftables-default-drop": ("nft",),
    "firewalld-nftables": ("nft", "firewalld", "dbus-daemon", "iptables-save"),
}
FIREWALLS = IN_NAMESPACES | ON_THE_LAB
PARAMS = [
    *(
        # A separate firewalld takes minutes, and needs additional packages.
        pytest.param(name, marks=[pytest.mark.namespaces, *([pytest.mark.matrix] if name.startswith("firewalld") else [])])
        for name in IN_NAMESPACES
    ),
    *(pytest.param(name, marks=[pytest.mark.lab, pytest.mark.matrix]) for name in ON_THE_LAB),
]


@pytest.fixture(scope="session", params=PARAMS)
def shared_host(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[FirewallHost]:
    """One host with this firewall, for all tests."""
    missing = [program for program in PROGRAMS.get(request.param, ()) if not shutil.which(program, path=SEARCH_PATH)]
    if request.param in IN_NAMESPACES and (os.geteuid() or missing):
        pytest.fail(f"Run these tests as root, and install the missing programs with `make system`: {', '.join(missing) or 'none'}")
    created = FIREWALLS[request.param](tmp_path_factory.mktemp(request.param))
    try:
        yield created
    finally:
        created.close()


@pytest.fixture
def host(request: pytest.FixtureRequest, shared_host: FirewallHost) -> FirewallHost:
    """The host, without rules of the module."""
    test = request.function.__name__
    if test in shared_host.unsupported:
        pytest.skip(shared_host.unsupported[test])
    shared_host.reset()
    return shared_host
