# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The build of a service that versions 1.x deployed. They stored the digest in a label, and only the tag in the image."""

from __future__ import annotations

from collections.abc import Mapping

from ..core.image_name import ImageName
from ..core.item import OUR_LABELS

DEPLOYED_LABEL = OUR_LABELS + "deployed-image"


def labeled_digest(labels: Mapping[str, str], image: str) -> str:
    """Return the digest that the tag had at the last deploy. It is empty if another client has changed the image since."""
    labeled = ImageName.parse(labels.get(DEPLOYED_LABEL, ""))
    return labeled.digest if labeled.name == image else ""
