# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes a page for each public module and the inventory plugin to docs/modules/, with antsibull-docs.

Usage: python tests/bin/module_pages.py
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

CHECKOUT = Path(__file__).resolve().parents[2]
PAGES = CHECKOUT / "docs" / "modules"
SETTINGS = CHECKOUT / "tests" / "docs" / "antsibull.cfg"
SITE_LINK = re.compile(r"\.\./\.\./meshwork/swarm/(\w+)\.html")
"""In its tables, antsibull-docs links to the pages of a rendered site."""
SHARED = ("galaxy.yml", "plugins/doc_fragments/*.py", "plugins/*_utils/**/*.py")
DOCUMENT = re.compile(r'(?<== r""")\n.*?(?=""")', re.DOTALL)
PRIVATE_ENTRY = re.compile(r"^( *)_\w+:.*\n(?:\1 .*\n|\n)*", re.MULTILINE)
"""A private option or return value in such a document, with all that is indented below it."""
EMPTY_OPTIONS = re.compile(r"^options:\n(?! )", re.MULTILINE)


def without_private_entries(source: str) -> str:
    """Return a module or a fragment without its private options. ansible-test requires that the real one documents them."""

    def public(document: re.Match[str]) -> str:
        return EMPTY_OPTIONS.sub("options: {}\n", PRIVATE_ENTRY.sub("", document[0]))

    return DOCUMENT.sub(public, source)


def is_internal(plugin: Path) -> bool:
    return plugin.name.startswith("_") or 'short_description: "Internal' in plugin.read_text()


def public_plugins() -> list[Path]:
    found = [path for kind in ("modules", "lookup", "inventory") for path in CHECKOUT.glob(f"plugins/{kind}/*.py")]
    return sorted(path for path in found if not is_internal(path))


def copy(path: Path, folder: Path) -> None:
    target = folder / path.relative_to(CHECKOUT)
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(path, target)


def run_antsibull(arguments: list[str], sources: list[Path], target: Path) -> None:
    """Render `sources`. antsibull-docs renders all that it finds, so it gets a collection with only these."""
    with tempfile.TemporaryDirectory() as folder:
        collection = Path(folder, "ansible_collections", "meshwork", "swarm")
        shared = [path for pattern in SHARED for path in CHECKOUT.glob(pattern)]
        for path in [*sources, *shared]:
            copy(path, collection)
        # in filters and lookups, _input and _terms are public
        for path in [*collection.glob("plugins/modules/*.py"), *collection.glob("plugins/doc_fragments/*.py")]:
            path.write_text(without_private_entries(path.read_text()))
        runtime = yaml.safe_load((CHECKOUT / "meta" / "runtime.yml").read_text())
        # the routes are those of internal plugins, and of action plugins
        without_routes = {key: runtime[key] for key in ("requires_ansible", "action_groups")}
        (collection / "meta").mkdir()
        (collection / "meta" / "runtime.yml").write_text(yaml.safe_dump(without_routes))

        target.mkdir(mode=0o755, exist_ok=True)
        options = ["--use-current", "--fail-on-error", "--dest-dir", str(target)]
        programs = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": folder, "PATH": programs}
        command = ["antsibull-docs", "--config-file", str(SETTINGS), *arguments, *options, "meshwork.swarm"]
        subprocess.run(command, cwd=folder, env=environment, check=True, timeout=1800)


def write_pages(target: Path) -> None:
    """Write the pages in the plain reStructuredText that GitHub and GitLab render."""
    for old in target.glob("*.rst"):
        old.unlink()
    plugins = [path for path in public_plugins() if path.parent.name in ("modules", "inventory")]
    arguments = ["collection-plugins", "--output-format", "simplified-rst", "--no-add-antsibull-docs-version"]
    run_antsibull(arguments, plugins, target)
    for page in target.glob("*.rst"):
        page.write_text(SITE_LINK.sub(r"\1.rst", page.read_text()))


if __name__ == "__main__":
    write_pages(PAGES)
