# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A swarm on the simulated hosts that remembers its members and their open ports, and notes the harm that Docker would suffer.

Each host has a firewall that denies all but the rules of the module firewall. The state is a file, which the modules of all hosts share.
"""

import copy
import fcntl
import json

MANAGEMENT, GOSSIP, ESP = "2377/tcp", "7946/tcp", "esp"
NOT_REACHED = "could not connect to prospective new cluster member using its advertised address"


def answer(path, host, module, options, prepared):
    """Return the result of a module. `prepared` is the one of a swarm without a memory."""
    with open(path, "r+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        swarm = Swarm(json.load(file))
        result = swarm.run(host, module, options, prepared)
        if not options.get("_ansible_check_mode"):
            file.seek(0)
            file.truncate()
            json.dump(swarm.state, file)
    return result


class Swarm:
    """Each of the `hosts` has an `address`, a `role`, an `error`, and the `peers`, `ports` and `limits` of its firewall."""

    def __init__(self, state):
        self.state = state
        self.hosts = state["hosts"]

    @property
    def members(self):
        return [name for name, host in self.hosts.items() if host["role"]]

    @property
    def managers(self):
        return [name for name in self.members if self.hosts[name]["role"] == "manager" and not self.hosts[name]["error"]]

    def passes(self, sender, receiver, port):
        own = self.hosts[receiver]
        return sender == receiver or (port in own["ports"] and self.hosts[sender]["address"] in own["peers"])

    def faults(self):
        """Return what does not work now, or is open to all."""
        found = [f"{name} is down" for name in self.members if self.hosts[name]["error"]]
        for receiver in self.members:
            ports = [GOSSIP, *[ESP] * bool(self.state["encrypted"]), *[MANAGEMENT] * (receiver in self.managers)]
            closed = [(sender, port) for sender in self.members for port in ports if not self.passes(sender, receiver, port)]
            found += [f"{sender} does not reach {port} on {receiver}" for sender, port in closed]
            found += [f"{port} is open on {receiver}" for port in self.state["published"] if port not in self.hosts[receiver]["limits"]]
        return found

    def run(self, host, module, options, prepared):
        reader = getattr(self, f"read_{module.lstrip('_')}", None)
        if reader:
            return {"changed": False, **reader(host, options, prepared)}
        before = self.faults()
        result = self.change(host, module, options)
        self.state["harm"] += [fault for fault in self.faults() if fault not in before]
        self.state["steps"] += [f"{host}: {step['description']}" for step in result["steps"]]
        return {**prepared, **result}

    def change(self, host, module, options):
        writer = getattr(self, f"change_{module}", lambda _host, _options: ())
        result, self.results = {"steps": []}, {}
        for action, description, *more in writer(host, options):
            result["steps"].append({"action": action, "description": description})
            result.update(*more)
        return {**result, **self.results, "changed": bool(result["steps"])}

    def change_firewall(self, host, options):
        own = self.hosts[host]
        limits = {int(limit["port"]) for limit in options.get("published", ())}
        if options.get("_only_demotion"):
            if MANAGEMENT in own["ports"]:
                own["ports"].remove(MANAGEMENT)
                yield "update", "close the port of managers"
            return
        if options.get("_only_limits"):
            if lacks := sorted(limits.difference(own["limits"])):
                own["limits"] = sorted({*own["limits"], *lacks})
                yield "update", "limit ports", {"_lacks": [f"{port}/tcp" for port in lacks]}
            return
        kept = {port["port"] for port in options.get("_leaving", ())}.intersection(own["limits"]) - limits
        limits |= kept
        peers = {*options["peers"], *([] if options["exclusive"] else own["peers"])}
        ports = [GOSSIP, *[ESP] * options["encrypted"], *[MANAGEMENT] * (options["role"] == "manager")]
        rules = {"peers": sorted(peers), "ports": sorted(ports), "limits": sorted(limits)}
        self.results = {"_kept_limits": [{"port": str(port), "sources": []} for port in kept]}
        if any(own[name] != value for name, value in rules.items()):
            own.update(rules)
            yield "update", "change the rules"

    def change_membership(self, host, options):
        if not self.passes(host, self.managers[0], MANAGEMENT):
            self.hosts[host]["error"] = "DeadlineExceeded"
        self.hosts[host]["role"] = options["role"]
        yield "join", "join the swarm"

    def change_nodes(self, host, options):
        for entry in options["nodes"]:
            name = entry.get("name") or entry["id"].removeprefix("id-")
            own = self.hosts[name]
            if own["role"] and entry.get("role", own["role"]) != own["role"]:
                own["role"] = entry["role"]
                if own["role"] == "manager" and not self.passes(host, name, MANAGEMENT):
                    own["error"] = NOT_REACHED
                action = "promote" if own["role"] == "manager" else "demote"
                yield action, f"{action} node {name}"

    def change_systemd_service(self, host, _options):
        if self.passes(self.managers[0], host, MANAGEMENT):
            self.hosts[host]["error"] = ""
        yield "restart", "restart Docker"

    def change_ingress_network(self, host, options):
        return self.change_networks(host, {"networks": [{**options, "name": "ingress"}]})

    def change_networks(self, _host, options):
        for network in options["networks"]:
            if network.get("encrypted") and network["name"] not in self.state["encrypted"]:
                self.state["encrypted"].append(network["name"])
                yield "create", f"create network {network['name']}"

    def change_services(self, _host, options):
        ports = [int(port["published_port"]) for service in options["services"] for port in service.get("publish", ())]
        if ports and ports != self.state["published"]:
            sides = {"before": self.state["published"], "after": ports}
            self.state["published"] = ports
            yield "update", "update service web", {"_sides": sides}

    def change_stacks(self, host, options):
        for stack in options["stacks"]:
            with open(stack["files"][0]) as file:
                compose = json.load(file)
            yield from self.change_networks(host, {"networks": [{"name": name, "encrypted": True} for name in compose["networks"]]})
            ports = [int(port.partition(":")[0]) for port in compose["services"]["web"]["ports"]]
            yield from self.change_services(host, {"services": [{"publish": _publish(ports)}]})

    def read_host_plan(self, host, options, prepared):
        from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import planned, returned_effects

        plans = {}
        for entry in options["plans"]:
            result = Swarm(copy.deepcopy(self.state)).change(host, entry["module"], entry["options"])
            sides = {side: {"web": {"publish": _publish(ports)}} for side, ports in result.pop("_sides", {}).items()}
            effects = returned_effects("services", **sides) if sides else {}
            plans[entry["name"]] = {**planned([]), "steps": result.pop("steps"), "results": result, **effects}
        return {"plans": plans}

    def read_cluster_info(self, host, _options, prepared):
        own = self.hosts[host]
        state = "error" if own["error"] else "active"
        membership = {"role": own["role"], "node_id": f"id-{host}", "node_addr": own["address"], "data_path_addr": own["address"]}
        membership.update(state=state, error=own["error"], live_manager=host in self.managers)
        membership["managers"] = [f"{self.hosts[name]['address']}:2377" for name in self.managers]
        report = {**prepared, "_limits": [{"port": str(port), "sources": ["192.0.2.0/24"]} for port in own["limits"]]}
        report["interfaces"] = {"eth0": [own["address"]], "eth1": [own["address"].replace(".0.", ".1.")]}
        if own["role"]:
            report["membership"] = {**prepared["membership"], **membership}
        report.pop("nodes", None)
        if host in self.managers:
            report["nodes"] = [self._listed(name) for name in self.members]
            report["overlays"] = {"encrypted": self.state["encrypted"], "peers": []}
            report["_published"] = {f"{port}/tcp": "ingress" for port in self.state["published"]}
            report["_service_ports"] = {"web": [{"port": port, "protocol": "tcp"} for port in self.state["published"]]}
        return report

    def _listed(self, name):
        own = self.hosts[name]
        node = {"id": f"id-{name}", "hostname": f"ip-{name[::-1]}", "role": own["role"], "address": own["address"], "labels": {}}
        node.update(state="down" if own["error"] else "ready", availability="active", leader=name == self.managers[0])
        return {**node, "reachability": "reachable" if name in self.managers else ""}

    def read_stat(self, _host, _options, _prepared):
        return {"stat": {"exists": True}}

    def read_traffic(self, host, options, _prepared):
        names = {each["address"]: name for name, each in self.hosts.items()}

        def passes(peer, port):
            return self.passes(names[peer], host, port) if port == ESP else self.passes(host, names[peer], port)

        return {"closed": [path for path in options["paths"] if not passes(**path)]}

    def read_preflight_host(self, host, options, _prepared):
        """The capture sees each packet before the firewall does."""
        others = [peer for peer in options["peers"] if peer["name"] != host]
        ports = dict.fromkeys((MANAGEMENT, GOSSIP, "7946/udp", "4789/udp", ESP), 1500)
        facts = {"features": {}, "engine": "29.7.2", "firewalld": False, "machine": host, "hostname": host, "clock_offset": 0, "disks": []}
        facts["addresses"] = {"addresses": [self.hosts[host]["address"]], "routes": [], "nameservers": [], "mtus": {}, "networks": []}
        facts.update(sent={}, arrived={peer["address"]: ports for peer in others}, members=options["_members"])
        if options.get("_firewall"):
            facts["accepted"] = [peer["address"] for peer in others if self.passes(peer["name"], host, ESP)]
            facts["_drops_esp"] = bool(options.get("_untested")) and ESP not in self.hosts[host]["ports"]
        return {"facts": facts}


def _publish(ports):
    return [{"published_port": port, "target_port": 80, "protocol": "tcp", "mode": "ingress"} for port in ports]
