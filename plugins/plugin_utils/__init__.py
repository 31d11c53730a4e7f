# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The code that runs on the controller. Python runs this file before any other of it."""

import platform

from ansible import release

from ._runtime.versions import require_supported

# before the first file with the syntax of a newer Python
require_supported(platform.python_version(), release.__version__)

from ._runtime.startup import flush_each_line, keep_bytecode, share_index_of_modules, wants_caches

if wants_caches():
    share_index_of_modules()
    keep_bytecode()
    # from here on, an import has its bytecode
    from ._runtime.ansible_internals import keep_packed_modules

    keep_packed_modules()
flush_each_line()
