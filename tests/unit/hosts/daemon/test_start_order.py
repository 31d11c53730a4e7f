# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mounts and the interfaces that Docker waits for at boot."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished, WriteFile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import read_start_order as reading
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.start_order import (
    BOOT_FILE,
    INTERFACES_FILE,
    MOUNTS_FILE,
    NOTE,
    Mount,
    StartOrder,
    automount_file,
    automount_files,
    late_mounts,
    nested_mounts,
    plan_start_order,
    read_fstab,
    read_mount_unit,
    unit_name,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import start_needs
from fakes.site import run_of

FSTAB = r"""
# nas:/old /mnt/old nfs defaults 0 0
UUID=1 / ext4 defaults,nofail 0 1
/dev/sdb /srv ext4 defaults 0 2
/dev/sdc /mnt/volume/ ext4 discard,nofail 0 0
nas:/a /mnt/nfs nfs4
/srv/nas /mnt/share none bind,_netdev,nofail,x-systemd.requires=slow-nas.service 0 0
//nas/b /mnt/my\040files cifs defaults 0 0
nas:/c /mnt/auto nfs x-systemd.automount 0 0
nas:/d /mnt/manual nfs noauto 0 0
localhost:/e /mnt/after glusterfs _netdev,x-systemd.after=docker.service 0 0
"""


@pytest.mark.parametrize(
    ("source", "points"),
    [
        *((each, [each]) for each in ("/mnt/share", "/mnt/volume", "/mnt/my files")),
        ("/mnt/auto/x", ["/mnt/auto"]),
        ("/mnt/nfs/{{.Node.Hostname}}/db", ["/mnt/nfs"]),
        *((each, []) for each in ("/", "/mnt", "/srv/db", "/mnt/shared", "/mnt/old", "/mnt/manual", "/mnt/after")),
    ],
)
def test_containers_wait_only_for_a_late_mount_that_a_source_is_on(source, points):
    assert [each.point for each in late_mounts(read_fstab(FSTAB), [source])] == points


def test_a_mount_unit_counts_unless_it_waits_for_docker():
    unit = "[Mount]\nWhat=nas:/a\nWhere=/mnt/a\n"
    assert list(read_mount_unit(unit)) == [Mount("/mnt/a", True)]
    assert list(read_mount_unit(f"[Unit]\nAfter=network.target docker.service\n{unit}")) == [Mount("/mnt/a", False)]


SHARE = Mount("/mnt/share", True)
DOWN = SHARE._replace(mounted=False)
UNIT = automount_file(SHARE.point)
DROP_IN = "/etc/systemd/system/mnt-share.mount.d/91-meshwork-swarm-mounts.conf"
OF_1_3 = {MOUNTS_FILE: f"{NOTE}[Unit]\nRequiresMountsFor=/mnt/share\n"}


def actions(order, files):
    return [action for step in plan_start_order(order, files)[0] for action in step.call.actions]


def written(order):
    return {action.path: action.text for action in actions(order, {}) if isinstance(action, WriteFile)}


def test_the_files_are_written_once_and_docker_does_not_restart():
    order = StartOrder((SHARE,), ("wg0",), (Mount("/mnt/100% mine", True),))
    files = written(order)
    assert files[MOUNTS_FILE] == f'{NOTE}[Unit]\nRequiresMountsFor="/mnt/100%% mine"\n'
    assert files[INTERFACES_FILE].endswith("done' wg0\n")
    assert files[UNIT].endswith("Where=/mnt/share\n") and files[BOOT_FILE].endswith("Wants=mnt-share.automount\n")
    assert {str(action) for action in actions(order, {})} == {"systemctl daemon-reload", *(f"write {path}" for path in files)}
    assert (
        plan_start_order(order, files) == plan_start_order(StartOrder(), files) == plan_start_order(StartOrder((), ()), {}) == ([], [], [])
    )
    removal = {str(action) for action in actions(StartOrder((), ()), files)}
    assert removal == {"systemctl daemon-reload", *(f"remove {path}" for path in files)}


def test_docker_requires_a_share_only_for_its_data_folder():
    assert MOUNTS_FILE not in written(StartOrder((SHARE,)))
    assert written(StartOrder((SHARE,), data_mounts=(SHARE,))) == OF_1_3


def test_the_automount_replaces_the_drop_in_of_1_3_also_while_the_share_is_down():
    done = [str(action) for action in actions(StartOrder((DOWN._replace(occupied=True),)), OF_1_3)]
    assert done.index("systemctl start --no-block mnt-share.automount") < done.index(f"remove {MOUNTS_FILE}")


def test_a_mount_of_the_data_folder_that_is_down_is_neither_added_nor_removed():
    for files in ({}, OF_1_3):
        steps, _warnings, (fault,) = plan_start_order(StartOrder((), data_mounts=(DOWN,)), files)
        assert steps == [] and str(fault).startswith("/mnt/share: it is not mounted")


def test_files_below_a_share_that_was_never_mounted_are_not_hidden():
    steps, _warnings, (fault,) = plan_start_order(StartOrder((DOWN._replace(occupied=True),)), {})
    assert steps == [] and "containers use the files in the folder below it" in str(fault)
    assert UNIT in written(StartOrder((DOWN,)))


def test_an_automount_of_the_user_stays_and_survives_many_failures():
    assert automount_files([SHARE._replace(automount=True)]) == {DROP_IN: f"{NOTE}[Unit]\nStartLimitIntervalSec=0\n"}


def test_a_share_starts_the_automounts_inside_of_it_and_no_attempt_is_endless():
    mounts = list(read_fstab("nas:/a /mnt/share nfs bg\nnas:/b /mnt/share/b nfs"))
    assert automount_files(mounts)[DROP_IN].endswith("Wants=mnt-share-b.automount\n[Mount]\nTimeoutSec=90\n")


def test_units_have_the_names_that_systemd_expects():
    assert unit_name("/.mnt//my-nas/ä b_1.x", "mount") == r"\x2emnt-my\x2dnas-\xc3\xa4\x20b_1.x.mount"


@pytest.mark.parametrize(("kinds", "mounted"), [(["autofs"], False), (["autofs", "nfs4"], True)])
def test_an_automount_alone_is_no_mounted_share(kinds, mounted):
    class ShareHost(Host):
        def read(self, path):
            return {"/etc/fstab": FSTAB, "/proc/self/mounts": "".join(f"x /mnt/share {kind} rw 0 0\n" for kind in kinds)}.get(path)

    order = reading.read_start_order(ShareHost(), ["mounts"], {"sources": ["/mnt/share/a"]}, "/srv/docker")
    assert order == StartOrder((SHARE._replace(mounted=mounted),), ())


class TunnelHost(Host):
    def has(self, program):
        return True

    def read(self, path):
        return None

    def exists(self, path):
        return path in ("/sys/class/net/eth0", "/sys/class/net/wg0", f"{reading.VIRTUAL}/wg0")

    def run(self, command):
        lines = {"10.0.0.3": "5: wg0    inet 10.0.0.3/32 scope global wg0", "192.0.2.3": "2: eth0    inet 192.0.2.3/24 scope global eth0"}
        return Finished(0, lines.get(command.argv[-1], ""), "")


@pytest.mark.parametrize(
    ("addresses", "interfaces"),
    [(["wg0"], ("wg0",)), (["192.0.2.3", "10.0.0.3"], ("wg0",)), (["eth0"], ()), (["wg1"], None), (["eth0", "10.0.0.9"], None)],
)
def test_docker_waits_for_the_virtual_interface_of_an_address(addresses, interfaces):
    assert reading.read_start_order(TunnelHost(), ["interfaces"], {"addresses": addresses}, "/").interfaces == interfaces
    assert reading.read_start_order(TunnelHost(), [], {"addresses": addresses}, "/") == StartOrder((), ())


def test_each_host_gets_the_sources_of_services_containers_and_volumes():
    bound = {"type": "none", "o": "bind"}
    inline = {"type": "volume", "source": "v", "target": "/v", "volume_options": {"driver_opts": {**bound, "device": "/mnt/inline"}}}
    common = {"swarm_services": [{"name": "files", "image": "a", "mounts": ["/mnt/share/:/data", "named:/named", inline]}]}
    own = {
        "swarm_address": "wg0:2377",
        "swarm_containers": [{"name": "db", "image": "a", "mounts": ["/mnt/db:/db:ro"]}],
        "swarm_volumes": [{"name": "nas", "driver_opts": {**bound, "device": "/mnt/volume"}}, {"path": "/mnt/unused"}],
    }
    run = run_of({"m1": {}, "w1": own}, "w1", common=common)
    sources = ["/mnt/db", "/mnt/inline", "/mnt/share", "/mnt/volume"]
    assert start_needs(replace(run, planning=True)) == {"addresses": ["wg0"], "sources": sources}
    assert start_needs(run) == {"addresses": ["wg0"]}


@pytest.mark.parametrize(("sources", "warned"), [(["/nas"], True), (["/nas", "/nas/c"], False), (["/"], False), (["/na"], False)])
def test_a_share_below_a_bind_source_gets_a_warning(sources, warned):
    nested = nested_mounts(list(read_fstab("nas:/c /nas/c nfs nofail 0 0")), sources)
    _steps, warnings, _faults = plan_start_order(StartOrder(nested=nested), {})
    assert ["Add a bind mount of /nas/c itself" in warning for warning in warnings] == [True] * warned
