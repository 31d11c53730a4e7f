# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Without the network plugin and the second network card, which the hosts lack.
swarm_address: eth0
swarm_settings: {data_path_port: 7789}
swarm_local_networks:
  - {name: lan-config, config_only: true, subnet: 10.97.1.0/24, gateway: 10.97.1.1, ip_range: '{{ lan_range }}', driver_opts: {parent: eth0.10}}
swarm_networks:
  - {name: lan, driver: macvlan, config_from: lan-config}
  - {name: apps, subnet: 10.77.0.0/24}
swarm_services:
  - {name: web, image: 'meshwork-lab:1', mode: global, networks: [apps], publish: ['8080:8080']}
  - {name: sensor, image: 'meshwork-lab:1', mode: global, endpoint_mode: dnsrr, networks: [lan]}
lan_range: '10.97.1.{{ 64 if inventory_hostname == ''node1'' else 96 }}/27'
