# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backend for firewalld: one policy and two ipsets.

The permanent configuration is written as files in firewalld's own format. The runtime configuration is changed with firewall-cmd. firewalld
reads new policies and sets only during a reload, so only the first run needs one. A reload interrupts new connections for a moment. With
the backend iptables, with a direct rule, and before firewalld 2.0 except on RHEL 9, it also removes Docker's rules for the ingress network,
encryption and isolation. Engine 29 restores them, except for those of encryption.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ..._base.core.commands import Action, Command, Commands, RemoveFile, WriteFile, failed
from ..._base.core.plan import Problem, Step
from ..._base.system.host import Host
from ..rules.model import Desired, Entry, Layer, in_order
from ..rules.plan import Observed, describe_layers, describe_peers, join_words
from . import firewalld_direct, firewalld_outgoing, firewalld_policy
from .firewalld_policy import POLICY, POLICY_FILE, SET_FILE, SETS

SETTINGS_FILE = "/etc/firewalld/firewalld.conf"
NAME = {4: "IPv4", 6: "IPv6"}
RELOAD = "reload"
"""The action of a step after which firewalld has removed the rules of other programs."""
USAGE_ERROR = 2
NOT_RUNNING = 252
INVALID_IPSET = 135
NO_REPLY = "Did not receive a reply"
"""The error of D-Bus after a timeout, usually 25 seconds. firewalld completes the request nevertheless."""
STATE_ATTEMPTS = 4
"""How often to ask for the state during a reload. firewalld answers only after the reload, so each attempt can time out."""
RELOAD_IMPACT = (
    "no new connections for about a second; if it flushes iptables, programs such as fail2ban lose their rules, and before Engine "
    "29.9.3 encryption, before 29 also published ports and isolation, can fail until `systemctl restart docker`"
)
START_IMPACT = (
    "the zones of firewalld decide which other ports of this host are open; published ports and encrypted networks fail until "
    "Docker restores its rules, before Engine 29.9.3 until `systemctl restart docker`"
)
_RELOAD, _STATE = Command(("firewall-cmd", "--reload")), Command(("firewall-cmd", "--state"))
_STOP = Step(RELOAD, POLICY, "stop and disable firewalld", Commands((Command(("systemctl", "disable", "--now", "firewalld")),)))

Zone = tuple[str, Mapping[str, tuple[str, ...]], Mapping[str, tuple[str, ...]]]


@dataclass(frozen=True)
class Reading:
    """Additional state for the plan.

    `reload` is true if firewalld must reload to read the policy and the sets. `runtime_only` are the zones that a reload would change:
    name, permanent and runtime settings. `files` are the existing files of this module, `invalid` those that it did not create this way.
    `direct` is the text of direct.xml, which also has rules of others. `stopped` is true if firewalld does not run.
    """

    reload: bool = False
    runtime_only: tuple[Zone, ...] = ()
    files: tuple[str, ...] = ()
    invalid: tuple[str, ...] = ()
    direct: str | None = None
    stopped: bool = False
    unsaved: tuple[str, ...] = ()
    """The direct rules of others that a reload would drop."""
    filters_output: bool = False
    """Whether a policy applies to the packets that the host sends."""
    has_outgoing: bool = False
    """Whether firewalld has loaded our policy for them."""


class Firewalld:
    """The backend. `read` runs four programs, and at least three more if firewalld must reload."""

    def __init__(self, host: Host) -> None:
        self._host = host

    def read(self) -> Observed:
        """Read the runtime and the permanent configuration. Raises CommandFailed."""
        families = (4, 6) if self._host.exists("/proc/net/if_inet6") else (4,)
        if not self._host.has("firewall-cmd"):
            return self.read_files(families)
        command = Command(("firewall-cmd", "--list-all-policies"))
        done = self._host.run(command)
        if done.status == USAGE_ERROR:
            return Observed("firewalld", problems=(_too_old(),))
        if done.status == NOT_RUNNING:
            return self.read_files(families)
        if done.status != 0:
            raise failed(command, done)
        policies = firewalld_policy.read_listing(done.output)
        policy = policies.get(POLICY)
        entries, attached = firewalld_policy.read_runtime(policy or {}, families)
        peers = {family: self._members(family) for family in families}
        all_direct = self._host.output(Command(("firewall-cmd", "--direct", "--get-all-rules")))
        direct = firewalld_direct.read_runtime(all_direct)
        runtime = {}
        for family in families:
            policy_entries = entries[family] if policy is not None else None
            runtime[family] = Layer(peers[family], policy_entries, attached, *firewalld_direct.of_family(direct, family))
        text = self._host.read(firewalld_direct.FILE)
        permanent, files, invalid = self._permanent(families, firewalld_direct.read_file(text))
        reload = policy is None or not attached or None in peers.values()
        runtime, has_outgoing = firewalld_outgoing.with_runtime(runtime, policies)
        filters_output = firewalld_outgoing.has_output_policy(policies)
        reading = Reading(reload, (), files, invalid, text, filters_output=filters_output, has_outgoing=has_outgoing)
        if reload or (filters_output and not has_outgoing):
            reading = replace(reading, runtime_only=self._runtime_only(), unsaved=self._unsaved_rules(all_direct))
        return Observed("firewalld", runtime, permanent, reading=reading)

    def read_files(self, families: Sequence[int]) -> Observed:
        """Read only the permanent configuration, as if firewalld were stopped. Raises CommandFailed."""
        text = self._host.read(firewalld_direct.FILE)
        permanent, files, invalid = self._permanent(families, firewalld_direct.read_file(text))
        reading = Reading(files=files, invalid=invalid, direct=text, stopped=True)
        return Observed("firewalld", {family: Layer() for family in families}, permanent, reading=reading)

    def _members(self, family: int) -> tuple[str, ...] | None:
        command = Command(("firewall-cmd", f"--ipset={SETS[family]}", "--get-entries"))
        done = self._host.run(command)
        if done.status == INVALID_IPSET:
            return None
        if done.status != 0:
            raise failed(command, done)
        return in_order(done.output.split())

    def _permanent(self, families: Sequence[int], direct: Sequence[Entry]) -> tuple[dict[int, Layer], tuple[str, ...], tuple[str, ...]]:
        """Return the permanent rules by address family, with these direct rules; the existing files; and the invalid ones."""
        text = self._host.read(POLICY_FILE)
        entries, attached = firewalld_policy.read_policy_xml(text, families) if text is not None else ({}, False)
        layers, invalid = {}, []
        for family in families:
            members, valid = firewalld_policy.read_set_xml(self._host.read(SET_FILE[family]), family)
            peers = None if members is None else in_order(members)
            layers[family] = Layer(peers, entries.get(family), attached, *firewalld_direct.of_family(direct, family))
            if not valid:
                invalid.append(SET_FILE[family])
        layers = firewalld_outgoing.with_file(layers, self._host.read(firewalld_outgoing.FILE))
        paths = [POLICY_FILE, firewalld_outgoing.FILE, *SET_FILE.values()]
        paths += [f"{path}.old" for path in paths]
        existing = [path for path in paths if self._host.exists(path)]
        return layers, tuple(existing), tuple(invalid)

    def _runtime_only(self) -> tuple[Zone, ...]:
        """Return the zones that a reload would change, since it drops settings that are not permanent."""
        runtime = firewalld_policy.read_listing(self._host.output(Command(("firewall-cmd", "--list-all-zones"))))
        permanent = firewalld_policy.read_listing(self._host.output(Command(("firewall-cmd", "--permanent", "--list-all-zones"))))
        return tuple(
            (zone, permanent[zone], fields)
            for zone, fields in runtime.items()
            if zone in permanent and firewalld_policy.changes(zone, permanent[zone], fields)
        )

    def _unsaved_rules(self, runtime: str) -> tuple[str, ...]:
        """Return the direct rules of others that are not permanent. To add them again after a reload would flush the rules of Docker."""
        if read_setting(self._host, "FlushAllOnReload") in ("no", "false"):
            return ()
        passthroughs = self._host.output(Command(("firewall-cmd", "--direct", "--get-all-passthroughs")))
        unsaved: list[str] = []
        for kind, text in (("rule", runtime), ("passthrough", passthroughs)):
            of_others = [line for line in text.splitlines() if line.strip() and not firewalld_direct.read_runtime(line)]
            if of_others:
                permanent = self._host.output(Command(("firewall-cmd", "--permanent", "--direct", f"--get-all-{kind}s"))).splitlines()
                unsaved += [f"--add-{kind} {line}" for line in of_others if line not in permanent]
        return tuple(unsaved)

    def problems(self, desired: Desired, found: Observed) -> tuple[Problem, ...]:
        """Return why the desired rules cannot be applied."""
        if desired.present and not desired.persistent:
            return (Problem("persistent", "all policies of firewalld are permanent", "set persistent=true"),)
        if desired.present and found.reading.unsaved and _needs_reload(found, self.requested(desired, found)):
            rules = join_words([f"`{rule}`" for rule in found.reading.unsaved])
            reason = f"it must reload to read a new policy, and would drop these direct rules: {rules}"
            fix = "save each one with `firewall-cmd --permanent --direct RULE`, or remove it, and run again"
            return (Problem("firewalld", reason, fix),)
        return ()

    def requested(self, desired: Desired, found: Observed) -> Observed:
        """Return the state after the desired rules are applied.

        After a removal, firewalld keeps an empty policy and empty sets in its runtime configuration until its next reload or restart.
        """
        if not desired.present:
            emptied = {family: _emptied(layer) for family, layer in found.runtime.items()}
            none = {family: Layer() for family in found.permanent}
            direct = firewalld_direct.write_file(found.reading.direct, none)
            reading = Reading(direct=direct, stopped=found.reading.stopped, has_outgoing=found.reading.has_outgoing)
            return replace(found, runtime=emptied, permanent=none, reading=reading)
        # without a policy to overrule, ours would only cost a reload
        opens_output = desired.opens_output and (found.reading.filters_output or found.reading.stopped)
        desired = replace(desired, opens_output=opens_output)
        layers = {
            family: Layer(
                desired.peers[family],
                firewalld_policy.render_policy(desired, family),
                True,
                *firewalld_direct.render(desired, family),
                outgoing=firewalld_outgoing.render(desired, family),
            )
            for family in found.runtime
        }
        files = (POLICY_FILE, *(SET_FILE[family] for family in layers))
        reading = Reading(files=files, direct=firewalld_direct.write_file(found.reading.direct, layers))
        if opens_output:
            reading = replace(reading, files=(firewalld_outgoing.FILE, *files), filters_output=True, has_outgoing=True)
        return replace(found, runtime=layers, permanent=layers, reading=reading)

    def steps(self, desired: Desired, found: Observed, requested: Observed) -> Sequence[Step]:
        """Plan first the files. Then plan a reload if firewalld must read them, else the changes of the runtime configuration.

        The runtime steps allow peers before they block others. A removal has the opposite order.
        """
        permanent = firewalld_direct.permanent_steps(desired, found.permanent, requested.permanent, requested.reading.direct)
        if requested.reading.stopped:
            stop = [] if found.reading.stopped else [_STOP]
            if _empty(requested):
                return [*stop, *permanent, *_remove_files(found)]
            return [*stop, *permanent, _write_files(desired, found, requested)]
        runtime = firewalld_direct.runtime_steps(desired, found.runtime, requested.runtime)
        found, requested = without_direct(found), without_direct(requested)
        if not desired.present:
            return [*permanent, *runtime, *_change_rules(desired, found, requested), *_change_sets(found, requested), *_remove_files(found)]
        steps = list(permanent)
        if found.permanent != requested.permanent or found.reading.invalid:
            steps.append(_write_files(desired, found, requested))
        if found.reading.stopped:
            return [*steps, _start(desired, found, requested)]
        if _needs_reload(found, requested):
            # The reload also applies the permanent direct rules.
            return [*steps, _reload(desired, found, requested)]
        return [*steps, *runtime, *_change_sets(found, requested), *_change_rules(desired, found, requested)]


def _needs_reload(found: Observed, requested: Observed) -> bool:
    has_new_policy = firewalld_outgoing.entries(requested.runtime) and not found.reading.has_outgoing
    return bool(found.reading.reload or has_new_policy)


def read_setting(host: Host, name: str) -> str:
    """Return a value of firewalld.conf in lowercase, "" if it has its default."""
    found = re.search(rf"^\s*{name}\s*=\s*(\w+)", host.read(SETTINGS_FILE) or "", re.MULTILINE)
    return found[1].lower() if found else ""


def reload_firewalld(host: Host, call: Commands) -> None:
    """Apply a step with a reload, which can take longer than firewall-cmd waits for it. Raises CommandFailed."""
    for action in call.actions:
        if not isinstance(action, Command):
            continue
        done = host.run(action)
        if done.status != 0 and action == _RELOAD and NO_REPLY in done.errors + done.output:
            for _attempt in range(STATE_ATTEMPTS):
                state = host.run(_STATE)
                if state.status == 0:
                    done = state
                    break
        if done.status != 0:
            raise failed(action, done)


def _start(desired: Desired, found: Observed, requested: Observed) -> Step:
    """Start firewalld with the policy. systemd reports the start before firewalld has created its rules; `--state` answers after that."""
    check = Command(("firewall-offline-cmd", "--check-config"))
    calls = (("systemctl", "unmask", "firewalld"), ("systemctl", "enable", "--now", "firewalld"))
    description = f"start and enable firewalld: {_describe(desired, found.runtime, requested.runtime)}"
    return Step(RELOAD, POLICY, description, Commands((check, *(Command(call) for call in calls), _STATE)), impact=START_IMPACT)


def without_direct(state: Observed) -> Observed:
    """Return the state with only the policy and its sets."""
    runtime, permanent = (
        {family: replace(layer, published=None, output=None) for family, layer in side.items()} for side in (state.runtime, state.permanent)
    )
    return replace(state, runtime=runtime, permanent=permanent)


def _emptied(layer: Layer) -> Layer:
    peers = None if layer.peers is None else ()
    entries = None if layer.entries is None else ()
    return Layer(peers, entries, layer.attached)


def _empty(state: Observed) -> bool:
    """Return whether the permanent configuration has neither the policy nor a set of peers."""
    return all(layer.peers is None and layer.entries is None for layer in state.permanent.values())


def _write_files(desired: Desired, found: Observed, requested: Observed) -> Step:
    actions: list[Action] = []
    for family, layer in requested.permanent.items():
        path = SET_FILE[family]
        if found.permanent[family].peers != layer.peers or path in found.reading.invalid:
            actions.append(WriteFile(path, firewalld_policy.set_xml(family, layer.peers or ())))
    if any(
        found.permanent[family].entries != layer.entries or not found.permanent[family].attached
        for family, layer in requested.permanent.items()
    ):
        entries = [entry for layer in requested.permanent.values() for entry in layer.entries or ()]
        actions.append(WriteFile(POLICY_FILE, firewalld_policy.policy_xml(entries)))
    actions += firewalld_outgoing.file_actions(found.permanent, requested.permanent)
    description = f"permanent: {_describe(desired, found.permanent, requested.permanent)}"
    return Step("permanent", POLICY, description, Commands(tuple(actions)))


def _remove_files(found: Observed) -> list[Step]:
    files = tuple(RemoveFile(path) for path in found.reading.files)
    return [Step("permanent", POLICY, f"permanent: remove policy {POLICY} and its ipsets", Commands(files))] if files else []


def _reload(desired: Desired, found: Observed, requested: Observed) -> Step:
    calls: list[tuple[str, ...]] = [("firewall-cmd", "--check-config"), ("firewall-cmd", "--reload")]
    for zone, permanent, runtime in found.reading.runtime_only:
        calls += firewalld_policy.changes(zone, permanent, runtime)
    description = f"reload firewalld: {_describe(desired, found.runtime, requested.runtime)}"
    if found.reading.runtime_only:
        zones = [zone for zone, _permanent, _runtime in found.reading.runtime_only]
        description += f"; restore the runtime settings of zone{'s' * (len(zones) > 1)} {', '.join(zones)}"
    return Step(RELOAD, POLICY, description, Commands(tuple(Command(call) for call in calls)), impact=RELOAD_IMPACT)


def _change_sets(found: Observed, requested: Observed) -> list[Step]:
    steps = []
    for family, layer in requested.runtime.items():
        before, after = found.runtime[family].peers or (), layer.peers or ()
        if before != after:
            commands = _calls(
                f"--ipset={SETS[family]}",
                [f"--add-entry={address}" for address in after if address not in before],
                [f"--remove-entry={address}" for address in before if address not in after],
            )
            description = f"{NAME[family]}: {describe_peers(found.runtime[family], layer)}"
            steps.append(Step("peers", NAME[family], description, Commands(commands)))
    return steps


def _change_rules(desired: Desired, found: Observed, requested: Observed) -> list[Step]:
    commands: tuple[Action, ...] = ()
    for policy, entries_of in ((POLICY, _entries), (firewalld_outgoing.POLICY, firewalld_outgoing.entries)):
        before, after = entries_of(found.runtime), entries_of(requested.runtime)
        commands += _calls(
            f"--policy={policy}",
            [f"--add-rich-rule={entry.text}" for entry in after if entry not in before],
            [firewalld_policy.removal(entry) for entry in reversed(before) if entry not in after],
        )
    if not commands:
        return []
    description = f"runtime: {_describe(desired, found.runtime, requested.runtime, peers=False)}"
    return [Step("rules", POLICY, description, Commands(commands))]


def _calls(target: str, added: Sequence[str], removed: Sequence[str]) -> tuple[Action, ...]:
    """Return one call for each kind of option: firewall-cmd accepts an option several times, but not different ones."""
    kinds: dict[str, list[str]] = {}
    for option in (*added, *removed):
        kinds.setdefault(option.partition("=")[0], []).append(option)
    return tuple(Command(("firewall-cmd", target, *options)) for options in kinds.values())


def _entries(layers: Mapping[int, Layer]) -> tuple[Entry, ...]:
    return firewalld_policy.sort_entries([entry for layer in layers.values() for entry in layer.entries or ()])


def _describe(desired: Desired, found: Mapping[int, Layer], requested: Mapping[int, Layer], peers: bool = True) -> str:
    return describe_layers(desired, found, requested, peers) or f"restore policy {POLICY} and its ipsets"


def _too_old() -> Problem:
    return Problem("firewalld", "this version does not support policies", "upgrade firewalld to 0.9.0 or newer, or use another backend")
