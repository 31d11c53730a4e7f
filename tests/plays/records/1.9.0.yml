# yamllint disable-file
# What the plays did with commit 5ba41238. `make record-plays` writes this file; never edit it.
# A play or a subject with the value `same` is as in the release before.
---
site-new: same
site-check: same
site-converged: same
site-exclusive: same
site-limit: same
site-new-port-on-lost-node:
  run: [exit code 4, node1 failed, node3 unreachable]
tag-attachments: same
tag-cluster: same
tag-containers: same
tag-engine: same
tag-firewall: same
tag-floating: same
tag-host: same
tag-images: same
tag-ingress: same
tag-ingress-in-use: same
tag-networks: same
tag-nodes: same
tag-preflight: same
tag-services-converged: same
tag-services: same
tag-stacks: same
tag-volume_backups: same
tag-volumes: same
stack: same
service: same
service-without-swarm: same
service-dead-port: same
restart: same
scale: same
rollback: same
validate: same
preflight: same
rotate: same
rebalance: same
reset: same
adopt: same
reboot: same
roles-new: same
roles-converged: same
roles-when: same
roles-exclusive:
  node1 /etc/docker/daemon.json: same
  node1 /etc/meshwork-swarm/firewall/rules.v4: same
  node1 /etc/meshwork-swarm/firewall/rules.v6: same
  node1 /etc/meshwork-swarm/jobs/tick.json: same
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: same
  node1 /etc/systemd/system/meshwork-job-tick.service: same
  node1 /etc/systemd/system/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/meshwork-jobs.service: same
  node1 /etc/systemd/system/meshwork-jobs.timer: same
  node1 /etc/systemd/system/meshwork-run-tick.service: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: same
  node1 /proc/sys/net/netfilter/nf_conntrack_max: same
  node1 /var/log/units: same
  node1 Engine configs meshwork.swarm.release.HEX.1: same
  node1 Engine configs meshwork.swarm.release.HEX.2: same
  node1 Engine containers agent: same
  node1 Engine images: same
  node1 Engine networks web-cache: same
  node1 Engine nodes node1: same
  node1 Engine nodes node2: same
  node1 Engine secrets key-2: same
  node1 Engine services shop_api: same
  node1 Engine services tick: same
  node1 Engine services web: same
  node1 Engine swarm: same
  node1 Engine volumes cache: same
  node1 facts: same
  node1 rules: same
  node2 /etc/docker/daemon.json: same
  node2 /etc/meshwork-swarm/firewall/rules.nft: same
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: same
  node2 /proc/sys/net/netfilter/nf_conntrack_max: same
  node2 /var/log/units: same
  node2 Engine containers agent: same
  node2 Engine images: same
  node2 Engine volumes cache: same
  node2 facts: same
  node2 rules: same
  run: same
roles-limit: same
role-exclusive:
  node1 /etc/meshwork-swarm/jobs/tick.json: same
  node1 /etc/systemd/system/meshwork-job-tick.service: same
  node1 /etc/systemd/system/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/meshwork-jobs.service: same
  node1 /etc/systemd/system/meshwork-jobs.timer: same
  node1 /etc/systemd/system/meshwork-run-tick.service: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: same
  node1 /var/log/units: same
  node1 Engine configs meshwork.swarm.release.HEX.1: same
  node1 Engine configs meshwork.swarm.release.HEX.2: same
  node1 Engine secrets key-2: same
  node1 Engine services tick: same
  node1 Engine services web: same
  node1 facts: same
  node2 facts: same
  run: same
role-beside-task-files:
  node1 /etc/meshwork-swarm/jobs/tick.json: same
  node1 /etc/systemd/system/meshwork-job-tick.service: same
  node1 /etc/systemd/system/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/meshwork-jobs.service: same
  node1 /etc/systemd/system/meshwork-jobs.timer: same
  node1 /etc/systemd/system/meshwork-run-tick.service: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: same
  node1 /var/log/units: same
  node1 Engine secrets key-2: same
  node1 facts: same
  node2 facts: same
  run: same
role-start-inside:
  run: [exit code 2, node1 failed, node2 failed]
role-results:
  run: [exit code 2, node1 failed, node2 failed]
role-serial: same
entry-points-changed:
  node1 /etc/meshwork-swarm/firewall/rules.v4: same
  node1 /etc/meshwork-swarm/firewall/rules.v6: same
  node1 /etc/meshwork-swarm/jobs/tick.json: same
  node1 /etc/systemd/system/meshwork-job-tick.service: same
  node1 /etc/systemd/system/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/meshwork-jobs.service: same
  node1 /etc/systemd/system/meshwork-jobs.timer: same
  node1 /etc/systemd/system/meshwork-run-tick.service: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: same
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: same
  node1 /var/log/units: same
  node1 Engine configs meshwork.swarm.release.HEX.1: same
  node1 Engine configs meshwork.swarm.release.HEX.2: same
  node1 Engine containers agent: same
  node1 Engine images: same
  node1 Engine networks web-cache: same
  node1 Engine secrets key-2: same
  node1 Engine services tick: same
  node1 Engine services web: same
  node1 facts: same
  node1 rules: same
  node2 Engine containers agent: same
  node2 Engine images: same
  node2 facts: same
  run: same
entry-points-converged: same
entry-points-check: same
entry-points-limit: same
entry-points-new: same
entry-points-by-host:
  node1 /etc/meshwork-swarm/firewall/rules.v4: same
  node1 /etc/meshwork-swarm/firewall/rules.v6: same
  node1 /var/log/units: same
  node1 Engine configs meshwork.swarm.release.HEX.1: same
  node1 Engine configs meshwork.swarm.release.HEX.2: same
  node1 Engine containers agent: same
  node1 Engine images: same
  node1 Engine networks back: same
  node1 Engine networks first: same
  node1 Engine networks legacy: same
  node1 Engine networks unused: same
  node1 Engine services shop_api: same
  node1 Engine services web: same
  node1 facts: same
  node1 rules: same
  node2 Engine containers agent: same
  node2 Engine images: same
  node2 Engine networks legacy: same
  node2 Engine networks second: same
  node2 facts: same
  run: same
modules-new: same
modules-converged: same
modules-exclusive: same
modules-check: same
modules-serial: same
manual-readme: same
manual-roles: same
manual-maintenance: same
manual-import: same
molecule-default: same
molecule-teams: same
molecule-encrypted: same
molecule-data-path: same
molecule-ha: same
workload-site: same
backup_volume: same
list_snapshots: same
drill: same
restore_volume: same
undo_restore: same
restore_volume-dump: same
move_volume: same
backup-and-restore: same
status: same
doctor: same
verify: same
faults: same
doctor-faults:
  report doctor.json: &id001
  - 'finding: format_version=1, id=F01, host=node2, subject=4789/udp, outside_docker=false, commands.0.hosts=["node2"], commands.0.line=nft delete rule inet other in handle 2'
  - 'finding: format_version=1, id=F28, host=node1, subject=net.ipv4.ip_forward, repair.commands.0=["sysctl", "-w", "net.ipv4.ip_forward=1"], repair.undo.0=["sysctl", "-w", "net.ipv4.ip_forward=0"], outside_docker=false, commands.0.hosts=["node1"], commands.0.line=sysctl -w net.ipv4.ip_forward=1'
  report doctor.prom: same
  run: same
verify-faults:
  report doctor.json: *id001
  report doctor.prom: same
  report verify.json: same
  run: same
maintenance-in-turn: same
maintenance-at-once: same
