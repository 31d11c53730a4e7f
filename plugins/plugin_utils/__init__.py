# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The code that runs on the controller. Python runs this file before any other of it."""

from __future__ import annotations

from ansible.release import __version__ as ansible_version

from ._runtime.startup import flush_each_line, keep_bytecode, require_supported_ansible, share_index_of_modules, wants_caches

require_supported_ansible(ansible_version)
if wants_caches():
    share_index_of_modules(ansible_version)
    keep_bytecode()
    # from here on, an import has its bytecode
    from ._runtime.ansible_internals import keep_packed_modules

    keep_packed_modules()
flush_each_line()
