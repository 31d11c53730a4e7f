# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Jobs with a schedule on three managers in GMT, through the loss of the leader. Each test continues the one before.

The judges are the lines that the jobs write on their node, and those of a receiver on each manager.
"""

import json
from collections import Counter

import pytest
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import Ansible

NAME = f"{LAB_NAME}-jobs"
PERIOD = 30
SECRET = "d1c3b6a2"
URL = f"http://127.0.0.1:8099/{SECRET}"
URLS = {"tick": f"{URL}/tick", "slow": f"http://127.0.0.1:9/{SECRET}"}
OF_BROKEN = {"name": "broken", "healthchecks_url": f"{URL}/broken", "ntfy_url": f"{URL}/topic"}
RECEIVER = """
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        with open("/srv/notices", "a") as file:
            print(self.path, int(time.time()), file=file)
        self.send_response(200)
        self.end_headers()
HTTPServer(("127.0.0.1", 8099), Handler).serve_forever()
"""
# the check of a server, which no job passes
IMAGE = "docker import -c 'HEALTHCHECK --interval=2s --retries=1 CMD false' /usr/share/meshlab/container.tar checked:1"
NEVER = {
    "name": "broken",
    "image": "meshwork-lab:1",
    "mode": "replicated-job",
    "command": ["sh", "-c", "exit 3"],
    "labels": {"meshwork.swarm.schedule": "2099-01-01"},
}


def job(name, schedule, seconds):
    script = f"echo start $$(date +%s) >> /runs/{name}; sleep {seconds}; echo end $$(date +%s) >> /runs/{name}"
    deploy = {
        "mode": "replicated-job",
        "labels": {"meshwork.swarm.schedule": schedule},
        "placement": {"constraints": ["node.hostname == node3"]},
    }
    return {"image": "checked:1", "entrypoint": ["sh", "-c", script], "user": "0", "volumes": ["/srv:/runs"], "deploy": deploy}


class Story:
    def __init__(self, folder):
        self.folder = folder
        self.machines = Machines(NAME)
        self.ansible = Ansible(NAME, folder / "logs", str(folder / "hosts.yml"))
        (folder / "hosts.yml").write_text(run([str(LAB), "--name", NAME, "inventory", "--managers", "3"]).stdout)
        self.variables = {"swarm_services": [NEVER], "swarm_job_notifications": [OF_BROKEN]}

    def stack(self, **services):
        compose = {"services": services, "volumes": {"files": {}}, "networks": {"default": {}}}
        (self.folder / "compose.yml").write_text(json.dumps(compose))
        self.variables["swarm_stacks"] = [{"name": "shop", "files": [str(self.folder / "compose.yml")], "prune": True}]
        self.variables["swarm_stacks"][0].update(replace="rolling", pinned=[name for name in services if name == "files"])
        of_stack = [{"name": f"shop_{name}", "healthchecks_url": url} for name, url in URLS.items() if name in services]
        self.variables["swarm_job_notifications"] = [*of_stack, OF_BROKEN]

    def play(self, playbook, *arguments):
        (self.folder / "group_vars").mkdir(exist_ok=True)
        (self.folder / "group_vars/swarm.json").write_text(json.dumps(self.variables))
        done = self.ansible.playbook(f"{playbook}.yml", "--diff", "-vvv", *arguments, managers=3)
        assert SECRET not in done.output
        return done

    def lines(self, name):
        """Return the events of a job, each with its time."""
        text = self.machines.shell("node3", f"cat /srv/{name}", check=False)
        return [(line.split()[0], int(line.split()[1])) for line in text.splitlines()]

    def await_ticks(self, count):
        """Return as soon as so many more runs have started."""
        expected = len(self.starts()) + count
        eventually(self.starts, lambda starts: len(starts) >= expected, (count + 2) * PERIOD, f"{count} more runs")

    def starts(self):
        return [moment for event, moment in self.lines("tick") if event == "start"]

    def arrivals(self, *nodes):
        """Return the path and the time of each notice."""
        text = "".join(self.machines.everywhere("cat /srv/notices", nodes, check=False).values())
        return [(path, int(moment)) for path, moment in map(str.split, text.splitlines())]

    def notices(self, *nodes):
        return Counter(path for path, _moment in self.arrivals(*nodes))

    def timers(self):
        return self.machines.everywhere_stripped("systemctl list-units --plain --no-legend 'meshwork-job-*.timer' | cut -d' ' -f1 | xargs")


@pytest.fixture(scope="module")
def story(tmp_path_factory):
    run([str(LAB), "--name", NAME, "down"])
    try:
        run([str(LAB), "--name", NAME, "up", "--nodes", "3"], timeout=1200)
        story = Story(tmp_path_factory.mktemp("jobs"))
        for node in story.machines.nodes:
            story.machines.shell(node, "cat > /srv/receiver.py; systemd-run python3 /srv/receiver.py", stdin=RECEIVER)
            story.machines.shell(node, f"{IMAGE} && ln -sf /usr/share/zoneinfo/Etc/GMT /etc/localtime")
            assert story.machines.shell(node, "date +%Z").strip() == "GMT"
        yield story
    finally:
        run([str(LAB), "--name", NAME, "down"])


def test_site_installs_the_timers_and_starts_no_job(story):
    story.play("site").succeeded()
    assert set(story.timers().values()) == {"meshwork-job-broken.timer"}
    assert story.machines.shell("node1", "docker service ps -q broken") == ""


def test_the_playbook_stack_gives_each_manager_the_timers(story):
    story.stack(tick=job("tick", f"*:*:0/{PERIOD}", 8), slow=job("slow", "*:*:0/10", 25))
    story.play("stack", "-e", "stack=shop").succeeded()
    assert set(story.timers().values()) == {"meshwork-job-broken.timer meshwork-job-shop_slow.timer meshwork-job-shop_tick.timer"}
    story.await_ticks(1)
    assert story.play("site", "--check").succeeded().plan["changes"] == []


def test_a_job_runs_once_each_time_through_the_loss_of_the_leader(story, figures):
    assert story.machines.shell("node1", "docker node inspect self --format '{{.ManagerStatus.Leader}}'").strip() == "true"
    story.await_ticks(1)
    story.machines.shell("node1", "sync")
    story.machines.fault("kill", "node1")
    story.await_ticks(3)
    story.machines.fault("start", "node1")
    story.machines.shell("node1", "systemd-run python3 /srv/receiver.py")
    story.await_ticks(2)
    periods = [moment // PERIOD for moment in story.starts()]

    def unreported():
        return len(story.starts()) - story.notices("node1", "node2", "node3")[f"/{SECRET}/tick"]

    eventually(unreported, lambda count: count == 0, 3 * PERIOD, "one notice for each run")
    ends = sorted(moment // PERIOD for path, moment in story.arrivals("node1", "node2", "node3") if path == f"/{SECRET}/tick")
    # only a time that passes during a run is skipped, as on a slow machine
    for index, period in enumerate(periods[1:]):
        assert periods[index] < period <= ends[index] + 1, (periods, ends)
    figures.append(f"{len(periods)} runs in {periods[-1] - periods[0] + 1} periods")


def test_a_long_job_does_not_overlap_itself_and_its_dead_receiver_fails_nothing(story):
    events = [event for event, _moment in story.lines("slow")]
    assert len(events) >= 4
    assert set(events[0::2]) == {"start"}
    assert set(events[1::2]) == {"end"}
    journals = "".join(story.machines.everywhere("journalctl -u 'meshwork-job-*'").values())
    assert "job shop_slow: warning: Healthchecks did not get the result: Connection refused" in journals
    assert "it has failed" not in journals
    assert SECRET not in journals


def test_a_deploy_lets_a_run_end_and_removes_the_timer_of_a_removed_job(story):
    story.stack(tick=job("tick", "2099-01-01", 9))
    story.play("site", "--tags", "stacks").succeeded()
    assert story.lines("tick")[-1][0] == "end"
    assert set(story.timers().values()) == {"meshwork-job-broken.timer meshwork-job-shop_tick.timer"}


def test_a_failure_reaches_both_receivers_and_doctor(story):
    assert story.machines.shell("node2", "systemctl start meshwork-run-broken || echo failed", timeout=120).strip() == "failed"
    notices = story.notices("node1", "node2", "node3")
    assert (notices[f"/{SECRET}/broken/fail"], notices[f"/{SECRET}/topic"]) == (1, 1)
    assert len(story.machines.shell("node2", "docker service ps -q broken").split()) == 1
    done = story.play("doctor")
    assert done.shows("F200")
    assert done.shows("non-zero exit (3)")
    assert done.shows("its last run succeeded")
    assert not done.shows("F201")


FILES = {
    "image": "meshwork-lab:1",
    "user": "0",
    "entrypoint": ["sh", "-c", "echo photo > /files/a; exec /serve"],
    "volumes": ["files:/files"],
}
EXPORT = FILES | {
    "entrypoint": ["sh", "-c", "cat /files/a && wget -qO- files:8080"],
    "deploy": {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "2099-01-01"}},
}


def tasks(story, service):
    return story.machines.shell(
        "node2", f"docker service ps --format '{{{{.Node}}}} {{{{.CurrentState}}}}' {service} | cut -d' ' -f1,2"
    ).splitlines()


def test_a_paused_job_does_not_run_and_another_one_runs_where_its_data_is(story):
    paused = job("tick", "*:*:0/10", 1)
    paused["deploy"]["replicas"] = 0
    before = story.starts()
    story.stack(tick=paused, files=FILES, export=EXPORT)
    story.play("stack", "-e", "stack=shop").succeeded()
    for _run in range(2):
        story.machines.shell("node2", "systemctl start meshwork-run-shop_export", timeout=120)
    assert tasks(story, "shop_export") == [tasks(story, "shop_files")[0].replace("Running", "Complete")] * 2
    journal = "journalctl -u meshwork-job-shop_tick | grep paused"
    eventually(lambda: story.machines.everywhere(journal, check=False).values(), any, 2 * PERIOD, "a skipped time")
    assert story.starts() == before


def test_a_timer_follows_the_label_of_its_job(story):
    story.machines.shell("node2", "docker service update --detach --label-add meshwork.swarm.schedule=2098-01-01 broken")
    shown = "systemctl show --property TimersCalendar meshwork-job-broken.timer"
    eventually(lambda: story.machines.shell("node2", shown), lambda text: "2098" in text, 6 * PERIOD, "the new schedule")
