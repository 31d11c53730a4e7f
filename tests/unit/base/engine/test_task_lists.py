# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks of many services."""

from unittest.mock import Mock

from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.tasks import list_tasks

TASKS = [{"ServiceID": str(number)} for number in range(600)]


def test_a_long_list_of_ids_is_not_sent_to_the_engine():
    engine = Mock(get=Mock(return_value=TASKS))
    assert list_tasks(engine, "service", [str(number) for number in range(500)]) == TASKS[:500]
    engine.get.assert_called_once_with("/tasks")


def test_a_short_list_is_a_filter_and_an_empty_one_needs_no_call():
    engine = Mock(get=Mock(return_value=TASKS[:1]))
    assert list_tasks(engine, "service", ["0"]) == TASKS[:1]
    assert list_tasks(engine, "service", []) == []
    engine.get.assert_called_once_with("/tasks", {"filters": {"service": ["0"]}})
