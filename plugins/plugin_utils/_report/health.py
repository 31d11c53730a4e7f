# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the page says about the state of the swarm: the majority, the certificates, the free addresses and the tests."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from ...module_utils._base.core.table import Document
from ...module_utils._cluster.membership.model import majority
from ...module_utils._cluster.membership.quorum import arithmetic, spread
from .._doctor.findings.model import NOT_CHECKED
from .picture import Network, Picture, natural
from .sources import BAD, GOOD, UNKNOWN, WARNING, Sources, count

DAY = 86_400
NEARLY_FULL = 0.8
RENEWED_BEFORE = 0.15
"""A node renews its certificate while 50 to 20 % of its lifetime are left (swarmkit ca/config.go). With less, the renewal fails."""
ROOT_WARNING_DAYS = 180
"""Docker never renews the root certificate."""


@dataclass(frozen=True)
class Figure:
    """A tile at the top of the page, or a row with a bar that is filled to `percent`."""

    name: str
    value: str
    detail: str
    state: str
    percent: float = 0


def quorum(sources: Sources) -> tuple[Figure, tuple[str, ...]]:
    """Return how many more managers can fail, and the warnings about their zones."""
    name, managers = "Managers that can fail", [node for node in sources.listed("nodes") if node["reachability"]]
    if not managers:
        return Figure(name, "none", "no manager has a majority", BAD), ()
    reachable = sum(node["reachability"] == "reachable" for node in managers)
    spare = max(reachable - majority(len(managers)), 0)
    detail = arithmetic(len(managers), reachable) if len(managers) > 1 else "the swarm has one manager"
    warnings = spread([node["labels"].get(sources.zone_label, "") for node in managers])
    if reachable < len(managers) or warnings:
        state = WARNING
    elif spare:
        state = GOOD
    else:
        state = UNKNOWN
    return Figure(name, str(spare), detail, state), warnings


def certificates(sources: Sources) -> list[Figure]:
    """Return the root certificate and those of the hosts. Those that need attention are first, then those that expire next."""
    found = []
    for host, evidence in sources.evidence.items():
        own = (evidence.get("host") or {}).get("certificate")
        if own:
            found.append((own["not_after"], host, own["not_before"], (own["not_after"] - own["not_before"]) * RENEWED_BEFORE))
    root = str((sources.info.get("swarm") or {}).get("signing_ca_cert"))
    found += [(end, "root CA", begin, ROOT_WARNING_DAYS * DAY) for begin, end in root_validity(root)]
    figures = [_certificate(name, begin, end, warning, sources.now) for end, name, begin, warning in sorted(found)]
    return sorted(figures, key=lambda figure: figure.state == GOOD)


def root_validity(pem: str) -> Iterator[tuple[float, float]]:
    """Yield the begin and the end of a certificate. Nothing if the text is not one."""
    # ansible-core requires it, but ansible-test imports plugins without it
    from cryptography import x509

    try:
        root = x509.load_pem_x509_certificate(pem.encode())
    except ValueError:
        return
    # cryptography 42 has deprecated the times without a zone
    suffix = "_utc" if hasattr(root, "not_valid_after_utc") else ""
    begin, end = (getattr(root, f"not_valid_{side}{suffix}").replace(tzinfo=UTC).timestamp() for side in ("before", "after"))
    yield begin, end


def _certificate(name: str, begin: float, end: float, warning: float, now: float) -> Figure:
    left = end - now
    units = ((2 * 365 * DAY, 365.25 * DAY, "year"), (2 * DAY, DAY, "day"), (7200, 3600, "hour"), (0, 60, "minute"))
    value = next((count(round(left / size), unit) for least, size, unit in units if left > least), "expired")
    date = datetime.fromtimestamp(end, UTC).strftime("%Y-%m-%d")
    if left <= 0:
        state = BAD
    elif left < warning:
        state = WARNING
    else:
        state = GOOD
    return Figure(name, value, date, state, _percent(left, end - begin))


def addresses(networks: Sequence[Network]) -> list[Figure]:
    """Return the use of the addresses of each network, the fullest first. Networks whose subnets belong to the nodes have no figures."""
    found = []
    for network in networks:
        if not network.capacity.get("size"):
            continue
        size, used, free = (network.capacity[key] for key in ("size", "used", "free"))
        if not free:
            state = BAD
        elif used >= size * NEARLY_FULL:
            state = WARNING
        else:
            state = GOOD
        found.append(Figure(network.name, f"{_short(free)} free", f"of {_short(size)}", state, _percent(used, size)))
    return sorted(found, key=lambda figure: (-figure.percent, natural(figure.name)))


def _short(number: int) -> str:
    """Format a number of addresses. That of an IPv6 subnet can have 20 digits."""
    return f"{number:,}" if number < 10**9 else f"{number:.0e}".replace("+", "")


def _percent(part: float, whole: float) -> float:
    return round(min(max(100 * part / whole, 0), 100), 1) if whole > 0 else 0


def tests(report: Document) -> list[tuple[Figure, list[Document]]]:
    """Return each test of `verify`, with its rows. Those with a failure are first."""
    found = []
    for test in dict.fromkeys(row["test"] for row in report.get("tests", ())):
        results = [result["ok"] for result in report["results"] if result["test"] == test and not result["skipped"]]
        figure = Figure(test, f"{sum(results):,} of {len(results):,}", "", GOOD if all(results) else BAD)
        failed = {result["subject"] for result in report["results"] if result["test"] == test and not result["ok"]}
        found.append(
            (figure, sorted((row for row in report["tests"] if row["test"] == test), key=lambda row: row["subject"] not in failed))
        )
    return found


def tiles(sources: Sources, picture: Picture) -> list[Figure]:
    """Return the figures at the top of the page."""
    first, fullest = certificates(sources), addresses(picture.networks)
    found = [*_counts(picture), quorum(sources)[0]] if sources.listed("nodes") else [quorum(sources)[0]]
    found += [Figure("Certificate expiry", figure.value, f"{figure.name}, on {figure.detail}", figure.state) for figure in first[:1]]
    found += [
        Figure("Fullest network", f"{figure.percent:.0f}%", f"{figure.name}, {figure.value}", _worst(fullest)) for figure in fullest[:1]
    ]
    return [*found, _verified(sources.verify)]


def _counts(picture: Picture) -> list[Figure]:
    nodes, services = [node.state for node in picture.nodes], [service.state for service in picture.services]
    managers = sum(node.role != "worker" for node in picture.nodes)
    roles = f"{count(managers, 'manager')}, {count(len(nodes) - managers, 'worker')}"
    complete = len(services) - services.count(BAD) - services.count(WARNING)
    tasks = f"{count(sum(service.running for service in picture.services), 'task')} running"
    return [
        Figure("Nodes ready", f"{len(nodes) - nodes.count(BAD)} of {len(nodes)}", roles, BAD if BAD in nodes else GOOD),
        Figure("Services complete", f"{complete} of {len(services)}", tasks, GOOD if complete == len(services) else BAD),
    ]


def _verified(report: Document) -> Figure:
    if not report:
        return Figure("Traffic tests passed", "not run", "", UNKNOWN)
    results = [result["ok"] for result in report["results"] if not result["skipped"]]
    counts = ((len(report["failed"]), "failure"), (len(report["skipped"]), "skipped test"))
    detail = ", ".join(count(number, noun) for number, noun in counts if number) or "with real packets"
    return Figure("Traffic tests passed", f"{sum(results):,} of {len(results):,}", detail, BAD if report["failed"] else GOOD)


def _worst(figures: Sequence[Figure]) -> str:
    return next((state for state in (BAD, WARNING) if any(figure.state == state for figure in figures)), GOOD)


def verdict(sources: Sources, figures: Sequence[Figure]) -> Figure:
    """Return the state of the whole swarm in a few words."""
    findings, state = len(sources.diagnosis.get("findings", ())), _worst(figures)
    if findings:
        return Figure(count(findings, "problem"), "", "", BAD)
    if state == GOOD and any(note["kind"] == NOT_CHECKED for note in sources.diagnosis.get("notes", ())):
        return Figure("No problems found, but not everything was checked", "", "", UNKNOWN)
    return Figure({BAD: "Needs attention", WARNING: "Works, with warnings", GOOD: "No problems found"}[state], "", "", state)
