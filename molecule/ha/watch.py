# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records the managers of a swarm in a lab every second, with curl on each node.

Usage: ``watch.py LAB FILE``. Writes one line of JSON for each second: {"second", "managers", "reachable", "leader"}, from the first manager
that answers. "leader" is empty if none answers. Ends if the file FILE.stop exists, or after 15 minutes.
"""

import json
import subprocess
import sys
import time
from pathlib import Path
from threading import Thread
from typing import Any

LAB = Path(__file__).resolve().parents[2] / "tests" / "lab" / "lab"
MAX_SECONDS = 900
CURL = f"curl -sN --fail-early --rate 1/s --unix-socket /run/docker.sock 'http://docker/nodes?[1-{MAX_SECONDS}]' -w '\\n'"
"""One process for all requests. The docker CLI on five nodes would use half a core."""
LIST_NODES = f"while echo; do {CURL}; sleep 1; done"
"""Continues after a restart of Docker, and ends when its output is closed."""


class Watch:
    """Asks the Engine of a node for the list of nodes every second, and collects its answers."""

    def __init__(self, lab: str, node: str) -> None:
        self.lines: list[str] = []
        self._shell = subprocess.Popen([LAB, "--name", lab, "exec", node, "--", LIST_NODES], stdout=subprocess.PIPE, text=True)
        Thread(target=self._listen, daemon=True).start()

    def _listen(self) -> None:
        for line in self._shell.stdout or ():
            self.lines.append(line)

    def since(self) -> list[dict[str, str]]:
        """The answers since the last call: the status of each manager."""
        lines, self.lines = self.lines, []
        # an error is an object, and not a list
        answers = [managers(json.loads(line)) for line in lines if line.startswith("[") and line.endswith("]\n")]
        return [answer for answer in answers if "Leader" in answer.values()]

    def stop(self) -> None:
        self._shell.terminate()
        self._shell.wait(10)


def managers(nodes: list[dict[str, Any]]) -> dict[str, str]:
    """The status of each manager, as `docker node ls` shows it."""
    statuses = {
        node["Description"]["Hostname"]: node["ManagerStatus"]
        for node in nodes
        if node.get("ManagerStatus") and node["Description"].get("Hostname")
    }
    return {name: "Leader" if status.get("Leader") else status["Reachability"].capitalize() for name, status in statuses.items()}


def summary(answer: dict[str, str]) -> dict[str, object]:
    return {
        "managers": sorted(answer),
        "reachable": sorted(name for name, status in answer.items() if status in ("Leader", "Reachable")),
        "leader": next((name for name, status in answer.items() if status == "Leader"), ""),
    }


def main() -> None:
    lab, file = sys.argv[1], Path(sys.argv[2])
    stop = Path(f"{file}.stop")
    file.parent.mkdir(parents=True, exist_ok=True)
    stop.unlink(missing_ok=True)
    status = subprocess.run([LAB, "--name", lab, "status", "--json"], capture_output=True, text=True, check=True)
    watches = [Watch(lab, node) for node in json.loads(status.stdout)["nodes"]]
    began = time.monotonic()
    try:
        with file.open("w") as lines:
            while not stop.exists() and time.monotonic() - began < MAX_SECONDS:
                time.sleep(1)
                answers = [answer for watch in watches for answer in watch.since()]
                second = round(time.monotonic() - began, 1)
                print(json.dumps({"second": second, **summary(answers[0] if answers else {})}), file=lines, flush=True)
    finally:
        for watch in watches:
            watch.stop()


if __name__ == "__main__":
    main()
