# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The logins for the modules that ask registries about services which they do not define."""

from ansible.errors import AnsibleError

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.tasks import module_task


@module_task()
def registry_logins(run: Run) -> Json:
    """Return the field `registries` of the context. `status` and `reboot` must also work without the password of the vault."""
    try:
        registries = run.own.value("services_registries")
    except AnsibleError, SwarmError:
        return {}
    return {"_registries": registries} if registries else {}
