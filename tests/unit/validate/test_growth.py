# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work for an inventory grows as its entries do. The tests count executed lines, so they need no clock."""

import hashlib
import sys
from collections import Counter
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.similar import by_short_name, similar_name
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.text_index import TextIndex
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.digest import digest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate import check
from fakes.large_inventories import all_kinds, contents, write_inventory
from fakes.large_swarm import LargeSwarm
from hypothesis import given
from hypothesis import strategies as st

from .validating import project, validated

SMALL, LARGE = 2, 6


@pytest.fixture(autouse=True)
def digests(monkeypatch):
    """The contents that got a digest, which is fast here."""
    found = []
    monkeypatch.setattr(hashlib, "scrypt", lambda content, **_options: found.append(content) or hashlib.sha256(content).digest())
    yield found
    digest.cache_clear()


def executed_lines(size):
    """How often each line of the collection runs in `validate`, in the first plan and in the converged one."""
    counts, earlier = Counter(), sys.gettrace()

    def count(frame, _event, _argument):
        counts[frame.f_code.co_filename, frame.f_lineno] += 1
        return count

    def traced(work):
        sys.settrace(lambda frame, _event, _argument: count if "/swarm/plugins/" in frame.f_code.co_filename else None)
        try:
            return work()
        finally:
            sys.settrace(earlier)

    KNOWN.clear()
    Path(str(size)).mkdir()
    inventory = write_inventory(Path(str(size)).absolute(), all_kinds(size))
    assert traced(lambda: validated(inventory)).problems == []
    swarm = LargeSwarm(inventory)
    traced(lambda: swarm.plan_seconds(has_changes=True))
    swarm.converge()
    traced(lambda: swarm.plan_seconds(has_changes=False))
    return counts


def test_no_line_runs_for_each_pair_of_entries():
    small, large = executed_lines(SMALL), executed_lines(LARGE)
    # three times as many entries have nine times as many pairs
    assert [line for line, count in large.items() if count >= LARGE**2 and count > 5 * small[line]] == []


def test_validate_computes_no_digest_of_a_secret(digests):
    assert validated(write_inventory(Path.cwd(), contents(5))).problems == []
    assert digests == []


def test_one_round_finds_the_mistakes_of_all_limits(monkeypatch):
    modules, messages = [], check.module_messages
    monkeypatch.setattr(check, "module_messages", lambda module, options: modules.append(module) or messages(module, options))
    report = project("swarm_published:", *(f"  - {{port: {port}, sources: [10.0.0.300]}}" for port in range(8000, 8005)))
    # on each of the three hosts, the second round confirms the rest
    assert (len(report.problems), modules.count("firewall")) == (5, 6)


@given(st.lists(st.text("ab", max_size=9), max_size=20), st.text("ab", max_size=30))
def test_the_index_finds_each_text_that_is_part_of_another(texts, whole):
    index = TextIndex()
    index.update(texts)
    assert index.found_in(whole) == {text for text in texts if text in whole}


@pytest.mark.parametrize(("written", "meant"), [("bakend", "backend"), ("xackend", "backend"), ("backenx", "backend"), ("zzz", "")])
def test_a_similar_name_is_found_among_many(written, meant):
    assert similar_name(written, ["backend", *(f"{word}{n}" for word in ("app", "db", "web") for n in range(100))]) == meant


def test_a_name_is_found_without_the_prefix_of_its_stack():
    assert by_short_name(["web", "shop_db", "my_blog_db"]) == {"db": "my_blog_db", "blog_db": "my_blog_db"}
