# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the files of stacks on the controller, and never more of them than the limits allow."""

import errno
import io
import os
import stat

from yaml.reader import Reader, ReaderError

from .._runtime.vault import plain_content
from .limits import MAX_FILE, MIB

YAML = (".yml", ".yaml", ".json")


def read_bytes(path: str) -> bytes:
    """Return the content of a file as it is stored. Raises OSError."""
    try:
        mode = os.stat(path).st_mode
    except ValueError:
        raise OSError(errno.EINVAL, "The path has a character that is not allowed") from None
    # a pipe or a terminal can block forever, and the plan and the run must read the same content
    if not (stat.S_ISREG(mode) or stat.S_ISDIR(mode) or path == os.devnull):
        raise OSError(errno.EINVAL, "Not a regular file")
    with open(path, "rb") as file:
        content = file.read(MAX_FILE + 1)
    if len(content) > MAX_FILE:
        raise OSError(errno.EFBIG, f"The file is larger than {MAX_FILE // MIB} MiB")
    return content


def read_text(path: str) -> str:
    """Return the text of a file, decrypted, and with the line ends of Linux. Raises OSError or SwarmError."""
    content = plain_content(read_bytes(path), path)
    try:
        text = Reader(content).prefix(len(content)).rstrip("\0") if path.endswith(YAML) else content.decode("utf-8-sig")
    except (ReaderError, UnicodeDecodeError) as error:
        line = content.count(b"\n", 0, error.position if isinstance(error, ReaderError) else error.start) + 1
        raise OSError(errno.EILSEQ, f"line {line} is not text in UTF-8 ({error.reason})") from None
    return with_linux_line_ends(text)


def with_linux_line_ends(text: str) -> str:
    """Return a text as Python reads it from a file. PyYAML and Jinja keep a byte order mark."""
    return io.StringIO(text.removeprefix("\ufeff"), newline=None).read()
