# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans show values as text for people, never as Python prints them."""

import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Difference
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.wording import as_yaml, describe_change, value_text
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.descriptions import describe_changes

CASES = Path(__file__).parents[2] / "plans" / "cases"
PYTHON = re.compile(r"[{\[(]'|\[\{|\b(from|to|is|not) (\[|\{|\(\)|True\b|False\b|None\b)|: (True|False|None)\b")
DATA = {"target": "/data", "type": "volume", "source": "data"}


@pytest.mark.parametrize(
    ("option", "before", "after", "text"),
    [
        ("labels", {"a": "1"}, {"x": "2", "a": "1"}, "labels (x added)"),
        ("labels", None, {"x": "2"}, "labels (x added)"),
        ("labels", {"a": "1", "b": "1"}, {"a": "2"}, "labels (a from '1' to '2', b removed)"),
        ("labels", {}, {"two\nlines": ""}, "labels ('two\\nlines' added)"),
        ("env", {"A": "(hidden)"}, {"A": "(hidden, changed)"}, "env (A changed)"),
        ("init", None, True, "init from unset to true"),
        ("cap_add", ["CHOWN"], ["CHOWN", "NET_ADMIN"], "cap_add (NET_ADMIN added)"),
        ("dns", ["10.0.0.1", "10.0.0.2"], ["10.0.0.2", "10.0.0.1"], "dns from 10.0.0.1 and 10.0.0.2 to 10.0.0.2 and 10.0.0.1"),
        ("placement.constraints", [], ["node.role == worker"], "placement.constraints ('node.role == worker' added)"),
        ("healthcheck.test", [], ["CMD-SHELL", "exit 3"], "healthcheck.test from empty to `CMD-SHELL 'exit 3'`"),
        ("mounts", [], [DATA], "mounts (/data (type=volume source=data) added)"),
        ("mounts", [DATA], [], "mounts (/data removed)"),
        ("mounts", [DATA], [{**DATA, "read_only": True}], "mounts (/data: read_only from unset to true)"),
        ("preferences", [], [{"spread": "node.labels.zone"}], "preferences (spread=node.labels.zone added)"),
    ],
)
def test_a_change_names_what_differs(option, before, after, text):
    assert describe_change(option, before, after) == text


def test_values_in_a_sentence():
    assert value_text([{"subnet": "10.0.1.0/24", "aux_addresses": {"a": "10.0.1.9"}}]) == "10.0.1.0/24 (aux_addresses.a=10.0.1.9)"
    assert as_yaml({"a": [1, "b", None, True]}) == "{a: [1, b, null, true]}"


def test_a_service_names_the_objects_of_its_secrets():
    old, new = ({"source": source, "target": "db"} for source in ("db (superseded)", "db"))
    rotated = Difference("secrets", [new], [old], True)
    assert describe_changes([rotated], {"db": ("id", "db-2")}, {}) == "secret db -> db-2"
    more = Difference("secrets", [new, {"source": "key", "target": "key"}], [old], True)
    assert describe_changes([more], {"db": ("id", "db-2")}, {}) == "secret db -> db-2, secrets (key (source=key) added)"


def test_no_golden_plan_has_a_value_of_python():
    texts = []
    for file in CASES.glob("*/*/plan.yml"):
        plan = yaml.load(file.read_text(), yaml.CSafeLoader)
        steps = [step.get(key, "") for step in plan.get("steps", ()) if isinstance(step, dict) for key in ("description", "impact")]
        texts += [plan.get("error", ""), *plan.get("problems", ()), *plan.get("warnings", ()), *steps]
    assert len(texts) > 500
    assert [text for text in texts if PYTHON.search(text)] == []
