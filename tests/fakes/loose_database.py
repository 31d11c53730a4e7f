# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database without a pin on node2. The simulated Engine starts each task without a constraint on node1."""

from .module import Runner
from .releases import RECORD, UNVERIFIED
from .scheduling import SchedulingEngine
from .sweep import Served, State

HOME = "node2"
FIRST = "postgres:17.0"
BAD = "postgres:17.0-bad"
ENTRY = {
    "name": "db",
    "mounts": [{"type": "volume", "source": "db", "target": "/var/lib/postgresql/data"}],
    "networks": [{"name": "back"}],
    "on_failure": "rollback",
    "check_image": False,
}


def served(image: str, endpoint_mode: str) -> Served:
    """This release, on the data of the database."""
    return Served(f"{image} {endpoint_mode}", HOME)


class LooseDatabase:
    def __init__(self, run_module: Runner) -> None:
        self.run_module = run_module
        self.engine = SchedulingEngine.with_three_nodes()
        self.engine.forgets_stopped_services = True
        self.engine.managed().failing[BAD] = 1
        run_module("networks", self.engine, {"networks": [{"name": "back"}]})
        for constraints in ([f"node.hostname == {HOME}"], []):
            assert self.deploy(FIRST, "vip", placement={"constraints": constraints})

    def deploy(self, image: str, endpoint_mode: str, **options: object) -> bool:
        entry = {**ENTRY, "image": image, "endpoint_mode": endpoint_mode, **options}
        return not self.run_module("services", self.engine, {"services": [entry], "wait_timeout": 10})["failed"]

    def read(self) -> State:
        """The data is named after all nodes on which a task has ever started."""
        swarm = self.engine.managed()
        (service,) = swarm.services.values()
        images = [task["Spec"]["ContainerSpec"]["Image"] for task in swarm.tasks if task["Status"]["State"] == "running"]
        version = " ".join([*images, service["Spec"]["EndpointSpec"]["Mode"]])
        nodes = " and ".join(sorted({start.hostname for start in self.engine.starts}))
        configs = [config["Spec"] for config in swarm.configs.values()]
        leftovers = [spec["Name"] for spec in configs if RECORD not in spec["Labels"] or UNVERIFIED in spec["Labels"]]
        writers = 1 + max(start.beside for start in self.engine.starts)
        return State(Served(version, nodes, answers=bool(images)), most_writers=writers, leftovers=tuple(leftovers))
