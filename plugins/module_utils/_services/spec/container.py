# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The containers of a service: the options in its ContainerSpec."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.image_name import ImageName
from ..._base.core.records import Entry, Records
from ..._base.core.stack import labels_row
from ..._base.core.table import Json, Kind, Row, Table, Unfit, dig, nested
from ..._base.core.values import (
    ADDRESSES,
    BOOLEAN,
    CAPABILITIES,
    DURATION,
    ENVIRONMENT,
    HOSTS,
    INTEGER,
    LABELS,
    LIMIT,
    NAMES,
    SCORE,
    TEXT,
    WORDS,
    choice,
    text,
    words,
)
from . import references
from .mounts import MOUNTS

SECOND = 10**9
CONTAINER = references.CONTAINER
PRIVILEGES = CONTAINER + "Privileges/"
DISABLED = ["NONE"]
MILLISECOND = 10**6


def _same_image(requested: str, found: Any) -> bool:
    """Return whether two images are the same. If the user does not set a digest, it is not compared, since clients add one."""
    image, current = ImageName.parse(requested), ImageName.parse(str(found))
    return image.tag == current.tag and image.digest in ("", current.digest)


_PART = r"[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*"
_REGISTRY = r"(?:localhost|\[[0-9a-fA-F:]+\]|[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+)(?::[0-9]+)?|[A-Za-z0-9-]+:[0-9]+"
_IMAGE = re.compile(rf"(?:(?:{_REGISTRY})/)?{_PART}(?:/{_PART})*(?::[A-Za-z0-9_][A-Za-z0-9_.-]{{0,127}})?(?:@[A-Za-z0-9+.:_-]+)?")


def _image(value: Any) -> str:
    """Parse an image name that the Engine accepts for a service (distribution/reference)."""
    reference = text(value)
    if not _IMAGE.fullmatch(reference):
        raise ValueError("an image such as nginx:1.27 or registry.example.org/shop/web:2")
    return reference


IMAGE = Kind("str", _image, same=_same_image)


def _test(value: Any) -> tuple[str, ...]:
    """Parse a health check. The Engine also accepts a list with another first word, but then the containers never become healthy."""
    test = words(value)
    if test and test[0] not in ("CMD", "CMD-SHELL"):
        raise ValueError("a list that begins with CMD or CMD-SHELL. To remove the test of the image, set `disable: true`")
    return test


def _interval(value: Any) -> int:
    """Parse a duration for a health check: 1 ms or more, or 0 for the default of the Engine."""
    found: int = DURATION.parse(value)
    if 0 < found < MILLISECOND:
        raise ValueError("a duration of at least 1ms, or 0 for the default of the Engine")
    return found


TEST = Kind("list", _test, list, tuple, list, elements="str")
INTERVAL = Kind("str", _interval, DURATION.show)


def health_rows(path: str) -> Table:
    """Return the rows of the health check at `path`, which services and standalone containers share."""
    keys = path.split("/")

    def get_disabled(document: Mapping[str, Any]) -> bool:
        return list(dig(document, (*keys, "Test")) or ()) == DISABLED

    def get_test(document: Mapping[str, Any]) -> tuple[str, ...]:
        return () if get_disabled(document) else tuple(dig(document, (*keys, "Test")) or ())

    def put_disabled(document: Json, value: bool) -> None:
        health = nested(document, keys)
        if value:
            health["Test"] = list(DISABLED)
        elif get_disabled(document):
            del health["Test"]

    def put_test(document: Json, value: tuple[str, ...]) -> None:
        """Set the test of a health check. An empty test does not enable the test of the image again if it is disabled."""
        if value or not get_disabled(document):
            nested(document, keys)["Test"] = list(value)

    return (
        Row("healthcheck.disable", f"{path}/Test", BOOLEAN, absent=False, get=get_disabled, put=put_disabled, quiet=True),
        Row("healthcheck.test", f"{path}/Test", TEST, absent=(), get=get_test, put=put_test),
        Row("healthcheck.interval", f"{path}/Interval", INTERVAL, absent=0),
        Row("healthcheck.timeout", f"{path}/Timeout", INTERVAL, absent=0),
        Row("healthcheck.retries", f"{path}/Retries", INTEGER, absent=0),
        Row("healthcheck.start_period", f"{path}/StartPeriod", INTERVAL, absent=0),
        Row("healthcheck.start_interval", f"{path}/StartInterval", INTERVAL, absent=0, since=(1, 44)),
    )


def _profile(value: Any) -> str:
    """Return a seccomp profile as JSON with sorted keys."""
    try:
        return json.dumps(json.loads(value), sort_keys=True) if value else ""
    except (TypeError, ValueError):
        raise ValueError("a seccomp profile as JSON") from None


def _read_profile(value: str) -> str:
    return _profile(base64.b64decode(value).decode())


def _write_profile(value: str) -> str:
    return base64.b64encode(value.encode()).decode()


PROFILE = Kind("json", _profile, read=_read_profile, write=_write_profile)


def _both_limits(entry: Entry, place: str) -> Entry:
    """Complete a ulimit. If only one of the limits is set, it is both the soft and the hard limit."""
    soft = entry.get("soft", entry.get("hard"))
    if soft is None:
        raise Unfit("a soft limit, a hard limit or both", place, entry["name"])
    hard = entry.get("hard", soft)
    if hard != -1 and (soft == -1 or soft > hard):
        raise Unfit(f"a soft limit of at most {hard}, the hard limit", f"{place}.soft", soft)
    return Entry({**entry, "soft": soft, "hard": hard})


ULIMITS = Records((Row("name", "Name", TEXT), Row("soft", "Soft", LIMIT), Row("hard", "Hard", LIMIT)), ("name",), complete=_both_limits)

ROWS: Table = (
    Row("image", CONTAINER + "Image", IMAGE),
    Row("command", CONTAINER + "Command", WORDS, absent=()),
    Row("args", CONTAINER + "Args", WORDS, absent=()),
    Row("env", CONTAINER + "Env", ENVIRONMENT, absent=()),
    labels_row("container_labels", CONTAINER + "Labels"),
    Row("hostname", CONTAINER + "Hostname", TEXT, absent=""),
    Row("user", CONTAINER + "User", TEXT, absent=""),
    Row("groups", CONTAINER + "Groups", NAMES, absent=()),
    Row("working_dir", CONTAINER + "Dir", TEXT, absent=""),
    Row("tty", CONTAINER + "TTY", BOOLEAN, absent=False, quiet=True),
    Row("stdin", CONTAINER + "OpenStdin", BOOLEAN, absent=False, quiet=True),
    # if missing, each node decides (daemon.json: init). `docker service create` sends false without --init
    Row(
        "init", CONTAINER + "Init", replace(BOOLEAN, same=lambda requested, found: requested == found or (requested is None and not found))
    ),
    Row("read_only", CONTAINER + "ReadOnly", BOOLEAN, absent=False),
    Row("isolation", CONTAINER + "Isolation", choice("default", "process", "hyperv"), absent="default", quiet=True),
    Row("stop_signal", CONTAINER + "StopSignal", TEXT, absent=""),
    Row("stop_grace_period", CONTAINER + "StopGracePeriod", DURATION, absent=10 * SECOND),
    MOUNTS.row("mounts", CONTAINER + "Mounts"),
    *references.ROWS,
    *health_rows(CONTAINER + "Healthcheck"),
    Row("hosts", CONTAINER + "Hosts", HOSTS, absent=()),
    Row("dns.nameservers", CONTAINER + "DNSConfig/Nameservers", ADDRESSES, absent=()),
    Row("dns.search", CONTAINER + "DNSConfig/Search", WORDS, absent=()),
    Row("dns.options", CONTAINER + "DNSConfig/Options", WORDS, absent=()),
    Row("sysctls", CONTAINER + "Sysctls", LABELS, absent={}),
    Row("cap_add", CONTAINER + "CapabilityAdd", CAPABILITIES, absent=()),
    Row("cap_drop", CONTAINER + "CapabilityDrop", CAPABILITIES, absent=()),
    ULIMITS.row("ulimits", CONTAINER + "Ulimits"),
    Row("oom_score_adj", CONTAINER + "OomScoreAdj", SCORE, absent=0, since=(1, 46)),
    Row("selinux.disable", PRIVILEGES + "SELinuxContext/Disable", BOOLEAN, absent=False, quiet=True),
    Row("selinux.user", PRIVILEGES + "SELinuxContext/User", TEXT, absent="", quiet=True),
    Row("selinux.role", PRIVILEGES + "SELinuxContext/Role", TEXT, absent="", quiet=True),
    Row("selinux.type", PRIVILEGES + "SELinuxContext/Type", TEXT, absent="", quiet=True),
    Row("selinux.level", PRIVILEGES + "SELinuxContext/Level", TEXT, absent="", quiet=True),
    Row(
        "seccomp.mode", PRIVILEGES + "Seccomp/Mode", choice("default", "unconfined", "custom"), absent="default", since=(1, 44), quiet=True
    ),
    Row("seccomp.profile", PRIVILEGES + "Seccomp/Profile", PROFILE, absent="", since=(1, 44)),
    Row("apparmor", PRIVILEGES + "AppArmor/Mode", choice("default", "disabled"), absent="default", since=(1, 44), quiet=True),
    Row("no_new_privileges", PRIVILEGES + "NoNewPrivileges", BOOLEAN, absent=False, since=(1, 44), quiet=True),
)
