# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hops in a container: its state, its interface on a network, and the program that listens on the port."""

from collections.abc import Mapping

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import HostState, addresses_of
from ...module_utils._diagnosis.evidence.namespaces import bridge_of
from ...module_utils._services.endpoints.taken_ports import OTHER_TARGET, REJECTS_SAME_PORT
from .._doctor.findings.cases import INTERFACE
from .._doctor.findings.repairs import RESTART_FIX
from .._doctor.network_checks.checks_containers import link_to, missing_routes
from .model import Hop, Steps, ends, ends_without
from .names import Container

LOOPBACK = frozenset(("127.0.0.1", "::1"))


def attached(container: Container, name: str) -> Steps[None]:
    """Trace whether a container runs, and is connected to a network: its interface, and the other end in the bridge of the network."""
    host, document = container.host, container.document
    if document["state"] != "running":
        seen = f"{container.short} is {document['state']}"
        yield ends(
            host.name, "container", seen, INTERFACE, f"Run on {host.name}: docker unpause {document['id']}", subject=container.subject
        )
    found = host.container_namespace(document)
    if found is None:
        return
    address, links = document["networks"][name], found[1]["links"]
    link: Document = next((interface for interface in links.values() if address in addresses_of(interface)), {"up": False})
    if not link["up"]:
        seen = f"{container.short} has no interface with {address} that is up"
        yield ends(host.name, "container", seen, INTERFACE, _replace(container), subject=container.subject)
        return
    for subnet in missing_routes(found[1], link_to(found[1], address)):
        seen = f"{container.short} has no route to {subnet}"
        yield ends(host.name, "container", seen, INTERFACE, _replace(container), subject=container.subject)
    yield from _bridge_port(host, name, link["peer"])


def _replace(container: Container) -> str:
    return f"Run on {container.host.name}: docker rm --force {container.document['id']}. The swarm starts a new task"


def _bridge_port(host: HostState, name: str, index: int) -> Steps[None]:
    found = host.network_namespace(host.networks[name])
    if found is None:
        yield ends_without(host, "bridge", f"the namespace of network {name}", INTERFACE, name)
        return
    namespace, state = found
    links = state["links"]
    port = next((port for port, interface in links.items() if interface["index"] == index), "")
    bridge_name = bridge_of(links, port) or "the bridge"
    bridge: Document = links.get(bridge_name) or {"up": False, "index": 0}
    link = links.get(port, bridge)
    if not bridge["up"]:
        problem = f"{bridge_name} is missing or down"
    elif not link["up"]:
        problem = f"{port} is down"
    else:
        problem = ""
    if not problem and port and link["master"] != bridge["index"]:
        problem = f"{port} is not in {bridge_name}"
    if problem:
        yield ends(host.name, "bridge", f"{problem} in {namespace}", INTERFACE, RESTART_FIX, network=name)


def arrive(container: Container, port: str, address: str = "", published: str = "") -> Steps[None]:
    """Trace the way to the program on a port ("8080/tcp"). The routing mesh sends to the `published` port, which a rule translates.

    `address` is the one to which the packet was sent.
    """
    host, name = container.host, container.short
    found = host.container_namespace(container.document)
    state: Mapping[str, Document] = found[1] if found else {}
    if published and "redirected" in state and published not in state["redirected"]:
        seen = f"no rule in {name} forwards port {published} to its port {port}"
        yield ends(host.name, "container", seen, INTERFACE, _replace(container), subject=container.subject)
    if published in state.get("rejected", ()):
        yield ends(host.name, "container", f"{name} rejects port {published}. {REJECTS_SAME_PORT}", fix=OTHER_TARGET)
    # with several ports, the evidence does not say which one a rule closes
    if list(state.get("redirected", ())) == [published] and state.get("denied"):
        seen = f"a rule in {name} drops packets: {'; '.join(state['denied'])}"
        yield ends(host.name, "container", seen, INTERFACE, _replace(container), subject=container.subject)
    interface = next((link for link, known in state.get("links", {}).items() if address in addresses_of(known)), "")
    counter = f"{found[0]}/{interface}/received" if found and interface else ""
    listening = state.get("listening")
    if listening is None or not port:
        ports = f", and listens on {', '.join(listening)}" if listening else ""
        yield Hop(host.name, "container", f"{name} runs{ports}", counter=counter)
        return
    if port not in listening:
        others = f". It listens on {', '.join(listening)}" if listening else ""
        fix = f"Let the program in {name} listen on {port}, or use another port"
        yield ends(host.name, "container", f"no program in {name} listens on {port}{others}", fix=fix)
    if LOOPBACK.issuperset(listening.get(port) or ("",)):
        seen, fix = f"{name} listens on {port} only for itself (127.0.0.1)", "Let the program listen on 0.0.0.0"
        yield ends(host.name, "container", seen, fix=fix)
    yield Hop(host.name, "container", f"{name} listens on {port}", counter=counter)
