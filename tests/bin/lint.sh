#!/usr/bin/env bash
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs all linters, also if one of them fails. With --quick, it runs only ruff and mypy.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 1

failed=()
run() {
    local name=$1 start=$EPOCHREALTIME
    shift
    if "$@"; then
        printf '%-24s ok in %.1f s\n' "$name" "$(elapsed "$start")"
    else
        printf '%-24s FAILED: %s\n' "$name" "$*"
        failed+=("$name")
    fi
}
elapsed() { awk -v a="$1" -v b="$EPOCHREALTIME" 'BEGIN {print b - a}'; }

types() (
    # With the name of the collection, so that mypy does not see a file as two modules.
    cd .build/collections && mypy --config-file ../../pyproject.toml "$@"
)
plugins=ansible_collections.meshwork.swarm.plugins

uncalled() {
    # Only functions: Ansible finds classes by their names, and the fields of records are read as JSON. Libraries call the ignored ones.
    local found
    found=$(vulture plugins --ignore-decorators @module_task,@decision,@last_lines --ignore-names create_module,exec_module,get_filename,handle_marker,ignore_aliases,path_stats,redirect_request) || [ $? = 3 ] || return
    ! grep -E 'unused (function|method|property)' <<<"$found"
}

scripts() {
    # also those without an extension, such as the programs of the lab's nodes
    git -c 'safe.directory=*' grep -lzIE --untracked '^#!.*/(env )?(ba)?sh\b' -- ':!*.py' ':!*.md' ':!*.yml' ':!*.j2' | xargs -0 shellcheck
}

run ruff ruff check --quiet --output-format concise .
run "ruff format" ruff format --check --output-format concise .
run mypy types -p $plugins
if [ "${1:-}" != --quick ]; then
    # 3.10 is the oldest version that mypy knows. ruff and the test `import` of ansible-test check for 3.9.
    run "mypy for the hosts" types --python-version 3.10 -p $plugins.modules -p $plugins.module_utils
    run vulture uncalled
    run shellcheck scripts
    run yamllint yamllint --strict .
    run ansible-lint ansible-lint --offline --nocolor -q
    run antsibull-changelog antsibull-changelog lint
    run antsibull-docs antsibull-docs lint-collection-docs --plugin-docs --skip-rstcheck --validate-collection-refs=self --disallow-unknown-collection-refs .
fi

if [ ${#failed[@]} -gt 0 ]; then
    echo "Failed: ${failed[*]}. \`make format\` fixes what ruff can fix." >&2
    exit 1
fi
