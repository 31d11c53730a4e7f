# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges two nodes with curl and iptables-save. Each server answers with the number of the port that it was published on."""

import re
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager

from stories.machines import Machines, run

from .steps import LIMITED, MESH, OPEN, PORTS, STRANGER, UserRules

OUTSIDE = "10.97.0.1"
ADDRESSES = "curl -s --unix-socket /run/docker.sock http://docker/networks/{bridge,docker_gwbridge}"


def _curl(urls: str) -> list[str]:
    """Return the command that prints one line for each URL: its answer, and then the URL."""
    return ["curl", "--silent", "--max-time", "1", "--header", "Connection: close", "--write-out", " %{url}\\r", urls]


def _answers(output: str) -> dict[str, str]:
    return {url: " ".join(words) for *words, url in (line.split() for line in output.split("\r") if line.strip())}


def _port(url: str) -> int:
    return int(re.findall(r":(\d+)", url)[0])


@contextmanager
def wrong_answers(machines: Machines, node: str) -> Iterator[list[tuple[float, float, str]]]:
    """Ask all ports again and again. The result has each answer of another server or of the limited port, between two times."""
    found: list[tuple[float, float, str]] = []
    stopped = threading.Event()
    command = [
        "ip",
        "netns",
        "exec",
        machines.netns,
        *_curl(f"http://{machines.addresses[node]}:{{{LIMITED},{','.join(map(str, PORTS))}}}/"),
    ]

    def ask() -> None:
        while not stopped.wait(0.3):
            began = time.monotonic()
            output = subprocess.run(command, capture_output=True, timeout=60, check=False).stdout.decode()
            found.extend(
                (began, time.monotonic(), f"{url}: {text}")
                for url, text in _answers(output).items()
                if text and not text.endswith(str(_port(url)))
            )

    thread = threading.Thread(target=ask, daemon=True)
    thread.start()
    try:
        yield found
    finally:
        stopped.set()
        thread.join()


def traffic_faults(machines: Machines, node: str, twin: str, running: Mapping[int, str]) -> list[str]:
    """Ask each port that exists or has existed, from outside and from the other member."""
    address, faults = machines.addresses[node], []
    urls = f"http://{address}:{{{OPEN},{','.join(map(str, PORTS))}}}/"
    outside = ["ip", "netns", "exec", machines.netns]
    from_member = machines.shell(twin, " ".join(f"'{word}'" for word in _curl(urls)).replace("\\r", "|"), check=False)
    from_outside = run([*outside, *(word.replace("\\r", "|") for word in _curl(urls))], check=False).stdout
    for client, output in (("outside", from_outside), (twin, from_member)):
        answers = _answers(output.replace("|", "\r"))
        assert len(answers) == len(PORTS) + 1, output
        for url, text in answers.items():
            port = _port(url)
            if text.rpartition(" ")[2] != (str(port) if port in (OPEN, *running) else ""):
                faults.append(f"{url} from {client}: {text or 'no answer'}")
    for port in (port for port, kind in running.items() if kind != MESH):
        # docker-proxy also answers without any rule, but hides the client
        if OUTSIDE not in (seen := machines.curl(f"http://{address}:{port}/cgi-bin/client") or ""):
            faults.append(f"port {port} sees the client {seen!r}")
    if not task_reaches(machines, node, OUTSIDE):
        faults.append("a task does not reach the outside")
    if machines.curl(f"http://{address}:{LIMITED}/ --connect-timeout 0.5"):
        faults.append("the limited port is open")
    return faults


def task_reaches(machines: Machines, node: str, address: str) -> bool:
    task = "$(docker inspect --format {{.NetworkSettings.SandboxKey}} $(docker ps --quiet --filter name=web.))"
    return bool(machines.shell(node, f"nsenter --net={task} ping -c 1 -W 2 {address} >/dev/null && echo yes", check=False))


@contextmanager
def stranger(machines: Machines) -> Iterator[None]:
    """Give the client a second address, outside of the subnet of the nodes."""
    address = ["ip", "-netns", machines.netns, "address"]
    run([*address, "replace", f"{STRANGER}/32", "dev", "br0"])
    try:
        yield
    finally:
        run([*address, "delete", f"{STRANGER}/32", "dev", "br0"])


def user_faults(machines: Machines, node: str, ports: Collection[int], rules: UserRules) -> list[str]:
    """Send the requests that the rules in DOCKER-USER decide about. `ports` are published besides OPEN."""
    faults = []
    for port, is_allowed in {OPEN: rules.open_port, **dict.fromkeys(ports, rules.other_ports)}.items():
        answer = machines.curl(f"--interface {STRANGER} --connect-timeout 2 http://{machines.addresses[node]}:{port}/")
        if bool(answer) != is_allowed:
            faults.append(f"port {port} from {STRANGER}: {answer or 'no answer'}")
    if task_reaches(machines, node, STRANGER) != rules.outgoing:
        faults.append(f"a task {'does not reach' if rules.outgoing else 'reaches'} {STRANGER}")
    return faults


def _rules(text: str) -> Counter[str]:
    """Return Docker's rules and the policy of FORWARD. Each node gives its containers other addresses."""
    saved, _separator, networks = text.partition("NETWORKS")
    names = {
        address: name.partition(".")[0]
        for name, address in re.findall(r'"Name":"([^"]+)","EndpointID"[^}]*?"IPv4Address":"([\d.]+)', networks)
    }
    rules: Counter[str] = Counter()
    table = ""
    for line in saved.splitlines():
        table = line if line.startswith("*") else table
        if table == "*filter" and line.startswith(":FORWARD DROP"):
            rules[line.partition(" [")[0]] += 1
        # Before Engine 28.2, Docker ends DOCKER-USER with a RETURN, which has no effect.
        elif (
            line.startswith("-A ")
            and line != "-A DOCKER-USER -j RETURN"
            and re.search(r"(?i)docker|0xd0c4e3|172\.1[78]\.|MESHWORK-(CLOSED|POLICY)", line)
        ):
            # a task has its ID in the name of its endpoint on docker_gwbridge
            named = re.sub(
                r"172\.1[78]\.0\.[1-9]\d*", lambda found: re.sub("_.*", "", names.get(found[0], f"{found[0]} (no container)")), line
            )
            rules[f"{table} {named}"] += 1
    return rules


def rule_faults(machines: Machines, node: str, twin: str) -> list[str]:
    """Compare the rules of Docker with those of the node without a flush."""
    found = {name: _rules(text) for name, text in machines.everywhere(f"iptables-save; ip6tables-save; echo NETWORKS; {ADDRESSES}").items()}
    assert any("DNAT" in line for line in found[twin]), found[twin]
    return [*(f"lacks {line}" for line in found[twin] - found[node]), *(f"also has {line}" for line in found[node] - found[twin])]
