# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the membership of a host from files, if its Engine is stopped or not installed, or if the Docker SDK is missing."""

from __future__ import annotations

from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.system.host import Host
from ..._hosts.daemon.config_file import DEFAULT_FILE, STATE, read_settings
from ..._hosts.daemon.read_service import configured_folder, read_service
from .certificate import FILE, read_certificate, show_certificate
from .model import UNKNOWN, Membership, show_membership


def read_cluster_files(reason: SwarmError, host: Host | None = None) -> dict[str, Any]:
    """Return the membership and the host facts from the files of the Engine, in the form that `read_cluster` returns.

    `reason` is the error of the Engine. It is raised if the user cannot read the files.
    """
    root = data_root(host or Host())
    membership = Membership(state="inactive")
    if _read(f"{root}/{STATE}", reason) is not None:
        found = read_certificate(_read(f"{root}/{FILE}", reason) or "")
        membership = Membership(state=UNKNOWN, node_id=found.node_id if found else "", error=str(reason), certificate=found)
    certificate = membership.certificate
    return {
        "membership": show_membership(membership),
        "host": {
            "clock": None,
            "clock_offset": None,
            "address_here": None,
            "address_interface": "",
            "manager_addr": "",
            "manager_addr_here": None,
            "certificate": show_certificate(certificate) if certificate else None,
            "routing_mesh": None,
        },
    }


def _read(path: str, reason: SwarmError) -> str | None:
    """Return the text of a file; None if it does not exist. Raises `reason` if the user cannot read it."""
    try:
        with open(path, encoding="utf-8") as file:
            return file.read()
    except FileNotFoundError:
        return None
    except OSError:
        raise reason from None


def data_root(host: Host) -> str:
    """Return the data folder of the Engine: from its systemd unit, otherwise from daemon.json, otherwise Docker's default."""
    unit = read_service(host)
    try:
        settings = read_settings(host.read(DEFAULT_FILE), DEFAULT_FILE) or {}
    except SwarmError:
        # Docker does not start with a file that is not valid, but its state is still there
        settings = {}
    return configured_folder(host, tuple(unit["ExecStart"][1:]), settings)
