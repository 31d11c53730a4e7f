# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sysctl file that turns forwarding off is overridden while Docker runs, or named."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.files import FORWARDING_DROP_IN, FORWARDING_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.forwarding import (
    forwarding_files,
    overridden_files,
    turned_off,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.sysctl import read_settings

HARDENING = "/etc/sysctl.d/60-hardening.conf"


@pytest.mark.parametrize("key", ["ip_forward", "conf.all.forwarding", "conf.default.forwarding"])
def test_an_earlier_file_is_overridden(key):
    settings = read_settings(HARDENING, f"net.ipv4.{key} = 0")
    files = forwarding_files(settings)
    assert not turned_off((*settings, *read_settings(FORWARDING_FILE, files[FORWARDING_FILE])))
    assert f"echo net.ipv4.{key}=1; }} >/run/sysctl.d/" in files[FORWARDING_DROP_IN]
    assert overridden_files(settings) == [HARDENING]


def test_a_later_file_is_named():
    settings = read_settings("/etc/sysctl.d/cis.conf", "net.ipv4.ip_forward=0")
    assert not any(forwarding_files(settings).values())
    assert list(turned_off(settings).values()) == ["/etc/sysctl.d/cis.conf"]


def test_an_override_of_the_user_is_enough():
    settings = read_settings(HARDENING, "net.ipv4.ip_forward=0\nnet.ipv4.ip_forward=1")
    assert not any(forwarding_files(settings).values()) and not turned_off(settings)
