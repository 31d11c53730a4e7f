# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The end of `make demo`."""

import json
from pathlib import Path

import demo
import phases
import pytest


def test_the_demo_fails_if_a_test_of_its_report_has_failed(tmp_path: Path) -> None:
    phase, results = phases.Phase("report.yml", ["true"], tmp_path / "report.log"), tmp_path / "report.json"
    phase.log.write_text("")
    results.write_text(json.dumps({"failed": []}))
    demo.require_passed_tests(phase, results)
    results.write_text(json.dumps({"failed": ["dns: no answer"]}))
    with pytest.raises(phases.PhaseFailed, match="dns: no answer"):
        demo.require_passed_tests(phase, results)
