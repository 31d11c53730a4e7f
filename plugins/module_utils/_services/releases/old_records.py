# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Opens what versions 1.5.0 and 1.6.0 stored: a config for each unverified service, and labels."""

from __future__ import annotations

import hashlib
import json
from dataclasses import replace
from typing import Any

from ..._base.core.formats import read_json
from ..._base.core.item import OUR_LABELS
from ..._base.core.stack import IMAGE_LABEL
from ..._base.core.table import Document, Json, dig, read, write
from ..planner.fingerprints import Earlier, changed_options, differing, patch_to, places, release_options
from ..spec.image_names import image_of
from ..spec.model import SERVICE, is_job
from .history import DeployedService, History, Record, State
from .unverified import Unverified, was_rolled_back

LABEL = OUR_LABELS + "last-release"
ROWS = {row.option: row for row in SERVICE}
EMPTY: Json = {"number": 0, "earlier": {}, "private": {}, "values": {}, "values_before": {}, "used": []}
UNKNOWN = "unknown"
"""A fingerprint that no spec has."""


def old_unverified(history: History, name: str, content: Document, previous: Document | None) -> Unverified:
    """Convert the config of an unverified service, whose last working spec is `previous`."""
    spec = history.spec(name)
    if content.get("digests"):
        values = read(SERVICE, {"Spec": spec})
        del values["replicas"]
        is_current = _digest(values, repr) in content["digests"]
    else:
        # only Docker's previous spec shows that no second update has followed
        of_docker = history.services[name].get("PreviousSpec")
        is_current = not of_docker or not changed_options(previous or {}, of_docker)
    earlier = Earlier(history.fingerprint(previous), patch_to(previous, spec, spec)) if previous else None
    fingerprint = history.fingerprint(spec) if is_current else UNKNOWN
    return Unverified(content.get("service_id", ""), earlier, content.get("before", {}), [fingerprint], content["time"])


def record_of_labels(history: History) -> Record:
    """Convert the labels of the services. After a rollback by Docker, a previous spec has the last one."""
    services = history.services
    labels = [_label(service.get(key)) for service in services.values() for key in ("Spec", "PreviousSpec")]
    last = max(labels, key=_age, default=EMPTY)
    if not last["number"]:
        return history.record
    kept = {}
    for label in sorted((_label(service["Spec"]) for service in services.values()), key=_age):
        kept.update({variable: label["values"].get(variable) for variable in label["used"]})
    members = {name: _member(history, name, last.get("since") or last["number"], kept) for name in services}
    is_rolled_back = bool(last.get("is_rolled_back"))
    values_before = kept if is_rolled_back else last["values_before"]
    return replace(history.record, services=members, values_before=values_before, is_rolled_back=is_rolled_back)


def _member(history: History, name: str, first: int, kept: Document) -> DeployedService:
    """Convert one service. `first` is the number of the first deploy of the last release."""
    service, spec = history.services[name], history.spec(name)
    label = _label(spec)
    state = State([history.fingerprint(spec)], label["values"], label["used"])
    newest = max(label["number"], _label(service.get("PreviousSpec"))["number"])
    foreign = _foreign_places(service, label)
    if foreign:
        return DeployedService(replace(state, fingerprints=[], places=dict.fromkeys(foreign, UNKNOWN)))
    # `docker service update --image` leaves the label with the image of the file
    if dig(spec, ("Labels", IMAGE_LABEL)) != image_of(spec):
        state = replace(state, places={"image": UNKNOWN})
    if newest >= first and (label.get("is_rolled_back") or label["number"] < first):
        return DeployedService(replace(state, fingerprints=[]), state)
    if label["used"] or not is_job(service):
        state = replace(state, values={**state.values, **kept})
    if label["number"] < first or not label.get("result"):
        return DeployedService(state, is_created=label["number"] >= first)
    texts = [label["values"].get(variable) or UNKNOWN for variable in label["used"]]
    inserted = {place: value for place, value in places(release_options(spec)).items() if any(text in str(value) for text in texts)}
    state = replace(state, places={**{place: history.digest(value) for place, value in inserted.items()}, **state.places})
    earlier = dict(label["earlier"])
    for option, digest in label["private"].items():
        for source in history.sources(name):
            value = _shown(read(SERVICE, {"Spec": source}), option)
            if _digest(value).startswith(digest):
                earlier.setdefault(option, value)
    parsed = {option: None if value is None else ROWS[option].kind.parse(value) for option, value in earlier.items()}
    # the entries of a list would keep the options that the release has added to them
    emptied = write(SERVICE, {option: () for option in parsed if ROWS[option].kind.rows}, {"Spec": spec})
    target = write(SERVICE, parsed, emptied)["Spec"]
    fingerprint = history.fingerprint(target) if set(label["private"]) <= set(earlier) else UNKNOWN
    return DeployedService(state, State([fingerprint], label["values_before"], label["used"]), patch_to(target, spec, spec))


def _foreign_places(service: Document, label: Document) -> list[str]:
    """Return the places that have changed without a new label, as far as that is still visible."""
    spec = service["Spec"]
    previous = service.get("PreviousSpec") or spec
    options = release_options(spec)
    found = []
    if not was_rolled_back(service) and _label(previous)["number"] and label in (EMPTY, _label(previous)):
        found += differing(places(release_options(previous)), places(options))
    values = read(SERVICE, {"Spec": spec})
    values["mounts"] = tuple({**mount, "bind_options.propagation": ""} for mount in values["mounts"] or ())
    result = {option: _shown(values, option) for option in (*label["earlier"], *label["private"])}
    if not _digest(result).startswith(label.get("result", "")):
        found += [*result, *places(result)]
    return found


def _label(spec: Document | None) -> Json:
    try:
        text = dig(spec, ("Labels", LABEL)) or "{}"
        return {**EMPTY, **read_json("last-release", text, f"service {dig(spec, ('Name',))}, label {LABEL}")}
    except ValueError:
        return EMPTY


def _age(label: Document) -> tuple[int, bool]:
    return label["number"], bool(label.get("is_rolled_back"))


def _shown(values: Document, option: str) -> Any:
    return None if values[option] is None else ROWS[option].kind.show(values[option])


def _digest(value: Any, default: Any = str) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True, default=default).encode()).hexdigest()
