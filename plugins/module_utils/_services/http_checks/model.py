# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks of the user: the entries of `swarm_checks`, and those in the label of a service."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote, unquote, urlsplit

from ..._base.core.errors import InvalidEntry, SwarmError, at
from ..._base.core.table import Document, Json, dig

LABEL = "meshwork.swarm.check"
OPTIONS: Mapping[str, Document] = {
    "service": {"type": "str"},
    "stack": {"type": "str"},
    "port": {"type": "int"},
    "path": {"type": "str"},
    "scheme": {"type": "str", "choices": ["http", "https"]},
    "url": {"type": "str"},
    "status": {"type": "list", "elements": "int"},
    "contains": {"type": "str"},
    "headers": {"type": "dict"},
    "timeout": {"type": "float"},
    "validate_certs": {"type": "bool"},
}
CHECKS: Document = {"type": "list", "elements": "dict", "options": OPTIONS}
DEFAULT_TIMEOUT = 5.0
MAX_TIMEOUT = 60
DEFAULT_PORTS = {"http": 80, "https": 443}
_HEADER_NAME = re.compile(r"[A-Za-z0-9!#$%&'*+.^_`|~-]+")
_HEADER_VALUE = re.compile(r"[\t -~]*")
_TYPES: Mapping[str, tuple[tuple[type, ...], str]] = {
    "str": ((str,), "a text"),
    "int": ((int,), "a whole number"),
    "float": ((int, float), "a number"),
    "bool": ((bool,), "true or false"),
    "list": ((list, int), "a number or a list of numbers"),
    "dict": ((dict,), "a mapping"),
}


@dataclass(frozen=True)
class Check:
    """A GET request and the response that it expects. It has a `service`, or the `host` of a URL."""

    service: str
    host: str
    port: int
    path: str
    scheme: str
    status: tuple[int, ...]
    """Empty for any status from 200 to 299."""
    contains: str
    timeout: float
    validate_certs: bool
    headers: Mapping[str, str] = field(repr=False)
    of_stack: str = ""
    of_service: str = ""
    """The stack or the service that a URL names as its own."""

    @property
    def name(self) -> str:
        """The check in messages. It lacks the query, which can contain a token."""
        path = self.path.partition("?")[0]
        if self.service:
            return f"check {self.service}:{self.port}{path}"
        host = f"[{self.host}]" if ":" in self.host else self.host
        if self.port != DEFAULT_PORTS[self.scheme]:
            host += f":{self.port}"
        return f"check {self.scheme}://{host}{path}"

    @property
    def owner(self) -> str:
        """What a URL names, such as "stack blog"; "" if it names nothing."""
        if self.of_stack:
            return f"stack {self.of_stack}"
        return f"service {self.of_service}" if self.of_service else ""

    def owners(self, stacks: Mapping[str, str]) -> set[str]:
        """Return the services that answer for a URL. `stacks` has the stack of each service."""
        if self.of_stack:
            return {name for name, stack in stacks.items() if stack == self.of_stack}
        return {self.of_service}.intersection(stacks)

    def secrets(self) -> list[str]:
        """Return the parts of the request that no output shows. An application can log them."""
        values = [parameter.split("=", 1)[-1] for parameter in self.path.partition("?")[2].split("&")]
        words = [word for value in self.headers.values() for word in value.split()]
        return [*values, *map(unquote, values), *words]

    def without_secrets(self) -> Json:
        """Return the check of a service as an entry of `swarm_checks`, without its query and headers."""
        return {"service": self.service, "port": self.port, "path": self.path.partition("?")[0], "scheme": self.scheme}

    def status_problem(self, status: int) -> str:
        """Return what is wrong with the status of a response; "" if nothing is."""
        if status in (self.status or range(200, 300)):
            return ""
        expected = " or ".join(map(str, self.status)) or "2xx"
        return f"status {status}, expected {expected}"


def parse_check(entry: Document, where: str) -> Check:
    """Parse one entry. Raises SwarmError, whose message shows no URL and no header value."""
    _check_types(entry, where)
    _check_subject(entry, where)
    if entry.get("url"):
        entry = {**entry, **_split_url(entry, where)}
    if not 0 < entry.get("port", 0) < 65536:
        raise InvalidEntry(at(where, "port"), "set the port of the service, from 1 to 65535.")
    path = entry.get("path", "/")
    if not path.startswith("/"):
        raise InvalidEntry(at(where, "path"), "must begin with a slash, such as /health.")
    scheme = entry.get("scheme", "http")
    if scheme not in DEFAULT_PORTS:
        raise InvalidEntry(at(where, "scheme"), "must be http or https.")
    timeout = entry.get("timeout", DEFAULT_TIMEOUT)
    if not 0 < timeout <= MAX_TIMEOUT:
        raise InvalidEntry(at(where, "timeout"), f"must be above 0, and at most {MAX_TIMEOUT} seconds.")
    return Check(
        service="" if entry.get("url") else entry["service"],
        host=entry.get("host", ""),
        port=entry["port"],
        path=quote(path, safe="/?&=%:@!$'()*+,;[]", errors="replace"),
        scheme=scheme,
        status=_parse_status(entry.get("status", []), where),
        contains=entry.get("contains", ""),
        timeout=float(timeout),
        # a certificate rarely names the address of a node or a task
        validate_certs=entry.get("validate_certs", bool(entry.get("url"))),
        headers=_parse_headers(entry.get("headers", {}), where),
        of_stack=entry.get("stack", ""),
        of_service=entry.get("service", "") if entry.get("url") else "",
    )


def _check_subject(entry: Document, where: str) -> None:
    if entry.get("stack") and not entry.get("url"):
        raise InvalidEntry(at(where, "stack"), "this option is for a url. Set service, with the prefix of its stack, and port.")
    if not entry.get("url") and not entry.get("service"):
        raise InvalidEntry(where, "set either url, or service and port.")
    if entry.get("stack") and entry.get("service"):
        raise InvalidEntry(where, "set either stack or service. The name of a service has the prefix of its stack.")


def _check_types(entry: Document, where: str) -> None:
    """Check the names and types of the options. Ansible has not validated those of a label."""
    for option, value in entry.items():
        if option not in OPTIONS:
            raise InvalidEntry(where, f"unknown option {option}. Use {', '.join(OPTIONS)}.")
        types, description = _TYPES[OPTIONS[option]["type"]]
        if not isinstance(value, types) or (isinstance(value, bool) and bool not in types):
            raise InvalidEntry(at(where, option), f"must be {description}.")


def _split_url(entry: Document, where: str) -> Document:
    """Return the scheme, host, port and path of the option `url`."""
    for option in ("port", "path", "scheme"):
        if option in entry:
            raise InvalidEntry(at(where, option), "this option is for a check without a url. Put it into the url.")
    invalid = InvalidEntry(at(where, "url"), "must be a URL such as https://app.example.org/health.")
    try:
        url = urlsplit(entry["url"])
        port = url.port
        host = (url.hostname or "").encode("idna").decode()
    except ValueError:
        raise invalid from None
    if url.scheme not in DEFAULT_PORTS or port == 0 or not re.fullmatch(r"[\w.:%-]+", host):
        raise invalid
    if url.username is not None:
        raise InvalidEntry(at(where, "url"), "must not contain a user. Set the header Authorization.")
    path = url.path or "/"
    if url.query:
        path += f"?{url.query}"
    return {"scheme": url.scheme, "host": host, "port": port or DEFAULT_PORTS[url.scheme], "path": path}


def _parse_status(given: Any, where: str) -> tuple[int, ...]:
    codes = given if isinstance(given, list) else [given]
    for code in codes:
        if not isinstance(code, int) or not 200 <= code <= 599:
            raise InvalidEntry(at(where, "status"), "must have status codes from 200 to 599.")
    return tuple(codes)


def _parse_headers(given: Mapping[Any, Any], where: str) -> dict[str, str]:
    headers = {}
    for name, value in given.items():
        # a missing space in YAML makes a value part of its name
        if not _HEADER_NAME.fullmatch(str(name)) or value is None:
            raise InvalidEntry(at(where, "headers"), "an entry is not valid. Write `Name: value`.")
        if type(value) in (bool, float, list, dict) or not _HEADER_VALUE.fullmatch(str(value).strip()):
            raise InvalidEntry(at(where, "headers"), f"{name} must be one line of ASCII text, in quotes.")
        headers[str(name)] = str(value).strip()
    return headers


def parse_label(service: str, text: str) -> list[Check]:
    """Parse the label of a service: one check as JSON, or a list of them. Raises SwarmError."""
    where = f"labels[{LABEL}]"
    try:
        declared = json.loads(text)
    except (ValueError, RecursionError):
        declared = None
    entries = declared if isinstance(declared, list) else [declared]
    checks = []
    for entry in entries:
        if not isinstance(entry, dict):
            raise InvalidEntry(where, """must be JSON, such as '{"port": 8080, "path": "/health"}'.""")
        if "url" in entry or "service" in entry or "stack" in entry:
            raise InvalidEntry(where, "a label checks its own service. Remove url, service and stack.")
        checks.append(parse_check({**entry, "service": service}, where))
    return checks


def label_problem(labels: Mapping[str, str]) -> str:
    """Return what is wrong with the check in the labels of a service; "" if nothing is."""
    try:
        parse_label("service", labels.get(LABEL, "[]"))
    except SwarmError as error:
        return str(error)
    return ""


def check_labels(services: Iterable[Document]) -> dict[str, str]:
    """Return the text of the label for each service that has it."""
    labels = {}
    for service in services:
        spec = service["Spec"]
        # in a Compose file, labels outside of `deploy` are those of the containers
        for place in (("TaskTemplate", "ContainerSpec", "Labels"), ("Labels",)):
            text = dig(spec, (*place, LABEL))
            if text is not None:
                labels[spec["Name"]] = text
    return labels


@dataclass(frozen=True)
class Checks:
    """All checks by their names, and a warning for each label that is not valid."""

    by_name: Mapping[str, Check]
    warnings: tuple[str, ...]


def collect_checks(entries: Iterable[Document], labels: Mapping[str, str]) -> Checks:
    """Combine the entries of `swarm_checks` with the `check_labels`. Raises SwarmError for an entry."""
    checks = [parse_check(entry, "swarm_checks") for entry in entries]
    warnings = []
    for service, text in sorted(labels.items()):
        try:
            checks += parse_label(service, text)
        except SwarmError as error:
            # another tool has deployed it, which must not stop this run
            warnings.append(f"service {service} is not checked: {error}")
    by_name = {}
    uses: Counter[str] = Counter()
    for check in checks:
        uses[check.name] += 1
        number = f" #{uses[check.name]}" if uses[check.name] > 1 else ""
        by_name[check.name + number] = check
    return Checks(by_name, tuple(warnings))


def secrets_of(checks: Mapping[str, Check]) -> list[str]:
    """Return the texts of these checks that a log must not show."""
    return [secret for check in checks.values() for secret in check.secrets()]
