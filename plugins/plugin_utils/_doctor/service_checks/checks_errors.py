# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why one task does not run, from its error, from the state of its container, and from the nodes. Without evidence, there is no cause."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import Cluster
from ....module_utils._services.spec.tasks import UNREACHED_REGISTRY
from ..findings.model import UNKNOWN

MOVED = "assigned node no longer meets constraints"
"""The error of a task whose node has another role or label now. It is no failure (swarmkit manager/orchestrator/constraintenforcer)."""
KILLED, TERMINATED = 137, 143
LOGS = "Read `docker service logs SERVICE`"
PROGRAM = "Correct the command or the image of the service"
RECREATE = (
    "Recreate the network with another subnet: set `subnet` and `replace: rolling` in swarm_networks. "
    "For the ingress network, set `subnet` in swarm_ingress, and run `site -e ingress_replace=in_use`"
)


@dataclass(frozen=True)
class Cause:
    """The ID of a finding, its cause and its fix. No problem of a host or a network can explain one that is `proven`."""

    id: str
    text: str
    fix: str
    proven: bool = False


_VOLUME = r"/volumes/([^/]+)/_data"
_IN_CONTAINER = r"(?:container process|container init).*"
"""runc reports this for the program of the container. Without it, the same words are about a program of the host."""
_MISSING = r'exec: "([^"]+)": (?:stat \S+ no such file|executable file not found)'
ERRORS: Mapping[str, Cause] = {
    # the scheduler lists one reason for each group of nodes. The constraints are checked against the nodes themselves
    r"host-mode port already in use": Cause(
        "F56", "each node can run only one task with this host-mode port", "Run fewer tasks, or set `order: stop-first`"
    ),
    r"insufficient resources": Cause(
        "F112", "no suitable node has enough free CPU or memory for its reservations", "Lower the reservations, or add a node"
    ),
    r"max replicas per node": Cause(
        "F112", "all suitable nodes have the maximum number of its tasks", "Raise `placement.replicas_max_per_node`, or add a node"
    ),
    r"missing plugin on": Cause("F112", "no suitable node has its volume, network or log driver", "Install the plugin on the nodes", True),
    r"unsupported platform on": Cause("F112", "its image is not built for any suitable node", "Use an image for their platform", True),
    r"no suitable node \(\d+ nodes? not available for new tasks\)": Cause("F112", "no node is active", "Set a node active"),
    r"Pool overlaps with other one": Cause("F16", "a local network of the host has the same subnet as an overlay network", RECREATE),
    r"vxlan interface: file exists": Cause(
        "F36",
        "another VXLAN interface on the host has the VNI of the network",
        "Run the playbook site with `--tags host`, which deletes it",
    ),
    r"vxlan interface: operation not supported": Cause(
        "F24", "the kernel does not support VXLAN", "Run the playbook site with `--tags host`, which names the missing package"
    ),
    r"non-overlapping IPv4 address pool|pools have been fully subnetted|error creating external connectivity": Cause(
        "F21", "docker_gwbridge cannot be created", "Set `swarm_gwbridge` with a free subnet"
    ),
    r"addresses may be exhausted|could not find an available IP": Cause(
        "F19", "the network has no free address", "Recreate the network with a larger subnet"
    ),
    r"container \S+-sbox is already present": Cause(
        "F54", "the host still has the state of a removed ingress network", "Restart Docker on the host"
    ),
    r"network (\S+) not found": Cause(
        "F54",
        "the Engine of the node does not have network {0}",
        "If it is a local or config-only network, define it in swarm_local_networks. Otherwise restart Docker on the host",
    ),
    r"port is already allocated|(?:bind|failed to bind host port .*): address already in use": Cause(
        "F55", "another program on the host uses the published port", "Stop the program that `ss -ltnp` shows, or publish another port"
    ),
    r"encryption keys not present|modules to install IPSEC": Cause(
        "F72", "the host cannot encrypt the network", "Run the playbook site with `--tags host`"
    ),
    r'(?:"bind": stat |error mounting ")(/[^":]+).*: no such device(?:: unknown)?$': Cause(
        "F120",
        "the share with {0} is not mounted, and systemd cannot mount it",
        "Read `journalctl -u '*.mount'` on the node, and repair the share. The next task mounts it",
        True,
    ),
    r"(?:fstype: overlay|error creating overlay mount).*: invalid argument": Cause(
        "F110",
        "the kernel cannot mount the layers of the image, as with a data folder on overlayfs",
        "Run the playbook site with `--tags engine`, which names such a folder. Otherwise, read `dmesg` on the node",
    ),
    r"bind source path does not exist: (.+)": Cause(
        "F120", "the source {0} of its bind mount does not exist on the node", "Create {0} there, or add a placement constraint", True
    ),
    rf"mount (\S+):\S*{_VOLUME}.*: no such file or directory": Cause(
        "F120", "the device {0} of volume {1} does not exist", "Create {0}, or recreate volume {1} with the correct device", True
    ),
    rf"mount (\S+):\S*{_VOLUME}.*: ([a-z /]+)$": Cause(
        "F120", "the node cannot mount {0} for volume {1}: {2}", "Run `docker volume inspect {1}` there, and check its options and server"
    ),
    r'error mounting "([^"]+)" to rootfs at "([^"]+)".*not a directory': Cause(
        "F120", "one of {0} on the node and {1} in the image is a file, and the other one a folder", "Correct the mount", True
    ),
    r"(/[^\s:\"]+): read-only file system": Cause(
        "F104", "{0} is on a read-only file system", "Correct the mount. If the disk has failed, `dmesg` shows it"
    ),
    "server gave HTTP response to HTTPS client": Cause(
        "F111",
        "the registry has no TLS, and the node does not list it in insecure-registries",
        "Add it to `insecure-registries` in `engine_daemon`. From Engine 29.10 on, this list must also have a registry on 127.0.0.1",
    ),
    UNREACHED_REGISTRY: Cause(
        "F111",
        "the node does not have the image, and does not reach its registry",
        "Check the registry, and the DNS, the proxy and the firewall of the node. Then run `docker service update --force SERVICE`",
    ),
    r"[Nn]o such image|pull access denied|manifest unknown|manifest for|repository does not exist|failed to resolve reference": Cause(
        "F111", "the node does not have the image, and cannot pull it", "Correct the image. For a private registry, set `swarm_registries`"
    ),
    r'sysctl "([^"]+)" is not in a separate kernel namespace': Cause(
        "F110", "a container cannot set the sysctl {0}", "Move it from `sysctls` of the service to `host_sysctls`", True
    ),
    rf"{_IN_CONTAINER}{_MISSING}": Cause("F110", "the image has no program {0}", PROGRAM, True),
    rf'{_IN_CONTAINER}exec: "([^"]+)": (?:permission denied|is a directory)': Cause(
        "F110", "{0} in the container is not executable", PROGRAM, True
    ),
    rf"^(?!.*container process).*{_MISSING}": Cause(
        "F110", "Docker finds no program {0} on the node that it can run", "Install the packages of Docker on the node again", True
    ),
    r"unable to find (user|group) ([^\s:]+)": Cause("F110", "the image has no {0} {1}", "Use its number, or add it to the image", True),
    r"failed to initialize logging driver": Cause(
        "F110", "its log driver does not start", "Start its server, or correct its options in the service or in daemon.json of the node"
    ),
    r"unhealthy container": Cause("F110", "its health check fails, so Docker stops the container", f"{LOGS}, and check the health check"),
}
"""Errors of tasks in the words of swarmkit, moby and runc. The first match counts, and its groups complete the texts."""
EXIT_CODES: Mapping[int, str] = {
    126: "which a shell returns for a program that is not executable",
    127: "which a shell returns for a program that does not exist",
    KILLED: "so it was killed (SIGKILL)",
    139: "so it has crashed (SIGSEGV)",
    TERMINATED: "so it was stopped (SIGTERM)",
}
PROGRESS: Mapping[str, str] = {
    "new": "The managers have not allocated its addresses or ports",
    "pending": "The managers have not chosen a node",
    "assigned": "The node has not accepted the task",
    "starting": "The container has not started, or its health check has not passed",
}
"""What a task without an error waits for, by its state."""


def find_cause(cluster: Cluster, service: Document, task: Document) -> Cause:
    """Return the cause for a task that waits, or that has ended."""
    ending = cluster.ending(task)
    waits = not task["node"] or task["state"] == "pending"
    found = (placement(cluster, service) if waits else _container(ending)) or _full(cluster, task, ending) or _error(task["error"])
    found = found or _not_restarted(service, task) or _exit(task, ending) or _unknown(task)
    return replace(found, fix=found.fix.replace("SERVICE", service["name"]))


def placement(cluster: Cluster, service: Document) -> Cause | None:
    """Return the cause if no node that can get tasks meets the placement constraints."""
    if service.get("suitable") is None:
        return None
    suitable = [node for node in cluster.nodes if node["id"] in service["suitable"]]
    if any(node["availability"] == "active" and node["state"] == "ready" for node in suitable):
        return None
    if service.get("held"):
        text = "it waits for the node with its data, which a running or interrupted operation has drained"
        return Cause("F112", text, "Run that playbook again, or the playbook site. Do not remove the constraint", True)
    if suitable:
        states = {cluster.host_name(node["id"]): node["availability"] if node["state"] == "ready" else "down" for node in suitable}
        listed = ", ".join(f"{name} ({state})" for name, state in states.items())
        return Cause("F112", f"no other node meets its placement constraints: {listed}", "Set the node active, or correct the constraints")
    unmet = " and none meets ".join(service.get("unmet") or ()) or f"all of {', '.join(service['constraints'])}"
    earlier = sorted({cluster.host_name(task["node"]) for task in cluster.tasks_of[service["name"]] if MOVED in task["error"]})
    before = f". {', '.join(earlier)} ran its tasks until the node was changed" if earlier else ""
    return Cause("F112", f"no node meets the constraint {unmet}{before}", "Correct the constraints, or set `swarm_labels` for a host", True)


def _container(ending: Document) -> Cause | None:
    """Return what only the node knows.

    The swarm reports a task as complete if the program of an unhealthy container ends with exit code 0.
    """
    if ending.get("out_of_memory") and ending["memory_limit"]:
        text = f"the kernel kills it for lack of memory (OOMKilled). Its memory limit is {ending['memory_limit'] / 2**20:g} MiB"
        return Cause("F110", text, "Raise the memory limit of the service, or let the program use less", True)
    if ending.get("out_of_memory"):
        text = "the kernel kills it for lack of memory on the node (OOMKilled). It has no memory limit"
        return Cause("F110", text, "Set memory reservations and limits for the services, or add memory", True)
    if ending.get("failed_check"):
        how = "times out or cannot start" if ending["failed_check"] < 0 else f"fails with exit code {ending['failed_check']}"
        text = f"its health check {how}, so Docker stops the unhealthy container, the last time after {ending['ran']:.0f} s"
        return Cause("F110", text, f"{LOGS}. `docker inspect` of the stopped container shows the output of the health check")
    return None


def _full(cluster: Cluster, task: Document, ending: Document) -> Cause | None:
    """Return the file system that is full: the one in the error, or the one of a mount of the container."""
    full: Mapping[str, str] = (cluster.by_node[task["node"]].evidence.get("full") if task["node"] in cluster.by_node else None) or {}
    if ending.get("full") and ending["exit_code"]:
        path, place = min(ending["full"].items())
        text = f"the program ends with exit code {ending['exit_code']}, and {lacking(place, full)} (its mount {path})"
        return Cause("F104", text, free(place, full), True)
    if "no space left on device" not in task["error"]:
        return None
    paths = re.findall(r"(?<![\w.])/[^\s:\"',]+", task["error"])
    places = [place for place in full if any(f"{path}/".startswith(f"{place.rstrip('/')}/") for path in paths)]
    volume = re.search(_VOLUME, task["error"])
    if places:
        place = max(places, key=len)
        return Cause("F104", lacking(place, full), free(place, full), True)
    if volume:
        return Cause("F104", f"volume {volume[1]} has no free space", f"Run `docker volume inspect {volume[1]}`, and enlarge it", True)
    text = f"there was no space for {paths[-1]}" if paths else f"{UNKNOWN}. The error does not name a path"
    text += "".join(f", and {lacking(place, full)}" for place in full)
    return Cause("F104", text, "Run `df -h` and `df -i` on the node, and check the size of each tmpfs mount of the service")


def lacking(place: str, full: Mapping[str, str]) -> str:
    """Return what is wrong with a full file system."""
    return f"the file system {place} has no free {full.get(place, 'space')}"


def free(place: str, full: Mapping[str, str]) -> str:
    """Return the fix for a full file system."""
    option = "--inodes " if full.get(place) == "inodes" else ""
    return f"Delete files in {place} on the node, or enlarge it. `du {option}-xh {place} | sort -h | tail` shows the largest folders"


def _error(error: str) -> Cause | None:
    for pattern, cause in ERRORS.items():
        found = re.search(pattern, error)
        if found:
            return replace(cause, text=cause.text.format(*found.groups()), fix=cause.fix.format(*found.groups()))
    return None


def _not_restarted(service: Document, task: Document) -> Cause | None:
    if task["state"] not in ("complete", "shutdown") or service.get("restart", "any") == "any" or "job" in service["mode"]:
        return None
    how = "the program has ended with exit code 0" if task["state"] == "complete" else "the swarm has stopped the task"
    fix = "Run `docker service update --force SERVICE`. Set `condition: any` in the restart policy of a server, or use a job"
    return Cause("F110", f"{how}, and the restart condition {service['restart']} starts no new task", fix, True)


def _exit(task: Document, ending: Document) -> Cause | None:
    reported = re.search(r"non-zero exit \((\d+)\)", task["error"])
    if not reported and not ending:
        return None
    code = int(reported[1]) if reported else ending["exit_code"]
    after = ""
    if ending:
        after = f" after {ending['ran']:.0f} s" if ending["ran"] else " at once"
    if not code:
        fix = "Run the program in the foreground. If it must run only once, use a job or the restart condition on-failure"
        return Cause("F110", f"the program ends with exit code 0{after}, and the swarm starts it again", fix)
    meaning = f", {EXIT_CODES[code]}" if code in EXIT_CODES else ""
    if code == KILLED:
        meaning += ". Docker reports no lack of memory" if ending else ". The state of its container was not read"
    fix = "Read `dmesg` on the node, and `docker service logs SERVICE`" if code == KILLED else LOGS
    return Cause("F110", f"the program ends with exit code {code}{after}{meaning}", fix)


def _unknown(task: Document) -> Cause:
    waiting = f"{PROGRESS.get(task['state'], 'The node has not finished pulling the image and creating the container')}"
    detail = "The doctor does not know this error" if task["error"] else f"{waiting} for {task['age']:.0f} s"
    fix = "Read `docker service ps --no-trunc SERVICE` on a manager, and `journalctl -u docker` on the node"
    return Cause("F112" if "no suitable node" in task["error"] else "F110", f"{UNKNOWN}. {detail}", fix)
