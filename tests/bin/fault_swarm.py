# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The swarm into which the fault matrix injects its faults."""

import json
import os
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from fault_table import FAULTS, Fault, Finding
from phases import CHECKOUT

LAB = CHECKOUT / "tests" / "lab" / "lab"
LAB_NAME = os.environ.get("LAB_NAME") or "main"
RESULTS = CHECKOUT / ".build" / "faults" / LAB_NAME
EVIDENCE = RESULTS.parent / "evidence"
SERVICE = "--name everywhere --mode global --network front --network back --publish 8081:8080 --no-resolve-image --quiet meshwork-lab:1"
"""A service with a task on each node, so that each fault has the same effect on any lab."""
RECOVER_WITHIN = 150.0
PAUSE = 5.0
"""Seconds between two diagnoses, in which the nodes have the CPU."""


class Swarm:
    """The swarm of inventories/lab on the lab.

    SSH uses the second network card of the nodes, and the swarm uses the first one. So no fault in the swarm affects SSH.
    """

    def __init__(self) -> None:
        status = json.loads(subprocess.run([LAB, "--name", LAB_NAME, "status", "--json"], check=True, capture_output=True).stdout)
        folder = Path(status["folder"])
        config = Path(status["ssh_config"]).read_text(encoding="utf-8")
        for name, node in status["nodes"].items():
            first, second = node["addresses"][:2]
            # playbooks use the address, and the shell commands use the name
            config = config.replace(f"Host {name}\n    HostName {first}\n", f"Host {name} {first}\n    HostName {second}\n")
        self.ssh_config = folder / "ssh_config_faults"
        self.ssh_config.write_text(config.replace(f"{folder}/ssh/", f"{folder}/ssh/second-"), encoding="utf-8")
        self.environment = {**os.environ, "LAB_NAME": LAB_NAME, "LAB_SSH_CONFIG": str(self.ssh_config), "ANSIBLE_NOCOLOR": "1"}
        self.environment.update(ANSIBLE_CALLBACK_PLUGINS=str(CHECKOUT / "tests" / "integration" / "callback"))
        self.environment.update(ANSIBLE_INVENTORY=str(CHECKOUT / "inventories" / "lab"), LAB_FOLDER=str(folder))
        self.connection = f"ansible_ssh_common_args='-F {self.ssh_config} -o ControlPath={folder}/faults-%h'"
        self.environment["LAB_CONNECTION"] = self.connection
        self.log = RESULTS / "log.txt"
        # in the folder of the lab, since a new lab has no fault
        self.injected = folder / "injected-fault"
        self.unconfirmed: Fault | None = None
        """The last fault, until a diagnosis has shown that nothing is left of it."""

    def shell(self, commands: str, *options: str) -> int:
        """Run commands on the controller, with the functions of controller.sh. Returns the exit status."""
        return self._run(["bash", *options, "-c", f'. "{FAULTS}/controller.sh"\n{commands}'])

    def engine(self) -> int:
        """The major version of Docker."""
        done = subprocess.run(["ssh", "-F", self.ssh_config, "node1", "dockerd --version"], check=True, capture_output=True, text=True)
        return int(done.stdout.split()[2].partition(".")[0])

    def playbook(self, name: str, **variables: Any) -> int:
        """Run a playbook. Returns its exit status."""
        values = json.dumps(variables)
        file = name if name.endswith(".yml") else f"playbooks/{name}.yml"
        return self._run(["ansible-playbook", file, "-e", self.connection, "-e", values])

    def _run(self, command: Sequence[str]) -> int:
        with self.log.open("a", encoding="utf-8") as log:
            log.write(f"\n--- {time.strftime('%H:%M:%S')} {command[-1]}\n")
            log.flush()
            # start_new_session: Ctrl-C does not interrupt an undo
            done = subprocess.run(
                command,
                cwd=CHECKOUT,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
                check=False,
            )
        return done.returncode

    def diagnose(self, record: str = "", mend: Sequence[str] = ()) -> tuple[list[Finding], str]:
        """The findings of `doctor`, and the result of `mend`, which runs if they have exactly the IDs in `mend` and a repair.

        Saves the evidence of findings under the name `record`.
        """
        report = RESULTS / "findings.json"
        report.unlink(missing_ok=True)
        EVIDENCE.mkdir(exist_ok=True)
        evidence = EVIDENCE / f"{record}.json" if record else RESULTS / "evidence.json"
        evidence.unlink(missing_ok=True)
        paths = {"fault_report_path": str(report), "fault_evidence_path": str(evidence)}
        failed = self.playbook(str(FAULTS / "record.yml"), fault_mend=list(mend), **paths)
        if not report.exists():
            raise SystemExit(f"The playbook doctor failed. See {self.log.relative_to(CHECKOUT)}.")
        findings: list[Finding] = json.loads(report.read_text(encoding="utf-8"))
        repaired = mend and set(mend) == {finding["id"] for finding in findings} and any(finding["repair"] for finding in findings)
        return findings, "-" if not repaired else "not mended" if failed else "mended"

    def recovers(self) -> bool:
        """Whether `doctor` finds nothing after some time."""
        until = time.monotonic() + RECOVER_WITHIN
        while self.diagnose()[0]:
            if time.monotonic() > until:
                return False
            time.sleep(PAUSE)
        return True

    def prepare(self) -> None:
        """Create the swarm if it does not run as defined."""
        if not self.shell("on node1 'docker service inspect web everywhere >/dev/null && settled'") and not self.diagnose()[0]:
            return
        if self.playbook("site") or self.shell(f"on node1 'docker service inspect everywhere || docker service create {SERVICE}'"):
            raise SystemExit(f"The swarm cannot be created. See {self.log.relative_to(CHECKOUT)}.")
        if not self.recovers():
            raise SystemExit(f"`doctor` reports problems before the first fault. See {self.log.relative_to(CHECKOUT)}.")
