# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The translation of a schedule of cron."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.calendar_event import EXAMPLES, is_malformed, schedule_fix


@pytest.mark.parametrize(
    ("cron", "event"),
    [
        ("*/2 * * * *", "*:0/2"),
        ("0 3 * * *", "03:00"),
        ("* * * * *", "*:*"),
        ("30 4 * * 1-5", "Mon,Tue,Wed,Thu,Fri 04:30"),
        ("0 5 * * 0,7", "Sun 05:00"),
        ("0 9-17 * * sat", "Sat 09..17:00"),
        ("5,35 */6 1 jan,JUL *", "*-01,07-01 0/6:05,35"),
        ("0 0 */2 * *", "*-*-1/2 00:00"),
        ("10-30/10 0 * * *", "00:10,20,30"),
        ("@weekly", "Sun 00:00"),
    ],
)
def test_a_schedule_of_cron_gets_its_translation(cron, event):
    assert is_malformed(cron) and not is_malformed(event)
    assert schedule_fix(cron).endswith(f": '{event}'")


@pytest.mark.parametrize(
    "schedule", ["0 3 1 * 1", "61 * * * *", "*/0 * * * *", "5-1 * * * *", "0 0 3 * * *", "0 0 * , *", "@reboot", "180", ""]
)
def test_a_schedule_without_an_equal_event_gets_examples(schedule):
    assert is_malformed(schedule)
    assert schedule_fix(schedule) == EXAMPLES
