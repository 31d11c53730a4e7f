# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# What version 1.5.0 (0ec0ab07) stores beside stored/1.4.0-beta1.yml. Its code wrote this on simulated hosts; the IDs are placeholders.
# Never edit this file.
# yamllint disable rule:line-length
---
release:
  Labels:
    io.meshwork.swarm.unproved: shop_web
  Name: meshwork.swarm.release.687307ed0c66004f.1
  Data: '{"before": {"check shop_web:80/": true}, "format_version": 1, "previous": {"EndpointSpec": {"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "Labels": {"com.docker.stack.image": "web:1", "com.docker.stack.namespace": "shop", "meshwork.swarm.check": "{\"port\": 80}"}, "Mode": {"Replicated": {"Replicas": 1}}, "Name": "shop_web", "TaskTemplate": {"ContainerSpec": {"Image": "web:1", "Isolation": "default", "Labels": {"com.docker.stack.namespace": "shop"}, "Privileges": {}}, "ForceUpdate": 0, "Networks": [{"Aliases": ["web"], "Target": "NETWORK_ID"}], "Placement": {}, "Runtime": "container"}}, "service_id": "SERVICE_ID"}'
restore: '{"format_version": 1, "time": 1798590000.5, "volumes": {"other": true}}'
interrupted_restore:
  journals:
    db.switch.json: '{"format_version": 1, "is_complete": true, "is_followed": false, "saved": ["db"], "sources": ["db"], "stamp": "20261231T020956Z", "switch": {"cause": {"backup": "db", "host": "node2", "purpose": "restore", "replaced": "", "snapshot": "aaaaaaaa", "was_running": true}, "is_partial": false, "is_shared": false, "layer": {"command_digest": "", "kind": "", "service_id": "", "time": 0}, "moves": false, "name": "db", "pins": true, "service": "db", "source": {"host": "node2", "id": "NODE_ID", "is_ready": true}, "sources": ["db"], "stops": true, "target": {"host": "node2", "id": "NODE_ID", "is_ready": true}}, "time": 1798682996.9071457}'
    db/switch.json: '{"format_version": 1, "is_complete": false, "is_followed": true, "saved": [], "sources": [], "stamp": "", "switch": {"cause": {"backup": "db", "host": "node2", "purpose": "restore", "replaced": "", "snapshot": "aaaaaaaa", "was_running": true}, "is_partial": false, "is_shared": false, "layer": {"command_digest": "", "kind": "", "service_id": "", "time": 0}, "moves": false, "name": "db", "pins": true, "service": "db", "source": {"host": "node2", "id": "NODE_ID", "is_ready": true}, "sources": ["db"], "stops": true, "target": {"host": "node2", "id": "NODE_ID", "is_ready": true}}, "time": 1798682996.65803}'
  labels:
    io.meshwork.swarm.stopped: '{"cause": {"backup": "db", "host": "node2", "purpose": "restore", "replaced": "", "snapshot": "aaaaaaaa", "was_running": true}, "format_version": 1, "replicas": 1}'
guard:
  unit: |
    # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
    [Unit]
    Description=Guard of the encryption and the firewall rules of Docker Swarm (meshwork.swarm)
    After=meshwork-swarm-firewall.service meshwork-swarm-nftables.service firewalld.service
    StartLimitIntervalSec=0

    [Service]
    Type=notify
    WorkingDirectory=/usr/local/lib/meshwork-swarm
    ExecStart="/usr/bin/python3" -BES -m meshwork_guard._firewall.apply_guard
    SyslogIdentifier=meshwork-swarm-guard
    RuntimeDirectory=meshwork-swarm-guard
    Restart=always
    RestartSec=2
    KillMode=mixed
    TimeoutStopSec=20
    Nice=-15
    OOMScoreAdjust=-500

    [Install]
    WantedBy=multi-user.target
  folder: /usr/local/lib/meshwork-swarm/meshwork_guard
  program:
    - _core/commands.py
    - _core/errors.py
    - _core/formats.py
    - _core/item.py
    - _core/lock_holder.py
    - _core/plan.py
    - _core/private.py
    - _core/renames.py
    - _core/table.py
    - _core/wording.py
    - _engine/client.py
    - _engine/plain.py
    - _firewall/backends/apply_firewalld.py
    - _firewall/apply_guard.py
    - _firewall/guard_service/apply_guard_encryption.py
    - _firewall/backends/apply_iptables.py
    - _firewall/backends/apply_iptables_boot.py
    - _firewall/backends/apply_nftables_boot.py
    - _firewall/encryption/docker_encryption.py
    - _firewall/backends/firewalld_direct.py
    - _firewall/backends/firewalld_policy.py
    - _firewall/rules/guard.py
    - _firewall/backends/iptables_chain.py
    - _firewall/rules/model.py
    - _firewall/backends/nftables_parse.py
    - _firewall/backends/nftables_table.py
    - _firewall/rules/plan.py
    - _firewall/guard_service/read_lost_rules.py
    - _firewall/guard_service/read_overlays.py
    - _kernel/namespaces.py
    - _kernel/netfilter.py
    - _kernel/netlink.py
    - _membership/ports.py
    - _system/host.py
