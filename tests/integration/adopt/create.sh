#!/usr/bin/env bash
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Fills a new swarm with the docker CLI alone. Runs on a manager, in this folder.
# The ten services together use every option of `docker service create`.
# shellcheck disable=SC2016
set -eu
image=meshwork-lab:1
jinja="{{ lookup('pipe', 'id') }}"
create() { docker service create --detach --quiet --no-resolve-image "$@"; }

docker swarm update --task-history-limit 2 --dispatcher-heartbeat 10s --cert-expiry 720h
docker node update --label-add zone=a --label-add version=1.10 --label-add "note=$jinja" node1
docker node update --label-add zone=b --label-add ssd=no --label-add empty node2

docker network create -d overlay --attachable --label "note=$jinja" front
docker network create -d overlay --opt encrypted --subnet 10.20.2.0/24 --gateway 10.20.2.254 --ip-range 10.20.2.0/25 back
docker network create -d overlay --internal --opt com.docker.network.driver.mtu=1400 small
docker network create --subnet 10.99.1.0/24 house
docker volume create --label backup=no archive

printf s3cret-of-db | docker secret create --label team=db db_password -
printf 'name={{ .Service.Name }}\n{%% raw %%} $HOME\n' | docker config create --template-driver golang --label v=1.10 web.conf -
printf '\377\000\001' | docker config create blob -
printf '{}' | docker config create credentials -

create --name plain $image
create --name web --replicas 2 --replicas-max-per-node 1 --network name=front,alias=www --network back \
    --publish 8080:8080 --publish 5353:53/udp --publish target=8081 --publish 7000-7001:7000-7001 \
    --update-delay 1s --update-failure-action rollback --update-max-failure-ratio 0.1 --update-monitor 6s \
    --update-order start-first --update-parallelism 2 --rollback-delay 2s --rollback-failure-action continue \
    --rollback-max-failure-ratio 0.3 --rollback-monitor 7s --rollback-order start-first --rollback-parallelism 0 $image
create --name texts --label "jinja=$jinja" --label 'node={{.Node.Hostname}}' --label version=1.10 --label enabled=no \
    --label 'time=22:22' --label mode=0755 --label 'null=~' --label empty= --label 'block={% if x %} {# y' \
    --label "lines=$(printf 'a\n b ')" --label 'word=grüße' --label '{{key}}=1' --label no=yes --container-label 'cost=$5' \
    --hostname '{{.Node.Hostname}}' --env 'SLOT={{.Task.Slot}}' --env 'TOKEN=s3cret-of-env $x "y"' --env VERSION=1.10 \
    --env EMPTY= --env-file texts.env $image
create --name agent --mode global --constraint node.role==worker --constraint 'node.labels.zone != c' \
    --publish mode=host,target=8080,published=9100 --endpoint-mode dnsrr --network small $image
create --name files --secret db_password --secret source=db_password,target=other,uid=10,gid=20,mode=0400 \
    --config blob --config source=web.conf,target=/etc/web.conf,mode=0440 --constraint node.hostname==node1 \
    --mount source=data,target=/data --mount type=bind,source=/etc/hostname,target=/host,readonly \
    --mount type=bind,source=/tmp,target=/shared,bind-propagation=rslave --mount target=/anonymous \
    --mount type=volume,source=more,target=/more,volume-nocopy,volume-label=a=1,volume-driver=local,volume-opt=type=tmpfs,volume-opt=device=tmpfs \
    --mount type=tmpfs,target=/cache,tmpfs-size=1m,tmpfs-mode=1777 $image
create --name process --entrypoint 'sh -c' --user 10:20 --group 30 --workdir /tmp --tty --init --read-only \
    --stop-signal SIGKILL --stop-grace-period 1s --cap-add NET_ADMIN --cap-drop CHOWN --sysctl net.core.somaxconn=1024 \
    --ulimit nofile=1024:2048 --ulimit core=-1 --no-healthcheck --dns 10.97.0.1 --dns-option ndots:2 --dns-search example.org \
    --host db:10.1.1.1 --host db:10.1.1.2 --host cache:10.1.1.3 $image 'sleep 100000 # $HOME'
create --name healthy --health-cmd 'true || exit 1' --health-interval 5m --health-retries 2 --health-start-interval 1s \
    --health-start-period 1m --health-timeout 20s --restart-condition on-failure --restart-delay 1s --restart-max-attempts 3 \
    --restart-window 1m30s --log-driver json-file --log-opt max-size=1m --log-opt 'tag={{.Name}}' \
    --placement-pref spread=node.labels.zone --with-registry-auth $image
newer=()
for option in '--oom-score-adj 100' '--memory-swap 16777216' '--memory-swappiness 10'; do
    if docker service create --help | grep -q -e "${option% *} "; then newer+=("${option% *}" "${option#* }"); fi
done
create --name windows --replicas 0 --credential-spec config://credentials --isolation process --generic-resource gpu=2 \
    --limit-cpu 0.5 --limit-memory 64M --limit-pids 100 --reserve-cpu 0.25 --reserve-memory 16M --network host "${newer[@]}" $image
create --name batch --mode replicated-job --replicas 2 --max-concurrent 1 --entrypoint true $image
create --name sweep --mode global-job --constraint node.hostname==node2 --restart-condition none --entrypoint true $image

for stack in shop monitor tools; do
    docker stack deploy --detach=true --resolve-image never --compose-file $stack.yml $stack
done

docker run --detach --name standalone --restart unless-stopped --network front --network-alias db --volume archive:/archive \
    --publish 127.0.0.1:8090:8080 --env TOKEN=s3cret-of-container --label "note=$jinja" $image
