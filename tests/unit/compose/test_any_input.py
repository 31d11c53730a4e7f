# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Any input gives a value or our error, and what is written correctly is read as it was meant. tests/fuzz tries more inputs."""

import itertools
import random
import shlex

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import values
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.env_file import parse_env_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.interpolate import substitute
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.kinds import COMMAND
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Place
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.ports import PORTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.scalars import docker_text
from fuzz.parsers import PIECES, TARGETS, check, inputs
from hypothesis import given
from hypothesis import strategies as st

TEXTS = st.text(st.sampled_from("aA0 \t\n#$={}:-'\"\\é"))


@pytest.mark.parametrize("target", TARGETS)
def test_changed_samples_give_a_value_or_our_error(target: str) -> None:
    for text in itertools.islice(inputs(target, random.Random(1)), 300):
        check(target, text)


@given(st.sampled_from([*TARGETS]), st.lists(st.sampled_from(PIECES) | st.text(max_size=5)).map("".join))
def test_any_text_gives_a_value_or_our_error(target: str, text: str) -> None:
    check(target, text)


@given(TEXTS)
def test_text_with_doubled_dollar_signs_stays_the_same(text: str) -> None:
    assert substitute(text.replace("$", "$$") + "$A", {"A": text}, print) == text + text


@given(st.dictionaries(st.sampled_from(["A", "b_1", "export"]), TEXTS))
def test_quoted_values_of_an_env_file_stay_the_same(variables: dict[str, str]) -> None:
    escaped = {name: "".join(f"\\{each}" if each in '\\"$' else each for each in value) for name, value in variables.items()}
    found: dict[str, str] = {}
    parse_env_file("".join(f'{name}="{value}" # comment\n' for name, value in escaped.items()), {}, found, Place(".env", "/", "/"))
    assert found == variables


@given(st.lists(TEXTS))
def test_quoted_words_of_a_command_stay_the_same(words: list[str]) -> None:
    assert COMMAND.parse(shlex.join(words), Place("f", "/", "/")) == words


@given(st.integers(1, 65000), st.integers(1, 65000), st.integers(0, 20))
def test_port_ranges_are_paired_in_their_order(published: int, target: int, more: int) -> None:
    ports = PORTS.parse(f"{published}-{published + more}:{target}-{target + more}", Place("f", "/", "/"))
    assert [(int(port["published"].partition("-")[0]), port["target"]) for port in ports] == [
        (published + n, target + n) for n in range(more + 1)
    ]


@given(st.floats(allow_nan=False, allow_infinity=False))
def test_unquoted_number_keeps_its_value(number: float) -> None:
    assert float(docker_text(repr(number))) == number


@given(st.integers(0, 2**62))
def test_shown_durations_and_sizes_are_read_again(number: int) -> None:
    assert (values.duration(values.show_duration(number)), values.size(values.show_size(number))) == (number, number)
