# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A web application that writes to PostgreSQL, on port 8080.

- GET / returns the variable VERSION and the SHA-256 hash of the secret `token`. It needs no database.
- PUT /NUMBER stores the number in the table `notes`. It returns 201 after the commit, and otherwise 503.
- GET /health logs in to the database. It returns 200, or 503.
- PUT and GET /files/NAME write and read a file in /uploads.

The database is `db`, with the password of the secret `db_password`. After SIGTERM, it answers for another DRAIN seconds (6).
"""

from __future__ import annotations

import hashlib
import os
import signal
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import psycopg2

SECRETS = Path("/run/secrets")
UPLOADS = Path("/uploads")
IDENTITY = f"{os.environ.get('VERSION', '')} {hashlib.sha256((SECRETS / 'token').read_bytes()).hexdigest()}"


def connect() -> psycopg2.extensions.connection:
    password = (SECRETS / "db_password").read_text()
    return psycopg2.connect(host="db", user="postgres", password=password, connect_timeout=3, tcp_user_timeout=5000)


def health() -> tuple[int, str]:
    try:
        connect().close()
    except psycopg2.Error as error:
        print(f"health: {error}", flush=True)
        return 503, "no database"
    return 200, "ok"


class Database:
    """One connection, which is opened again after an error."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._connection: psycopg2.extensions.connection | None = None

    def store(self, number: int) -> bool:
        """Whether the number is committed."""
        if not self._lock.acquire(timeout=2):
            return False
        try:
            if self._connection is None:
                self._connection = connect()
                self._connection.autocommit = True
                self._connection.cursor().execute("CREATE TABLE IF NOT EXISTS notes (number integer PRIMARY KEY)")
            self._connection.cursor().execute("INSERT INTO notes VALUES (%s) ON CONFLICT DO NOTHING", (number,))
        except psycopg2.Error as error:
            print(f"row {number}: {error}", flush=True)
            self._connection = None
            return False
        finally:
            self._lock.release()
        return True


DATABASE = Database()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        file = UPLOADS / Path(self.path).name
        if self.path == "/health":
            self._answer(*health())
        elif not self.path.startswith("/files/"):
            self._answer(200, IDENTITY)
        elif file.is_file():
            self._answer(200, file.read_text())
        else:
            self._answer(404, "")

    def do_PUT(self) -> None:
        if self.path.startswith("/files/"):
            (UPLOADS / Path(self.path).name).write_bytes(self.rfile.read(int(self.headers["Content-Length"])))
            self._answer(201, "")
        else:
            self._answer(201 if DATABASE.store(int(self.path[1:])) else 503, "")

    def _answer(self, status: int, text: str) -> None:
        self.wfile.write(f"HTTP/1.0 {status} -\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())


def main() -> None:
    server = ThreadingHTTPServer(("", 8080), Handler)
    signal.signal(signal.SIGTERM, lambda *_signal: threading.Timer(float(os.environ.get("DRAIN", "6")), server.shutdown).start())
    server.serve_forever()


if __name__ == "__main__":
    main()
