# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Commands and headers that are one text."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable


def entry(variable, **options):
    parsed = parse_variable(variable, [options], lambda value: value)
    assert parsed.problems == ()
    return parsed.value[0]


@pytest.mark.parametrize("option", ["command", "restore_command", "test_command"])
@pytest.mark.parametrize(
    ("text", "words"),
    [("tee rows", ["tee", "rows"]), ("tee,rows", ["tee", "rows"]), ('psql -c "SELECT 1, 2"', ["psql", "-c", "SELECT 1, 2"])],
)
def test_the_commands_of_a_backup_are_split_alike(option, text, words):
    assert entry("swarm_backups", name="db", **{option: text})[option] == words


def test_a_header_can_have_the_form_of_curl():
    check = entry("swarm_checks", service="web", port=80, headers=["Host: shop.example.org", "Cookie:a=b", "Referer=http://a"])
    assert check["headers"] == {"Host": "shop.example.org", "Cookie": "a=b", "Referer": "http://a"}


def test_another_database_needs_commands():
    (problem,) = parse_variable("swarm_backups", [{"name": "db", "database": "mysql"}], lambda value: value).problems
    assert problem.endswith("use `command` and `restore_command`.")
