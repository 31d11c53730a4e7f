# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The connection to the Docker Engine API.

The Docker SDK (5.0 to 7.2) is the transport of all modules: operators have it on their hosts, and it supports every kind of address. The
modules use its `requests` session, with the adapter for the socket and the negotiated API version. Its typed methods do not support all
fields, and cannot change a single field of an object. All exceptions of `requests` are an OSError.
"""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from typing import IO, Any
from urllib.parse import quote

from ..core.docker_names import SERVICE_LABEL
from ..core.env_secrets import env_secrets, in_services, of_config
from ..core.errors import EngineError, EngineUnreachable, MissingLibrary, NoLeader, OutOfSequence, SwarmError
from ..core.plan import Call
from ..core.sensitive import KNOWN

MINIMUM_API = (1, 41)
TESTED_API = (1, 51)
"""The newest tested version (Engine 28.5). Newer Engines support it, too, while the answers of their own version can differ."""
SERVICES_API = (1, 52)
"""The newest version for changes of services. With an older one than its own, the Engine resets the newer options of a service, such as
the swap limit of Engine 29 (moby: adjustForAPIVersion)."""
CONFLICT = 409
SERVER_ERROR = 500
LEADERLESS = ("does not have a leader", "node lost leader status", "no elected cluster leader")
"""The errors of managers without a leader (swarmkit manager/state/raft/raft.go)."""
UNREACHED = ("code = Unavailable", "code = DeadlineExceeded")
"""The errors of a manager that still sends requests to the lost leader."""
OWN_MEMBERSHIP = ("/swarm/init", "/swarm/join", "/swarm/leave", "/swarm/unlock")
"""Calls that change only the host. Here, UNREACHED means that an address in the request does not answer."""


class Engine:
    """The Engine at one address.

    `timeout` limits each call, in seconds. `calls` counts them. `on_this_host` is true for a local socket. `api` is the used API version.
    """

    def __init__(self, host: str, timeout: float) -> None:
        try:
            # here, since the controller also imports this file, and the SDK takes half a second
            from docker import APIClient
            from docker.errors import DockerException
        except ImportError:
            raise MissingLibrary("docker", "python3-docker") from None
        self.calls = 0
        self._host = host
        self.on_this_host = host.startswith("unix:")
        try:
            self._client = APIClient(base_url=host, version="auto", timeout=timeout)
        except (DockerException, OSError) as error:
            raise _unreachable(host, error) from None
        except ValueError:
            # the SDK always parses this file, and its error can have a part of a login
            file = os.path.join(os.environ.get("DOCKER_CONFIG") or os.path.expanduser("~/.docker"), "config.json")
            raise SwarmError(
                f"{file}: the Docker SDK cannot read a login in it. Remove the entry whose `auth` is empty or damaged."
            ) from None
        newest = _version(self._client.api_version)
        self.api = min(newest, TESTED_API)
        self.services_api = min(newest, SERVICES_API)
        if self.api < MINIMUM_API:
            raise EngineUnreachable(
                f"The Engine at {host} only supports API {self._client.api_version}. "
                "Upgrade Docker: API 1.41 (Engine 20.10) or newer is required."
            )

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the JSON at a path. Mappings in the query are sent as JSON."""
        return self.do(Call("GET", path, query or {}))

    def do(self, call: Call, wait: float = 0) -> Any:
        """Send one call, and wait at least `wait` seconds for its answer. Returns the JSON of the answer, or None.

        Raises EngineError, OutOfSequence, NoLeader and EngineUnreachable.
        """
        timeout = max(wait, self._client.timeout or 0)
        answer = _content(self._host, call, self._send(call, json=call.body, timeout=timeout).text)
        _learn_secrets(call, answer)
        return answer

    def raw(self, call: Call, timeout: float) -> bytes:
        """Return a body that is not JSON, such as logs. Raises as `do`."""
        return bytes(self._send(call, timeout=timeout).content)

    def transfer(self, call: Call, timeout: float, file: IO[bytes] | None = None) -> None:
        """Send a call that pulls images, or loads them from a file. `timeout` limits the time without progress. Raises as `do`.

        The Engine returns a line of JSON for each progress. An error is one of these lines, so its HTTP status is not known.
        """
        answer = self._send(call, data=file, timeout=timeout, stream=True)
        try:
            lines = [json.loads(line) for line in answer.iter_lines() if line.startswith(b"{")]
        except OSError as error:
            raise _unreachable(self._host, error) from None
        for line in lines:
            # the API has deprecated `error`
            if message := (line.get("errorDetail") or {}).get("message") or line.get("error"):
                raise EngineError(str(call), SERVER_ERROR, message)

    def _send(self, call: Call, **options: Any) -> Any:
        """Return the answer, or raise its error."""
        self.calls += 1
        query = {name: json.dumps(value) if isinstance(value, Mapping) else value for name, value in call.query.items()}
        major, minor = self.services_api if call.method == "POST" and call.path.startswith("/services/") else self.api
        url = f"{self._client.base_url}/v{major}.{minor}{quote(call.path)}"
        try:
            headers = {"X-Registry-Auth": call.auth} if call.auth else None
            answer = self._client.request(call.method, url, params=query, headers=headers, **options)
        except OSError as error:
            raise _unreachable(self._host, error) from None
        if answer.status_code >= 400:
            raise _refused(str(call), answer.status_code, _message(answer.text))
        return answer


def _content(host: str, call: Call, text: str) -> Any:
    """Parse an answer; None if it is empty. The error omits the text, which can be secret."""
    try:
        return json.loads(text) if text.strip() else None
    except ValueError:
        raise EngineUnreachable(
            f"The Engine at {host} answered {call} with {len(text)} characters that are not valid JSON. "
            "Check `journalctl -u docker` and any proxy in front of the socket, then run again."
        ) from None


def _learn_secrets(call: Call, answer: Any) -> None:
    """Hide the credentials of the `env` that a module has read. Only the Engine knows them after the inventory has changed."""
    if call.method != "GET" or not answer:
        return
    if call.path == "/services":
        KNOWN.update(env_secrets(list(in_services(answer))))
    elif call.path.startswith("/containers/") and "Config" in answer:
        # the values of a task can be the names of other services
        is_task = SERVICE_LABEL in (answer["Config"].get("Labels") or {})
        if not is_task:
            KNOWN.update(env_secrets([of_config(answer.get("Name", ""), answer["Config"])]))


def _message(body: str) -> str:
    try:
        return str(json.loads(body)["message"])
    except (ValueError, KeyError, TypeError):
        return body.strip()


def _refused(call: str, status: int, message: str) -> EngineError:
    conflict = status == CONFLICT and "already exists" in message
    # a port that another service has just released is in use until the allocator has processed that (swarmkit: checkPortConflicts)
    conflict = conflict or "already in use by service" in message
    if conflict or "update out of sequence" in message:
        return OutOfSequence(call, status, message)
    leaderless = LEADERLESS if call.endswith(OWN_MEMBERSHIP) else LEADERLESS + UNREACHED
    if any(text in message for text in leaderless):
        return NoLeader(call, status, message)
    return EngineError(call, status, message)


def _unreachable(host: str, error: Exception) -> EngineUnreachable | MissingLibrary:
    """Explain a failed connection. Its cause is only in the text of nested exceptions."""
    text = str(error)
    # docker before 7.1 with requests 2.32, and before 6.1 with urllib3 2
    if "Not supported URL scheme http+docker" in text or "unexpected keyword argument 'chunked'" in text:
        return MissingLibrary(
            "docker",
            "python3-docker",
            "The Docker SDK of this host does not work with its version of requests. Run the playbook `site` or the role "
            "meshwork.swarm.engine, which installs a working one in a virtual environment.",
        )
    if "Permission denied" in text:
        return EngineUnreachable(
            f"No permission to access {host}. Run the task with `become: true`, or add the user to the group docker and log in again."
        )
    if "No such file" in text or "Connection refused" in text or "FileNotFoundError" in text:
        return EngineUnreachable(f"No Engine answers at {host}. Start it (`systemctl start docker`), or set docker_host to its address.")
    return EngineUnreachable(f"The Engine at {host} did not answer: {text}")


def _version(text: str) -> tuple[int, int]:
    major, _dot, minor = text.partition(".")
    return int(major), int(minor)


SOCKET = "unix:///var/run/docker.sock"
OPEN_ENGINE = "_engine"
"""The parameter with a connection that is already open. Only the plan of the whole site sets it, since it runs several modules at once."""


def argument_spec() -> dict[str, Any]:
    """Return the options of the doc fragment `engine`."""
    return {
        "docker_host": {"type": "str", "default": SOCKET},
        "timeout": {"type": "int", "default": 60},
    }


def connect(params: Mapping[str, Any]) -> Engine:
    """Return the Engine that the options name."""
    if OPEN_ENGINE in params:
        opened: Engine = params[OPEN_ENGINE]
        return opened
    return Engine(str(params["docker_host"]), float(params["timeout"]))


def wait_option() -> dict[str, Any]:
    """Return the options of the doc fragment `engine.changing`."""
    return {"wait_timeout": {"type": "int", "default": 120}}


def host_address_options() -> dict[str, Any]:
    """Return the options of the doc fragment `engine.host_addresses`."""
    text = {"type": "str", "required": True}
    underlay = {"host": dict(text), "interface": dict(text), "mtu": {"type": "int", "required": True}}
    underlay["ipv6"] = {"type": "bool", "default": False}
    return {
        "used_subnets": {"type": "list", "elements": "dict", "default": [], "options": {"subnet": dict(text), "used_by": dict(text)}},
        "underlay": {"type": "list", "elements": "dict", "default": [], "options": underlay},
    }


def address_options() -> dict[str, Any]:
    """Return the options of the doc fragment `engine.addresses`."""
    return {
        "advertise_addr": {"type": "str"},
        "listen_addr": {"type": "str"},
        "data_path_addr": {"type": "str"},
        "availability": {"type": "str", "choices": ["active", "pause", "drain"]},
    }


def named_item() -> dict[str, Any]:
    """Return the suboptions of each object in a list."""
    return {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    }
