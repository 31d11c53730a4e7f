# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The public modules get no further private options, and their pages show none."""

from __future__ import annotations

import re

import module_pages
import pytest

from .test_modules import documented, flattened

PUBLIC = [path.stem for path in module_pages.public_plugins() if path.parent.name == "modules"]
MOST = {
    "attachments": 3,
    "backup": 1,
    "cluster": 2,
    "cluster_info": 2,
    "configs": 1,
    "containers": 3,
    "daemon_config": 5,
    "firewall": 5,
    "gwbridge": 2,
    "host": 2,
    "ingress_network": 4,
    "membership": 3,
    "networks": 6,
    "nodes": 3,
    "restore": 2,
    "secrets": 2,
    "services": 21,
    "stacks": 12,
    "volumes": 2,
}
"""Lower these numbers when you can. Plumbing belongs in a private module."""


@pytest.mark.parametrize("name", PUBLIC)
def test_the_number_of_private_options_does_not_grow(name: str) -> None:
    options = [option for option, *_properties in flattened(documented(name), "suboptions")]
    private = [option for option in options if option.rpartition(".")[2].startswith("_")]
    assert len(private) <= MOST.get(name, 0), private


@pytest.mark.parametrize("name", PUBLIC)
def test_a_page_has_exactly_the_public_options(name: str) -> None:
    page = (module_pages.PAGES / f"{name}_module.rst").read_text()
    options = [option for option, *_properties in flattened(documented(name), "suboptions")]
    public = {option.replace(".", "/") for option in options if "._" not in f".{option}"}
    shown = set(re.findall(r'href="#parameter-([^"]+)" title=', page))
    assert shown == public
    assert not re.findall(r'id="return-(?:[^"]*/)?_', page)
