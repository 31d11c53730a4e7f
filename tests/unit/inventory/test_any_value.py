# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Properties of the parser for any value of a variable."""

import json
import sys
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES, Spec
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from .reading import clean, load, parse

WORDS = ["a", "", "80:80", "1-3:1-3/udp", "v:/d:ro", "A=1", "a=1 b", "{", "{1: 2}", "{[]: 1}", "'", "a,b", "yes", "1e3", "nan", "²", "::"]
SINGLE = st.one_of(st.none(), st.booleans(), st.integers(), st.floats(), st.dates(), st.sampled_from(WORDS), st.text(max_size=5))
ANYTHING = st.recursive(SINGLE, lambda inner: st.lists(inner, max_size=2) | st.dictionaries(SINGLE, inner, max_size=2), max_leaves=3)


@st.composite
def values(draw: st.DrawFn, spec: Spec) -> Any:
    """Mostly values with the shape of the spec, so that they reach its suboptions."""
    options = spec.get("options")
    if not options or draw(st.integers(0, 5)) == 5:
        return draw(ANYTHING)
    required = {name: "a" for name, option in options.items() if option.get("required")}
    entry = required | {name: draw(values(options[name])) for name in draw(st.lists(st.sampled_from(sorted(options)), max_size=6))}
    return [entry] if spec["type"] == "list" else entry


@settings(suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(st.data(), st.sampled_from(["swarm_services"] * len(VARIABLES) + sorted(VARIABLES)))
def test_what_remains_of_any_value_is_valid_for_the_modules(data: st.DataObject, name: str) -> None:
    value = parse({name: data.draw(values(VARIABLES[name]))}, name).value
    if value is not None:
        again = parse({name: json.loads(json.dumps(value))}, name)
        assert (json.dumps(again.value), again.problems) == (json.dumps(value), ())
        assert ArgumentSpecValidator({name: VARIABLES[name]}).validate({name: value}).error_messages == []


def calls(services: int) -> int:
    """The number of function calls that a file with so many services takes. Unlike the time, it does not depend on the machine."""
    entry = "  - {name: 's%d', image: 'shop:{{ tag }}', env: {A: NO, B: 1.10}, args: [off], publish: [22:22], networks: [front]}\n"
    variables = load("tag: 1.10\nswarm_services:\n" + "".join(entry % number for number in range(services)))
    events = []
    sys.setprofile(lambda *_event: events.append(None))
    try:
        parsed = parse(variables)
    finally:
        sys.setprofile(None)
    assert clean(parsed)[-1]["env"] == {"A": "NO", "B": "1.10"}
    return len(events)


def test_the_work_grows_linearly() -> None:
    calls(1)
    assert calls(100) < 4.1 * calls(25)
