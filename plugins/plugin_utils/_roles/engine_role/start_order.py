# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Docker needs on a host before it starts. The host finds out which of its mounts and interfaces these are."""

from __future__ import annotations

import posixpath

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ....module_utils._services.volumes.model import bound_path, parse_users, volume_of
from ..._model.run import Run
from ..entries import present
from ..volumes_role.tasks import mounting_services


def start_needs(run: Run) -> Json:
    """Return the option `_needs` of daemon_config. Only `site` knows all bind sources: the role alone can run without their variables."""
    addresses = (run.hosts.addresses.get(run.host) or run.configured_address(run.host), run.own.cluster_data_path_addr)
    sources = {"sources": _bind_sources(run)} if run.with_plan else {}
    return {"addresses": [host_part(address) for address in addresses if address], **sources}


def _bind_sources(run: Run) -> list[str]:
    """Return the paths that services, containers and volumes bind.

    Placement does not count, since the labels and roles of nodes can change without a run.
    """
    # the comparison of all hosts looks for mounts only before the plan
    services = mounting_services(run.site[run.hosts.manager or run.host]) if run.hosts.mounts or not run.planning else []
    users = [*services, *present(run.own.containers_list)]
    entries = [{"name": "", "mounts": user["mounts"]} for user in users if user.get("mounts")]
    mounts = [mount for user in parse_users(entries) for mount in user.values.get("mounts") or ()]
    paths = [str(mount.get("source") or "") for mount in mounts if mount.get("type") == "bind"]
    paths += [bound_path(volume_of(mount)) for mount in mounts]
    paths += [bound_path(volume) for volume in present(run.own.volumes_list) if volume.get("driver_opts")]
    return sorted({posixpath.normpath(path) for path in paths if path.startswith("/")})
