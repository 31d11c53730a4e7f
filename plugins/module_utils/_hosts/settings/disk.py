# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The timer that prunes images and build cache."""

from __future__ import annotations

from .files import NOTE, PRUNE_SCRIPT, PRUNE_SERVICE_FILE, PRUNE_TIMER_FILE

# `docker image prune --all` would also remove images that were built on the host or copied to it. No node could pull them again.
_SCRIPT = r"""
# Removes unused images and build cache that are older than $1 days. An image with a name stays unless it came from a registry.
set -euf
limit=$(date --date "$1 days ago" +%s)
# in the image store of containerd, an image has a digest even if it was never pushed
store=$(docker info --format '{{.DriverStatus}}')

# sleep keeps the connection open, and is its deadline
ask_engine() {
    { printf 'GET %s HTTP/1.0\r\n\r\n' "$1"; sleep 30 2>/dev/null & } | docker system dial-stdio 2>&1 | tr -d '\r'
}

# The CLI has the logins of root. The Engine knows the insecure registries, the mirrors and the proxy.
can_be_pulled() {
    answer=$(ask_engine "/distribution/$1/json")
    case $answer in "HTTP/1."?" 200 "*) return 0 ;; esac
    docker manifest inspect "$1" >/dev/null 2>&1 && return 0
    reason="its registry does not confirm that it has the image: $(printf '%s\n' "$answer" | tail -n 1)"
    case $answer in
        "HTTP/1."?" 40"[13]" "* | *"no basic auth credentials"*) ;;
        *) return 1 ;;
    esac
    # nodes do not store the logins of the swarm, but new Engines record where an image came from, without the port
    repository=${1%@*}
    ask_engine "/images/$id/json" | grep -o '"Pull":\[[^]]*' | grep -qF "/${repository#*/}\"" && return 0
    reason="its registry needs a login, and Docker has no record of a pull. If the registry has it, run docker login as root"
    return 1
}

in_registry() {
    reason="it was built, loaded, copied or tagged on this host"
    # the tag under which services use an image of swarm_images ends with its ID
    case $1 in *-"$(printf %.12s "${id#sha256:}")") return 1 ;; esac
    for digest in $digests; do
        [ "${digest%@*}" = "${1%:*}" ] || continue
        case $store in
            *io.containerd*) can_be_pulled "$digest" && return 0 ;;
            *) return 0 ;;
        esac
    done
    return 1
}

shown='{{json .Created}}|{{json .Metadata.LastTagTime}}|{{json .RepoTags}}|{{json .RepoDigests}}'
images=$(docker image ls --quiet --no-trunc; docker image ls --quiet --no-trunc --filter dangling=true)
for id in $(printf '%s\n' $images | sort -u); do
    facts=$(docker image inspect --format "$shown" "$id") || continue
    IFS='|' read -r created tagged names digests <<END
$(printf %s "$facts" | tr -d '"[]' | tr , ' ' | sed -E 's/(^|\|)null/\1/g')
END
    for time in $created $tagged; do
        [ "$(date --date "$time" +%s)" -lt "$limit" ] || continue 2
    done
    users=$(docker container ls --all --quiet --filter "ancestor=$id")
    [ -z "$users" ] || continue
    for name in $names; do
        case $name in *@*) continue ;; esac
        in_registry "$name" || { echo "Kept $name: $reason"; continue 2; }
    done
    docker image rm ${names:-${digests:-$id}} || true
done
docker builder prune --all --force --filter "until=$(($1 * 24))h"
"""


def prune_files(days: int) -> dict[str, str | None]:
    """Return the script and the units of the timer by path. None removes a file."""
    service = (
        "[Unit]\nDescription=Remove unused Docker images and build cache\nRequisite=docker.service\nAfter=docker.service\n\n"
        f"[Service]\nType=oneshot\nExecStart=/bin/sh {PRUNE_SCRIPT} {days}\nTimeoutStartSec=1h\n"
    )
    timer = (
        "[Unit]\nDescription=Remove unused Docker images and build cache daily\n\n"
        "[Timer]\nOnCalendar=daily\nRandomizedDelaySec=1h\nPersistent=true\n\n[Install]\nWantedBy=timers.target\n"
    )
    texts = {PRUNE_SCRIPT: _SCRIPT.lstrip(), PRUNE_SERVICE_FILE: service, PRUNE_TIMER_FILE: timer}
    return {path: NOTE + text if days else None for path, text in texts.items()}
