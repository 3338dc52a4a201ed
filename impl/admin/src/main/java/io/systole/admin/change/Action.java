package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.validation.AgentCheck;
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
  R perform(Target target) throws AdminException;

  /** Whether the action may be computed again after a concurrent configuration change. */
  default boolean isRepeatable() {
    return false;
  }

  /** Whether agents check the values that the action gives to resources. */
  default AgentCheck agentCheck() {
    return AgentCheck.NONE;
  }

  /** The final result, given the planned result and the real CIB's version after execution. */
  default R executed(R planned, CibVersion version) {
    return planned;
  }

  /** The consumer that receives a line before each wait. */
  default Consumer<String> progress(Session session) {
    return session.caller().notices();
  }
}
