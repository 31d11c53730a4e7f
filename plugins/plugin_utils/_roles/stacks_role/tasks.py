# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The task of the role stacks that deploys."""

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import module_task
from ..checks_role.failed_checks import with_unchecked
from ..earlier_roles import recorded, with_planned
from ..firewall_role.limit_verdict import failed_node_problems
from ..networks_role.access import stack_problems
from ..networks_role.fixed_addresses import address_problems
from ..networks_role.requested import encryption_problems, missing_networks, stack_networks
from ..services_role.contradictions import stacks_against_entries
from ..services_role.tasks import without_waits
from ..volume_backups_role.tasks import with_restored_pins
from .renamed import renamed_services, renamed_stacks


def _problems(run: Run) -> list[str]:
    problems = [*encryption_problems(run, stack_networks(run.own)), *stack_problems(run), *missing_networks(run, run.own.stack_services)]
    # the plan of the services also covers those of stacks
    if not run.pending("services"):
        problems += address_problems(run)
    problems += [*renamed_stacks(run), *renamed_services(run, run.own.stack_services)]
    return [*problems, *stacks_against_entries(run), *failed_node_problems(run)]


def _after_deploy(run: Run, result: Json) -> Json:
    return recorded(run, "stacks", with_unchecked(run, result))


@module_task(problems=_problems, after=_after_deploy, on_manager=True, variables=("stacks_list",))
def deploy_stacks(run: Run) -> Json | None:
    """Return the stacks of the inventory."""
    options = without_waits(run, "stacks", with_restored_pins(run))
    return with_planned(run, "stacks", options)
