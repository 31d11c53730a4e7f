# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_phases` of a simulated host. `run` logs and answers each module in its list."""


def serve(options, run):
    """Return the result for these options."""
    outcomes = []
    for module in options["modules"]:
        own = {**module["options"], "_inventory": options.get("_inventory"), "_by_name": options.get("_by_name")}
        outcome = _run(module["name"], {**own, "_sensitive": options["_sensitive"]} if "_sensitive" in options else own, outcomes, run)
        outcomes.append(outcome)
        is_unverified = module["name"] == "_answers" and not outcome.get("check_results", {}).get("verified")
        if outcome.get("failed") or is_unverified:
            break
    # Ansible collects the warnings of all modules of a process, and returns them with the outer one
    return {"outcomes": outcomes, "warnings": [warning for outcome in outcomes for warning in outcome.pop("warnings", ())]}


def _run(name, options, earlier, run):
    if name == "_host_plan":
        return _plan(options, run)
    if name == "_first_answers":
        return _first_answers(options, earlier[-1], run)
    if name == "_unlock":
        return {**run(name, options), "unlocked": True}
    return run(name, options)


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
