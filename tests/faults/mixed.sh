# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# The swarm of `fault_matrix.py --heal`, and its clients. The network namespace of the lab is the router of the nodes.
# Behind it are a client (10.99.0.7), two nameservers (10.99.0.53, 10.99.0.54) and the web server pay.example.test:8000 (10.99.0.80).

# router COMMAND: run a command on the router
router() {
    nsenter --net="/run/netns/$(<"$LAB_FOLDER/router")" "$@"
}

# serve dns|web ADDRESS: start a server behind the router, unless it runs
serve() {
    [ -z "$(router ss -Hlntu src "$2")" ] || return 0
    router setsid --fork python3 "$(dirname "${BASH_SOURCE[0]}")/outside.py" "$1" "$2" "$LAB_FOLDER/serves-$2" </dev/null &>/dev/null
}

# stop_serving ADDRESS
stop_serving() {
    kill "$(<"$LAB_FOLDER/serves-$1")"
}

# behind_the_router: start all that is there
behind_the_router() {
    local host
    [ -s "$LAB_FOLDER/router" ] || lab netns >"$LAB_FOLDER/router"
    for host in 7 53 54 80; do router ip address replace "10.99.0.$host/32" dev lo; done
    serve dns 10.99.0.53
    serve dns 10.99.0.54
    serve web 10.99.0.80
}

# mixed_swarm: create the swarm once, with firewalld on node1, ufw on node2, and only iptables on node3
mixed_swarm() {
    local node
    behind_the_router
    [ ! -e "$LAB_FOLDER/mixed-swarm" ] || return 0
    for node in node1 node2 node3; do on $node 'echo nameserver 10.99.0.53 >/etc/resolv.conf'; done
    on node1 'systemctl enable --now firewalld; systemctl restart docker' &
    on node2 'ufw default deny incoming; ufw allow 22/tcp; ufw --force enable'
    wait $!
    ansible-playbook meshwork.swarm.site
    touch "$LAB_FOLDER/mixed-swarm"
}

# request SOURCE URL: whether a client with this address gets its answer
request() {
    router curl --noproxy '*' --interface "$1" --fail --fail-early --silent --max-time 4 --header 'Connection: close' "$2" >/dev/null
}

# ipv6_client on|off: a client behind the router that asks node3, which learns its default route from advertisements
ipv6_client() {
    if [ "$1" = on ]; then
        router ip address replace fd99::7/128 dev lo
        advertise 1800
    else
        router ip address delete fd99::7/128 dev lo
        advertise 0
    fi
}

# advertise SECONDS: send one router advertisement with a default route of this lifetime
advertise() {
    router python3 -c '
import socket, struct, sys
sender = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
sender.sendto(struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, int(sys.argv[1]), 0, 0), ("ff02::1", 0, 0, socket.if_nametoindex("br0")))' "$1"
}

# failures: print a line for each client that does not get what the inventory promises
failures() {
    local number source port
    if [ -n "$(router ip -6 address show to fd99::7)" ]; then
        advertise 1800
        request fd99::7 'http://[fd97::d]:9100/' || echo "fd99::7 does not reach node3:9100" &
    fi
    for number in 1 2 3; do
        for source in 10.97.0.1 10.99.0.7; do
            for port in 8080 8081 9100; do
                # the routing mesh takes the three tasks in turn
                request $source "http://10.97.0.1$number:$port/{,,large}" || echo "$source does not reach node$number:$port" &
            done
        done
        request 10.99.0.7 "http://10.97.0.1$number:8443/" || echo "10.99.0.7 does not reach node$number:8443" &
        ! request 10.97.0.1 "http://10.97.0.1$number:8443/" || echo "node$number:8443 has lost its limit" &
        on node$number failures_of_tasks || echo "node$number cannot ask its tasks" &
    done
    wait
}

# ask: whether all clients succeed now
ask() {
    ! failures | sort | grep .
}

# clients_succeed: whether they do within a minute
clients_succeed() {
    local until=$((SECONDS + 60))
    until ask; do
        ((SECONDS < until)) || return 1
        echo
        sleep 3
    done
}

# a_client_fails: whether one does within half a minute
a_client_fails() {
    local until=$((SECONDS + 30))
    while ask; do
        ((SECONDS < until)) || return 1
    done
}
