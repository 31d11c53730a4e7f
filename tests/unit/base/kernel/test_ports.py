# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports on which programs listen, with real sockets on this machine."""

import socket

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.ports import listening


@pytest.mark.parametrize(("kind", "protocol"), [(socket.SOCK_STREAM, "tcp"), (socket.SOCK_DGRAM, "udp")])
def test_a_listening_port_has_its_address(kind: int, protocol: str) -> None:
    with socket.socket(socket.AF_INET, kind) as listener:
        listener.bind(("127.0.0.1", 0))
        port = f"{listener.getsockname()[1]}/{protocol}"
        if protocol == "tcp":
            assert port not in listening()
            listener.listen(1)
        assert listening()[port] == ["127.0.0.1"]


def test_a_connection_is_not_a_listening_port() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener, socket.create_connection(listener.getsockname()) as client:
        assert f"{client.getsockname()[1]}/tcp" not in listening()
