# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The common documentation of the modules secrets and configs."""


class ModuleDocFragment:
    """The options of the module. The options of an entry are in each module, because Ansible does not merge fragments into suboptions."""

    DOCUMENTATION = r"""
options:
  exclusive:
    description:
      - Remove objects that this collection created and that are not in the list. If a service uses one of them, the module fails and
        changes nothing.
      - If no entry of the list has the state V(present), the module fails and removes nothing, because the variable could be empty or
        misspelled. To remove everything, list each entry with C(state=absent).
    type: bool
    default: false
  services_updated_earlier:
    description:
      - Services that an earlier task of the same play updates or removes. In check mode, these changes do not exist yet, so the module
        ignores that these services use an object. Without check mode, this option has no effect.
    type: list
    elements: str
    default: []
  services_updated_later:
    description:
      - Services that a later task of the same play updates with M(meshwork.swarm.services). This module does not update them, so that a new
        content and all other changes, such as a new image, are one rolling update.
      - The old object stays as long as one of these services uses it or can roll back to it. The return value C(old_objects) lists it.
        With C(keep_previous=false), run the module again without this option to remove it.
    type: list
    elements: str
    default: []
notes:
  - Docker can only change the labels of a secret or config. So for each new content, the module creates a new object. The first object is
    called NAME, the next ones NAME-2, NAME-3 and so on. Services always use NAME, which means the newest object. The file in the container
    keeps its name.
  - The module updates all services that use an older object, including those that it did not create. Each service has its own rolling
    update, and all updates run at the same time. The module skips the services in O(services_updated_later).
  - An older object stays while the previous spec of a service uses it, so that C(docker service rollback) works. The next update of
    these services by this module or by M(meshwork.swarm.services) removes it.
  - If an older object is removed before that update, C(docker service rollback) changes nothing for these services.
  - After an interrupted run, the next run continues the work.
  - The contents are never in a result, a diff or a log.
"""
