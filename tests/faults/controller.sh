# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Functions for the commands in faults.yml. The commands run on the controller.

folder=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=/dev/null
. "$folder/mixed.sh"

# lab WORDS: a command of the lab
lab() {
    python3 "$folder/../lab/lab" --name "$LAB_NAME" "$@"
}

# on NODE COMMAND: run a line on a node, with the functions of node.sh. It stops after an error if this shell does, too.
on() {
    local options=-s
    [[ $- != *e* ]] || options=-es
    { cat "$folder/node.sh"; printf '%s\n' "${*:2}"; } | ssh -F "$LAB_SSH_CONFIG" "$1" bash "$options"
}

# paste_on NODE LINE: run a line as a user does, without the functions of node.sh
paste_on() {
    timeout 600 ssh -n -F "$LAB_SSH_CONFIG" "$1" "$2"
}

# ansible-playbook WORDS: with SSH over the second network card
ansible-playbook() {
    command ansible-playbook "$@" -e "$LAB_CONNECTION"
}

# join NODE ADDRESS: join a node that has left the swarm
join() {
    on "$1" "docker swarm join --advertise-addr $2 --token $(on node1 docker swarm join-token -q worker) 10.97.0.11:2377"
}

# forget NODE: remove the entries of a node that is down
forget() {
    on node1 "for try in \$(seq 60); do
        docker node ls --format '{{.ID}} {{.Hostname}} {{.Status}}' | awk '\$2 == \"$1\" && \$3 == \"Down\" { print \$1 }' >/run/meshlab-fault/down
        [ ! -s /run/meshlab-fault/down ] || break
        sleep 1
    done
    xargs -r docker node rm </run/meshlab-fault/down"
}

# promote NODE: make a worker a manager, and wait until it is one
promote() {
    on node1 "docker node promote $1
        until [ \"\$(docker node inspect -f '{{with .ManagerStatus}}{{.Reachability}}{{end}}' $1)\" = reachable ]; do sleep 1; done"
}

# demote NODE: make a manager a worker, and close its manager port
demote() {
    on node1 "for try in \$(seq 90); do docker node demote $1 && break || sleep 1; done"
    on "$1" "iptables -D INPUT -p tcp --dport 2377 -j ACCEPT"
}

# switch [RULE]: add a rule of nftables to the switch between the nodes. Without a rule, remove all of them
switch() {
    local commands="add table bridge switch; add chain bridge switch frames { type filter hook forward priority -10; }"
    if (($#)); then commands+="; add rule bridge switch frames $1"; else commands+="; delete table bridge switch"; fi
    ip netns exec "$(lab netns)" nft "$commands"
}

# one_to_one_nat on|off: the router of the lab gives node3 the public address 10.98.0.13
one_to_one_nat() {
    local router=(ip netns exec "$(lab netns)")
    if [ "$1" = off ]; then
        "${router[@]}" nft delete table ip onetoone
        return
    fi
    "${router[@]}" sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.br0.send_redirects=0
    "${router[@]}" nft 'table ip onetoone {
        chain pre { type nat hook prerouting priority -100; ip daddr 10.98.0.13 dnat to 10.97.0.13; }
        chain post { type nat hook postrouting priority 100; ip saddr 10.97.0.13 ip daddr { 10.97.0.11, 10.97.0.12 } snat to 10.98.0.13; }
    }'
}
