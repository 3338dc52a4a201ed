package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.validation.AgentCheck;
import io.systole.cib.CibVersion;
import java.util.function.Consumer;

/**
 * Something that an administrator does to the cluster. It works on a copy of the CIB, which records
 * its steps. {@link Changes} verifies, simulates and executes them (ADR 57).
 *
 * @param <R> the facts that it reports
 */
@FunctionalInterface
public interface Action<R> {

  /** Records the steps. It changes nothing itself, and may be called several times. */
  R perform(Target target) throws AdminException;

  /** Whether it may be computed again if another change of the configuration comes first. */
  default boolean isRepeatable() {
    return false;
  }

  /** Whether agents check the values that it gives to resources. */
  default AgentCheck agentCheck() {
    return AgentCheck.NONE;
  }

  /** The result with the version that the real CIB has got. */
  default R executed(R planned, CibVersion version) {
    return planned;
  }

  /** Receives a line before each wait. */
  default Consumer<String> progress(Session session) {
    return session.caller().notices();
  }
}
