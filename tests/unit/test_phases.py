# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress and the priority of the phases of `make test`."""

import io
import os

from phases import Phase, Track, run


def test_a_pipe_gets_the_progress_of_each_running_phase(tmp_path):
    output = tmp_path / "output"

    def track(title, log):
        # it ends when the output has the progress of both
        script = f"printf %b '{log}'; until grep -q 42% {output} && grep -q Join {output}; do sleep 0.1; done"
        return Track([Phase(title, ["timeout", "120", "sh", "-c", script], tmp_path / title)], os.environ)

    tracks = track("molecule", "TASK [Join workers] ***\nok"), track("unit", "... [  7%]\n... [ 42%]\n..")
    with output.open("w") as out:
        list(run(out, *tracks, progress_every=0))
    assert "molecule: TASK [Join workers] ...\n" in output.read_text()
    assert "unit: 42% of the tests ...\n" in output.read_text()


def test_only_the_phase_gets_its_niceness(tmp_path):
    own = os.nice(0)
    script = "until [ $(nice) = 19 ]; do sleep 0.1; done"
    phase = Phase("unit", ["timeout", "120", "sh", "-c", script], tmp_path / "log", niceness=19)
    list(run(io.StringIO(), Track([phase], os.environ)))
    assert (phase.failed, os.nice(0)) == (False, own)
