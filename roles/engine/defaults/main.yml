# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
engine_source: auto
engine_packages: []
engine_version: ""
engine_repository_url: ""
engine_repository_key: ""
engine_repository_key_checksum: ""
engine_repository_release: ""
engine_repository_channel: stable
engine_python: auto
engine_python_packages: []
engine_python_requirements: ["docker>=5.0,<8", "pyroute2>=0.6,<0.10"]
engine_venv: /opt/meshwork-swarm
engine_system_python: /usr/bin/python3
engine_pip_arguments: ""
engine_daemon: {}
engine_registry_cas: {}
engine_users: []
engine_wait_for: [mounts, interfaces]
engine_swarm: true
engine_restart: drained
engine_allow_interruption: "{{ swarm_allow_interruption | default(false) }}"
engine_allow_incompatible: false
engine_allow_equal_ports: false
engine_rebalance: true
engine_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
