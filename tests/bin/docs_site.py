# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Renders the manual and the reference as one site in .build/docs/html. A broken link fails it.

Usage: make docs
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml
from module_pages import CHECKOUT, PAGES, copy, public_plugins, run_antsibull

BUILD = CHECKOUT / ".build" / "docs"
SOURCE = BUILD / "source"
README = CHECKOUT / "README.md"
LINK = re.compile(r"(?<!!)(\[[^\]]*\]\()([^):#]+)")
"""The text and the path of a link to a file of the checkout."""


def pages() -> list[Path]:
    """First those that docs/README.md links, in its order."""
    manual = [path for path in CHECKOUT.glob("docs/**/*.md") if not path.parent.with_suffix(".md").exists()]
    found = sorted([*manual, *CHECKOUT.glob("inventories/**/*.md"), *CHECKOUT.glob("examples/*/*.md")])
    index = CHECKOUT / "docs" / "README.md"
    linked = [index, *((index.parent / link[2]).resolve() for link in LINK.finditer(index.read_text()))]
    return [*dict.fromkeys([*(path for path in linked if path in found), *found])]


def write_reference() -> None:
    sources = [*public_plugins(), *CHECKOUT.glob("roles/*/meta/*.yml")]
    run_antsibull(["collection", "--squash-hierarchy"], sources, SOURCE / "reference")


def with_site_links(page: Path, on_site: set[Path], repository: str) -> str:
    """The README is the index of the site. A link to a file that is no page leads to the repository."""

    def changed(link: re.Match[str]) -> str:
        target = Path(os.path.normpath(page.parent / link[2]))
        if target == README:
            return link[1] + os.path.relpath(CHECKOUT / "index.md", page.parent)
        if target.parent == PAGES:
            return link[1] + os.path.relpath(CHECKOUT / "reference" / target.name, page.parent)
        return link[0] if target in on_site or not target.exists() else f"{link[1]}{repository}/tree/main/{target.relative_to(CHECKOUT)}"

    return LINK.sub(changed, page.read_text())


def toctree(caption: str, entries: list[str]) -> str:
    return "\n".join(["", "```{toctree}", ":hidden:", f":caption: {caption}", *entries, "```", ""])


def write_pages() -> None:
    roles = sorted(CHECKOUT.glob("roles/*/README.md"))
    repository = yaml.safe_load((CHECKOUT / "galaxy.yml").read_text())["repository"]
    on_site = {*pages(), *roles, *CHECKOUT.glob("docs/**/*.md")}
    for path in [*on_site, *CHECKOUT.glob("docs/images/*")]:
        copy(path, SOURCE)
    for page in on_site:
        # the pages of a folder belong to the page with its name
        below = [str(path.relative_to(page.parent)) for path in sorted(page.with_suffix("").glob("*.md"))]
        text = with_site_links(page, on_site, repository) + (toctree("Pages", below) if below else "")
        (SOURCE / page.relative_to(CHECKOUT)).write_text(text)
    contents = {
        "Manual": [str(page.relative_to(CHECKOUT)) for page in pages()],
        "Reference": ["Modules, roles and plugins <reference/index>"],
        "Roles": [f"{page.parent.name} <{page.relative_to(CHECKOUT)}>" for page in roles],
    }
    (SOURCE / "index.md").write_text(
        with_site_links(README, on_site, repository) + "".join(map(toctree, contents, contents.values(), strict=False))
    )


def main() -> int:
    for folder in ("source", "html"):
        shutil.rmtree(BUILD / folder, ignore_errors=True)
    write_pages()
    write_reference()
    options = ["--quiet", "--fail-on-warning", "--conf-dir", CHECKOUT / "tests" / "docs", "--doctree-dir", SOURCE / ".doctrees"]
    status = subprocess.run(["sphinx-build", *options, SOURCE, BUILD / "html"], check=False, timeout=1800).returncode
    print(f"The site is in {BUILD / 'html' / 'index.html'}")
    return status


if __name__ == "__main__":
    sys.exit(main())
