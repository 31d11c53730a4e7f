# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new password in the spec of a database needs the word that its server has it."""

import pytest

from .test_data_rule import FREE_DB, PGDATA, Swarm, mount
from .test_shared_volumes import POSTGRES, Stacks

LABEL = "meshwork.swarm.password-changed"
FROM_FILE = {"POSTGRES_PASSWORD_FILE": "/run/secrets/pw"}
DB = FREE_DB | {"env": FROM_FILE, "secrets": [{"source": "pw"}, {"source": "certificate"}]}


@pytest.fixture
def swarm(run_module):
    made = Swarm(run_module)
    made.run("secrets", secrets=[{"name": "pw", "content": "one"}, {"name": "certificate", "content": "one"}])
    return made


def rotate(swarm, name, content):
    return swarm.run("secrets", secrets=[{"name": name, "content": content}])


def test_consent_counts_for_one_new_secret(swarm):
    swarm.create(DB)
    outcome = rotate(swarm, "pw", "two")
    assert outcome.startswith("refused: service db: ") and "POSTGRES_PASSWORD_FILE gets a new password" in outcome
    assert f"add pw-2 to the service label {LABEL}" in outcome
    swarm.create(DB | {"labels": {LABEL: "pw-2"}})
    assert rotate(swarm, "pw", "two") == "silent"
    assert rotate(swarm, "pw", "three").startswith("refused")


@pytest.mark.parametrize(("entry", "secret"), [(DB, "certificate"), (DB | {"image": "shop:1", "mounts": []}, "pw")])
def test_other_secrets_and_clients_need_no_consent(swarm, entry, secret):
    swarm.create(entry)
    assert rotate(swarm, secret, "two") == "silent"


def test_consent_counts_for_one_new_variable(swarm):
    def deploy(password, **labels):
        return swarm.deploy(FREE_DB | {"env": {"POSTGRES_PASSWORD": password}, "labels": labels})

    assert deploy("") == deploy("first-password") == "silent"
    outcome = deploy("second-password")
    assert outcome.startswith("refused") and "-password" not in outcome
    assert deploy("second-password", **{LABEL: "2027-01-05"}) == "silent"
    assert deploy("third-password", **{LABEL: "2027-01-05"}).startswith("refused")


def test_the_entry_of_a_stack_gives_the_consent(run_module, tmp_path):
    swarm = Stacks(run_module, tmp_path)
    stack = swarm.stack("shop", {"db": POSTGRES | {"environment": FROM_FILE, "secrets": ["pw"]}})
    with (tmp_path / "shop.yml").open("a") as file:
        file.write("secrets: {pw: {file: pw.txt}}\n")
    (tmp_path / "pw.txt").write_text("one")
    assert swarm.apply(stack) == "silent"
    (tmp_path / "pw.txt").write_text("two")
    assert "add shop_pw-2 to the service label" in swarm.apply(stack)
    assert swarm.apply(stack | {"service_labels": {"db": {LABEL: "shop_pw-2"}}}) == "silent"


def test_a_password_that_moves_between_a_secret_and_a_variable_needs_consent(swarm):
    plain = DB | {"env": {"POSTGRES_PASSWORD": "other"}}
    swarm.create(DB)
    assert swarm.deploy(plain).startswith("refused")
    assert swarm.deploy(plain | {"labels": {LABEL: "2027-01-05"}}) == "silent"
    assert swarm.deploy(DB | {"labels": {LABEL: "2027-01-05"}}).startswith("refused")


@pytest.mark.parametrize(("user", "outcome"), [("app", "refused"), ("postgres", "silent")])
def test_another_user_needs_consent(swarm, user, outcome):
    swarm.create(DB)
    assert swarm.deploy(DB | {"env": FROM_FILE | {"POSTGRES_USER": user}}).startswith(outcome)


@pytest.mark.parametrize(
    ("image", "before", "after", "outcome"),
    [
        ("mariadb:11", {"MYSQL_USER": "app", "MYSQL_PASSWORD": "same"}, {"MARIADB_USER": "app", "MARIADB_PASSWORD": "same"}, "silent"),
        ("mariadb:11", {"MYSQL_ROOT_PASSWORD": "old"}, {"MARIADB_ROOT_PASSWORD": "new"}, "refused"),
        ("mariadb:11", {"MARIADB_ROOT_PASSWORD_HASH": "*01"}, {"MARIADB_ROOT_PASSWORD_HASH": "*02"}, "refused"),
        ("mariadb:11", {"MARIADB_PASSWORD": "same"}, {"MARIADB_PASSWORD": "same", "MYSQL_PASSWORD": "unused"}, "silent"),
        ("mysql:8", {"MYSQL_PASSWORD": "same"}, {"MYSQL_PASSWORD": "same", "MARIADB_PASSWORD": "unused"}, "silent"),
        ("postgres:17", {"MYSQL_PASSWORD": "old"}, {"MYSQL_PASSWORD": "new"}, "silent"),
        ("mongo:8", {"MONGO_INITDB_ROOT_PASSWORD": "old"}, {"MONGO_INITDB_ROOT_PASSWORD": "new"}, "refused"),
    ],
)
def test_only_the_credentials_that_the_server_reads_count(swarm, image, before, after, outcome):
    folder = {"postgres:17": PGDATA, "mongo:8": "/data/db"}.get(image, "/var/lib/mysql")
    entry = {"name": "db", "image": image, "exact": True, **mount("db", folder)}
    assert swarm.deploy(entry | {"env": before}) == "silent"
    assert swarm.deploy(entry | {"env": after}).startswith(outcome)


def test_a_password_file_from_another_place_of_the_host_needs_consent(swarm):
    def deploy(source, target, path, **labels):
        mounts = [*FREE_DB["mounts"], {"type": "bind", "source": source, "target": target, "read_only": True}]
        return swarm.deploy(FREE_DB | {"env": {"POSTGRES_PASSWORD_FILE": path}, "mounts": mounts, "labels": labels})

    assert deploy("/srv/keys/pw", "/pw", "/pw") == deploy("/srv/keys", "/keys", "/keys/pw") == "silent"
    assert f"add /srv/keys/new to the service label {LABEL}" in deploy("/srv/keys", "/keys", "/keys/new")
    assert deploy("/srv/other", "/keys", "/keys/pw").startswith("refused")
    assert deploy("/srv/other", "/keys", "/keys/pw", **{LABEL: "/srv/other/pw"}) == "silent"
