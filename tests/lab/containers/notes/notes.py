# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A web application that writes to PostgreSQL, on port 8080.

- GET / returns the variable VERSION and the SHA-256 hash of the secret `token`. It needs no database.
- PUT /NUMBER stores the number in the table `notes`. It returns 201 after the commit, and otherwise 503.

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
IDENTITY = f"{os.environ.get('VERSION', '')} {hashlib.sha256((SECRETS / 'token').read_bytes()).hexdigest()}"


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
                password = (SECRETS / "db_password").read_text()
                self._connection = psycopg2.connect(host="db", user="postgres", password=password, connect_timeout=3, tcp_user_timeout=5000)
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
        self._answer(200, IDENTITY)

    def do_PUT(self) -> None:
        self._answer(201 if DATABASE.store(int(self.path[1:])) else 503, "")

    def _answer(self, status: int, text: str) -> None:
        self.wfile.write(f"HTTP/1.0 {status} -\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())


def main() -> None:
    server = ThreadingHTTPServer(("", 8080), Handler)
    signal.signal(signal.SIGTERM, lambda *_signal: threading.Timer(float(os.environ.get("DRAIN", "6")), server.shutdown).start())
    server.serve_forever()


if __name__ == "__main__":
    main()
