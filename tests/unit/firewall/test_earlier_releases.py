# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host with the firewall of an earlier release ends with the same rules and files as a new host."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard_setup import program_files
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

HERE = Path(__file__).parent
SAMPLES = {path.stem: yaml.safe_load(path.read_text())["firewall"] for path in sorted(HERE.parent.glob("released/stored/*.yml"))}
PEERS = ["10.9.0.11", "10.9.0.12"]
OPTIONS = {"peers": PEERS, "published": [{"port": 8080, "protocol": "tcp", "sources": ["10.0.0.0/8", "peers"]}], "block_local_vxlan": True}
EGRESS_POLICY = {
    "/etc/firewalld/policies/egress.xml": '<policy target="DROP"><ingress-zone name="HOST"/><egress-zone name="ANY"/></policy>'
}


def upgraded(host: Any, backend: str, stored: dict[str, Any], options: dict[str, Any]) -> tuple[Any, ...]:
    """The files and rules of a host after one run. The fake nft keeps no rules."""
    host.paths.discard("/proc/net/if_inet6")
    host.files.update(stored.get("files", {}))
    if "iptables_save" in stored:
        host.sets["meshwork-swarm-4"] = ("hash:ip family inet", list(PEERS))
        host.tables[4].restore(stored["iptables_save"].partition("\n")[2], host.sets)
    if backend == "firewalld":
        host.start_firewalld().answer(("firewall-cmd", "--reload"))
    if backend == "nftables":
        host.programs.add("nft")
        host.ruleset = (HERE / "nft" / "administrators.json").read_text()
    work = FirewallWork({**options, **OPTIONS, "backend": backend}, host)
    plan = work.plan(work.read())
    assert not plan.problems
    for step in plan.steps:
        work.apply(step)
    # the first line of a file is a comment, which the module does not compare
    files = {path: sorted(line for line in text.splitlines()[1:] if "<description>" not in line) for path, text in host.files.items()}
    return files, host.tables[4].chains, host.tables[4].mangle, host.firewalld and sorted(host.firewalld.direct)


@pytest.mark.parametrize("backend", ["iptables", "firewalld", "nftables"])
@pytest.mark.parametrize("release", SAMPLES)
def test_old_rules_and_files_are_replaced(release: str, backend: str, new_host: Any, options: dict[str, Any]) -> None:
    assert upgraded(new_host(), backend, SAMPLES[release][backend], options) == upgraded(new_host(), backend, {}, options)


@pytest.mark.parametrize("file", ["way-back.sh", "way-back-taken"])
def test_the_pending_rollback_of_the_first_release_prevents_a_change(file: str, host: Any, options: dict[str, Any]) -> None:
    """It would revert parts of the new rules."""
    host.files[f"/run/meshwork-swarm/{file}"] = ""
    host.active.add("meshwork-swarm-way-back.service")
    with pytest.raises(SwarmError, match=r"systemctl status meshwork-swarm-way-back\.service"):
        reconcile(FirewallWork(options, host), False, Outcome())


def test_the_guard_of_1_5_0_is_updated_in_its_place(host: Any, options: dict[str, Any]) -> None:
    stored = yaml.safe_load((HERE.parent / "released/version_1_5_0.yml").read_text())["guard"]
    upgraded(host, "iptables", SAMPLES["1.4.0-beta1"]["iptables"], options)
    host.files[guard.UNIT_FILE] = stored["unit"]
    host.files.update({f"{stored['folder']}/{name}": "# 1.5.0" for name in stored["program"]})
    host.paths.update((guard.WANTED_LINK, guard.RUNNING))
    work = FirewallWork({**options, **OPTIONS, "backend": "iptables", "keep_rules": True}, host)
    (step,) = work.plan(work.read()).steps
    assert step.description.startswith("update meshwork-swarm-guard")
    work.apply(step)
    assert program_files().items() <= host.files.items()
    # systemd can still start the old unit after an interruption
    started_module = stored["unit"].partition(" -m meshwork_guard.")[2].split()[0]
    assert f"{stored['folder']}/{started_module.replace('.', '/')}.py" in program_files()


@pytest.mark.parametrize(
    ("backend", "name"), [("iptables", "MESHWORK-SWARM-OUT"), ("firewalld", "meshwork-swarm-to"), ("nftables", "outgoing")]
)
def test_the_outgoing_rules_of_1_9_0_stay(backend: str, name: str, new_host: Any, options: dict[str, Any]) -> None:
    """No option asks for them. A host that filters its output loses its peers if a run does not recognize them."""
    stored = yaml.safe_load((HERE.parent / "released/outgoing_rules.yml").read_text())[backend]
    fresh = upgraded(new_host(), backend, {"files": EGRESS_POLICY}, {**options, "opens_output": True})
    assert upgraded(new_host(), backend, {**stored, "files": {**stored["files"], **EGRESS_POLICY}}, options) == fresh
    assert name in str(fresh)
