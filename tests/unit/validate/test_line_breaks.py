# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""validate finds a line break that would reach the configuration of HAProxy."""

import pytest

from .validating import VARIABLES, project


@pytest.mark.parametrize("line", [r'edge_statistics: "a\nb"', r'edge_trusted_proxies: ["a\nb"]', r'edge_addresses: {m1: "a\nb"}'])
def test_a_line_break_in_a_variable_of_the_edge_is_refused(line: str) -> None:
    (problem,) = project(line, r'edge_extra_config: "a\nb"').problems
    assert problem.startswith(f"{VARIABLES}:1: {line.partition(':')[0]}: ") and "Remove it" in problem
