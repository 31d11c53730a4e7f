#!/bin/sh
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The applications. The constraint of db also matches a stale node.
set -eu
create() { docker service create --detach --no-resolve-image --update-monitor 1s "$@" meshwork-lab:1; }
create --name web --replicas 2 --publish 8080:8080 --update-order start-first \
    --health-cmd 'wget -qO- http://127.0.0.1:8080' --health-interval 60s --health-start-period 120s --health-start-interval 2s
create --name api --publish mode=host,published=8082,target=8080 --update-order start-first --network back --env DRAIN=0 \
    --label io.meshwork.edge.host=api.test
create --name db --mount source=rows,target=/data --constraint 'node.hostname == node2' --env DRAIN=0
docker stack deploy --resolve-image never --compose-file - wiki <<END
version: "3.8"
services:
  app:
    image: meshwork-lab:1
    environment: {MESSAGE: first, DRAIN: "0"}
    ports: ["8081:8080"]
    deploy:
      update_config: {monitor: 1s}
END
