# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The page of the playbook report in a browser. Look at the screenshots in .build/browser/ after each change of it."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.page import render_page
from fakes.report import MARKUP, generated, recorded, with_markup

FOLDER = Path(__file__).resolve().parents[2] / ".build" / "browser"
SWARMS = {
    "lab": recorded,
    "markup": lambda: with_markup(recorded()),
    "no-manager": lambda: replace(recorded(), info={}, verify={}),
    "5-nodes": lambda: generated(5, 14),
    "12-nodes": lambda: generated(12, 40),
    "100-nodes": lambda: generated(100, 300),
}
DESKTOP, PHONE = 1280, 375
UNREADABLE = """(() => {
  const channels = color => color.match(/[\\d.]+/g).map(Number);
  const linear = value => (value /= 255) <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  const light = color => channels(color).slice(0, 3).reduce((sum, value, at) => sum + linear(value) * [0.2126, 0.7152, 0.0722][at], 0.05);
  const behind = element => {
    const color = getComputedStyle(element).backgroundColor;
    return channels(color)[3] === 0 ? behind(element.parentElement) : color;
  };
  const hasText = element => [...element.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim());
  return [...document.body.querySelectorAll("*")].filter(each => hasText(each) && each.checkVisibility()).filter(each => {
    const style = getComputedStyle(each), ratio = light(style.color) / light(behind(each)), size = parseFloat(style.fontSize);
    return size > 0 && (size < 9 || Math.max(ratio, 1 / ratio) < 4.5);
  }).map(each => each.outerHTML).slice(0, 5);
})()"""
"""The elements whose text is too small, or has less contrast than level AA of WCAG asks for."""


def show(browser: Any, swarm: str, width: int = DESKTOP, scheme: str = "light") -> Path:
    FOLDER.mkdir(parents=True, exist_ok=True)
    page = FOLDER / f"{swarm}.html"
    page.write_text(render_page(SWARMS[swarm]())[0], encoding="utf-8")
    browser.open(page, width, scheme)
    return page


@pytest.mark.parametrize(("width", "scheme"), [(DESKTOP, "light"), (DESKTOP, "dark"), (PHONE, "light")])
@pytest.mark.parametrize("swarm", SWARMS)
def test_the_page_is_readable_and_requests_nothing(browser: Any, swarm: str, width: int, scheme: str) -> None:
    page = show(browser, swarm, width, scheme)
    browser.screenshot(FOLDER / f"{swarm}-{width}-{scheme}.png")
    assert [each["request"]["url"] for each in browser.reported("Network.requestWillBeSent")] == [page.as_uri()]
    assert browser.reported("Log.entryAdded") == []
    red = int(browser.value("getComputedStyle(document.body).backgroundColor").removeprefix("rgb(").partition(",")[0])
    assert (red < 128) == (scheme == "dark")
    browser.value("document.querySelectorAll('details').forEach(each => each.open = true)")
    assert browser.value("document.documentElement.scrollWidth") == width
    assert browser.value(UNREADABLE) == []


def test_markup_in_names_stays_text(browser: Any) -> None:
    show(browser, "markup")
    assert browser.value("document.querySelectorAll('img, script, [onerror]').length") == 0
    text = browser.value("document.body.innerText")
    assert [name for name in ("node2", "fra-1", "tiny", "stuck", "legacy", "ssd") if name + MARKUP not in text] == []


def test_each_node_stands_above_its_stops(browser: Any) -> None:
    show(browser, "5-nodes")
    middles = "[...document.querySelectorAll('{}')].map(each => each.getBoundingClientRect()).map(box => box.x + box.width / 2)"
    nodes, stops = (browser.value(middles.format(each)) for each in (".node:not(.bad)", ".lane.mesh .stop"))
    assert len(nodes) == 4 and sorted(stops) == pytest.approx(nodes, abs=1)


def test_a_large_swarm_fits_on_a_few_screens_and_omits_nothing(browser: Any) -> None:
    show(browser, "100-nodes")
    assert browser.value("document.documentElement.scrollHeight") < 3500
    assert browser.value("['.node', '.service:not(.head)', '.track'].map(each => document.querySelectorAll(each).length)") == [100, 300, 32]
