package io.systole.admin.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.kernel.AgentName;

/**
 * Keeps an agent's {@code validate-all} from changing the files of a running service. The CIB and
 * node attributes need no guard, because cluster commands write nothing during a validation.
 *
 * @param replaced substitute parameter values, with which the agent leaves the files alone
 * @param unchecked the parameters that the agent does not validate because of the substitutes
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

  /** Matches by agent type alone, so a copy of pgsql under another provider is also covered. */
  static ValidationSideEffectGuard of(AgentName agent) {
    return agent.type().equals("pgsql") ? PGSQL : NONE;
  }
}
