# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Faults for `make fault-matrix`. Each name begins with the ID of the finding that `doctor` must report first.
# If a fault is a case of a more general finding, `finding` has that ID. `says` are words in the finding, or in the first lines of its evidence.
# `also` has the findings of other damage that the commands do. `doctor` must report them, too.
# A fault with `before_engine` does no harm from this major version of Docker on.
# `by_hand` has the commands for a fix in words, which come before the printed ones.
# The commands run on the controller, with the functions of controller.sh: `lab` and `on NODE`. On a node, they also have those of node.sh.
# `inject` stops after an error, and `undo` does not: it must also work if `inject` was interrupted, or if the fault was repaired.
#
# `--heal` runs those with an `area`: faults on a node that a client notices. One that is `mixed` needs its swarm and the functions of mixed.sh.
# `trace` has the arguments for this playbook, and `replaces` the service that gets a new task.
# `keeps` is a client of the program that causes the fault: it must succeed before and after the fix. The report must not have `never_says`.

# --- events that are no fault: `doctor` must find nothing ---

healthy-fresh:
  inject: on node1 wait_for all_tasks_run
  undo: "true"

healthy-after-a-rolling-update:
  inject: on node1 docker service update --quiet --force everywhere
  undo: "true"

healthy-after-a-restart-of-a-node:
  inject: |
    on node3 "systemctl stop docker.socket docker; sync"
    lab fault kill node3
    lab fault start node3
    on node3 'wait_for runs everywhere'
    on node1 wait_for all_tasks_run
  undo: lab fault start node3

healthy-during-a-key-rotation:
  inject: |
    on node1 "rotate_keys_every 30; wait_for runs everywhere; wait_for all_tasks_run"
    on node2 'ip xfrm policy >$saved/policies; rotated() { ! ip xfrm policy | cmp -s $saved/policies; }; wait_for rotated'
  undo: on node1 "umount --lazy /usr/sbin/dockerd; rm /var/tmp/dockerd; systemctl restart docker; wait_for runs everywhere; wait_for all_tasks_run"

healthy-with-programs-that-end:
  inject: |
    on node1 "start job --mode replicated-job meshwork-lab:1 true
      start once --restart-condition on-failure meshwork-lab:1 true
      start hourly --restart-delay 1h meshwork-lab:1 true"
  undo: on node1 docker service rm job once hourly

healthy-with-a-forward-policy-that-accepts-containers:
  inject: |
    on node2 'nftables "add table inet hardening; add chain inet hardening forward { type filter hook forward priority 0; policy drop; }
      insert rule inet hardening forward iifname docker_gwbridge accept; insert rule inet hardening forward oifname docker_gwbridge accept"'
  undo: on node2 'nftables "delete table inet hardening"'

healthy-with-a-gwbridge-that-was-created-by-hand:
  # moby/moby#24046: without the option for its name, the interface is called br-ID
  inject: |
    on node3 "leave; docker network rm docker_gwbridge; docker network create --subnet 172.31.0.0/24 docker_gwbridge"
    forget node3
    join node3 10.97.0.13
    on node1 wait_for settled
  undo: |
    on node3 "leave; docker network rm docker_gwbridge"
    forget node3
    join node3 10.97.0.13

healthy-with-a-second-interface-that-is-routed-by-source:
  # moby/moby#35251: only the mesh on this interface fails, and `doctor` has a hint for it
  inject: |
    on node3 'ip link add second link eth0 type macvlan mode bridge
      ip address add 10.96.0.13/24 dev second; ip link set second up
      sysctl -w net.ipv4.conf.second.arp_ignore=1 net.ipv4.conf.second.rp_filter=1
      ip route add default via 10.96.0.1 dev second table 101
      ip rule add from 10.96.0.13 lookup 101'
  undo: on node3 'ip rule delete from 10.96.0.13 lookup 101; ip link delete second'

# --- the network between the nodes ---

F01-gossip-port-blocked:
  inject: |
    lab fault drop node3 --proto tcp --port 7946
    lab fault drop node3 --proto udp --port 7946
  undo: lab fault heal

F01-manager-port-blocked:
  inject: lab fault drop node3 --proto tcp --port 2377
  undo: lab fault heal

F01-vxlan-port-blocked:
  inject: lab fault drop node3 --proto udp --port 4789
  undo: lab fault heal

F01-vxlan-dropped-in-the-table-raw:
  area: firewall
  inject: on node2 iptables -t raw -I PREROUTING -p udp --dport 4789 -j DROP
  undo: on node2 iptables -t raw -D PREROUTING -p udp --dport 4789 -j DROP

F01-worker-does-not-reach-the-manager:
  inject: on node2 iptables -I OUTPUT -p tcp --dport 2377 -j DROP
  undo: on node2 iptables -D OUTPUT -p tcp --dport 2377 -j DROP

F02-vxlan-port-opened-for-tcp:
  area: firewall
  finding: F01
  inject: |
    on node2 "rules save; iptables -I INPUT -p udp --dport 4789 -j DROP; iptables -I INPUT -p tcp --dport 4789 -j ACCEPT"
  undo: on node2 rules restore

F03-gossip-udp-blocked:
  inject: lab fault drop node3 --proto udp --port 7946
  undo: lab fault heal

F01-replies-dropped:
  inject: on node2 iptables -I OUTPUT -p tcp --sport 7946 -j DROP
  undo: on node2 iptables -D OUTPUT -p tcp --sport 7946 -j DROP

F04-esp-blocked:
  inject: lab fault drop node3 --proto esp
  undo: lab fault heal

F04-esp-blocked-in-one-direction:
  inject: lab fault drop node3 --proto esp --direction in
  undo: lab fault heal

F07-card-with-smaller-mtu:
  inject: on node2 ip link set eth0 mtu 1400
  undo: on node2 ip link set eth0 mtu 1500

F07-network-with-larger-mtu:
  inject: on node1 docker network create -d overlay -o com.docker.network.driver.mtu=9000 jumbo
  undo: on node1 docker network rm jumbo

F08-gwbridge-with-larger-mtu:
  inject: |
    on node2 "ip link set eth1 mtu 1400; ip route replace default via 10.97.1.1 dev eth1"
  undo: on node2 "ip link set eth1 mtu 1500; ip route replace default via 10.97.0.1 dev eth0"

F10-advertises-another-interface:
  inject: |
    on node3 leave
    forget node3
    join node3 10.97.1.13
  undo: |
    on node3 leave
    forget node3
    join node3 10.97.0.13

F12-address-changed:
  inject: |
    on node3 "ip -4 address flush dev eth0; ip address add 10.97.0.33/24 dev eth0; ip route replace default via 10.97.0.1"
  undo: |
    on node3 "ip -4 address flush dev eth0; ip address add 10.97.0.13/24 dev eth0; ip route replace default via 10.97.0.1"

F13-route-over-another-interface:
  area: routes
  inject: on node2 ip route replace 10.97.0.13 dev eth1
  undo: on node2 "ip route delete 10.97.0.13 dev eth1"

F13-reverse-path-filter:
  area: routes
  inject: |
    on node3 sysctl -w net.ipv4.conf.all.rp_filter=1
    on node2 ip route replace 10.97.0.13 dev eth1 src 10.97.0.12
  undo: |
    on node3 sysctl -w net.ipv4.conf.all.rp_filter=0
    on node2 "ip route delete 10.97.0.13 dev eth1"

F14-clock-ahead:
  inject: on node3 date -s "@$(($(date +%s) + 7200))"
  undo: on node3 date -s "@$(date +%s)"

# --- addresses ---

F15-route-to-overlay-subnet:
  inject: on node2 ip route replace 10.20.1.0/24 via 10.97.1.1
  undo: on node2 "ip route delete 10.20.1.0/24 via 10.97.1.1"

F15-nameserver-in-overlay-subnet:
  inject: |
    on node2 'cp -n /etc/resolv.conf $saved/; echo nameserver 10.20.1.53 >/etc/resolv.conf'
  undo: |
    on node2 '[ ! -f $saved/resolv.conf ] || { cat $saved/resolv.conf >/etc/resolv.conf; rm $saved/resolv.conf; }'

F16-local-network-with-overlay-subnet:
  inject: |
    on node3 docker network create --subnet 10.41.0.0/24 local
    on node1 "docker network create -d overlay --subnet 10.41.0.0/24 overlap
      docker service create --detach --no-resolve-image --name rejected --constraint node.hostname==node3 --network overlap meshwork-lab:1"
  undo: |
    on node1 "docker service rm rejected; remove_network overlap"
    on node3 remove_network local

F17-subnet-inside-the-pool:
  inject: |
    on node1 "docker network create -d overlay small; sleep 2; docker network create -d overlay --subnet 10.30.0.0/16 large"
  undo: on node1 "docker network rm small large"

F18-pool-exhausted:
  inject: |
    on node1 "docker network create -d overlay --subnet 10.30.0.0/16 large; sleep 2; docker network create -d overlay small"
  undo: on node1 "docker network rm small large"

F19-no-free-address:
  inject: |
    on node1 "docker network create -d overlay --subnet 10.40.0.0/29 tiny
      docker service create --detach --no-resolve-image --name crowd --replicas 6 --network tiny meshwork-lab:1"
  undo: on node1 "docker service rm crowd; remove_network tiny"

F20-route-to-gwbridge-subnet:
  inject: on node2 ip route replace 172.18.16.0/20 via 10.97.1.1
  undo: on node2 "ip route delete 172.18.16.0/20 via 10.97.1.1"

F21-gwbridge-deleted:
  inject: on node3 ip link delete docker_gwbridge
  undo: on node3 "[ -e /sys/class/net/docker_gwbridge ] || systemctl restart docker"

F22-bridge-without-free-port:
  inject: |
    on node3 "systemctl stop systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket
      seq -f 'link add filler%g group 22 master docker_gwbridge type dummy' 1000 | ip -batch -"
  undo: |
    on node3 "ip link delete group 22; systemctl start systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-udevd.service"

F23-duplicate-address:
  inject: |
    on node2 'address node3 front >$saved/address; task ip address add $(cat $saved/address)/24 dev $(interface front)'
  undo: |
    on node2 '[ ! -s $saved/address ] || task ip address delete $(cat $saved/address)/24 dev $(interface front)
      rm -f $saved/address'

# --- the kernel of a node ---

F28-load-balancer-does-not-forward:
  inject: on node2 balancer front sysctl -w net.ipv4.ip_forward=0
  undo: on node2 balancer front sysctl -w net.ipv4.ip_forward=1

F28-routing-mesh-does-not-forward:
  inject: on node2 balancer ingress sysctl -w net.ipv4.ip_forward=0
  undo: on node2 balancer ingress sysctl -w net.ipv4.ip_forward=1

F28-host-does-not-forward:
  area: routes
  inject: on node2 sysctl -w net.ipv4.ip_forward=0
  undo: on node2 sysctl -w net.ipv4.ip_forward=1

F29-ipvs-parameters:
  inject: on node2 balancer front sysctl -w net.ipv4.vs.expire_nodest_conn=0 net.ipv4.vs.conn_reuse_mode=1
  undo: on node2 balancer front sysctl -w net.ipv4.vs.expire_nodest_conn=1 net.ipv4.vs.conn_reuse_mode=0

F29-ipvs-without-conntrack:
  inject: on node2 balancer front sysctl -w net.ipv4.vs.conntrack=0
  undo: on node2 balancer front sysctl -w net.ipv4.vs.conntrack=1

F32-conntrack-table-full:
  inject: |
    on node2 'sysctl net.netfilter.nf_conntrack_max net.netfilter.nf_conntrack_udp_timeout | tr -d " " >$saved/conntrack
      sysctl -w net.netfilter.nf_conntrack_udp_timeout=3600
      python3 -c "
    import socket
    for port in range(20000, 22100):
        socket.socket(type=socket.SOCK_DGRAM).sendto(b\"\", (\"127.0.0.9\", port))"
      sysctl -w net.netfilter.nf_conntrack_max=2150'
  undo: |
    on node2 '[ ! -f $saved/conntrack ] || sysctl -p $saved/conntrack
      conntrack -D -d 127.0.0.9 >/dev/null'

F33-small-neighbor-table:
  inject: on node2 sysctl -w net.ipv4.neigh.default.gc_thresh1=4 net.ipv4.neigh.default.gc_thresh2=8 net.ipv4.neigh.default.gc_thresh3=16
  undo: |
    on node2 sysctl -w net.ipv4.neigh.default.gc_thresh3=65536 net.ipv4.neigh.default.gc_thresh2=49152 net.ipv4.neigh.default.gc_thresh1=8192

F34-bridge-packets-skip-iptables:
  inject: on node2 sysctl -w net.bridge.bridge-nf-call-iptables=0
  undo: on node2 sysctl -w net.bridge.bridge-nf-call-iptables=1

F105-task-lost-its-bridge:
  inject: on node2 'overlay front ip link set $(port front) nomaster'
  undo: on node2 'overlay front ip link set $(port front) master br0'

F105-task-lost-docker-gwbridge:
  inject: on node2 'ip link set $(port docker_gwbridge) nomaster'
  undo: on node2 'ip link set $(port docker_gwbridge) master docker_gwbridge'

F35-task-with-another-mac:
  inject: on node2 'task ip link set $(interface front) address 02:42:c0:ff:ee:01'
  undo: on node2 'task ip link set $(interface front) address $(mac $(address node2 front))'

F105-task-interface-down:
  inject: on node2 'overlay front ip link set $(port front) down'
  undo: on node2 'overlay front ip link set $(port front) up'

F105-blocked-bridge-port:
  inject: on node2 overlay front bridge link set dev vxlan0 state 0
  undo: on node2 overlay front bridge link set dev vxlan0 state 3

F105-task-without-loopback:
  inject: on node2 task ip link set lo down
  undo: on node2 task ip link set lo up

F105-task-disconnected-from-its-host:
  inject: on node2 'task ip link set $(interface docker_gwbridge) down'
  undo: |
    on node2 'task ip link set $(interface docker_gwbridge) up
      task ip route replace default via $(docker network inspect -f "{{(index .IPAM.Config 0).Gateway}}" docker_gwbridge)'

F105-vxlan-interface-down:
  inject: |
    on node2 'overlay front ip neighbor show dev vxlan0 | sed "s/^/neighbor replace /; s/PERMANENT.*/nud permanent dev vxlan0/" >$saved/neighbors
      overlay front ip link set vxlan0 down'
  undo: |
    on node2 'overlay front ip link set vxlan0 up
      [ ! -f $saved/neighbors ] || overlay front ip -force -batch $saved/neighbors; rm -f $saved/neighbors'

F105-vxlan-interface-deleted:
  inject: on node3 overlay front ip link delete vxlan0
  undo: on node3 "overlay front ip link show vxlan0 || systemctl restart docker"

F36-vni-in-use:
  inject: |
    on node3 "ip netns add other
      ip link add vxlan9 type vxlan id 4999 dstport 4789
      ip link set vxlan9 netns other"
    on node1 "docker network create -d overlay -o com.docker.network.driver.overlay.vxlanid_list=4999 stale
      docker service create --detach --no-resolve-image --name rejected --constraint node.hostname==node3 --network stale meshwork-lab:1"
  undo: |
    on node1 "docker service rm rejected; remove_network stale"
    on node3 "ip netns delete other"

F36-stale-vxlan-interface:
  inject: |
    on node3 ip link add vx-001387-1a2b3 type vxlan id 4999 dstport 4789
    on node1 "docker network create -d overlay -o com.docker.network.driver.overlay.vxlanid_list=4999 stale
      docker service create --detach --no-resolve-image --name rejected --constraint node.hostname==node3 --network stale meshwork-lab:1"
  undo: |
    on node1 "docker service rm rejected; remove_network stale"
    on node3 "ip link delete vx-001387-1a2b3"

F38-live-restore:
  inject: on node3 'echo "{\"live-restore\":true}" >/etc/docker/daemon.json; systemctl reload docker'
  # a reload keeps a setting that the file no longer has
  undo: on node3 "rm -f /etc/docker/daemon.json; systemctl restart docker"

# --- membership of the swarm ---

F01-promoted-with-closed-port:
  # the firewall of a worker has 2377/tcp closed
  inject: on node1 docker node promote node2
  # a node that is demoted before it has joined the managers still starts as one
  undo: |
    on node2 'open_manager_port; systemctl restart docker'
    on node1 'is_manager() { docker node ls | grep "node2.*Reachable"; }; wait_for is_manager'
    demote node2

F40-two-managers:
  inject: |
    on node2 open_manager_port
    promote node2
  undo: demote node2

F40-majority-lost:
  inject: |
    on node2 open_manager_port
    promote node2
    on node2 systemctl stop docker.socket docker
  undo: |
    on node2 systemctl start docker
    demote node2

F41-certificate-expired:
  inject: on node3 certificate expire
  undo: on node3 certificate restore

F42-manager-locked:
  inject: |
    on node1 'docker swarm update --autolock; docker swarm unlock-key -q >$saved/key; systemctl restart docker'
  undo: |
    on node1 '[ ! -s $saved/key ] || docker node ls || docker swarm unlock <$saved/key
      until docker swarm update --autolock=false; do sleep 1; done; rm -f $saved/key'

F43-old-node-left:
  inject: |
    on node3 leave
    join node3 10.97.0.13
  undo: forget node3

F44-cloned-node:
  inject: |
    on node3 'systemctl stop docker.socket docker; mv -n /var/lib/docker/swarm /var/lib/docker/swarm.saved'
    state=$(on node2 "tar -C /var/lib/docker -cz swarm | base64 -w0")
    on node3 "base64 -d <<<'$state' | tar -C /var/lib/docker -xz"
    on node3 'sed -i s/10.97.0.12/10.97.0.13/g /var/lib/docker/swarm/docker-state.json; systemctl start docker'
  undo: |
    on node3 'cd /var/lib/docker; [ ! -d swarm.saved ] || { systemctl stop docker.socket docker; rm -rf swarm; mv swarm.saved swarm; }
      systemctl start docker'

F47-foreign-gossip:
  inject: |
    on node3 'python3 -c "
    import os, socket, time
    peer = socket.socket(type=socket.SOCK_DGRAM)
    for each in range(20):
        peer.sendto(bytes([1]) + os.urandom(80), (\"10.97.0.11\", 7946))
        time.sleep(0.1)"'
  undo: "true"

F101-power-failure:
  inject: lab fault kill node3
  undo: lab fault start node3

F102-docker-stopped:
  area: engine
  inject: on node3 systemctl stop docker.socket docker
  undo: on node3 systemctl start docker

F102-docker-hangs:
  inject: on node3 systemctl kill --signal=STOP docker
  undo: on node3 systemctl kill --signal=CONT docker

F102-configuration-not-valid:
  by_hand: on node3 'echo "{}" >/etc/docker/daemon.json'
  inject: on node3 'echo "{" >/etc/docker/daemon.json; systemctl restart docker || true'
  undo: on node3 'rm -f /etc/docker/daemon.json; systemctl reset-failed docker; systemctl start docker'

F102-not-started-at-boot:
  inject: on node3 systemctl disable docker
  undo: on node3 systemctl enable docker

F103-containerd-stopped:
  inject: on node3 systemctl stop containerd
  undo: on node3 systemctl start containerd

F104-disk-full:
  inject: on node3 'fallocate -l $(($(df --output=avail -B1 /var/lib/docker | tail -1) - 1048576)) /var/lib/docker/filler'
  undo: on node3 rm -f /var/lib/docker/filler

F113-removed-node:
  inject: on node1 docker node rm --force node3
  undo: |
    on node3 leave
    join node3 10.97.0.13

F113-left-the-swarm:
  inject: on node3 leave
  undo: |
    join node3 10.97.0.13
    forget node3

F113-another-data-folder:
  inject: on node3 'echo "{\"data-root\":\"/srv/docker\"}" >/etc/docker/daemon.json; systemctl restart docker'
  undo: on node3 "rm -f /etc/docker/daemon.json; systemctl restart docker; rm -rf /srv/docker"

F113-own-swarm:
  inject: on node3 "leave; docker swarm init --advertise-addr 10.97.0.13"
  undo: |
    on node3 "leave; systemctl restart docker"
    forget node3
    join node3 10.97.0.13

F115-wrong-mac-address-of-a-node:
  inject: on node2 ip neighbor replace 10.97.0.13 lladdr 02:97:00:00:00:99 dev eth0 nud permanent
  undo: on node2 ip neighbor delete 10.97.0.13 dev eth0

F13-no-default-route:
  area: routes
  inject: on node2 '[ -s $saved/route ] || ip route show default >$saved/route; ip route delete default'
  undo: on node2 '[ ! -s $saved/route ] || ip route replace $(cat $saved/route); rm -f $saved/route'

F13-other-gateway:
  area: routes
  inject: on node2 '[ -s $saved/route ] || ip route show default >$saved/route; ip route replace default via 10.97.0.99'
  undo: on node2 '[ ! -s $saved/route ] || ip route replace $(cat $saved/route); rm -f $saved/route'

F13-containers-rejected-by-a-rule:
  area: routes
  inject: on node2 'ip rule add from $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" docker_gwbridge) blackhole'
  undo: on node2 'ip rule del from $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" docker_gwbridge) blackhole'

F13-other-routing-table:
  area: routes
  says: [via 10.97.0.99]
  inject: |
    on node2 ip route add default via 10.97.0.99 table 100
    on node2 ip rule add to 10.97.0.13 lookup 100
  undo: |
    on node2 ip rule del to 10.97.0.13 lookup 100
    on node2 ip route flush table 100

F13-wrong-route-to-a-node:
  area: routes
  says: [via 10.97.0.99]
  inject: on node2 ip route replace 10.97.0.13/32 via 10.97.0.99
  undo: on node2 ip route delete 10.97.0.13/32 via 10.97.0.99

# --- services and tasks ---

F46-missing-record:
  inject: on node2 delete_record
  undo: |
    on node2 diagnostics off
    on node3 'docker rm -f $(container)'
    # the DNS server of dockerd keeps the address of the old container
    on node2 systemctl restart docker

F49-stale-dns-record:
  inject: |
    on node2 "delete_record; diagnostics off"
    on node3 'docker rm -f $(container); wait_for runs everywhere'
  undo: on node2 "diagnostics off; systemctl restart docker"

F49-stale-backend:
  inject: on node2 'balancer front ipvsadm -a -f $(mark front) -r 10.20.1.250 -m'
  undo: on node2 'balancer front ipvsadm -d -f $(mark front) -r 10.20.1.250'

F49-missing-backend:
  inject: on node2 'balancer front ipvsadm -d -f $(mark front) -r $(address node3 front)'
  undo: on node2 'balancer front ipvsadm -a -f $(mark front) -r $(address node3 front) -m'

F49-ipvs-flushed:
  inject: on node2 'balancer ingress ipvsadm -Sn >$saved/ipvs; balancer ingress ipvsadm -C'
  undo: on node2 '[ ! -s $saved/ipvs ] || balancer ingress ipvsadm -R <$saved/ipvs; rm -f $saved/ipvs'

F49-backend-without-weight:
  inject: on node2 'balancer front ipvsadm -e -f $(mark front) -r $(address node3 front) -m -w 0'
  undo: on node2 'balancer front ipvsadm -e -f $(mark front) -r $(address node3 front) -m -w 1'

F49-routing-mesh-without-default-route:
  area: routes
  inject: on node2 balancer ingress ip route delete default
  undo: on node2 'balancer ingress ip route replace default via $(docker network inspect -f "{{(index .IPAM.Config 0).Gateway}}" docker_gwbridge)'

F49-balancer-without-route:
  area: routes
  inject: on node2 'balancer front ip route delete $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" front)'
  undo: on node2 'balancer front ip route replace $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" front) dev eth0'

F49-balancer-rules-flushed:
  area: firewall
  inject: on node2 'balancer front iptables-save >$saved/balancer; balancer front iptables -t mangle -F'
  undo: on node2 '[ ! -s $saved/balancer ] || balancer front iptables-restore <$saved/balancer; rm -f $saved/balancer'

F114-balancer-deleted:
  inject: on node3 'cd /run/docker/netns; name=$(docker network inspect -f "lb_{{slice .Id 0 9}}" front); umount $name; rm $name'
  undo: on node3 '[ -e /run/docker/netns/$(docker network inspect -f "lb_{{slice .Id 0 9}}" front) ] || systemctl restart docker'

F56-host-port-used-twice:
  inject: |
    on node1 docker service create --detach --no-resolve-image --name waiting --replicas 2 --constraint node.hostname==node3 \
      --publish mode=host,target=8080,published=8083 meshwork-lab:1
  undo: on node1 "docker service rm waiting"

F106-missing-forwarding-entry:
  inject: |
    on node2 'entry="$(overlay front bridge fdb show dev vxlan0 | grep "^$(mac $(address node3 front)) dst" | cut -d" " -f1-3) dev vxlan0 self permanent"
      echo "$entry" >$saved/entry; overlay front bridge fdb delete $entry'
  undo: on node2 '[ ! -s $saved/entry ] || overlay front bridge fdb replace $(cat $saved/entry); rm -f $saved/entry'

F106-wrong-forwarding-entry:
  inject: on node2 'overlay front bridge fdb replace $(mac $(address node3 front)) dev vxlan0 dst 10.97.0.11 self permanent'
  undo: on node2 'overlay front bridge fdb replace $(mac $(address node3 front)) dev vxlan0 dst 10.97.0.13 self permanent'

F106-missing-neighbor:
  inject: on node2 'overlay front ip neighbor delete $(address node3 front) dev vxlan0'
  undo: |
    on node2 'overlay front ip neighbor replace $(address node3 front) lladdr $(mac $(address node3 front)) dev vxlan0 nud permanent'

F107-task-without-default-route:
  area: routes
  inject: on node2 task ip route delete default
  undo: on node2 'task ip route replace default via $(docker network inspect -f "{{(index .IPAM.Config 0).Gateway}}" docker_gwbridge)'

F107-task-with-another-default-route:
  area: routes
  inject: on node2 'task ip route replace default via $(docker network inspect -f "{{(index .IPAM.Config 0).Gateway}}" front)'
  undo: on node2 'task ip route replace default via $(docker network inspect -f "{{(index .IPAM.Config 0).Gateway}}" docker_gwbridge)'

F107-task-without-route:
  area: routes
  inject: on node2 'task ip route delete $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" front)'
  undo: on node2 'task ip route replace $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" front) dev $(interface front)'

F107-task-with-a-wrong-neighbor:
  inject: on node2 'task ip neighbor replace $(address node3 front) lladdr 02:00:00:00:00:99 dev $(interface front) nud permanent'
  undo: on node2 'task ip neighbor delete $(address node3 front) dev $(interface front)'

F107-task-without-dns:
  area: dns
  inject: on node2 'task iptables-save >$saved/task-$(container); task iptables -t nat -F OUTPUT'
  undo: on node2 '[ ! -s $saved/task-$(container) ] || task iptables-restore <$saved/task-$(container); rm -f $saved/task-*'

F107-task-without-published-port:
  area: firewall
  inject: on node2 'task iptables-save >$saved/task-$(container); task iptables -t nat -F PREROUTING'
  undo: on node2 '[ ! -s $saved/task-$(container) ] || task iptables-restore <$saved/task-$(container); rm -f $saved/task-*'

F107-task-disconnected-from-a-network:
  inject: on node2 'docker network disconnect -f front $(container)'
  undo: on node2 'docker rm -f $(container)'

F107-task-with-another-nameserver:
  area: dns
  inject: on node2 'echo nameserver 192.0.2.53 >$(docker inspect -f "{{.ResolvConfPath}}" $(container))'
  undo: on node2 'docker rm -f $(container)'

F63-rule-in-a-task:
  area: firewall
  inject: on node2 task iptables -I INPUT -p tcp --dport 8080 -j DROP
  undo: on node2 task iptables -D INPUT -p tcp --dport 8080 -j DROP

F63-rule-in-a-network:
  area: firewall
  inject: on node2 overlay front iptables -I FORWARD -j DROP
  undo: on node2 overlay front iptables -D FORWARD -j DROP

F63-task-drops-its-replies:
  area: firewall
  inject: on node2 task iptables -I OUTPUT -p tcp --sport 8080 -j DROP
  undo: on node2 task iptables -D OUTPUT -p tcp --sport 8080 -j DROP

F108-packet-loss:
  inject: on node2 tc qdisc replace dev eth0 root netem loss 30%
  undo: on node2 tc qdisc delete dev eth0 root

F108-large-packets-dropped:
  area: firewall
  inject: on node2 iptables -I INPUT -p udp --dport 4789 -m length --length 1000:65535 -j DROP
  undo: on node2 iptables -D INPUT -p udp --dport 4789 -m length --length 1000:65535 -j DROP

F108-limited-bandwidth:
  inject: on node2 tc qdisc replace dev eth0 root tbf rate 10mbit burst 32kb latency 100ms
  undo: on node2 tc qdisc delete dev eth0 root

F109-container-paused:
  inject: on node2 'docker pause $(container)'
  undo: on node2 'docker unpause $(docker ps -q --filter status=paused)'

F109-program-stopped:
  inject: on node2 'docker exec $(container) kill -STOP -1; docker kill -s STOP $(container)'
  undo: on node2 'docker kill -s CONT $(container); docker exec $(container) kill -CONT -1'

F110-program-fails:
  inject: on node1 docker service create --detach --no-resolve-image --name failing --restart-delay 1s meshwork-lab:1 false
  undo: on node1 "docker service rm failing"

F110-wrong-target-port:
  says: ["listens on 8080/tcp, not on 9999/tcp"]
  inject: on node1 "start silent --publish 8085:9999 meshwork-lab:1; sleep 30"
  undo: on node1 "docker service rm silent"

F110-listens-on-loopback:
  says: [127.0.0.1 only]
  inject: on node1 "start private --publish mode=host,published=8087,target=8080 meshwork-lab:1 httpd -f -p 127.0.0.1:8080; sleep 30"
  undo: on node1 docker service rm private

F110-killed-by-its-memory-limit:
  says: [OOMKilled, 16 MiB]
  inject: on node1 "start hungry --limit-memory 16M --restart-delay 5s meshwork-lab:1 sh -c 'sleep 4; exec tail /dev/zero'; sleep 20"
  undo: on node1 docker service rm hungry

F110-health-check-flaps:
  # the program ends with exit code 0, so the swarm lists its tasks as complete
  says: [health check fails]
  inject: |
    on node1 "start flap --publish 8086:8080 --health-cmd 'test ! -e /sick' --health-interval 3s --health-retries 1 --restart-delay 1s \
      meshwork-lab:1 sh -c '(sleep 15; touch /sick) & exec /serve'; sleep 45"
  undo: on node1 docker service rm flap

F110-not-restarted:
  says: [restart policy, exit code 3]
  inject: on node1 "start once --restart-condition none meshwork-lab:1 sh -c 'exit 3'"
  undo: on node1 docker service rm once

F104-mount-full:
  says: [/srv/small has no free space]
  inject: |
    on node2 "mkdir -p /srv/small; mount -t tmpfs -o size=64k small /srv/small; fallocate -l 64k /srv/small/filler"
    on node1 "start full --constraint node.hostname==node2 --mount type=bind,src=/srv/small,dst=/data meshwork-lab:1 sh -c 'echo x >/data/x'"
  undo: |
    on node1 docker service rm full
    on node2 umount --lazy /srv/small

F120-bind-source-missing-on-one-node:
  says: [2 of 3 tasks run, /srv/data]
  inject: |
    for node in node1 node2; do on $node mkdir -p /srv/data; done
    on node1 "start bound --mode global --mount type=bind,src=/srv/data,dst=/data meshwork-lab:1; sleep 8"
  undo: on node1 docker service rm bound

F121-update-paused:
  says: [no program /no-such-program]
  inject: |
    on node1 "docker service create -q --no-resolve-image --name stuck --replicas 2 --update-monitor 1s --update-order start-first \
        --restart-max-attempts 1 --restart-delay 1s meshwork-lab:1
      docker service update -q --detach --no-resolve-image --update-monitor 10s --entrypoint /no-such-program stuck; sleep 10"
  undo: on node1 docker service rm stuck

F112-label-removed:
  says: [node.labels.rack==a, node3 ran its tasks]
  inject: |
    on node1 "docker node update --label-add rack=a node3
      docker service create -q --no-resolve-image --name racked --update-monitor 1s --constraint node.labels.rack==a meshwork-lab:1
      docker node update --label-rm rack node3"
  undo: on node1 "docker service rm racked; docker node update --label-rm rack node3"

F119-host-nameserver-dead:
  says: [10.97.0.11]
  inject: |
    on node1 'cat >$saved/dns.py <<EOF
    import socket
    s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("10.97.0.11", 53))
    while True:
        q, a = s.recvfrom(512); end = q.index(0, 12) + 5
        s.sendto(q[:2] + bytes.fromhex("81800001000100000000") + q[12:end] + bytes.fromhex("c00c000100010000000100040a61000b"), a)
    EOF
    systemd-run --unit meshlab-dns python3 $saved/dns.py'
    on node2 'cp -n /etc/resolv.conf $saved/; echo nameserver 10.97.0.11 >/etc/resolv.conf'
    on node1 docker service create -q --detach --no-resolve-image --name dnsuser --network front --constraint node.hostname==node2 meshwork-lab:1
    on node2 'up() { docker ps | grep -q dnsuser; }; wait_for up'
    on node1 systemctl stop meshlab-dns
  undo: |
    on node1 "docker service rm dnsuser; systemctl stop meshlab-dns"
    on node2 '[ ! -f $saved/resolv.conf ] || { cat $saved/resolv.conf >/etc/resolv.conf; rm $saved/resolv.conf; }'

F111-image-missing:
  # a registry that refuses at once: Engine 29 waits minutes for one that does not answer
  inject: on node1 docker service create --detach --no-resolve-image --name failing 127.0.0.1:5999/missing:1
  undo: on node1 "docker service rm failing"

F112-no-suitable-node:
  inject: on node1 docker service create --detach --no-resolve-image --name waiting --constraint node.labels.zone==moon meshwork-lab:1
  undo: on node1 "docker service rm waiting"

# --- the ingress network and published ports ---

F52-no-ingress-network:
  inject: |
    on node1 "docker service update -q --publish-rm 8080 web; docker service update -q --publish-rm 8080 everywhere
      echo y | docker network rm ingress"
  undo: |
    on node1 "docker network inspect ingress || docker network create -d overlay --ingress --subnet 10.20.0.0/24 --gateway 10.20.0.1 ingress
      sleep 5
      docker service update -q --publish-add 8080:8080 web; docker service update -q --publish-add 8081:8080 everywhere"

F54-no-ingress-sandbox:
  inject: on node3 docker network disconnect -f ingress ingress-endpoint
  undo: on node3 "[ -s /run/docker/netns/ingress_sbox ] || systemctl restart docker"

F55-published-port-in-use:
  inject: |
    on node3 "systemd-run --unit meshlab-listener python3 -m http.server 8084"
    on node1 docker service create --detach --no-resolve-image --name clash --publish 8084:8080 meshwork-lab:1
  undo: |
    on node1 "docker service rm clash"
    on node3 "systemctl stop meshlab-listener"

# --- the firewall of a node ---

F60-firewalld-reloaded:
  # with its backend nftables and no direct rule, firewalld leaves the rules of Docker alone. Engine 29 writes its rules again
  finding: F61
  before_engine: 29
  inject: |
    # drained: an Engine that restarts with tasks can miss a service, which is another fault (F49)
    on node1 docker node update --availability drain node2
    on node2 'stopped() { [ -z "$(docker ps -q)" ]; }; wait_for stopped
      sed -i.before s/^FirewallBackend=.*/FirewallBackend=iptables/ /etc/firewalld/firewalld.conf
      rules save; systemctl start firewalld; firewall-cmd --set-default-zone=trusted; systemctl restart docker'
    on node1 docker node update --availability active node2
    on node2 wait_for runs everywhere
    on node1 wait_for all_tasks_run
    on node2 firewall-cmd --reload
    # firewalld drops all packets during the reload. If that takes long, the others remove the node for a while, which is another fault (F46)
    on node1 'has_peers() { [ "$(docker network inspect ingress -f "{{len .Peers}}")" = "$(docker node ls -q | wc -l)" ]; }; wait_for has_peers'
  undo: |
    on node2 "systemctl stop firewalld; mv /etc/firewalld/firewalld.conf{.before,}; rules restore; systemctl restart docker"
    on node1 docker node update --availability active node2

F61-nat-rules-flushed:
  area: firewall
  inject: on node2 "systemctl stop meshwork-swarm-guard; rules save; iptables -t nat -F"
  undo: on node2 "rules restore; systemctl start meshwork-swarm-guard"

F61-filter-rules-flushed:
  area: firewall
  inject: on node3 "systemctl stop meshwork-swarm-guard; rules save; iptables -F"
  undo: on node3 "rules restore; systemctl start meshwork-swarm-guard"

F61-all-rules-replaced:
  area: firewall
  inject: |
    on node3 "systemctl stop meshwork-swarm-guard; rules save; printf '*%s\nCOMMIT\n' raw mangle nat filter | iptables-restore"
  undo: on node3 "rules restore; systemctl start meshwork-swarm-guard"

F61-ingress-rule-deleted:
  area: firewall
  inject: on node2 "systemctl stop meshwork-swarm-guard; rules save; iptables -t nat -F DOCKER-INGRESS"
  # after a restart of Docker, the saved rules have old addresses of containers
  undo: |
    on node2 'if iptables -t nat -S DOCKER-INGRESS | grep -q DNAT; then rm -f $saved/rules; else rules restore; fi'
    on node2 systemctl start meshwork-swarm-guard

F62-two-iptables-backends:
  area: firewall
  finding: F63
  inject: on node2 "other_iptables -A FORWARD -p tcp --dport 8080 -j DROP"
  undo: on node2 "other_iptables -F; other_iptables -X"

F63-published-port-denied:
  area: firewall
  inject: on node2 "iptables -I DOCKER-USER -p tcp --dport 8080 -j DROP"
  undo: on node2 "iptables -D DOCKER-USER -p tcp --dport 8080 -j DROP"

F63-published-port-redirected:
  area: firewall
  inject: on node2 iptables -t nat -I PREROUTING -p tcp --dport 8081 -j REDIRECT --to-ports 22
  undo: on node2 iptables -t nat -D PREROUTING -p tcp --dport 8081 -j REDIRECT --to-ports 22

F63-nftables-forward-policy-drop:
  area: firewall
  says: [inet hardening forward]
  inject: |
    on node2 'nftables "add table inet hardening; add chain inet hardening forward { type filter hook forward priority 0; policy drop; }
      add rule inet hardening forward ct state established,related accept"'
  undo: on node2 'nftables "delete table inet hardening"'

F63-policy-of-the-table-mangle:
  area: firewall
  says: [the policy of the chain FORWARD in the table mangle is DROP]
  inject: on node2 iptables -t mangle -P FORWARD DROP
  undo: on node2 iptables -t mangle -P FORWARD ACCEPT

F63-published-port-not-translated:
  area: firewall
  says: [-A PREROUTING -p tcp -m tcp --dport 8081 -j ACCEPT]
  inject: on node3 iptables -t nat -I PREROUTING -p tcp --dport 8081 -j ACCEPT
  undo: on node3 iptables -t nat -D PREROUTING -p tcp --dport 8081 -j ACCEPT

F118-published-port-closed-in-front-of-a-node:
  says: [8081/tcp]
  inject: lab fault drop node3 --proto tcp --port 8081
  undo: lab fault heal

F67-iptables-off:
  inject: |
    on node2 'rules save; echo "{\"iptables\":false}" >/etc/docker/daemon.json
      systemctl stop docker.socket docker; iptables -t nat -F; iptables -t mangle -F; iptables -F FORWARD; systemctl start docker'
  undo: on node2 "rules restore; rm -f /etc/docker/daemon.json; systemctl restart docker"

# --- encrypted networks ---

F71-unencrypted-packets-accepted:
  inject: on node2 "systemctl stop meshwork-swarm-guard; rules save; iptables -S INPUT | sed -n '/--pol none/s/^-A/-D/p' | xargs -L1 iptables"
  undo: on node2 "rules restore; systemctl start meshwork-swarm-guard"

F71-packets-not-marked:
  inject: on node2 "systemctl stop meshwork-swarm-guard; rules save; iptables -t mangle -F OUTPUT"
  undo: on node2 "rules restore; systemctl start meshwork-swarm-guard"

F71-no-tunnel-to-one-node:
  inject: on node2 ip xfrm state deleteall src 10.97.0.12 dst 10.97.0.13
  undo: on node2 'docker rm -f $(container)'

F72-no-tunnel-from-one-node:
  inject: on node2 ip xfrm state deleteall src 10.97.0.13 dst 10.97.0.12
  undo: on node2 'docker rm -f $(container)'

F73-ipsec-states-flushed:
  inject: on node2 ip xfrm state flush
  undo: on node2 'docker rm -f $(container)'

F73-ipsec-policies-flushed:
  inject: on node2 ip xfrm policy flush
  undo: on node2 'docker rm -f $(container)'

# --- names and options of networks ---

healthy-with-ipv6-without-a-subnet:
  inject: on node1 docker network create -d overlay --ipv6 six
  undo: on node1 remove_network six

F81-macvlan-with-duplicate-addresses:
  inject: |
    for node in node1 node2 node3; do on $node docker network create --config-only --subnet 10.42.0.0/24 -o parent=eth1 lan-config; done
    on node1 docker network create -d macvlan --scope swarm --config-from lan-config lan
  undo: |
    on node1 remove_network lan
    for node in node1 node2 node3; do on $node remove_network lan-config; done

F82-two-networks-with-one-name:
  # Since Engine 25, a manager refuses a name that it knows. It does not know the local networks of a worker.
  # With three managers, the service agent has no worker.
  also: [F112]
  inject: |
    on node2 "docker network create twin; open_manager_port"
    on node3 open_manager_port
    on node1 docker network create -d overlay twin
    promote node2
    promote node3
  undo: |
    on node1 remove_network twin
    demote node3
    demote node2
    on node2 remove_network twin

F21-no-route-to-the-bridge:
  area: routes
  inject: on node2 'ip route delete $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" docker_gwbridge) dev docker_gwbridge'
  undo: on node2 'ip route replace $(docker network inspect -f "{{(index .IPAM.Config 0).Subnet}}" docker_gwbridge) dev docker_gwbridge'

F112-needed-node-is-drained:
  inject: |
    on node1 docker node update --availability drain node3
    on node1 docker service create --detach --no-resolve-image --name waiting --constraint node.hostname==node3 meshwork-lab:1
  undo: |
    on node1 docker service rm waiting
    on node1 docker node update --availability active node3

# --- faults from public reports ---

healthy-with-one-short-name-in-two-stacks:
  # moby/moby#41532, #40129: only a hint, since it does no harm until a client asks for the short name
  inject: |
    on node1 'for stack in prod test; do
      echo "{version: \"3.8\", networks: {front: {external: true}}, services: {db: {image: \"meshwork-lab:1\", networks: [front]}}}" |
        docker stack deploy --resolve-image never -c - $stack; done'
  undo: on node1 docker stack rm prod test

F06-checksum-offload-breaks-tcp-in-vxlan:
  # moby/moby#41775 (vmxnet3): ping passes the overlay, and TCP does not. Here, the switch drops the VXLAN frames of node3 that carry TCP.
  says: [lost between the hosts, node3 sent, TCP in VXLAN]
  inject: |
    switch 'ip saddr 10.97.0.13 udp dport 4789 @th,312,8 6 drop'
  undo: switch

F01-snat-to-a-floating-address:
  area: firewall
  # moby/moby#31583: a rule gives all outgoing traffic the floating address of the host, also that of the swarm
  says: [changes the source address, --to-source 10.97.0.50]
  inject: on node3 "ip address add 10.97.0.50/32 dev eth0; iptables -t nat -A POSTROUTING -o eth0 -j SNAT --to-source 10.97.0.50"
  undo: |
    on node3 "iptables -t nat -D POSTROUTING -o eth0 -j SNAT --to-source 10.97.0.50
      ip address delete 10.97.0.50/32 dev eth0; conntrack -D -q 10.97.0.50"

F110-runc-missing:
  # an interrupted upgrade of the packages. Running tasks stay, and new ones fail
  says: [no program runc on the node]
  inject: |
    on node3 'runc=$(readlink -f $(command -v runc)); echo $runc >$saved/runc; mv $runc $runc.dpkg-tmp'
    on node1 start victim --restart-delay 3s --constraint node.hostname==node3 meshwork-lab:1
  undo: |
    on node3 'runc=$(cat $saved/runc); mv $runc.dpkg-tmp $runc'
    on node1 docker service rm victim

F110-server-ended-with-zero:
  # moby/moby#38322
  says: [exit code 0, on-failure]
  inject: |
    on node1 start queue --restart-condition on-failure --constraint node.hostname==node3 meshwork-lab:1
    on node3 'wait_for runs queue; sleep 20; docker kill -s TERM $(container queue)'
  undo: on node1 docker service rm queue

F41-certificate-of-the-only-manager-expired:
  # moby/swarmkit#2933
  says: [playbook recover]
  inject: on node1 certificate expire
  undo: on node1 certificate restore

F12-address-late-at-the-start:
  by_hand: on node3 "ip address replace 10.97.0.13/24 dev eth0; ip route replace default via 10.97.0.1"
  # moby/moby#30190: Docker starts before the tunnel with its address
  says: [10.97.0.13]
  inject: on node3 "systemctl stop docker.socket docker; ip address delete 10.97.0.13/24 dev eth0; systemctl start docker || true"
  undo: |
    on node3 "ip address replace 10.97.0.13/24 dev eth0; ip route replace default via 10.97.0.1
      systemctl reset-failed docker docker.socket; systemctl restart docker"

F45-connected-but-down:
  # moby/moby#34827: the manager stores the end of the old heartbeats after the new registration. A frozen disk widens this moment.
  says: [is connected to a manager, Restart Docker]
  inject: |
    on node1 'docker swarm update --dispatcher-heartbeat 15s; sleep 6'
    on node3 'iptables -I OUTPUT -p tcp --dport 2377 --syn -j DROP; wait_for heartbeat_sent
      systemctl kill --signal KILL --kill-whom main docker; wait_for connecting; systemctl kill --signal STOP --kill-whom main docker'
    last=$(on node3 'cat $saved/heartbeat')
    on node3 "set +e; sleep_until $((last + 42800)); iptables -D OUTPUT -p tcp --dport 2377 --syn -j DROP; systemctl kill --signal CONT docker" &
    on node1 "set +e; sleep_until $((last + 42600)); fsfreeze --freeze /; sleep_until $((last + 46900)); fsfreeze --unfreeze /"
    wait
  undo: |
    on node1 docker swarm update --dispatcher-heartbeat 5s
    on node3 'systemctl restart docker; wait_for runs everywhere'

F124-port-changed-with-start-first:
  says: [start-first, update --force first]
  inject: |
    on node1 "start first --replicas 2 --update-order start-first --publish 8082:8081 meshwork-lab:1; wait_for replicas first 2/2
      docker service update --quiet --publish-rm 8081 --publish-add 8082:8080 first"
  undo: on node1 docker service rm first

F124-port-changed-after-a-move:
  says: [earlier ports, update --force moved]
  inject: |
    on node1 "start moved --constraint node.role==worker --publish 8084:8080 meshwork-lab:1; wait_for replicas moved 1/1
      docker service update --detach --constraint-rm node.role==worker --publish-rm 8080 --publish-add 8085:8080 moved"
  undo: on node1 docker service rm moved

F124-port-moved-to-host-mode:
  says: [routing mesh keeps, scale direct=0]
  inject: |
    on node1 "start direct --replicas 2 --publish 8086:8080 meshwork-lab:1; wait_for replicas direct 2/2
      docker service update --quiet --publish-rm 8080 --publish-add published=8086,target=8080,mode=host direct || true"
  undo: on node1 docker service rm direct

F192-endpoint-mode-changed:
  says: [no address for renamed, scale renamed=0]
  inject: |
    on node1 "start renamed --replicas 2 --network front --endpoint-mode dnsrr meshwork-lab:1; wait_for replicas renamed 2/2
      docker service update --quiet --endpoint-mode vip renamed"
  undo: on node1 docker service rm renamed

F125-task-on-a-new-volume:
  says: [node2 has an unused one]
  inject: |
    on node1 "start data --constraint node.hostname==node2 --mount src=rows,dst=/data meshwork-lab:1"
    on node2 'wait_for runs data; docker exec $(container data) touch /data/row'
    on node1 "docker service update --quiet --constraint-rm node.hostname==node2 --constraint-add node.hostname==node3 data"
  undo: |
    on node1 docker service rm data
    for node in node2 node3; do on $node wait_for docker volume rm --force rows; done

F126-share-mounted-late:
  # moby/moby#17485
  says: [/mnt/share was mounted after]
  inject: |
    on node3 "mkdir -p /srv/nas /mnt/share"
    on node1 "start files --constraint node.hostname==node3 --mount type=bind,src=/mnt/share,dst=/data meshwork-lab:1"
    on node3 "wait_for runs files; mount --bind /srv/nas /mnt/share"
  undo: |
    on node1 docker service rm files
    on node3 umount /mnt/share

F126-share-mounted-below-the-source:
  says: [/mnt/share was mounted after]
  inject: |
    on node3 "mkdir -p /srv/nas /mnt/share"
    on node1 "start files --constraint node.hostname==node3 --mount type=bind,src=/mnt,dst=/data meshwork-lab:1"
    on node3 "wait_for runs files; mount --bind /srv/nas /mnt/share"
  undo: |
    on node1 docker service rm files
    on node3 umount /mnt/share

F63-mesh-without-snat:
  # newsnowlabs/docker-ingress-routing-daemon#14
  area: firewall
  says: [--ipvs -j ACCEPT, do not return]
  trace: -e to=node1:8080 -e probe=true
  inject: on node1 balancer ingress iptables -t nat -I POSTROUTING -d 10.20.0.0/24 -m ipvs --ipvs -j ACCEPT
  undo: on node1 balancer ingress iptables -t nat -D POSTROUTING -d 10.20.0.0/24 -m ipvs --ipvs -j ACCEPT

F102-list-of-managers-is-empty:
  # moby/moby#38004
  area: engine
  says: [swarm/state.json]
  inject: on node3 'damage state.json'
  undo: on node3 'repair state.json'

F102-store-of-networks-is-damaged:
  # moby/moby#42099
  says: [local-kv.db]
  inject: |
    on node3 'systemctl stop docker.socket docker; store=/var/lib/docker/network/files/local-kv.db
      dd if=/dev/zero of=$store bs=4096 seek=2 count=$(($(stat -c %s $store) / 4096 - 2)) conv=notrunc
      timeout 20 systemctl start docker || true'
  undo: |
    on node3 'systemctl is-active docker || { rm /var/lib/docker/network/files/local-kv.db
      systemctl reset-failed docker docker.socket; systemctl restart docker; }'

F54-another-program-has-the-gossip-port:
  # moby/moby#31913
  says: [python3 uses port 7946/tcp]
  inject: |
    on node3 'systemctl stop docker.socket docker
      systemd-run --unit fault-gossip python3 -m http.server 7946; wait_for curl --silent --output /dev/null 127.0.0.1:7946
      systemctl start docker'
  undo: on node3 'systemctl stop fault-gossip; systemctl restart docker'

F102-settings-of-the-node-are-empty:
  says: [swarm/docker-state.json, readdress_rejoin=node3]
  inject: on node3 'damage docker-state.json'
  undo: on node3 'repair docker-state.json; rm -rf /var/lib/docker/swarm.before-rejoin'

F12-advertises-the-address-of-the-manager:
  # moby/swarmkit#1429
  says: [which is an address of node1]
  inject: |
    on node3 leave
    forget node3
    join node3 10.97.0.11
  undo: |
    on node3 leave
    forget node3
    join node3 10.97.0.13
    on node1 systemctl restart docker

F10-encrypted-network-through-nat:
  # moby/moby#37115
  says: [behind NAT]
  inject: |
    on node3 leave
    forget node3
    one_to_one_nat on
    ansible-playbook meshwork.swarm.site --tags firewall --limit node1,node2 -e '{"firewall_peers": ["10.97.0.11", "10.97.0.12", "10.97.0.13", "10.98.0.13"]}'
    on node3 "ip route add 10.97.0.11 via 10.97.0.1; ip route add 10.97.0.12 via 10.97.0.1"
    join node3 10.98.0.13
    on node3 'wait_for runs everywhere; sleep 30'
  undo: |
    on node3 "leave; ip route delete 10.97.0.11; ip route delete 10.97.0.12"
    forget node3
    one_to_one_nat off
    join node3 10.97.0.13
    ansible-playbook meshwork.swarm.site --tags firewall

F129-host-mode-on-an-internal-network:
  # moby/moby#44986
  says: [internal]
  inject: |
    on node1 "docker network create -d overlay --internal inner
      start inner --network inner --publish mode=host,published=8088,target=8080 meshwork-lab:1; wait_for replicas inner 1/1"
  undo: on node1 "docker service rm inner; remove_network inner"

F110-listens-only-on-ipv6:
  says: [only IPv6]
  inject: on node1 "start six --sysctl net.ipv6.bindv6only=1 --publish 8086:8080 meshwork-lab:1 httpd -f -p '[::]:8080'; sleep 35"
  undo: on node1 docker service rm six

# --- faults without a check of their own: the evidence must show the cause ---

F118-unknown-cause-that-a-restart-removes:
  area: routes
  says: [Other nodes answer]
  inject: |
    on node3 balancer ingress ip rule add priority 100 not to 10.20.0.0/24 blackhole
    on node1 'if curl --silent --max-time 3 --output /dev/null 10.97.0.13:8081; then false; fi'
  undo: on node3 balancer ingress ip rule delete priority 100

F110-no-network-namespaces:
  says: [user.max_net_namespaces is 0]
  inject: |
    on node3 'sysctl -n user.max_net_namespaces >$saved/namespaces; sysctl -w user.max_net_namespaces=0'
    on node1 start unconnected --restart-delay 3s --constraint node.hostname==node3 meshwork-lab:1
  undo: |
    on node3 'sysctl -w user.max_net_namespaces=$(cat $saved/namespaces)'
    on node1 docker service rm unconnected

F110-shim-not-executable:
  says: [containerd-shim-runc-v2, not executable]
  inject: |
    on node2 'chmod -x $(command -v containerd-shim-runc-v2)'
    on node1 start shimless --restart-delay 3s --constraint node.hostname==node2 meshwork-lab:1
  undo: |
    on node2 chmod +x /usr/bin/containerd-shim-runc-v2
    on node1 docker service rm shimless

F110-containerd-at-its-task-limit:
  says: [tasks of containerd.service]
  inject: |
    on node2 'systemctl set-property --runtime containerd TasksMax=$(($(systemctl show -P TasksCurrent containerd) + 2))'
    on node1 start threadless --restart-delay 3s --constraint node.hostname==node2 meshwork-lab:1
  undo: |
    on node2 systemctl set-property --runtime containerd TasksMax=infinity
    on node1 docker service rm threadless

F102-database-of-volumes-damaged:
  by_hand: on node3 rm /var/lib/docker/volumes/metadata.db
  says: [invalid database]
  inject: |
    on node3 'systemctl stop docker.socket docker; cp -n /var/lib/docker/volumes/metadata.db $saved/
      head -c 32768 /dev/urandom >/var/lib/docker/volumes/metadata.db; systemctl start docker || true'
  undo: |
    on node3 'systemctl stop docker.socket docker; mv $saved/metadata.db /var/lib/docker/volumes/
      systemctl reset-failed docker docker.socket; systemctl start docker; wait_for runs everywhere'

F01-vxlan-blocked-by-an-ipsec-policy:
  says: [action block]
  inject: on node2 ip xfrm policy add dst 10.97.0.0/24 proto udp dport 4789 dir out priority 9 action block
  undo: on node2 ip xfrm policy delete dst 10.97.0.0/24 proto udp dport 4789 dir out

F01-docker-in-an-address-filter-of-systemd:
  says: [IPAddressDeny]
  inject: on node3 systemctl set-property --runtime docker IPAddressDeny=10.97.0.12
  undo: on node3 systemctl set-property --runtime docker IPAddressDeny=

F01-no-answers-to-arp:
  says: [arp_ignore is 8]
  inject: |
    on node3 sysctl -w net.ipv4.conf.eth0.arp_ignore=8 net.ipv4.conf.eth1.arp_ignore=1 net.ipv4.conf.eth0.arp_announce=2
    # the others would learn its MAC address from its own requests
    for number in 1 2; do on node3 ip neighbor replace 10.97.0.1$number dev eth0 lladdr 02:97:00:00:00:0$number nud permanent; done
    for node in node1 node2; do on $node ip neighbor flush dev eth0; done
  undo: |
    on node3 sysctl -w net.ipv4.conf.eth0.arp_ignore=0 net.ipv4.conf.eth1.arp_ignore=0 net.ipv4.conf.eth0.arp_announce=0
    on node3 ip neighbor flush dev eth0 nud permanent

F07-large-packets-dropped-by-a-rule:
  area: firewall
  says: [--length]
  inject: on node2 iptables -t mangle -A PREROUTING -i eth0 -p udp -m length --length 1400:65535 -j DROP
  undo: on node2 iptables -t mangle -D PREROUTING -i eth0 -p udp -m length --length 1400:65535 -j DROP

F06-udp-in-vxlan-dropped-on-the-host:
  says: [nft netdev guard]
  inject: |
    on node2 'nftables "add table netdev guard; add chain netdev guard early { type filter hook ingress device eth0 priority 0; }
      add rule netdev guard early udp dport 4789 @th,312,8 17 drop"'
  undo: on node2 'nftables "delete table netdev guard"'

F104-run-is-full:
  says: [/run, no space left]
  inject: |
    on node3 'cat /dev/zero >/run/ballast || true'
    on node1 start cramped --restart-delay 3s --constraint node.hostname==node3 meshwork-lab:1
  undo: |
    on node3 rm /run/ballast
    on node1 docker service rm cramped

# --- the task runs, and the application does not work ---

F144-proxy-and-backend-share-no-network:
  # traefik/traefik#804: the proxy is only on front, and its backend only on back. Each request gets 502
  says: [api is only on network back]
  inject: |
    on node1 'printf "%s\n" "#!/bin/sh" "if b=\$(timeout 5 wget -qO- \$BACKEND_URL); then printf \"\r\n%s\n\" \"\$b\"; \
      else printf \"Status: 502 Bad Gateway\r\n\r\n\"; fi" | docker config create page -
      start victim --stop-grace-period 1s --publish 8087:8080 --network front --constraint node.hostname==node2 --env BACKEND_URL=http://api:8080/ \
        --config src=page,target=/www/cgi-bin/index.cgi,mode=0755 meshwork-lab:1 httpd -f -p 8080 -h /www; wait_for replicas victim 1/1; sleep 30
      wait_for curl -sS -m 8 http://10.97.0.11:8087/'
  undo: on node1 'docker service rm victim; docker config rm page'

F148-udp-sender-older-than-the-published-port:
  # moby/moby#8795, distribution/distribution#3157: conntrack knows the flow from before the rule for NAT, so its packets never reach the task
  says: [conntrack -D]
  inject: |
    on node2 'systemd-run -q --unit meshlab-sender python3 -c "import socket, time; s = socket.socket(2, 2); \
      [(s.sendto(b\"old\", (\"10.97.0.12\", 5514)), time.sleep(0.5)) for _ in range(9999)]"; sleep 2'
    on node1 'start victim --stop-grace-period 1s --publish 5514:5514/udp --constraint node.hostname==node3 $(for d in usr lib lib64; do echo \
      --mount type=bind,src=/$d,dst=/$d,ro; done) \
      meshwork-lab:1 /usr/bin/python3 -uc "import socket; s = socket.socket(2, 2); s.bind((\"\", 5514)); \
      [print(s.recv(99)) for _ in range(9999)]"; wait_for replicas victim 1/1; sleep 30'
  undo: |
    on node2 systemctl stop meshlab-sender
    on node1 docker service rm victim

F144-tasks-wait-for-peers-that-dns-hides-until-healthy:
  # moby/moby#35451, #36737: the members of a cluster look for each other in tasks.NAME, which lists only healthy tasks. They stay in Starting
  says: [DNS lists only healthy tasks]
  inject: |
    on node1 'start victim --stop-grace-period 1s --replicas 2 --publish 8087:8080 --network front --health-cmd "wget -qO /dev/null http://127.0.0.1:8080/" \
      --health-interval 10s --health-start-period 10m meshwork-lab:1 sh -c "until nslookup -type=a tasks.victim. >/dev/null; \
      do echo cannot resolve tasks.victim; sleep 5; done; exec /serve"; sleep 100'
  undo: on node1 docker service rm victim

F140-task-throttled-by-its-cpu-limit:
  # moby/moby#38839, kubernetes/kubernetes#67577: a job in the background uses up a small quota, and requests take seconds on an idle node
  says: [CPU limit of 0.05]
  inject: |
    on node1 'printf "%s\n" "#!/bin/sh" "printf \"Status: 200 OK\r\n\r\n\"; head -c 8000000 /dev/zero | sha256sum" | docker config create page -
      start victim --stop-grace-period 1s --publish 8087:8080 --constraint node.hostname==node2 --limit-cpu 0.05 \
      --config src=page,target=/www/cgi-bin/index.cgi,mode=0755 \
        meshwork-lab:1 sh -c "for i in 1 2 3; do (while :; do :; done) & done; exec httpd -f -p 8080 -h /www"; wait_for replicas victim 1/1; sleep 24'
  undo: |
    on node2 'echo max >/sys/fs/cgroup$(cut -d: -f3 /proc/$(docker inspect -f {{.State.Pid}} $(container victim))/cgroup)/cpu.max; \
      curl -sS -m 9 -o /dev/null -w "%{time_total}\n" http://10.97.0.11:8087/'
    on node1 'docker service rm victim; docker config rm page'

F143-one-tag-is-two-images:
  # moby/moby#37913, #41847: the service has no digest, and one node has an older image with this tag. Clients get two versions in turn
  says: [2 different images]
  inject: |
    on node2 'docker import -c "ENV MESSAGE=version-2" /usr/share/meshlab/container.tar shop:latest'
    on node3 'docker import -c "ENV MESSAGE=version-1" /usr/share/meshlab/container.tar shop:latest'
    on node1 'start victim --stop-grace-period 1s --mode global --constraint node.role==worker --publish 8087:8080 shop:latest /serve; \
      wait_for replicas victim 2/2; sleep 30'
  undo: |
    on node1 docker service rm victim
    for node in node2 node3; do on $node wait_for docker rmi shop:latest; done

F142-data-disk-read-only-after-an-error:
  # moby/moby#18010, #15689: ext4 refuses all writes after an error. The task runs, and each request gets 500
  says: [/srv/data, recorded an error]
  inject: |
    disk=$(mktemp); mke2fs -q -F -t ext4 $disk 64M; gzip <$disk | ssh -F "$LAB_SSH_CONFIG" node2 'gunzip >/var/tmp/data.img'; rm $disk
    on node2 'mkdir -p /srv/data; mount -o loop,errors=remount-ro /var/tmp/data.img /srv/data'
    on node1 'printf "%s\n" "#!/bin/sh" "if date >>/data/orders; then printf \"Status: 200 OK\r\n\r\nsaved\n\"; \
      else printf \"Status: 500 Error\r\n\r\n\"; fi" | docker config create page -
      start victim --stop-grace-period 1s --publish 8087:8080 --constraint node.hostname==node2 --mount type=bind,src=/srv/data,dst=/data \
        --config src=page,target=/www/cgi-bin/index.cgi,mode=0755 meshwork-lab:1 httpd -f -p 8080 -h /www; wait_for curl -fs -m 3 http://10.97.0.11:8087/'
    on node2 'echo bad block >/sys/fs/ext4/$(basename $(findmnt -no SOURCE /srv/data))/trigger_fs_error; sleep 30'
  undo: |
    on node1 'docker service rm victim; docker config rm page'
    on node2 'umount -l /srv/data; rm /var/tmp/data.img'

F102-database-of-tasks-damaged:
  # like moby/moby#39039, docker/for-linux#984: a worker cannot open tasks.db. The Engine runs, and the node stays down. Deleting the file repairs it
  says: [tasks.db]
  inject: |
    on node3 'systemctl stop docker.socket docker; \
      dd if=/dev/zero of=/var/lib/docker/swarm/worker/tasks.db bs=4096 count=2 conv=notrunc status=none; systemctl start docker; sleep 22'
  undo: on node3 'systemctl stop docker.socket docker; rm /var/lib/docker/swarm/worker/tasks.db; systemctl start docker; wait_for runs agent'

healthy-hardened-service-and-slow-rollout:
  # a service with a read-only root, no capabilities and a read-only data disk, and an update that waits 30 minutes between its tasks
  inject: |
    on node2 'mkdir -p /srv/assets; mount -t tmpfs -o size=1m assets /srv/assets; echo hello >/srv/assets/index.html; \
      head -c 1044480 /dev/zero >/srv/assets/pack; mount -o remount,ro /srv/assets'
    on node1 'start static --stop-grace-period 1s --publish 8088:8080 --read-only --cap-drop ALL --user 65534 --log-driver none \
      --constraint node.hostname==node2 \
        --mount type=bind,src=/srv/assets,dst=/www,ro meshwork-lab:1 httpd -f -p 8080 -h /www
      start canary --stop-grace-period 1s --replicas 2 --publish 8089:8080 --update-delay 30m --update-order start-first meshwork-lab:1; \
      sleep 2; wait_for all_tasks_run
      docker service update -q --detach --env-add MESSAGE=new canary; sleep 38'
  undo: |
    on node1 docker service rm static canary
    on node2 umount -l /srv/assets

healthy-blue-green-alias-and-standalone-containers:
  # two services share an alias on purpose, a standalone container is on an overlay network, and another one is paused
  inject: |
    on node1 'for color in blue green; do start $color --stop-grace-period 1s --network name=front,alias=shop meshwork-lab:1; done'
    on node3 'docker run -d --name tool --network front -p 127.0.0.1:8090:8080 meshwork-lab:1 /serve; docker run -d --name parked \
      meshwork-lab:1 /serve; docker pause parked'
    on node1 'wait_for all_tasks_run; sleep 28'
  undo: |
    on node3 docker rm -f tool parked
    on node1 docker service rm blue green

healthy-with-a-busy-worker-and-an-unused-variable:
  inject: |
    on node1 'start victim --stop-grace-period 1s --limit-cpu 0.05 --network front --env API_URL=http://api:8080/ meshwork-lab:1 sh -c "while :; do :; done"'
  undo: on node1 docker service rm victim

F140-pids-limit-reached:
  says: [pids limit of 4]
  inject: |
    on node1 'start victim --stop-grace-period 1s --limit-pids 4 meshwork-lab:1 sh -c "sleep 1d & sleep 1d & while :; do (sleep 1 & wait); sleep 2; done"'
  undo: on node1 docker service rm victim

F141-file-system-left-frozen:
  # a snapshot tool has ended between freeze and thaw
  says: [state D, /srv/frozen]
  inject: |
    disk=$(mktemp); mke2fs -q -F -t ext4 $disk 16M; gzip <$disk | ssh -F "$LAB_SSH_CONFIG" node2 'gunzip >/var/tmp/frozen.img'; rm $disk
    on node2 'mkdir -p /srv/frozen; mount -o loop /var/tmp/frozen.img /srv/frozen'
    on node1 'start victim --stop-grace-period 1s --constraint node.hostname==node2 --mount type=bind,src=/srv/frozen,dst=/data \
      meshwork-lab:1 sh -c "while sleep 2; do date >>/data/orders; done"; wait_for replicas victim 1/1'
    on node2 fsfreeze -f /srv/frozen
  undo: |
    on node2 'fsfreeze -u /srv/frozen; umount -l /srv/frozen; rm /var/tmp/frozen.img'
    on node1 docker service rm victim

F145-published-port-used-inside-a-network:
  says: [Use port 8080]
  inject: |
    on node1 'start server --stop-grace-period 1s --network front --publish 8086:8080 meshwork-lab:1
      start victim --stop-grace-period 1s --network front meshwork-lab:1 sh -c "while sleep 2; do wget -qO- server:8086; done"; sleep 30'
  undo: on node1 docker service rm victim server

F145-address-on-another-network:
  # as Traefik, which takes the addresses from the API
  says: [this is api on network back]
  inject: |
    on node1 'task=$(docker service ps -q --filter desired-state=running api | head -1)
      address=$(docker inspect -f "{{index (index .NetworksAttachments 0).Addresses 0}}" $task)
      start victim --stop-grace-period 1s --network front meshwork-lab:1 sh -c "while sleep 10; do nc -w 2 ${address%/*} 8080; done"; sleep 30'
  undo: on node1 docker service rm victim

F147-virtual-ip-in-another-subnet:
  # the leader chooses the subnet of each address at random
  says: [dnsrr]
  inject: |
    on node1 'docker network create -d overlay --subnet 10.26.0.0/24 --subnet 10.26.1.0/24 two
      for try in $(seq 20); do
        start victim --stop-grace-period 1s --constraint node.hostname==node1 --network two meshwork-lab:1; wait_for replicas victim 1/1
        vip=$(docker service inspect -f "{{(index .Endpoint.VirtualIPs 0).Addr}}" victim)
        balancer two ip address | grep -q "inet ${vip%.*}\.[0-9]*/24" || break
        docker service rm victim
      done'
  undo: on node1 'docker service rm victim; remove_network two'

F144-hostname-hides-a-service:
  # nothing calls the task but its check
  says: [its hostname is api]
  inject: |
    on node1 'start_proxy http://api:8081/ --network back --hostname api; sleep 30'
  undo: on node1 'docker service rm victim; docker config rm page'

F146-extra-host-hides-a-service:
  says: [its extra host api leads to 10.97.0.99]
  inject: on node1 start_proxy http://api:8080/ --network back --host api:10.97.0.99
  undo: on node1 'docker service rm victim; docker config rm page'

F146-only-on-an-internal-network:
  says: [only on internal networks]
  inject: on node1 'docker network create -d overlay --internal inner; start_proxy http://10.97.0.11:8080/ --network inner'
  undo: on node1 'docker service rm victim; docker config rm page; remove_network inner'

F146-source-ports-used-up:
  says: [use up its 10 source ports]
  inject: |
    on node1 'start_proxy http://10.97.0.11:8080/ --network back --sysctl "net.ipv4.ip_local_port_range=40000 40009"
      printf "%s\n" "import socket, time" "held = []" "while True:" "    client = socket.socket()" \
        "    if client.connect_ex((\"10.97.0.11\", 8080)): time.sleep(0.2)" "    else: held.append(client)" >$saved/leak.py
      systemd-run -q --unit meshlab-leak nsenter -n -t $(docker inspect -f {{.State.Pid}} $(container victim)) python3 $saved/leak.py'
  undo: on node1 'systemctl stop meshlab-leak; docker service rm victim; docker config rm page'

# --- firewalld on node1, ufw on node2, and clients behind the router ---

healthy-with-mixed-firewalls:
  area: firewall
  mixed: true
  trace: -e to=node3:8443 -e probe=true
  says: [10.99.0.0/24]
  inject: on node1 wait_for settled
  undo: "true"

F63-allow-list-drops-the-replies-to-tasks:
  area: firewall
  mixed: true
  says: [DOCKER-USER, ESTABLISHED]
  inject: on node2 'iptables -I DOCKER-USER -i eth0 ! -s 10.97.0.0/24 -j DROP; iptables -I DOCKER-USER -i eth0 -s 10.99.0.7 -j RETURN'
  undo: on node2 iptables -F DOCKER-USER

F63-stale-dnat-rule:
  area: firewall
  mixed: true
  trace: -e to=node3:9100
  says: [172.18.0.17]
  replaces: agent
  inject: |
    on node3 systemctl stop meshwork-swarm-guard
    on node3 'iptables -t nat -I DOCKER ! -i docker_gwbridge -p tcp --dport 9100 -j DNAT --to-destination 172.18.0.17:8080'
  undo: |
    on node3 'iptables -t nat -D DOCKER ! -i docker_gwbridge -p tcp --dport 9100 -j DNAT --to-destination 172.18.0.17:8080'
    on node3 systemctl start meshwork-swarm-guard

F63-ufw-denies-outgoing-packets:
  area: firewall
  mixed: true
  # the rules of its fix stay, so it works once on a lab
  says: [ufw]
  inject: on node2 'cp -n /etc/ufw/user*.rules $saved/; ufw allow out 53; ufw allow out 80,443/tcp; ufw default deny outgoing'
  undo: on node2 'mv $saved/user*.rules /etc/ufw/; ufw default allow outgoing'

F63-ufw-filters-a-limited-port:
  # as with ufw-docker, but only for one port
  area: firewall
  mixed: true
  says: [ufw route]
  inject: |
    on node2 'iptables -I DOCKER-USER -j ufw-user-forward; ufw route deny 8443/tcp'
  undo: on node2 'ufw route delete deny 8443/tcp; iptables -F DOCKER-USER'

F63-firewalld-allows-only-its-own-forwarded-ports:
  area: firewall
  mixed: true
  says: [StrictForwardPorts]
  inject: on node1 'sed -i /^StrictForwardPorts/s/no/yes/ /etc/firewalld/firewalld.conf; firewall-cmd --reload'
  undo: |
    on node1 'grep ^StrictForwardPorts=yes /etc/firewalld/firewalld.conf || exit
      sed -i /^StrictForwardPorts/s/yes/no/ /etc/firewalld/firewalld.conf; firewall-cmd --reload'

F13-vpn-takes-the-replies:
  # a dummy interface stands in for the tunnel. The local networks and the servers of the tasks stay outside of it
  area: routes
  mixed: true
  trace: -e to=node3:8080 -e probe=true
  says: [vpn0]
  inject: |
    on node3 'ip link add vpn0 up type dummy; ip address add 100.64.0.3/32 dev vpn0; ip route add default dev vpn0 table 52
      for subnet in 10.97.{0,1}.0/24 172.{17,18}.0.0/16 10.99.0.{53,54,80}; do ip route add throw $subnet table 52; done
      ip rule add pref 5270 lookup 52'
  undo: on node3 'ip rule delete pref 5270; ip route flush table 52; ip link delete vpn0'

F21-gwbridge-without-its-address:
  area: routes
  inject: on node1 ip -4 address flush dev docker_gwbridge
  undo: on node1 ip address replace 172.18.0.1/16 dev docker_gwbridge

F13-route-prefers-a-second-address:
  area: routes
  says: [10.97.0.113]
  inject: on node3 'ip address add 10.97.0.113/24 dev eth0; ip route replace 10.97.0.0/24 dev eth0 proto kernel scope link src 10.97.0.113'
  undo: |
    on node3 'ip route replace 10.97.0.0/24 dev eth0 proto kernel scope link src 10.97.0.13; ip address delete 10.97.0.113/24 dev eth0
      ip route flush 10.97.0.11/32; ip route flush 10.97.0.12/32'

F119-tasks-keep-the-old-nameserver:
  area: dns
  mixed: true
  says: [admin, agent, api, everywhere]
  inject: |
    if on node3 grep -q 10.99.0.53 /etc/resolv.conf; then old=53 new=54; else old=54 new=53; fi
    for node in node1 node2 node3; do on $node "echo nameserver 10.99.0.$new >/etc/resolv.conf"; done
    stop_serving 10.99.0.$old
  undo: behind_the_router

F119-service-with-a-dead-nameserver:
  area: dns
  mixed: true
  says: [10.99.0.9, admin]
  inject: on node1 docker service update --quiet --update-monitor 1s --dns-add 10.99.0.9 admin
  undo: on node1 docker service update --quiet --dns-rm 10.99.0.9 admin

F119-engine-with-a-dead-nameserver:
  area: dns
  mixed: true
  says: [127.0.0.53, daemon.json]
  inject: |
    on node2 'echo "{\"dns\":[\"127.0.0.53\"]}" >/etc/docker/daemon.json; systemctl restart docker; wait_for runs everywhere'
    on node1 wait_for settled
  undo: on node2 '! grep 127.0.0.53 /etc/docker/daemon.json || { rm /etc/docker/daemon.json; systemctl restart docker; }'

F61-nat-rules-of-the-only-manager-flushed:
  area: firewall
  mixed: true
  inject: on node1 'systemctl stop meshwork-swarm-guard; iptables -t nat -F'
  undo: on node1 'iptables -t nat -S PREROUTING | grep DOCKER || systemctl restart docker; systemctl start meshwork-swarm-guard'

F102-bridge-in-another-zone:
  area: firewall
  mixed: true
  says: [ZONE_CONFLICT]
  inject: |
    on node1 'firewall-cmd --permanent --zone=trusted --add-interface=docker0
      systemctl stop docker.socket docker; firewall-cmd --reload; systemctl start docker || true'
  undo: |
    on node1 'systemctl is-active docker && exit
      firewall-cmd --permanent --zone=trusted --remove-interface=docker0; firewall-cmd --zone=trusted --remove-interface=docker0
      systemctl reset-failed docker docker.socket; systemctl start docker'

F13-network-with-the-subnet-of-the-clients:
  area: routes
  mixed: true
  says: [network tools]
  inject: on node3 'docker network create --subnet 10.99.0.0/20 tools; docker run -d --name tools --network tools meshwork-lab:1'
  undo: on node3 'docker rm -f tools; docker network rm tools; ip route flush 10.99.0.53; ip route flush 10.99.0.54'

F67-engine-without-its-rules:
  area: firewall
  mixed: true
  inject: |
    on node3 'echo "{\"iptables\":false}" >/etc/docker/daemon.json; systemctl stop docker.socket docker; iptables -t nat -F; systemctl start docker'
    on node3 wait_for runs everywhere
    on node1 wait_for settled
  undo: on node3 '! grep iptables /etc/docker/daemon.json || { rm /etc/docker/daemon.json; systemctl restart docker; }'

F102-unit-with-two-commands:
  area: engine
  mixed: true
  says: [more than one ExecStart]
  inject: |
    on node3 'command=$(systemctl cat docker | grep ^ExecStart= | tail -1); systemctl stop docker
      printf "[Service]\n%s\n" "$command" >/etc/systemd/system/docker.service.d/override.conf; systemctl daemon-reload'
  undo: on node3 'rm -f /etc/systemd/system/docker.service.d/override.conf; systemctl daemon-reload; systemctl start docker'

F102-raft-log-damaged:
  area: engine
  mixed: true
  says: [WAL, playbook restore, -e restore_node=node1 -e restore_replace=node1 -e restore_archive=]
  inject: |
    ansible-playbook meshwork.swarm.backup -e backup_folder=$LAB_FOLDER/backups -e backup_allow_interruption=true -e backup_drain=false -e backup_encrypt=false
    on node1 'systemctl stop docker.socket docker; cd /var/lib/docker; cp -a swarm swarm.saved
      dd if=/dev/urandom of=$(ls swarm/raft/wal-v3-encrypted/*.wal | tail -1) bs=512 seek=40 count=1 conv=notrunc; systemctl start docker'
  by_hand: |
    archive=$(ls -t $LAB_FOLDER/backups/*.tar.gz | head -1)
    ansible-playbook meshwork.swarm.restore -e restore_node=node1 -e restore_replace=node1 -e restore_archive=$archive
  undo: |
    on node1 'cd /var/lib/docker; [ -d swarm.saved ] || exit
      docker node ls || { systemctl stop docker.socket docker; rm -rf swarm; mv swarm.saved swarm; systemctl start docker; }
      rm -rf swarm.saved'

# --- other programs on a node ---

F63-kubernetes-takes-a-port:
  area: firewall
  mixed: true
  trace: -e to=node2:8080
  says: [Kubernetes, both claim the port]
  inject: |
    on node2 'start_pod; iptables -t nat -N KUBE-SERVICES; iptables -t nat -N KUBE-SEP-POD; iptables -N KUBE-FORWARD
      iptables -t nat -A KUBE-SEP-POD -p tcp -j DNAT --to-destination 10.42.0.8:8000
      iptables -t nat -A KUBE-SERVICES -d 10.97.0.12 -p tcp --dport 8080 -j KUBE-SEP-POD
      iptables -t nat -A KUBE-SERVICES -d 10.43.0.80 -p tcp --dport 80 -j KUBE-SEP-POD
      iptables -t nat -I PREROUTING -j KUBE-SERVICES; iptables -t nat -I OUTPUT -j KUBE-SERVICES
      iptables -A KUBE-FORWARD -d 10.42.0.0/16 -j ACCEPT; iptables -A KUBE-FORWARD -s 10.42.0.0/16 -j ACCEPT
      iptables -I FORWARD -j KUBE-FORWARD'
  keeps: on node2 curl --silent --max-time 8 --output /dev/null http://10.43.0.80/
  undo: |
    on node2 'iptables -t nat -D PREROUTING -j KUBE-SERVICES; iptables -t nat -D OUTPUT -j KUBE-SERVICES; iptables -D FORWARD -j KUBE-FORWARD
      for chain in KUBE-SERVICES KUBE-SEP-POD; do iptables -t nat -F $chain; iptables -t nat -X $chain; done
      iptables -F KUBE-FORWARD; iptables -X KUBE-FORWARD; systemctl stop fault-pod; ip link delete cni0; ip netns delete pod'

F63-blocklist-with-private-ranges:
  area: firewall
  mixed: true
  says: [172.16.0.0/12, nomatch]
  inject: |
    on node2 'ipset create blocklist hash:net; for net in 10.99.0.54 198.51.100.0/24 172.16.0.0/12; do ipset add blocklist $net; done
      iptables -I DOCKER-USER -m set --match-set blocklist src -j DROP'
  keeps: "! request 10.99.0.54 http://10.97.0.12:8080/"
  undo: on node2 'iptables -F DOCKER-USER; ipset destroy blocklist'

F13-default-route-on-a-veth:
  area: routes
  mixed: true
  trace: -e to=node2:8080
  says: [default dev veth]
  inject: |
    on node2 'port docker_gwbridge >$saved/veth; ip address add 169.254.23.7/16 dev $(<$saved/veth)
      ip route prepend default dev $(<$saved/veth) scope link'
  undo: on node2 'ip route delete default dev $(<$saved/veth); ip address delete 169.254.23.7/16 dev $(<$saved/veth)'

F13-ipv6-default-route-lost:
  # Docker turns forwarding on for a network with IPv6, and the kernel then drops the route
  area: routes
  mixed: true
  trace: -e 'to=[fd97::d]:9100'
  says: [accept_ra]
  replaces: agent
  inject: |
    ipv6_client on
    on node3 docker network create --ipv6 --subnet fd00:6::/64 six
  undo: |
    on node3 'docker network rm six; ip6tables -P FORWARD ACCEPT
      sysctl -w net.ipv6.conf.all.forwarding=0 net.ipv6.conf.default.forwarding=0 net.ipv6.conf.eth0.accept_ra=1'
    ipv6_client off

F105-networkd-takes-the-interfaces:
  area: routes
  mixed: true
  says: [systemd-networkd, 20-wired.network]
  inject: |
    on node3 'printf "%s\n" "[Match]" Type=ether "Name=!eth* dummy*" "[Network]" LinkLocalAddressing=ipv6 >/etc/systemd/network/20-wired.network
      systemctl start systemd-networkd'
  keeps: on node3 'systemctl is-active systemd-networkd && test -s /etc/systemd/network/20-wired.network'
  undo: |
    on node3 'systemctl stop systemd-networkd.socket systemd-networkd
      rm -f /etc/systemd/network/{20-wired,00-meshwork-swarm}.network
      for veth in /sys/class/net/veth*; do ip link set ${veth##*/} master docker_gwbridge; done'

healthy-after-a-repaired-rule:
  area: firewall
  mixed: true
  never_says: get no answer
  inject: |
    on node2 'iptables -I DOCKER-USER -d 10.99.0.80 -j DROP
      for try in 1 2 3; do ! task timeout 2 curl --silent http://10.99.0.80:8000/; done
      iptables -D DOCKER-USER -d 10.99.0.80 -j DROP; task curl --silent --max-time 8 http://10.99.0.80:8000/'
  undo: on node2 iptables -F DOCKER-USER
