# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ``ansible-test sanity`` on a copy of the checkout.

ansible-test needs the collection in ``ansible_collections/meshwork/swarm``, and stores its virtual environments in ``~/.ansible``. So this
script copies the files that the collection ships to ``.build/sanity/``, and sets HOME to ``.build/sanity/home``. Later runs use the same
environments. ``make lint`` checks the files that are not shipped.

All arguments are passed to ansible-test: ``sanity.py --test validate-modules plugins/modules/networks.py``.

Limits:

* import and compile run with two versions of Python: that of the controller, and the oldest of the hosts, from PATH or pyenv.
* pslint does not run, since the collection has no PowerShell.
"""

import ast
import os
import shutil
import subprocess
import sys
from collections.abc import Iterable
from configparser import RawConfigParser
from fnmatch import fnmatch
from importlib.metadata import version
from pathlib import Path

import yaml

CHECKOUT = Path(__file__).resolve().parents[2]
SANITY = CHECKOUT / ".build" / "sanity"
COLLECTION = SANITY / "ansible_collections" / "meshwork" / "swarm"
HOME = SANITY / "home"
SETTINGS = ("tests/config.yml", "tests/sanity/")
"""They are not shipped, but ansible-test reads them."""
IMPORT_BATCHES = 8
"""The test `import` loads Ansible again for each file, and the old classes stay. In one process, each file is slower than the last."""
PYTHON_OF_HOSTS = "python3.9"

# ansible-test creates about ten virtual environments, and downloads get-pip.py to install pip in them. This script replaces get-pip.py. Its
# arguments are those of pip, and two options that only get-pip.py has. It uses uv, which needs a tenth of the CPU time. If uv is missing or
# fails, it uses ensurepip and pip.
GET_PIP = """\
import pathlib, shutil, subprocess, sys, sysconfig
packages = [a for a in sys.argv[1:] if not a.startswith("--")]
uv = shutil.which("uv")
if uv is None or subprocess.run([uv, "pip", "install", "--quiet", "--python", sys.executable, *packages]).returncode:
    subprocess.run([sys.executable, "-m", "ensurepip"], check=True, stdout=subprocess.DEVNULL)
    sys.exit(subprocess.run([sys.executable, "-m", "pip", "install", "--disable-pip-version-check", *packages]).returncode)
main = pathlib.Path(sysconfig.get_path("purelib"), "pip", "__main__.py")
main.unlink()  # it can be a link to the cache of uv
main.write_text(PIP_MAIN)
"""
PIP_MAIN = """\
import pathlib, re, shutil, subprocess, sys
uv = shutil.which("uv")
if sys.argv[1] == "install" and "-r" in sys.argv:
    # ansible-test takes a dependency of pylint from GitHub. Its release is enough, and a mirror of PyPI has that.
    listed = pathlib.Path(sys.argv[sys.argv.index("-r") + 1])
    listed.write_text(re.sub("(?m)^dill @ .*", "dill", listed.read_text()))
if uv and sys.argv[1] == "install":
    arguments = [a for a in sys.argv[2:] if a != "--disable-pip-version-check"]
    # As pip does. Otherwise a SyntaxWarning of the old docutils fails the first run of this test on a new Python.
    arguments += ["--compile-bytecode"] if "sanity.changelog" in sys.executable else []
    if subprocess.run([uv, "pip", "install", "--quiet", "--python", sys.executable, *arguments]).returncode == 0:
        sys.exit(0)
from pip._internal.cli.main import main
sys.exit(main())
"""
# The test `import` imports each file from scratch, with all that the file imports, and Ansible writes no .pyc files for collections.
COMPILE_ONCE = (
    "import builtins, functools, os; 'SANITY_IMPORTER_TYPE' in os.environ and vars(builtins).update(compile=functools.cache(compile))"
)


def tracked_files() -> list[str]:
    """The files in git and new files that are not ignored, relative to the checkout."""
    command = ["git", "-c", "safe.directory=*", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, cwd=CHECKOUT, check=True, capture_output=True, text=True).stdout
    return [name for name in listed.split("\0") if name and os.path.lexists(CHECKOUT / name)]


def checked(names: Iterable[str]) -> list[str]:
    """The files that the archive of the collection has, and the settings of ansible-test."""
    ignored = yaml.safe_load((CHECKOUT / "galaxy.yml").read_text())["build_ignore"]
    return [name for name in names if name.startswith(SETTINGS) or not any(fnmatch(name.partition("/")[0], each) for each in ignored)]


def copy_collection() -> None:
    shutil.rmtree(COLLECTION, ignore_errors=True)
    for name in checked(tracked_files()):
        target = COLLECTION / name
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy2(CHECKOUT / name, target, follow_symlinks=False)
    # Without this repository, ansible-test would use that of the checkout, which ignores .build/.
    subprocess.run(["git", "init", "--quiet", COLLECTION], check=True)


def pip_settings() -> dict[tuple[str, str], str]:
    """The pip configuration as ``{(section, option): value}``. Environment variables have precedence over files, as in pip."""
    listed = subprocess.run([sys.executable, "-m", "pip", "config", "list"], check=True, capture_output=True, text=True).stdout
    settings: dict[tuple[str, str], str] = {}
    from_environment: dict[tuple[str, str], str] = {}
    for line in listed.splitlines():
        name, _equals, value = line.partition("=")
        section, _dot, option = name.rpartition(".")
        if section == ":env:":
            from_environment["global", option] = ast.literal_eval(value)
        else:
            settings[section, option] = ast.literal_eval(value)
    settings.update(from_environment)
    for option, variable in (("cert", "REQUESTS_CA_BUNDLE"), ("cert", "SSL_CERT_FILE"), ("proxy", "HTTPS_PROXY")):
        if variable in os.environ:
            settings.setdefault(("global", option), os.environ[variable])
    return settings


def pip_cache_dir() -> str:
    found = subprocess.run([sys.executable, "-m", "pip", "cache", "dir"], capture_output=True, text=True, check=False)
    return found.stdout.strip()


def write_home() -> None:
    """Write the pip configuration and get-pip.py to HOME, since ansible-test passes only PATH and HOME to its programs."""
    configuration = RawConfigParser()
    settings = pip_settings()
    settings.setdefault(("global", "cache-dir"), pip_cache_dir())
    settings.setdefault(("global", "quiet"), "2")
    for (section, option), value in settings.items():
        if not configuration.has_section(section):
            configuration.add_section(section)
        configuration.set(section, option, value)
    pip_conf = HOME / ".config" / "pip" / "pip.conf"
    pip_conf.parent.mkdir(parents=True, exist_ok=True)
    with pip_conf.open("w", encoding="utf-8") as stream:
        configuration.write(stream)

    uv_toml = HOME / ".config" / "uv" / "uv.toml"
    uv_toml.parent.mkdir(parents=True, exist_ok=True)
    uv_toml.write_text("system-certs = true\n", encoding="utf-8")

    cache = HOME / ".ansible" / "test" / "cache"
    cache.mkdir(parents=True, exist_ok=True)
    (cache / f"get_pip_{pip_version_of_ansible_test().replace('.', '_')}.py").write_text(
        f"PIP_MAIN = {PIP_MAIN!r}\n{GET_PIP}", encoding="utf-8"
    )


def pip_version_of_ansible_test() -> str:
    """The version of pip in the environments of ansible-test. It is part of the name of get-pip.py."""
    from ansible_test._internal.host_configs import PythonConfig, VirtualPythonConfig
    from ansible_test._internal.python_requirements import get_venv_packages

    python: PythonConfig = VirtualPythonConfig(version=f"{sys.version_info.major}.{sys.version_info.minor}")
    return get_venv_packages(python)["pip"]


def runs(python: Path) -> bool:
    return subprocess.run([python, "-c", "pass"], capture_output=True, check=False).returncode == 0


def python_of_hosts() -> Path:
    """The oldest Python that the modules support. The program of pyenv in PATH fails if this version is not enabled."""
    pyenv = Path(os.environ.get("PYENV_ROOT", Path.home() / ".pyenv"))
    in_path = [Path(folder, PYTHON_OF_HOSTS) for folder in os.get_exec_path()]
    for python in (*pyenv.glob(f"versions/*/bin/{PYTHON_OF_HOSTS}"), *in_path):
        if python.exists() and runs(python):
            return python
    sys.exit(f"The modules must run with {PYTHON_OF_HOSTS}, which is missing. Install it, for example with: uv python install 3.9")


def search_path() -> str:
    """A PATH with only two versions of Python. ansible-test would import the code of the controller with each one that Ansible supports."""
    own = SANITY / "bin"
    shutil.rmtree(own, ignore_errors=True)
    own.mkdir(parents=True)
    (own / PYTHON_OF_HOSTS).symlink_to(python_of_hosts())
    for folder in map(Path, os.get_exec_path()):
        for program in folder.glob("*"):
            link = own / program.name
            if not program.name.startswith("python") and not link.is_symlink():
                link.symlink_to(program)
    return os.pathsep.join(map(str, (Path(sys.executable).parent, own)))


def import_batches() -> list[list[str]]:
    """The arguments for each run of the test `import`."""
    files = sorted(str(path.relative_to(COLLECTION)) for path in COLLECTION.glob("plugins/**/*.py"))
    return [["--test", "import", *files[first::IMPORT_BATCHES]] for first in range(IMPORT_BATCHES)]


def main() -> int:
    copy_collection()
    write_home()
    print(f"ansible-test sanity, ansible-core {version('ansible-core')}", flush=True)
    environment = os.environ | {"HOME": str(HOME), "PATH": search_path()}
    # ansible.cfg of the project refers to the checkout, and not to the copy.
    environment.pop("ANSIBLE_CONFIG", None)
    arguments = sys.argv[1:]
    command = ["ansible-test", "sanity", "--color", "no", *arguments]
    if "--test" not in command:
        subprocess.run([*command, "--test", "import", "--prime-venvs"], cwd=COLLECTION, env=environment, check=False)
    for packages in HOME.glob(".ansible/test/venv/sanity*/*/*/lib/*/site-packages"):
        (packages / "compile_once.pth").write_text(COMPILE_ONCE)
    selections = [[]] if arguments else [["--skip-test", "import"], *import_batches()]
    statuses = [subprocess.run([*command, *each], cwd=COLLECTION, env=environment, check=False).returncode for each in selections]
    return int(any(statuses))


if __name__ == "__main__":
    sys.exit(main())
