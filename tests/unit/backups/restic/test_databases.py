# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the option `database`, with the servers of Debian. Each dump is loaded into a second server."""

import os
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.databases import (
    DATABASES,
    EXTENSION_LINES,
    PRELOAD,
    preload_arguments,
)

pytestmark = pytest.mark.slow

POSTGRES = DATABASES["postgres"]
MARIADB = DATABASES["mariadb"]
# LAB_PROGRAMS can have other servers, such as one with TimescaleDB
PATH = ":".join(
    [*os.environ.get("LAB_PROGRAMS", "").split(), *map(str, Path("/usr/lib/postgresql").glob("*/bin")), "/usr/sbin", "/usr/bin"]
)
# neither server runs as root
USER = "nobody" if os.getuid() == 0 else None


@dataclass
class Server:
    """A server that listens only on a socket in its folder, as that of an image does while it initializes the data."""

    env: dict[str, str]
    client: Sequence[str]
    restart: Callable[[], None] = lambda: None

    def attempt(self, command: Sequence[str], stdin: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        env = {"PATH": PATH, **self.env}
        return subprocess.run(command, input=stdin, env=env, user=USER, cwd="/", capture_output=True, timeout=120, check=False)

    def run(self, command: Sequence[str], stdin: bytes = b"") -> bytes:
        result = self.attempt(command, stdin)
        assert result.returncode == 0, result.stderr.decode()
        return result.stdout

    def sql(self, text: str) -> list[str]:
        return self.run(self.client, text.encode()).decode().splitlines()


def postgres(folder: Path, password: str) -> tuple[Server, list[str]]:
    env = {"PGHOST": str(folder), "PGDATA": f"{folder}/data", "POSTGRES_USER": "Shop-Admin", "POSTGRES_DB": "postgres"}
    env["POSTGRES_PASSWORD_FILE"] = f"{folder}/password"
    server = Server(env, ["env", f"PGPASSWORD={password}", "psql", "-qAt", "-v", "ON_ERROR_STOP=1", "postgres", "Shop-Admin"])
    server.run(["initdb", "--no-sync", "--auth=scram-sha-256", "-E", "UTF8", "-U", "Shop-Admin", f"--pwfile={folder}/password"])
    return server, ["postgres", "-F", "-h", "", "-k", str(folder)]


def mariadb(folder: Path, password: str) -> tuple[Server, list[str]]:
    (folder / ".my.cnf").write_text(f"[client]\nsocket={folder}/socket\n")
    (folder / "init.sql").write_text(f"SET PASSWORD FOR root@localhost = PASSWORD('{password}');\n")
    env = {"HOME": str(folder), "MARIADB_ROOT_PASSWORD_FILE": f"{folder}/password", "MYSQL_USER": "app", "MARIADB_DATABASE": "shop"}
    server = Server(env, ["mariadb", "-BN", "-uroot", f"-p{password}"])
    options = ["--no-defaults", f"--datadir={folder}/data", "--innodb-log-file-size=8M", "--debug-no-sync", "--skip-name-resolve"]
    server.run(["mariadb-install-db", *options, "--auth-root-authentication-method=normal", "--skip-test-db"])
    return server, ["mariadbd", *options, "--skip-networking", f"--socket={folder}/socket", f"--init-file={folder}/init.sql"]


Install = Callable[[Path, str], tuple[Server, list[str]]]
Start = Callable[[Install, str], Server]


@pytest.fixture
def start() -> Iterator[Start]:
    with ExitStack() as stack:

        def launch(server: Server, command: list[str]) -> None:
            process = stack.enter_context(subprocess.Popen(command, env={"PATH": PATH, **server.env}, user=USER, cwd="/"))
            stack.callback(process.terminate)
            deadline = time.monotonic() + 60
            while server.attempt(server.client).returncode:
                assert process.poll() is None and time.monotonic() < deadline
                time.sleep(0.2)

            def restart() -> None:
                process.terminate()
                process.wait(60)
                launch(server, command)

            server.restart = restart

        def start_server(install: Install, password: str) -> Server:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
            folder.chmod(0o777)
            (folder / "password").write_text(f"{password}\n")
            server, command = install(folder, password)
            launch(server, command)
            return server

        yield start_server


def test_postgres_returns_with_all_databases_and_roles(start: Start) -> None:
    old = start(postgres, "old")
    old.sql(r"""
        CREATE ROLE reader; CREATE ROLE app LOGIN PASSWORD 'of-app' IN ROLE reader;
        CREATE TABLE plain AS SELECT 7 AS number;
        CREATE DATABASE "my shop" OWNER app;
        \connect "my shop"
        CREATE TABLE notes (body text PRIMARY KEY); CREATE TABLE links (body text REFERENCES notes);
        INSERT INTO notes VALUES ('CREATE ROLE "Shop-Admin";'), ('\connect é');
        GRANT SELECT ON notes TO reader;
        ALTER DATABASE "my shop" SET default_transaction_read_only = on;
    """)
    dump = old.run(POSTGRES.dump)
    assert POSTGRES.is_complete(dump[-4096:])
    assert not any(POSTGRES.is_complete(dump[:length]) for length in range(len(dump) - 2))

    new = start(postgres, "new $ecret")
    assert new.attempt(POSTGRES.ready).returncode == 1
    new.sql("CREATE ROLE app; CREATE ROLE seed; CREATE DATABASE seed OWNER seed; CREATE TABLE seed (); GRANT ALL ON seed TO app;")
    assert new.run(POSTGRES.load, dump) == b""
    rows = new.run(["env", "PGPASSWORD=of-app", "psql", "-Atc", "TABLE notes", "my shop", "app"])
    assert rows.decode().splitlines() == ['CREATE ROLE "Shop-Admin";', r"\connect é"]
    assert new.sql("SELECT datname FROM pg_database ORDER BY 1") == ["my shop", "postgres", "template0", "template1"]
    assert new.sql("SELECT to_regrole('seed'), to_regclass('seed')") == ["|"]

    assert new.sql('\\connect "my shop"\nSHOW default_transaction_read_only') == ["on"]
    assert new.run(POSTGRES.probe) == b""
    assert b"refuses" in new.run(["env", "POSTGRES_USER=other", *POSTGRES.probe])

    failed = new.attempt(POSTGRES.load, dump.replace(b"\n7\n", b"\n7\tprivate\n"))
    assert failed.returncode == 3 and b"private" not in failed.stderr

    plain = old.run(["env", "PGPASSWORD=old", "pg_dump", "-U", "Shop-Admin", "--clean", "--if-exists", "postgres"])
    assert POSTGRES.is_complete(plain, plain=True) and not POSTGRES.is_complete(plain[:-200], plain=True)
    new.run(POSTGRES.load_plain, plain)
    assert new.sql("TABLE plain") == ["7"]


def test_mariadb_returns_with_all_databases_and_accounts(start: Start) -> None:
    old = start(mariadb, "old")
    old.sql("""
        CREATE DATABASE shop; USE shop; CREATE TABLE notes (body blob); INSERT INTO notes VALUES (0x00ff27);
        CREATE FUNCTION seven() RETURNS int RETURN 7; CREATE VIEW shown AS SELECT HEX(body), seven() FROM notes;
        CREATE DATABASE archive; CREATE FUNCTION archive.eight() RETURNS int RETURN 8;
        CREATE ROLE reader; GRANT SELECT ON shop.* TO reader;
        CREATE USER report IDENTIFIED BY 'of-report', app IDENTIFIED BY 'old', healthcheck IDENTIFIED BY 'old';
        GRANT reader TO report, app; SET DEFAULT ROLE reader FOR report; SET DEFAULT ROLE reader FOR app;
    """)
    dump = old.run(MARIADB.dump)
    assert MARIADB.is_complete(dump[-4096:]) and not MARIADB.is_complete(dump[-4096:-40])

    new = start(mariadb, "new $ecret")
    assert new.attempt(MARIADB.ready).returncode == 1
    new.sql("CREATE DATABASE shop; CREATE DATABASE `se-ed`; CREATE USER app IDENTIFIED BY 'new', healthcheck IDENTIFIED BY 'new';")
    assert new.run(MARIADB.load, dump) == b""
    for user, password in (("report", "of-report"), ("app", "new")):
        assert new.run(["mariadb", "-BN", f"-u{user}", f"-p{password}"], b"SELECT * FROM shop.shown") == b"00FF27\t7\n"
    new.run(["mariadb", "-uhealthcheck", "-pnew"])
    assert new.sql("SHOW DATABASES LIKE 'se-ed'; SELECT archive.eight()") == ["8"]

    new.sql("DELETE FROM shop.notes")
    new.run(MARIADB.load_plain, old.run(["mariadb-dump", "-uroot", "-pold", "shop"]))
    assert new.sql("SELECT COUNT(*) FROM shop.notes") == ["1"]

    failed = new.attempt(MARIADB.load, b"INSERT INTO missing.notes VALUES ('private');\n")
    assert failed.returncode == 1 and b"private" not in failed.stderr


def with_preloads(start: Start, *libraries: str) -> Server:
    server = start(postgres, "old")
    missing = set(libraries).difference(server.sql("SELECT name FROM pg_available_extensions"))
    if missing:
        pytest.skip(f"PostgreSQL lacks {', '.join(missing)}")
    server.sql(f"ALTER SYSTEM SET shared_preload_libraries = {', '.join(libraries)}")
    server.restart()
    return server


def loaded(start: Start, dump: bytes) -> Server:
    """Load a dump into a server with the default settings, as a restore on a new node does."""
    new = start(postgres, "new")
    preload = [*PRELOAD, *preload_arguments(new.run(["sed", "-n", EXTENSION_LINES], dump).decode())]
    assert Path(new.run(preload).decode().strip()).is_file()
    new.restart()
    assert not new.run(preload).strip()
    new.run(POSTGRES.load, dump)
    return new


def test_postgres_returns_with_pg_cron_and_pgaudit(start: Start) -> None:
    old = with_preloads(start, "pg_cron", "pgaudit")
    rows = ['-- Database "postgres" dump', "DROP DATABASE postgres;"]
    old.sql(f"""
        CREATE EXTENSION pg_cron; CREATE EXTENSION pgaudit; CREATE EXTENSION citext; SELECT cron.schedule('0 0 1 1 *', 'VACUUM');
        CREATE DATABASE app;
        \\connect app
        CREATE TABLE texts AS SELECT unnest(ARRAY{rows});
    """)
    # the worker of pg_cron connects again while a large database loads
    dump = old.run(POSTGRES.dump).replace(b"\nCOPY public.texts", b"\nSELECT pg_sleep(3);\nCOPY public.texts")
    new = loaded(start, dump)
    assert new.sql("SELECT command FROM cron.job; SHOW shared_preload_libraries") == ["VACUUM", "pg_cron,pgaudit"]
    assert new.sql("\\connect app\nTABLE texts") == rows


def test_postgres_returns_with_a_hypertable_that_has_a_foreign_key(start: Start) -> None:
    old = with_preloads(start, "timescaledb")
    old.sql("""
        CREATE EXTENSION timescaledb;
        CREATE TABLE devices (id int PRIMARY KEY); INSERT INTO devices VALUES (1);
        CREATE TABLE readings (id serial, at timestamptz NOT NULL, device int REFERENCES devices, PRIMARY KEY (at, device));
        SELECT create_hypertable('readings', 'at'); CREATE INDEX ON readings (device, at);
        INSERT INTO readings (at, device) VALUES (now(), 1), (now() - interval '30 days', 1);
    """)
    new = loaded(start, old.run(POSTGRES.dump))
    new.sql("INSERT INTO readings (at, device) VALUES (now() - interval '60 days', 1)")
    assert new.sql("SELECT count(*) FROM readings; SELECT count(*) FROM show_chunks('readings')") == ["3", "3"]


def test_mariadb_on_its_own_disk_returns_with_the_history_of_its_rows(start: Start) -> None:
    server = start(mariadb, "secret")
    server.env["MYSQL_USER"] = "o'ne\\il"
    data = f"{server.env['HOME']}/data"
    server.sql("""
        CREATE DATABASE shop; USE shop; CREATE TABLE prices (cents int) WITH SYSTEM VERSIONING;
        INSERT INTO prices VALUES (1); UPDATE prices SET cents = 2; UPDATE prices SET cents = 3;
    """)
    server.run(["mkdir", f"{data}/lost+found"])
    of_1_4_0 = server.run(["mariadb-dump", "-uroot", "-psecret", "--all-databases", "--single-transaction", "--routines", "--events"])
    server.run(["mkdir", "-p", f"{data}/.meshwork-swarm/replaced-1"])
    dump = server.run(MARIADB.dump)
    assert b"`#mysql50#lost+found`" in of_1_4_0 and b"`#mysql50#" not in dump
    server.run(["rm", "-r", f"{data}/lost+found", f"{data}/.meshwork-swarm"])
    for saved, prices in ((of_1_4_0, ["3"]), (dump, ["1", "2", "3"])):
        server.run(MARIADB.load, saved)
        assert server.sql("SELECT cents FROM shop.prices FOR SYSTEM_TIME ALL ORDER BY 1") == prices

    server.sql("""CREATE TABLE shop.exact (cents int, since bigint unsigned AS ROW START, till bigint unsigned AS ROW END,
        PERIOD FOR SYSTEM_TIME (since, till)) WITH SYSTEM VERSIONING""")
    assert MARIADB.is_complete(server.run(MARIADB.dump))
    assert server.run(MARIADB.probe) == b""
    assert b"refuses root" in server.run(["env", "MARIADB_ROOT_PASSWORD_FILE=", *MARIADB.probe])
