# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The public modules get no further private options, and their pages show none."""

import re

import module_pages
import pytest

from .test_modules import documented, flattened

PUBLIC = [path.stem for path in module_pages.public_plugins() if path.parent.name == "modules"]
OF_ENTRIES = {
    "nodes._away",
    "planned._encrypted",
    "planned._traits",
    "containers._defined_by",
    "services._defined_by",
    "services._deploy",
    "services._unasked",
    "services._earlier_release",
    "stacks._last_deploy",
    "secrets._vault_base64",
}
"""These belong to one entry. All other plumbing is a field of `Context`."""


@pytest.mark.parametrize("name", PUBLIC)
def test_only_entries_have_private_options(name: str) -> None:
    options = [option for option, *_properties in flattened(documented(name), "suboptions")]
    private = [option for option in options if option.rpartition(".")[2].startswith("_")]
    assert set(private) <= OF_ENTRIES


@pytest.mark.parametrize("name", PUBLIC)
def test_a_page_has_exactly_the_public_options(name: str) -> None:
    page = (module_pages.PAGES / f"{name}_module.rst").read_text()
    options = [option for option, *_properties in flattened(documented(name), "suboptions")]
    public = {option.replace(".", "/") for option in options if "._" not in f".{option}"}
    shown = set(re.findall(r'href="#parameter-([^"]+)" title=', page))
    assert shown == public
    assert not re.findall(r'id="return-(?:[^"]*/)?_', page)
