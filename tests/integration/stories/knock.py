# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""knock.py SOURCE ADDRESS:PORT...

A client that tries each port four times a second, and prints the time of each accepted connection. It ends with its input.
With an empty SOURCE, the kernel chooses its address.
"""

import select
import socket
import sys
import time
from contextlib import suppress

source, *targets = sys.argv[1:]
while not select.select([sys.stdin], [], [], 0)[0]:
    attempts = {}
    for target in targets:
        address, _colon, port = target.rpartition(":")
        attempts[target] = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET)
        attempts[target].bind((source, 0))
        attempts[target].setblocking(False)
        attempts[target].connect_ex((address, int(port)))
    time.sleep(0.25)
    for target, attempt in attempts.items():
        with suppress(OSError):
            attempt.getpeername()
            sys.stdout.write(f"{target} {time.monotonic()}\n")
        attempt.close()
