# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a swarm in production needs outside of its nodes: an ACME server, a DNS provider, a repository of restic and a receiver of alerts.

They run in the namespace of the lab. Their files stay in a folder, so that a later run continues with the same swarm.
"""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .machines import LAB, eventually, run
from .registry import PROGRAMS

ADDRESS = "10.97.0.1"
ACME, HOOKS, RESTIC = f"https://{ADDRESS}:14000/dir", f"http://{ADDRESS}:8100", f"http://{ADDRESS}:8101"
S3 = f"http://{ADDRESS}:8333"
FIRST_NODE = "10.97.0.11"
"""Where the ACME server sends an HTTP challenge, for any name."""
DNS_TOKEN = "token-of-the-dns-provider"


def program(name: str) -> str:
    """A program of the packages of Debian that this file needs."""
    folder = run([str(LAB), "unpack", "pebble", "promtool", "restic-rest-server"], timeout=1800).stdout.strip()
    return f"{folder}/usr/bin/{name}"


@dataclass(frozen=True)
class Outside:
    """The running servers."""

    netns: str
    folder: Path

    @property
    def acme_certificate(self) -> Path:
        """The certificate with which the ACME server itself answers."""
        return self.folder / "acme.pem"

    @property
    def roots(self) -> Path:
        """The roots of the certificates that it issues. It has a new one after each start."""
        return self.folder / "roots.pem"

    def inside(self, *argv: str) -> list[str]:
        return ["ip", "netns", "exec", self.netns, *argv]

    def curl(self, *words: str) -> subprocess.CompletedProcess[str]:
        return run(self.inside("curl", "--silent", "--show-error", "--fail", "--noproxy", "*", "--max-time", "20", *words), check=False)

    def alerts(self) -> list[dict[str, Any]]:
        """The alerts that Alertmanager has sent in this run."""
        return [alert for line in (self.folder / "alerts").read_text().splitlines() for alert in json.loads(line)["alerts"]]


@contextmanager
def serving(netns: str, folder: Path) -> Iterator[Outside]:
    """Run the servers until the end of the block."""
    outside = Outside(netns, folder)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "alerts").write_text("")
    only_dns = ("-http01=", "-https01=", "-tlsalpn01=", "-doh=", "-dns01=127.0.0.1:8053", "-management=127.0.0.1:8055")
    # by default, pebble waits and refuses requests at random
    pebble = ("env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", program("pebble"))
    servers = {
        "dns": (program("pebble-challtestsrv"), *only_dns, f"-defaultIPv4={FIRST_NODE}", "-defaultIPv6="),
        "hooks": (sys.executable, str(Path(__file__).with_name("outside_hooks.py")), ADDRESS, "8100", DNS_TOKEN, str(folder)),
        "pebble": (*pebble, "-dnsserver=127.0.0.1:8053", f"-config={_configure_pebble(outside)}"),
    }
    with ExitStack() as stack:
        stack.enter_context(serving_restic(netns, folder))
        for name, argv in servers.items():
            stack.enter_context(_running(outside, name, *argv))
        request = ("--cacert", str(outside.acme_certificate), f"https://{ADDRESS}:15000/roots/0")
        root = eventually(lambda: outside.curl(*request).stdout, bool, 120, "pebble answers")
        with outside.roots.open("a") as roots:
            roots.write(root)
        yield outside


@contextmanager
def serving_restic(netns: str, folder: Path) -> Iterator[None]:
    """Run only the server of restic until the end of the block."""
    (folder / "restic").mkdir(parents=True, exist_ok=True)
    options = ("--no-auth", f"--listen={RESTIC.removeprefix('http://')}", f"--path={folder / 'restic'}")
    with _running(Outside(netns, folder), "restic", program("restic-rest-server"), *options):
        yield


@contextmanager
def serving_s3(netns: str, folder: Path, key_id: str, key: str) -> Iterator[None]:
    """Run SeaweedFS, the program weed in LAB_PROGRAMS, as a server of S3 with this key and without a bucket."""
    outside = Outside(netns, folder)
    (folder / "s3").mkdir(parents=True)
    identity = {"name": "owner", "credentials": [{"accessKey": key_id, "secretKey": key}], "actions": ["Admin", "Read", "List", "Write"]}
    (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
    storage = (f"-dir={folder}/s3", "-ip=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=64", "-volume.max=32")
    s3 = ("-s3", f"-s3.ip.bind={ADDRESS}", f"-s3.config={folder}/s3.json")
    with _running(outside, "s3", f"{PROGRAMS}/weed", "server", *storage, *s3):
        eventually(lambda: outside.curl(f"{S3}/status").returncode, lambda status: status == 0, 180, "the server of S3 answers")
        yield


@contextmanager
def _running(outside: Outside, name: str, *argv: str) -> Iterator[None]:
    with (
        (outside.folder / f"{name}.log").open("a") as log,
        subprocess.Popen(outside.inside(*argv), stdin=subprocess.DEVNULL, stdout=log, stderr=log) as server,
    ):
        try:
            yield
        finally:
            server.kill()


def _configure_pebble(outside: Outside) -> Path:
    certificate, key, config = outside.acme_certificate, outside.folder / "acme.key", outside.folder / "pebble.json"
    if not certificate.exists():
        request = f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext subjectAltName=IP:{ADDRESS}"
        run([*request.split(), "-keyout", str(key), "-out", str(certificate)])
    addresses = {"listenAddress": f"{ADDRESS}:14000", "managementListenAddress": f"{ADDRESS}:15000"}
    config.write_text(json.dumps({"pebble": {**addresses, "httpPort": 80, "certificate": str(certificate), "privateKey": str(key)}}))
    return config
