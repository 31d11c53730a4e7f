#!/usr/bin/env bash
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Creates or updates .build/core-VERSION, with another ansible-core: core-venv.sh PYTHON VERSION [PACKAGE...]
# VERSION is "newest", or one such as 2.20.
set -euo pipefail
cd "$(dirname "$0")/../.."
python=$1 version=$2 folder=.build/core-$2
shift 2
core=ansible-core
if [ "$version" != newest ]; then
    core+="~=$version.0"
fi

if ! "$python" -c 'import sys; sys.exit(sys.version_info < (3, 12))'; then
    echo "ansible-core ($version) needs Python 3.12 or newer. Set NEWEST_PYTHON to one." >&2
    exit 3
fi
if [ ! -x "$folder/bin/python" ]; then
    "$python" -m venv --without-pip "$folder"
fi
# on purpose without pinned versions
packages=(--upgrade "$core" cryptography docker hypothesis jsonschema pyroute2 pytest "$@")
.venv/bin/uv pip install --quiet --python "$folder/bin/python" "${packages[@]}" ||
    .venv/bin/python -m pip --python "$folder/bin/python" install -qq --disable-pip-version-check "${packages[@]}" || exit 1
"$folder/bin/python" -c 'from ansible.release import __version__; print("ansible-core", __version__)'
