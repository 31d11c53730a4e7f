# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The configuration of Sphinx for `make docs`. tests/bin/docs_site.py collects the pages."""

from typing import Any

project = "meshwork.swarm"
copyright = "the meshwork.swarm contributors"  # noqa: A001 - the name of the setting
extensions = ["myst_parser", "sphinx_antsibull_ext"]
myst_heading_anchors = 4
highlight_language = "YAML+Jinja"
pygments_style = "ansible"
html_theme = "sphinx_ansible_theme"
html_title = project
html_copy_source = False
html_show_sphinx = False
# the theme would show the navigation and load the analytics of docs.ansible.com
html_theme_options = {"show_extranav": False, "topbar_links": {}, "show_rtd_ethical_ads": False, "documentation_home_url": ""}


def as_text(_app: Any, _environment: Any, reference: Any, text: Any) -> Any:
    """The reference links to internal plugins and to the documentation of Ansible, which are not on this site."""
    return text if reference["refdoc"].startswith("reference/") else None


def setup(app: Any) -> None:
    app.connect("missing-reference", as_text)
