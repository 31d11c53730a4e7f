# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The registry of a lab: Debian's docker-registry, at the address of the controller in the namespace of the lab."""

import json
import os
import subprocess
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path

from . import addresses, network
from .catalog import ALIASES, IMAGES
from .command import run
from .debian import Release
from .errors import LabError
from .process import Process
from .state import Lab, cache_folder, locked

ADDRESS = f"{addresses.segment(0).gateway}:5000"
URL = f"http://{ADDRESS}"
# The oldest release that can run the lab, since the program uses the C library of this machine.
_PACKAGED_FROM = "bookworm"


def split(reference: str) -> tuple[str, str]:
    """The repository and the tag that Docker requests from a mirror of Docker Hub."""
    name, _colon, tag = reference.partition(":")
    return name if "/" in name else f"library/{name}", tag or "latest"


def serve(lab: Lab, built: Mapping[str, Path], report: Callable[[str], None]) -> None:
    """Start the registry unless it runs, and push images to it. ``built`` has their folders by name."""
    process = _process(lab)
    if process is None or not process.runs():
        _start(lab)
    for name, folder in built.items():
        for reference in (IMAGES[name].reference, *ALIASES.get(name, ())):
            _push(lab, reference, folder)
        report(f"{IMAGES[name].reference} pushed, {(folder / 'layer').stat().st_size >> 20} MiB")


def stop(lab: Lab) -> None:
    """Stop the registry, if it runs."""
    if process := _process(lab):
        process.kill()


def _process(lab: Lab) -> Process | None:
    path = lab.folder / "registry" / "process.json"
    return Process(**json.loads(path.read_text())) if path.exists() else None


def _program() -> Path:
    """Debian's program. It is not installed, since its package would start a registry on all addresses of this machine."""
    program = cache_folder() / "docker-registry"
    with locked(cache_folder() / "containers.lock"):
        if not program.exists():
            with tempfile.TemporaryDirectory(dir=cache_folder(), prefix=".registry-") as work:
                Release(_PACKAGED_FROM, Path(work, "apt")).unpack(["docker-registry"], Path(work))
                Path(work, "usr/bin/docker-registry").rename(program)
    return program


def _start(lab: Lab) -> None:
    folder = lab.folder / "registry"
    folder.mkdir(exist_ok=True)
    settings = {"version": "0.1", "storage": {"filesystem": {"rootdirectory": str(folder)}}, "http": {"addr": ADDRESS}}
    (folder / "config.yml").write_text(json.dumps(settings))
    argv = [*network.inside(lab.netns), str(_program()), "serve", str(folder / "config.yml")]
    with (folder / "log").open("ab") as log:
        child = subprocess.Popen(
            argv, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env={"PATH": os.environ["PATH"]}, start_new_session=True
        )
    (folder / "process.json").write_text(json.dumps(vars(Process.of(child.pid))))
    try:
        _curl(lab, "--retry", "30", "--retry-delay", "1", "--retry-connrefused", f"{URL}/v2/")
    except LabError as error:
        raise LabError(f"The registry did not answer within 30 s. See {folder / 'log'}.") from error


def _push(lab: Lab, reference: str, folder: Path) -> None:
    repository, tag = split(reference)
    base, manifest = f"{URL}/v2/{repository}", json.loads((folder / "manifest").read_text())
    for name, blob in (("config", manifest["config"]), ("layer", manifest["layers"][0])):
        upload = _curl(lab, "--request", "POST", "--write-out", "%header{location}", f"{base}/blobs/uploads/")
        _curl(lab, "--upload-file", str(folder / name), f"{upload}&digest={blob['digest']}")
    _curl(lab, "--upload-file", str(folder / "manifest"), "--header", f"Content-Type: {manifest['mediaType']}", f"{base}/manifests/{tag}")


def _curl(lab: Lab, *words: str) -> str:
    return run([*network.inside(lab.netns), "curl", "--silent", "--show-error", "--fail", "--noproxy", "*", *words], timeout=300)
