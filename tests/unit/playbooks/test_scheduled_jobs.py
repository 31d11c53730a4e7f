# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deploy gives each manager the timers of its jobs, or says that it does not."""

from .conftest import CHANGED, Node, Play

HOSTS = {"m1": Node("manager"), "m2": Node("manager"), "m3": Node("manager"), "w1": Node()}
JOB = {"name": "cleanup", "image": "shop:1", "mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}
DEPLOY = {"service": "cleanup", "swarm_services": [JOB], "plans": {"*": {"job_timers": CHANGED}}}


def test_each_manager_gets_the_timer(play: Play) -> None:
    done = play("service", HOSTS, **DEPLOY)
    assert done.returncode == 0, done.output
    schedules = {host: options["schedules"] for host, options in done.of("_job_timers").items()}
    assert schedules == {host: {"cleanup": "03:00"} for host in ("m1", "m2", "m3")}


def test_a_limit_that_omits_managers_is_a_warning(play: Play) -> None:
    done = play("service", HOSTS, "--limit", "w1", **DEPLOY)
    assert "because of --limit, these managers get no new timer" in done.text, done.output
