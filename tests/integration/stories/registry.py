# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Images of real programs, from the registry of the lab."""

import os

from .machines import LAB, Machines, run

MIRROR = "http://10.97.0.1:5000"
"""The registry, for `registry-mirrors` in engine_daemon."""
REMOVE_MIRROR = ("site.yml", "--tags", "engine", "-e", '{"engine_daemon": {"registry-mirrors": null}}')
"""The run that leaves daemon.json as the shared cluster has it."""
PROGRAMS = os.environ.get("LAB_PROGRAMS", "")
"""The folder with the programs that Debian does not have."""


def serve(machines: Machines, *images: str) -> None:
    """Serve these images of tests/lab/meshlab/catalog.py."""
    run([str(LAB), "--name", machines.name, "registry", *images, *(["--programs", PROGRAMS] if PROGRAMS else [])], timeout=1800)
