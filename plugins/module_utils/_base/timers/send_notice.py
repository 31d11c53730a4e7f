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
from typing import Any
from urllib.parse import unquote, urlsplit

from ..core.waiting import look_until

POLL_SECONDS = 2.0
ANSWER_SECONDS = 10
RETRY_SECONDS = 15
HEADERS = {"Content-Type": "text/plain; charset=utf-8", "User-Agent": "meshwork.swarm"}
"""Some proxies refuse the default agent of urllib."""


class _PostAgain(urllib.request.HTTPRedirectHandler):
    """Repeats a notice after a redirect to HTTPS, and refuses any other redirect.

    urllib would send a GET without the body, which ntfy and login pages answer with a success.
    """

    http_error_308 = urllib.request.HTTPRedirectHandler.http_error_302

    def redirect_request(
        self, req: urllib.request.Request, fp: Any, code: int, msg: str, headers: Any, newurl: str
    ) -> urllib.request.Request | None:
        old, new = urlsplit(req.full_url), urlsplit(newurl)
        if (new.scheme, new.hostname, new.path) != ("https", old.hostname, old.path):
            return None
        return urllib.request.Request(newurl, req.data, dict(req.header_items()) | {"Host": new.netloc})


def notify(subject: str, error: str, healthchecks_url: str, ntfy_url: str, is_manual: bool = False) -> None:
    """Send the result of a run, such as "backup db". Raises nothing.

    Healthchecks gets each result. ntfy gets a success only of a manual run, which tests its URL.
    """
    title = f"{subject} {'failed' if error else 'succeeded'}"
    text = f"{title}, reported by {os.uname().nodename}" + (f": {error}" if error else "")
    requests = {}
    if healthchecks_url:
        requests["Healthchecks"] = _request(healthchecks_url, "/fail" if error else "", text, {})
    if ntfy_url and error:
        requests["ntfy"] = _request(ntfy_url, "", text, {"Title": title, "Priority": "high", "Tags": "warning"})
    elif ntfy_url and is_manual:
        requests["ntfy"] = _request(ntfy_url, "", text, {"Title": title})
    for receiver, request in requests.items():
        failure = _send_in_time(request)
        if failure:
            sys.stdout.write(f"{subject}: warning: {receiver} did not get the result: {failure}\n")


def _request(address: str, suffix: str, text: str, headers: Mapping[str, str]) -> urllib.request.Request:
    url = urlsplit(address)
    login, _at, server = url.netloc.rpartition("@")
    path = url.path.rstrip("/") + suffix if suffix else url.path
    target = url._replace(netloc=server, path=path).geturl()
    request = urllib.request.Request(target, text.encode(), {**HEADERS, **headers})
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
        # Timers run this file without Ansible's open_url. The default handlers use proxies and verify certificates.
        opener = urllib.request.build_opener(_PostAgain)
        opener.open(request, timeout=ANSWER_SECONDS).close()
    except urllib.error.HTTPError as error:
        error.close()
        if error.code < http.client.BAD_REQUEST:
            return f"it answered with a redirect (status {error.code}). Use the final URL", True
        is_temporary = error.code >= http.client.INTERNAL_SERVER_ERROR or error.code == http.client.TOO_MANY_REQUESTS
        return f"it answered with status {error.code}", not is_temporary
    except (OSError, ValueError, http.client.HTTPException) as error:
        cause = getattr(error, "reason", error)
        return getattr(cause, "strerror", None) or type(cause).__name__, False
    return "", False
