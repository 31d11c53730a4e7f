# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognizes the namespace of an overlay network by its interfaces. Its name and its folder differ between Engines."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Links = Mapping[str, Mapping[str, Any]]
"""The interfaces of a namespace, by name."""


def is_endpoint(links: Links) -> bool:
    """Return whether a namespace has an address outside of a bridge, as containers and load balancers do."""
    interfaces = [link for name, link in links.items() if name != "lo" and link["kind"] != "bridge"]
    return any(not address.startswith("fe80:") for link in interfaces for address in link["addresses"])


def is_overlay(links: Links) -> bool:
    """Return whether a namespace only connects others. A container can have bridges and VXLAN interfaces, too."""
    return any(link["kind"] in ("vxlan", "bridge") for link in links.values()) and not is_endpoint(links)


def vnis_of(links: Links) -> frozenset[int]:
    """Return the VNIs of an overlay network. The kernel allows each one only once on a host."""
    return frozenset(link["vni"] for link in links.values() if link["kind"] == "vxlan")


def vxlan_of(links: Links) -> str:
    """Return the name of the first VXLAN interface, "" if there is none."""
    return next((name for name, link in links.items() if link["kind"] == "vxlan"), "")
