# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files without a name on a disk, for keys that another program reads only from a path."""

from __future__ import annotations

import ctypes
import os
from typing import IO

CLOSE_ON_EXEC = 1
"""MFD_CLOEXEC of linux/memfd.h"""


def memory_file(name: str) -> IO[str]:
    """Return a file that ends with this process. The builds of Python that uv installs lack os.memfd_create."""
    descriptor = ctypes.CDLL(None, use_errno=True).memfd_create(name.encode(), CLOSE_ON_EXEC)
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return os.fdopen(descriptor, "w", encoding="utf-8")
