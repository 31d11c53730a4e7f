# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records what the plays do with a release: `make plays RECORD=1`."""

import argparse
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path

from .catalog import PLAYS
from .judge import recorded, recorded_commit, store
from .observe import record_of
from .runner import CHECKOUT, runner_of


def extract(commit: str, tree: Path) -> None:
    """Write the files of a commit to a new folder, with the link that makes them a collection."""
    link = tree / ".build" / "collections" / "ansible_collections" / "meshwork" / "swarm"
    link.parent.mkdir(parents=True)
    link.symlink_to("../../../..")
    names = ("galaxy.yml", "meta", "playbooks", "plugins", "roles")
    subprocess.run(["tar", "--extract", "--directory", tree], input=git("archive", commit, *names), check=True)


def git(*words: str) -> bytes:
    return subprocess.run(["git", "-c", "safe.directory=*", *words], cwd=CHECKOUT, stdout=subprocess.PIPE, check=True).stdout


def record(commit: str, plays: Iterable[str]) -> None:
    """Run the `plays` with a commit, and store them with the records of the other plays."""
    records = dict(recorded())
    with tempfile.TemporaryDirectory(prefix="plays") as name:
        tree = Path(name, "tree")
        extract(commit, tree)
        with runner_of(tree, Path(name)) as runner:
            for play in plays:
                records[play] = record_of(runner.play(play))
                print(f"{play}: {', '.join(records[play]['run'])}", flush=True)
    store(git("rev-parse", "--short=8", commit).decode().strip(), {play: records[play] for play in PLAYS if play in records})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--commit", help="the release; the default is HEAD, or with plays the recorded release")
    parser.add_argument("plays", nargs="*", help="record only these plays, and keep the others")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.plays if name not in PLAYS]:
        parser.error(f"plays.yml has no play {', '.join(unknown)}")
    record(arguments.commit or (recorded_commit() if arguments.plays else "HEAD"), arguments.plays or PLAYS)


if __name__ == "__main__":
    main()
