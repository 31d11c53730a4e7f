# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pin as a spec has it: a label, and a constraint that names one node.

The label also says whether the option `pinned` has asked for it. If not, the pin is no part of a release, and ends with the local data.
"""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.core.constraint import canonical, named_node
from ..._base.core.table import Document, Json, dig, nested
from .local_data import PINNED_LABEL, RELEASED, is_pinned, mounts_of, refuses_pin, written_data

AUTO = "auto"
"""The value of PINNED_LABEL, and of the option, for the default pin."""
NEVER = ""
"""The option for a service that would get the default pin, and has `pinned: false`. It differs from False, which has no label."""


def read_pinned(service: Document) -> bool | str:
    """Return the option `pinned` of a service."""
    spec = service.get("Spec") or {}
    if refuses_pin(spec):
        return NEVER
    return AUTO if has_auto_pin(spec) else is_pinned(spec)


def write_pinned(service: Json, value: bool | str) -> None:
    """Set only the label. pinning.py adds the constraint to the entry."""
    labels = nested(service, ("Spec", "Labels"))
    labels.pop(PINNED_LABEL, None)
    if value is not False:
        labels[PINNED_LABEL] = {True: "true", AUTO: AUTO, NEVER: "false"}[value]


def has_auto_pin(spec: Document) -> bool:
    return bool(dig(spec, ("Labels", PINNED_LABEL)) == AUTO)


def pin_of(spec: Document) -> str:
    """Return the constraint of a pin in its canonical form, "" without one."""
    if not is_pinned(spec):
        return ""
    return next((canonical(text) for text in _constraints(spec) if named_node(text)), "")


def without_auto_pin(spec: Document) -> Document:
    """Return the spec as the user has defined it."""
    return without_pin(spec) if has_auto_pin(spec) else spec


def released(spec: Document) -> Document:
    """Return the spec without its pin, and with the note that its data is given up."""
    spec = without_pin(spec)
    return {**spec, "Labels": {**spec["Labels"], PINNED_LABEL: RELEASED}}


def without_pin(spec: Document) -> Document:
    if not is_pinned(spec):
        return spec
    own = [text for text in _constraints(spec) if canonical(text) != pin_of(spec)]
    labels = {name: value for name, value in spec["Labels"].items() if name != PINNED_LABEL}
    return {**_with_constraints(spec, own), "Labels": labels}


def with_auto_pin(spec: Document, pin: str) -> Json:
    """Return the spec with this default pin, in place of an earlier one."""
    spec = without_auto_pin(spec)
    labels = {**(spec.get("Labels") or {}), PINNED_LABEL: AUTO}
    spellings = {pin: pin, **{canonical(text): text for text in _constraints(spec)}}
    return {**_with_constraints(spec, sorted(spellings.values())), "Labels": labels}


def with_pin_of(spec: Document, pinned: Document) -> Document:
    """Return the spec with the pin of another one, unless it has its own."""
    if is_pinned(spec) or not pin_of(pinned):
        return spec
    if has_auto_pin(pinned):
        return with_auto_pin(spec, pin_of(pinned))
    # the constraints of the spec can exclude this node
    template = {**spec["TaskTemplate"], "Placement": pinned["TaskTemplate"]["Placement"]}
    labels = {**(spec.get("Labels") or {}), PINNED_LABEL: "true"}
    return {**spec, "TaskTemplate": template, "Labels": labels}


def share_data(spec: Document, other: Document) -> bool:
    """Return whether one of two services writes to a volume or a folder that both mount."""
    for writer, reader in ((spec, other), (other, spec)):
        sources = {mount.get("Source") for mount in mounts_of(reader)}
        if any(data.source in sources for data in written_data(writer)):
            return True
    return False


def following_data(job: Document, services: Iterable[Document]) -> Document:
    """Return the spec of a job with the pin that the services with its data have now."""
    servers = [spec for spec in services if "Replicated" in spec["Mode"]]
    pins = {pin_of(spec) for spec in servers if share_data(job, spec)} - {""}
    if not has_auto_pin(job) or len(pins) != 1:
        return job
    return with_auto_pin(job, pins.pop())


def _constraints(spec: Document) -> list[str]:
    return list(dig(spec, ("TaskTemplate", "Placement", "Constraints")) or ())


def _with_constraints(spec: Document, constraints: list[str]) -> Json:
    template = spec["TaskTemplate"]
    placement = {**(template.get("Placement") or {}), "Constraints": constraints}
    if not constraints:
        del placement["Constraints"]
    return {**spec, "TaskTemplate": {**template, "Placement": placement}}
