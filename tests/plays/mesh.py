# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ingress network of a host, with real VXLAN. Its sandbox also has the addresses of the tasks, so these answer a ping."""

from fakes.engine import Json

from .hosts import Host, run

VNI_OPTION = "com.docker.network.driver.overlay.vxlanid_list"
SANDBOX = "ingress_sbox"


class Mesh:
    """What exists of this network on a `host` that runs. The swarm has one other host."""

    def __init__(self, host: Host) -> None:
        self._host = host
        (self._other,) = host.engine.hosts.keys() - {host.engine.address}
        self._overlay = ""
        self._known: set[str] = set()

    def settle(self) -> None:
        """Connect the host as soon as the network is allocated, and add the endpoints of new tasks."""
        swarm = self._host.engine.swarm
        allocated = [network for network in (swarm.networks.values() if swarm else ()) if VNI_OPTION in (network["Options"] or ())]
        ingress = next((network for network in allocated if network["Ingress"]), None)
        if not ingress:
            return
        if not self._overlay:
            self._connect(ingress)
        for task in swarm.tasks:
            if task["NodeID"] and task["NetworksAttachments"] and task["ID"] not in self._known:
                self._add_endpoint(task)
                self._known.add(task["ID"])

    def _connect(self, ingress: Json) -> None:
        host = self._host
        self._overlay = f"1-{ingress['Id'][:10]}"
        (host.root / "run/docker/netns" / self._overlay).touch()
        unshare = ("/machine/usr/bin/unshare", f"--net=/run/docker/netns/{self._overlay}", "/machine/usr/bin/true")
        run("nsenter", f"--mount=/proc/{host.process}/ns/mnt", *unshare)
        vxlan = f"vxlan id {ingress['Options'][VNI_OPTION]} dstport 4789 remote {self._other} nolearning"
        host.run("ip", "-batch", "-", stdin=f"link add vxlan0 netns {self._path(self._overlay)} mtu 1450 type {vxlan}")
        pair = f"link add veth0 mtu 1450 type veth peer eth0 mtu 1450 address {_mac(host.engine.address)} netns {self._path(SANDBOX)}"
        self._run(self._overlay, "ip", "link add br0 up type bridge", pair, "link set veth0 master br0 up", "link set vxlan0 master br0 up")
        self._run(self._overlay, "bridge", f"fdb add {_mac(self._other)} dev vxlan0 dst {self._other} self permanent")
        self._run(SANDBOX, "ip", "link set lo up", "link set eth0 up", f"address add 10.0.0.{_number(host.engine.address)}/24 dev eth0")
        bridge = ("link add docker_gwbridge up type bridge", "address add 172.18.0.1/16 dev docker_gwbridge")
        pair = f"link add veth1 up master docker_gwbridge type veth peer eth1 netns {self._path(SANDBOX)}"
        host.run("ip", "-batch", "-", stdin="\n".join([*bridge, pair]))
        self._run(SANDBOX, "ip", "link set eth1 up", "address add 172.18.0.2/16 dev eth1", "route add default via 172.18.0.1")

    def _add_endpoint(self, task: Json) -> None:
        (address,) = task["NetworksAttachments"][0]["Addresses"]
        if task["NodeID"] == self._host.engine.node_id:
            self._run(SANDBOX, "ip", f"address replace {address} dev eth0")
        else:
            self._run(self._overlay, "ip", f"neighbor replace {address.partition('/')[0]} lladdr {_mac(self._other)} dev vxlan0")

    def _path(self, namespace: str) -> str:
        return f"/proc/{self._host.process}/root/run/docker/netns/{namespace}"

    def _run(self, namespace: str, program: str, *lines: str) -> None:
        run("nsenter", f"--net={self._path(namespace)}", program, "-batch", "-", stdin="\n".join(lines))


def _number(address: str) -> str:
    return address.rpartition(".")[2]


def _mac(address: str) -> str:
    return f"02:42:0a:00:00:{_number(address)}"
