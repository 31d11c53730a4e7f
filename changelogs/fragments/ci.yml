---
minor_changes:
  - site - ``site_fail_on_changes=true`` fails the run if the plan has changes. The new ``status`` in the JSON of the plan tells drift from an error.
  - site - ``site_approved_plan=plan.json`` applies the plan only if it equals the reviewed one, also in hidden values. Otherwise the run shows the
    difference and changes nothing.
  - site - ``site_plan_markdown_path`` writes the plan as Markdown for a merge request.
  - site - the plan lists the stacks, services, containers, networks, secrets and configs that are in the swarm, but not in the inventory.
  - verify, doctor - ``verify_junit_path`` and ``doctor_junit_path`` write the results as JUnit XML.
