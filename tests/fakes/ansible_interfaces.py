# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The private interfaces of ansible-core that the collection uses, by what happens without them."""

from itertools import chain

PROBED = {
    "check that Ansible has read the whole inventory": (
        "vars.hostvars:HostVars",
        "vars.hostvars:HostVars._inventory",
        "vars.hostvars:HostVars.raw_get",
        "vars.manager:VariableManager._inventory",
        "vars.manager:VariableManager._extra_vars",
        "inventory.manager:InventoryManager._inventory",
        "inventory.manager:InventoryManager._loader",
        "inventory.data:InventoryData.processed_sources",
    ),
    "tell which variables apply": (
        "playbook.role:Role",
        "playbook.role:Role._default_vars",
        "playbook.role:Role._role_vars",
        "playbook.role:Role.get_role_params",
        "playbook.task:Task",
        "playbook.task:Task._role",
        "utils.vars:load_extra_vars",
        "vars.clean:clean_facts",
        "vars.clean:namespace_facts",
    ),
    "use the vault passwords": (
        "parsing.vault:VaultSecretsContext",
        "parsing.vault:VaultLib",
        "parsing.vault:match_encrypt_secret",
    ),
    "hide the values of the vault": (
        "_internal._datatag._tags:Origin",
        "parsing.vault:VaultHelper",
        "parsing.dataloader:DataLoader._FILE_CACHE",
        "plugins.vars.host_group_vars:VarsModule",
        "vars.manager:VariableManager._loader",
        "vars.manager:VariableManager._vars_cache",
        "vars.manager:VariableManager._nonpersistent_fact_cache",
    ),
    "hide secrets in warnings": (
        "module_utils._internal._messages:WarningSummary",
        "module_utils._internal._messages:Event",
        "utils.display:_display_utils",
        "_internal._display_utils:DeferredWarningContext._warnings",
    ),
    "run its modules": ("plugins.action:ActionBase._execute_module", "plugins.action:ActionBase._remove_tmp_path"),
    "keep secrets out of the logs": (
        "module_utils.basic:AnsibleModule._load_params",
        "module_utils.basic:AnsibleModule._log_invocation",
        "playbook.play_context:PlayContext",
        "playbook.play_context:PlayContext.no_log",
        "plugins.connection:ConnectionBase._play_context",
        "plugins.action:ActionBase._update_module_args",
        "plugins.action.normal:ActionModule",
        "plugins.loader:connection_loader",
    ),
    "keep the lock of the swarm": ("utils.display:Display.set_queue",),
}
"""Each run stops at its beginning, and says what it cannot do."""

OF_VALIDATE = (
    "template:Templar._engine",
    "_internal._templating._marker_behaviors:MarkerBehavior",
    "_internal._templating._jinja_common:TruncationMarker",
    "_internal._templating._jinja_common:UndefinedMarker",
    "_internal._templating._jinja_common:UndefinedMarker._as_exception",
    "_internal._templating._jinja_common:UndefinedMarker._marker_template_source",
    "_internal._templating._jinja_common:UndefinedMarker._undefined_name",
    "_internal._templating._jinja_common:VaultExceptionMarker",
    "_internal._templating._jinja_common:VaultExceptionMarker._marker_undecryptable_ciphertext",
)
OF_EXEC = ("parsing.splitter:split_args", "parsing.quoting:is_quoted")

OF_CACHES = (
    "executor.module_common:_find_module_utils",
    "executor.module_common:_compile_module_ast",
    "executor.module_common:_BuiltModule.b_module_data",
    "plugins.loader:module_utils_loader",
    "plugins.loader:PluginLoader._get_paths",
)
OF_OUTPUT = (
    "module_utils._internal._messages:ErrorSummary",
    "playbook.task:Task._ds",
    "playbook.task:Task._parent",
    "playbook.task:Task._uuid",
)
RUNNING_INVENTORY = "executor.playbook_executor:PlaybookExecutor._inventory"
OF_PRUNE = ("_internal._plugins._strategy:StrategyContext._current", "executor.task_queue_manager:TaskQueueManager._stats")

ALL = [*chain(*PROBED.values()), *OF_VALIDATE, *OF_EXEC, *OF_CACHES, *OF_OUTPUT, RUNNING_INVENTORY, *OF_PRUNE]
