# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names that users guess for our variables, from the docker CLI and from the names of our options."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from .names import PREFIX
from .reader import Spec

GUESSES = {
    "swarm_address": "advertise_addr advertise_address advertise_interface",
    "swarm_listen_addr": "listen_address",
    "swarm_data_path_addr": "data_path_address data_path_interface",
    "swarm_settings.autolock_managers": "autolock auto_lock",
    "swarm_settings.default_addr_pool": "addr_pool address_pool address_pools default_address_pool default_address_pools",
    "swarm_settings.subnet_size": "default_addr_pool_mask_length",
    "swarm_settings.task_history_retention_limit": "task_history_limit",
    "swarm_settings.node_cert_expiry": "cert_expiry",
    "swarm_settings.data_path_port": "vxlan_port",
    "swarm_networks": "overlays overlay_networks",
    "swarm_published": "published_ports publish_ports ports port_limits allowed_ports exposed_ports firewall_ports firewall_rules",
    "swarm_stacks": "compose_files stack_files",
    "swarm_registries": "registry_auth registry_logins registry_credentials",
    "swarm_backups": "volume_backups",
    "swarm_checks": "health_checks healthchecks",
    "swarm_floating_addresses": "floating_ip floating_ips virtual_ips",
    "services_exclusive": "exclusive prune_services",
    "engine_version": "docker_version",
}
"""The guesses without their prefix, by what they mean."""
_MEANT = {guess: ours for ours, guesses in GUESSES.items() for guess in guesses.split()}
_OPTIONS = {"": "swarm_settings", "settings_": "swarm_settings", "ingress_": "swarm_ingress", "gwbridge_": "swarm_gwbridge"}
"""The variables whose options users write as variables of their own, by the word before the option."""


def guessed_variable(name: str, specs: Mapping[str, Spec], known: Collection[str]) -> str:
    """Return the variable or the option that an unknown name stands for. Empty for any other name."""
    if not name.startswith(PREFIX) or name in known:
        return ""
    rest = name.removeprefix(PREFIX)
    if rest in _MEANT:
        return _MEANT[rest]
    for word, variable in _OPTIONS.items():
        option, options = rest.removeprefix(word), specs[variable]["options"]
        is_option = option in options or (option in ("subnet", "gateway") and "subnets" in options)
        # swarm_name is a usual variable of users
        if rest.startswith(word) and is_option and rest != "name":
            return f"{variable}.{option}"
    shorter = PREFIX + rest.removeprefix("node_").removeprefix("docker_").removesuffix("_list").removesuffix("_network")
    return next((ours for ours in (shorter, rest) if ours in known), "")
