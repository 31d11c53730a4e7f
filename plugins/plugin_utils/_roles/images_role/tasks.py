# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role images."""

from typing import Any

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.registries.image_references import requested_images
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import Variables
from ..._results.objects import IMAGES_FOUND, IMAGES_LOCAL_FOLDER, IMAGES_REFERENCES, IMAGES_SOURCE
from ..._stacks.request import load_stacks


def _policy(own: Variables, key: str, default: Any) -> Any:
    """Return a key of swarm_images, unless the variable of the role is set."""
    value = own.value(f"images_{key}") if own.source(f"images_{key}") else (own.swarm_images or {}).get(key)
    return default if value is None else value


@decision(before_plan=True)
def choose_image_source(run: Run) -> Json:
    """Return the host from which images are copied. The controller has its own user and Docker CLI."""
    acting = run.site[run.hosts.manager or run.host]
    host = _policy(acting, "copy_from", "localhost")
    return {"copies": bool(_policy(acting, "copy", ())), "host": host, "become": host != "localhost"}


@module_task(only_reads=True)
def resolve_images(run: Run) -> Json:
    """Return the images of all services and stacks."""
    own = run.own
    stacks = load_stacks({"stacks": own.images_stacks}, own.template).stacks
    services = list(own.images_services)
    for stack in stacks:
        services += stack.services
    copied = _policy(own, "copy", [])
    if isinstance(copied, str):
        copied = [copied]
    found = requested_images(services, copied, run.result(IMAGES_SOURCE).get("stdout_lines", ()))
    return {"images": found, "digests": _policy(own, "digests", False), "registries": own.images_registries}


@module_task()
def find_missing_images(run: Run) -> Json | None:
    """Return the images that this host must have."""
    references, acting = run.result(IMAGES_REFERENCES), run.site[run.hosts.manager or run.host]
    if "images" not in references:
        return None
    options = {"images": references["images"], "used": references["used"], "prune": _policy(acting, "prune", False)}
    return {**options, "registries": run.own.images_registries or acting.images_registries, **run.own.options("images", "wait_timeout")}


@decision()
def list_missing_images(run: Run) -> Json:
    """Return the images that any host lacks, and that must be copied."""
    missing = [*dict.fromkeys(image for name in run.active for image in run.site[name].result(IMAGES_FOUND).get("missing", ()))]
    excluded = [name for name in run.site.groups.hosts if name not in run.targeted]
    message = f"The new images would not be copied to {list_names(excluded)}, so that tasks fail there. Run again without --limit."
    return {"images": missing, "problems": [message] if missing and excluded else []}


@module_task()
def load_images(run: Run) -> Json | None:
    """Return the options of `images`, with the archive, and what the host already has of it."""
    found, folder = run.result(IMAGES_FOUND), run.result(IMAGES_LOCAL_FOLDER)
    archive = {"archive": f"{folder['path']}/images.tar"} if found["missing"] and not run.check_mode else {}
    if not found["steps"]:
        return None
    options = find_missing_images(run) or {}
    return {**options, **archive, "layers": found["layers"], "free": found["free"]}
