# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs on a node, and writes each new command line of its processes to a file. To start ps each second would slow the node down."""

import os
import time
from contextlib import suppress


def command_lines():
    for pid in os.listdir("/proc"):
        if pid.isdigit() and int(pid) != os.getpid():
            # the process can end at any time
            with suppress(FileNotFoundError, ProcessLookupError), open(f"/proc/{pid}/cmdline", "rb", buffering=0) as file:
                yield file.read().replace(b"\0", b" ").decode(errors="replace")


def main():
    seen = set()
    with open("/run/story-processes", "w", buffering=1) as output:
        while True:
            for line in set(command_lines()) - seen:
                print(line, file=output)
                seen.add(line)
            time.sleep(1)


if __name__ == "__main__":
    main()
