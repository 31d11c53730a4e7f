# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
services:
  web:
    image: nginx:1.27
    ports: ["8443:80", "5353:53/udp"]
    deploy:
      mode: global
  invoices:
    image: nginx:1.27
    command: [wget, "http://10.97.0.200/send-invoices"]
    deploy:
      mode: replicated-job
      labels:
        meshwork.swarm.schedule: minutely
