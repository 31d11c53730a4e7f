# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Two standalone containers on a bridge network of the first host. Only this host answers on port 8000.
models_first: "{{ inventory_hostname == groups['swarm'] | first }}"
models_networks:
  - name: pets
    driver: bridge
models_containers:
  - name: pets_db
    image: "{{ lookup('ansible.builtin.env', 'DB_IMAGE', default='consul:1.15') }}"
    hostname: db
    networks: [{name: pets, aliases: [db]}]
  - name: pets_web
    image: "{{ lookup('ansible.builtin.env', 'WEB_IMAGE', default='chrch/docker-pets:1.0') }}"
    env: {DB: db}
    networks: [pets]
    publish: ["8000:{{ lookup('ansible.builtin.env', 'WEB_PORT', default='5000') }}"]

# In an inventory, write both lists in the variables of the host.
swarm_host_local_networks: "{{ models_networks if models_first else [] }}"
swarm_containers: "{{ models_containers if models_first else [] }}"
