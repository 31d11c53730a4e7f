# yamllint disable-file
# What the plays did with commit 283a9eb7. `make record-plays` writes this file; never edit it.
# A play or a subject with the value `same` is as in the release before.
---
site-new: same
site-check: same
site-converged: same
site-exclusive: same
site-limit: same
site-new-port-on-lost-node: same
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
  node1 Engine networks unused: [REMOVE]
  node1 Engine networks web-cache: same
  node1 Engine nodes node1: same
  node1 Engine nodes node2: same
  node1 Engine secrets key-2: same
  node1 Engine services retired: [REMOVE]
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
  node1 Engine services retired: [REMOVE]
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
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "Labels": {"io.meshwork.swarm.deployed-image": "web:1@sha256:HEX"}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1", "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "Labels": {"io.meshwork.swarm.deployed-image": "web:1@sha256:HEX"}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1", "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "Labels": {"io.meshwork.swarm.deployed-image": "web:1@sha256:HEX"}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1", "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine secrets key-2: same
  node1 Engine services tick:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.deployed-image=web:2@sha256:HEX
  - Labels.io.meshwork.swarm.owned=true
  - Labels.meshwork.swarm.schedule=03:00
  - Mode.ReplicatedJob.MaxConcurrent=1
  - Mode.ReplicatedJob.TotalCompletions=0
  - Name=tick
  - TaskTemplate.ContainerSpec.Healthcheck.Test=["NONE"]
  - TaskTemplate.ContainerSpec.Image=web:2
  - TaskTemplate.RestartPolicy.Condition=none
  node1 Engine services web:
  - UPDATE
  - '- EndpointSpec.Ports.0.Protocol=tcp'
  - '- EndpointSpec.Ports.0.PublishMode=ingress'
  - '- EndpointSpec.Ports.0.PublishedPort=8080'
  - '- EndpointSpec.Ports.0.TargetPort=80'
  - 'Labels.io.meshwork.swarm.suspended-ports={"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}], "format_version": 1}'
  - Mode.Replicated.Replicas=1
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ForceUpdate=0
  - TaskTemplate.Networks.0.Target=<back>
  - TaskTemplate.Placement.Constraints=["node.id!=meshwork.swarm.ports"]
  - TaskTemplate.Runtime=container
  - UPDATE
  - '- Labels.io.meshwork.swarm.suspended-ports={"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}], "format_version": 1}'
  - '- TaskTemplate.Placement.Constraints=["node.id!=meshwork.swarm.ports"]'
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=80
  - UPDATE
  - EndpointSpec.Ports.1.Protocol=tcp
  - EndpointSpec.Ports.1.PublishMode=ingress
  - EndpointSpec.Ports.1.PublishedPort=9090
  - EndpointSpec.Ports.1.TargetPort=90
  - Labels.io.meshwork.swarm.deployed-image=web:2@sha256:HEX
  - TaskTemplate.ContainerSpec.Image=web:2
  - TaskTemplate.ContainerSpec.Secrets.0.SecretID=<key-2>
  - TaskTemplate.ContainerSpec.Secrets.0.SecretName=key-2
  - TaskTemplate.ForceUpdate=1
  - TaskTemplate.Networks.0.Target=back
  node1 facts: same
  node2 facts: same
  run: same
role-start-inside:
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  run: [exit code 0, node1 changed, node2 changed]
role-results:
  run: [exit code 0]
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
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9000 ip saddr 10.1.0.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 9000 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 9000 drop comment "meshwork.swarm: published"'
  node2 /var/log/units: &id001 [stop meshwork-swarm-firewall-rollback.service, stop meshwork-swarm-firewall-rollback.service]
  node2 Engine containers agent: same
  node2 Engine images: same
  node2 facts: same
  node2 rules: [nft != "lo" tcp 9000 10.1.0.0/24 accept "published", nft != "lo" tcp 9000 drop "published", nft != "lo" tcp 9000 drop "published"]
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
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9001 ip saddr 10.2.0.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 9001 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 9001 drop comment "meshwork.swarm: published"'
  node2 /var/log/units: *id001
  node2 Engine containers agent: same
  node2 Engine images: same
  node2 Engine networks legacy: [CREATE, CheckDuplicate=true, Driver=bridge, IPAM.Config.0.Subnet=172.30.9.0/24, Labels.io.meshwork.swarm.owned=true, Name=legacy, Scope=local, REMOVE]
  node2 Engine networks second: same
  node2 facts: same
  node2 rules: [nft != "lo" tcp 9001 10.2.0.0/24 accept "published", nft != "lo" tcp 9001 drop "published", nft != "lo" tcp 9001 drop "published"]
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
doctor-faults: same
verify-faults: same
maintenance-in-turn: same
maintenance-at-once: same
