# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests which features the kernel supports, in a temporary network namespace.

A thread leaves the network namespace of the host for a new one (unshare(2)), and the programs that it starts run there, too. The namespace
has no name and no file. So it disappears with the thread, together with everything in it, even after an error. The kernel loads the module
of a feature when it is used, as it does for Docker.
"""

from __future__ import annotations

import ctypes
import os
import shlex
import socket
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import TypeVar

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed, SwarmError
from ..._base.kernel import ipvs
from ..._base.system.distribution import is_container
from ..._base.system.host import Host
from .model import IPVS, Feature, FeatureError

CLONE_NEWNET = 0x40000000
Result = TypeVar("Result")


def check_features(host: Host, features: Iterable[Feature]) -> dict[str, FeatureError | None]:
    """Return the error of each feature's test, by the name of the feature. None if it is supported. Raises SwarmError without root."""
    requested = tuple(features)
    if not requested:
        return {}
    return in_new_namespace(lambda: _test_all(host, requested))


def in_new_namespace(work: Callable[[], Result]) -> Result:
    """Return the result of a function in a temporary network namespace. Raises SwarmError without root."""
    with ThreadPoolExecutor(1) as pool:
        pool.submit(_enter_new_namespace).result()
        return pool.submit(work).result()


def _test_all(host: Host, features: tuple[Feature, ...]) -> dict[str, FeatureError | None]:
    if _supports_all(host, features):
        return {feature.name: None for feature in features}
    # without the interfaces of the first attempt
    _enter_new_namespace()
    return {feature.name: _test(host, feature) for feature in features}


def _enter_new_namespace() -> None:
    library = ctypes.CDLL(None, use_errno=True)
    if library.unshare(CLONE_NEWNET) != 0:
        reason = os.strerror(ctypes.get_errno())
        lacks_privileges = os.geteuid() == 0 and is_container(Host())
        fix = "Start this container with `--privileged`" if lacks_privileges else "Run as root: set `become: true`"
        raise SwarmError(f"Cannot create a network namespace on this host: {reason}. {fix}.")


def _supports_all(host: Host, features: tuple[Feature, ...]) -> bool:
    """Return whether the first test of each feature succeeds. Most hosts support all, and two programs can test that instead of a dozen."""
    commands = [words for feature in features for words in feature.tests[0]]
    batches = combine([words for words in commands if words != IPVS])
    try:
        passed = bool(batches) and all(host.has(batch.argv[0]) and host.run(batch).status == 0 for batch in batches)
    except CommandFailed:
        return False
    return passed and (IPVS not in commands or _add_ipvs_service(host) is None)


def combine(commands: Iterable[str]) -> tuple[Command, ...]:
    """Combine commands of ip(8) and iptables(8) into the input of one program each. Return nothing if another program is among them."""
    links: list[str] = []
    tables: dict[str, list[str]] = {}
    for words in commands:
        quoted = [f'"{word}"' if " " in word else word for word in shlex.split(words)]
        program, *arguments = quoted
        if program == "ip":
            links.append(" ".join(arguments))
        elif program == "iptables":
            # iptables -w [-t TABLE] RULE
            table, rule = (arguments[2], arguments[3:]) if arguments[1] == "-t" else ("filter", arguments[1:])
            tables.setdefault(table, []).append(" ".join(rule))
        else:
            return ()
    rules = ""
    for table, lines in tables.items():
        rules += "\n".join([f"*{table}", *lines, "COMMIT"]) + "\n"
    link_lines = "".join(f"{line}\n" for line in links)
    batches = (("ip", "-batch", "-"), link_lines), (("iptables-restore", "--noflush", "--wait=10"), rules)
    return tuple(Command(argv, text) for argv, text in batches if text)


def _test(host: Host, feature: Feature) -> FeatureError | None:
    error = None
    for commands in feature.tests:
        error = next(filter(None, (_run(host, command) for command in commands)), None)
        if error is None:
            return None
    return error


def _run(host: Host, words: str) -> FeatureError | None:
    if words == IPVS:
        return _add_ipvs_service(host)
    command = Command(tuple(shlex.split(words)))
    program = command.argv[0]
    if not host.has(program):
        return FeatureError(f"{program} is not installed", program)
    try:
        done = host.run(command)
    except CommandFailed as error:
        return FeatureError(str(error))
    if done.status == 0:
        return None
    output = (done.errors.strip() or done.output.strip() or f"status {done.status}").splitlines()
    return FeatureError(f"`{command}`: {output[0]}")


def _add_ipvs_service(host: Host) -> FeatureError | None:
    """Add an IPVS service by firewall mark, as Docker does. The kernel loads the scheduler automatically, but not IPVS."""
    try:
        ipvs.change(("-A", "-f", "256"))
    except OSError:
        _load_ipvs(host)
    else:
        return None
    try:
        ipvs.change(("-A", "-f", "256"))
    except OSError as error:
        return FeatureError(str(error.strerror))
    return None


def request_module(name: str) -> None:
    """Ask the kernel for a module, as Docker does in a container. The kernel does not report whether it has loaded it.

    For an unknown interface, it requests the module of that name, with the files and the options of the outer host
    (dev_load in net/core/dev_ioctl.c).
    """
    with suppress(OSError):
        socket.if_nametoindex(name)


def _load_ipvs(host: Host) -> None:
    if is_container(host):
        request_module("ip_vs")
    elif host.has("modprobe"):
        host.run(Command(("modprobe", "--quiet", "ip_vs")))
