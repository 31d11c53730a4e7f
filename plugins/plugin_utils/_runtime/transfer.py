# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the plain text of a vault file to a host, and keeps it off the disk of the controller."""

import shlex
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from .output import warn

THROUGH_DISK = (
    "{source}: the connection plugin cannot send from memory, so the decrypted content passes through a temporary file on the controller. "
    "To avoid this, use the connection plugin ssh."
)


def send_decrypted(action: Any, content: bytes, source: str, path: str) -> None:
    """Write the content of the file `source` to a `path` in the temporary folder of a task. Raises SwarmError.

    The transfer of Ansible needs a local file. So the content is the input of a command, as with `ssh_transfer_method = piped`.
    """
    if not content:
        # without any input, the command would wait for that of the terminal
        action._transfer_data(path, content)
        return
    if not action._connection.has_pipelining:
        warn(THROUGH_DISK.format(source=source))
        action._transfer_data(path, content)
        return
    result = action._low_level_execute_command(f"cat > {shlex.quote(path)}", sudoable=False, in_data=content)
    if result["rc"]:
        reason = result["stderr"].strip().rstrip(".")
        raise SwarmError(f"{source}: cannot write the decrypted file to {path} on the host: {reason}. Check the free space there.")
