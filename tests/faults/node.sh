# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Functions for the commands in faults.yml that run on a node.

# Where a fault saves what its undo needs. It is empty after a reboot.
saved=/run/meshlab-fault
mkdir -p "$saved"

# overlay NETWORK COMMAND: run a command in the network namespace of an overlay network
overlay() {
    local id
    id=$(docker network inspect -f '{{slice .Id 0 10}}' "$1")
    nsenter --net="$(find /run/docker/netns -name "*-$id*" | sort -V | tail -1)" "${@:2}"
}

# balancer NETWORK COMMAND: run a command in the network namespace of a load balancer
balancer() {
    local name=ingress_sbox
    [ "$1" = ingress ] || name=$(docker network inspect -f 'lb_{{slice .Id 0 9}}' "$1")
    nsenter --net="/run/docker/netns/$name" "${@:2}"
}

# container [SERVICE]: the newest container of a service ("everywhere") on this node. That of the last fault can still stop
container() {
    docker ps -q --filter "label=com.docker.swarm.service.name=${1:-everywhere}" | sed -n 1p
}

# task COMMAND: run a command in the network namespace of this container
task() {
    nsenter --net="$(docker inspect -f '{{.NetworkSettings.SandboxKey}}' "$(container everywhere)")" "$@"
}

# address NODE NETWORK: the address of the container of "everywhere" on a node
address() {
    docker network inspect --verbose "$2" -f \
        '{{range (index .Services "everywhere").Tasks}}{{index .Info "Host IP"}} {{.EndpointIP}}{{"\n"}}{{end}}' |
        sed -n "s/^10\.97\.0\.1${1#node} //p"
}

# interface NETWORK: the interface of the container of "everywhere" to a network
interface() {
    task ip -o -4 address show to "$(docker network inspect -f '{{(index .IPAM.Config 0).Subnet}}' "$1")" | awk '{ print $2; exit }'
}

# port NETWORK: the other end of this interface, which is a port of the bridge of the network
port() {
    local index
    index=$(task ip -o link show dev "$(interface "$1")" | sed 's/.*@if\([0-9]*\):.*/\1/')
    if [ "$1" = docker_gwbridge ]; then ip -o link; else overlay "$1" ip -o link; fi | sed -n "s/^$index: \([^@:]*\).*/\1/p"
}

# mac ADDRESS: the MAC address that Docker gives to the container with this IP address
mac() {
    IFS=. read -ra part <<<"$1"
    printf '02:42:%02x:%02x:%02x:%02x\n' "${part[@]}"
}

# mark NETWORK: the firewall mark of the service "everywhere" in the load balancer of this node
mark() {
    docker network inspect --verbose "$1" -f '{{(index .Services "everywhere").LocalLBIndex}}'
}

# rules save|restore: all rules of iptables. Without -t, iptables-nft omits a table that is not in use yet
rules() {
    case $1 in
    save) [ -s "$saved/rules" ] || for table in raw mangle nat filter; do iptables-save -t $table; done >"$saved/rules" ;;
    restore) [ ! -s "$saved/rules" ] || { iptables-restore <"$saved/rules" && rm "$saved/rules"; } ;;
    esac
}

# other_iptables WORDS: run the variant of iptables that Docker does not use
other_iptables() {
    case $(iptables --version) in
    *legacy*) iptables-nft "$@" ;;
    *) iptables-legacy "$@" ;;
    esac
}

# nftables COMMANDS: change the rules of nftables. With Debian's kernel, the nodes have its library, but not the program nft
nftables() {
    python3 -c 'import nftables, sys; sys.exit(nftables.Nftables().cmd(sys.argv[1])[2] or 0)' "$1"
}

# start NAME WORDS: create a service, and do not wait for its tasks
start() {
    docker service create --quiet --detach --no-resolve-image --name "$@"
}

# start_proxy URL OPTIONS: the service victim with a check, on this node. It answers 502 if it cannot get the URL
start_proxy() {
    printf '%s\n' '#!/bin/sh' "if timeout 3 wget -qO /dev/null $1; then printf '\r\n'; else printf 'Status: 502 Bad Gateway\r\n\r\n'; fi" |
        docker config create page -
    start victim --stop-grace-period 1s --constraint "node.hostname==$(hostname)" --label 'meshwork.swarm.check={"port": 8080}' \
        --config src=page,target=/www/cgi-bin/index.cgi,mode=0755 "${@:2}" meshwork-lab:1 httpd -f -p 8080 -h /www
    wait_for replicas victim 1/1
}

# start_pod: a web server at 10.42.0.8:8000 in a namespace of its own, which answers 404
start_pod() {
    ip netns add pod
    ip link add cni0 up type veth peer name eth0 netns pod
    ip address add 10.42.0.1/24 dev cni0
    ip -n pod -batch - <<<$'address add 10.42.0.8/24 dev eth0\nlink set eth0 up\nroute add default via 10.42.0.1'
    systemd-run --unit fault-pod -p NetworkNamespacePath=/run/netns/pod python3 -c '
import http.server, socket
socket.getfqdn = str
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self): self.send_error(404)
http.server.ThreadingHTTPServer(("", 8000), Page).serve_forever()'
    wait_for curl --silent --max-time 4 --output /dev/null http://10.42.0.8:8000/
}

# leave: leave the swarm. The Engine can need longer than it allows itself, and the second try then succeeds
leave() {
    docker swarm leave --force || docker swarm leave --force
}

# open_manager_port: let the managers reach this node, which is a worker
open_manager_port() {
    iptables -C INPUT -p tcp --dport 2377 -j ACCEPT 2>/dev/null || iptables -I INPUT -p tcp --dport 2377 -j ACCEPT
}

# diagnostics on|off: the diagnostic server of dockerd
diagnostics() {
    case $1 in
    on) echo '{"network-diagnostic-port": 2000}' >/etc/docker/daemon.json ;;
    off) rm -f /etc/docker/daemon.json ;;
    esac
    systemctl reload docker
    sleep 2
}

# delete_record: delete the record of the task of "everywhere" on node3 from the gossip of the network front
delete_record() {
    local network endpoint
    diagnostics on
    network=$(docker network inspect -f '{{.Id}}' front)
    endpoint=$(docker network inspect --verbose front -f \
        '{{range (index .Services "everywhere").Tasks}}{{index .Info "Host IP"}} {{.EndpointID}}{{"\n"}}{{end}}' | sed -n 's/^10.97.0.13 //p')
    curl -sS "http://127.0.0.1:2000/deleteentry?nid=$network&tname=endpoint_table&key=$endpoint"
}

# remove_network NAME: remove a network as soon as no task uses it
remove_network() {
    for _try in $(seq 60); do
        docker network inspect "$1" >/dev/null 2>&1 || return 0
        docker network rm "$1" || sleep 1
    done
}

# wait_for COMMAND: repeat a command until it succeeds, for at most two minutes
wait_for() {
    local until=$((SECONDS + 120))
    until "$@"; do
        ((SECONDS < until)) || return 1
        sleep 2
    done
}

# runs SERVICE: whether a container of a service runs on this node
runs() {
    [ -n "$(container "$1")" ]
}

# replicas SERVICE RUNNING/WANTED: whether a service has these numbers of tasks
replicas() {
    [ "$(docker service ls --filter "name=$1" --format '{{.Replicas}}')" = "$2" ]
}

# certificate expire|restore: start Docker with an expired certificate of this node, or with its own one
certificate() {
    local file=/var/lib/docker/swarm/certificates/swarm-node subject
    [ "$1" = expire ] || [ -f "$saved/swarm-node.crt" ] || return 0
    systemctl stop docker.socket docker
    if [ "$1" = expire ]; then
        cp -n "$file.crt" "$saved/"
        subject=$(openssl x509 -in "$file.crt" -noout -subject -nameopt RFC2253 | sed 's/^subject=/,/; s/,/\n/g' | tac | sed '/^$/d; s#^#/#' | tr -d '\n')
        openssl req -x509 -new -key <(sed '/: /d; /^$/d' "$file.key") -subj "$subject" \
            -not_before 20260101000000Z -not_after 20260401000000Z -out "$file.crt"
    else
        mv "$saved/swarm-node.crt" "$file.crt"
    fi
    systemctl start docker
}

# damage FILE: start Docker with an empty file of the swarm
damage() {
    systemctl stop docker.socket docker
    cp "/var/lib/docker/swarm/$1" "$saved/"
    : >"/var/lib/docker/swarm/$1"
    systemctl start docker || true
}

# repair FILE: start Docker with the file from before the damage, unless a fix has replaced it
repair() {
    [ -s "/var/lib/docker/swarm/$1" ] || cp "$saved/$1" /var/lib/docker/swarm/
    systemctl reset-failed docker docker.socket
    systemctl start docker
}

# all_tasks_run: whether each service runs exactly its tasks
all_tasks_run() {
    docker service ls --format '{{.Replicas}}' | awk -F '[/ ]' '$1 != $2 { differs = 1 } END { exit differs || !NR }'
}

# settled: whether this manager has all nodes as ready and as peers, and each service runs its tasks
settled() {
    local nodes
    nodes=$(docker node ls --format '{{.Status}}') && ! grep -qv Ready <<<"$nodes" &&
        [ "$(docker network inspect ingress -f '{{len .Peers}}')" = "$(wc -l <<<"$nodes")" ] && all_tasks_run
}

# rotate_keys_every SECONDS: restart this manager with a copy of dockerd that rotates the keys for gossip and IPsec more often.
# Docker has no option for it: the 12 hours are a constant (swarmkit, manager/keymanager/keymanager.go).
rotate_keys_every() {
    python3 -c '
import sys
old, new = ((seconds * 10**9).to_bytes(8, "little") for seconds in (12 * 3600, int(sys.argv[1])))
sys.stdout.buffer.write(sys.stdin.buffer.read().replace(old, new))' "$1" </usr/sbin/dockerd >/var/tmp/dockerd
    chmod +x /var/tmp/dockerd
    mount --bind /var/tmp/dockerd /usr/sbin/dockerd
    systemctl restart docker
}

# heartbeat_sent: whether this worker has just sent something to its manager. Saves when that was
heartbeat_sent() {
    local milliseconds
    milliseconds=$(ss -Htin dport = :2377 | grep -oP 'lastsnd:\K\d+' | sort -n | head -1)
    ((${milliseconds:-0} < 3000)) && echo $(($(date +%s%3N) - ${milliseconds:-0})) >$saved/heartbeat
}

# connecting: whether the Engine waits for a connection to its manager
connecting() {
    ss -Htn state syn-sent dport = :2377 | grep -q .
}

# sleep_until MILLISECONDS: since 1970
sleep_until() {
    sleep "$(($1 - $(date +%s%3N)))e-3"
}

# failures_of_tasks: print a line for each address that a task on this node does not reach. nsenter is much faster than `docker exec`
failures_of_tasks() {
    local tasks process service address addresses
    # a request to its socket would start a stopped Engine
    systemctl --quiet is-active docker || return
    tasks=$(timeout 20 docker ps -q --filter label=com.docker.swarm.task |
        xargs -r docker inspect -f '{{.State.Pid}} {{index .Config.Labels "com.docker.swarm.service.name"}}')
    grep -q everywhere <<<"$tasks" || return
    while read -r process service; do
        addresses=(pay.example.test:8000)
        [ "$service" != everywhere ] || addresses+=(api:8080 admin:8080 agent:8080)
        for address in "${addresses[@]}"; do
            timeout 6 nsenter -t "$process" -n -m wget -qO /dev/null "http://$address/" 2>/dev/null ||
                echo "$service on $HOSTNAME does not reach $address" &
        done
    done <<<"$tasks"
    wait
}

# replace_task SERVICE: let the swarm replace its task on this node
replace_task() {
    # saved rules would lead to the old task
    rm -f "$saved/rules"
    docker rm -f "$(container "$1")" && wait_for runs "$1"
}
