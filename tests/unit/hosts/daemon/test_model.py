# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Engine's configuration file: merges, errors, and which changes need a reload or a restart."""

import json
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.config_file import read_settings
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.model import (
    changes,
    effects,
    flag_keys,
    known_keys,
    mask,
    merge,
    render,
    same_settings,
)
from hypothesis import given
from hypothesis import strategies as st

NAMES = st.sampled_from(["debug", "log-opts", "labels", "proxies", "features", "max-size"])
LEAVES = st.one_of(st.booleans(), st.integers(0, 3), st.text(max_size=5), st.lists(st.text(max_size=3), max_size=2))
FOUND = st.recursive(LEAVES, lambda inner: st.dictionaries(NAMES, inner, max_size=3), max_leaves=6)
REQUESTED = st.recursive(st.one_of(st.none(), LEAVES), lambda inner: st.dictionaries(NAMES, inner, max_size=3), max_leaves=6)
SETTINGS = st.dictionaries(NAMES, FOUND, max_size=4)
OPTIONS = st.dictionaries(NAMES, REQUESTED, max_size=4)


@given(found=SETTINGS, requested=OPTIONS)
def test_a_second_merge_changes_nothing(found: dict[str, Any], requested: dict[str, Any]) -> None:
    once = merge(found, requested)
    assert same_settings(merge(once, requested), once)


def test_to_remove_a_key_from_a_missing_object_changes_nothing() -> None:
    requested = {"log-opts": {"max-size": None}, "features": {"deep": {"er": None}}}
    assert merge({"debug": True}, requested) == {"debug": True}
    assert merge({"log-opts": {"max-size": "1m"}}, requested) == {"log-opts": {}}
    assert merge({}, {"log-opts": {}}) == {"log-opts": {}}


@given(found=SETTINGS, requested=OPTIONS)
def test_other_keys_stay(found: dict[str, Any], requested: dict[str, Any]) -> None:
    def kept(before: Any, options: Any, after: Any) -> None:
        for name, value in before.items():
            if name not in options:
                assert same_settings({"": after[name]}, {"": value})
            elif isinstance(value, dict) and isinstance(options[name], dict):
                kept(value, options[name], after[name])

    untouched = json.dumps(found)
    kept(found, requested, merge(found, requested))
    assert json.dumps(found) == untouched


@given(found=SETTINGS, requested=OPTIONS)
def test_the_merged_settings_have_all_requested_values_and_no_null(found: dict[str, Any], requested: dict[str, Any]) -> None:
    def holds(options: Any, after: Any) -> None:
        for name, value in options.items():
            if value is None:
                assert name not in after
            elif isinstance(value, dict):
                holds(value, after.get(name, {}))
            else:
                assert same_settings({"": after[name]}, {"": value})

    holds(requested, merge(found, requested))


@given(settings=SETTINGS)
def test_settings_are_the_same_after_writing_and_reading(settings: dict[str, Any]) -> None:
    assert read_settings(render(settings), "file") == settings


@given(before=SETTINGS, after=SETTINGS)
def test_each_difference_is_shown_and_needs_a_reload_or_a_restart(before: dict[str, Any], after: dict[str, Any]) -> None:
    differ = not same_settings(before, after)
    assert bool(changes(before, after)) == differ
    reload, restart = effects(before, after)
    assert bool(reload or restart) == differ
    assert not set(reload) & set(restart)


def test_objects_are_merged_lists_are_replaced_and_null_removes_a_key() -> None:
    found = {"log-opts": {"max-size": "5m", "tag": "a"}, "labels": ["a=1", "b=2"], "debug": True, "kept": {"x": 1}}
    requested = {"log-opts": {"max-size": "10m", "tag": None}, "labels": ["c=3"], "debug": None}
    assert merge(found, requested) == {"log-opts": {"max-size": "10m"}, "labels": ["c=3"], "kept": {"x": 1}}
    assert changes(found, merge(found, requested)) == (
        "remove debug (was true)",
        "change labels from a=1 and b=2 to c=3",
        'change log-opts.max-size from "5m" to "10m"',
        'remove log-opts.tag (was "a")',
    )


def test_true_and_one_differ() -> None:
    assert not same_settings({"mtu": 1}, {"mtu": True})
    assert changes({"mtu": 1}, {"mtu": True}) == ("change mtu from 1 to true",)


def test_credentials_of_a_log_driver_are_hidden() -> None:
    before = {"log-opts": {"splunk-token": "planted", "gelf-address": "planted"}}
    after = {"log-opts": {"splunk-token": "planted-2", "max-size": "1m"}}
    assert changes(before, after) == (
        'remove log-opts.gelf-address (was "(hidden)")',
        'set log-opts.max-size to "1m"',
        'change log-opts.splunk-token from "(hidden)" to "(hidden, changed)"',
    )


def test_a_missing_and_an_empty_file() -> None:
    assert read_settings(None, "f") is None
    assert read_settings(" \n", "f") == {}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('{\n  "debug": true\n  "mtu": 1450\n}', "line 3, column 3: '\"mtu\": 1450' is not valid JSON"),
        ('{"debug": true,', "line 1, column 16: '{\"debug\": true,' is not valid JSON"),
        (
            '{"proxies": {"http-proxy": "http://me:secret@proxy:3128",}',
            'line 1, column 58: \'{"proxies": {"http-proxy": "http://***@proxy:3128",}\' is not valid JSON',
        ),
        ('{"a": {"b": 1, "b": 2}}', "the key 'b' is in the file twice. Remove one of them."),
        ("[]", "the file contains a list, not a JSON object ({...}). Correct the file."),
    ],
)
def test_an_invalid_file_is_an_error_with_line_and_column(text: str, message: str) -> None:
    with pytest.raises(SwarmError) as raised:
        read_settings(text, "/etc/docker/daemon.json")
    error = str(raised.value)
    # Python 3.13 and newer report another column for a trailing comma
    place, _colon, reason = message.partition(": ") if message.startswith("line") else ("", "", message)
    assert error.startswith("/etc/docker/daemon.json") and place.partition(", column")[0] in error and reason in error
    assert error.endswith((". Correct the file.", "Remove one of them.")) and "secret" not in error


@pytest.mark.parametrize(
    ("before", "after", "reload", "restart"),
    [
        ({}, {"debug": True}, ("debug",), ()),
        ({"debug": True}, {"debug": False}, ("debug",), ()),
        # a removed key keeps its value after a reload
        ({"debug": True}, {}, (), ("debug",)),
        ({"labels": ["a=1"]}, {}, (), ("labels",)),
        ({"max-concurrent-downloads": 5}, {}, ("max-concurrent-downloads",), ()),
        ({}, {"log-driver": "local", "registry-mirrors": ["https://m"]}, ("registry-mirrors",), ("log-driver",)),
        ({}, {"features": {"buildkit": True}}, ("features",), ()),
        ({"features": {"buildkit": True}}, {"features": {"buildkit": True, "containerd-snapshotter": True}}, (), ("features",)),
        ({}, {"proxies": {"http-proxy": "http://p"}}, (), ("proxies",)),
    ],
)
def test_changes_that_need_a_reload_or_a_restart(
    before: dict[str, Any], after: dict[str, Any], reload: tuple[str, ...], restart: tuple[str, ...]
) -> None:
    assert effects(before, after) == (reload, restart)


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        ("http://me:secret@proxy:3128", "http://***@proxy:3128"),
        ("http://me:se/cr@et@proxy:3128", "http://***@proxy:3128"),
        ("me:secret@proxy:3128", "***@proxy:3128"),
        ("https://registry.example.org", "https://registry.example.org"),
        ("owner=me@example.org", "owner=me@example.org"),
        (["tcp://a@b", 1, None], ["tcp://***@b", 1, None]),
    ],
)
def test_names_and_passwords_in_urls_are_masked(value: Any, shown: Any) -> None:
    assert mask(value) == shown
    assert "secret" not in "".join(changes({}, {"proxies": {"http-proxy": value}}))


def test_each_flag_sets_a_key() -> None:
    given_flags = flag_keys(["-H", "fd://", "--label=a=b", "--insecure-registry", "x", "--add-runtime", "r=/r", "-D", "--log-level=warn"])
    for key, flag in {
        "hosts": "-H",
        "labels": "--label",
        "insecure-registries": "--insecure-registry",
        "runtimes": "--add-runtime",
        "debug": "-D",
        "log-level": "--log-level",
    }.items():
        assert given_flags[key] == flag
    assert "registry-mirrors" not in given_flags


HELP = """
Usage:	dockerd [OPTIONS]

Options:
      --add-runtime runtime                     Register an additional OCI compatible runtime (default [])
  -b, --bridge string                           Attach containers to a network bridge
      --default-address-pool pool-options       Default address pools for node specific local networks
      --insecure-registry list                  Enable insecure registry communication
"""


def test_the_help_of_dockerd_lists_its_keys() -> None:
    known = known_keys(HELP)
    assert {"runtimes", "bridge", "default-address-pools", "insecure-registries", "features"} <= known
    assert not {"log-dirver", "firewall-backend", "proxies"} & known
