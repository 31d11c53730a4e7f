# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The input of the role reset and of the playbooks rotate and scale, as options of modules. Each function can raise SwarmError."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.module_utils.common.validation import check_type_dict, check_type_list

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..networks_role.tasks import address_problems
from ..volume_backups_role.service_backups import backups_option

RESET = "remove the swarm"


def confirm_reset(run: Run) -> Json:
    """Raise SwarmError unless the user confirmed the reset."""
    if run.own.value("reset_confirmation") != RESET:
        raise SwarmError(
            f"Nothing was changed. To remove the swarm with all services, networks, secrets and configs, type: {RESET} "
            f"(or set -e '{{reset_confirmation: {RESET}}}')."
        )
    return {}


def all_services_absent(run: Run) -> Json:
    """Return an entry that removes each service. A service of a stack is only removed if its entry names the stack."""
    services = run.info_of(run.live_manager)["services"]
    return {"services": [{"name": service["name"], "stack": service.get("stack", ""), "state": "absent"} for service in services]}


def rotate(run: Run) -> Json:
    """Return the secrets to rotate."""
    secrets = _variable(run, "rotate_secrets", check_type_list)
    if not secrets:
        raise SwarmError(
            "rotate_secrets is empty. Set one or more of worker_token, manager_token, unlock_key and ca, for example "
            """-e '{"rotate_secrets": ["worker_token"]}'. Nothing was changed."""
        )
    if "ca" in secrets and any("signing_ca_cert" in run.site[host].cluster_settings for host in (run.host, *run.site.groups.managers)):
        raise SwarmError(
            "rotate_secrets: ca cannot be rotated, because swarm_settings.signing_ca_cert sets the root certificate, and the next run of "
            "site would restore it. Set a new certificate there and its key in swarm_signing_ca_key, then run site. Nothing was changed."
        )
    return {"rotate": secrets}


def scale(run: Run) -> Json:
    """Return the services with their new number of replicas."""
    replicas = _variable(run, "scale_services", check_type_dict)
    if not replicas:
        example = """-e '{"scale_services": {"web": 5}}'"""
        raise SwarmError(f"scale_services: no services are given. Set the services and their replicas, for example {example}.")
    services = [{"name": name, "replicas": count} for name, count in replicas.items()]
    backups = backups_option(run.own, omits_restores="volume_backups" not in run.skipped_tags)
    if problems := address_problems(run, replicas):
        return {"problems": problems}
    return {"services": services, **backups, **run.own.options("services", "wait_timeout")}


def _variable(run: Run, name: str, convert: Callable[[Any], Any]) -> Any:
    """Return a variable of a playbook, which is text after `-e name=value`. None if it is not set or has another type."""
    value = run.own.template(run.own.raw.get(name))
    try:
        return convert(value) if value else None
    except TypeError:
        return None
