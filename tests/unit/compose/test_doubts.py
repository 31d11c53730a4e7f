# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Unset variables, and what Docker would ignore or read as something else, refuse a stack. Their harmless neighbors do not."""

import pytest
from fakes.stack_folder import load_folder


def stack(options, rest="", **files):
    return {"compose.yml": f"services:\n  a:\n    image: a:1\n    {options}\n{rest}", **files}


def problems(folder, files, **entry):
    return [str(problem) for problem in load_folder(folder, files, **entry).problems]


def test_all_unset_variables_are_one_refusal_whose_line_works(tmp_path):
    files = stack("environment: {P: '${SHOP_PASSWORD}', U: $SHOP_USER}", "  b: {image: 'b:1$SHOP_USER${SHOP_SUFFIX}'}")
    request = load_folder(tmp_path, files)
    (problem,) = map(str, request.problems)
    assert "the variables SHOP_PASSWORD, SHOP_USER, SHOP_SUFFIX are not set." in problem
    assert '`env: {SHOP_PASSWORD: "", SHOP_USER: "", SHOP_SUFFIX: ""}`' in problem
    # other work, such as the choice of the networks, needs the services
    assert len(request.stacks[0].services) == 2
    assert problems(tmp_path, files, env={"SHOP_PASSWORD": "", "SHOP_USER": "", "SHOP_SUFFIX": ""}) == []


@pytest.mark.parametrize(
    "files",
    [
        stack("volumes: ['${NONE}/db:/data']"),
        stack("volumes: ['db:/data/${NONE}']", "volumes: {db: }"),
        stack("volumes: ['${NONE}db:/data']\n    user: '1${NONE}'", "volumes: {db: }"),
        stack("ports: ['${NONE}:80']"),
        stack("user: ${OTHER:-$NONE}"),
        {"compose.yml": "x-a: &a {user: '1$NONE'}\nservices: {a: {<<: *a, image: a}}"},
        stack("extends: {file: base.yml, service: base}", **{"base.yml": "services: {base: {user: '1$NONE'}}"}),
        stack("user: '1$NONE'", **{"override.yml": "services: {a: {user: '2$NONE'}}"}),
        stack("", "secrets: {k: {content: 'a$NONE'}}"),
    ],
)
def test_an_unset_variable_that_reaches_the_swarm_is_refused(tmp_path, files):
    (problem,) = problems(tmp_path, files)
    assert "the variable NONE is not set." in problem


@pytest.mark.parametrize(
    "files",
    [
        stack("volumes: ['${NONE}db:/data:ro']", "volumes: {db: }"),
        stack("volumes: [{type: volume, source: 'db${NONE}', target: /data}]", "volumes: {db: }"),
        stack("secrets: ['${NONE}k']", "secrets: {k: {content: a}}"),
        stack("command: run ${NONE:-} ${NONE-} ${NONE:+a} $$NONE"),
        stack("environment: [NONE]"),
        stack("container_name: a$NONE\n    build: {args: {A: $NONE}}\n    x-note: $NONE", "x-unused: {a: $NONE}"),
        stack("", "  b: {image: 'b$NONE', profiles: [debug], volumes: ['/a:/a:readonly']}"),
        stack("", "networks: {unused: {name: 'a$NONE'}}"),
        stack("user: '1$NONE'", **{"override.yml": "services: {a: {user: '2'}}"}),
        stack("command: [a, $NONE]", **{"override.yml": "services: {a: {command: !reset null}}"}),
        stack("", **{".env": "UNUSED=pa$NONE"}),
        stack("extra_hosts: ['${NONE:-}']\n    tmpfs: ['/tmp:noatime']"),
        stack("networks: [front]", "networks: {front: {external: true, driver: overlay, attachable: true}}"),
    ],
)
def test_what_changes_nothing_in_the_swarm_passes(tmp_path, files):
    assert problems(tmp_path, files) == []


def test_a_prefix_is_judged_by_the_volumes_of_the_file(tmp_path):
    (problem,) = problems(tmp_path, stack("volumes: ['${NONE}db:/data']"))
    assert "volume db is not defined" in problem


@pytest.mark.parametrize(
    "files",
    [
        *(stack(f"environment: {use}") for use in ("{A: '${PW}'}", "{A: '${PW:-a}'}", "{A: '${PW:?}'}", "{A: $URL}", "[PW]")),
        stack("env_file: [{path: .env}]"),
        stack("", "secrets: {k: {environment: PW}}"),
        stack("user: $PW", **{"override.yml": "services: {a: {user: $PW}}"}),
    ],
)
def test_a_password_that_loses_its_end_in_an_env_file_is_refused_without_its_text(tmp_path, files):
    (problem,) = problems(tmp_path, {**files, ".env": "A=1\nPW=abc$hunter2\nURL=db://a:${PW}@db\n"})
    assert problem.startswith(f"{tmp_path}/.env: line 2: the value of PW has a $")
    assert "hunter" not in problem and "abc$" not in problem
    assert problems(tmp_path, {**files, ".env": "PW='abc$hunter2'\nURL=db://a:${PW}@db\n"}) == []


def test_env_of_the_stack_replaces_an_incomplete_value(tmp_path):
    assert problems(tmp_path, stack("user: $PW", **{".env": "PW=pa$word"}), env={"PW": "a"}) == []


@pytest.mark.parametrize(
    ("files", "text", "name"),
    [
        (stack("volumes: ['/etc:/cfg:readonly']"), "the mount option readonly is unknown. Write ro", "services.a.volumes"),
        (stack("volumes: ['/etc:/cfg:ro,rw']"), "ro and rw exclude each other", "services.a.volumes"),
        (stack("volumes: ['/a:/cfg', '/b:/cfg']"), "the target is in several entries", "services.a.volumes"),
        (stack("volumes: [{type: bind, source: /a, target: /a, bind: {recursive: readonly}}]"), "`recursive`", "services.a.volumes"),
        (stack("extra_hosts: [db]"), "has no address", "services.a.extra_hosts"),
        (stack("environment: ['A = 1']"), "Write NAME=value without spaces", "services.a.environment"),
        (stack("environment: ['A: 1']"), "Write NAME=value without spaces", "services.a.environment"),
        (stack("user: $U", **{".env": "U= # optional"}), "reads the comment as the value", ".env"),
        (stack("networks: [b]", "networks: {b: {external: true, driver_opts: {encrypted: ''}}}"), "of an external network", "networks.b"),
    ],
)
def test_what_docker_would_misread_is_refused_until_the_stack_accepts_it(tmp_path, files, text, name):
    (problem,) = problems(tmp_path, files, ignore=["services.b.volumes"])
    assert text in problem and problem.endswith(f"add {name} to `ignore` of the stack.")
    assert problems(tmp_path, files, ignore=[name]) == []
