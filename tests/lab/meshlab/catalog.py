# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The container images that the registry of a lab can serve. To add one, add a row."""

from dataclasses import dataclass, field
from typing import Any

SUITE = "trixie"


@dataclass(frozen=True)
class Image:
    """A container image. Each one has busybox, the files in tests/lab/containers/NAME, and the libraries of its programs.

    ``reference`` is its name on Docker Hub. ``files`` are patterns for the files that it takes from the Debian ``packages`` and their
    dependencies. ``programs`` are not in Debian: the user has them in a folder, and the image has them in /usr/local/bin. ``folders`` are
    empty, and belong to the user of the image. ``config`` is that of the OCI image specification. ``suite`` is the Debian release.
    """

    reference: str
    packages: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    programs: tuple[str, ...] = ()
    folders: tuple[str, ...] = ()
    config: dict[str, Any] = field(default_factory=dict)
    suite: str = SUITE

    @property
    def name(self) -> str:
        """The last part of the repository. All versions of an image share it."""
        return self.reference.rpartition("/")[2].partition(":")[0]


def _postgres(major: int, suite: str, volume: str, data_folder: str) -> Image:
    """PostgreSQL with the VOLUME and the variables of the official image of this version."""
    home = f"usr/lib/postgresql/{major}"
    return Image(
        f"postgres:{major}",
        packages=(f"postgresql-{major}",),
        files=(
            *(f"{home}/bin/{name}" for name in ("postgres", "initdb", "psql", "pg_dump", "pg_dumpall", "pg_isready")),
            *(f"{home}/lib/{name}.so" for name in ("plpgsql", "dict_snowball")),
            f"usr/share/postgresql/{major}",
            "usr/share/zoneinfo/Etc/UTC",
        ),
        folders=("var/lib/postgresql", volume.lstrip("/"), "var/run/postgresql"),
        config={
            "Entrypoint": ["/start"],
            "Cmd": ["postgres"],
            "Env": [f"PATH=/{home}/bin:/usr/bin", f"PG_MAJOR={major}", f"PGDATA={data_folder}", "TZ=Etc/UTC"],
            "Volumes": {volume: {}},
            "User": "999:999",
            "StopSignal": "SIGINT",
        },
        suite=suite,
    )


_NOBODY = "65534:65534"
IMAGES = {
    "postgres": _postgres(17, SUITE, volume="/var/lib/postgresql/data", data_folder="/var/lib/postgresql/data"),
    "postgres18": _postgres(18, "unstable", volume="/var/lib/postgresql", data_folder="/var/lib/postgresql/18/docker"),
    "mariadb": Image(
        "mariadb:11",
        packages=("mariadb-server-core", "mariadb-client"),
        files=(
            "usr/sbin/mariadbd",
            *(f"usr/bin/{name}" for name in ("mariadb", "mariadb-dump", "mariadb-install-db", "my_print_defaults", "resolveip")),
            "usr/share/mariadb",
        ),
        folders=("var/lib/mysql", "run/mysqld"),
        config={"Entrypoint": ["/start"], "Cmd": ["mariadbd"], "Volumes": {"/var/lib/mysql": {}}, "User": "999:999"},
    ),
    "notes": Image(
        "meshwork/notes:1",
        packages=("python3-psycopg2",),
        files=("usr/bin/python3", "usr/bin/python3.13", "usr/lib/python3.13", "usr/lib/python3/dist-packages/psycopg2"),
        folders=("uploads",),
        config={"Cmd": ["python3", "/notes.py"], "User": "999:999"},
    ),
    "blog": Image("meshwork/blog:1", config={"Cmd": ["httpd", "-f", "-p", "8080", "-h", "/"], "User": _NOBODY}),
    "nginx": Image("nginx:1.27", config={"Cmd": ["httpd", "-f", "-p", "80", "-h", "/"], "StopSignal": "SIGKILL"}),
    "traefik": Image("traefik:3", programs=("traefik",), config={"Entrypoint": ["traefik"]}),
    "prometheus": Image(
        "prom/prometheus:v2.53.3",
        packages=("prometheus",),
        files=("usr/bin/prometheus",),
        folders=("prometheus",),
        config={
            "Entrypoint": ["prometheus"],
            "Cmd": ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"],
            "Volumes": {"/prometheus": {}},
            "User": _NOBODY,
        },
    ),
    "alertmanager": Image(
        "prom/alertmanager:v0.28.1",
        packages=("prometheus-alertmanager",),
        files=("usr/bin/prometheus-alertmanager", "usr/share/prometheus/alertmanager/*.tmpl"),
        folders=("alertmanager",),
        config={
            "Entrypoint": ["prometheus-alertmanager"],
            "Cmd": ["--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager"],
            "Volumes": {"/alertmanager": {}},
            "User": _NOBODY,
        },
    ),
    "node-exporter": Image(
        "prom/node-exporter:v1.9.0",
        packages=("prometheus-node-exporter",),
        files=("usr/bin/prometheus-node-exporter",),
        # Only Debian's program has this collector by default.
        config={"Entrypoint": ["prometheus-node-exporter", "--no-collector.systemd"], "User": _NOBODY},
    ),
}
ALIASES = {"postgres": ("postgres:17-trixie",), "traefik": ("traefik:3.7",), "notes": ("meshwork/notes:2", "meshwork/notes:3")}
"""The names of these images in inventories/production, and further releases of the application."""
