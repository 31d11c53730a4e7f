# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compose files and env files give the same stack, with any line ends. Another encoding gets a message."""

import codecs
import os
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from fakes.stack_folder import load_folder, specs

FILES = {
    "compose.yml": """\
# Grüße
services:
  web:
    image: shop:${TAG}
    env_file: [raw.env, {path: quoted.env}]
    environment:
      CITY: Köln
      SCRIPT: |
        one
        two
      TOWN: $TOWN
""",
    ".env": "TAG=1.10\n\n# Grüße\nTOWN='Zürich'\n",
    "raw.env": "FIRST=#1\n# Grüße\nLAST=café\n",
    "quoted.env": 'export KEY="one\ntwo"\nMOTTO=naïve # comment\n',
}
ENV = ["CITY=Köln", "FIRST=#1", "KEY=one\ntwo", "LAST=café", "MOTTO=naïve", "SCRIPT=one\ntwo\n", "TOWN=Zürich"]
SAVED: dict[str, Callable[[str], bytes]] = {
    "UTF-8": str.encode,
    "UTF-8 with BOM": lambda text: text.encode("utf-8-sig"),
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "mixed line ends": lambda text: text.replace("\n", "\r\n", 2).encode(),
    "no line end at the end": lambda text: text.rstrip().encode(),
    "CR at the end": lambda text: text.rstrip().encode() + b"\r",
    "blank lines around": lambda text: f"\n \n{text}\n  \n".encode(),
}


@pytest.mark.parametrize("save", SAVED.values(), ids=SAVED)
def test_saved_files_give_the_same_service(tmp_path: Path, save: Callable[[str], bytes]) -> None:
    request = load_folder(tmp_path, {name: save(text) for name, text in FILES.items()})
    container = specs(request)["s_web"]["TaskTemplate"]["ContainerSpec"]
    assert (container["Image"], container["Env"]) == ("shop:1.10", ENV)


@pytest.mark.parametrize("mark", [codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE])
def test_yaml_can_be_in_utf_16(tmp_path: Path, mark: bytes) -> None:
    saved = mark + FILES["compose.yml"].replace("\n", "\r\n").encode("utf-16-le" if mark == codecs.BOM_UTF16_LE else "utf-16-be")
    assert specs(load_folder(tmp_path, {**FILES, "compose.yml": saved}))["s_web"]["TaskTemplate"]["ContainerSpec"]["Env"] == ENV


@pytest.mark.parametrize("encoding", ["cp1252", "utf-32", "utf-16-le"])
@pytest.mark.parametrize("name", FILES)
def test_an_encoding_is_not_guessed(tmp_path: Path, name: str, encoding: str) -> None:
    (problem,) = map(str, load_folder(tmp_path, {**FILES, name: FILES[name].encode(encoding)}).problems)
    assert re.search(rf"{tmp_path / name} cannot be read: line \d is not text in UTF-8 \(.+\). Save the file as UTF-8.$", problem)


@pytest.mark.parametrize("content", [b"A=1\x1a", b"A=1\n\xef\xbb\xbfB=2", "A=1".encode("utf-16-le"), "A=1".encode("utf-16")])
def test_no_mark_becomes_a_part_of_a_variable(tmp_path: Path, content: bytes) -> None:
    (problem,) = map(str, load_folder(tmp_path, {**FILES, "raw.env": content}).problems)
    assert "raw.env" in problem and problem.endswith("Save the file as UTF-8.")


def test_content_of_a_secret_stays_as_it_is(tmp_path: Path) -> None:
    files = {"compose.yml": "services: {a: {image: a}}\nsecrets: {k: {file: k}}", "k": b"\xef\xbb\xbfa\r\n"}
    assert load_folder(tmp_path, files).stacks[0].secrets[0]["content_base64"] == "77u/YQ0K"


def test_pipe_is_refused_without_a_wait(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / ".env")
    (problem,) = map(str, load_folder(tmp_path, {"compose.yml": "services: {a: {image: a}}"}).problems)
    assert ".env cannot be read: Not a regular file." in problem
