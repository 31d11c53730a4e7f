# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual: its links, its tables, its paths, and the generated pages of the modules."""

import functools
import re
from fnmatch import fnmatch
from pathlib import Path

import module_pages
import pytest
import yaml

CHECKOUT = Path(__file__).resolve().parents[2]
MODULE_UTILS = CHECKOUT / "plugins" / "module_utils"
PLUGIN_UTILS = CHECKOUT / "plugins" / "plugin_utils"
ARCHITECTURE = CHECKOUT / "docs" / "contributing" / "architecture.md"
MANUAL = [CHECKOUT / "README.md", *CHECKOUT.glob("inventories/*/*.md"), *CHECKOUT.glob("docs/**/*.md")]
PAGES = [
    *MANUAL,
    CHECKOUT / "CONTRIBUTING.md",
    CHECKOUT / "SECURITY.md",
    CHECKOUT / "inventories" / "README.md",
    *CHECKOUT.glob("examples/*/README.md"),
    CHECKOUT / "tests" / "README.md",
    *CHECKOUT.glob("roles/*/README.md"),
]


@functools.cache
def prose(page):
    return re.sub(r"^ *```.*?^ *```", "", page.read_text(), flags=re.DOTALL | re.MULTILINE)


def anchors(page):
    """As GitHub derives them from the headings."""
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"^#+ (.+)$", prose(page), re.MULTILINE)}


def links(page):
    for path, anchor in re.findall(r"\]\(([^):#]*)#?([^):]*)\)", prose(page)):
        yield (page.parent / path).resolve() if path else page, anchor


def test_each_link_has_its_file_and_its_heading():
    broken = [
        f"{page.relative_to(CHECKOUT)}: {target.name}#{anchor}"
        for page in PAGES
        for target, anchor in links(page)
        if not target.exists() or (anchor and anchor not in anchors(target))
    ]
    assert broken == []


@functools.cache
def ignored_by_build():
    return yaml.safe_load((CHECKOUT / "galaxy.yml").read_text())["build_ignore"]


def is_in_archive(path):
    """ansible-galaxy leaves out each file and folder whose path matches a pattern, and galaxy.yml itself."""
    relative = path.relative_to(CHECKOUT)
    patterns = ["galaxy.yml", *ignored_by_build()]
    return not any(fnmatch(str(part), pattern) for part in (relative, *relative.parents) for pattern in patterns)


def test_the_archive_has_the_manual_but_not_the_tests():
    assert is_in_archive(CHECKOUT / "docs" / "README.md")
    assert not is_in_archive(CHECKOUT / "tests" / "bench" / "community_docker.yml")


def test_the_links_for_users_work_in_the_archive():
    """Contributors read their pages in a clone."""
    for_contributors = {CHECKOUT / "CONTRIBUTING.md", *CHECKOUT.glob("docs/contributing/**/*.md")}
    for_users = [page for page in PAGES if is_in_archive(page) and page not in for_contributors]
    broken = [
        f"{page.relative_to(CHECKOUT)}: {target.relative_to(CHECKOUT)}"
        for page in for_users
        for target, _anchor in links(page)
        if not is_in_archive(target)
    ]
    assert broken == []


def test_each_block_of_code_is_closed():
    assert [page.name for page in PAGES if "```" in prose(page) or re.search(r"\S *```", page.read_text())] == []


def test_a_reader_finds_each_page():
    linked = {target for page in MANUAL for target, _anchor in links(page) if target != page}
    assert [page.name for page in MANUAL[1:] if page not in linked] == []


def test_each_playbook_has_its_page():
    listed = {target.stem for target, _anchor in links(CHECKOUT / "docs" / "playbooks.md") if target.parent.name == "playbooks"}
    assert listed == {path.stem for path in CHECKOUT.glob("playbooks/*.yml")}


def test_each_promise_of_the_readme_has_its_tests():
    promises = section(CHECKOUT / "README.md", "What you can rely on")
    tested = re.findall(
        r"^\| ([^|]+) \| .*tests/unit/.* \| .*tests/integration/", prose(CHECKOUT / "docs" / "contributing" / "testing.md"), re.MULTILINE
    )
    assert re.findall(r"\*\*(.+?)\*\*", promises) == tested != []


def test_an_empty_line_ends_each_table():
    """Markdown takes any other line for one more row."""
    swallowed = [(page.name, line) for page in PAGES for line in re.findall(r"^\|.*\n([^|\n].*)", prose(page), re.MULTILINE)]
    assert swallowed == []


def section(page, heading):
    return prose(page).split(f"\n## {heading}\n")[1].partition("\n## ")[0]


def quoted(text):
    return re.findall(r"`([^`]+)`", text)


def missing_paths(text, roots):
    """Return the paths in backticks that are below none of the roots. A name without a folder can also be in any folder of the code."""
    missing = []
    for path in quoted(text):
        is_path = re.fullmatch(r"\w[\w.*-]*(/[\w./*-]*|\.py|\.yml)", path)
        if not is_path:
            continue
        pattern = path.rstrip("/")
        found = [match for root in roots for match in root.glob(pattern)]
        if not found and "/" not in pattern:
            found = [*CHECKOUT.glob(f"plugins/**/{pattern}"), *CHECKOUT.glob(f"roles/**/{pattern}")]
        if not found:
            missing.append(path)
    return missing


def test_a_path_that_does_not_exist_is_noticed():
    text = "`_base/core/`, `model.py`, `_base/gone/`, `_base/model.py`, `gone.py`, `/run/x.lock`, `site`"
    assert missing_paths(text, [MODULE_UTILS]) == ["_base/gone/", "_base/model.py", "gone.py"]


def test_each_path_of_the_architecture_exists():
    assert missing_paths(prose(ARCHITECTURE), [CHECKOUT, CHECKOUT / "plugins", MODULE_UTILS, PLUGIN_UTILS]) == []


def test_each_place_to_change_is_in_the_folder_of_its_column():
    rows = re.findall(r"^\|.*\|(.*)\|(.*)\|$", section(ARCHITECTURE, "Where to change what"), re.MULTILINE)[2:]
    assert rows != []
    for on_hosts, on_controller in rows:
        assert missing_paths(on_hosts, [MODULE_UTILS]) == []
        assert missing_paths(on_controller, [PLUGIN_UTILS]) == []


def test_the_readme_of_the_tests_names_each_folder():
    listed = re.findall(r"^\| `([\w/]+)/`", prose(CHECKOUT / "tests" / "README.md"), re.MULTILINE)
    folders = {path.name for path in CHECKOUT.glob("tests/[a-z]*") if path.is_dir()}
    assert {path.partition("/")[0] for path in listed} == folders
    assert [path for path in listed if not (CHECKOUT / "tests" / path).is_dir()] == []


def test_the_changelog_lists_no_private_plugin():
    releases = yaml.safe_load((CHECKOUT / "changelogs" / "changelog.yaml").read_text())["releases"]
    listed = []
    for release in releases.values():
        listed += release.get("modules", [])
        for plugins in (*release.get("plugins", {}).values(), *release.get("objects", {}).values()):
            listed += plugins
    assert listed != []
    assert [plugin["name"] for plugin in listed if plugin["description"].startswith("Internal")] == []


def test_a_private_plugin_has_no_version():
    """antsibull-changelog announces each plugin whose version_added is that of the release."""
    private = CHECKOUT.glob("plugins/*/_[a-z]*.py")
    assert [path.name for path in private if re.search(r"^version_added:", path.read_text(), re.MULTILINE)] == []


@pytest.mark.parametrize(
    ("plugin", "public"),
    [
        ("modules/services", True),
        ("inventory/nodes", True),
        ("modules/_probe", False),
        ("modules/_decide", False),
    ],
)
def test_the_reference_has_only_public_plugins(plugin, public):
    assert (CHECKOUT / "plugins" / f"{plugin}.py" in module_pages.public_plugins()) == public


def test_the_list_of_modules_links_a_page_for_each_public_one():
    kinds = {"modules": "module", "inventory": "inventory"}
    public = {f"{path.stem}_{kinds[path.parent.name]}.rst" for path in module_pages.public_plugins() if path.parent.name in kinds}
    assert {target.name for target, _anchor in links(CHECKOUT / "docs" / "modules.md") if target.suffix == ".rst"} == public


@pytest.mark.slow
def test_the_pages_of_the_modules_are_current(tmp_path):
    module_pages.write_pages(tmp_path)
    generated = {page.name: page.read_text() for page in tmp_path.iterdir()}
    committed = {page.name: page.read_text() for page in module_pages.PAGES.iterdir()}
    outdated = [name for name in {*generated, *committed} if generated.get(name) != committed.get(name)]
    assert outdated == [], "Run python tests/bin/module_pages.py"


def test_the_folder_of_the_modules_lists_those_for_users():
    public = [path.stem for path in sorted(CHECKOUT.glob("plugins/modules/*.py")) if not module_pages.is_internal(path)]
    assert re.findall(r"`(\w+)`", (CHECKOUT / "plugins/modules/README.md").read_text()) == public


def test_the_index_of_roles_has_each_role():
    named = set(re.findall(r"`(\w+)`", (CHECKOUT / "docs" / "roles.md").read_text()))
    assert {role.name for role in (CHECKOUT / "roles").iterdir()} - named == set()
