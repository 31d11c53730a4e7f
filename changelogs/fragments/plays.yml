---
breaking_changes:
  - >-
    A call of the role ``services`` or ``networks`` with its own entries takes from the other lists of the inventory only what these entries use. So a
    play with one service leaves the other secrets and configs alone. If it needs them, as for a stack, add ``services_secrets: "{{ swarm_secrets
    }}"`` to the ``vars`` of the call, or the same for ``services_configs``, ``services_list``, ``networks_local`` and ``networks_list``.
  - >-
    The roles refuse a misspelled variable with "unknown variable", as ``site`` does, and ``stack`` and ``service`` refuse a misspelled
    ``swarm_published``. This includes a guessed name such as ``swarm_published_ports``. Correct the name. If the variable is your own, write
    ``swarm_ignored_variables: [NAME]``.
  - >-
    A role refuses a call whose entries another variable hides, such as ``swarm_services`` beside ``services_list``. Use one of the names, under
    ``vars`` of the call.
  - >-
    The roles ``services`` and ``stacks`` refuse to publish ports if ``include_vars`` or ``set_fact`` has changed the limits, and a node is outside of
    the play or in a later batch. Move ``swarm_published`` to ``group_vars``, or load it in a play on all nodes.
  - >-
    A service, stack, container, network, secret or config that the collection created and that has no entry counts as drift: ``site_fail_on_changes``
    fails, and the status of the plan is ``changes``. Add its entry, with ``state: absent`` to remove it. If another play deploys it, give its
    services a ``team`` that no entry of the inventory has.
  - >-
    A playbook fails if ``--tags``, ``--skip-tags`` or ``--limit`` select none of its work, and ``site`` also for a misspelled tag. Correct the
    command. Beside other plays in one run, it only prints a warning.
  - >-
    In a run with plays of your own, only the new role ``prune`` removes what has no entry, also for an imported ``site``. With
    ``services_exclusive``, ``networks_exclusive`` or ``attachments_exclusive``, such a run is refused until you end its last play with the role
    ``meshwork.swarm.prune``, and set ``swarm_prune_follows: true``. It counts the calls that have run, so not those that ``when`` skips, and removes
    nothing with ``--tags`` or ``--limit``.
  - >-
    The entry point ``removed`` of the role ``networks`` and ``networks_services_follow`` are gone. Ansible does not find the first, and the roles
    refuse the second. Write the role ``meshwork.swarm.prune`` and ``swarm_prune_follows: true`` in their place.
  - >-
    The entry point ``references`` of the role ``images`` is internal, and has no argument spec. Call the role without ``tasks_from``.
minor_changes:
  - >-
    The variable ``swarm_exclusive`` is the default of ``services_exclusive``, ``networks_exclusive`` and ``attachments_exclusive``.
  - >-
    Each role prints the steps that it applies, with their impact.
