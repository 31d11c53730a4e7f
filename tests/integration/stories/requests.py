# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that asks one URL all the time."""

import collections
import subprocess

from .machines import Machines


class Requests:
    """Sends requests with curl while the block runs, and counts the HTTP status codes. 000 means no answer."""

    def __init__(self, cluster: Machines, url: str, *options: str) -> None:
        curl = ["curl", "-o", "/dev/null", "--silent", "--max-time", "10", "--rate", "30/s", "--write-out", "%{stderr}%{http_code}\\n"]
        self._command = ["ip", "netns", "exec", cluster.netns, *curl, *options, f"{url}?[1-100000]"]

    def __enter__(self) -> Requests:
        # curl writes its standard output in blocks of about a thousand requests, and the last block would be lost
        self._process = subprocess.Popen(self._command, stderr=subprocess.PIPE, text=True)
        return self

    def __exit__(self, *_raised: object) -> None:
        self._process.terminate()
        _none, output = self._process.communicate(timeout=30)
        self.counts = collections.Counter(output.split())
