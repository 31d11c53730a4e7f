# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects the controller with an Engine: over a socket, TLS or SSH, with the addresses of DOCKER_HOST."""

import re
import shlex
import socket
import ssl
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from typing import IO
from urllib.parse import SplitResult, unquote, urlsplit

from ...module_utils._base.core.errors import EngineUnreachable, SwarmError
from ...module_utils._base.engine.client import Engine
from ...module_utils._base.engine.plain import UNIX, PlainEngine, unix_socket
from ...module_utils._base.system import connections

FORMS = "unix:///var/run/docker.sock, ssh://user@host or tcp://host:2376"


@dataclass(frozen=True)
class Access:
    """How to connect. `timeout` limits each wait, in seconds. With `become`, the docker CLI behind SSH runs with sudo."""

    timeout: float = 10
    tls: bool = True
    ca_path: str | None = None
    client_cert: str | None = None
    client_key: str | None = None
    ssh_args: Sequence[str] = ()
    become: bool = False


def parse_address(address: str) -> SplitResult:
    """Return the parts of the address of an Engine. Raises SwarmError, without a password that the address can have."""
    try:
        url = urlsplit(address)
        remote = url.scheme in ("ssh", "tcp") and url.hostname and url.port != 0 and url.password is None
        if (remote and (url.scheme == "ssh" or not url.path.strip("/"))) or address.startswith(f"{UNIX}/"):
            return url
    except ValueError:
        pass
    raise SwarmError(f"{address.rpartition('@')[2]!r} is not valid. Use an address without a password, such as {FORMS}.")


@contextmanager
def open_engine(address: str, access: Access) -> Iterator[Engine]:
    """Yield the Engine at an address. Raises SwarmError."""
    url = parse_address(address)
    with ExitStack() as stack:
        errors = stack.enter_context(tempfile.TemporaryFile())

        def connect() -> socket.socket:
            if url.scheme == "ssh":
                return stack.enter_context(_ssh(url, access, errors))
            if url.scheme == "tcp":
                return stack.enter_context(_tcp(url, access))
            return stack.enter_context(unix_socket(address, access.timeout))

        try:
            yield stack.enter_context(closing(PlainEngine(address, connect)))
        except EngineUnreachable as error:
            errors.seek(0)
            ssh_errors = errors.read().decode(errors="replace").strip().splitlines()
            if ssh_errors:
                raise EngineUnreachable(ssh_errors[-1]) from None
            # the fixes in the messages of the modules are for a host on which Ansible runs them
            reason = error.__context__ if isinstance(error.__context__, OSError) else error
            raise EngineUnreachable(str(reason)) from None


def _tcp(url: SplitResult, access: Access) -> socket.socket:
    if not access.tls:
        return connections.connect(url.hostname or "", url.port or 2375, access.timeout)
    try:
        context = ssl.create_default_context(cafile=access.ca_path)
        # Python would refuse the certificates of Docker's own instructions, whose CA has no key usage
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        if access.client_cert:
            context.load_cert_chain(access.client_cert, access.client_key, password="")
    except OSError as error:
        raise SwarmError(f"cannot load the certificates ({error.strerror}). Check ca_path, client_cert and client_key.") from None
    return context.wrap_socket(connections.connect(url.hostname or "", url.port or 2376, access.timeout), server_hostname=url.hostname)


@contextmanager
def _ssh(url: SplitResult, access: Access, errors: IO[bytes]) -> Iterator[socket.socket]:
    """Connect as the docker CLI does. The program ssh uses the user's configuration, agent and known hosts."""
    command = _ssh_command(url, access)
    ours, theirs = socket.socketpair()
    with ours:
        with theirs:
            process = subprocess.Popen(command, stdin=theirs.fileno(), stdout=theirs.fileno(), stderr=errors)
        try:
            ours.settimeout(access.timeout)
            yield ours
        finally:
            process.kill()
            process.wait()


def _ssh_command(url: SplitResult, access: Access) -> list[str]:
    command = ["ssh", *access.ssh_args, "-T", "-o", "BatchMode=yes"]
    if url.username:
        command += ["-l", unquote(url.username)]
    if url.port:
        command += ["-p", str(url.port)]
    # ssh_config distinguishes the case of a host, but url.hostname is in lowercase
    host = re.sub(r":\d*$", "", url.netloc.rpartition("@")[2]).strip("[]")
    command += ["--", host]
    if access.become:
        command += ["sudo", "-n"]
    command.append("docker")
    if url.path.strip("/"):
        command.append(shlex.quote(f"--host={UNIX}{unquote(url.path)}"))
    return [*command, "system", "dial-stdio"]
