#!/usr/bin/env bash
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs pytest with another ansible-core: other-core.sh PYTHON VERSION ARGUMENT...
# VERSION is "newest", or one such as 2.20.
set -euo pipefail
cd "$(dirname "$0")/../.."
python=$1 version=$2 folder=.build/core-$2
shift 2
without_python=3

tests/bin/core-venv.sh "$python" "$version" || {
    [ $? = $without_python ] || exit 1
    echo "Skipped."
    exit 0
}
PATH=$PWD/$folder/bin:$PATH exec "$folder/bin/python" -m pytest -m "not hypothesis" "$@"
