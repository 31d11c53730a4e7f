# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`ip` in engine_daemon binds only the ports of the default bridge. Users set it to hide all ports, but the routing mesh stays open."""

from collections.abc import Iterator, Mapping
from contextlib import suppress

from ansible.errors import AnsibleError

from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.limits import ANY_CLIENT
from ....module_utils._firewall.rules.model import parse_published
from ..._inventory.source import located, where
from ..._model.run import Run
from ..._model.variables import Variables
from ..services_role.ports import requested_ports
from .limits import limits_for, requested_limits


def unbound_ports(run: Run, manager: str) -> Iterator[str]:
    """Yield a problem for each new port of the routing mesh that a host with `ip` does not limit."""
    report = run.info_of(manager)
    if "_published" not in report and report.get("membership", {}).get("live_manager"):
        # the run has not read which ports exist
        return
    bound = [host for host in run.site.groups.hosts if _has_address(run.site[host])]
    if not bound:
        return
    in_force = parse_published(report.get("_limits") or ())
    for name, port in requested_ports(run.site[manager]).items():
        if port.mode == "host" or report.get("_published", {}).get(name) == port.mode:
            continue
        hosts = []
        for host in bound:
            own = run.site[host]
            if not limits_for(requested_limits(own) if own.source("firewall_published") else in_force, [port]):
                hosts.append(host)
        if hosts:
            reason = f"`ip` does not apply to the routing mesh, so the new port {name} would open on all addresses of {list_names(hosts)}."
            fix = f"Limit its clients with swarm_published. To open it on purpose, add {ANY_CLIENT.format(port.published, port.protocol)}."
            yield located(where(run.site[hosts[0]].raw, "engine_daemon"), f"engine_daemon: {reason} {fix}")


def _has_address(own: Variables) -> bool:
    """Return whether `ip` is set to one address. The other settings can still be undefined in a deploy."""
    if not own.source("engine_daemon"):
        return False
    with suppress(AnsibleError):
        settings = own.raw["engine_daemon"]
        if not isinstance(settings, Mapping):
            settings = own.template(settings)
        return isinstance(settings, Mapping) and own.template(settings.get("ip")) not in (None, "", "0.0.0.0", "::")
    return False
