# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A value that a template inserts arrives whole, or the plan says why not."""

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks

WEB = "services:\n  web:\n    image: web:1\n    "
PASSWORDS = [
    "&tide",
    "#tide",
    "!tide",
    "*tide",
    "!tide x",
    "&a tide",
    "low #tide",
    "'tide'",
    "ti''de",
    r"tide\n",
    "ti,de",
    "null",
    "~",
    "|",
    "!",
]
PLACES = [
    "environment:\n      A: {{ password }}",
    'environment:\n      A: "{{ password }}"  # a note',
    "environment:\n      A: '{{ password }}'",
    "environment:\n      - A={{ password }}",
    "environment: [A={{ password }}, B=1]",
    "environment:\n{% for name, value in {'A': password}.items() %}\n      {{ name }}: {{ value }}\n{% endfor %}",
    "env_file: [{path: a.env.j2}]",
]


def load(folder, option, password):
    (folder / "compose.yml.j2").write_text(f"{WEB}{option}\n")
    (folder / "a.env.j2").write_text("A={{ password }}\n")
    stack = {"name": "s", "files": [str(folder / "compose.yml.j2")]}
    return load_stacks({"stacks": [stack]}, Templar(DataLoader(), {"password": password}).template)


@pytest.mark.parametrize("place", PLACES)
def test_no_password_is_lost_in_silence(tmp_path, place):
    for password in PASSWORDS:
        request = load(tmp_path, place, password)
        messages = " ".join(map(str, request.problems))
        assert "tide" not in messages
        assert messages or request.stacks[0].services[0]["env"]["A"] == password, password


@pytest.mark.parametrize("password", ["&tide", "#tide", "!tide", "low #tide"])
def test_a_lost_value_is_refused_with_its_fix(tmp_path, password):
    (problem,) = map(str, load(tmp_path, PLACES[0], password).problems)
    assert "line 5" in problem and "to_json" in problem and "`env` of the stack" in problem


def test_the_fix_keeps_each_password(tmp_path):
    for password in PASSWORDS:
        request = load(tmp_path, "environment:\n      A: {{ password | to_json }}", password)
        assert (request.stacks[0].services[0]["env"], request.problems) == ({"A": password}, ())


@pytest.mark.parametrize(
    ("option", "value"),
    [
        ("command: {{ password }}", ["a", "#b"]),
        ("command: {{ password }}", "[a, b]"),
        ("labels: {{ password }}", {"a": "&b"}),
        ("tty: true  # {{ password }}", "a # b"),
        ("{{ password }}tty: true", "#"),
        ("command: |\n      echo {{ password }}", "a #b"),
        ("user: {{ password }}", "a#b&c!"),
        ("labels: {{ password }} {a: b}\n    environment: *all", "&all"),
    ],
)
def test_syntax_that_the_user_inserts_on_purpose_passes(tmp_path, option, value):
    request = load(tmp_path, option, value)
    assert request.problems == ()
