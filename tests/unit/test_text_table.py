# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tables for a terminal."""

from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.text_table import text_table


def test_columns_are_aligned_and_lines_do_not_end_with_spaces() -> None:
    assert text_table([("a", "b", ""), ("long", "", "c")], indent=" ") == [[" a     b"], [" long     c"]]
    assert text_table([]) == []


def test_the_last_column_continues_below_itself_and_keeps_words_whole() -> None:
    assert text_table([("node1", "run --net=/var/run/docker/netns now")], 20) == [
        ["node1  run", "       --net=/var/run/docker/netns", "       now"]
    ]
