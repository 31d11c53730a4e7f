# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interface through which a host reaches other networks. docker_gwbridge must not send larger packets than it can."""

from collections.abc import Iterable

from ...module_utils._base.core.table import Document

DEFAULT_ROUTES = ("0.0.0.0/0", "::/0", "0.0.0.0/1", "128.0.0.0/1")


def uplink(routes: Iterable[Document]) -> str:
    """Return the interface of the first default route, "" if there is none."""
    return next((str(route["interface"]) for route in routes if route["subnet"] in DEFAULT_ROUTES), "")
