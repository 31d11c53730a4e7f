# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The container images of the lab, without a build."""

from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.tests.lab.meshlab import layers, registry
from ansible_collections.meshwork.swarm.tests.lab.meshlab.catalog import IMAGES
from ansible_collections.meshwork.swarm.tests.lab.meshlab.errors import LabError


def test_official_images_are_in_the_namespace_library() -> None:
    assert registry.split("postgres:17") == ("library/postgres", "17")
    assert registry.split("prom/prometheus") == ("prom/prometheus", "latest")


def test_each_part_changes_the_key(tmp_path: Path) -> None:
    image, own, program = IMAGES["traefik"], tmp_path / "own", tmp_path / "traefik"
    program.write_text("1")
    first = layers.key(image, own, [program])
    assert layers.key(image, own, [program]) == first
    keys = {first, layers.key(replace(image, files=("etc",)), own, [program])}
    program.write_text("22")
    keys.add(layers.key(image, own, [program]))
    own.mkdir()
    (own / "start").write_text("true")
    assert len(keys | {layers.key(image, own, [program])}) == 4


def test_a_program_outside_of_debian_needs_its_folder(tmp_path: Path) -> None:
    assert layers.programs_of("postgres", None) == []
    for folder in (None, str(tmp_path)):
        with pytest.raises(LabError, match="the program traefik\\. Set --programs"):
            layers.programs_of("traefik", folder)
