# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which mounts of a service are local data."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import Storage, local_data, unknown_declarations

NFS = {"type": "nfs", "o": "addr=192.0.2.50", "device": ":/export"}


def volume(source="data", driver="", options=None, **others):
    config = {"DriverConfig": {"Name": driver, "Options": options}}
    return {"Type": "volume", "Source": source, "Target": "/data", "VolumeOptions": config, **others}


def bind(source, **others):
    return {"Type": "bind", "Source": source, "Target": "/data", **others}


def spec(*mounts, labels=None, container_labels=None):
    return {"Labels": labels, "TaskTemplate": {"ContainerSpec": {"Mounts": list(mounts), "Labels": container_labels}}}


@pytest.mark.parametrize(
    ("mount", "expected"),
    [
        (volume(), "volume data"),
        (volume("data-{{.Task.Slot}}"), "volume data-{{.Task.Slot}}"),
        (volume(options={"type": "none", "o": "bind", "device": "/srv/db"}), "volume data"),
        (volume(options={"type": "ext4", "device": "/dev/sdb1"}), "volume data"),
        (volume(driver="local-persist"), "volume data"),
        (bind("/srv/db"), "folder /srv/db"),
        (bind("/runner"), "folder /runner"),
        (bind("/run/media/disk"), "folder /run/media/disk"),
        (volume(ReadOnly=True), ""),
        (volume(""), ""),
        (volume("data-{{.Task.ID}}"), ""),
        (volume(options=NFS), ""),
        (volume(options={"type": "cifs", "device": "//server/share"}), ""),
        (volume(options={"type": "tmpfs", "device": "tmpfs"}), ""),
        (volume(driver="rexray/ebs"), ""),
        (bind("/srv/db", ReadOnly=True), ""),
        (bind("/var/run/docker.sock"), ""),
        (bind("/opt/agent/api.sock"), ""),
        (bind("/etc/localtime"), ""),
        ({"Type": "tmpfs", "Target": "/tmp"}, ""),
        ({"Type": "cluster", "Source": "data", "Target": "/data"}, ""),
    ],
)
def test_the_spec_decides(mount, expected):
    assert ", ".join(map(str, local_data(spec(mount)))) == expected


def test_the_node_knows_existing_volumes_and_file_systems():
    filesystems = {"/": "ext4", "/mnt/share": "nfs4", "/mnt/share/disk": "xfs", "/gluster": "fuse.glusterfs"}
    volumes = {"on-nfs": {"Driver": "local", "Options": NFS}, "older": {"Driver": "local", "Options": None}}
    mounts = [volume("on-nfs"), volume("older", options=NFS), bind("/opt/control"), bind("/gluster/a")]
    mounts += [bind("/mnt/share/a"), bind("/mnt/shared"), bind("/mnt/share/disk/a")]
    found = local_data(spec(*mounts), Storage(volumes, filesystems, ["/opt/control"]))
    assert [each.source for each in found] == ["older", "/mnt/shared", "/mnt/share/disk/a"]


@pytest.mark.parametrize("label", ["meshwork.swarm.disposable", "meshwork.swarm.shared"])
@pytest.mark.parametrize("value", ["shop_cache,/srv/files/a", "cache, /srv/files/", "/cache,/data"])
def test_a_label_exempts_only_the_mounts_that_it_names(label, value):
    mounts = [volume("shop_cache", Target="/cache"), bind("/srv/files/a"), volume("shop_db", Target="/db")]
    stack = {"com.docker.stack.namespace": "shop"}
    for each in (spec(*mounts, labels={**stack, label: value}), spec(*mounts, labels=stack, container_labels={label: value})):
        assert [found.source for found in local_data(each)] == ["shop_db"]
        assert unknown_declarations(each) == []


def test_an_entry_that_names_no_mount_is_found():
    assert unknown_declarations(spec(volume(), labels={"meshwork.swarm.disposable": "data,true"})) == [
        ("meshwork.swarm.disposable", "true")
    ]
