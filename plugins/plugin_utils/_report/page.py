# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The page of the playbook `report`: one file without scripts, which requests nothing."""

import re
from datetime import UTC, datetime

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from .._model.variables import ROLES
from . import health
from .picture import Picture, draw, reached, shared_networks
from .sources import Sources, count

COLUMNS = 5
"""Up to so many nodes stand side by side, each above its stops on the networks."""
CARDS = 15
"""With more nodes, a node is a small tile that opens on a click."""
MATRIX = 24
"""With more services and containers, lists by network replace the matrix of who reaches whom."""
NAMED_CELLS = 6
"""A larger matrix has only the colors of the networks, and a legend."""


def render_page(sources: Sources) -> tuple[str, str]:
    """Return the HTML, and the state of the swarm in a few words.

    Ansible's own templating does not escape, so the page has an environment of its own.
    """
    picture = draw(sources)
    tiles = health.tiles(sources, picture)
    verdict = health.verdict(sources, tiles)
    loader = FileSystemLoader(ROLES / "report" / "templates")
    environment = Environment(loader=loader, autoescape=True, undefined=StrictUndefined, trim_blocks=True, lstrip_blocks=True)
    environment.filters.update(counted=count, reached=reached, spans=_spans)
    page = environment.get_template("page.html.j2").render(
        title=sources.title,
        time=datetime.fromtimestamp(sources.now, UTC).strftime("%Y-%m-%d %H:%M UTC"),
        swarm_id=(sources.info.get("membership") or {}).get("cluster_id", ""),
        verdict=verdict,
        tiles=tiles,
        picture=picture,
        size=_size(picture),
        matrix=shared_networks(picture.members) if len(picture.members) <= MATRIX else [],
        dense=len(picture.members) > NAMED_CELLS,
        quorum_warnings=health.quorum(sources)[1],
        certificates=health.certificates(sources),
        addresses=health.addresses(picture.networks),
        tests=health.tests(sources.verify),
        verify=sources.verify,
        findings=sources.diagnosis.get("findings", ()),
        notes=sources.diagnosis.get("notes", ()),
        hosts=len(sources.evidence),
    )
    return page, verdict.name


def _spans(text: str) -> list[str]:
    """Return the parts of a message. Each second one was between backticks."""
    return re.split("`([^`]+)`", text)


def _size(picture: Picture) -> str:
    if len(picture.nodes) <= COLUMNS:
        return "small"
    if len(picture.nodes) <= CARDS:
        return "medium"
    return "large"
