# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A standalone container with a volume and a folder, in addition to the cluster of inventories/lab.
swarm:
  hosts:
    node2:
      swarm_volumes:
        - name: cache-data
          driver_opts: {type: tmpfs, device: tmpfs, o: size=1m}
        - path: /srv/cache
          owner: www-data
          mode: "0750"
      swarm_containers:
        - name: cache
          image: meshwork-lab:1
          networks: [{name: front, ipv4_address: 10.20.1.250}]
          publish: ["127.0.0.1:8700:8080"]
          mounts: ["cache-data:/data", "/srv/cache:/files:ro"]
