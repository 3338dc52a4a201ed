package io.systole.admin.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.kernel.AgentName;

/**
 * Keeps an agent's {@code validate-all} from changing the files of a running service. The CIB and
 * node attributes need no guard: during validation, the agent's commands do not change them.
 *
 * @param replaced the parameter values that make the agent skip the code that changes files
 * @param unchecked the parameters that the agent checks only in the skipped code
 */
record ValidationSideEffectGuard(
    ImmutableMap<String, String> replaced, ImmutableList<String> unchecked) {

  private static final ValidationSideEffectGuard NONE =
      new ValidationSideEffectGuard(ImmutableMap.of(), ImmutableList.of());

  /**
   * If {@code rep_mode} is set, the pgsql agent's validation edits PostgreSQL's configuration and
   * changes the owner of {@code tmpdir}.
   */
  private static final ValidationSideEffectGuard PGSQL =
      new ValidationSideEffectGuard(
          ImmutableMap.of("rep_mode", "none"),
          ImmutableList.of("master_ip", "node_list", "rep_mode", "tmpdir"));

  /** The guard for an agent. The provider is ignored, so copies of an agent are guarded too. */
  static ValidationSideEffectGuard of(AgentName agent) {
    return agent.type().equals("pgsql") ? PGSQL : NONE;
  }
}
