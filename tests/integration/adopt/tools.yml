# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
version: "3.9"
services:
  shell:
    image: meshwork-lab:1
    networks: [shop_private, default]
  local:
    image: meshwork-lab:1
    networks: [host]
    environment: {PORT: 8099}
networks:
  shop_private: {external: true}
  host: {external: true}
