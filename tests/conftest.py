# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the checkout importable as ``ansible_collections.meshwork.swarm``, in any folder."""

import gc
import ipaddress
import os
import shutil
import socket
import sys
from pathlib import Path
from typing import Any

import pytest
from hypothesis import settings
from hypothesis.internal.conjecture import providers

CHECKOUT = Path(__file__).resolve().parents[1]
COLLECTIONS = CHECKOUT / ".build" / "collections"


def link_checkout() -> None:
    link = COLLECTIONS / "ansible_collections" / "meshwork" / "swarm"
    if not link.is_symlink():
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(Path("../../../.."), target_is_directory=True)


link_checkout()
sys.path.insert(0, str(COLLECTIONS))
# tests import the package `fakes`, and the programs of the make targets by their names
sys.path[:0] = [str(CHECKOUT / "tests"), str(CHECKOUT / "tests" / "bin")]

# Without a deadline, since the machine can be busy. `make check PARTS=properties` draws new examples, and ten times more.
settings.register_profile("fixed", deadline=None, derandomize=True)
settings.register_profile("random", deadline=None, max_examples=1000, print_blob=True)
settings.load_profile("fixed")


def only_on_this_machine(method: str) -> None:
    """Fail a test whose code sends to another address from the namespace of pytest. There, the lab's addresses belong to strangers.

    Also hide the Engine of this machine.
    """
    original, namespace = getattr(socket.socket, method), os.readlink("/proc/self/ns/net")

    def guarded(self: socket.socket, *arguments: Any) -> Any:
        if arguments[-1] in ("/var/run/docker.sock", "/run/docker.sock"):
            raise FileNotFoundError("No such file: tests do not use the Engine of this machine")
        sends = self.family in (socket.AF_INET, socket.AF_INET6) and (method == "sendto" or self.type == socket.SOCK_STREAM)
        if sends and os.readlink("/proc/thread-self/ns/net") == namespace:
            host = arguments[-1][0]
            # the kernel refuses a connection to the broadcast address without a packet
            silent = host == "255.255.255.255" and method != "sendto"
            assert silent or host == "localhost" or ipaddress.ip_address(host).is_loopback, (
                f"a test must not send to {host} outside of a lab"
            )
        return original(self, *arguments)

    setattr(socket.socket, method, guarded)


for each in ("connect", "connect_ex", "sendto"):
    only_on_this_machine(each)


def pytest_configure(config: pytest.Config) -> None:
    """Ignore the constants of the source code, which Hypothesis uses as examples. Each change of the code would change the examples."""
    config.addinivalue_line("markers", "programs(*names): the test needs these programs")
    if config.getoption("--hypothesis-profile") != "random":
        providers.is_local_module_file = lambda _path: False


def pytest_runtest_setup(item: pytest.Item) -> None:
    """Skip a test whose programs are missing. `make test` has installed them, so there it fails."""
    needed = [name for marker in item.iter_markers("programs") for name in marker.args]
    missing = ", ".join(name for name in needed if not shutil.which(name))
    if missing and os.environ.get("REQUIRE_PROGRAMS"):
        pytest.fail(f"not installed: {missing}. Add the package to requirements/debian.txt.", pytrace=False)
    if missing:
        pytest.skip(f"not installed: {missing}")


def pytest_collection_finish() -> None:
    """Keep the garbage collector from visiting all modules and tests again and again. They live until the end."""
    gc.collect()
    gc.freeze()


def pytest_addoption(parser: pytest.Parser) -> None:
    """Options of the tests in tests/unit/plans and tests/unit/site."""
    parser.addoption("--full-size", action="store_true", help="plan a site with 1000 hosts and 5000 services, instead of a tenth of them")
    parser.addoption("--write-plans", action="store_true", help="update the plan.yml of all golden cases, and other generated files")
