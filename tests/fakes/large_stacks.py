# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of stacks that are large in one way each. `number` is how often they repeat something."""

from collections.abc import Callable

Files = dict[str, str]
WEB = "services:\n  web:\n    image: a\n"


def lines(number: int, line: str) -> str:
    """The line for 1 to `number`. In it, # is the number, and @ the number before it."""
    return "".join(line.replace("#", str(each)).replace("@", str(each - 1)) + "\n" for each in range(1, number + 1))


def included(number: int, entries: str, more: str = "") -> Files:
    files = {f"{each}.yml": lines(1, entries.replace("@", str(each - 1))) + more.replace("#", str(each)) for each in range(1, number + 1)}
    return {**files, "0.yml": WEB, "compose.yml": f"include: [{number}.yml]"}


def diamonds(number: int) -> Files:
    sides = {
        f"{side}{each}.yml": f"include: [{each}.yml]\nservices: {{{side}{each}: {{image: a}}}}" for side in "lr" for each in range(number)
    }
    return {**sides, **included(number, "include: [l@.yml, r@.yml]")}


SHAPES: dict[str, Callable[[int], Files]] = {
    "services": lambda n: {"compose.yml": WEB + lines(n, "  s#: {image: a, ports: ['80'], environment: {A: $HOME}}")},
    "dependencies": lambda n: {
        "compose.yml": WEB + "  s0: {image: a}\n" + lines(n, "  s#: {image: a, depends_on: {s@: {condition: service_healthy}}}")
    },
    "extends": lambda n: {"compose.yml": WEB + lines(n, "  s#: {extends: web, user: !reset ''}")},
    "extends of a file": lambda n: {
        "b.yml": WEB + lines(n, "  s#: {image: a}"),
        "compose.yml": WEB + lines(n, "  s#: {extends: {file: b.yml, service: s#}}"),
    },
    "overrides": lambda n: {"compose.yml": WEB + lines(n, "  s#: {image: a}"), "override.yml": WEB + lines(n, "  s#: {user: !override b}")},
    "merge keys": lambda n: {"compose.yml": WEB + "    environment:\n      <<:\n" + lines(n, "        - {A#: a}")},
    "dotenv": lambda n: {"compose.yml": WEB, ".env": "A0=a\n" + lines(n, "A#=$A@")},
    "spaces in dotenv": lambda n: {"compose.yml": WEB, ".env": "export" + " " * n + "!"},
    "env_file": lambda n: {"compose.yml": WEB + "    env_file: e", "e": lines(n, "A#=a")},
    "unset variables": lambda n: {"compose.yml": WEB + "    labels:\n" + lines(n, "      a#: $UNSET#")},
    "braces": lambda n: {"compose.yml": WEB + "    user: '" + "${A:-{}" * n + "'"},
    "command": lambda n: {"compose.yml": WEB + "    command: a" + '"b"' * n},
    "nesting": lambda n: {"compose.yml": WEB + "x-a: " + "[" * n + "]" * n},
    "nested aliases": lambda n: {"compose.yml": WEB + "x-0: &a0 [a]\n" + lines(n, "x-#: &a# [*a@]")},
    "doubling aliases": lambda n: {"compose.yml": WEB + "x-0: &a0 [a]\n" + lines(n, "x-#: &a# [*a@, *a@]")},
    "aliases of a text": lambda n: {"compose.yml": WEB + f"x-0: &a {'a' * 2**20}\n" + lines(n, "x-#: *a")},
    "doubling variables": lambda n: {"compose.yml": WEB, ".env": "A0=a\n" + lines(n, "A#=$A@$A@")},
    "copied variables": lambda n: {"compose.yml": WEB, ".env": f"A={'a' * 2**20}\n" + lines(n, "A#=$A")},
    "nested variables": lambda n: {"compose.yml": WEB + "    user: " + "${A:-" * n + "}" * n},
    "port ranges": lambda n: {"compose.yml": WEB + lines(n, "  s#: {image: a, ports: [1-65535]}")},
    "shared env_file": lambda n: {"compose.yml": WEB + lines(n, "  s#: {image: a, env_file: e}"), "e": lines(10_000, "A#=a")},
    "shared config": lambda n: {"compose.yml": WEB + "configs:\n" + lines(n, "  c#: {file: c}"), "c": "a" * 10**6},
    "extends chain": lambda n: {"compose.yml": WEB + "  s0: {image: a}\n" + lines(n, "  s#: {extends: s@}")},
    "reversed extends chain": lambda n: {"compose.yml": WEB + lines(n, "  s@: {extends: s#}") + f"  s{n}: {{image: a}}"},
    "include chain": lambda n: included(n, "include: [@.yml]"),
    "diamonds": diamonds,
    "documents": lambda n: {"compose.yml": WEB + lines(n, "---\nservices: {s#: {image: a}}")},
    "mistakes": lambda n: {"compose.yml": WEB + lines(n, "    option#: a")},
    "long name": lambda n: {"compose.yml": WEB + f"? x-{'a' * n}\n: a"},
    "long file": lambda n: {"compose.yml": WEB + "#" * n},
    "long secret": lambda n: {"compose.yml": WEB + "secrets: {k: {file: k}}", "k": "a" * n},
}
