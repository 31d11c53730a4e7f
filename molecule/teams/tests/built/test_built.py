# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The applications of both teams, as their roles deploy them by default."""

from probes import fetch, task
from publishing import Hosts, Publishing
from stories.machines import Machines


class TestBuilt(Publishing):
    in_mesh = "shop"
    on_hosts = "exporter"


def test_only_the_shop_reaches_its_backend(hosts: Hosts, lab: Machines) -> None:
    host = hosts["node1"]
    shop, exporter = task(host, "shop"), task(host, "exporter")
    (backend,) = lab.lookup("node1", shop, "tasks.checkout")
    assert fetch(host, shop, backend)
    assert lab.lookup("node1", exporter, "checkout") == set()
    assert host.run(f"docker exec {exporter} timeout 5 wget -q -O - http://{backend}:8080/").failed


def test_the_example_project_has_run_all_three_roles(hosts: Hosts, lab: Machines) -> None:
    for name, host in hosts.items():
        assert host.file("/etc/motd").contains("Ansible manages this host")
        assert lab.curl(f"http://{lab.addresses[name]}:8082/")
    host = hosts["node1"]
    blog = task(host, "blog")
    assert host.check_output(f"docker exec {blog} cat /run/secrets/blog_password") == "example-password"
    assert lab.lookup("node1", blog, "cache")
