# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each place reads the version of an Engine alike."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.engine_changes import EngineVersion, has_other_spi
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.series import series
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.node import overtakes_chain


@pytest.mark.parametrize(
    "text", ["29.1.3", "v29.1.3", "29.1.3+dfsg1", "29.1.3-rc.2", "5:29.1.3-1~debian.13", "Docker version v29.1.3, build 297e128"]
)
def test_all_spellings_are_one_version(text):
    version = EngineVersion.parse(text)
    assert (version, version.major, str(version)) == ((29, 1, 3), 29, "29.1.3")
    assert (has_other_spi(text), series(text), overtakes_chain(text)) == (True, (29, 1), True)


@pytest.mark.parametrize("text", [None, "", "dev", "Docker version dev, build 297e128"])
def test_an_unknown_version_is_empty(text):
    version = EngineVersion.parse(text)
    assert (version, version.major, version.newest, str(version)) == ((), 0, (), "")


def test_a_short_version_means_the_last_of_its_series():
    assert EngineVersion.parse("29.1") < (29, 1, 0) < (29, 1, 50) < EngineVersion.parse("29.1.*").newest < (29, 2)
    assert EngineVersion.parse("29.10.0") > EngineVersion.parse("29.9.1")
