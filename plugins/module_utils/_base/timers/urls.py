# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The URLs that get the notices of a timer."""

from __future__ import annotations

import re
from urllib.parse import urlsplit

URL_FIX = "this is no URL. Use the whole address, which begins with https:// or http://"


def is_url(text: str) -> bool:
    """Return whether a notice can be sent to this address."""
    if not re.fullmatch(r"https?://[!-~]+", text):
        return False
    try:
        url = urlsplit(text)
        return bool(url.hostname) and url.port != 0
    except ValueError:
        return False
