#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `volumes`. Its code is in module_utils/_services/volumes, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: volumes
short_description: Manage the volumes of a host and the folders of its bind mounts
version_added: 1.2.0
description:
  - Creates volumes and folders on a host, and sets the owner and the mode of folders.
  - Docker cannot change a volume. If an existing one has other options, the module fails and changes nothing.
  - The module removes data only for a volume with O(volumes[].state=absent). Options that are not set are not managed.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  volumes:
    description:
      - The volumes and folders.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description:
          - The name of a volume. Each entry has either this option or O(volumes[].path).
        type: str
      path:
        description:
          - The absolute path of a folder. The module also creates its parents.
        type: str
      state:
        description:
          - V(absent) removes a volume with its data. The module never removes a folder.
        type: str
        choices: [present, absent]
        default: present
      driver:
        description:
          - The driver of the volume. The default of Docker is V(local).
        type: str
      driver_opts:
        description:
          - The options of the driver. The driver V(local) takes C(type), C(o) and C(device), as C(mount) does.
        type: dict
      labels:
        description:
          - The labels of the volume.
        type: dict
      owner:
        description:
          - The owner of the folder, as a name on the host or as a number. Its content keeps its owner.
        type: str
      group:
        description:
          - The group of the folder, as a name on the host or as a number.
        type: str
      mode:
        description:
          - The mode of the folder in quotes, such as V('0750'). A new folder without this option gets V('0755').
        type: raw
"""

EXAMPLES = r"""
- name: Create a volume on an NFS server, and a folder for a bind mount
  meshwork.swarm.volumes:
    volumes:
      - name: uploads
        driver_opts:
          type: nfs
          o: addr=192.0.2.50,nfsvers=4
          device: ":/exports/uploads"
      - path: /srv/www
        owner: www-data
        mode: "0750"
"""

RETURN = r"""
volumes:
  description: The volumes and folders in the list with their options. In check mode, as they would be.
  returned: always
  type: list
  elements: dict
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._services.volumes.apply import VolumesWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), VolumesWork)


if __name__ == "__main__":
    main()
