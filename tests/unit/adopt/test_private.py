# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which values go to the vault, and which places are listed for review."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.harmless import is_harmless
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.credentials import to_review
from fakes.recorded_swarm import RecordedEngine

from .round_trip import RoundTrip

HARMLESS = """
DB_NAME=blog CACHE=true TIMEOUT=300 TZ=Europe/Berlin PUID=1000 LANG=en_US.UTF-8 NODE_ENV=production POSTGRES_USER=app_1 DB_HOST=db:5432
POSTGRES_PASSWORD_FILE=/run/secrets/db ALLOW_EMPTY_PASSWORD=yes TOKEN_TTL=3600 AUTH_URL=https://id.example.org KEYCLOAK_ADMIN=admin
PGDATA=/var/lib/postgresql/data REDIS=redis://redis:6379/0 url=https://blog.example.org GITEA__database__DB_TYPE=postgres UMASK=022
MAIL_FROM=shop@example.org CHARSET=utf8mb4 MEMORY=512M VERSION=1.10 SLOT={{.Task.Slot}} JAVA_OPTS=-Xmx512m LISTEN=0.0.0.0:80 o=bind
o=addr=192.0.2.50,nfsvers=4,rw discovery.type=single-node AWS_REGION=eu-west-1 MAX_BYTES=1073741824 LETSENCRYPT_HOST=a.example.org
AUTHENTIK_REDIS__HOST=redis TLS_KEY_FILE=/certs/shop.key S3_BUCKET=shop-backups BROKERS=kafka1:9092,kafka2:9092
"""
DOUBTFUL = """
POSTGRES_PASSWORD=postgres MYSQL_PWD=root DBPASS=banana ADMIN_PW=blog PIN=1234 API_KEY=abc apiKey=abc SECRET_KEY_BASE=word APP_SALT=salt
DATABASE_URL=postgres://app:pw@db/app DB=app:banana@db MINIO_ROOT_PASSWORD=minio SLACK=https://hooks.example.org/services/T0A1/B0C2/x9Yz8Wv7
WEBHOOK_URL=https://example.org/hook/banana URL=https://example.org/?token=abc FOO=a8f5f167f44f4964e6c998dee827110c ID=AKIAIOSFODNN7EXAMPLE
BAR=hunter2 X=Summer2024 ADMIN=admin:banana USER=admin:banana o=username=a,password=b DB_NAME=kQ9xZ2mP7vLw SNMP_COMMUNITY=public
A=correct-horse-battery-staple B=c2VjcmV0cGFzcw== C=8812345678901 splunk-token=abc PASSWORD_FILE=hunter2 D=/x7Kq9Zp2Lm4Vw8 AUTH=admin/word
CONNECTION=Server=db;Password=word PING=https://example.org/5f1c7b0e-9d3a-4c1e-8a55-0b6f3c2d9e71 SECRET_NAME=word RABBITMQ_ERLANG_COOKIE=abc
"""
WITH_SPACES = [
    "REDIS_ARGS=--requirepass banana",
    "OPTIONS=-p banana",
    "JAVA_OPTS=-Xmx1g -Ddb.password=banana",
]


@pytest.mark.parametrize("variable", [*HARMLESS.split(), *DOUBTFUL.split(), *WITH_SPACES])
def test_only_a_harmless_value_stays_in_place(variable: str) -> None:
    name, _equals, value = variable.partition("=")
    assert is_harmless(name, value) == (variable in HARMLESS.split())


@pytest.mark.parametrize(
    ("options", "places"),
    [
        ({"args": ["redis-server", "--requirepass", "banana"]}, ["args"]),
        ({"command": ["sh", "-c", "DB_PASSWORD=banana run"]}, ["command"]),
        ({"args": ["--api-token=abc"]}, ["args"]),
        ({"healthcheck": {"test": ["CMD", "mysqladmin", "ping", "-pbanana"]}}, ["healthcheck"]),
        ({"labels": {"a.basicauth.users": "admin:$apr1$x$y", "b": "c"}}, ["labels[a.basicauth.users]"]),
        ({"container_labels": {"backup.password": "banana"}}, ["container_labels[backup.password]"]),
        ({"content": 'user: a\n"password": "banana"\n'}, ["content"]),
        ({"args": ["--password-file", "/run/secrets/a", "--auth=false", "--port", "80", "--token=$TOKEN"]}, []),
        ({"labels": {"traefik.http.routers.auth.entrypoints.x": "web", "traefik.http.routers.a.middlewares": "auth@file"}}, []),
        ({"content": "location / {\n  proxy_pass http://web;\n}\n"}, []),
    ],
)
def test_a_password_in_another_option_is_listed(options: dict[str, Any], places: list[str]) -> None:
    assert list(to_review(options)) == places


def test_the_vault_has_only_what_can_be_a_credential(tmp_path: Path) -> None:
    engine = RecordedEngine()
    container = engine.named("/services", "shop_db")["TaskTemplate"]["ContainerSpec"]
    container.update(Env=["DB_NAME=blog", "CACHE=true", "TIMEOUT=300", "DB_PASSWORD=s3cret"], Args=["--requirepass", "banana"])
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    written = trip.written("group_vars/swarm/stacks.d/shop.yml")["services"]["db"]["environment"]
    assert written == {"DB_NAME": "blog", "CACHE": "true", "TIMEOUT": "300", "DB_PASSWORD": "${SHOP_DB_DB_PASSWORD}"}
    assert all("s3cret" in value for value in trip.adopted.vault.values())
    listed = (tmp_path / "NOT-ADOPTED.md").read_text()
    assert listed.endswith("before you commit\n\n- service shop_db: args\n") and "banana" not in listed
