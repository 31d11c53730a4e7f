# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reports the end of a backup, a drill or a job to Healthchecks and ntfy. Their URLs are secrets."""

from __future__ import annotations

import base64
import http.client
import os
import sys
import threading
import urllib.error
import urllib.request
from collections.abc import Mapping
from urllib.parse import unquote, urlsplit

from ..._base.core.waiting import look_until
from .apply_programs import POLL_SECONDS

ANSWER_SECONDS = 10
RETRY_SECONDS = 15


def notify(subject: str, error: str, healthchecks_url: str, ntfy_url: str) -> None:
    """Send the result of a run, such as "backup db". Healthchecks gets each result, and ntfy only failures. Raises nothing."""
    title = f"{subject} {'failed' if error else 'succeeded'}"
    text = f"{title}, reported by {os.uname().nodename}" + (f": {error}" if error else "")
    requests = {}
    if healthchecks_url:
        requests["Healthchecks"] = _request(healthchecks_url, "/fail" if error else "", text, {})
    if ntfy_url and error:
        requests["ntfy"] = _request(ntfy_url, "", text, {"Title": title, "Priority": "high", "Tags": "warning"})
    for receiver, request in requests.items():
        failure = _send_in_time(request)
        if failure:
            sys.stdout.write(f"{subject}: warning: {receiver} did not get the result: {failure}\n")


def _request(address: str, suffix: str, text: str, headers: Mapping[str, str]) -> urllib.request.Request:
    url = urlsplit(address)
    login, _at, server = url.netloc.rpartition("@")
    path = url.path.rstrip("/") + suffix if suffix else url.path
    target = url._replace(netloc=server, path=path).geturl()
    request = urllib.request.Request(target, text.encode(), {"Content-Type": "text/plain; charset=utf-8", **headers})
    if login:
        request.add_unredirected_header("Authorization", f"Basic {base64.b64encode(unquote(login).encode()).decode()}")
    return request


def _send_in_time(request: urllib.request.Request) -> str:
    """Send a request, and return why that has failed. The timeout of a socket limits neither DNS nor a slow answer."""
    failures = ["it did not answer in time"]

    def attempt() -> bool:
        failure, is_lasting = _send(request)
        failures.append(failure)
        return not failure or is_lasting

    def send() -> None:
        look_until(attempt, bool, RETRY_SECONDS, POLL_SECONDS)

    thread = threading.Thread(target=send, daemon=True)
    thread.start()
    thread.join(RETRY_SECONDS + ANSWER_SECONDS)
    return failures[-1]


def _send(request: urllib.request.Request) -> tuple[str, bool]:
    """Return the error of one attempt without the URL, and whether another attempt would have it, too."""
    try:
        # Timers run this file without Ansible's open_url. The default handlers use proxies, verify certificates and follow redirects.
        opener = urllib.request.build_opener()
        opener.open(request, timeout=ANSWER_SECONDS).close()
    except urllib.error.HTTPError as error:
        error.close()
        return f"it answered with status {error.code}", error.code < http.client.INTERNAL_SERVER_ERROR
    except (OSError, ValueError, http.client.HTTPException) as error:
        cause = getattr(error, "reason", error)
        return getattr(cause, "strerror", None) or type(cause).__name__, False
    return "", False
