# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a node the runner of a CI job: its Docker starts containers that stand for hosts, and this machine can use its socket."""

import hashlib
import json
import os
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from . import access, layers, registry
from .catalog import SUITE
from .command import run
from .debian import Release
from .errors import LabError
from .image import bootstrap, write_package_index
from .recipe import ENGINE_PACKAGES
from .state import STATE_ROOT, Lab, cache_folder, locked

NODE = "node1"
IMAGE = "meshwork-lab-host:13"
_INSTALLED = ("systemd", "python3", "ca-certificates")
_FOR_THE_DOCKERFILE = ("systemd-sysv", "dbus", "openssh-server", "sudo", "python3-apt", "iproute2", "iputils-ping", "kmod", "procps")
_IN_APT_SOURCE = (*_FOR_THE_DOCKERFILE, "curl", "tcpdump", *ENGINE_PACKAGES[SUITE], "iptables", "ipset", "nftables", "ufw", "apparmor")
_APT_SOURCE = "var/lib/meshwork-apt"
_FILES = {
    "etc/apt/sources.list": f"deb [trusted=yes] file:/{_APT_SOURCE} ./\n",
    "etc/docker/daemon.json": json.dumps({"registry-mirrors": [registry.URL]}),
    # as in Debian's official image
    "usr/sbin/policy-rc.d": "#!/bin/sh\nexit 101\n",
}
_DEADLINE = 1800


def prepare(lab: Lab, report: Callable[[str], None]) -> dict[str, str]:
    """Give the node Docker and the image, and serve nginx:1.27. Returns the environment for the molecule scenario."""
    nginx = layers.ensure("nginx", [], report)
    with locked(STATE_ROOT / f"{lab.name}.lock"):
        registry.serve(lab, {"nginx": nginx}, report)
    install = "apt-get -qq update && apt-get -qq install --no-install-recommends docker.io docker-cli"
    apparmor = " apparmor" if lab.options.cloud else ""
    access.on_node(lab, NODE, [f"command -v dockerd || {{ {install}{apparmor}; }}"], timeout=_DEADLINE)
    if not access.on_node(lab, NODE, ["docker", "images", "--quiet", IMAGE]).strip():
        _import(lab, ensure_image(report))
    return {"DOCKER_HOST": f"unix://{_forward_socket(lab)}", "SWARM_TEST_IMAGE": IMAGE}


def ensure_image(report: Callable[[str], None]) -> Path:
    """The archive of a Debian with systemd and without Docker. Its apt source and its registry mirror replace the internet."""
    recipe = json.dumps([SUITE, _INSTALLED, _IN_APT_SOURCE, _FILES])
    folder = cache_folder() / f"container-host-{hashlib.sha256(recipe.encode()).hexdigest()[:12]}"
    with locked(cache_folder() / "containers.lock"):
        if not folder.exists():
            report(f"building the container image {IMAGE} (only once, it is stored in {cache_folder()})")
            with tempfile.TemporaryDirectory(dir=cache_folder(), prefix=".container-") as work:
                result = Path(work, "result")
                result.mkdir()
                _build(result / "root.tar", Path(work))
                (result / "recipe.json").write_text(recipe)
                result.rename(folder)
    os.utime(folder)
    return folder / "root.tar"


def _build(archive: Path, work: Path) -> None:
    options = ["--dpkgopt=force-unsafe-io", '--customize-hook=rm "$1/etc/apt/sources.list"']
    bootstrap(SUITE, _INSTALLED, options, archive, cache_folder() / "container-host.log")
    added = work / "added"
    release = Release(SUITE, work / "apt", installed=run(["tar", "-xOf", str(archive), "./var/lib/dpkg/status"]))
    release.download(release.with_dependencies(_IN_APT_SOURCE), added / _APT_SOURCE)
    write_package_index(added / _APT_SOURCE)
    for name, text in _FILES.items():
        (added / name).parent.mkdir(parents=True, exist_ok=True)
        (added / name).write_text(text)
        (added / name).chmod(0o755 if text.startswith("#!") else 0o644)
    run(["tar", "-C", str(added), "-rf", str(archive), *(f"./{name}" for name in (_APT_SOURCE, *_FILES))])


def _import(lab: Lab, archive: Path) -> None:
    command = access.command(lab, NODE, ["docker", "import", "-", IMAGE])
    with archive.open("rb") as content:
        done = subprocess.run(command, stdin=content, capture_output=True, text=True, check=False, timeout=_DEADLINE)
    if done.returncode:
        raise LabError(f"{NODE}: Docker did not import {archive}: {done.stderr.strip()}")


def _forward_socket(lab: Lab) -> Path:
    """The shared connection ends when it is idle, so this one is separate. It ends with the node."""
    socket = lab.folder / "docker.sock"
    options = ["-oControlPath=none", "-oStreamLocalBindUnlink=yes", "-oExitOnForwardFailure=yes", "-oServerAliveCountMax=20"]
    command = ["ssh", "-F", str(access.config_path(lab)), *options, "-fN", "-L", f"{socket}:/run/docker.sock", NODE]
    log = lab.folder / "docker-socket.log"
    with log.open("w") as output:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, check=False, timeout=120)
    if done.returncode:
        raise LabError(f"{NODE}: ssh did not forward the socket of Docker: {log.read_text().strip()}")
    return socket
