# yamllint disable-file
# What the plays did with commit 44b82f7f. `make plays RECORD=1` writes this file; never edit it.
---
site-new:
  node1 /etc/docker/daemon.json: &id001 [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '},', '"max-concurrent-downloads": 4', '}']
  node1 /etc/meshwork-swarm/firewall/peers.v4: &id056 [mode=644, 'create meshwork-swarm-4 hash:ip family inet', add meshwork-swarm-4 10.97.0.11, add meshwork-swarm-4 10.97.0.12]
  node1 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - :MESHWORK-OUTPUT - [0:0]
  - '-A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - :MESHWORK-OUTPUT - [0:0]
  - '-A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: &id002
  - mode=644
  - net.bridge.bridge-nf-call-iptables = 1
  - net.ipv4.neigh.default.gc_thresh1 = 8192
  - net.ipv4.neigh.default.gc_thresh2 = 49152
  - net.ipv4.neigh.default.gc_thresh3 = 65536
  - net.netfilter.nf_conntrack_max = 131072
  node1 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node1 /etc/systemd/system/meshwork-swarm-containers.service: &id003
  - mode=644
  - '[Unit]'
  - Description=Start containers that Docker could not start at boot
  - After=docker.service
  - PartOf=docker.service
  - StartLimitIntervalSec=1d
  - StartLimitBurst=720
  - '[Service]'
  - ExecStart=/bin/bash -o pipefail -c 'try() { for i in {1..40}; do said=$$(docker "$$@" 2>&1) && return; [[ $$said = *"matching network mode"* ]] || break; done; echo "$$said" >&2; false; }; names=$$(docker ps --all --quiet --filter label=io.meshwork.swarm.owned --filter status=exited | xargs -r docker inspect --format "{{if .State.Error}}{{.HostConfig.RestartPolicy.Name}} {{.Name}}{{end}}" | sed -nE "s,^(always|unless-stopped) /,,p") || exit; failed=0; for name in $$names; do try start $$name && try restart $$name || failed=1; done; exit $$failed'
  - Restart=on-failure
  - RestartSec=10
  - '[Install]'
  - WantedBy=docker.service
  node1 /etc/systemd/system/meshwork-swarm-firewall.service:
  - mode=644
  - '[Unit]'
  - Description=Firewall rules for Docker Swarm (meshwork.swarm)
  - DefaultDependencies=no
  - Wants=network-pre.target meshwork-swarm-peers.service
  - After=local-fs.target systemd-modules-load.service meshwork-swarm-peers.service
  - After=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service
  - PartOf=netfilter-persistent.service iptables.service ip6tables.service
  - ReloadPropagatedFrom=netfilter-persistent.service iptables.service ip6tables.service
  - Before=network-pre.target docker.service shutdown.target
  - Before=firewall.service
  - Conflicts=shutdown.target
  - '[Service]'
  - Type=oneshot
  - RemainAfterExit=yes
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecStart=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecStart=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || ip6tables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecReload=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || ip6tables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - '[Install]'
  - WantedBy=multi-user.target
  node1 /etc/systemd/system/meshwork-swarm-guard.service: &id004
  - mode=644
  - '[Unit]'
  - Description=Guard of the encryption and the firewall rules of Docker Swarm (meshwork.swarm)
  - After=meshwork-swarm-firewall.service meshwork-swarm-nftables.service firewalld.service firewall.service
  - StartLimitIntervalSec=0
  - '[Service]'
  - Type=notify
  - WorkingDirectory=/usr/local/lib/meshwork-swarm
  - ExecStart="/usr/bin/python3" -BES -m meshwork_guard._firewall.apply_guard
  - SyslogIdentifier=meshwork-swarm-guard
  - RuntimeDirectory=meshwork-swarm-guard
  - Restart=always
  - RestartSec=2
  - KillMode=mixed
  - TimeoutStopSec=20
  - Nice=-15
  - OOMScoreAdjust=-500
  - '[Install]'
  - WantedBy=multi-user.target
  node1 /etc/systemd/system/meshwork-swarm-peers.service: &id057
  - mode=644
  - '[Unit]'
  - Description=Peers for firewall rules for Docker Swarm (meshwork.swarm)
  - DefaultDependencies=no
  - After=local-fs.target systemd-modules-load.service
  - Before=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service
  - '[Service]'
  - Type=oneshot
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 65536', '131072']
  node1 /usr/local/lib/meshwork-swarm: [Python files]
  node1 /var/lib/meshwork-swarm/daemon-keys.json: &id005 [mode=600, '{"format_version": 1, "keys": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}, "max-concurrent-downloads": "HEX"}, "previous": {}}']
  node1 /var/log/units: &id097
  - restart docker.service
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-firewall.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-swarm-containers.service
  node1 Engine configs meshwork.swarm.release.HEX.1: &id058
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": null, "is_closed": false, "is_created": true, "patch": {}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.1
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {}, "stack": "", "time": "", "unverified": {"web": {"before": {}, "earlier": null, "fingerprints": ["HEX"], "service_id": "", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs page: &id059 [CREATE, Data=hello, Labels.io.meshwork.swarm.name=page, Labels.io.meshwork.swarm.owned=true, Name=page]
  node1 Engine containers agent: &id006
  - CREATE
  - HostConfig.NetworkMode=bridge
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=agent:1
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=agent
  - START
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=1]
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks back: &id061 [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.20.2.0/24, Labels.io.meshwork.swarm.owned=true, Name=back, Options.encrypted=, Scope=swarm]
  node1 Engine networks front: [CREATE, Attachable=true, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.20.1.0/24, Labels.io.meshwork.swarm.owned=true, Name=front, Scope=swarm]
  node1 Engine networks ingress: &id023 [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.20.0.0/24, Ingress=true, Labels.io.meshwork.swarm.owned=true, Name=ingress]
  node1 Engine networks shop_default:
  - CREATE
  - Attachable=false
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.255.255.0/24
  - Internal=false
  - Labels.com.docker.stack.namespace=shop
  - Name=shop_default
  - Scope=swarm
  node1 Engine networks unused: &id062 [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.20.3.0/24, Labels.io.meshwork.swarm.owned=true, Name=unused, Scope=swarm]
  node1 Engine nodes node1:
  - UPDATE
  - Availability=active
  - Labels.io.meshwork.swarm.set-up=true
  - Role=manager
  - UPDATE
  - '- Labels.io.meshwork.swarm.set-up=true'
  - UPDATE
  - 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - Labels.zone=a
  node1 Engine nodes node2: [UPDATE, Availability=active, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=a, Role=worker]
  node1 Engine secrets key: &id063 [CREATE, Data=first-password, Labels.io.meshwork.swarm.digest=SALTED, Labels.io.meshwork.swarm.name=key, Labels.io.meshwork.swarm.owned=true, Name=key]
  node1 Engine services retired:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Name=retired
  - TaskTemplate.ContainerSpec.Image=retired:1@sha256:HEX
  node1 Engine services shop_api:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.com.docker.stack.image=api:1
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.defined-by=stack
  - Name=shop_api
  - TaskTemplate.ContainerSpec.Env=["MODE=production"]
  - TaskTemplate.ContainerSpec.Image=api:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Labels.com.docker.stack.namespace=shop
  - TaskTemplate.Networks.0.Aliases=["api"]
  - TaskTemplate.Networks.0.Target=shop_default
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=80
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Name=web
  - TaskTemplate.ContainerSpec.Configs.0.ConfigID=<page>
  - TaskTemplate.ContainerSpec.Configs.0.ConfigName=page
  - TaskTemplate.ContainerSpec.Configs.0.File.GID=0
  - TaskTemplate.ContainerSpec.Configs.0.File.Mode=292
  - TaskTemplate.ContainerSpec.Configs.0.File.Name=/page
  - TaskTemplate.ContainerSpec.Configs.0.File.UID=0
  - TaskTemplate.ContainerSpec.Image=web:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Secrets.0.File.GID=0
  - TaskTemplate.ContainerSpec.Secrets.0.File.Mode=292
  - TaskTemplate.ContainerSpec.Secrets.0.File.Name=key
  - TaskTemplate.ContainerSpec.Secrets.0.File.UID=0
  - TaskTemplate.ContainerSpec.Secrets.0.SecretID=<key>
  - TaskTemplate.ContainerSpec.Secrets.0.SecretName=key
  - TaskTemplate.Networks.0.Target=back
  node1 Engine swarm: &id024 [INIT, AdvertiseAddr=10.97.0.11, Availability=active, 'ListenAddr=0.0.0.0:2377', Spec.Name=default, Spec.Orchestration.TaskHistoryRetentionLimit=3, SubnetSize=24]
  node1 Engine volumes data: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=data]
  node1 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP
  - iptables -A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src "encryption" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src "data-path-ipsec" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT
  - iptables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src "encryption" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src "data-path-ipsec" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT
  - ip6tables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  node2 /etc/docker/daemon.json: *id001
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - mode=644
  - add table inet meshwork_swarm
  - delete table inet meshwork_swarm
  - add table inet meshwork_swarm
  - add set inet meshwork_swarm peers4 { type ipv4_addr; }
  - add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12 }
  - add set inet meshwork_swarm peers6 { type ipv6_addr; }
  - add chain inet meshwork_swarm input { type filter hook input priority -10; policy accept; }
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 meta l4proto esp accept comment "meshwork.swarm: encryption"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 meta secpath exists udp dport 4789 accept comment "meshwork.swarm: data-path-ipsec"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 meta l4proto esp accept comment "meshwork.swarm: encryption"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 meta secpath exists udp dport 4789 accept comment "meshwork.swarm: data-path-ipsec"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 4789 accept comment "meshwork.swarm: data-path"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - add chain inet meshwork_swarm published { type filter hook prerouting priority -150; policy accept; }
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip saddr 192.0.2.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"'
  - add chain inet meshwork_swarm output { type filter hook output priority 0; policy accept; }
  - 'add rule inet meshwork_swarm output meta nfproto ipv4 udp dport 4789 meta skuid != 4294967295 drop comment "meshwork.swarm: programs"'
  - 'add rule inet meshwork_swarm output meta nfproto ipv6 udp dport 4789 meta skuid != 4294967295 drop comment "meshwork.swarm: programs"'
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id002
  node2 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node2 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node2 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node2 /etc/systemd/system/meshwork-swarm-nftables.service: &id065
  - mode=644
  - '[Unit]'
  - Description=Firewall rules for Docker Swarm (meshwork.swarm)
  - DefaultDependencies=no
  - Wants=network-pre.target
  - After=local-fs.target systemd-modules-load.service nftables.service
  - PartOf=nftables.service
  - ReloadPropagatedFrom=nftables.service
  - Before=network-pre.target docker.service shutdown.target
  - Conflicts=shutdown.target
  - '[Service]'
  - Type=oneshot
  - RemainAfterExit=yes
  - ExecStart=nft -f /etc/meshwork-swarm/firewall/rules.nft
  - ExecReload=nft -f /etc/meshwork-swarm/firewall/rules.nft
  - '[Install]'
  - WantedBy=multi-user.target nftables.service
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-nftables.service: [link to /etc/systemd/system/meshwork-swarm-nftables.service]
  node2 /etc/systemd/system/nftables.service.wants/meshwork-swarm-nftables.service: [link to /etc/systemd/system/meshwork-swarm-nftables.service]
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 65536', '131072']
  node2 /usr/local/lib/meshwork-swarm: [Python files]
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id005
  node2 /var/log/units:
  - restart docker.service
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-nftables.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-swarm-containers.service
  node2 Engine containers agent: *id006
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=1]
  node2 Engine swarm: &id025 [JOIN, AdvertiseAddr=10.97.0.12, Availability=active, JoinToken=TOKEN, 'ListenAddr=0.0.0.0:2377', 'RemoteAddrs=["10.97.0.11:2377"]']
  node2 Engine volumes data: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=data]
  node2 rules:
  - nft set peers4
  - nft 10.97.0.11 10.97.0.12
  - nft set peers6
  - nft chain input
  - nft "lo" tcp 2377 7946 accept "this host"
  - nft "lo" udp 4789 7946 accept "this host"
  - nft @peers4 tcp 7946 accept "gossip-tcp"
  - nft @peers4 udp 7946 accept "gossip-udp"
  - nft @peers4 esp accept "encryption"
  - nft @peers4 udp 4789 accept "data-path-ipsec"
  - nft @peers4 udp 4789 accept "data-path"
  - nft tcp 2377 7946 reject "other hosts"
  - nft udp 4789 7946 reject "other hosts"
  - nft "lo" tcp 2377 7946 accept "this host"
  - nft "lo" udp 4789 7946 accept "this host"
  - nft @peers6 tcp 7946 accept "gossip-tcp"
  - nft @peers6 udp 7946 accept "gossip-udp"
  - nft @peers6 esp accept "encryption"
  - nft @peers6 udp 4789 accept "data-path-ipsec"
  - nft @peers6 udp 4789 accept "data-path"
  - nft tcp 2377 7946 reject "other hosts"
  - nft udp 4789 7946 reject "other hosts"
  - nft chain published
  - nft != "lo" tcp 8080 192.0.2.0/24 accept "published"
  - nft != "lo" tcp 8080 drop "published"
  - nft != "lo" tcp 8080 drop "published"
  - nft chain output
  - nft udp 4789 != 4294967295 drop "programs"
  - nft udp 4789 != 4294967295 drop "programs"
  run: [exit code 0, node1 changed, node2 changed]
site-check:
  run: [exit code 0]
site-converged:
  run: [exit code 0]
site-exclusive:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/rules.v4: &id036
  - '-A MESHWORK-PUBLISHED -s 10.1.0.0/24 -p tcp -m tcp --dport 9000 -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  node1 /etc/meshwork-swarm/firewall/rules.v6: &id037
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  node1 /etc/meshwork-swarm/jobs/tick.json: &id009 [mode=600, '{"format_version": 1, "healthchecks_url": "", "name": "tick", "ntfy_url": "", "schedule": "03:00"}']
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: &id010
  - mode=644
  - '[Unit]'
  - Description=Job tick of the swarm
  - After=network-online.target docker.service
  - StartLimitIntervalSec=0
  - '[Service]'
  - Type=oneshot
  - User=root
  - ExecStart="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/jobs/job.py due tick
  node1 /etc/systemd/system/meshwork-job-tick.timer: &id011 [mode=644, '[Unit]', Description=Job tick of the swarm, '[Timer]', 'OnCalendar=03:00', OnBootSec=60, AccuracySec=1s, '[Install]', WantedBy=timers.target]
  node1 /etc/systemd/system/meshwork-jobs.service: &id012
  - mode=644
  - '[Unit]'
  - Description=Watcher of the jobs of the swarm
  - After=network-online.target docker.service
  - StartLimitIntervalSec=0
  - '[Service]'
  - Type=oneshot
  - User=root
  - ExecStart="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/jobs/job.py watch
  - ExecCondition=systemctl --quiet is-active docker.service snap.docker.dockerd.service
  - TimeoutStartSec=300
  - SyslogLevel=warning
  - LogLevelMax=notice
  node1 /etc/systemd/system/meshwork-jobs.timer: &id013
  - mode=644
  - '[Unit]'
  - Description=Watcher of the jobs of the swarm
  - '[Timer]'
  - OnActiveSec=60
  - OnUnitInactiveSec=60
  - AccuracySec=1s
  - '[Install]'
  - WantedBy=timers.target
  node1 /etc/systemd/system/meshwork-run-tick.service: &id014
  - mode=644
  - '[Unit]'
  - Description=Job tick of the swarm
  - After=network-online.target docker.service
  - StartLimitIntervalSec=0
  - '[Service]'
  - Type=oneshot
  - User=root
  - ExecStart="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/jobs/job.py now tick
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: &id007
  - '- {"format_version": 1, "keys": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}, "max-concurrent-downloads": "HEX"}, "previous": {}}'
  - '{"format_version": 1, "keys": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}}, "previous": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}, "max-concurrent-downloads": "HEX"}}'
  node1 /var/log/units: &id015
  - stop meshwork-swarm-firewall-rollback.service
  - reload docker.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-job-tick.timer
  - enable meshwork-jobs.timer
  - restart meshwork-job-tick.timer
  - restart meshwork-jobs.timer
  node1 Engine configs meshwork.swarm.release.HEX.1: &id038
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2: &id039
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.2
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine containers agent: &id008
  - STOP
  - RENAME
  - query.name=agent.replaced-HEX
  - CREATE
  - HostConfig.Binds=["HEX:/cache"]
  - HostConfig.LogConfig.Config.max-file=3
  - HostConfig.LogConfig.Type=json-file
  - HostConfig.NetworkMode=bridge
  - HostConfig.PortBindings.80/tcp.0.HostIp=
  - HostConfig.PortBindings.80/tcp.0.HostPort=9000
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=agent:2
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=agent
  - START
  - REMOVE
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks unused: [REMOVE]
  node1 Engine networks web-cache: &id016 [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.20.4.0/24, Labels.io.meshwork.swarm.owned=true, Name=web-cache, Scope=swarm]
  node1 Engine nodes node1: [UPDATE, Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, Labels.zone=b]
  node1 Engine secrets key-2: &id017 [CREATE, Data=second-password, Labels.io.meshwork.swarm.digest=SALTED, Labels.io.meshwork.swarm.name=key, Labels.io.meshwork.swarm.owned=true, Name=key-2]
  node1 Engine services retired: [REMOVE]
  node1 Engine services shop_api: &id018 [UPDATE, 'Labels.com.docker.stack.image=api:2', Mode.Replicated.Replicas=1, 'TaskTemplate.ContainerSpec.Image=api:2@sha256:HEX', TaskTemplate.ForceUpdate=0]
  node1 Engine services tick: &id019
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.owned=true
  - Labels.meshwork.swarm.schedule=03:00
  - Mode.ReplicatedJob.MaxConcurrent=1
  - Mode.ReplicatedJob.TotalCompletions=0
  - Name=tick
  - TaskTemplate.ContainerSpec.Healthcheck.Test=["NONE"]
  - TaskTemplate.ContainerSpec.Image=web:2@sha256:HEX
  - TaskTemplate.RestartPolicy.Condition=none
  node1 Engine services web: &id030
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
  - '- TaskTemplate.ContainerSpec.Isolation=default'
  - '- TaskTemplate.Runtime=container'
  - EndpointSpec.Ports.1.Protocol=tcp
  - EndpointSpec.Ports.1.PublishMode=ingress
  - EndpointSpec.Ports.1.PublishedPort=9090
  - EndpointSpec.Ports.1.TargetPort=90
  - TaskTemplate.ContainerSpec.Image=web:2@sha256:HEX
  - TaskTemplate.ContainerSpec.Secrets.0.SecretID=<key-2>
  - TaskTemplate.ContainerSpec.Secrets.0.SecretName=key-2
  - TaskTemplate.ForceUpdate=1
  - TaskTemplate.Networks.0.Target=back
  node1 Engine swarm: &id020
  - UPDATE
  - CAConfig.NodeCertExpiry=7776000000000000
  - Dispatcher.HeartbeatPeriod=5000000000
  - EncryptionConfig.AutoLockManagers=false
  - Name=default
  - Orchestration.TaskHistoryRetentionLimit=2
  - Raft.ElectionTick=10
  - Raft.HeartbeatTick=1
  - Raft.KeepOldSnapshots=0
  - Raft.LogEntriesForSlowFollowers=500
  - Raft.SnapshotInterval=10000
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 rules: &id040
  - iptables -A MESHWORK-PUBLISHED -s 10.1.0.0/24 -p tcp -m tcp --dport 9000 "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 "published, other clients" -j DROP
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 -m set --match-set meshwork-swarm-4 src "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 -m set --match-set meshwork-swarm-6 src "published" -j RETURN
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9090 "published, other clients" -j DROP
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft: &id041
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9000 ip saddr 10.1.0.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 9000 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9090 ip saddr @peers4 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 9090 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 9000 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9090 ip6 saddr @peers6 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 9090 drop comment "meshwork.swarm: published"'
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node2 /var/log/units: &id021 [stop meshwork-swarm-firewall-rollback.service, reload docker.service, stop meshwork-swarm-firewall-rollback.service]
  node2 Engine containers agent: *id008
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 rules: &id043
  - nft != "lo" tcp 9000 10.1.0.0/24 accept "published"
  - nft != "lo" tcp 9000 drop "published"
  - nft != "lo" tcp 9090 @peers4 accept "published"
  - nft != "lo" tcp 9090 drop "published"
  - nft != "lo" tcp 9000 drop "published"
  - nft != "lo" tcp 9090 @peers6 accept "published"
  - nft != "lo" tcp 9090 drop "published"
  run: [exit code 0, node1 changed, node2 changed]
site-limit:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/peers.v4: [add meshwork-swarm-4 10.97.0.13]
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node1 /var/log/units: *id015
  node1 Engine configs meshwork.swarm.release.HEX.1: &id033
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2: &id034
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.2
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine containers agent: &id022
  - STOP
  - RENAME
  - query.name=agent.replaced-HEX
  - CREATE
  - HostConfig.Binds=["HEX:/cache"]
  - HostConfig.LogConfig.Config.max-file=3
  - HostConfig.LogConfig.Type=json-file
  - HostConfig.NetworkMode=bridge
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=agent:2
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=agent
  - START
  - REMOVE
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks web-cache: *id016
  node1 Engine nodes node1: [UPDATE, Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, Labels.zone=b]
  node1 Engine secrets key-2: *id017
  node1 Engine services shop_api: *id018
  node1 Engine services tick: *id019
  node1 Engine services web: &id028
  - UPDATE
  - Mode.Replicated.Replicas=1
  - TaskTemplate.ContainerSpec.Image=web:2@sha256:HEX
  - TaskTemplate.ContainerSpec.Secrets.0.SecretID=<key-2>
  - TaskTemplate.ContainerSpec.Secrets.0.SecretName=key-2
  - TaskTemplate.ForceUpdate=0
  node1 Engine swarm: *id020
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 rules: [ipset add meshwork-swarm-4 10.97.0.13]
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft: &id044 ['- add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12 }', 'add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12, 10.97.0.13 }']
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node2 /var/log/units: *id021
  node2 Engine containers agent: *id022
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 rules: ['- nft 10.97.0.11 10.97.0.12', nft 10.97.0.11 10.97.0.12 10.97.0.13]
  run: [exit code 0, node1 changed, node2 changed]
site-new-port-on-lost-node:
  run: [exit code 4, node1 failed, node3 unreachable]
tag-attachments:
  node1 Engine networks front: [CONNECT, Container=<agent>, 'EndpointConfig.Aliases=["node1-agent"]']
  node2 Engine networks front: [CONNECT, Container=<agent>, 'EndpointConfig.Aliases=["node2-agent"]']
  run: [exit code 0]
tag-cluster:
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks ingress: *id023
  node1 Engine nodes node1: &id027 [UPDATE, Availability=active, Labels.io.meshwork.swarm.set-up=true, Role=manager, UPDATE, '- Labels.io.meshwork.swarm.set-up=true']
  node1 Engine swarm: *id024
  node2 Engine swarm: *id025
  run: [exit code 0, node1 changed, node2 changed]
tag-containers:
  node1 /etc/meshwork-swarm/firewall/rules.v4: &id051
  - '-A MESHWORK-PUBLISHED -s 10.1.0.0/24 -p tcp -m tcp --dport 9000 -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  node1 /etc/meshwork-swarm/firewall/rules.v6: &id052 ['-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 -m comment --comment "meshwork.swarm: published, other clients" -j DROP']
  node1 /var/log/units: &id026 [stop meshwork-swarm-firewall-rollback.service, stop meshwork-swarm-firewall-rollback.service]
  node1 Engine containers agent: *id008
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 rules: &id053
  - iptables -A MESHWORK-PUBLISHED -s 10.1.0.0/24 -p tcp -m tcp --dport 9000 "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9000 "published, other clients" -j DROP
  node2 /etc/meshwork-swarm/firewall/rules.nft: &id054
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9000 ip saddr 10.1.0.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 9000 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 9000 drop comment "meshwork.swarm: published"'
  node2 /var/log/units: *id026
  node2 Engine containers agent: *id008
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 rules: &id055 [nft != "lo" tcp 9000 10.1.0.0/24 accept "published", nft != "lo" tcp 9000 drop "published", nft != "lo" tcp 9000 drop "published"]
  run: [exit code 0]
tag-engine:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: &id091
  - '- {"format_version": 1, "keys": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}, "max-concurrent-downloads": "HEX"}, "previous": {}}'
  - '{"format_version": 1, "keys": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}, "max-concurrent-downloads": "HEX"}, "previous": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}, "max-concurrent-downloads": "HEX"}}'
  node1 /var/log/units: [reload docker.service]
  run: [exit code 0, node1 changed]
tag-firewall:
  node1 /etc/meshwork-swarm/firewall/peers.v4: [add meshwork-swarm-4 10.97.0.13]
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - '- -A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  node1 /etc/meshwork-swarm/firewall/rules.v6: ['-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: published" -j RETURN']
  node1 /var/log/units: *id026
  node1 rules:
  - '- iptables -A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 "published" -j RETURN'
  - ipset add meshwork-swarm-4 10.97.0.13
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src "published" -j RETURN
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-6 src "published" -j RETURN
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - '- add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12 }'
  - add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12, 10.97.0.13 }
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip saddr @peers4 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip6 saddr @peers6 accept comment "meshwork.swarm: published"'
  node2 /var/log/units: *id026
  node2 rules:
  - '- nft 10.97.0.11 10.97.0.12'
  - nft 10.97.0.11 10.97.0.12 10.97.0.13
  - nft != "lo" tcp 8080 @peers4 accept "published"
  - nft != "lo" tcp 8080 @peers6 accept "published"
  run: [exit code 4, node1 changed, node2 changed, node3 unreachable]
tag-floating:
  run: [exit code 0, node1 changed]
tag-host:
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id002
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 65536', '131072']
  run: [exit code 0, node1 changed]
tag-images:
  node1 Engine images: [CREATE, query.fromImage=web, query.tag=2, CREATE, query.fromImage=api, query.tag=2]
  node2 Engine images: [CREATE, query.fromImage=web, query.tag=2, CREATE, query.fromImage=api, query.tag=2]
  run: [exit code 0, node1 changed, node2 changed]
tag-ingress:
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks ingress:
  - CREATE
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.20.0.0/24
  - Ingress=true
  - Labels.io.meshwork.swarm.owned=true
  - Name=ingress
  - Options.com.docker.network.driver.mtu=1450
  node1 Engine nodes node1: *id027
  node1 Engine swarm: *id024
  node2 Engine swarm: *id025
  run: [exit code 0, node1 changed, node2 changed]
tag-ingress-in-use:
  run: [exit code 2, node1 failed]
tag-networks:
  node1 Engine networks unused: [REMOVE]
  node1 Engine networks web-cache: *id016
  run: [exit code 0]
tag-nodes:
  node1 Engine nodes node1: [UPDATE, Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, Labels.zone=b]
  run: [exit code 4, node1 changed, node3 unreachable]
tag-preflight:
  run: [exit code 0]
tag-services-converged:
  run: [exit code 0]
tag-services:
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /var/log/units: &id032 [enable meshwork-job-tick.timer, enable meshwork-jobs.timer, restart meshwork-job-tick.timer, restart meshwork-jobs.timer]
  node1 Engine configs meshwork.swarm.release.HEX.1: &id049
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2: &id050
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine secrets key-2: *id017
  node1 Engine services retired: [REMOVE]
  node1 Engine services tick: *id019
  node1 Engine services web: *id028
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  run: [exit code 4, node1 changed, node2 changed, node3 unreachable]
tag-stacks:
  node1 Engine configs meshwork.swarm.release.HEX.1: [REMOVE]
  node1 Engine configs meshwork.swarm.release.HEX.2: &id029
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine services shop_api: *id018
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  run: [exit code 0]
tag-volume_backups:
  node1 /etc/meshwork-swarm/backups/data.json:
  - mode=600
  - '{"command": [], "database": "", "env": {"RESTIC_PASSWORD": "third-password"}, "external_database": false, "folders": [], "forget_without_origin": false, "format_version": 1, "healthchecks_url": "", "keep": {"daily": 7, "last": 3, "monthly": 6, "weekly": 4}, "name": "data", "ntfy_url": "", "pause": false, "repository": "/srv/backups", "restore_command": [], "restore_from": "", "restore_only": false, "saved_as": {}, "schedule": "daily", "service": "", "ssh_key": "", "ssh_known_hosts": "", "test_command": [], "test_healthchecks_url": "", "test_read_percent": 10, "test_schedule": "", "timeout": 3600, "volumes": ["data"]}'
  node1 /etc/systemd/system/meshwork-backup-data.service:
  - mode=644
  - '[Unit]'
  - Description=Backup data of swarm_backups
  - Wants=network-online.target
  - After=network-online.target remote-fs.target docker.service
  - '[Service]'
  - Type=oneshot
  - User=root
  - ExecStart="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/backup.py make data
  - ExecStopPost="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/backup.py finish data
  - TimeoutStartSec=3720
  node1 /etc/systemd/system/meshwork-backup-data.timer: [mode=644, '[Unit]', Description=Backup data of swarm_backups, '[Timer]', OnCalendar=daily, AccuracySec=1s, Persistent=true, '[Install]', WantedBy=timers.target]
  node1 /etc/systemd/system/timers.target.wants/meshwork-backup-data.timer: [link to /etc/systemd/system/meshwork-backup-data.timer]
  node1 /var/lib/meshwork-swarm/backups/data/status.json: &id102
  - mode=600
  - due=TIME
  - error=
  - format_version=1
  - generation=0
  - last_attempt=0
  - last_check=0
  - last_proof=0
  - last_success=0
  - last_test=0
  - next_run=TIME
  - repository_error=
  - restored=0
  - running=false
  - second_writer=
  - snapshot=
  - test_due=0
  - test_error=
  - testing=false
  - warning=
  node1 /var/lib/meshwork-swarm/backups/data/status.lock: [mode=600]
  node1 /var/log/units: [enable meshwork-backup-data.timer, restart meshwork-backup-data.timer]
  run: [exit code 0, node1 changed]
tag-volumes:
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  run: [exit code 0, node1 changed, node2 changed]
stack:
  node1 Engine configs meshwork.swarm.release.HEX.1: [REMOVE]
  node1 Engine configs meshwork.swarm.release.HEX.2: *id029
  node1 Engine services shop_api: *id018
  run: [exit code 0]
service:
  node1 Engine configs meshwork.swarm.release.HEX.1: &id045
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2: &id046
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null, "Secrets": [{"File": {"GID": "0", "Mode": 292, "Name": "key", "UID": "0"}, "SecretID": "<key>", "SecretName": "key"}]}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine secrets key-2: *id017
  node1 Engine services web: *id030
  run: [exit code 0, node1 changed]
service-without-swarm:
  run: [exit code 2, node1 failed]
service-dead-port:
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Isolation": "default", "Mounts": null}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Isolation": "default", "Mounts": null}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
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
  - '- TaskTemplate.ContainerSpec.Isolation=default'
  - '- TaskTemplate.Runtime=container'
  - EndpointSpec.Ports.1.Protocol=tcp
  - EndpointSpec.Ports.1.PublishMode=ingress
  - EndpointSpec.Ports.1.PublishedPort=8081
  - EndpointSpec.Ports.1.TargetPort=81
  - TaskTemplate.ForceUpdate=1
  - TaskTemplate.Networks.0.Target=back
  run: [exit code 2, node1 changed, node1 failed]
restart:
  node1 Engine services web: [UPDATE, Mode.Replicated.Replicas=1, TaskTemplate.ContainerSpec.Isolation=default, TaskTemplate.ForceUpdate=1, TaskTemplate.Runtime=container]
  run: [exit code 0, node1 changed]
scale:
  run: [exit code 4, node1 changed, node3 unreachable]
rollback:
  node1 Engine configs meshwork.swarm.release.HEX.1: [REMOVE]
  node1 Engine configs meshwork.swarm.release.HEX.2:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.2
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.3:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": true, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.3
  node1 Engine services shop_api:
  - UPDATE
  - Labels.com.docker.stack.image=api:2
  - Mode.Replicated.Replicas=1
  - TaskTemplate.ContainerSpec.Image=api:2@sha256:HEX
  - TaskTemplate.ForceUpdate=0
  - UPDATE
  - Labels.com.docker.stack.image=api:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Image=api:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.Runtime=container
  run: [exit code 0, node1 changed]
validate:
  run: [exit code 0]
preflight:
  run: [exit code 0]
rotate:
  node1 Engine swarm:
  - UPDATE
  - CAConfig.NodeCertExpiry=7776000000000000
  - Dispatcher.HeartbeatPeriod=5000000000
  - EncryptionConfig.AutoLockManagers=false
  - Name=default
  - Orchestration.TaskHistoryRetentionLimit=3
  - Raft.ElectionTick=10
  - Raft.HeartbeatTick=1
  - Raft.KeepOldSnapshots=0
  - Raft.LogEntriesForSlowFollowers=500
  - Raft.SnapshotInterval=10000
  - query.rotateManagerToken=True
  - query.rotateWorkerToken=True
  run: [exit code 0, node1 changed]
rebalance:
  run: [exit code 0]
reset:
  node1 /etc/meshwork-swarm/firewall/peers.v4: [REMOVED]
  node1 /etc/meshwork-swarm/firewall/peers.v6: [REMOVED]
  node1 /etc/meshwork-swarm/firewall/rules.v4: [REMOVED]
  node1 /etc/meshwork-swarm/firewall/rules.v6: [REMOVED]
  node1 /etc/systemd/system/meshwork-swarm-firewall.service: [REMOVED]
  node1 /etc/systemd/system/meshwork-swarm-guard.service: [REMOVED]
  node1 /etc/systemd/system/meshwork-swarm-peers.service: [REMOVED]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [REMOVED]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [REMOVED]
  node1 /usr/local/lib/meshwork-swarm: [REMOVED]
  node1 /var/log/units: [disable meshwork-swarm-guard.service, disable meshwork-swarm-firewall.service]
  node1 Engine configs meshwork.swarm.release.HEX.1: [REMOVE]
  node1 Engine services retired: [REMOVE]
  node1 Engine services shop_api: [REMOVE]
  node1 Engine services web: [REMOVE]
  node1 Engine swarm: [LEAVE, query.force=True]
  node1 rules:
  - '- ipset add meshwork-swarm-4 10.97.0.11'
  - '- ipset add meshwork-swarm-4 10.97.0.12'
  - '- iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM'
  - '- iptables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP'
  - '- iptables -A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 "published" -j RETURN'
  - '- iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP'
  - '- iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src "encryption" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src "data-path-ipsec" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT'
  - '- iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '- iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '- iptables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT'
  - '- iptables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED'
  - '- ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM'
  - '- ip6tables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP'
  - '- ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP'
  - '- ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src "encryption" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src "data-path-ipsec" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT'
  - '- ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '- ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '- ip6tables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT'
  - '- ip6tables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED'
  node2 /etc/meshwork-swarm/firewall/rules.nft: [REMOVED]
  node2 /etc/systemd/system/meshwork-swarm-guard.service: [REMOVED]
  node2 /etc/systemd/system/meshwork-swarm-nftables.service: [REMOVED]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [REMOVED]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-nftables.service: [REMOVED]
  node2 /etc/systemd/system/nftables.service.wants/meshwork-swarm-nftables.service: [REMOVED]
  node2 /usr/local/lib/meshwork-swarm: [REMOVED]
  node2 /var/log/units: [disable meshwork-swarm-guard.service, disable meshwork-swarm-nftables.service]
  node2 Engine swarm: [LEAVE, query.force=True]
  node2 rules:
  - '- nft set peers4'
  - '- nft 10.97.0.11 10.97.0.12'
  - '- nft set peers6'
  - '- nft chain input'
  - '- nft "lo" tcp 2377 7946 accept "this host"'
  - '- nft "lo" udp 4789 7946 accept "this host"'
  - '- nft @peers4 tcp 7946 accept "gossip-tcp"'
  - '- nft @peers4 udp 7946 accept "gossip-udp"'
  - '- nft @peers4 esp accept "encryption"'
  - '- nft @peers4 udp 4789 accept "data-path-ipsec"'
  - '- nft @peers4 udp 4789 accept "data-path"'
  - '- nft tcp 2377 7946 reject "other hosts"'
  - '- nft udp 4789 7946 reject "other hosts"'
  - '- nft @peers6 tcp 7946 accept "gossip-tcp"'
  - '- nft @peers6 udp 7946 accept "gossip-udp"'
  - '- nft @peers6 esp accept "encryption"'
  - '- nft @peers6 udp 4789 accept "data-path-ipsec"'
  - '- nft @peers6 udp 4789 accept "data-path"'
  - '- nft chain published'
  - '- nft != "lo" tcp 8080 192.0.2.0/24 accept "published"'
  - '- nft != "lo" tcp 8080 drop "published"'
  - '- nft chain output'
  - '- nft udp 4789 != 4294967295 drop "programs"'
  run: [exit code 0, node1 changed, node2 changed]
adopt:
  run: [exit code 0]
reboot:
  run: [exit code 0]
roles-new:
  node1 facts: &id031
  - live_manager_host=
  - live_manager_view.new_hosts=["node1", "node2"]
  - 'live_manager_view.missing.manager=["No manager of the inventory is a live manager of a swarm: node1 (inactive). Start one, or correct the managers'' group."]'
  - nodes_demoted=false
  node2 facts: *id031
  run: [exit code 0, node1 changed, node2 changed]
roles-converged:
  run: [exit code 0]
roles-when:
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/log/units: *id032
  node1 Engine configs meshwork.swarm.release.HEX.1: *id033
  node1 Engine configs meshwork.swarm.release.HEX.2: *id034
  node1 Engine containers agent: *id022
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine secrets key-2: *id017
  node1 Engine services shop_api: *id018
  node1 Engine services tick: &id047
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Labels.meshwork.swarm.schedule=03:00
  - Mode.ReplicatedJob.MaxConcurrent=1
  - Mode.ReplicatedJob.TotalCompletions=0
  - Name=tick
  - TaskTemplate.ContainerSpec.Healthcheck.Test=["NONE"]
  - TaskTemplate.ContainerSpec.Image=web:2@sha256:HEX
  - TaskTemplate.RestartPolicy.Condition=none
  node1 Engine services web: *id028
  node1 facts: &id035
  - live_manager_host=node1
  - live_manager_view.managers=["node1"]
  - live_manager_view.all_managers=["node1"]
  - live_manager_view.hidden=["node2 (10.97.0.12)"]
  - 'live_manager_view.missing.nodes=["These nodes of the swarm are up, but not in this run: node2 (10.97.0.12). Add them to the inventory, and make sure that Ansible reaches them."]'
  node2 facts: *id035
  run: [exit code 0, node1 changed]
roles-exclusive:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/rules.v4: *id036
  node1 /etc/meshwork-swarm/firewall/rules.v6: *id037
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node1 /var/log/units: *id015
  node1 Engine configs meshwork.swarm.release.HEX.1: *id038
  node1 Engine configs meshwork.swarm.release.HEX.2: *id039
  node1 Engine containers agent: *id008
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks unused: [REMOVE]
  node1 Engine networks web-cache: *id016
  node1 Engine nodes node1: [UPDATE, Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, Labels.zone=b]
  node1 Engine secrets key-2: *id017
  node1 Engine services retired: [REMOVE]
  node1 Engine services shop_api: *id018
  node1 Engine services tick: *id019
  node1 Engine services web: *id030
  node1 Engine swarm: *id020
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 facts: &id042 [live_manager_host=node1, 'live_manager_view.managers=["node1"]', 'live_manager_view.all_managers=["node1"]', nodes_demoted=false]
  node1 rules: *id040
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft: *id041
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node2 /var/log/units: *id021
  node2 Engine containers agent: *id008
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 facts: *id042
  node2 rules: *id043
  run: [exit code 0, node1 changed, node2 changed]
roles-limit:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/peers.v4: [add meshwork-swarm-4 10.97.0.13]
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node1 /var/log/units: *id015
  node1 Engine configs meshwork.swarm.release.HEX.1: *id033
  node1 Engine configs meshwork.swarm.release.HEX.2: *id034
  node1 Engine containers agent: *id022
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks web-cache: *id016
  node1 Engine nodes node1: [UPDATE, Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, Labels.zone=b]
  node1 Engine secrets key-2: *id017
  node1 Engine services shop_api: *id018
  node1 Engine services tick: *id019
  node1 Engine services web: *id028
  node1 Engine swarm: *id020
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 rules: [ipset add meshwork-swarm-4 10.97.0.13]
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft: *id044
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id007
  node2 /var/log/units: *id021
  node2 Engine containers agent: *id022
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 rules: ['- nft 10.97.0.11 10.97.0.12', nft 10.97.0.11 10.97.0.12 10.97.0.13]
  run: [exit code 2, node1 changed, node1 failed, node2 changed]
role-exclusive:
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /var/log/units: *id032
  node1 Engine configs meshwork.swarm.release.HEX.1: *id045
  node1 Engine configs meshwork.swarm.release.HEX.2: *id046
  node1 Engine secrets key-2: *id017
  node1 Engine services retired: [REMOVE]
  node1 Engine services tick: *id047
  node1 Engine services web: *id030
  node1 facts: &id048 [live_manager_host=node1, 'live_manager_view.managers=["node1"]', 'live_manager_view.all_managers=["node1"]']
  node2 facts: *id048
  run: [exit code 0, node1 changed]
role-beside-task-files:
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /var/log/units: *id032
  node1 Engine configs meshwork.swarm.release.HEX.1: *id045
  node1 Engine configs meshwork.swarm.release.HEX.2: *id046
  node1 Engine secrets key-2: *id017
  node1 Engine services tick: *id047
  node1 Engine services web: *id030
  node1 facts: *id048
  node2 facts: *id048
  run: [exit code 0, node1 changed]
role-start-inside:
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  run: [exit code 0, node1 changed, node2 changed]
role-results:
  run: [exit code 0]
role-serial:
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /var/log/units: *id032
  node1 Engine configs meshwork.swarm.release.HEX.1: *id049
  node1 Engine configs meshwork.swarm.release.HEX.2: *id050
  node1 Engine secrets key-2: *id017
  node1 Engine services tick: *id047
  node1 Engine services web: *id028
  node1 facts:
  - live_manager_host=node1
  - live_manager_view.managers=["node1"]
  - live_manager_view.all_managers=["node1"]
  - live_manager_view.hidden=["node2 (10.97.0.12)"]
  - 'live_manager_view.missing.nodes=["These nodes of the swarm are up, but not in this run: node2 (10.97.0.12). Add to --limit: node2, node3."]'
  - 'live_manager_view.missing.networks=["networks web-cache: their subnets must be free on every node, but these nodes are not in this run: node2 (10.97.0.12). Add to --limit: node2, node3."]'
  node2 facts:
  - live_manager_host=node1
  - live_manager_view.managers=["node1"]
  - live_manager_view.all_managers=["node1"]
  - live_manager_view.hidden=["node1 (10.97.0.11)"]
  - 'live_manager_view.missing.nodes=["These nodes of the swarm are up, but not in this run: node1 (10.97.0.11). Add to --limit: node1, node3."]'
  run: [exit code 4, node1 changed, node3 unreachable]
role-rescued:
  node1 Engine secrets key-2: *id017
  output: ['"msg": "The release has failed."', '"msg": "The release has failed."', '"msg": "The swarm has changed."']
  run: [exit code 0, node1 changed]
entry-points-changed:
  node1 /etc/meshwork-swarm/firewall/rules.v4: *id051
  node1 /etc/meshwork-swarm/firewall/rules.v6: *id052
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /var/log/units:
  - stop meshwork-swarm-firewall-rollback.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-job-tick.timer
  - enable meshwork-jobs.timer
  - restart meshwork-job-tick.timer
  - restart meshwork-jobs.timer
  node1 Engine configs meshwork.swarm.release.HEX.1: *id045
  node1 Engine configs meshwork.swarm.release.HEX.2: *id046
  node1 Engine containers agent: *id008
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks web-cache: *id016
  node1 Engine secrets key-2: *id017
  node1 Engine services tick: *id047
  node1 Engine services web: *id030
  node1 facts: *id048
  node1 rules: *id053
  node2 /etc/meshwork-swarm/firewall/rules.nft: *id054
  node2 /var/log/units: *id026
  node2 Engine containers agent: *id008
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 facts: *id048
  node2 rules: *id055
  run: [exit code 0, node1 changed, node2 changed]
entry-points-converged:
  run: [exit code 0]
entry-points-check:
  node1 facts: *id048
  node2 facts: *id048
  run: [exit code 0, node1 changed, node2 changed]
entry-points-limit:
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /var/log/units: *id032
  node1 Engine configs meshwork.swarm.release.HEX.1: *id049
  node1 Engine configs meshwork.swarm.release.HEX.2: *id050
  node1 Engine containers agent: *id022
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks web-cache: *id016
  node1 Engine secrets key-2: *id017
  node1 Engine services tick: *id047
  node1 Engine services web: *id028
  node1 facts: *id048
  node2 Engine containers agent: *id022
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 facts: *id048
  run: [exit code 0, node1 changed, node2 changed]
entry-points-new:
  node1 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node1 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node1 /var/log/units: [enable meshwork-swarm-containers.service]
  node1 Engine containers agent: &id060
  - CREATE
  - HostConfig.NetworkMode=bridge
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=agent:1
  - Labels.io.meshwork.swarm.owned=true
  - query.name=agent
  - START
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=1]
  run: [exit code 2, node1 changed, node1 failed]
entry-points-by-host:
  node1 /etc/meshwork-swarm/firewall/rules.v4: *id051
  node1 /etc/meshwork-swarm/firewall/rules.v6: *id052
  node1 /var/log/units: *id026
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null}, "Networks": [{"Target": "back"}], "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": true}, "earlier": {"fingerprint": "HEX", "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null}, "Networks": [{"Target": "back"}], "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.2
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX", "Isolation": "default", "Mounts": null}, "Networks": [{"Target": "back"}], "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine containers agent: *id008
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks back: [REMOVE]
  node1 Engine networks first: [CREATE, CheckDuplicate=true, Driver=bridge, IPAM.Config.0.Subnet=172.30.1.0/24, Labels.io.meshwork.swarm.owned=true, Name=first, Scope=local]
  node1 Engine networks legacy: [CREATE, CheckDuplicate=true, Driver=bridge, IPAM.Config.0.Subnet=172.30.9.0/24, Labels.io.meshwork.swarm.owned=true, Name=legacy, Scope=local]
  node1 Engine networks unused: [REMOVE]
  node1 Engine services shop_api: *id018
  node1 Engine services web: [UPDATE, '- TaskTemplate.Networks.0.Target=back', Mode.Replicated.Replicas=1, 'TaskTemplate.ContainerSpec.Image=web:2@sha256:HEX', TaskTemplate.ForceUpdate=0]
  node1 facts: *id048
  node1 rules: *id053
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 9001 ip saddr 10.2.0.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 9001 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 9001 drop comment "meshwork.swarm: published"'
  node2 /var/log/units: *id026
  node2 Engine containers agent:
  - STOP
  - RENAME
  - query.name=agent.replaced-HEX
  - CREATE
  - HostConfig.Binds=["HEX:/cache"]
  - HostConfig.LogConfig.Config.max-file=3
  - HostConfig.LogConfig.Type=json-file
  - HostConfig.NetworkMode=bridge
  - HostConfig.PortBindings.80/tcp.0.HostIp=
  - HostConfig.PortBindings.80/tcp.0.HostPort=9001
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=agent:3
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=agent
  - START
  - REMOVE
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=3]
  node2 Engine networks legacy: [CREATE, CheckDuplicate=true, Driver=bridge, IPAM.Config.0.Subnet=172.30.9.0/24, Labels.io.meshwork.swarm.owned=true, Name=legacy, Scope=local, REMOVE]
  node2 Engine networks second: [CREATE, CheckDuplicate=true, Driver=bridge, IPAM.Config.0.Subnet=172.30.2.0/24, Labels.io.meshwork.swarm.owned=true, Name=second, Scope=local]
  node2 facts: *id048
  node2 rules: [nft != "lo" tcp 9001 10.2.0.0/24 accept "published", nft != "lo" tcp 9001 drop "published", nft != "lo" tcp 9001 drop "published"]
  run: [exit code 0, node1 changed, node2 changed]
modules-new:
  node1 /etc/docker/daemon.json: [mode=600, '{', '"max-concurrent-downloads": 4', '}']
  node1 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node1 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: &id064 [mode=644, net.bridge.bridge-nf-call-iptables = 1, net.netfilter.nf_conntrack_max = 131072]
  node1 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node1 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node1 /etc/systemd/system/meshwork-swarm-firewall.service: &id095
  - mode=644
  - '[Unit]'
  - Description=Firewall rules for Docker Swarm (meshwork.swarm)
  - DefaultDependencies=no
  - Wants=network-pre.target meshwork-swarm-peers.service
  - After=local-fs.target systemd-modules-load.service meshwork-swarm-peers.service
  - After=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service
  - PartOf=netfilter-persistent.service iptables.service ip6tables.service
  - ReloadPropagatedFrom=netfilter-persistent.service iptables.service ip6tables.service
  - Before=network-pre.target docker.service shutdown.target
  - Before=firewall.service
  - Conflicts=shutdown.target
  - '[Service]'
  - Type=oneshot
  - RemainAfterExit=yes
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecStart=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecStart=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecReload=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'''
  - '[Install]'
  - WantedBy=multi-user.target
  node1 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 65536', '131072']
  node1 /var/log/units: [reload docker.service, enable meshwork-swarm-firewall.service, enable meshwork-swarm-containers.service]
  node1 Engine configs meshwork.swarm.release.HEX.1: *id058
  node1 Engine configs page: *id059
  node1 Engine containers agent: *id060
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=1]
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks back: *id061
  node1 Engine networks docker_gwbridge: &id066
  - CREATE
  - CheckDuplicate=true
  - Driver=bridge
  - IPAM.Config.0.Subnet=172.31.240.0/24
  - Name=docker_gwbridge
  - Options.com.docker.network.bridge.enable_icc=false
  - Options.com.docker.network.bridge.enable_ip_masquerade=true
  - Options.com.docker.network.bridge.name=docker_gwbridge
  node1 Engine networks front:
  - CREATE
  - Attachable=true
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.20.1.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=front
  - Scope=swarm
  - CONNECT
  - Container=<agent>
  node1 Engine networks ingress: *id023
  node1 Engine networks shop_default: &id090 [CREATE, Attachable=false, CheckDuplicate=true, Driver=overlay, Internal=false, Labels.com.docker.stack.namespace=shop, Name=shop_default, Scope=swarm]
  node1 Engine networks unused: *id062
  node1 Engine nodes node1: *id027
  node1 Engine nodes node2: [UPDATE, Availability=active, Labels.zone=a, Role=worker, UPDATE, Labels.io.meshwork.swarm.set-up=true, UPDATE, '- Labels.io.meshwork.swarm.set-up=true']
  node1 Engine secrets key: *id063
  node1 Engine services retired: [CREATE, EndpointSpec.Mode=vip, Labels.io.meshwork.swarm.owned=true, Name=retired, 'TaskTemplate.ContainerSpec.Image=retired:1@sha256:HEX']
  node1 Engine services shop_api:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.com.docker.stack.image=api:1
  - Labels.com.docker.stack.namespace=shop
  - Name=shop_api
  - TaskTemplate.ContainerSpec.Env=["MODE=production"]
  - TaskTemplate.ContainerSpec.Image=api:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Labels.com.docker.stack.namespace=shop
  - TaskTemplate.Networks.0.Aliases=["api"]
  - TaskTemplate.Networks.0.Target=shop_default
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=80
  - Labels.io.meshwork.swarm.owned=true
  - Name=web
  - TaskTemplate.ContainerSpec.Configs.0.ConfigID=<page>
  - TaskTemplate.ContainerSpec.Configs.0.ConfigName=page
  - TaskTemplate.ContainerSpec.Configs.0.File.GID=0
  - TaskTemplate.ContainerSpec.Configs.0.File.Mode=292
  - TaskTemplate.ContainerSpec.Configs.0.File.Name=/page
  - TaskTemplate.ContainerSpec.Configs.0.File.UID=0
  - TaskTemplate.ContainerSpec.Image=web:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Secrets.0.File.GID=0
  - TaskTemplate.ContainerSpec.Secrets.0.File.Mode=292
  - TaskTemplate.ContainerSpec.Secrets.0.File.Name=key
  - TaskTemplate.ContainerSpec.Secrets.0.File.UID=0
  - TaskTemplate.ContainerSpec.Secrets.0.SecretID=<key>
  - TaskTemplate.ContainerSpec.Secrets.0.SecretName=key
  - TaskTemplate.Networks.0.Target=back
  node1 Engine swarm: [INIT, AdvertiseAddr=10.97.0.11, 'ListenAddr=0.0.0.0:2377', Spec.Name=default, Spec.Orchestration.TaskHistoryRetentionLimit=3, SubnetSize=24]
  node1 Engine volumes data: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=data]
  node1 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-PUBLISHED -s 192.0.2.0/24 -p tcp -m tcp --dport 8080 "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src "encryption" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src "data-path-ipsec" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src "encryption" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src "data-path-ipsec" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  node2 /etc/docker/daemon.json: [mode=600, '{', '"max-concurrent-downloads": 4', '}']
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - mode=644
  - add table inet meshwork_swarm
  - delete table inet meshwork_swarm
  - add table inet meshwork_swarm
  - add set inet meshwork_swarm peers4 { type ipv4_addr; }
  - add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12 }
  - add set inet meshwork_swarm peers6 { type ipv6_addr; }
  - add chain inet meshwork_swarm input { type filter hook input priority -10; policy accept; }
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 meta l4proto esp accept comment "meshwork.swarm: encryption"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 meta secpath exists udp dport 4789 accept comment "meshwork.swarm: data-path-ipsec"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 meta l4proto esp accept comment "meshwork.swarm: encryption"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 meta secpath exists udp dport 4789 accept comment "meshwork.swarm: data-path-ipsec"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 4789 accept comment "meshwork.swarm: data-path"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - add chain inet meshwork_swarm published { type filter hook prerouting priority -150; policy accept; }
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip saddr 192.0.2.0/24 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"'
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id064
  node2 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node2 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node2 /etc/systemd/system/meshwork-swarm-nftables.service: *id065
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-nftables.service: [link to /etc/systemd/system/meshwork-swarm-nftables.service]
  node2 /etc/systemd/system/nftables.service.wants/meshwork-swarm-nftables.service: [link to /etc/systemd/system/meshwork-swarm-nftables.service]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 65536', '131072']
  node2 /var/log/units: [reload docker.service, enable meshwork-swarm-nftables.service, enable meshwork-swarm-containers.service]
  node2 Engine containers agent: *id060
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=1]
  node2 Engine networks docker_gwbridge: *id066
  node2 Engine swarm: [JOIN, AdvertiseAddr=10.97.0.12, JoinToken=TOKEN, 'ListenAddr=0.0.0.0:2377', 'RemoteAddrs=["10.97.0.11:2377"]']
  node2 Engine volumes data: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=data]
  node2 rules:
  - nft set peers4
  - nft 10.97.0.11 10.97.0.12
  - nft set peers6
  - nft chain input
  - nft "lo" tcp 2377 7946 accept "this host"
  - nft "lo" udp 4789 7946 accept "this host"
  - nft @peers4 tcp 7946 accept "gossip-tcp"
  - nft @peers4 udp 7946 accept "gossip-udp"
  - nft @peers4 esp accept "encryption"
  - nft @peers4 udp 4789 accept "data-path-ipsec"
  - nft @peers4 udp 4789 accept "data-path"
  - nft tcp 2377 7946 reject "other hosts"
  - nft udp 4789 7946 reject "other hosts"
  - nft "lo" tcp 2377 7946 accept "this host"
  - nft "lo" udp 4789 7946 accept "this host"
  - nft @peers6 tcp 7946 accept "gossip-tcp"
  - nft @peers6 udp 7946 accept "gossip-udp"
  - nft @peers6 esp accept "encryption"
  - nft @peers6 udp 4789 accept "data-path-ipsec"
  - nft @peers6 udp 4789 accept "data-path"
  - nft tcp 2377 7946 reject "other hosts"
  - nft udp 4789 7946 reject "other hosts"
  - nft chain published
  - nft != "lo" tcp 8080 192.0.2.0/24 accept "published"
  - nft != "lo" tcp 8080 drop "published"
  - nft != "lo" tcp 8080 drop "published"
  run: [exit code 0]
modules-converged:
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: &id081 ['- net.ipv4.neigh.default.gc_thresh1 = 8192', '- net.ipv4.neigh.default.gc_thresh2 = 49152', '- net.ipv4.neigh.default.gc_thresh3 = 65536']
  node1 Engine networks front: [CONNECT, Container=<agent>]
  node1 attachments_result: &id067
  - changed=true
  - failed=false
  - attachments.0.container=agent
  - attachments.0.network=front
  - attachments.0.ipv4_address=10.20.1.2
  - attachments.0.address=10.20.1.2
  - steps.0.action=connect
  - steps.0.item=agent on front
  node1 backup_result: &id082
  - changed=false
  - failed=true
  - path=/root/swarm.tar.gz
  - manifest.cluster_id=ID
  - manifest.node_id=<node1>
  - manifest.hostname=node1
  - manifest.node_addr=10.97.0.11
  - manifest.engine_version=26.1.5
  - manifest.autolock=false
  - manifest.created=TIME
  - manifest.nodes.0.id=<node1>
  - manifest.nodes.0.hostname=node1
  - manifest.nodes.0.role=manager
  - manifest.nodes.0.address=10.97.0.11
  - manifest.nodes.1.id=<node2>
  - manifest.nodes.1.hostname=node2
  - manifest.nodes.1.role=worker
  - manifest.nodes.1.address=10.97.0.12
  - manifest.availability=
  - manifest.services=["retired", "shop_api", "web"]
  - manifest.secrets=["key"]
  node1 cluster_info_result: &id068
  - changed=false
  - failed=false
  - membership.state=active
  - membership.role=manager
  - membership.node_id=<node1>
  - membership.node_addr=10.97.0.11
  - membership.listen_addr=0.0.0.0:2377
  - membership.data_path_addr=10.97.0.11
  - membership.data_path_port=4789
  - membership.cluster_id=ID
  - membership.live_manager=true
  - membership.error=
  - membership.managers=["10.97.0.11:2377"]
  - membership.restart_needed=false
  - host.address_here=true
  - host.address_interface=eth0
  - host.manager_addr=10.97.0.11:2377
  - host.manager_addr_here=true
  - host.routing_mesh=true
  - join_tokens.manager=TOKEN
  - join_tokens.worker=TOKEN
  node1 cluster_result: &id083
  - changed=false
  - failed=false
  - cluster.data_path_port=4789
  - cluster.default_addr_pool=["10.0.0.0/8"]
  - cluster.subnet_size=24
  - cluster.task_history_retention_limit=3
  - cluster.snapshot_interval=10000
  - cluster.log_entries_for_slow_followers=500
  - cluster.heartbeat_tick=1
  - cluster.election_tick=10
  - cluster.dispatcher_heartbeat_period=5s
  - cluster.node_cert_expiry=2160h
  - cluster.signing_ca_cert=CERTIFICATE
  - cluster.autolock_managers=false
  - membership.state=active
  - membership.role=manager
  - membership.node_id=<node1>
  - membership.node_addr=10.97.0.11
  - membership.listen_addr=0.0.0.0:2377
  - membership.data_path_addr=10.97.0.11
  - membership.data_path_port=4789
  - membership.cluster_id=ID
  - membership.live_manager=true
  - membership.error=
  - membership.hostname=node1
  - membership.engine_version=26.1.5
  - membership.managers=["10.97.0.11:2377"]
  - membership.restart_needed=false
  node1 configs_result: [changed=false, failed=false, configs.0.name=page, configs.0.object=page]
  node1 containers_result: &id084
  - changed=false
  - failed=false
  - containers.0.name=agent
  - containers.0.image=agent:1
  - containers.0.restart=unless-stopped
  - containers.0.networks.0.name=bridge
  - containers.0.logging.driver=json-file
  - containers.0.logging.options.max-file=3
  - containers.0.running=true
  node1 daemon_config_result: &id085 [changed=false, failed=false, installed=true, running=true, enabled=true, member=true, saved_availability=, saved_node_id=, rolled_back=false]
  node1 firewall_result: &id077
  - changed=false
  - failed=false
  - backend=iptables
  - peers=["10.97.0.11", "10.97.0.12"]
  - rules.0.purpose=management
  - rules.0.protocol=tcp
  - rules.0.port=2377
  - rules.0.ipsec=false
  - rules.1.purpose=gossip-tcp
  - rules.1.protocol=tcp
  - rules.1.port=7946
  - rules.1.ipsec=false
  - rules.2.purpose=gossip-udp
  - rules.2.protocol=udp
  - rules.2.port=7946
  - rules.2.ipsec=false
  - rules.3.purpose=encryption
  - rules.3.protocol=esp
  - rules.3.ipsec=false
  - rules.4.purpose=data-path-ipsec
  - rules.4.protocol=udp
  - rules.4.port=4789
  - rules.4.ipsec=true
  - rules.5.purpose=data-path
  - rules.5.protocol=udp
  - rules.5.port=4789
  - rules.5.ipsec=false
  - reloads_firewalld=false
  - starts_firewalld=false
  - confirmation_pending=false
  node1 gwbridge_result: &id069
  - changed=false
  - failed=true
  - gwbridge.name=docker_gwbridge
  - gwbridge.subnets.0.subnet=172.31.240.0/24
  - gwbridge.mtu=1500
  - gwbridge.driver_opts.com.docker.network.bridge.name=docker_gwbridge
  - gwbridge.driver_opts.com.docker.network.bridge.enable_icc=false
  - gwbridge.driver_opts.com.docker.network.bridge.enable_ip_masquerade=true
  - needs_drain=false
  - saved_availability=
  node1 host_result: &id086
  - changed=true
  - failed=false
  - features.0.name=veth
  - features.0.supported=true
  - features.0.error=
  - features.1.name=bridge
  - features.1.supported=true
  - features.1.error=
  - features.2.name=vxlan
  - features.2.supported=true
  - features.2.error=
  - features.3.name=ipvs
  - features.3.supported=true
  - features.3.error=
  - features.4.name=mark
  - features.4.supported=true
  - features.4.error=
  - features.5.name=ipvs_match
  - features.5.supported=true
  - features.5.error=
  - features.6.name=redirect
  - features.6.supported=true
  - features.6.error=
  - features.7.name=addrtype
  - features.7.supported=true
  - features.7.error=
  - sysctls.net.bridge.bridge-nf-call-iptables=1
  - sysctls.net.ipv4.ip_forward=1
  - sysctls.net.netfilter.nf_conntrack_max=131072
  - files=["/etc/modules-load.d/meshwork-swarm.conf", "/etc/sysctl.d/99-zz-meshwork-swarm.conf"]
  - steps.0.action=write
  - steps.0.item=/etc/sysctl.d/99-zz-meshwork-swarm.conf
  node1 ingress_network_result: &id070
  - changed=false
  - failed=false
  - ingress.name=ingress
  - ingress.driver=overlay
  - ingress.scope=swarm
  - ingress.subnets.0.subnet=10.20.0.0/24
  - ingress.subnets.0.gateway=10.20.0.1
  - ingress.attachable=false
  - ingress.internal=false
  - ingress.encrypted=false
  - ingress.mtu=1450
  - ingress.vnis=[4097]
  node1 networks_result: &id087
  - changed=false
  - failed=false
  - networks.0.name=front
  - networks.0.driver=overlay
  - networks.0.scope=swarm
  - networks.0.subnets.0.subnet=10.20.1.0/24
  - networks.0.subnets.0.gateway=10.20.1.1
  - networks.0.attachable=true
  - networks.0.internal=false
  - networks.0.encrypted=false
  - networks.0.mtu=1450
  - networks.0.vnis=[4098]
  - networks.1.name=back
  - networks.1.driver=overlay
  - networks.1.scope=swarm
  - networks.1.subnets.0.subnet=10.20.2.0/24
  - networks.1.subnets.0.gateway=10.20.2.1
  - networks.1.attachable=false
  - networks.1.internal=false
  - networks.1.encrypted=true
  - networks.1.mtu=1424
  - networks.1.vnis=[4099]
  - networks.2.name=unused
  - networks.2.driver=overlay
  - networks.2.scope=swarm
  - networks.2.subnets.0.subnet=10.20.3.0/24
  - networks.2.subnets.0.gateway=10.20.3.1
  - networks.2.attachable=false
  - networks.2.internal=false
  - networks.2.encrypted=false
  - networks.2.mtu=1450
  - networks.2.vnis=[4100]
  node1 nodes_result: &id088
  - changed=false
  - failed=false
  - nodes.0.id=<node1>
  - nodes.0.hostname=node1
  - nodes.0.role=manager
  - nodes.0.availability=active
  - nodes.0.labels.zone=a
  - 'nodes.0.labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - nodes.0.address=10.97.0.11
  - nodes.0.state=ready
  - nodes.0.leader=true
  - nodes.0.reachability=reachable
  - nodes.0.engine_version=20.10.24+dfsg1
  - nodes.1.id=<node2>
  - nodes.1.hostname=node2
  - nodes.1.role=worker
  - nodes.1.availability=active
  - nodes.1.labels.zone=a
  - 'nodes.1.labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - nodes.1.address=10.97.0.12
  - nodes.1.state=ready
  - nodes.1.leader=false
  - nodes.1.reachability=
  - nodes.1.engine_version=20.10.24+dfsg1
  node1 restore_result: [changed=false, failed=true]
  node1 secrets_result: [changed=false, failed=false, secrets.0.name=key, secrets.0.object=key]
  node1 services_result: &id089
  - changed=false
  - failed=false
  - services.0.name=web
  - services.0.mode=replicated
  - services.0.replicas=1
  - services.0.image=web:1@sha256:HEX
  - services.0.read_only=false
  - services.0.stop_grace_period=10s
  - services.0.secrets.0.source=key
  - services.0.secrets.0.target=key
  - services.0.secrets.0.uid=0
  - services.0.secrets.0.gid=0
  - services.0.secrets.0.mode=0444
  - services.0.configs.0.source=page
  - services.0.configs.0.target=/page
  - services.0.configs.0.uid=0
  - services.0.configs.0.gid=0
  - services.0.configs.0.mode=0444
  - services.0.networks.0.name=back
  - services.0.endpoint_mode=vip
  - services.0.publish.0.target_port=80
  - services.0.publish.0.published_port=8080
  - services.0.publish.0.protocol=tcp
  - services.0.publish.0.mode=ingress
  - services.0.update_config.parallelism=1
  - services.0.update_config.failure_action=pause
  - services.0.update_config.monitor=5s
  - services.0.update_config.order=stop-first
  - services.0.rollback_config.parallelism=1
  - services.0.rollback_config.failure_action=pause
  - services.0.rollback_config.monitor=5s
  - services.0.rollback_config.order=stop-first
  - services.0.restart_policy.condition=any
  - services.0.restart_policy.delay=5s
  - services.1.name=retired
  - services.1.mode=replicated
  - services.1.replicas=1
  - services.1.image=retired:1@sha256:HEX
  - services.1.read_only=false
  - services.1.stop_grace_period=10s
  - services.1.endpoint_mode=vip
  - services.1.update_config.parallelism=1
  - services.1.update_config.failure_action=pause
  - services.1.update_config.monitor=5s
  - services.1.update_config.order=stop-first
  - services.1.rollback_config.parallelism=1
  - services.1.rollback_config.failure_action=pause
  - services.1.rollback_config.monitor=5s
  - services.1.rollback_config.order=stop-first
  - services.1.restart_policy.condition=any
  - services.1.restart_policy.delay=5s
  - ports.web.0.target_port=80
  - ports.web.0.published_port=8080
  - ports.web.0.protocol=tcp
  - ports.web.0.mode=ingress
  node1 stacks_result: [changed=false, failed=false]
  node1 volumes_result: [changed=false, failed=false, volumes.0.name=data, volumes.0.driver=local]
  run: [exit code 0, node1 changed]
modules-exclusive:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/rules.v4: *id036
  node1 /etc/meshwork-swarm/firewall/rules.v6: *id037
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: &id071
  - '- net.ipv4.neigh.default.gc_thresh1 = 8192'
  - '- net.ipv4.neigh.default.gc_thresh2 = 49152'
  - '- net.ipv4.neigh.default.gc_thresh3 = 65536'
  - net.netfilter.nf_conntrack_max = 262144
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/log/units: [reload docker.service]
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX"}, "ForceUpdate": 0}}}}, "stack": "", "time": "", "unverified": {"web": {"before": {"port 8080/tcp of service web": false}, "earlier": {"fingerprint": "HEX", "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX"}, "ForceUpdate": 0}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<web>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"Labels": {"com.docker.stack.image": "api:1"}, "TaskTemplate": {"ContainerSpec": {"Image": "api:1@sha256:HEX", "Isolation": "default"}, "Resources": null, "Runtime": "container"}}}}, "stack": "shop", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=shop
  - Labels.io.meshwork.swarm.release=stack shop
  - Name=meshwork.swarm.release.HEX.2
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"web": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}]}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1@sha256:HEX"}, "ForceUpdate": 0}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine containers agent: *id008
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks front: [CONNECT, Container=<agent>]
  node1 Engine networks unused: [REMOVE]
  node1 Engine networks web-cache: *id016
  node1 Engine nodes node2: [UPDATE, Labels.zone=b]
  node1 Engine secrets key: [REMOVE]
  node1 Engine secrets key-2: *id017
  node1 Engine services retired: [REMOVE]
  node1 Engine services shop_api: *id018
  node1 Engine services tick: *id019
  node1 Engine services web:
  - UPDATE
  - Mode.Replicated.Replicas=1
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ContainerSpec.Secrets.0.SecretID=<key-2>
  - TaskTemplate.ContainerSpec.Secrets.0.SecretName=key-2
  - TaskTemplate.ForceUpdate=0
  - TaskTemplate.Networks.0.Target=<back>
  - TaskTemplate.Runtime=container
  - UPDATE
  - '- EndpointSpec.Ports.0.Protocol=tcp'
  - '- EndpointSpec.Ports.0.PublishMode=ingress'
  - '- EndpointSpec.Ports.0.PublishedPort=8080'
  - '- EndpointSpec.Ports.0.TargetPort=80'
  - 'Labels.io.meshwork.swarm.suspended-ports={"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}], "format_version": 1}'
  - TaskTemplate.Placement.Constraints=["node.id!=meshwork.swarm.ports"]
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
  - TaskTemplate.ContainerSpec.Image=web:2@sha256:HEX
  - TaskTemplate.ForceUpdate=1
  - TaskTemplate.Networks.0.Target=back
  node1 Engine swarm: *id020
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 attachments_result: *id067
  node1 backup_result:
  - changed=false
  - failed=true
  - path=/root/swarm.tar.gz
  - manifest.cluster_id=ID
  - manifest.node_id=<node1>
  - manifest.hostname=node1
  - manifest.node_addr=10.97.0.11
  - manifest.engine_version=26.1.5
  - manifest.autolock=false
  - manifest.created=TIME
  - manifest.nodes.0.id=<node1>
  - manifest.nodes.0.hostname=node1
  - manifest.nodes.0.role=manager
  - manifest.nodes.0.address=10.97.0.11
  - manifest.nodes.1.id=<node2>
  - manifest.nodes.1.hostname=node2
  - manifest.nodes.1.role=worker
  - manifest.nodes.1.address=10.97.0.12
  - manifest.availability=
  - manifest.services=["shop_api", "tick", "web"]
  - manifest.secrets=["key-2"]
  node1 cluster_info_result: *id068
  node1 cluster_result: &id076
  - changed=true
  - failed=false
  - cluster.data_path_port=4789
  - cluster.default_addr_pool=["10.0.0.0/8"]
  - cluster.subnet_size=24
  - cluster.task_history_retention_limit=2
  - cluster.snapshot_interval=10000
  - cluster.log_entries_for_slow_followers=500
  - cluster.heartbeat_tick=1
  - cluster.election_tick=10
  - cluster.dispatcher_heartbeat_period=5s
  - cluster.node_cert_expiry=2160h
  - cluster.signing_ca_cert=CERTIFICATE
  - cluster.autolock_managers=false
  - membership.state=active
  - membership.role=manager
  - membership.node_id=<node1>
  - membership.node_addr=10.97.0.11
  - membership.listen_addr=0.0.0.0:2377
  - membership.data_path_addr=10.97.0.11
  - membership.data_path_port=4789
  - membership.cluster_id=ID
  - membership.live_manager=true
  - membership.error=
  - membership.hostname=node1
  - membership.engine_version=26.1.5
  - membership.managers=["10.97.0.11:2377"]
  - membership.restart_needed=false
  - steps.0.action=update
  - steps.0.item=swarm
  node1 configs_result: [changed=false, failed=false, configs.0.name=page, configs.0.object=page]
  node1 containers_result: &id072
  - changed=true
  - failed=false
  - containers.0.name=agent
  - containers.0.image=agent:2
  - containers.0.restart=unless-stopped
  - containers.0.networks.0.name=bridge
  - containers.0.publish.0.target_port=80
  - containers.0.publish.0.protocol=tcp
  - containers.0.publish.0.published_port=9000
  - containers.0.logging.driver=json-file
  - containers.0.logging.options.max-file=3
  - containers.0.running=true
  - steps.0.action=pull
  - steps.0.item=agent:2
  - steps.1.action=replace
  - steps.1.item=container agent
  node1 daemon_config_result: &id073
  - changed=true
  - failed=false
  - installed=true
  - running=true
  - enabled=true
  - member=true
  - saved_availability=
  - saved_node_id=
  - rolled_back=false
  - steps.0.action=write
  - steps.0.item=/etc/docker/daemon.json
  - steps.1.action=reload
  - steps.1.item=docker.service
  node1 firewall_result:
  - changed=true
  - failed=false
  - backend=iptables
  - peers=["10.97.0.11", "10.97.0.12"]
  - rules.0.purpose=management
  - rules.0.protocol=tcp
  - rules.0.port=2377
  - rules.0.ipsec=false
  - rules.1.purpose=gossip-tcp
  - rules.1.protocol=tcp
  - rules.1.port=7946
  - rules.1.ipsec=false
  - rules.2.purpose=gossip-udp
  - rules.2.protocol=udp
  - rules.2.port=7946
  - rules.2.ipsec=false
  - rules.3.purpose=encryption
  - rules.3.protocol=esp
  - rules.3.ipsec=false
  - rules.4.purpose=data-path-ipsec
  - rules.4.protocol=udp
  - rules.4.port=4789
  - rules.4.ipsec=true
  - rules.5.purpose=data-path
  - rules.5.protocol=udp
  - rules.5.port=4789
  - rules.5.ipsec=false
  - reloads_firewalld=false
  - starts_firewalld=false
  - confirmation_pending=false
  - steps.0.action=rules
  - steps.0.item=IPv4
  - steps.1.action=rules
  - steps.1.item=IPv6
  - steps.2.action=boot
  - steps.2.item=meshwork-swarm-firewall.service
  node1 gwbridge_result: *id069
  node1 host_result: &id074
  - changed=true
  - failed=false
  - features.0.name=veth
  - features.0.supported=true
  - features.0.error=
  - features.1.name=bridge
  - features.1.supported=true
  - features.1.error=
  - features.2.name=vxlan
  - features.2.supported=true
  - features.2.error=
  - features.3.name=ipvs
  - features.3.supported=true
  - features.3.error=
  - features.4.name=mark
  - features.4.supported=true
  - features.4.error=
  - features.5.name=ipvs_match
  - features.5.supported=true
  - features.5.error=
  - features.6.name=redirect
  - features.6.supported=true
  - features.6.error=
  - features.7.name=addrtype
  - features.7.supported=true
  - features.7.error=
  - sysctls.net.bridge.bridge-nf-call-iptables=1
  - sysctls.net.ipv4.ip_forward=1
  - sysctls.net.netfilter.nf_conntrack_max=262144
  - files=["/etc/modules-load.d/meshwork-swarm.conf", "/etc/sysctl.d/99-zz-meshwork-swarm.conf"]
  - steps.0.action=set
  - steps.0.item=kernel parameters
  - steps.1.action=write
  - steps.1.item=/etc/sysctl.d/99-zz-meshwork-swarm.conf
  node1 ingress_network_result: *id070
  node1 networks_result:
  - changed=true
  - failed=false
  - networks.0.name=front
  - networks.0.driver=overlay
  - networks.0.scope=swarm
  - networks.0.subnets.0.subnet=10.20.1.0/24
  - networks.0.subnets.0.gateway=10.20.1.1
  - networks.0.attachable=true
  - networks.0.internal=false
  - networks.0.encrypted=false
  - networks.0.mtu=1450
  - networks.0.vnis=[4098]
  - networks.1.name=back
  - networks.1.driver=overlay
  - networks.1.scope=swarm
  - networks.1.subnets.0.subnet=10.20.2.0/24
  - networks.1.subnets.0.gateway=10.20.2.1
  - networks.1.attachable=false
  - networks.1.internal=false
  - networks.1.encrypted=true
  - networks.1.mtu=1424
  - networks.1.vnis=[4099]
  - networks.2.name=web-cache
  - networks.2.driver=overlay
  - networks.2.scope=swarm
  - networks.2.subnets.0.subnet=10.20.4.0/24
  - networks.2.subnets.0.gateway=10.20.4.1
  - networks.2.attachable=false
  - networks.2.internal=false
  - networks.2.encrypted=false
  - networks.2.mtu=1450
  - networks.2.vnis=[4102]
  - steps.0.action=remove
  - steps.0.item=network unused
  - steps.1.action=create
  - steps.1.item=network web-cache
  node1 nodes_result:
  - changed=true
  - failed=false
  - nodes.0.id=<node1>
  - nodes.0.hostname=node1
  - nodes.0.role=manager
  - nodes.0.availability=active
  - nodes.0.labels.zone=a
  - 'nodes.0.labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - nodes.0.address=10.97.0.11
  - nodes.0.state=ready
  - nodes.0.leader=true
  - nodes.0.reachability=reachable
  - nodes.0.engine_version=20.10.24+dfsg1
  - nodes.1.id=<node2>
  - nodes.1.hostname=node2
  - nodes.1.role=worker
  - nodes.1.availability=active
  - nodes.1.labels.zone=b
  - 'nodes.1.labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - nodes.1.address=10.97.0.12
  - nodes.1.state=ready
  - nodes.1.leader=false
  - nodes.1.reachability=
  - nodes.1.engine_version=20.10.24+dfsg1
  - steps.0.action=update
  - steps.0.item=node2
  node1 restore_result: [changed=false, failed=true]
  node1 rules: *id040
  node1 secrets_result: &id078
  - changed=true
  - failed=false
  - secrets.0.name=key
  - secrets.0.object=key-2
  - secrets.0.old_objects=["key"]
  - steps.0.action=create
  - steps.0.item=secret key-2
  - steps.1.action=update
  - steps.1.item=service web
  - steps.2.action=wait
  - steps.2.item=secrets
  node1 services_result:
  - changed=true
  - failed=false
  - services.0.name=web
  - services.0.mode=replicated
  - services.0.replicas=1
  - services.0.image=web:2@sha256:HEX
  - services.0.read_only=false
  - services.0.stop_grace_period=10s
  - services.0.secrets.0.source=key
  - services.0.secrets.0.target=key
  - services.0.secrets.0.uid=0
  - services.0.secrets.0.gid=0
  - services.0.secrets.0.mode=0444
  - services.0.configs.0.source=page
  - services.0.configs.0.target=/page
  - services.0.configs.0.uid=0
  - services.0.configs.0.gid=0
  - services.0.configs.0.mode=0444
  - services.0.networks.0.name=back
  - services.0.endpoint_mode=vip
  - services.0.publish.0.target_port=80
  - services.0.publish.0.published_port=8080
  - services.0.publish.0.protocol=tcp
  - services.0.publish.0.mode=ingress
  - services.0.publish.1.target_port=90
  - services.0.publish.1.published_port=9090
  - services.0.publish.1.protocol=tcp
  - services.0.publish.1.mode=ingress
  - services.0.update_config.parallelism=1
  - services.0.update_config.failure_action=pause
  - services.0.update_config.monitor=5s
  - services.0.update_config.order=stop-first
  - services.0.rollback_config.parallelism=1
  - services.0.rollback_config.failure_action=pause
  - services.0.rollback_config.monitor=5s
  - services.0.rollback_config.order=stop-first
  - services.0.restart_policy.condition=any
  - services.0.restart_policy.delay=5s
  - services.1.name=tick
  - services.1.mode=replicated-job
  - services.1.total_completions=0
  - services.1.max_concurrent=1
  - services.1.image=web:2@sha256:HEX
  - services.1.read_only=false
  - services.1.stop_grace_period=10s
  - services.1.healthcheck.disable=true
  - services.1.labels.meshwork.swarm.schedule=03:00
  - services.1.endpoint_mode=vip
  - services.1.restart_policy.condition=none
  - services.1.restart_policy.delay=5s
  - ports.web.0.target_port=80
  - ports.web.0.published_port=8080
  - ports.web.0.protocol=tcp
  - ports.web.0.mode=ingress
  - ports.web.1.target_port=90
  - ports.web.1.published_port=9090
  - ports.web.1.protocol=tcp
  - ports.web.1.mode=ingress
  - steps.0.action=remove
  - steps.0.item=service retired
  - steps.1.action=update
  - steps.1.item=service web
  - steps.2.action=create
  - steps.2.item=service tick
  - steps.3.action=remove
  - steps.3.item=secret key
  node1 stacks_result: [changed=true, failed=false, steps.0.action=update, steps.0.item=service shop_api]
  node1 volumes_result: &id075
  - changed=true
  - failed=false
  - volumes.0.name=data
  - volumes.0.driver=local
  - volumes.1.name=cache
  - volumes.1.driver=local
  - steps.0.action=create
  - steps.0.item=volume cache
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft: *id041
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id071
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/log/units: [reload docker.service]
  node2 Engine containers agent: *id008
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 containers_result: *id072
  node2 daemon_config_result: *id073
  node2 firewall_result:
  - changed=true
  - failed=false
  - backend=nftables
  - peers=["10.97.0.11", "10.97.0.12"]
  - rules.0.purpose=gossip-tcp
  - rules.0.protocol=tcp
  - rules.0.port=7946
  - rules.0.ipsec=false
  - rules.1.purpose=gossip-udp
  - rules.1.protocol=udp
  - rules.1.port=7946
  - rules.1.ipsec=false
  - rules.2.purpose=encryption
  - rules.2.protocol=esp
  - rules.2.ipsec=false
  - rules.3.purpose=data-path-ipsec
  - rules.3.protocol=udp
  - rules.3.port=4789
  - rules.3.ipsec=true
  - rules.4.purpose=data-path
  - rules.4.protocol=udp
  - rules.4.port=4789
  - rules.4.ipsec=false
  - reloads_firewalld=false
  - starts_firewalld=false
  - confirmation_pending=false
  - steps.0.action=rules
  - steps.0.item=inet meshwork_swarm
  - steps.1.action=boot
  - steps.1.item=meshwork-swarm-nftables.service
  node2 gwbridge_result: *id069
  node2 host_result: *id074
  node2 membership_result: &id080
  - changed=false
  - failed=false
  - membership.state=active
  - membership.role=worker
  - membership.node_id=<node2>
  - membership.node_addr=10.97.0.12
  - membership.listen_addr=0.0.0.0:2377
  - membership.data_path_addr=10.97.0.12
  - membership.data_path_port=0
  - membership.cluster_id=
  - membership.live_manager=false
  - membership.error=
  - membership.hostname=node2
  - membership.engine_version=26.1.5
  - membership.managers=["10.97.0.11:2377"]
  - membership.restart_needed=false
  node2 rules: *id043
  node2 volumes_result: *id075
  run: [exit code 0, node1 changed, node2 changed]
modules-check:
  node1 attachments_result:
  - changed=true
  - failed=false
  - attachments.0.container=agent
  - attachments.0.network=front
  - attachments.0.address=
  - steps.0.action=connect
  - steps.0.item=agent on front
  node1 backup_result:
  - changed=false
  - failed=true
  - path=/root/swarm.tar.gz
  - manifest.cluster_id=ID
  - manifest.node_id=<node1>
  - manifest.hostname=node1
  - manifest.node_addr=10.97.0.11
  - manifest.engine_version=26.1.5
  - manifest.autolock=false
  - manifest.created=TIME
  - manifest.nodes.0.id=<node1>
  - manifest.nodes.0.hostname=node1
  - manifest.nodes.0.role=manager
  - manifest.nodes.0.address=10.97.0.11
  - manifest.nodes.1.id=<node2>
  - manifest.nodes.1.hostname=node2
  - manifest.nodes.1.role=worker
  - manifest.nodes.1.address=10.97.0.12
  - manifest.nodes.2.id=<node3>
  - manifest.nodes.2.hostname=node3
  - manifest.nodes.2.role=worker
  - manifest.nodes.2.address=10.97.0.13
  - manifest.availability=
  - manifest.services=["retired", "shop_api", "web"]
  - manifest.secrets=["key"]
  node1 cluster_info_result: *id068
  node1 cluster_result: *id076
  node1 configs_result: [changed=false, failed=false, configs.0.name=page, configs.0.object=page]
  node1 containers_result: &id079
  - changed=true
  - failed=false
  - containers.0.name=agent
  - containers.0.image=agent:2
  - containers.0.restart=unless-stopped
  - containers.0.networks.0.name=bridge
  - containers.0.logging.driver=json-file
  - containers.0.logging.options.max-file=3
  - containers.0.running=true
  - steps.0.action=pull
  - steps.0.item=agent:2
  - steps.1.action=replace
  - steps.1.item=container agent
  node1 daemon_config_result: *id073
  node1 firewall_result: *id077
  node1 gwbridge_result: *id069
  node1 host_result: *id074
  node1 ingress_network_result: *id070
  node1 networks_result:
  - changed=true
  - failed=false
  - networks.0.name=front
  - networks.0.driver=overlay
  - networks.0.scope=swarm
  - networks.0.subnets.0.subnet=10.20.1.0/24
  - networks.0.subnets.0.gateway=10.20.1.1
  - networks.0.attachable=true
  - networks.0.internal=false
  - networks.0.encrypted=false
  - networks.0.mtu=1450
  - networks.0.vnis=[4098]
  - networks.1.name=back
  - networks.1.driver=overlay
  - networks.1.scope=swarm
  - networks.1.subnets.0.subnet=10.20.2.0/24
  - networks.1.subnets.0.gateway=10.20.2.1
  - networks.1.attachable=false
  - networks.1.internal=false
  - networks.1.encrypted=true
  - networks.1.mtu=1424
  - networks.1.vnis=[4099]
  - networks.2.name=web-cache
  - networks.2.driver=overlay
  - networks.2.scope=swarm
  - networks.2.subnets.0.subnet=10.20.4.0/24
  - networks.2.attachable=false
  - networks.2.internal=false
  - networks.2.encrypted=false
  - networks.2.mtu=1450
  - steps.0.action=create
  - steps.0.item=network web-cache
  node1 nodes_result:
  - changed=true
  - failed=false
  - nodes.0.id=<node1>
  - nodes.0.hostname=node1
  - nodes.0.role=manager
  - nodes.0.availability=active
  - nodes.0.labels.zone=a
  - 'nodes.0.labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - nodes.0.address=10.97.0.11
  - nodes.0.state=ready
  - nodes.0.leader=true
  - nodes.0.reachability=reachable
  - nodes.0.engine_version=20.10.24+dfsg1
  - nodes.1.id=<node2>
  - nodes.1.hostname=node2
  - nodes.1.role=worker
  - nodes.1.availability=active
  - nodes.1.labels.zone=b
  - 'nodes.1.labels.io.meshwork.swarm.labels={"zone": "HEX"}'
  - nodes.1.address=10.97.0.12
  - nodes.1.state=ready
  - nodes.1.leader=false
  - nodes.1.reachability=
  - nodes.1.engine_version=20.10.24+dfsg1
  - nodes.2.id=<node3>
  - nodes.2.hostname=node3
  - nodes.2.role=worker
  - nodes.2.availability=active
  - nodes.2.address=10.97.0.13
  - nodes.2.state=down
  - nodes.2.leader=false
  - nodes.2.reachability=
  - nodes.2.engine_version=20.10.24+dfsg1
  - steps.0.action=update
  - steps.0.item=node2
  node1 restore_result: [changed=false, failed=true]
  node1 secrets_result: *id078
  node1 services_result:
  - changed=true
  - failed=false
  - services.0.name=web
  - services.0.mode=replicated
  - services.0.replicas=1
  - services.0.image=web:2@sha256:HEX
  - services.0.read_only=false
  - services.0.stop_grace_period=10s
  - services.0.secrets.0.source=key
  - services.0.secrets.0.target=key
  - services.0.secrets.0.uid=0
  - services.0.secrets.0.gid=0
  - services.0.secrets.0.mode=0444
  - services.0.configs.0.source=page
  - services.0.configs.0.target=/page
  - services.0.configs.0.uid=0
  - services.0.configs.0.gid=0
  - services.0.configs.0.mode=0444
  - services.0.networks.0.name=back
  - services.0.endpoint_mode=vip
  - services.0.publish.0.target_port=80
  - services.0.publish.0.published_port=8080
  - services.0.publish.0.protocol=tcp
  - services.0.publish.0.mode=ingress
  - services.0.update_config.parallelism=1
  - services.0.update_config.failure_action=pause
  - services.0.update_config.monitor=5s
  - services.0.update_config.order=stop-first
  - services.0.rollback_config.parallelism=1
  - services.0.rollback_config.failure_action=pause
  - services.0.rollback_config.monitor=5s
  - services.0.rollback_config.order=stop-first
  - services.0.restart_policy.condition=any
  - services.0.restart_policy.delay=5s
  - services.1.name=tick
  - services.1.mode=replicated-job
  - services.1.total_completions=0
  - services.1.max_concurrent=1
  - services.1.image=web:2@sha256:HEX
  - services.1.read_only=false
  - services.1.stop_grace_period=10s
  - services.1.healthcheck.disable=true
  - services.1.labels.meshwork.swarm.schedule=03:00
  - services.1.endpoint_mode=vip
  - services.1.restart_policy.condition=none
  - services.1.restart_policy.delay=5s
  - ports.web.0.target_port=80
  - ports.web.0.published_port=8080
  - ports.web.0.protocol=tcp
  - ports.web.0.mode=ingress
  - steps.0.action=update
  - steps.0.item=service web
  - steps.1.action=create
  - steps.1.item=service tick
  node1 stacks_result: [changed=true, failed=false, steps.0.action=update, steps.0.item=service shop_api]
  node1 volumes_result: *id075
  node2 containers_result: *id079
  node2 daemon_config_result: *id073
  node2 firewall_result:
  - changed=false
  - failed=false
  - backend=nftables
  - peers=["10.97.0.11", "10.97.0.12"]
  - rules.0.purpose=gossip-tcp
  - rules.0.protocol=tcp
  - rules.0.port=7946
  - rules.0.ipsec=false
  - rules.1.purpose=gossip-udp
  - rules.1.protocol=udp
  - rules.1.port=7946
  - rules.1.ipsec=false
  - rules.2.purpose=encryption
  - rules.2.protocol=esp
  - rules.2.ipsec=false
  - rules.3.purpose=data-path-ipsec
  - rules.3.protocol=udp
  - rules.3.port=4789
  - rules.3.ipsec=true
  - rules.4.purpose=data-path
  - rules.4.protocol=udp
  - rules.4.port=4789
  - rules.4.ipsec=false
  - reloads_firewalld=false
  - starts_firewalld=false
  - confirmation_pending=false
  node2 gwbridge_result: *id069
  node2 host_result: *id074
  node2 membership_result: *id080
  node2 volumes_result: *id075
  run: [exit code 0, node1 changed, node2 changed]
modules-serial:
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id081
  node1 Engine networks front: [CONNECT, Container=<agent>]
  node1 attachments_result: *id067
  node1 backup_result: *id082
  node1 cluster_info_result: *id068
  node1 cluster_result: *id083
  node1 configs_result: [changed=false, failed=false, configs.0.name=page, configs.0.object=page]
  node1 containers_result: *id084
  node1 daemon_config_result: *id085
  node1 firewall_result: *id077
  node1 gwbridge_result: *id069
  node1 host_result: *id086
  node1 ingress_network_result: *id070
  node1 networks_result: *id087
  node1 nodes_result: *id088
  node1 restore_result: [changed=false, failed=true]
  node1 secrets_result: [changed=false, failed=false, secrets.0.name=key, secrets.0.object=key]
  node1 services_result: *id089
  node1 stacks_result: [changed=false, failed=false]
  node1 volumes_result: [changed=false, failed=false, volumes.0.name=data, volumes.0.driver=local]
  run: [exit code 0, node1 changed]
manual-readme:
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"search_api": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": null, "is_closed": false, "is_created": true, "patch": {}}}, "stack": "search", "time": "", "unverified": {}, "values_before": {}}'
  - Labels.com.docker.stack.namespace=search
  - Labels.io.meshwork.swarm.release=stack search
  - Name=meshwork.swarm.release.HEX.1
  node1 Engine networks private:
  - CREATE
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.20.9.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=private
  - Options.encrypted=
  - Scope=swarm
  node1 Engine networks search_default:
  - CREATE
  - Attachable=false
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.255.254.0/24
  - Internal=false
  - Labels.com.docker.stack.namespace=search
  - Name=search_default
  - Scope=swarm
  node1 Engine networks second:
  - CREATE
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.20.8.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=second
  - Options.encrypted=
  - Scope=swarm
  node1 Engine services search_api:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.com.docker.stack.image=api:1
  - Labels.com.docker.stack.namespace=search
  - Name=search_api
  - TaskTemplate.ContainerSpec.Env=["MODE=production"]
  - TaskTemplate.ContainerSpec.Image=api:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Labels.com.docker.stack.namespace=search
  - TaskTemplate.Networks.0.Aliases=["api"]
  - TaskTemplate.Networks.0.Target=search_default
  node1 Engine services shop:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.owned=true
  - Labels.io.meshwork.swarm.team=shop
  - Name=shop
  - TaskTemplate.ContainerSpec.Image=shop:1.4@sha256:HEX
  node1 Engine services web: [UPDATE, Mode.Replicated.Replicas=6, TaskTemplate.ContainerSpec.Isolation=default, TaskTemplate.ForceUpdate=0, TaskTemplate.Runtime=container]
  run: [exit code 0, node1 changed]
manual-roles:
  node1 Engine configs meshwork.swarm.release.HEX.1: *id058
  node1 Engine images: [CREATE, query.fromImage=nginx, query.tag=1.27, CREATE, query.fromImage=api, query.tag=1.4]
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks back: *id061
  node1 Engine networks ingress: &id092
  - CREATE
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Gateway=10.20.0.1
  - IPAM.Config.0.Subnet=10.20.0.0/24
  - Ingress=true
  - Labels.io.meshwork.swarm.owned=true
  - Name=ingress
  node1 Engine networks shop_default: *id090
  node1 Engine nodes node1: *id027
  node1 Engine services shop_api:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.com.docker.stack.image=api:1.4
  - Labels.com.docker.stack.namespace=shop
  - Name=shop_api
  - TaskTemplate.ContainerSpec.Env=["MODE=production"]
  - TaskTemplate.ContainerSpec.Image=api:1.4@sha256:HEX
  - TaskTemplate.ContainerSpec.Labels.com.docker.stack.namespace=shop
  - TaskTemplate.Networks.0.Aliases=["api"]
  - TaskTemplate.Networks.0.Target=shop_default
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=80
  - Labels.io.meshwork.swarm.owned=true
  - Mode.Replicated.Replicas=3
  - Name=web
  - TaskTemplate.ContainerSpec.Image=nginx:1.27@sha256:HEX
  node1 Engine swarm: [INIT, AdvertiseAddr=10.97.0.11, Availability=active, 'DefaultAddrPool=["10.30.0.0/16"]', 'ListenAddr=0.0.0.0:2377', Spec.Name=default, SubnetSize=24]
  node2 Engine images: [CREATE, query.fromImage=nginx, query.tag=1.27, CREATE, query.fromImage=api, query.tag=1.4]
  node2 Engine swarm: *id025
  run: [exit code 0, node1 changed, node2 changed]
manual-maintenance:
  node1 Engine nodes node2: [UPDATE, Availability=drain, UPDATE, Availability=active]
  run: [exit code 0, node1 changed]
manual-import:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/rules.v4: *id036
  node1 /etc/meshwork-swarm/firewall/rules.v6: *id037
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id091
  node1 /var/log/units: *id015
  node1 Engine configs meshwork.swarm.release.HEX.1: *id038
  node1 Engine configs meshwork.swarm.release.HEX.2: *id039
  node1 Engine containers agent: *id008
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks web-cache: *id016
  node1 Engine nodes node1: [UPDATE, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=b]
  node1 Engine secrets key-2: *id017
  node1 Engine services shop_api: *id018
  node1 Engine services tick: *id047
  node1 Engine services web: *id030
  node1 Engine swarm: *id020
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 rules: *id040
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft: *id041
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id091
  node2 /var/log/units: *id021
  node2 Engine containers agent: *id008
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 rules: *id043
  run: [exit code 0, node1 changed, node2 changed]
molecule-default:
  node1 /etc/docker/daemon.json: [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '}', '}']
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: &id093
  - mode=644
  - net.bridge.bridge-nf-call-iptables = 1
  - net.ipv4.neigh.default.gc_thresh1 = 8192
  - net.ipv4.neigh.default.gc_thresh2 = 49152
  - net.ipv4.neigh.default.gc_thresh3 = 65536
  node1 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node1 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /srv/cache: ['folder, mode=750']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: &id094 [mode=600, '{"format_version": 1, "keys": {"log-opts": {"max-file": "HEX", "max-size": "HEX"}}, "previous": {}}']
  node1 /var/log/units:
  - restart docker.service
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-firewall.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-swarm-containers.service
  - disable meshwork-swarm-guard.service
  - disable meshwork-swarm-firewall.service
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {}, "stack": "", "time": "", "unverified": {"agent": {"before": {}, "earlier": null, "fingerprints": ["HEX"], "service_id": "", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service agent
  - Labels.io.meshwork.swarm.unproved=agent
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {}, "stack": "", "time": "", "unverified": {"web": {"before": {}, "earlier": null, "fingerprints": ["HEX"], "service_id": "", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine containers cache:
  - CREATE
  - HostConfig.Mounts.0.ReadOnly=false
  - HostConfig.Mounts.0.Source=cache-data
  - HostConfig.Mounts.0.Target=/data
  - HostConfig.Mounts.0.Type=volume
  - HostConfig.Mounts.1.ReadOnly=true
  - HostConfig.Mounts.1.Source=/srv/cache
  - HostConfig.Mounts.1.Target=/files
  - HostConfig.Mounts.1.Type=bind
  - HostConfig.NetworkMode=front
  - HostConfig.PortBindings.8080/tcp.0.HostIp=127.0.0.1
  - HostConfig.PortBindings.8080/tcp.0.HostPort=8700
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=meshwork-lab:1
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=cache
  - START
  node1 Engine images: [CREATE, query.fromImage=meshwork-lab, query.tag=1]
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks back:
  - CREATE
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Gateway=10.20.2.1
  - IPAM.Config.0.Subnet=10.20.2.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=back
  - Options.encrypted=
  - Scope=swarm
  node1 Engine networks front:
  - CREATE
  - Attachable=true
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Gateway=10.20.1.1
  - IPAM.Config.0.Subnet=10.20.1.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=front
  - Scope=swarm
  node1 Engine networks ingress: *id092
  node1 Engine nodes ID: *id027
  node1 Engine services agent:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=host
  - EndpointSpec.Ports.0.PublishedPort=9100
  - EndpointSpec.Ports.0.TargetPort=8080
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Name=agent
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=front
  - TaskTemplate.Placement.Constraints=["node.role == worker"]
  - REMOVE
  node1 Engine services api:
  - CREATE
  - EndpointSpec.Mode=dnsrr
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Mode.Replicated.Replicas=2
  - Name=api
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=back
  - REMOVE
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=8080
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Mode.Replicated.Replicas=2
  - Name=web
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Aliases=["www"]
  - TaskTemplate.Networks.0.Target=front
  - TaskTemplate.Networks.1.Target=back
  - UpdateConfig.Delay=0
  - UpdateConfig.FailureAction=pause
  - UpdateConfig.MaxFailureRatio=0
  - UpdateConfig.Monitor=5000000000
  - UpdateConfig.Order=start-first
  - UpdateConfig.Parallelism=1
  - REMOVE
  node1 Engine swarm:
  - INIT
  - AdvertiseAddr=10.97.0.11
  - Availability=active
  - DefaultAddrPool=["10.30.0.0/16"]
  - ListenAddr=0.0.0.0:2377
  - Spec.Name=default
  - Spec.Orchestration.TaskHistoryRetentionLimit=3
  - SubnetSize=24
  - LEAVE
  - query.force=True
  node1 Engine volumes cache-data: [CREATE, DriverOpts.device=tmpfs, DriverOpts.o=size=1m, DriverOpts.type=tmpfs, Labels.io.meshwork.swarm.owned=true, Name=cache-data]
  node2 /etc/docker/daemon.json: [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '}', '}']
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node2 /srv/cache: ['folder, mode=750']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id094
  node2 /var/log/units:
  - restart docker.service
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-firewall.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-swarm-containers.service
  - disable meshwork-swarm-containers.service
  - disable meshwork-swarm-guard.service
  - disable meshwork-swarm-firewall.service
  node2 Engine containers cache:
  - CREATE
  - HostConfig.Mounts.0.ReadOnly=false
  - HostConfig.Mounts.0.Source=cache-data
  - HostConfig.Mounts.0.Target=/data
  - HostConfig.Mounts.0.Type=volume
  - HostConfig.Mounts.1.ReadOnly=true
  - HostConfig.Mounts.1.Source=/srv/cache
  - HostConfig.Mounts.1.Target=/files
  - HostConfig.Mounts.1.Type=bind
  - HostConfig.NetworkMode=front
  - HostConfig.PortBindings.8080/tcp.0.HostIp=127.0.0.1
  - HostConfig.PortBindings.8080/tcp.0.HostPort=8700
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=meshwork-lab:1
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=cache
  - START
  - STOP
  - REMOVE
  node2 Engine images: [CREATE, query.fromImage=meshwork-lab, query.tag=1]
  node2 Engine swarm: [JOIN, AdvertiseAddr=10.97.0.12, Availability=active, JoinToken=TOKEN, 'ListenAddr=0.0.0.0:2377', 'RemoteAddrs=["10.97.0.11:2377"]', LEAVE, query.force=True]
  node2 Engine volumes cache-data: [CREATE, DriverOpts.device=tmpfs, DriverOpts.o=size=1m, DriverOpts.type=tmpfs, Labels.io.meshwork.swarm.owned=true, Name=cache-data, REMOVE]
  run: [exit code 0, node1 changed, node2 changed]
molecule-teams:
  node1 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node1 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node1 /etc/systemd/system/meshwork-swarm-firewall.service: *id095
  node1 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node1 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /usr/local/lib/meshwork-swarm: [Python files]
  node1 /var/log/units: &id096
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-firewall.service
  - stop meshwork-swarm-firewall-rollback.service
  node1 Engine configs meshwork.swarm.release.HEX.1:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {}, "stack": "", "time": "", "unverified": {"shop": {"before": {}, "earlier": null, "fingerprints": ["HEX"], "service_id": "", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service shop
  - Labels.io.meshwork.swarm.unproved=shop
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 8080}]}, "TaskTemplate": {"ContainerSpec": {"Configs": null, "Isolation": "default", "Mounts": null, "Secrets": null}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "", "unverified": {"shop": {"before": {"port 8080/tcp of service shop": true}, "earlier": {"fingerprint": "HEX", "patch": {"EndpointSpec": {"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 8080}]}, "TaskTemplate": {"ContainerSpec": {"Configs": null, "Isolation": "default", "Mounts": null, "Secrets": null}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}, "fingerprints": ["HEX", "HEX"], "service_id": "<shop>", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service shop
  - Labels.io.meshwork.swarm.unproved=shop
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {}, "stack": "", "time": "", "unverified": {"exporter": {"before": {}, "earlier": null, "fingerprints": ["HEX"], "service_id": "", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service exporter
  - Labels.io.meshwork.swarm.unproved=exporter
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine configs meshwork.swarm.release.HEX.2:
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {"shop": {"after": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "attempt": null, "before": {"fingerprints": ["HEX"], "places": {}, "used": [], "values": {}}, "is_closed": false, "is_created": false, "patch": {"EndpointSpec": {"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 8080}]}, "TaskTemplate": {"ContainerSpec": {"Configs": null, "Isolation": "default", "Mounts": null, "Secrets": null}, "ForceUpdate": 0, "Resources": null, "Runtime": "container"}}}}, "stack": "", "time": "TIME", "unverified": {}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service shop
  - Name=meshwork.swarm.release.HEX.2
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks ingress: [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.42.0.0/24, Ingress=true, Labels.io.meshwork.swarm.owned=true, Name=ingress]
  node1 Engine networks payments: [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.42.2.0/24, Labels.io.meshwork.swarm.owned=true, Name=payments, Scope=swarm]
  node1 Engine networks shared: [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.42.1.0/24, Labels.io.meshwork.swarm.owned=true, Name=shared, Scope=swarm]
  node1 Engine nodes node1: *id027
  node1 Engine services checkout:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.owned=true
  - Labels.io.meshwork.swarm.team=shop
  - Name=checkout
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=payments
  node1 Engine services exporter:
  - CREATE
  - EndpointSpec.Mode=dnsrr
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=host
  - EndpointSpec.Ports.0.PublishedPort=9100
  - EndpointSpec.Ports.0.TargetPort=8080
  - Labels.io.meshwork.swarm.owned=true
  - Labels.io.meshwork.swarm.team=metrics
  - Name=exporter
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=shared
  node1 Engine services shop:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=8080
  - Labels.io.meshwork.swarm.owned=true
  - Labels.io.meshwork.swarm.team=shop
  - Mode.Replicated.Replicas=2
  - Name=shop
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=shared
  - TaskTemplate.Networks.1.Target=payments
  - TaskTemplate.Placement.MaxReplicas=1
  - UPDATE
  - 'Labels.io.meshwork.swarm.cutover={"format_version": 1, "replicas": 2}'
  - Mode.Replicated.Replicas=0
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ForceUpdate=0
  - TaskTemplate.Networks.0.Target=<shared>
  - TaskTemplate.Networks.1.Target=<payments>
  - TaskTemplate.Runtime=container
  - UPDATE
  - '- Labels.io.meshwork.swarm.cutover={"format_version": 1, "replicas": 2}'
  - '- TaskTemplate.ContainerSpec.Isolation=default'
  - '- TaskTemplate.Runtime=container'
  - EndpointSpec.Mode=dnsrr
  - EndpointSpec.Ports.0.PublishMode=host
  - Mode.Replicated.Replicas=2
  - TaskTemplate.ForceUpdate=1
  - TaskTemplate.Networks.0.Target=shared
  - TaskTemplate.Networks.1.Target=payments
  - UPDATE
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.Networks.0.Target=<shared>
  - TaskTemplate.Networks.1.Target=<payments>
  - TaskTemplate.Runtime=container
  node1 Engine swarm: &id098 [INIT, AdvertiseAddr=10.97.0.11, Availability=active, 'ListenAddr=0.0.0.0:2377', Spec.Name=default, SubnetSize=24]
  node1 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-4 src "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 "published, other clients" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-6 src "published" -j RETURN
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  node2 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node2 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node2 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node2 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node2 /etc/systemd/system/meshwork-swarm-firewall.service: *id095
  node2 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node2 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node2 /usr/local/lib/meshwork-swarm: [Python files]
  node2 /var/log/units: *id096
  node2 Engine swarm: *id025
  node2 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-4 src "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 "published, other clients" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 -m set --match-set meshwork-swarm-6 src "published" -j RETURN
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 9100 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  run: [exit code 0, node1 changed, node2 changed]
molecule-encrypted:
  node1 /etc/docker/daemon.json: [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '}', '}']
  node1 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node1 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - :MESHWORK-OUTPUT - [0:0]
  - '-A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
  - COMMIT
  node1 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - :MESHWORK-OUTPUT - [0:0]
  - '-A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
  - COMMIT
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node1 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node1 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node1 /etc/systemd/system/meshwork-swarm-firewall.service: &id099
  - mode=644
  - '[Unit]'
  - Description=Firewall rules for Docker Swarm (meshwork.swarm)
  - DefaultDependencies=no
  - Wants=network-pre.target meshwork-swarm-peers.service
  - After=local-fs.target systemd-modules-load.service meshwork-swarm-peers.service
  - After=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service
  - PartOf=netfilter-persistent.service iptables.service ip6tables.service
  - ReloadPropagatedFrom=netfilter-persistent.service iptables.service ip6tables.service
  - Before=network-pre.target docker.service shutdown.target
  - Before=firewall.service
  - Conflicts=shutdown.target
  - '[Service]'
  - Type=oneshot
  - RemainAfterExit=yes
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecStart=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecStart=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || ip6tables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecReload=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || ip6tables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'''
  - '[Install]'
  - WantedBy=multi-user.target
  node1 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node1 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /usr/local/lib/meshwork-swarm: [Python files]
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id094
  node1 /var/log/units: *id097
  node1 Engine configs meshwork.swarm.release.HEX.1: &id100
  - CREATE
  - 'Data={"format_version": 2, "is_open": false, "is_rolled_back": false, "services": {}, "stack": "", "time": "", "unverified": {"web": {"before": {}, "earlier": null, "fingerprints": ["HEX"], "service_id": "", "time": ""}}, "values_before": {}}'
  - Labels.io.meshwork.swarm.release=service web
  - Labels.io.meshwork.swarm.unproved=web
  - Name=meshwork.swarm.release.HEX.1
  - REMOVE
  node1 Engine containers store-node1:
  - CREATE
  - Env=["MESSAGE=records of node1"]
  - HostConfig.NetworkMode=private
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=meshwork-lab:1
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=store-node1
  - START
  node1 Engine images: [CREATE, query.fromImage=meshwork-lab, query.tag=1]
  node1 Engine networks ID: [REMOVE]
  node1 Engine networks ingress:
  - CREATE
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Gateway=10.41.0.1
  - IPAM.Config.0.Subnet=10.41.0.0/24
  - Ingress=true
  - Labels.io.meshwork.swarm.owned=true
  - Name=ingress
  node1 Engine networks plain:
  - CREATE
  - Attachable=true
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.41.2.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=plain
  - Scope=swarm
  - CONNECT
  - Container=<store-node1>
  node1 Engine networks private:
  - CREATE
  - Attachable=true
  - CheckDuplicate=true
  - Driver=overlay
  - IPAM.Config.0.Subnet=10.41.1.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=private
  - Options.encrypted=
  - Scope=swarm
  node1 Engine nodes node1: *id027
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=8080
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Name=web
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=private
  - TaskTemplate.Placement.Constraints=["node.role == worker"]
  node1 Engine swarm: *id098
  node1 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src "encryption" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src "data-path-ipsec" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src "encryption" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src "data-path-ipsec" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT
  node2 /etc/docker/daemon.json: [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '}', '}']
  node2 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node2 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node2 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - :MESHWORK-OUTPUT - [0:0]
  - '-A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
  - COMMIT
  node2 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - :MESHWORK-OUTPUT - [0:0]
  - '-A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
  - COMMIT
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node2 /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service: [link to /etc/systemd/system/meshwork-swarm-containers.service]
  node2 /etc/systemd/system/meshwork-swarm-containers.service: *id003
  node2 /etc/systemd/system/meshwork-swarm-firewall.service: *id099
  node2 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node2 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node2 /usr/local/lib/meshwork-swarm: [Python files]
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id094
  node2 /var/log/units: *id097
  node2 Engine containers store-node2:
  - CREATE
  - Env=["MESSAGE=records of node2"]
  - HostConfig.NetworkMode=private
  - HostConfig.RestartPolicy.Name=unless-stopped
  - Image=meshwork-lab:1
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - query.name=store-node2
  - START
  node2 Engine images: [CREATE, query.fromImage=meshwork-lab, query.tag=1]
  node2 Engine networks plain: [CONNECT, Container=<store-node2>]
  node2 Engine swarm: *id025
  node2 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src "encryption" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src "data-path-ipsec" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists "programs" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-6 src "encryption" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-6 src "data-path-ipsec" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A OUTPUT -p udp "packets of programs on this host" -j MESHWORK-OUTPUT
  run: [exit code 0, node1 changed, node2 changed]
molecule-data-path:
  node1 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node1 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - COMMIT
  node1 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - COMMIT
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node1 /etc/systemd/system/meshwork-swarm-firewall.service: &id101
  - mode=644
  - '[Unit]'
  - Description=Firewall rules for Docker Swarm (meshwork.swarm)
  - DefaultDependencies=no
  - Wants=network-pre.target meshwork-swarm-peers.service
  - After=local-fs.target systemd-modules-load.service meshwork-swarm-peers.service
  - After=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service
  - PartOf=netfilter-persistent.service iptables.service ip6tables.service
  - ReloadPropagatedFrom=netfilter-persistent.service iptables.service ip6tables.service
  - Before=network-pre.target docker.service shutdown.target
  - Before=firewall.service
  - Conflicts=shutdown.target
  - '[Service]'
  - Type=oneshot
  - RemainAfterExit=yes
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecStart=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecStart=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecStart=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecStart=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
  - ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
  - 'ExecReload=/bin/sh -c ''iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
  - ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
  - ExecReload=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
  - 'ExecReload=/bin/sh -c ''ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'''
  - '[Install]'
  - WantedBy=multi-user.target
  node1 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node1 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /usr/local/lib/meshwork-swarm: [Python files]
  node1 /var/log/units: *id096
  node1 Engine configs meshwork.swarm.release.HEX.1: *id100
  node1 Engine networks apps: [CREATE, CheckDuplicate=true, Driver=overlay, IPAM.Config.0.Subnet=10.77.0.0/24, Labels.io.meshwork.swarm.owned=true, Name=apps, Scope=swarm]
  node1 Engine networks lan: [CREATE, CheckDuplicate=true, ConfigFrom.Network=lan-config, Driver=macvlan, Name=lan, Scope=swarm]
  node1 Engine networks lan-config:
  - CREATE
  - CheckDuplicate=true
  - ConfigOnly=true
  - IPAM.Config.0.Gateway=10.97.1.1
  - IPAM.Config.0.IPRange=10.97.1.64/27
  - IPAM.Config.0.Subnet=10.97.1.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=lan-config
  - Options.parent=eth0.10
  node1 Engine services sensor:
  - CREATE
  - EndpointSpec.Mode=dnsrr
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Name=sensor
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=lan
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=8080
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Name=web
  - TaskTemplate.ContainerSpec.Image=meshwork-lab:1@sha256:HEX
  - TaskTemplate.Networks.0.Target=apps
  node1 Engine swarm: [INIT, AdvertiseAddr=10.97.0.11, Availability=active, DataPathPort=7789, 'ListenAddr=0.0.0.0:2377', Spec.Name=default, SubnetSize=24]
  node1 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  node2 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node2 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node2 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - COMMIT
  node2 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - COMMIT
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node2 /etc/systemd/system/meshwork-swarm-firewall.service: *id101
  node2 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node2 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node2 /usr/local/lib/meshwork-swarm: [Python files]
  node2 /var/log/units: *id096
  node2 Engine networks lan-config:
  - CREATE
  - CheckDuplicate=true
  - ConfigOnly=true
  - IPAM.Config.0.Gateway=10.97.1.1
  - IPAM.Config.0.IPRange=10.97.1.96/27
  - IPAM.Config.0.Subnet=10.97.1.0/24
  - Labels.io.meshwork.swarm.owned=true
  - Name=lan-config
  - Options.parent=eth0.10
  node2 Engine swarm: *id025
  node2 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 7789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 7789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  run: [exit code 0, node1 changed, node2 changed]
molecule-ha:
  node1 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node1 /etc/meshwork-swarm/firewall/peers.v4: [add meshwork-swarm-4 10.97.0.13]
  node1 /etc/meshwork-swarm/jobs/tick.json: *id009
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node1 /etc/systemd/system/meshwork-job-tick.service: *id010
  node1 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node1 /etc/systemd/system/meshwork-jobs.service: *id012
  node1 /etc/systemd/system/meshwork-jobs.timer: *id013
  node1 /etc/systemd/system/meshwork-run-tick.service: *id014
  node1 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node1 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id091
  node1 /var/log/units: *id015
  node1 Engine configs meshwork.swarm.release.HEX.1: *id033
  node1 Engine configs meshwork.swarm.release.HEX.2: *id034
  node1 Engine containers agent: *id022
  node1 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node1 Engine networks web-cache: *id016
  node1 Engine nodes node1: [UPDATE, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=b]
  node1 Engine nodes node2: [UPDATE, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=b, Role=manager]
  node1 Engine nodes node3: [UPDATE, Availability=drain, Role=worker, REMOVE, query.force=True]
  node1 Engine secrets key-2: *id017
  node1 Engine services shop_api: *id018
  node1 Engine services tick: *id047
  node1 Engine services web: *id028
  node1 Engine swarm: *id020
  node1 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node1 rules: [ipset add meshwork-swarm-4 10.97.0.13]
  node2 /etc/docker/daemon.json: ['- "max-concurrent-downloads": 4', '"max-concurrent-downloads": 6']
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - '- add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12 }'
  - add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12, 10.97.0.13 }
  - 'add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 2377 accept comment "meshwork.swarm: management"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 tcp dport 2377 accept comment "meshwork.swarm: management"'
  node2 /etc/meshwork-swarm/jobs/tick.json: *id009
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: [net.netfilter.nf_conntrack_max = 262144]
  node2 /etc/systemd/system/meshwork-job-tick.service: *id010
  node2 /etc/systemd/system/meshwork-job-tick.timer: *id011
  node2 /etc/systemd/system/meshwork-jobs.service: *id012
  node2 /etc/systemd/system/meshwork-jobs.timer: *id013
  node2 /etc/systemd/system/meshwork-run-tick.service: *id014
  node2 /etc/systemd/system/timers.target.wants/meshwork-job-tick.timer: [link to /etc/systemd/system/meshwork-job-tick.timer]
  node2 /etc/systemd/system/timers.target.wants/meshwork-jobs.timer: [link to /etc/systemd/system/meshwork-jobs.timer]
  node2 /proc/sys/net/netfilter/nf_conntrack_max: ['- 131072', '262144']
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id091
  node2 /var/log/units: *id015
  node2 Engine containers agent: *id022
  node2 Engine images: [CREATE, query.fromImage=agent, query.tag=2]
  node2 Engine volumes cache: [CREATE, Labels.io.meshwork.swarm.owned=true, Name=cache]
  node2 rules: ['- nft 10.97.0.11 10.97.0.12', nft 10.97.0.11 10.97.0.12 10.97.0.13, nft @peers4 tcp 2377 accept "management", nft @peers6 tcp 2377 accept "management"]
  run: [exit code 4, node1 changed, node2 changed, node3 unreachable]
workload-site:
  node1 /etc/docker/daemon.json: [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '}', '}']
  node1 /etc/meshwork-swarm/backups/dump.json: &id103
  - mode=600
  - '{"command": ["cat", "/data/rows"], "database": "", "env": {"RESTIC_PASSWORD": "hunter22"}, "external_database": false, "folders": [], "forget_without_origin": false, "format_version": 1, "healthchecks_url": "", "keep": {"daily": 7, "last": 3, "monthly": 6, "weekly": 4}, "name": "dump", "ntfy_url": "", "pause": false, "repository": "/mnt/backups", "restore_command": ["tee", "/data/rows"], "restore_from": "", "restore_only": false, "saved_as": {}, "schedule": "daily", "service": "db", "ssh_key": "", "ssh_known_hosts": "", "test_command": [], "test_healthchecks_url": "", "test_read_percent": 10, "test_schedule": "", "timeout": 3600, "volumes": []}'
  node1 /etc/meshwork-swarm/backups/files.json: &id104
  - mode=600
  - '{"command": [], "database": "", "env": {"RESTIC_PASSWORD": "hunter22"}, "external_database": false, "folders": [], "forget_without_origin": false, "format_version": 1, "healthchecks_url": "", "keep": {"daily": 7, "last": 3, "monthly": 6, "weekly": 4}, "name": "files", "ntfy_url": "", "pause": false, "repository": "/mnt/backups", "restore_command": [], "restore_from": "", "restore_only": false, "saved_as": {}, "schedule": "daily", "service": "db", "ssh_key": "", "ssh_known_hosts": "", "test_command": ["grep", "started", "/data/rows"], "test_healthchecks_url": "", "test_read_percent": 10, "test_schedule": "", "timeout": 3600, "volumes": ["db"]}'
  node1 /etc/meshwork-swarm/firewall/peers.v4: *id056
  node1 /etc/meshwork-swarm/firewall/peers.v6: [mode=644, 'create meshwork-swarm-6 hash:ip family inet6']
  node1 /etc/meshwork-swarm/firewall/rules.v4:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/meshwork-swarm/firewall/rules.v6:
  - mode=644
  - '*filter'
  - :MESHWORK-SWARM - [0:0]
  - '-A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: management" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT'
  - '-A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT'
  - '-A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - '-A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited'
  - COMMIT
  - '*mangle'
  - :MESHWORK-PUBLISHED - [0:0]
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: published" -j RETURN'
  - '-A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP'
  - COMMIT
  node1 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node1 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node1 /etc/systemd/system/meshwork-backup-dump.service: &id105
  - mode=644
  - '[Unit]'
  - Description=Backup dump of swarm_backups
  - Wants=network-online.target
  - After=network-online.target remote-fs.target docker.service
  - '[Service]'
  - Type=oneshot
  - User=root
  - ExecStart="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/backup.py make dump
  - ExecStopPost="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/backup.py finish dump
  - TimeoutStartSec=3720
  node1 /etc/systemd/system/meshwork-backup-dump.timer: &id106 [mode=644, '[Unit]', Description=Backup dump of swarm_backups, '[Timer]', OnCalendar=daily, AccuracySec=1s, Persistent=true, '[Install]', WantedBy=timers.target]
  node1 /etc/systemd/system/meshwork-backup-files.service: &id107
  - mode=644
  - '[Unit]'
  - Description=Backup files of swarm_backups
  - Wants=network-online.target
  - After=network-online.target remote-fs.target docker.service
  - '[Service]'
  - Type=oneshot
  - User=root
  - ExecStart="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/backup.py make files
  - ExecStopPost="/usr/bin/python3" -I /usr/local/lib/meshwork-swarm/backup.py finish files
  - TimeoutStartSec=3720
  node1 /etc/systemd/system/meshwork-backup-files.timer: &id108 [mode=644, '[Unit]', Description=Backup files of swarm_backups, '[Timer]', OnCalendar=daily, AccuracySec=1s, Persistent=true, '[Install]', WantedBy=timers.target]
  node1 /etc/systemd/system/meshwork-swarm-firewall.service: *id095
  node1 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node1 /etc/systemd/system/meshwork-swarm-peers.service: *id057
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-firewall.service: [link to /etc/systemd/system/meshwork-swarm-firewall.service]
  node1 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node1 /etc/systemd/system/timers.target.wants/meshwork-backup-dump.timer: [link to /etc/systemd/system/meshwork-backup-dump.timer]
  node1 /etc/systemd/system/timers.target.wants/meshwork-backup-files.timer: [link to /etc/systemd/system/meshwork-backup-files.timer]
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node1 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node1 /usr/local/lib/meshwork-swarm: [Python files]
  node1 /var/lib/meshwork-swarm/backups/dump/status.json: *id102
  node1 /var/lib/meshwork-swarm/backups/dump/status.lock: [mode=600]
  node1 /var/lib/meshwork-swarm/backups/files/status.json: *id102
  node1 /var/lib/meshwork-swarm/backups/files/status.lock: [mode=600]
  node1 /var/lib/meshwork-swarm/daemon-keys.json: *id094
  node1 /var/log/units:
  - restart docker.service
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-firewall.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-backup-files.timer
  - restart meshwork-backup-files.timer
  - enable meshwork-backup-dump.timer
  - restart meshwork-backup-dump.timer
  node1 Engine configs meshwork.swarm.release.HEX.1: *id100
  node1 Engine nodes node1: [UPDATE, Availability=active, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=node1, Role=manager]
  node1 Engine nodes node2: [UPDATE, Availability=active, 'Labels.io.meshwork.swarm.labels={"zone": "HEX"}', Labels.zone=node2, Role=worker, UPDATE, Labels.io.meshwork.swarm.pinned.db=true]
  node1 Engine services db:
  - CREATE
  - EndpointSpec.Mode=vip
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Labels.io.meshwork.swarm.pinned=true
  - Name=db
  - TaskTemplate.ContainerSpec.Image=db:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Mounts.0.Source=db
  - TaskTemplate.ContainerSpec.Mounts.0.Target=/data
  - TaskTemplate.ContainerSpec.Mounts.0.Type=volume
  - TaskTemplate.Placement.Constraints=["node.hostname == node2"]
  node1 Engine services web:
  - CREATE
  - EndpointSpec.Mode=vip
  - EndpointSpec.Ports.0.Protocol=tcp
  - EndpointSpec.Ports.0.PublishMode=ingress
  - EndpointSpec.Ports.0.PublishedPort=8080
  - EndpointSpec.Ports.0.TargetPort=80
  - Labels.io.meshwork.swarm.defined-by=inventory
  - Labels.io.meshwork.swarm.owned=true
  - Mode.Replicated.Replicas=2
  - Name=web
  - TaskTemplate.ContainerSpec.Image=web:1@sha256:HEX
  node1 Engine swarm: *id098
  node1 rules:
  - ipset add meshwork-swarm-4 10.97.0.11
  - ipset add meshwork-swarm-4 10.97.0.12
  - iptables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src "published" -j RETURN
  - iptables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP
  - iptables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src "management" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-tcp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src "gossip-udp" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src "data-path" -j ACCEPT
  - iptables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp-admin-prohibited
  - iptables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  - ip6tables -A INPUT "ports of the swarm" -j MESHWORK-SWARM
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-6 src "published" -j RETURN
  - ip6tables -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 "published, other clients" -j DROP
  - ip6tables -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 "this host" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-6 src "management" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-tcp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src "gossip-udp" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src "data-path" -j ACCEPT
  - ip6tables -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 "other hosts" -j REJECT --reject-with icmp6-adm-prohibited
  - ip6tables -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL "published ports" -j MESHWORK-PUBLISHED
  node2 /etc/docker/daemon.json: [mode=600, '{', '"log-opts": {', '"max-size": "20m",', '"max-file": "5"', '}', '}']
  node2 /etc/meshwork-swarm/backups/dump.json: *id103
  node2 /etc/meshwork-swarm/backups/files.json: *id104
  node2 /etc/meshwork-swarm/firewall/rules.nft:
  - mode=644
  - add table inet meshwork_swarm
  - delete table inet meshwork_swarm
  - add table inet meshwork_swarm
  - add set inet meshwork_swarm peers4 { type ipv4_addr; }
  - add element inet meshwork_swarm peers4 { 10.97.0.11, 10.97.0.12 }
  - add set inet meshwork_swarm peers6 { type ipv6_addr; }
  - add chain inet meshwork_swarm input { type filter hook input priority -10; policy accept; }
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"'
  - 'add rule inet meshwork_swarm input ip saddr @peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv4 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"'
  - 'add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 4789 accept comment "meshwork.swarm: data-path"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - 'add rule inet meshwork_swarm input meta nfproto ipv6 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"'
  - add chain inet meshwork_swarm published { type filter hook prerouting priority -150; policy accept; }
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip saddr @peers4 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip6 saddr @peers6 accept comment "meshwork.swarm: published"'
  - 'add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"'
  node2 /etc/modules-load.d/meshwork-swarm.conf: [mode=644]
  node2 /etc/sysctl.d/99-zz-meshwork-swarm.conf: *id093
  node2 /etc/systemd/system/meshwork-backup-dump.service: *id105
  node2 /etc/systemd/system/meshwork-backup-dump.timer: *id106
  node2 /etc/systemd/system/meshwork-backup-files.service: *id107
  node2 /etc/systemd/system/meshwork-backup-files.timer: *id108
  node2 /etc/systemd/system/meshwork-swarm-guard.service: *id004
  node2 /etc/systemd/system/meshwork-swarm-nftables.service: *id065
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-guard.service: [link to /etc/systemd/system/meshwork-swarm-guard.service]
  node2 /etc/systemd/system/multi-user.target.wants/meshwork-swarm-nftables.service: [link to /etc/systemd/system/meshwork-swarm-nftables.service]
  node2 /etc/systemd/system/nftables.service.wants/meshwork-swarm-nftables.service: [link to /etc/systemd/system/meshwork-swarm-nftables.service]
  node2 /etc/systemd/system/timers.target.wants/meshwork-backup-dump.timer: [link to /etc/systemd/system/meshwork-backup-dump.timer]
  node2 /etc/systemd/system/timers.target.wants/meshwork-backup-files.timer: [link to /etc/systemd/system/meshwork-backup-files.timer]
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh1: ['- 128', '8192']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh2: ['- 512', '49152']
  node2 /proc/sys/net/ipv4/neigh/default/gc_thresh3: ['- 1024', '65536']
  node2 /usr/local/lib/meshwork-swarm: [Python files]
  node2 /var/lib/docker/volumes/db/_data/rows: [mode=644, db has started on node2]
  node2 /var/lib/meshwork-swarm/backups/dump/status.json: *id102
  node2 /var/lib/meshwork-swarm/backups/dump/status.lock: [mode=600]
  node2 /var/lib/meshwork-swarm/backups/files/status.json: *id102
  node2 /var/lib/meshwork-swarm/backups/files/status.lock: [mode=600]
  node2 /var/lib/meshwork-swarm/daemon-keys.json: *id094
  node2 /var/log/units:
  - restart docker.service
  - enable meshwork-swarm-guard.service
  - restart meshwork-swarm-guard.service
  - enable meshwork-swarm-nftables.service
  - stop meshwork-swarm-firewall-rollback.service
  - enable meshwork-backup-files.timer
  - restart meshwork-backup-files.timer
  - enable meshwork-backup-dump.timer
  - restart meshwork-backup-dump.timer
  node2 Engine swarm: *id025
  node2 rules:
  - nft set peers4
  - nft 10.97.0.11 10.97.0.12
  - nft set peers6
  - nft chain input
  - nft "lo" tcp 2377 7946 accept "this host"
  - nft "lo" udp 4789 7946 accept "this host"
  - nft @peers4 tcp 7946 accept "gossip-tcp"
  - nft @peers4 udp 7946 accept "gossip-udp"
  - nft @peers4 udp 4789 accept "data-path"
  - nft tcp 2377 7946 reject "other hosts"
  - nft udp 4789 7946 reject "other hosts"
  - nft "lo" tcp 2377 7946 accept "this host"
  - nft "lo" udp 4789 7946 accept "this host"
  - nft @peers6 tcp 7946 accept "gossip-tcp"
  - nft @peers6 udp 7946 accept "gossip-udp"
  - nft @peers6 udp 4789 accept "data-path"
  - nft tcp 2377 7946 reject "other hosts"
  - nft udp 4789 7946 reject "other hosts"
  - nft chain published
  - nft != "lo" tcp 8080 @peers4 accept "published"
  - nft != "lo" tcp 8080 drop "published"
  - nft != "lo" tcp 8080 @peers6 accept "published"
  - nft != "lo" tcp 8080 drop "published"
  run: [exit code 0, node1 changed, node2 changed]
backup_volume:
  node2 /var/lib/meshwork-swarm/backups/db.lock: [mode=600]
  node2 /var/lib/meshwork-swarm/backups/dump/status.json: &id109 [histories.0.began=TIME, histories.0.latest=HEX of TIME +0000 from node2, histories.0.origin=HEX, last_attempt=TIME, last_success=TIME, snapshot=HEX]
  node2 /var/lib/meshwork-swarm/backups/files/status.json: *id109
  node2 /var/log/units: [start meshwork-backup-files.service, start meshwork-backup-dump.service]
  run: [exit code 0, node2 changed]
  snapshots:
  - node2 /var/lib/docker/volumes/db/_data backup=files origin=HEX format_version=1 manual=true
  - node2 /var/lib/meshwork-swarm/backups/dump/output backup=dump origin=HEX format_version=1 manual=true
list_snapshots:
  output:
  - 'Backup files:'
  - HEX TIME +0000 node2 origin HEX, manual
  - 'Backup dump:'
  - HEX TIME +0000 node2 origin HEX, manual
  - 'Backup files:'
  - HEX TIME +0000 node2 origin HEX, manual
  - 'Backup dump:'
  - HEX TIME +0000 node2 origin HEX, manual
  run: [exit code 0]
drill:
  node1 Engine networks meshwork-drill-files-3d7db3: [CREATE, Driver=overlay, Internal=true, Labels.io.meshwork.swarm.restores=meshwork-drill-files-3d7db3, Name=meshwork-drill-files-3d7db3, REMOVE]
  node1 Engine services meshwork-drill-files-3d7db3:
  - CREATE
  - EndpointSpec.Mode=dnsrr
  - Labels.io.meshwork.swarm.restores=meshwork-drill-files-3d7db3
  - Labels.meshwork.swarm.disposable=/data
  - Mode.Replicated.Replicas=1
  - Name=meshwork-drill-files-3d7db3
  - TaskTemplate.ContainerSpec.Healthcheck.Retries=1000000
  - TaskTemplate.ContainerSpec.Hosts=["127.0.0.1 db", "127.0.0.1 tasks.db"]
  - TaskTemplate.ContainerSpec.Image=db:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ContainerSpec.Labels.io.meshwork.swarm.restores=meshwork-drill-files-3d7db3
  - TaskTemplate.ContainerSpec.Mounts.0.Target=/data
  - TaskTemplate.ContainerSpec.Mounts.0.Type=volume
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Name=local
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Options.device=/var/lib/docker/volumes/db/_data.meshwork-drill-files-db-391079/ready
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Options.o=bind
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Options.type=none
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.Labels.io.meshwork.swarm.restores=meshwork-drill-files-3d7db3
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.NoCopy=false
  - TaskTemplate.LogDriver.Name=local
  - TaskTemplate.Networks.0.Target=meshwork-drill-files-3d7db3
  - TaskTemplate.Placement.Constraints=["node.id == <node2>"]
  - TaskTemplate.RestartPolicy.Condition=none
  - REMOVE
  node2 /var/lib/meshwork-swarm/backups/files/status.json: [last_check=TIME, last_proof=TIME, last_test=TIME]
  run: [exit code 0, node1 changed]
restore_volume:
  node1 Engine services db:
  - UPDATE
  - 'Labels.io.meshwork.swarm.stopped={"cause": {"backup": "files", "host": "node2", "purpose": "restore", "replaced": "", "snapshot": "HEX", "was_running": true}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=0
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ForceUpdate=0
  - TaskTemplate.Runtime=container
  - UPDATE
  - '- Labels.io.meshwork.swarm.stopped={"cause": {"backup": "files", "host": "node2", "purpose": "restore", "replaced": "", "snapshot": "HEX", "was_running": true}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=1
  node2 /var/lib/docker/volumes/db/_data.replaced-TIME/rows: [mode=644, db has started on node2, written after the backup]
  node2 /var/lib/docker/volumes/db/_data/rows: [db has started on node2, db has started on node2]
  node2 /var/lib/meshwork-swarm/backups/db.history.json:
  - mode=600
  - format_version=1
  - switches.0.is_complete=false
  - switches.0.outcome=void
  - switches.0.stamp=TIME
  - switches.0.switch.after=
  - switches.0.switch.cause.backup=files
  - switches.0.switch.cause.host=node2
  - switches.0.switch.cause.purpose=restore
  - switches.0.switch.cause.replaced=
  - switches.0.switch.cause.snapshot=HEX
  - switches.0.switch.cause.was_running=true
  - switches.0.switch.is_partial=false
  - switches.0.switch.is_shared=false
  - switches.0.switch.layer.command_digest=
  - switches.0.switch.layer.kind=
  - switches.0.switch.layer.service_id=
  - switches.0.switch.layer.time=0
  - switches.0.switch.moves=false
  - switches.0.switch.name=db
  - switches.0.switch.pins=true
  - switches.0.switch.service=db
  - switches.0.switch.source.host=node2
  - switches.0.switch.source.id=<node2>
  - switches.0.switch.source.is_ready=true
  - switches.0.switch.sources=["db"]
  - switches.0.switch.stops=true
  - switches.0.switch.target.host=node2
  - switches.0.switch.target.id=<node2>
  - switches.0.switch.target.is_ready=true
  - switches.0.time=TIME
  - switches.1.is_complete=true
  - switches.1.outcome=kept
  - switches.1.saved=["db"]
  - switches.1.sources=["db"]
  - switches.1.stamp=TIME
  - switches.1.switch.after=
  - switches.1.switch.cause.backup=files
  - switches.1.switch.cause.host=node2
  - switches.1.switch.cause.purpose=restore
  - switches.1.switch.cause.replaced=
  - switches.1.switch.cause.snapshot=HEX
  - switches.1.switch.cause.was_running=true
  - switches.1.switch.is_partial=false
  - switches.1.switch.is_shared=false
  - switches.1.switch.layer.command_digest=
  - switches.1.switch.layer.kind=
  - switches.1.switch.layer.service_id=
  - switches.1.switch.layer.time=0
  - switches.1.switch.moves=false
  - switches.1.switch.name=db
  - switches.1.switch.pins=true
  - switches.1.switch.service=db
  - switches.1.switch.source.host=node2
  - switches.1.switch.source.id=<node2>
  - switches.1.switch.source.is_ready=true
  - switches.1.switch.sources=["db"]
  - switches.1.switch.stops=true
  - switches.1.switch.target.host=node2
  - switches.1.switch.target.id=<node2>
  - switches.1.switch.target.is_ready=true
  - switches.1.time=TIME
  node2 /var/lib/meshwork-swarm/backups/files/status.json: [last_proof=TIME, restored=TIME]
  run: [exit code 0, node1 changed, node2 changed]
undo_restore:
  node1 Engine services db:
  - UPDATE
  - 'Labels.io.meshwork.swarm.stopped={"cause": {"backup": "files", "host": "node2", "purpose": "undo", "replaced": "TIME", "snapshot": "", "was_running": true}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=0
  - UPDATE
  - '- Labels.io.meshwork.swarm.stopped={"cause": {"backup": "files", "host": "node2", "purpose": "undo", "replaced": "TIME", "snapshot": "", "was_running": true}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=1
  node2 /var/lib/docker/volumes/db/_data.replaced-TIME/rows: [REMOVED, mode=644, db has started on node2, db has started on node2]
  node2 /var/lib/docker/volumes/db/_data/rows: [written after the backup]
  node2 /var/lib/meshwork-swarm/backups/db.history.json:
  - switches.2.is_complete=true
  - switches.2.outcome=kept
  - switches.2.saved=["db"]
  - switches.2.sources=["db"]
  - switches.2.stamp=TIME
  - switches.2.switch.after=TIME
  - switches.2.switch.cause.backup=files
  - switches.2.switch.cause.host=node2
  - switches.2.switch.cause.purpose=undo
  - switches.2.switch.cause.replaced=TIME
  - switches.2.switch.cause.snapshot=
  - switches.2.switch.cause.was_running=true
  - switches.2.switch.is_partial=false
  - switches.2.switch.is_shared=false
  - switches.2.switch.layer.command_digest=
  - switches.2.switch.layer.kind=
  - switches.2.switch.layer.service_id=
  - switches.2.switch.layer.time=0
  - switches.2.switch.moves=false
  - switches.2.switch.name=db
  - switches.2.switch.pins=true
  - switches.2.switch.service=db
  - switches.2.switch.source.host=node2
  - switches.2.switch.source.id=<node2>
  - switches.2.switch.source.is_ready=true
  - switches.2.switch.sources=["db"]
  - switches.2.switch.stops=true
  - switches.2.switch.target.host=node2
  - switches.2.switch.target.id=<node2>
  - switches.2.switch.target.is_ready=true
  - switches.2.time=TIME
  node2 /var/lib/meshwork-swarm/backups/files/status.json: [restored=TIME]
  run: [exit code 0, node1 changed]
restore_volume-dump:
  node1 /var/lib/docker/volumes/db/_data/rows: [mode=644, db has started on node2, db has started on node1]
  node1 /var/lib/meshwork-swarm/backups/db.history.json:
  - mode=600
  - format_version=1
  - switches.0.is_complete=false
  - switches.0.outcome=void
  - switches.0.stamp=TIME
  - switches.0.switch.after=
  - switches.0.switch.cause.backup=dump
  - switches.0.switch.cause.host=node1
  - switches.0.switch.cause.purpose=restore
  - switches.0.switch.cause.replaced=
  - switches.0.switch.cause.snapshot=HEX
  - switches.0.switch.cause.was_running=true
  - switches.0.switch.is_partial=false
  - switches.0.switch.is_shared=false
  - switches.0.switch.layer.command_digest=
  - switches.0.switch.layer.kind=
  - switches.0.switch.layer.service_id=
  - switches.0.switch.layer.time=0
  - switches.0.switch.moves=true
  - switches.0.switch.name=db
  - switches.0.switch.pins=true
  - switches.0.switch.service=db
  - switches.0.switch.source.host=node2
  - switches.0.switch.source.id=<node2>
  - switches.0.switch.source.is_ready=true
  - switches.0.switch.sources=["db"]
  - switches.0.switch.stops=true
  - switches.0.switch.target.host=node1
  - switches.0.switch.target.id=<node1>
  - switches.0.switch.target.is_ready=true
  - switches.0.time=TIME
  - switches.1.is_complete=true
  - switches.1.outcome=kept
  - switches.1.sources=["db"]
  - switches.1.stamp=TIME
  - switches.1.switch.after=
  - switches.1.switch.cause.backup=dump
  - switches.1.switch.cause.host=node1
  - switches.1.switch.cause.purpose=restore
  - switches.1.switch.cause.replaced=
  - switches.1.switch.cause.snapshot=HEX
  - switches.1.switch.cause.was_running=true
  - switches.1.switch.is_partial=false
  - switches.1.switch.is_shared=false
  - switches.1.switch.layer.command_digest=
  - switches.1.switch.layer.kind=
  - switches.1.switch.layer.service_id=
  - switches.1.switch.layer.time=0
  - switches.1.switch.moves=true
  - switches.1.switch.name=db
  - switches.1.switch.pins=true
  - switches.1.switch.service=db
  - switches.1.switch.source.host=node2
  - switches.1.switch.source.id=<node2>
  - switches.1.switch.source.is_ready=true
  - switches.1.switch.sources=["db"]
  - switches.1.switch.stops=true
  - switches.1.switch.target.host=node1
  - switches.1.switch.target.id=<node1>
  - switches.1.switch.target.is_ready=true
  - switches.1.time=TIME
  node1 /var/lib/meshwork-swarm/backups/db.lock: [mode=600]
  node1 /var/lib/meshwork-swarm/backups/dump/status.json: [last_proof=TIME, last_success=TIME, restored=TIME, snapshot=HEX]
  node1 Engine containers HEX: [STOP]
  node1 Engine nodes node1: [UPDATE, Labels.io.meshwork.swarm.pinned.db=true]
  node1 Engine nodes node2: [UPDATE, '- Labels.io.meshwork.swarm.pinned.db=true']
  node1 Engine services db:
  - UPDATE
  - 'Labels.io.meshwork.swarm.stopped={"cause": {"backup": "dump", "host": "node1", "purpose": "restore", "replaced": "", "snapshot": "HEX", "was_running": true}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=0
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ForceUpdate=0
  - TaskTemplate.Runtime=container
  - UPDATE
  - '- Labels.io.meshwork.swarm.stopped={"cause": {"backup": "dump", "host": "node1", "purpose": "restore", "replaced": "", "snapshot": "HEX", "was_running": true}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=1
  - TaskTemplate.Placement.Constraints=["node.hostname == node1"]
  node1 Engine services meshwork-restore-dump-b6ca08:
  - CREATE
  - EndpointSpec.Mode=dnsrr
  - Labels.io.meshwork.swarm.restores=meshwork-restore-dump-b6ca08
  - Labels.meshwork.swarm.disposable=/data
  - Mode.Replicated.Replicas=1
  - Name=meshwork-restore-dump-b6ca08
  - TaskTemplate.ContainerSpec.Healthcheck.Retries=1000000
  - TaskTemplate.ContainerSpec.Hosts=["127.0.0.1 db", "127.0.0.1 tasks.db"]
  - TaskTemplate.ContainerSpec.Image=db:1@sha256:HEX
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ContainerSpec.Labels.io.meshwork.swarm.restores=meshwork-restore-dump-b6ca08
  - TaskTemplate.ContainerSpec.Mounts.0.Target=/data
  - TaskTemplate.ContainerSpec.Mounts.0.Type=volume
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Name=local
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Options.device=/var/lib/docker/volumes/db/_data.meshwork-new/ready
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Options.o=bind
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.DriverConfig.Options.type=none
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.Labels.io.meshwork.swarm.restores=meshwork-restore-dump-b6ca08
  - TaskTemplate.ContainerSpec.Mounts.0.VolumeOptions.NoCopy=false
  - TaskTemplate.LogDriver.Name=local
  - TaskTemplate.Placement.Constraints=["node.id == <node1>"]
  - TaskTemplate.RestartPolicy.Condition=none
  - REMOVE
  node1 Engine volumes db: [CREATE, Name=db]
  node2 /var/lib/docker/volumes/db/_data/rows: [written after the backup]
  run: [exit code 0, node1 changed, node2 changed]
move_volume:
  node1 /var/lib/docker/volumes/db/_data/rows: [mode=644, db has started on node2, db has started on node1]
  node1 /var/lib/meshwork-swarm/backups/db.history.json:
  - mode=600
  - format_version=1
  - switches.0.is_complete=true
  - switches.0.outcome=kept
  - switches.0.sources=["db"]
  - switches.0.stamp=TIME
  - switches.0.switch.after=
  - switches.0.switch.cause.backup=
  - switches.0.switch.cause.host=node1
  - switches.0.switch.cause.purpose=move
  - switches.0.switch.cause.replaced=
  - switches.0.switch.cause.snapshot=
  - switches.0.switch.cause.was_running=false
  - switches.0.switch.is_partial=false
  - switches.0.switch.is_shared=false
  - switches.0.switch.layer.command_digest=
  - switches.0.switch.layer.kind=
  - switches.0.switch.layer.service_id=
  - switches.0.switch.layer.time=0
  - switches.0.switch.moves=true
  - switches.0.switch.name=db
  - switches.0.switch.pins=true
  - switches.0.switch.service=db
  - switches.0.switch.source.host=node2
  - switches.0.switch.source.id=<node2>
  - switches.0.switch.source.is_ready=true
  - switches.0.switch.sources=["db"]
  - switches.0.switch.stops=true
  - switches.0.switch.target.host=node1
  - switches.0.switch.target.id=<node1>
  - switches.0.switch.target.is_ready=true
  - switches.0.time=TIME
  node1 /var/lib/meshwork-swarm/backups/db.lock: [mode=600]
  node1 Engine nodes node1: [UPDATE, Labels.io.meshwork.swarm.pinned.db=true]
  node1 Engine nodes node2: [UPDATE, '- Labels.io.meshwork.swarm.pinned.db=true']
  node1 Engine services db:
  - UPDATE
  - 'Labels.io.meshwork.swarm.stopped={"cause": {"backup": "", "host": "node1", "purpose": "move", "replaced": "", "snapshot": "", "was_running": false}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=0
  - TaskTemplate.ContainerSpec.Isolation=default
  - TaskTemplate.ForceUpdate=0
  - TaskTemplate.Runtime=container
  - UPDATE
  - '- Labels.io.meshwork.swarm.stopped={"cause": {"backup": "", "host": "node1", "purpose": "move", "replaced": "", "snapshot": "", "was_running": false}, "format_version": 1, "replicas": 1}'
  - Mode.Replicated.Replicas=1
  - TaskTemplate.Placement.Constraints=["node.hostname == node1"]
  node1 Engine volumes db: [CREATE, Name=db]
  run: [exit code 0, node1 changed]
backup-and-restore:
  archive:
  - manifest.json
  - swarm
  - swarm/docker-state.json
  - swarm/raft
  - swarm/raft/log
  - format_version=1
  - cluster_id=ID
  - node_id=<node1>
  - hostname=node1
  - node_addr=10.97.0.11
  - engine_version=26.1.5
  - autolock=false
  - created=TIME
  - nodes.0.id=<node1>
  - nodes.0.hostname=node1
  - nodes.0.role=manager
  - nodes.0.address=10.97.0.11
  - nodes.1.id=<node2>
  - nodes.1.hostname=node2
  - nodes.1.role=worker
  - nodes.1.address=10.97.0.12
  - availability=active
  - services=["db", "web"]
  node1 /var/log/units: [stop docker.socket, stop docker.service, start docker.service, stop docker.socket, stop docker.service, start docker.service]
  node1 Engine nodes node1: [UPDATE, Availability=drain, UPDATE, Availability=active, UPDATE]
  node1 Engine swarm: [LEAVE, query.force=True]
  run: [exit code 0, node1 changed]
status:
  output:
  - node1 leader ready active 20.10.24+dfsg1
  - node2 worker ready active 20.10.24+dfsg1
  - db 1/1 never db:1@sha256:HEX
  - web 2/2 never web:1@sha256:HEX
  - dump just now never
  - files just now never
  run: [exit code 0]
doctor:
  report doctor.prom:
  - meshwork_swarm_doctor_last_run_timestamp_seconds
  - meshwork_swarm_doctor_hosts 2
  - meshwork_swarm_doctor_findings 0
  - meshwork_swarm_doctor_not_checked
  - meshwork_swarm_quorum 1
  - meshwork_swarm_managers 1
  - meshwork_swarm_managers_reachable 1
  - meshwork_swarm_network_addresses{network="ingress"} 254
  - meshwork_swarm_network_free_addresses{network="ingress"} 248
  - meshwork_swarm_root_certificate_expiry_timestamp_seconds
  - meshwork_swarm_backup_last_success_timestamp_seconds{backup="dump",host="node2"}
  - meshwork_swarm_backup_last_success_timestamp_seconds{backup="files",host="node2"}
  - meshwork_swarm_backup_age_seconds{backup="dump",host="node2"}
  - meshwork_swarm_backup_age_seconds{backup="files",host="node2"}
  - meshwork_swarm_backup_failed{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_failed{backup="files",host="node2"} 0
  - meshwork_swarm_backup_overdue{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_overdue{backup="files",host="node2"} 0
  - meshwork_swarm_backup_last_proof_timestamp_seconds{backup="dump",host="node2"}
  - meshwork_swarm_backup_last_proof_timestamp_seconds{backup="files",host="node2"}
  - meshwork_swarm_backup_drill_failed{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_drill_failed{backup="files",host="node2"} 0
  - meshwork_swarm_backup_repository_damaged{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_repository_damaged{backup="files",host="node2"} 0
  run: [exit code 0]
verify:
  report verify.json:
  - format_version=1
  - 'networks: network=ingress, driver=overlay, subnet=10.0.0.0/24, encrypted=false, mtu=1450, vni=4096'
  - 'nodes: node=node1, role=leader, address=10.97.0.11, state=ready, tasks=1'
  - 'nodes: node=node2, role=worker, address=10.97.0.12, state=ready, tasks=2'
  - 'results: test=closed_ports, subject=from outside, from=node1, to=, ok=true, skipped=true, node=node1'
  - 'results: test=encryption, subject=ingress, from=node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=encryption, subject=ingress, from=node2, to=node1, ok=true, skipped=false, node=node2'
  - 'results: test=nodes, subject=node1, from=node1, to=node1, ok=true, skipped=false, node=node1'
  - 'results: test=nodes, subject=node2, from=node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=ping, subject=ingress, from=ingress sandbox on node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=ping, subject=ingress, from=ingress sandbox on node2, to=node1, ok=true, skipped=false, node=node2'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node1, to=node1, ok=true, skipped=false, node=node1'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node2, to=node1, ok=true, skipped=false, node=node2'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node2, to=node2, ok=true, skipped=false, node=node2'
  - 'results: test=tasks, subject=db, from=node1, to=, ok=true, skipped=false, node=node1'
  - 'results: test=tasks, subject=web, from=node1, to=, ok=true, skipped=false, node=node1'
  - 'services: service=db, tasks=1 of 1, mode=replicated, networks=, ports='
  - 'services: service=web, tasks=2 of 2, mode=replicated, networks=, ports=8080->80/tcp ingress'
  - 'tests: test=encryption, subject=ingress, passed=2 of 2'
  - 'tests: test=nodes, subject=all, passed=2 of 2'
  - 'tests: test=ping, subject=ingress, passed=2 of 2'
  - 'tests: test=routing_mesh, subject=web:8080/tcp, passed=4 of 4'
  - 'tests: test=tasks, subject=all, passed=2 of 2'
  run: [exit code 0, node1 changed]
faults:
  node1 /proc/sys/net/ipv4/ip_forward: ['- 1', '0']
  node2 rules: [nft chain in, nft udp 4789 drop]
  run: [exit code 0, node1 changed, node2 changed]
doctor-faults:
  report doctor.json: &id110
  - 'finding: format_version=1, id=F01, host=node2, subject=4789/udp, outside_docker=false, commands.0.hosts=["node2"], commands.0.line=nft delete rule inet other in handle 2, may_interrupt=false'
  - 'finding: format_version=1, id=F28, host=node1, subject=net.ipv4.ip_forward, repair.commands.0=["sysctl", "-w", "net.ipv4.ip_forward=1"], repair.undo.0=["sysctl", "-w", "net.ipv4.ip_forward=0"], outside_docker=false, commands.0.hosts=["node1"], commands.0.line=sysctl -w net.ipv4.ip_forward=1, may_interrupt=false'
  report doctor.prom: &id111
  - meshwork_swarm_doctor_last_run_timestamp_seconds
  - meshwork_swarm_doctor_hosts 2
  - meshwork_swarm_doctor_findings 2
  - meshwork_swarm_doctor_finding{id="F01",host="node2",subject="4789/udp"} 1
  - meshwork_swarm_doctor_finding{id="F28",host="node1",subject="net.ipv4.ip_forward"} 1
  - meshwork_swarm_doctor_not_checked
  - meshwork_swarm_quorum 1
  - meshwork_swarm_managers 1
  - meshwork_swarm_managers_reachable 1
  - meshwork_swarm_network_addresses{network="ingress"} 254
  - meshwork_swarm_network_free_addresses{network="ingress"} 248
  - meshwork_swarm_root_certificate_expiry_timestamp_seconds
  - meshwork_swarm_backup_last_success_timestamp_seconds{backup="dump",host="node2"}
  - meshwork_swarm_backup_last_success_timestamp_seconds{backup="files",host="node2"}
  - meshwork_swarm_backup_failed{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_failed{backup="files",host="node2"} 0
  - meshwork_swarm_backup_overdue{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_overdue{backup="files",host="node2"} 0
  - meshwork_swarm_backup_last_proof_timestamp_seconds{backup="dump",host="node2"}
  - meshwork_swarm_backup_last_proof_timestamp_seconds{backup="files",host="node2"}
  - meshwork_swarm_backup_drill_failed{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_drill_failed{backup="files",host="node2"} 0
  - meshwork_swarm_backup_repository_damaged{backup="dump",host="node2"} 0
  - meshwork_swarm_backup_repository_damaged{backup="files",host="node2"} 0
  run: [exit code 2, node1 failed]
verify-faults:
  report doctor.json: *id110
  report doctor.prom: *id111
  report verify.json:
  - format_version=1
  - 'networks: network=ingress, driver=overlay, subnet=10.0.0.0/24, encrypted=false, mtu=1450, vni=4096'
  - 'nodes: node=node1, role=leader, address=10.97.0.11, state=ready, tasks=1'
  - 'nodes: node=node2, role=worker, address=10.97.0.12, state=ready, tasks=2'
  - 'results: test=closed_ports, subject=from outside, from=node1, to=, ok=true, skipped=true, node=node1'
  - 'results: test=encryption, subject=ingress, from=node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=encryption, subject=ingress, from=node2, to=node1, ok=true, skipped=false, node=node2'
  - 'results: test=nodes, subject=node1, from=node1, to=node1, ok=true, skipped=false, node=node1'
  - 'results: test=nodes, subject=node2, from=node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=ping, subject=ingress, from=ingress sandbox on node1, to=node2, ok=false, skipped=false, node=node1'
  - 'results: test=ping, subject=ingress, from=ingress sandbox on node2, to=node1, ok=false, skipped=false, node=node2'
  - 'results: test=routing_mesh, subject=ingress sandbox, from=node1, to=node1, ok=false, skipped=false, node=node1'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node1, to=node1, ok=true, skipped=false, node=node1'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node1, to=node2, ok=true, skipped=false, node=node1'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node2, to=node1, ok=true, skipped=false, node=node2'
  - 'results: test=routing_mesh, subject=web:8080/tcp, from=node2, to=node2, ok=true, skipped=false, node=node2'
  - 'results: test=tasks, subject=db, from=node1, to=, ok=true, skipped=false, node=node1'
  - 'results: test=tasks, subject=web, from=node1, to=, ok=true, skipped=false, node=node1'
  - 'services: service=db, tasks=1 of 1, mode=replicated, networks=, ports='
  - 'services: service=web, tasks=2 of 2, mode=replicated, networks=, ports=8080->80/tcp ingress'
  - 'tests: test=encryption, subject=ingress, passed=2 of 2'
  - 'tests: test=nodes, subject=all, passed=2 of 2'
  - 'tests: test=ping, subject=ingress, passed=0 of 2'
  - 'tests: test=routing_mesh, subject=ingress sandbox, passed=0 of 1'
  - 'tests: test=routing_mesh, subject=web:8080/tcp, passed=4 of 4'
  - 'tests: test=tasks, subject=all, passed=2 of 2'
  run: [exit code 2, node1 changed, node1 failed]
maintenance-in-turn:
  node1 /var/log/packages: [mode=644, '"name": ["chrony"]']
  node1 Engine nodes node1: [UPDATE, Availability=drain, UPDATE, Availability=active]
  node1 Engine nodes node2: [UPDATE, Availability=drain, UPDATE, Availability=active, UPDATE, Availability=pause]
  node2 /var/lib/docker/volumes/db/_data/rows: [db has started on node2, db has started on node2]
  node2 /var/log/packages: [mode=644, '"name": ["nfs-common"]']
  run: [exit code 0, node1 changed, node2 changed]
maintenance-at-once:
  node1 /var/log/packages: [mode=644, '"name": ["chrony"]']
  node1 Engine nodes node2: [UPDATE, Availability=drain, UPDATE, Availability=active, UPDATE, Availability=drain]
  node1 facts: *id048
  node2 /var/lib/docker/volumes/db/_data/rows: [db has started on node2, db has started on node2]
  node2 /var/log/packages: [mode=644, '"name": ["nfs-common"]']
  node2 facts: *id048
  run: [exit code 0, node1 changed, node2 changed]
