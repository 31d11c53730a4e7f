# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of changes: a swarm that was changed works like one that was built that way.

A new case is one row in changes/rows.py. The test has a lab of its own, LAB_NAME-changes.
CHANGES is a regular expression that selects rows. CHANGES_COMMIT is a commit to test instead of the checkout.
"""

import json
import os
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from changes.judge import FOLDER, Judge
from changes.rows import OF_NETWORKS, OF_SERVICES, Json, Row, inventory, on, port, service
from stories.earlier_release import Release
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run

NAME = f"{LAB_NAME}-changes"
SETTINGS = {"swarm_allow_interruption": True, "ingress_replace": "in_use", "services_exclusive": True, "swarm_wait_timeout": 900}
Site = Callable[[Json], Run]


def tables() -> Iterator[object]:
    for name, rows in {"networks": OF_NETWORKS, "services": OF_SERVICES}.items():
        selected = [row for row in rows if re.search(os.environ.get("CHANGES", ""), row.name)]
        if selected:
            yield pytest.param(selected, id=name)


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    run([*lab, "down"], timeout=300)
    run([*lab, "up", "--nodes", "2"], timeout=1200)
    started = Machines(NAME)
    for node in started.nodes:
        started.send(node, Path(__file__).with_name("changes"), FOLDER)
    yield started
    run([*lab, "down"], timeout=300)


@pytest.fixture(scope="module")
def site(machines: Machines, tmp_path_factory: pytest.TempPathFactory) -> Site:
    commit = os.environ.get("CHANGES_COMMIT")
    if commit:
        release = Release(machines.name, tmp_path_factory.mktemp("release"), commit, SETTINGS)
        return lambda variables: release.playbook("site.yml", **variables)
    ansible = Ansible(machines.name, LOGS / "changes")
    return lambda variables: ansible.playbook("site.yml", "-e", json.dumps({**SETTINGS, **variables}))


@pytest.mark.parametrize("rows", list(tables()))
def test_changed_equals_built(machines: Machines, site: Site, rows: list[Row], tmp_path: Path, figures: list[str]) -> None:
    a = inventory([row.a for row in rows])
    b = inventory([row.b for row in rows])
    ever = [*a["swarm_services"], *b["swarm_services"]]

    def faults_after(phase: str, variables: Json) -> list[str]:
        done = site(variables)
        began = time.monotonic()
        faults = Judge(machines, variables, ever).faults(tmp_path)
        if done.returncode:
            faults.append(f"the run failed: {done.output[-3000:]}")
        figures.append(f"{len(rows)} rows, {phase}: site {done.seconds:.0f} s, the judge {time.monotonic() - began:.0f} s")
        print(figures[-1], *faults, sep="\n", flush=True)
        return faults

    assert faults_after("built", a) == []
    assert faults_after("changed", b) == []
    again = site(b).succeeded()
    assert not any(result.changed for result in again.results), again.output
    assert faults_after("changed back", a) == []


def test_failed_changes_return_to_their_modes(machines: Machines, site: Site, tmp_path: Path) -> None:
    """The run rolls back web and api. Docker rolls back late, when all its tasks are in the routing mesh."""
    by_docker = {"failure_action": "rollback", "monitor": "45s", "parallelism": 0}
    web = service("web", port(9400), replicas=2, args=["/serve"])
    api = service("api", mode="global", networks=[on("front")], args=["/serve"])
    late = service("late", port(9402, "host"), replicas=2, args=["/serve"])
    bad = [
        {**web, "publish": [port(9400, "host")], "args": ["false"]},
        {**api, "endpoint_mode": "dnsrr", "args": ["false"]},
        {**late, "publish": [port(9402)], "args": ["sh", "-c", "sleep $((SLOT == 1 ? 20 : 9999)); false"], "update_config": by_docker},
    ]
    late["env"]["SLOT"] = "{% raw %}{{.Task.Slot}}{% endraw %}"
    good = inventory([{"swarm_services": [web, api, late]}])
    site(good).succeeded()
    failed = site(inventory([{"swarm_services": bad}]))
    assert failed.returncode and "Timed out" not in failed.output, failed.output
    assert Judge(machines, good, bad).faults(tmp_path) == [], failed.output


def test_the_fixes_of_doctor_repair_what_the_docker_cli_leaves(machines: Machines, site: Site, tmp_path: Path) -> None:
    hung = service("hung", port(9500), replicas=2)
    lost = service("lost", mode="global", networks=[on("front")], endpoint_mode="dnsrr")
    stale = service("stale", replicas=2, networks=[on("front")])
    changed = [{**hung, "publish": [port(9500, "host")]}, {**lost, "endpoint_mode": "vip"}, {**stale, "endpoint_mode": "dnsrr"}]
    site(inventory([{"swarm_services": [hung, lost, stale]}])).succeeded()
    updates = (
        # without the delay, Docker can replace the second task before it sees that the first one has failed
        "--update-delay 10s --publish-rm 8080 --publish-add published=9500,target=8080,mode=host hung",
        "--endpoint-mode vip lost",
        "--endpoint-mode dnsrr stale",
    )
    machines.shell(machines.manager, "".join(f"docker service update --quiet {update} & " for update in updates) + "wait", timeout=600)
    variables = inventory([{"swarm_services": changed}])
    ansible = Ansible(machines.name, LOGS / "doctor")

    def fixes() -> dict[str, str]:
        output = ansible.playbook("doctor.yml", "-e", json.dumps(variables)).output
        printed = re.findall(r"^(F\d+) .*?^  fix (.*?)\n(?!   )", output, re.MULTILINE | re.DOTALL)
        return {finding: " ".join(fix.split()) for finding, fix in printed}

    found = eventually(fixes, lambda found: set(found) == {"F124", "F192", "F193"}, 120, "the three findings")
    for finding in ("F124", "F192"):
        stop, show, start = re.findall("`(.+?)`", found[finding])
        machines.shell(machines.manager, f"{stop}; while {show} | grep -q Running; do sleep 1; done; {start}", timeout=600)
    faults = Judge(machines, variables, changed).faults(tmp_path)
    assert faults and all("stale.front" in fault for fault in faults), faults
    ansible.playbook("mend.yml", "-e", json.dumps({**SETTINGS, **variables})).succeeded()
    assert Judge(machines, variables, changed).faults(tmp_path) == []
