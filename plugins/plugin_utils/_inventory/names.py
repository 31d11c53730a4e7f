# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the user has meant by a name that we do not know."""

import difflib
import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Any

PREFIX = "swarm_"
MAX_LISTED = 8
COMMON = ("wait_timeout", "allow_interruption", "exclusive")
"""Each variable of a role with such an ending takes its default from swarm_ENDING."""
OURS = {
    # Compose and the docker CLI
    "ports": "publish",
    "environment": "env",
    "volumes": "mounts",
    "entrypoint": "command",
    "extra_hosts": "hosts",
    "group_add": "groups",
    "stdin_open": "stdin",
    "restart": "restart_policy.condition",
    "scale": "replicas",
    "mem_limit": "limits.memory",
    "mem_reservation": "reservations.memory",
    "pids_limit": "limits.pids",
    "dns_opt": "dns.options",
    "network_mode": "networks",
    "container_name": "name",
    "platform": "placement.platforms",
    "max_replicas_per_node": "replicas_max_per_node",
    "target": "target_port",
    "port": "target_port",
    "published": "published_port",
    "bind": "bind_options",
    "volume": "volume_options",
    "tmpfs": "tmpfs_options",
    "nocopy": "no_copy",
    "src": "source",
    "dst": "target",
    "destination": "target",
    "ipam": "subnets",
    "file": "src",
    "constraint": "placement.constraints",
    "placement_pref": "placement.preferences",
    "limit_cpu": "limits.cpus",
    "reserve_cpu": "reservations.cpus",
    "health_cmd": "healthcheck.test",
    "log_opt": "logging.options",
    # community.docker
    "published_ports": "publish",
    "restart_config": "restart_policy",
    "force_update": "force",
    "dns_search": "dns.search",
    "dns_options": "dns.options",
    "secret_name": "source",
    "secret_id": "source",
    "config_name": "source",
    "config_id": "source",
    "filename": "target",
    "readonly": "read_only",
    "driver_config": "volume_options.driver",
    "tmpfs_size": "tmpfs_options.size",
    "tmpfs_mode": "tmpfs_options.mode",
    "network_name": "name",
    "driver_options": "driver_opts",
    "options": "driver_opts",
    "ipam_driver_options": "ipam_opts",
    "ipam_config": "subnets",
    "iprange": "ip_range",
    "data": "content",
    "data_is_b64": "content_base64",
    "data_src": "src",
    "compose": "files",
    "name": "source",
    "force": "replace",
}
"""Our names for those of other tools. A row applies where our option exists."""
FLAG_PREFIXES = {
    "limit": "limits",
    "reserve": "reservations",
    "update": "update_config",
    "rollback": "rollback_config",
    "restart": "restart_policy",
    "health": "healthcheck",
    "log": "logging",
}
"""Our mapping for the first word of a flag of the docker CLI, such as --update-delay."""
ADVICE = {
    "privileged": {
        "replicas mode placement deploy update_config endpoint_mode": "Only services have it. Remove it, or use swarm_services.",
        "secrets configs": "Docker gives them only to services. Use a bind mount of a file, or swarm_services.",
        "restart_policy": "Use restart.",
        "container_labels": "Use labels.",
        "build depends_on expose links": "Remove it. The containers of a host start in the order of the list.",
    },
    "image": {
        "deploy": "Write its options, such as replicas and placement, directly in the entry of the service.",
        "resources": "Write limits and reservations directly in the entry of the service.",
        "env_file env_files": "Use env, or deploy the Compose file with swarm_stacks.",
        "tmpfs": "Use mounts, with `type: tmpfs`.",
        "security_opt": "Use seccomp, apparmor, selinux or no_new_privileges.",
        "build depends_on expose links privileged devices": "A service of a swarm does not have it. Remove it.",
        "resolve_image": "Use `swarm_images: {digests: true}`.",
        "with_registry_auth": "Use swarm_registries.",
    },
    "files": {"resolve_image": "Use `swarm_images: {digests: true}`.", "with_registry_auth": "Use swarm_registries."},
    "subnets": {
        "connected containers appends": "Use swarm_attachments.",
        "ingress": "Use swarm_ingress.",
        "external": "Remove it. A network that the inventory does not manage needs no entry.",
        "opt opts": "Use `encrypted: true` for encryption, and driver_opts for other options of the driver.",
        "ip_range": "Use ip_range.",
    },
    "content": {"rolling_versions versions_to_keep": "Remove it: new content always makes a new version."},
    "subnet_size": {
        "advertise_addr": "Use swarm_address.",
        "listen_addr": "Use swarm_listen_addr.",
        "data_path_addr": "Use swarm_data_path_addr.",
        "signing_ca_key": "Use swarm_signing_ca_key.",
    },
}
"""For names of other tools without an option of ours, by an option that shows the kind of the entry."""
FORMER = {
    "attachments_wanted": "attachments_list",
    "firewall_guard": "firewall_block_others",
    "firewall_output_guard": "firewall_block_local_vxlan",
    "networks_allow_encrypted_apart": "networks_skip_encryption_check",
    "networks_services_follow": "swarm_prune_follows",
    "networks_wanted": "networks_list",
    "services_wanted": "services_list",
}
"""The variables of inventories of 1.x that no other check finds, each with its new name. A run would ignore them in silence."""
OTHER_CHOICES = {"database": " For another database, such as MySQL, use `command` and `restore_command`."}


def common_default(name: str) -> str:
    """Return the variable that is the default of this one in all roles, "" if there is none."""
    return next((PREFIX + ending for ending in COMMON if name.endswith(f"_{ending}")), "")


def meant_option(name: str, options: Mapping[str, Any]) -> tuple[str, str]:
    """Return our option for an unknown name, if there is one, and the fix."""
    name = name.lower().replace("-", "_")
    advice = []
    for kind, texts in ADVICE.items():
        if kind in options:
            advice += [text for names, text in texts.items() if name in names.split()]
    below = [f"{option}.{name}" for option, spec in options.items() if spec.get("type") == "dict" and name in (spec.get("options") or ())]
    if advice:
        return "", advice[0]
    if OURS.get(name, "").partition(".")[0] in options:
        return OURS[name], f"Use {OURS[name]}."
    prefix, _underscore, rest = name.partition("_")
    outer = FLAG_PREFIXES.get(prefix, prefix)
    if rest in (options.get(outer, {}).get("options") or ()) and options[outer].get("type") == "dict":
        return "", f"Use {outer}.{rest}."
    if below and name not in options:
        return "", f"Use {' or '.join(below)}."
    public = sorted(option for option in options if not option.startswith("_"))
    for similar in difflib.get_close_matches(name, public, 1):
        return similar, f"Did you mean {similar}?"
    return "", f"Use one of {', '.join(public)}." if len(
        public
    ) <= MAX_LISTED else "Remove it, or see docs/reference/inventory.md for the options."


def meant_variable(name: str, value: Any, known: frozenset[str]) -> str:
    """Return our variable of which the name is a misspelling. Empty for a variable of the user."""
    # such names are the private variables of roles, also of ours
    if name.startswith("__"):
        return ""
    ours = _similar(name, known)
    # host_node: pve1 and backup_folders: [/etc] are not host_nodes and backup_folder
    several = isinstance(value, (list, Mapping))
    if (name == f"{ours}s" and several) or (f"{name}s" == ours and not several and not ours.startswith(PREFIX)):
        return ""
    return ours


@lru_cache(maxsize=8)
def _spellings(known: frozenset[str]) -> dict[str, str]:
    return {name.replace("_", ""): name for name in known}


@lru_cache(maxsize=16384)
def _similar(name: str, known: frozenset[str]) -> str:
    same = _spellings(known).get(re.sub("[-_]", "", name.lower()))
    if same or name.startswith(("ansible_", "_")):
        return same or ""
    prefix, _underscore, rest = name.lower().replace("-", "_").partition("_")
    near = {ours: ours.partition("_") for ours in sorted(known) if abs(len(ours) - len(name)) <= 2}
    for ours, (our_prefix, _underscore, our_rest) in near.items():
        # other roles have variables such as service_list and hosts_state
        if (prefix == our_prefix and one_typo(rest, our_rest)) or (
            rest == our_rest and prefix.rstrip("s") != our_prefix.rstrip("s") and one_typo(prefix, our_prefix)
        ):
            return ours
    # the prefix of the collection is rarer than those of its roles, so a name can differ more
    rests = [ours[len(PREFIX) :] for ours in near if ours.startswith(PREFIX) and f"{prefix}_" == PREFIX]
    # inventories have their own swarm_join_timeout or swarm_init_timeout
    rests = [ours for ours in rests if ours not in COMMON]
    close = difflib.get_close_matches(rest, rests, 1, 0.75)
    return PREFIX + close[0] if close else ""


def one_typo(typed: str, ours: str) -> bool:
    """Return whether one letter is missing, added, swapped with the next, or wrong. In a short word, a wrong letter makes another word."""
    same = next((index for index, (one, other) in enumerate(zip(typed, ours, strict=False)) if one != other), min(len(typed), len(ours)))
    left, right = typed[same:], ours[same:]
    is_added = left[1:] == right
    is_missing = left == right[1:]
    is_swapped = left[1::-1] + left[2:] == right
    is_wrong = len(ours) > 5 and left[1:] == right[1:]
    return is_added or is_missing or is_swapped or is_wrong
