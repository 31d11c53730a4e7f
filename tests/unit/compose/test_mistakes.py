# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The messages about mistakes in Compose files: the file, the option, what is wrong and how to fix it."""

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose import load
from fakes.compose_files import load_files

MISTAKES = [
    (
        "services: {web: {image: a, ports: ['80:x']}}",
        "services.web.ports[0]: '80:x' is not valid. Use a port such as 8080:80, 127.0.0.1:8080:80/udp or 8000-8009:8000-8009.",
    ),
    (
        "services: {web: {image: a, enviroment: {A: 1}}}",
        "services.web.enviroment: unknown option. Did you mean environment?",
    ),
    (
        "services: {web: {image: a, colour: red}}",
        "services.web.colour: unknown option. Remove it, or rename it to x-colour to ignore it.",
    ),
    (
        "services: {web: {image: a, deploy: {replicas: '$NONE'}}}",
        "services.web.deploy.replicas: the value is empty. Set the variables in it, or use a whole number.",
    ),
    (
        "services: {web: {image: 'a:${TAG:?Set the tag.}'}}",
        "services.web.image: the variable TAG is empty or not set. Set the tag.",
    ),
    (
        "services: {web: {image: a, stop_grace_period: 30}}",
        "services.web.stop_grace_period: 30 is not valid. Use a duration with its unit, such as 10s, 1m30s or 500ms.",
    ),
    (
        "services: {web: {image: a, image: b}}",
        "services.web.image: the option is set again in line 1. Remove one of them.",
    ),
    (
        "services: {web: {image: a, command: 'say \"hi'}}",
        "services.web.command: the command is not valid: No closing quotation. Check its quotes.",
    ),
    (
        "services: {web: {hostname: a}}",
        "services.web: the service has no image. Add the option image.",
    ),
    (
        "services: {web: {image: a, networks: [back]}}",
        "services.web.networks.back: network back is not defined. Add it under `networks`.",
    ),
    (
        "services: {web: {image: a, volumes: [/x, 'data/x:/x']}}",
        "services.web.volumes: data/x is not a volume. Begin the path of a folder with `./`.",
    ),
    (
        "services: {web: {image: a, env_file: a.env}}",
        "services.web.env_file: the file /shop/a.env cannot be read: No such file or directory. Check its path.",
    ),
    (
        "services: {a: {image: a, depends_on: {b: &up {condition: service_healthy}}}, b: {image: b, depends_on: {a: *up}}}",
        "services: these services wait for each other: a > b > a. Remove one of the dependencies.",
    ),
    (
        "services: {a: {image: a, extends: b}, b: {extends: a}}",
        "services.b.extends: service a extends itself. Remove one of the `extends`.",
    ),
    (
        "services: {a: {extends: c}, b: {image: b}}",
        "services.a.extends: service c does not exist in /shop/compose.yml. Use one of a, b.",
    ),
    (
        "include: [compose.yml]",
        "include[0]: /shop/compose.yml includes itself. Remove one of the entries: /shop/compose.yml > /shop/compose.yml.",
    ),
    (
        "include: ['https://example.com/a.yml']",
        "include[0]: https://example.com/a.yml is not on this controller. Download the file, and use its path.",
    ),
    (
        "services: {web: {image: a}}\nvolumes: {d: {external: true, driver: nfs}}",
        "volumes.d: an external volume cannot have driver. Remove these options, or remove `external`.",
    ),
    (
        "services: {web: {image: a, secrets: [s]}}\nsecrets: {s: {file: a, environment: B}}",
        "secrets.s: environment and file exclude each other. Remove one of them.",
    ),
    (
        "x-a: &a [*a]",
        "line 1: the alias refers to the value that contains it. Remove the alias.",
    ),
    (
        "services: {web: {image: a, isolation: vm}}",
        "services.web.isolation: 'vm' is not valid. Use one of default, process, hyperv.",
    ),
    (
        "services: {web: {image: a, volumes: [{type: cluster, source: data, target: /data}]}}",
        "services.web.volumes: volume data is not defined. Add it under `volumes`.",
    ),
    (
        "services: {web: {image: a, profiles: [test, debug]}}",
        "all services have inactive profiles. Set `profiles` to one or more of debug, test.",
    ),
    (
        "services: {web: {image: a, restart: on_failure}}",
        "services.web.restart: 'on_failure' is not valid. Use one of no, always, on-failure, on-failure:3, unless-stopped.",
    ),
    (
        "services: {web: {image: a, deploy: {resources: {reservations: {generic_resources: [gpu=1]}}}}}",
        "services.web.deploy.resources.reservations.generic_resources[0]: 'gpu=1' is not valid. Use a mapping of options.",
    ),
    (
        "services: {web: {image: a, cap_add: [net-admin]}}",
        "services.web.cap_add[0]: 'net-admin' is not valid. Use a capability such as NET_ADMIN.",
    ),
    (
        "services: {web: {image: a, volumes: ['/srv:data']}}",
        "services.web.volumes[0]: '/srv:data' is not valid. Use an absolute path in the container, such as /path/on/host:/data.",
    ),
    (
        "networks: {back: {driver_opts: {com.docker.network.driver.mtu: jumbo}}}",
        "networks.back.driver_opts.com.docker.network.driver.mtu: 'jumbo' is not valid. Use a whole number such as 1450.",
    ),
    (
        "services:\n\tweb: {image: a}",
        "line 2 is indented with a tab. YAML allows only spaces.",
    ),
    (
        "services:\n  web:\n    image:\xa0a\n    user: b",
        "line 3 has a no-break space, as in text from a web page. Replace it with a space.",
    ),
    (
        "!reset {}",
        "!reset is not valid for a whole file. Put it before the value of an option.",
    ),
    (
        "{}",
        "the file has no services. Add them under `services`.",
    ),
]


@pytest.mark.parametrize(("file", "message"), MISTAKES)
def test_mistake(file: str, message: str) -> None:
    with pytest.raises(SwarmError) as error:
        load_files({"compose.yml": file})
    assert str(error.value) == f"/shop/compose.yml: {message}"


def test_all_mistakes_are_reported_at_once() -> None:
    with pytest.raises(SwarmError) as error:
        load_files({"compose.yml": "services: {a: {image: a, tty: maybe, cpus: x}, b: {image: {}}}"})
    assert str(error.value).splitlines() == [
        "/shop/compose.yml: services.a.tty: 'maybe' is not valid. Use true or false.",
        "/shop/compose.yml: services.a.cpus: 'x' is not valid. Use a number of processors such as 0.5.",
        "/shop/compose.yml: services.b.image: a mapping is not valid. Use a string.",
    ]


def test_yaml_mistakes_have_the_line_and_no_content() -> None:
    with pytest.raises(SwarmError, match=r"^/shop/compose\.yml: line 2: .+ Correct the YAML syntax there\.$") as error:
        load_files({"compose.yml": "services:\n  web: password: s3cret\n"})
    assert "s3cret" not in str(error.value)


@pytest.mark.parametrize("loader", [load._Loader, yaml.SafeLoader])
@pytest.mark.parametrize(("value", "expected"), [("['a' s3cret]", "',' or ']'"), ("{a: 'b' s3cret}", "',' or '}'")])
def test_yaml_mistakes_name_what_is_missing(monkeypatch, loader, value, expected):
    monkeypatch.setattr(load, "_Loader", loader)
    with pytest.raises(SwarmError) as error:
        load_files({"compose.yml": f"services: {value}"})
    assert str(error.value).endswith(f"expected {expected}. Correct the YAML syntax there.")


def test_password_that_looks_like_an_alias_is_not_in_the_message(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(load, "_Loader", yaml.SafeLoader)
    with pytest.raises(SwarmError, match="line 1: found undefined alias") as error:
        load_files({"compose.yml": "x-password: *s3cret"})
    assert "s3cret" not in str(error.value)
