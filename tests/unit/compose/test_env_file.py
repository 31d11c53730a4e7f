# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages about env files have no part of a value."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.env_file import parse_env_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Place


@pytest.mark.parametrize("value", ["abc$hunter2", '"abc${hunter2}"'])
def test_warning_about_a_dollar_sign_names_only_the_line(value):
    place = Place(".env", "/", "/")
    parse_env_file(f"A=1\nPASSWORD={value}\n", {}, {}, place)
    (warning,) = map(str, place.tally.warnings)
    assert warning.startswith(".env: line 2: the value of PASSWORD has a $") and "hunter" not in warning and "abc" not in warning
