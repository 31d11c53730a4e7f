# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The modules of a simulated host that do the jobs of other modules, such as `_deploy`. `run` logs and answers each job."""


def serve(options, run):
    """Return the result for these options."""
    if "read" in options:
        return run("cluster_info", options["read"])
    if "modules" in options:
        result = _run_modules(options, run)
        # Ansible collects the warnings of all modules of a process, and returns them with the outer one
        return {**result, "warnings": [warning for outcome in result["outcomes"] for warning in outcome.pop("warnings", ())]}
    if "test_packets" in options:
        tested = run("_preflight_host", options["test_packets"])
        return tested if tested.get("failed") else {**_plan(options, run), "_tested": tested}
    if options.get("unlock"):
        return run("_unlock", options)
    return _plan(options, run)


def _plan(options, run):
    result = run("_host_plan", options)
    plans = result.get("plans", {}).values()
    has_steps = any(plan["steps"] for plan in plans)
    result["locked"] = has_steps and "_run" in options
    baseline = options.get("baseline")
    if not baseline or any(plan["problems"] for plan in plans) or not (has_steps or baseline["without_steps"]):
        return result
    request = baseline["request"]
    if not has_steps:
        request.update(only_services=request["deployed"], ports=False)
    checked = run("_answers", {"request": request})
    if checked.get("failed"):
        return result
    return {**result, "baseline": {"request": {**request, "checks": []}, "check_results": checked["check_results"]}}


def _first_answers(options, of_services, run):
    release = of_services.get("_release", {})
    request = {**options["request"], "only_services": release.get("created", []), "verifies": release.get("unverified", [])}
    checked = run("_answers", {**options, "request": request})
    return {} if checked.get("failed") else {"baseline": {"request": {**request, "checks": []}, "check_results": checked["check_results"]}}


def _run_modules(options, run):
    outcomes = []
    for module in options["modules"]:
        own = {**module["options"], "_inventory": options.get("_inventory"), "_by_name": options.get("_by_name")}
        outcome = _first_answers(own, outcomes[-1], run) if module["name"] == "_first_answers" else run(module["name"], own)
        outcomes.append(outcome)
        is_unverified = module["name"] == "_answers" and not outcome.get("check_results", {}).get("verified")
        if outcome.get("failed") or is_unverified:
            return {"outcomes": outcomes}
    unlocks = options.get("unlock", False)
    if unlocks:
        run("_unlock", {})
    return {"outcomes": outcomes, "unlocked": unlocks}
