# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A registry that wants a login. It runs on the manager, whose Engine trusts its own loopback address."""

from pathlib import Path

from .machines import LAB, Machines, run

SERVER = "127.0.0.1:5001"
FOLDER = "/var/tmp/login-registry"
HASHES = {
    "token-1": "$2b$04$VzYvSU9dMySF34kldeJNAOC7ZL6GmEjwx3l1xQRnFGl0XAM5SsGLK",
    "token-2": "$2b$04$yWsD.TVDWjZ2jAMZX5pODunb6Oscc6gFWDYXAlsVT8XLEZYpCXjfm",
}
"""The passwords that the user ci can have. The registry accepts only bcrypt."""
SETTINGS = f"""
version: "0.1"
storage: {{filesystem: {{rootdirectory: {FOLDER}/data}}}}
http: {{addr: "{SERVER}"}}
auth: {{htpasswd: {{realm: lab, path: {FOLDER}/users}}}}
"""


class LoginRegistry:
    """Debian's docker-registry, with releases of the image shop."""

    def __init__(self, machines: Machines) -> None:
        self._machines = machines
        self.token = ""

    def start(self) -> None:
        unpacked = Path(run([str(LAB), "unpack", "docker-registry"], timeout=600).stdout.splitlines()[-1])
        self._machines.send(self._machines.manager, unpacked / "usr/bin", FOLDER)
        self._shell(f"cat > {FOLDER}/config.yml", SETTINGS)
        self.accept("token-1")
        self._shell(f"systemd-run --collect --unit login-registry {FOLDER}/docker-registry serve {FOLDER}/config.yml")
        self._shell(f"curl -s --retry 30 --retry-delay 1 --retry-connrefused http://{SERVER}/v2/")

    def stop(self) -> None:
        self._shell(f"systemctl stop login-registry; rm -r {FOLDER}; docker images -q {SERVER}/shop | xargs -r docker rmi -f || true")

    def accept(self, token: str) -> None:
        """Accept only this token from now on."""
        self.token = token
        self._shell(f"cat > {FOLDER}/users", f"ci:{HASHES[token]}\n")

    def push(self, tag: str, variables: str) -> None:
        """Push the image of the lab with other variables. The node does not keep it."""
        image = f"{SERVER}/shop:{tag}"
        commands = (
            f"export DOCKER_CONFIG={FOLDER}/client",
            f"docker login -u ci --password-stdin {SERVER}",
            f"docker import -c 'CMD [\"/serve\"]' -c 'ENV DRAIN=0 {variables}' /usr/share/meshlab/container.tar {image}",
            f"docker push {image}",
            f"docker rmi {image}",
        )
        self._shell(" && ".join(commands), self.token)

    def _shell(self, line: str, stdin: str | None = None) -> None:
        self._machines.shell(self._machines.manager, line, stdin=stdin, timeout=180)
