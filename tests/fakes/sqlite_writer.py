# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A program that commits to a SQLite database until its input ends. Arguments: the file, and the PRAGMAs of its connection.

It prints a line when it has begun. Each transaction replaces rows and keeps their number. It also runs on the nodes of the lab.
"""

import select
import sqlite3
import sys

ROWS = 3000
ADD = "INSERT INTO pages (title, body) VALUES (hex(randomblob(16)), randomblob(2000))"


def main(path: str, *pragmas: str) -> None:
    database = sqlite3.connect(path, timeout=120)
    for pragma in ("synchronous = OFF", *pragmas):
        database.execute(f"PRAGMA {pragma}").fetchall()
    database.executescript("CREATE TABLE pages (id INTEGER PRIMARY KEY, title, body); CREATE INDEX titles ON pages (title)")
    database.executemany(ADD, [()] * ROWS)
    database.commit()
    print("writing", flush=True)
    while not select.select([sys.stdin], [], [], 0.002)[0]:
        database.executemany(ADD, [()] * 10)
        database.execute("DELETE FROM pages WHERE id IN (SELECT id FROM pages ORDER BY id LIMIT 10)")
        database.commit()
    database.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
