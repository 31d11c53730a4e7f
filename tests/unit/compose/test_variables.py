# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables in Compose files, and files with variables."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.env_file import parse_env_file, parse_raw_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.interpolate import substitute
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import InvalidFile, Place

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


def parsed(text: str, place: Place | None = None) -> dict[str, str]:
    found: dict[str, str] = {}
    parse_env_file(text, {"PASSED": "yes"}, found, place or Place(".env", "/", "/"))
    return found


def test_parse_env_file() -> None:
    assert parsed(ENV_FILE) == {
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


@pytest.mark.parametrize(
    ("text", "expected", "doubt"),
    [
        ("P=#abc", {"P": "#abc"}, ""),
        ("P=a#b\tc\t#d #e", {"P": "a#b\tc\t#d"}, ""),
        ("P='' # comment", {"P": ""}, ""),
        ("P= # comment", {"P": "# comment"}, "line 1: Docker reads the comment as the value"),
        ('P="a"#comment', {"P": "a"}, ""),
        ('P="a" Q=b', {"P": "a", "Q": "b"}, "line 1: the text after the closing quote is not a part of the value"),
        ("\nP='it's\n", {"P": "it"}, "line 2: the text after the closing quote"),
        ("=====\nP=a", {"P": "a"}, ""),
        (r'P="\0123 \012 \c \\n"', {"P": r"S \12 \c \n"}, ""),
        ("export\tP\xa0=\xa0a\nexport=b\nexported=c", {"P": "a", "export": "b", "exported": "c"}, ""),
        ("P=1\nP=${P}2\nPASSED=no\nQ=$PASSED", {"P": "12", "PASSED": "no", "Q": "yes"}, ""),
        ("# caf\udce9\nP=a # caf\udce9", {"P": "a"}, ""),
    ],
)
def test_lines_have_the_values_of_docker_compose(text: str, expected: dict[str, str], doubt: str) -> None:
    place = Place(".env", "/", "/")
    assert parsed(text, place) == expected
    assert [doubt in str(each.message) for each in place.tally.doubts] == ([True] if doubt else [])


def test_raw_format_keeps_quotes_and_dollar_signs() -> None:
    found = parse_raw_file("# no\n  A='$B' # c \n\nPASSED\nUNKNOWN\nP=#a", {"PASSED": "yes"}, Place("a.env", "/", "/"))
    assert found == {"A": "'$B' # c ", "PASSED": "yes", "P": "#a"}


@pytest.mark.parametrize("line", ["export A=s3cret", "A =s3cret", "=s3cret", "s3cret word", "A=s3cret\0"])
def test_raw_format_refuses_what_docker_refuses(line: str) -> None:
    with pytest.raises(InvalidFile, match=r"^a\.env: line 2 ") as error:
        parse_raw_file(f"B=1\n{line}\n", {}, Place("a.env", "/", "/"))
    assert "s3cret" not in str(error.value)


@pytest.mark.parametrize("line", ["P='s3cret", 'P="s3cret" two words', "s3cret word", "P=${s3cret", "P=${s3cret/}", "P=s3cret\udce9"])
def test_errors_of_env_files_have_the_line_and_no_content(line: str) -> None:
    with pytest.raises(InvalidFile, match=r"^\.env: line 3") as error:
        parsed(f"A=1\n\n{line}\nB=2\n")
    assert "s3cret" not in str(error.value)
