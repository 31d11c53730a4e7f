# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables in Compose files, and files with variables."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.env_file import parse_env_file, parse_raw_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.interpolate import substitute

VARIABLES = {"TAG": "1.4", "EMPTY": "", "_x1": "x"}
TEXTS = {
    "shop:$TAG": "shop:1.4",
    "${TAG}0 $_x1": "1.40 x",
    "$$TAG $${TAG} $$$TAG": "$TAG ${TAG} $1.4",
    "$ 5 $1 US$": "$ 5 $1 US$",
    "${TAG:-2} ${TAG-2}": "1.4 1.4",
    "${EMPTY:-2} ${EMPTY-2}": "2 ",
    "${NONE:-2} ${NONE-2}": "2 2",
    "${TAG:+a} ${EMPTY:+a} ${EMPTY+a} ${NONE+a}": "a  a ",
    "${TAG:?needed} ${EMPTY?needed}": "1.4 ",
    "${NONE:-${EMPTY:-${TAG}}}-$TAG": "1.4-1.4",
    '${NONE:-{"a": {}}} ${NONE:-:-}': '{"a": {}} :-',
    "${NONE:-two\nlines}": "two\nlines",
}


def unexpected(name: str) -> None:
    raise AssertionError(f"{name} counts as not set")


@pytest.mark.parametrize(("text", "expected"), TEXTS.items())
def test_substitute(text: str, expected: str) -> None:
    assert substitute(text, VARIABLES, unexpected) == expected


def test_variables_without_a_value_are_reported() -> None:
    unset: list[str] = []
    assert substitute("$A-${B}-${C:-$D}", VARIABLES, unset.append) == "--"
    assert unset == ["A", "B", "D"]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("${NONE:?Set the tag.}", "the variable NONE is empty or not set. Set the tag."),
        ("${NONE?}", "the variable NONE is not set. Set NONE."),
        ("${TAG", "a variable that begins with ${ has no closing brace. Add it, or write $$ for a dollar sign."),
        ("${TAG/1/2}", "a variable is not valid. Use a name such as ${TAG}, or write $$ for a dollar sign."),
    ],
)
def test_invalid_text(text: str, message: str) -> None:
    with pytest.raises(ValueError) as error:
        substitute(text, VARIABLES, unexpected)
    assert str(error.value) == message


ENV_FILE = r"""
# a comment
VAR=VAL # another comment
export HASH=VAL# no comment
SPACED = two words
EMPTY=
PASSED
UNKNOWN
YAML: style
SINGLE='$VAR \t Let\'s # go!' # a comment
DOUBLE="{\"a\": \"$VAR\"}\t\$VAR"
LINES="one
two"
DEFAULT=${UNKNOWN:-$VAR}
"""


def test_parse_env_file() -> None:
    assert parse_env_file("\ufeff" + ENV_FILE, {"PASSED": "yes"}, unexpected) == {
        "VAR": "VAL",
        "HASH": "VAL# no comment",
        "SPACED": "two words",
        "EMPTY": "",
        "PASSED": "yes",
        "YAML": "style",
        "SINGLE": "$VAR \\t Let's # go!",
        "DOUBLE": '{"a": "VAL"}\t$VAR',
        "LINES": "one\ntwo",
        "DEFAULT": "VAL",
    }


def test_raw_format_keeps_quotes_and_dollar_signs() -> None:
    assert parse_raw_file("# no\nA='$B' # c\n\nPASSED\nUNKNOWN", {"PASSED": "yes"}) == {"A": "'$B' # c", "PASSED": "yes"}


@pytest.mark.parametrize("line", ["PASSWORD='s3cret", 'PASSWORD="s3cret" more', "s3cret word", "PASSWORD=${s3cret", "PASSWORD=${s3cret/}"])
def test_errors_of_env_files_have_the_line_and_no_content(line: str) -> None:
    with pytest.raises(ValueError, match="line 3") as error:
        parse_env_file(f"A=1\n\n{line}\nB=2\n", {}, unexpected)
    assert "s3cret" not in str(error.value)
