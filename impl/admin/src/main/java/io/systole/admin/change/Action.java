package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.cib.CibVersion;
import java.util.function.Consumer;

/**
 * Something that an administrator does to the cluster. An action works on a copy of the CIB, which
 * records the steps. {@link Changes} verifies, simulates and executes them (ADR 57).
 *
 * @param <R> the type of the action's result
 */
@FunctionalInterface
public interface Action<R> {

  /** Records the action's steps. Changes nothing itself, and may be called several times. */
  R perform(ActionWorkingCopy target) throws AdminException;

  /** Whether the action may be computed again after a concurrent configuration change. */
  default boolean isRepeatable() {
    return false;
  }

  /** Whether agents check the values that the action gives to resources. */
  default AgentValidationMode agentCheck() {
    return AgentValidationMode.NONE;
  }

  /** Returns the final result, given the planned result and the CIB version after execution. */
  default R executed(R planned, CibVersion version) {
    return planned;
  }

  /** Receives a line such as "Waiting for db to stop" before each wait of this action. */
  default Consumer<String> progress(Session session) {
    return session.caller().notices();
  }
}
