# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the routes, the certificates and the listening sockets of a host of HAProxy."""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host
from .model import FILE, parse
from .send import failing_backends, open_endpoints, running_digest

CHAIN, KEY = "fullchain.pem", "privkey.pem"
"""The files of a certificate in the directories of certbot."""
_CERTIFICATE = re.compile(rb"-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----")
"""The first one in a file is that of the server. The file can also have its key."""
ADDITIONS = (".key", ".issuer", ".ocsp", ".sctl")
"""HAProxy does not take files with these extensions for certificates."""


def read_host(options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the results of the module `_edge_host`."""
    found: dict[str, Any] = {"open": open_endpoints(options["endpoints"])}
    text = Host().read(FILE)
    if options["step"] == "host":
        found["configured"] = asdict(parse(text)) if text else {}
        path = options["certificates"]
        return {**found, "sockets": read_sockets(), "certificates": read_certificates(path) if path else {}}
    if not text:
        return {**found, "configured": {}}
    if options["step"] == "ask":
        found["failing"] = failing_backends(text)
    return {**found, "configured": asdict(parse(text)), "running": running_digest()}


def read_sockets() -> str:
    """Return the output of ss(8). Without it, HAProxy fails at its start if a port is in use."""
    try:
        return Host().run(Command(("ss", "--no-header", "--listening", "--tcp", "--numeric", "--processes", "--cgroup"))).output
    except CommandFailed:
        return ""


def read_certificates(given: str) -> dict[str, Any]:
    """Return a `digest` that changes with each renewal, the `public` certificates in this file or directory, and those to be `linked`.

    HAProxy looks for a key only in FILE and FILE.key. If it would miss one, all certificates are linked. Raises CommandFailed.
    """
    path = Path(given)
    try:
        pairs = [(folder.name, folder / CHAIN, folder / KEY) for folder in _certbot_folders(path)] or _with_other_keys(path)
        files = [file for _name, chain, key in pairs for file in (chain, key)] or _loaded_by_haproxy(path)
        found = [_CERTIFICATE.search(file.read_bytes()) for file in sorted(files) if file.is_file()]
        sums = [(str(file), _file_digest(file)) for file in files]
    except OSError as error:
        raise CommandFailed(
            f"edge_certificates: cannot read {error.filename} ({error.strerror}). Run the role with `become: true`."
        ) from None
    linked = [{"name": name, "chain": str(chain), "key": str(key)} for name, chain, key in pairs]
    public = [match[0].decode() for match in found if match]
    return {"digest": hashlib.sha256(json.dumps(sorted(sums)).encode()).hexdigest(), "public": public, "linked": linked}


def _file_digest(path: Path) -> str:
    return hashlib.sha1(path.read_bytes(), usedforsecurity=False).hexdigest() if path.is_file() else ""


def _loaded_by_haproxy(path: Path) -> list[Path]:
    """Return the files of a directory without hidden ones, or a file with its key and other additions."""
    if path.is_dir():
        return [entry for entry in path.iterdir() if not entry.name.startswith(".")]
    return [entry for entry in path.parent.glob("*") if entry == path or entry.name.startswith(f"{path.name}.")]


def _with_other_keys(path: Path) -> list[tuple[str, Path, Path]]:
    """Return the name, the file and the key of each certificate, if one of them is NAME.crt with NAME.key. Raises CommandFailed."""
    candidates = _loaded_by_haproxy(path) if path.is_dir() else [path]
    files = [file for file in sorted(candidates) if file.is_file()]
    chains = [file for file in files if file.suffix not in ADDITIONS and b"BEGIN CERTIFICATE-" in file.read_bytes()]
    pairs = [(chain.name, chain, _key_of(chain)) for chain in chains]
    return pairs if any(key not in (chain, Path(f"{chain}.key")) for _name, chain, key in pairs) else []


def _key_of(chain: Path) -> Path:
    for key in (chain, Path(f"{chain}.key"), chain.with_suffix(".key")):
        if key.is_file() and b"PRIVATE KEY" in key.read_bytes():
            return key
    fix = f"Put it into {chain.with_suffix('.key')}. If this is the certificate of a CA, append it to the others, and move the file away"
    raise CommandFailed(f"edge_certificates: the certificate {chain} has no private key. {fix}.")


def _certbot_folders(path: Path) -> list[Path]:
    """Return certbot's folders for /etc/letsencrypt, its directory `live`, a directory in it, or a certificate there.

    The list is empty if HAProxy can load the path itself.
    """
    if path.is_file():
        complete = b"PRIVATE KEY" in path.read_bytes() or Path(f"{path}.key").exists()
        candidates = [path.parent] if path.name in (CHAIN, "cert.pem") and not complete else []
    elif (path / CHAIN).is_file():
        candidates = [path]
    elif (path / "live").is_dir() and (path / "renewal").is_dir():
        candidates = sorted(path.glob("live/*"))
    else:
        entries = sorted(path.glob("[!.]*"))
        candidates = [] if any(entry.is_file() and entry.name != "README" for entry in entries) else entries
    return [folder for folder in candidates if os.path.lexists(folder / CHAIN) and os.path.lexists(folder / KEY)]
