# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signed repositories for apt and dnf, whose packages have the names, epochs, dependencies and conflicts of Docker's own.

Their programs are Debian's, in each version. There are two states: `released` has Engine 28.5.1, and `updated` also has 29.2.1, which needs
containerd 2, and updates of the system.
"""

import hashlib
import os
import re
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from .machines import CHECKOUT, run
from .packages import SIGNER, newer_packages, publish, signing, wheels

STATES = {"released": ("28.5.1", "1.7.28", "1.7.27"), "updated": ("29.2.1", "2.2.3", "2.1.5")}
"""The versions of the Engine and of containerd that each state adds, and the oldest containerd that this Engine accepts."""
ROCKY_TOOLS = ("dnf", "dnf-plugins-core", "rpm", "python3-venv", "python3-packaging", "iptables", "ipset")
"""The packages of Debian that give a node the programs of Rocky Linux."""
UNITS = {
    "docker.service": "[Unit]\nRequires=docker.socket\nWants=network-online.target containerd.service\n"
    "After=network-online.target docker.socket firewalld.service containerd.service\n"
    "[Service]\nType=notify\nExecStart=/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock $DOCKER_OPTS\n"
    "ExecReload=kill -HUP $MAINPID\nRestart=always\nTimeoutStartSec=0\nKillMode=process\nDelegate=yes\n"
    "[Install]\nWantedBy=multi-user.target\n",
    "docker.socket": "[Socket]\nListenStream=/run/docker.sock\nSocketGroup=docker\nSocketMode=0660\n[Install]\nWantedBy=sockets.target\n",
    "containerd.service": "[Service]\nType=notify\nExecStartPre=-modprobe overlay\nExecStart=/usr/bin/containerd\nRestart=always\n"
    "KillMode=process\nDelegate=yes\n[Install]\nWantedBy=multi-user.target\n",
}
CONTENTS = {
    "docker-ce": ("dockerd", "docker-proxy", "docker.service", "docker.socket"),
    "docker-ce-cli": ("docker",),
    "containerd.io": ("containerd", "containerd-shim-runc-v2", "runc", "containerd.service"),
}
GROUP = "getent group docker >/dev/null || groupadd --system docker"


@dataclass(frozen=True)
class Package:
    """`fields` are those of its control file or spec file. `service` restarts at an upgrade."""

    name: str
    version: str
    fields: Mapping[str, str] = field(default_factory=dict)
    service: str = ""


def debs(state: str) -> Iterator[Package]:
    """Docker's packages for Ubuntu 24.04."""
    engine, containerd, oldest = STATES[state]
    release = "1~ubuntu.24.04~noble"
    depends = f"containerd.io (>= {oldest}), docker-ce-cli, iptables, nftables"
    yield Package("docker-ce", f"5:{engine}-{release}", {"Depends": depends, "Conflicts": "docker.io"}, "docker")
    yield Package("docker-ce-cli", f"5:{engine}-{release}", {"Conflicts": "docker.io, docker-cli"})
    instead = dict.fromkeys(("Provides", "Conflicts", "Replaces"), "containerd, runc")
    yield Package("containerd.io", f"{containerd}-{release}", instead, "containerd")


def rpms(state: str) -> Iterator[Package]:
    """Docker's packages for RHEL 9 and its relatives."""
    engine, containerd, oldest = STATES[state]
    requires = f"/usr/sbin/groupadd docker-ce-cli container-selinux systemd iptables nftables tar xz containerd.io >= {oldest}"
    conflicts = "docker docker-io docker-ee"
    yield Package("docker-ce", engine, {"Epoch": "3", "Requires": requires, "Conflicts": conflicts}, "docker")
    yield Package("docker-ce-cli", engine, {"Epoch": "1", "Requires": "/usr/sbin/groupadd", "Conflicts": f"{conflicts} docker-ee-cli"})
    instead = {"Provides": "containerd", **dict.fromkeys(("Obsoletes", "Conflicts"), "containerd runc")}
    yield Package("containerd.io", containerd, {**instead, "Requires": "container-selinux libseccomp"}, "containerd")


def system_rpms(state: str) -> Iterator[Package]:
    """Empty packages in place of those of Rocky Linux. The node has their programs from Debian."""
    yield Package("glibc", "2.34", {"Release": f"{1 + (state == 'updated')}.el9"})
    if state == "released":
        base = "system-release system-release(releasever) = 9 /bin/sh /usr/sbin/groupadd systemd iptables nftables tar xz libseccomp"
        yield Package("rocky-release", "9.6", {"Provides": base})
        yield from (Package(name, "1.0") for name in ("container-selinux", "python3-pip", "runc"))
        yield Package("podman-docker", "5.4.0", {"Provides": "docker"})
        yield Package("needs-podman-docker", "1.0", {"Requires": "podman-docker"})


def repositories(status: Path, python: str) -> Path:
    """A folder with both states, and with `rocky-tools`. `status` is that of dpkg on a node. It is built once for each recipe."""
    recipe = Path(__file__).read_bytes() + Path(__file__).with_name("packages.py").read_bytes() + status.read_bytes()
    cached = CHECKOUT / ".build" / "repositories" / hashlib.sha256(recipe).hexdigest()[:12]
    if not cached.exists():
        shutil.rmtree(cached.parent, ignore_errors=True)
        cached.parent.mkdir(parents=True)
        with tempfile.TemporaryDirectory(dir=cached.parent) as work, signing() as key:
            _build(Path(work), status, python, key)
            Path(work, "result").rename(cached)
    return cached


def _build(work: Path, status: Path, python: str, key: Path) -> None:
    tools, debian = work / "result" / "rocky-tools", work / "debian"
    tools.mkdir(parents=True)
    debian.mkdir()
    newer_packages(tools, status, "trixie", *ROCKY_TOOLS)
    newer_packages(debian, status, "trixie", "--reinstall", "nftables", "docker.io", "docker-cli")
    wheels(work / "result" / "wheels", python, "docker>=5.0,<8", "pyroute2>=0.6,<0.10")
    _contents(debian, work / "contents")
    for state in STATES:
        for package in debs(state):
            _deb(package, work / "contents" / package.name, work / "pools" / "ubuntu" / "pool")
        if state == "updated":
            _next_nftables(next(debian.glob("nftables_*.deb")), work / "nftables", work / "pools" / "ubuntu" / "pool")
        for folder, packages in (("centos/9/x86_64/stable", rpms(state)), ("baseos", system_rpms(state))):
            for package in packages:
                _rpm(package, work / "contents" / package.name, work / "pools" / folder, key)
        published = shutil.copytree(work / "pools", work / "result" / state, copy_function=os.link)
        publish(published / "ubuntu", "noble", "amd64", key)
        shutil.copy(key / "gpg", published / "centos")
        for folder in ("centos/9/x86_64/stable", "baseos"):
            run(["createrepo_c", "--quiet", str(published / folder)])


def _contents(debian: Path, contents: Path) -> None:
    """A folder with the files of each of Docker's packages."""
    for name in ("docker.io", "docker-cli", "containerd", "runc"):
        run(["dpkg-deb", "--extract", str(next(debian.glob(f"{name}_*.deb"))), str(debian / "files")], timeout=300)
    programs = {path.name: path for path in (debian / "files").glob("usr/*/**/*") if path.is_file() and os.access(path, os.X_OK)}
    for package, names in CONTENTS.items():
        for name in names:
            target = contents / package / ("usr/lib/systemd/system" if name in UNITS else "usr/bin") / name
            target.parent.mkdir(parents=True, exist_ok=True)
            if name in UNITS:
                target.write_text(UNITS[name])
            else:
                os.link(programs[name].resolve(), target)


def _deb(package: Package, content: Path, pool: Path) -> None:
    """Like Docker's, it enables and restarts its service."""
    about = {"Architecture": "amd64", "Maintainer": f"story <{SIGNER}>", "Description": "package for a test"}
    fields = {"Package": package.name, "Version": package.version, **about, **package.fields}
    (content / "DEBIAN").mkdir()
    (content / "DEBIAN" / "control").write_text("".join(f"{name}: {value}\n" for name, value in fields.items()))
    if package.service:
        start = f"systemctl daemon-reload\nsystemctl enable {package.service}\nsystemctl restart {package.service}"
        (content / "DEBIAN" / "postinst").write_text(f"#!/bin/sh -e\n{GROUP}\n{start}\n")
        (content / "DEBIAN" / "postinst").chmod(0o755)
    _pack(content, pool)
    shutil.rmtree(content / "DEBIAN")


def _pack(content: Path, pool: Path) -> None:
    pool.mkdir(parents=True, exist_ok=True)
    run(["dpkg-deb", "--root-owner-group", "-Zzstd", "-z1", "--build", str(content), str(pool)], timeout=300)


def _next_nftables(archive: Path, content: Path, pool: Path) -> None:
    """Debian's own package with a higher version. Its script restarts nftables.service."""
    run(["dpkg-deb", "--raw-extract", str(archive), str(content)])
    control = content / "DEBIAN" / "control"
    control.write_text(re.sub(r"(?m)^Version: .*", r"\g<0>+story1", control.read_text()))
    _pack(content, pool)


def _rpm(package: Package, content: Path, pool: Path, key: Path) -> None:
    """Like Docker's, it neither enables nor starts its service, and restarts it at an upgrade."""
    about = {"Release": "1.el9", "Summary": "package for a test", "License": "none", "AutoReqProv": "no"}
    fields = {"Name": package.name, "Version": package.version, **about, **package.fields}
    lines = [*(f"{name}: {value}" for name, value in fields.items()), "%description", "none"]
    files = [f"/{path.relative_to(content)}" for path in content.rglob("*") if path.is_file()]
    lines += ["%install", f"cp -al {content}/. %{{buildroot}}" if files else "true", "%files", *files]
    if package.service:
        lines += ["%post", GROUP, "systemctl daemon-reload", "%postun", f'[ "$1" = 0 ] || systemctl try-restart {package.service}']
    with tempfile.TemporaryDirectory(dir=content.parent) as top:
        Path(top, "spec").write_text("\n".join(lines) + "\n")
        macros = {"_topdir": top, "_binary_payload": "w1.zstdio", "__os_install_post": "%{nil}", "_build_id_links": "none"}
        macros |= {"_gpg_name": SIGNER, "_gpg_path": str(key), "__gpg": str(shutil.which("gpg"))}
        defines = [f"--define={name} {value}" for name, value in macros.items()]
        run(["rpmbuild", "--quiet", "-bb", *defines, f"{top}/spec"], timeout=300)
        (built,) = Path(top).glob("RPMS/*/*.rpm")
        run(["rpmsign", "--addsign", *defines, str(built)], timeout=300)
        pool.mkdir(parents=True, exist_ok=True)
        shutil.move(built, pool)
