# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a play has done, as subjects with their lines. The lines have no ID, time or other value that differs between two runs."""

import base64
import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from .catalog import FACTS, RESULTS
from .hosts import Host, Swarm, Write

Record = dict[str, list[str]]
LOCK = "meshwork.swarm.lock"
FOLDERS = ("etc", "kernel", "opt", "root", "srv", "usr/local", "var/lib/docker/volumes", "var/lib/meshwork-swarm", "var/log")
MODULES = Path(__file__).resolve().parents[2] / "plugins" / "modules"
UNCOMPARED = ("description", "impact", "call", "msg", "why", "what", "said", "clock", "clock_offset", "kernel", "python")
"""Results that are sentences, or that depend on the machine."""
VARYING = (
    (re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:[\d.]+(Z|\+00:00| UTC)?|\b1(?!\d{3}0{6})\d{9}(\.\d+)?\b"), "TIME"),
    (re.compile(r"\d{8}T\d{6}Z"), "TIME"),
    (re.compile(r"-----BEGIN CERTIFICATE.*", re.DOTALL), "CERTIFICATE"),
    (re.compile(r"\bz9[0-9a-z]{23}\b"), "ID"),
    (re.compile(r"scrypt\$\S+"), "SALTED"),
    (re.compile(r"SWMTKN-[\w-]+"), "TOKEN"),
    # but not a duration in nanoseconds
    (re.compile(r"(?<![0-9a-zA-Z])(?!4294967295|\d+0{6}\b)[0-9a-f]{8,}(?![0-9a-zA-Z])"), "HEX"),
)


def flat(value: Any, path: str = "") -> Iterator[str]:
    """Yield a line for each value in a document. Empty ones mean the same as absent ones."""
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield from flat(inner, f"{path}.{key}".lstrip("."))
    elif isinstance(value, list) and any(isinstance(inner, (Mapping, list)) for inner in value):
        yield from flat(dict(enumerate(value)), path)
    elif value not in (None, []):
        yield f"{path}={value if isinstance(value, str) else json.dumps(value)}"


def changes(before: Sequence[str], after: Sequence[str]) -> list[str]:
    """Return the removed lines, and then the new ones in their order."""
    removed, added = Counter(before) - Counter(after), Counter(after) - Counter(before)
    replaced = {line.partition("=")[0] for line in added}
    return [f"- {line}" for line in removed if line.partition("=")[0] not in replaced] + [line for line in after if line in added]


class State(NamedTuple):
    """The lines of the `files` of a host, and its `rules` as each program has saved them."""

    files: Record
    rules: Record


class Played(NamedTuple):
    """All that was seen of a play. The `writes` before `first_write` have built the swarm. `names` has the name for each ID."""

    returncode: int
    output: str
    writes: Sequence[Write]
    first_write: int
    names: Mapping[str, str]
    before: Mapping[str, State]
    after: Mapping[str, State]
    others: Record
    """The subjects that belong to no host."""


def state_of(host: Host) -> State:
    """Return the files and the rules of a host."""
    state = {}
    for path in sorted(path for folder in FOLDERS for path in (host.root / folder).rglob("*")):
        name = f"/{path.relative_to(host.root)}".replace("/kernel/", "/proc/", 1)
        if path.suffix in (".py", ".pyc"):
            # the copies of our programs differ in each release
            state[str(Path(*Path(name).parts[:5]))] = ["Python files"]
        elif path.is_symlink():
            state[name] = [f"link to {path.readlink()}"]
        elif name.startswith("/var/lib/meshwork-swarm/backups/") and path.suffix == ".json":
            state[name] = [f"mode={path.stat().st_mode & 0o7777:o}", *flat(json.loads(path.read_text()))]
        elif path.is_file():
            lines = [line.strip() for line in path.read_text(errors="replace").splitlines()]
            state[name] = [f"mode={path.stat().st_mode & 0o7777:o}", *(line for line in lines if line and not line.startswith("#"))]
        elif name.startswith("/srv/"):
            state[name] = [f"folder, mode={path.stat().st_mode & 0o7777:o}"]
    return State(state, host.rules())


def _rules(saved: Record) -> list[str]:
    """Return the rules in the kernel. Each version of nft has its own syntax, so of these only the values and verdicts count."""
    lines = [f"ipset {line}" for line in saved["ipset"] if line.startswith("add")]
    for program in ("iptables", "ip6tables"):
        # the order of the tables and chains depends on the version
        rules = sorted((line for line in saved[program] if line.startswith("-A")), key=lambda line: line.split()[1])
        lines += [f"{program} {line}" for line in rules]
    unwrapped = re.sub(r",\n\s*", ", ", "\n".join(saved["nft"])).splitlines()
    values = re.compile(r'"[^"]*"|@\w+|!=|\b(?:\d[\d.:/a-f]*|accept|drop|reject|return|tcp|udp|esp|chain \w+|set \w+)(?!\w)')
    lines += [" ".join(["nft", *words]) for line in unwrapped if "hook" not in line and (words := values.findall(line))]
    return [line.replace("-m comment --comment ", "").replace("meshwork.swarm: ", "") for line in lines]


def names_in(swarm: Swarm) -> dict[str, str]:
    """Return the name of each object that the swarm has or had, by its ID."""
    names = {}
    for write in swarm.writes:
        if write.call.path.endswith("/create") and isinstance(write.answer, Mapping):
            identity = write.answer.get("ID") or write.answer.get("Id")
            names[identity] = write.call.body.get("Name") or write.call.query.get("name")
    for name, engine in swarm.engines.items():
        names[engine.node_id] = name
        networks = [*engine.local.values(), *(engine.swarm.networks.values() if engine.swarm else ())]
        names |= {network["Id"]: network["Name"] for network in networks}
    return {identity: name for identity, name in names.items() if identity and name}


def _decoded(body: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a request with the text of its secret or config."""
    return {**body, "Data": base64.b64decode(body["Data"]).decode(errors="replace")} if body.get("Data") else body


def _writes(writes: Sequence[Write], first: int, names: Mapping[str, str]) -> Record:
    """Return the writes from the `first` one on, by object. An update has only what differs from the last write."""
    record: Record = {}
    last: dict[str, list[str]] = {}
    for number, write in enumerate(writes):
        call = write.call
        kind, *rest = call.path.strip("/").split("/")
        action = rest.pop() if call.method == "POST" else "remove"
        name = names.get(rest[0], rest[0]) if rest else (call.body or {}).get("Name") or call.query.get("name", "")
        if name == LOCK:
            continue
        subject = f"{write.host} Engine {kind} {'' if kind == 'swarm' else name}".strip()
        query = {key: value for key, value in call.query.items() if key != "version"}
        lines = sorted(flat({**_decoded(call.body or {}), "query": query}))
        shown = changes(last.get(subject, []), lines) if action == "update" else lines
        if action in ("create", "update"):
            last[subject] = lines
        if number >= first:
            record.setdefault(subject, []).extend([action.upper(), *shown])
    return record


def _returned(module: str) -> Mapping[str, Any]:
    texts = [re.search(r'^RETURN = r"""(.*?)"""', path.read_text(), re.MULTILINE | re.DOTALL) for path in MODULES.glob(f"{module}.py")]
    return yaml.load(texts[0][1], yaml.CSafeLoader) if texts else {}


@cache
def _documentation(module: str) -> Mapping[str, Any]:
    """Return the return values of a module. Only the module services describes the fields of a step."""
    returned = _returned(module)
    return {**returned, "steps": _returned("services")["steps"]} if "steps" in returned else returned


def _documented(value: Any, fields: Mapping[str, Any] | None) -> Any:
    if isinstance(value, list):
        return [_documented(inner, fields) for inner in value]
    if not isinstance(value, Mapping) or not fields:
        return value
    return {key: _documented(value[key], fields[key].get("contains")) for key in value if key in fields and key not in UNCOMPARED}


def _results(output: str) -> Record:
    """Return the documented facts and return values. A play registers each result by the name of its module."""
    record = {}
    for host, encoded in re.findall(rf'"{RESULTS} (\w+) ([\w+/=]+)"', output):
        for name, result in json.loads(base64.b64decode(encoded)).items():
            if name in FACTS:
                lines = list(flat(result, name))
            elif result and not result.get("skipped"):
                common = {key: result.get(key, False) for key in ("changed", "failed")}
                lines = list(flat({**common, **_documented(result, _documentation(name.removesuffix("_result")))}))
            else:
                continue
            record.setdefault(f"{host} {'facts' if name in FACTS else name}", []).extend(lines)
    return record


def record_of(played: Played) -> Record:
    """Return what a play has done, without the values that differ between two runs."""
    recap = re.findall(r"^(\w+) +: ok=\d+ +changed=(\d+) +unreachable=(\d+) +failed=(\d+)", played.output, re.MULTILINE)
    words = ("changed", "unreachable", "failed")
    outcomes = [f"{host} {word}" for host, *counts in recap for word, count in zip(words, counts, strict=True) if int(count)]
    record = {"run": [f"exit code {played.returncode}", *outcomes]}
    record |= _writes(played.writes, played.first_write, played.names) | _results(played.output) | played.others
    for host in played.after:
        before, after = ({"rules": _rules(state.rules), **state.files} for state in (played.before[host], played.after[host]))
        for subject in {**before, **after}:
            record[f"{host} {subject}"] = changes(before.get(subject, []), after[subject]) if subject in after else ["REMOVED"]
    steady: Record = {}
    for subject, lines in sorted(record.items()):
        steady.setdefault(_steady(subject, played.names), []).extend(_steady(line, played.names) for line in lines)
    return {subject: lines for subject, lines in sorted(steady.items()) if lines}


def _steady(text: str, names: Mapping[str, str]) -> str:
    text = re.sub(r"\b(z9[0-9a-z]{23}|[0-9a-f]{64})\b", lambda found: f"<{names[found[0]]}>" if found[0] in names else found[0], text)
    for pattern, word in VARYING:
        text = pattern.sub(word, text)
    return text
