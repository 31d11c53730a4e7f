# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The features and the parameters that the kernel of a host lacks, each with its fix."""

from __future__ import annotations

from ..._base.core.distribution import ubuntu_modules_package
from ..._base.core.plan import Problem
from .blocked_modules import block_fix, block_of
from .model import REQUIRED, Desired, Feature, FeatureError, Parameter
from .observed import Observed
from .outer_host import BRIDGE_FILTER, missing_modules
from .sysctl import dotted

NO_IPSEC_FOR_ARM32 = Problem(
    "32-bit system on a 64-bit ARM kernel",
    "32-bit programs cannot configure IPsec there (raspberrypi/linux#5402), so no task on an encrypted network starts",
    "install the 64-bit system on this host, or use no encrypted networks",
)


def kernel_problems(desired: Desired, parameters: tuple[Parameter, ...], found: Observed) -> tuple[Problem, ...]:
    """Return what the kernel will still lack after the run has installed Docker and loaded the modules."""
    errors = {}
    for feature in desired.features:
        error = found.features[feature.name]
        if error and (error.program or "modules") not in found.with_docker:
            errors[feature] = error
    absent = [row for row in parameters if not _will_exist(row, found)]
    problems: list[Problem] = []
    if found.is_arm32_on_64 and any(feature.name == "esp" for feature in errors):
        errors = {feature: error for feature, error in errors.items() if feature.name != "esp"}
        problems.append(NO_IPSEC_FOR_ARM32)
    if found.outer:
        no_filter = any(row.module == BRIDGE_FILTER and not _will_exist(row, found) for row in REQUIRED)
        problems += missing_modules([feature for feature, error in errors.items() if not error.program], no_filter)
        errors = {feature: error for feature, error in errors.items() if error.program}
        absent = [row for row in absent if not (no_filter and row.module == BRIDGE_FILTER)]
    problems += [_missing_feature(feature, found, error) for feature, error in errors.items()]
    problems += map(_missing_parameter, absent)
    # several tests can need the same missing program
    return tuple(dict.fromkeys(problems))


def _will_exist(row: Parameter, found: Observed) -> bool:
    comes_with_docker = bool(row.module) and "modules" in found.with_docker
    return row.key in found.parameters or row.module in found.not_yet_loaded or comes_with_docker


def _missing_feature(feature: Feature, found: Observed, error: FeatureError) -> Problem:
    if error.program:
        return Problem("kernel features", f"{error.message}, and Docker needs it", f"install {error.program}")
    release, block = found.release, block_of(feature, found.blocks)
    if block:
        return Problem(f"kernel {release}", f"{block}, so {feature.impact}", block_fix(block))
    fix = (
        f"install all modules of this kernel (Ubuntu: linux-modules-extra-{release}, and {ubuntu_modules_package(release)} for later "
        f"kernels; Red Hat and Fedora: kernel-modules-extra), or boot a kernel with {feature.option}"
    )
    return Problem(f"kernel {release}", f"no support for {feature.description} ({error.message}), so {feature.impact}", fix)


def _missing_parameter(row: Parameter) -> Problem:
    fix = f"load the kernel module {row.module}, or boot a kernel that has it" if row.module else "correct or remove it"
    return Problem(dotted(row.key), f"the kernel has no such parameter ({row.reason})", fix)
