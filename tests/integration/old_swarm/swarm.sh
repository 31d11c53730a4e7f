#!/bin/sh
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A swarm with autolock, another name for its ingress network, and an agent like Portainer's.
set -eu
docker swarm init --advertise-addr 10.97.0.11 --autolock
timeout 120 sh -c 'until [ -e /run/docker/netns/ingress_sbox ]; do sleep 1; done'
echo y | docker network rm ingress
timeout 120 sh -c 'while docker network inspect ingress; do sleep 1; done'
docker network create --driver overlay --ingress my-ingress
docker network create --driver overlay --opt encrypted back
docker service create --detach --no-resolve-image --name agent --mode global --network back --env DRAIN=0 \
    --mount type=bind,source=/var/lib/docker/volumes,target=/var/lib/docker/volumes \
    --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock meshwork-lab:1
