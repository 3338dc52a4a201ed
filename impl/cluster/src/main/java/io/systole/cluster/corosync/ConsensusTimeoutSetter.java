package io.systole.cluster.corosync;

import io.systole.posix.ProcessStatus;
import java.io.IOException;
import java.lang.foreign.Arena;

/**
 * Raises and restores the local Corosync's consensus timeout, the time in which the nodes must
 * agree on a ring (ADR 51). {@code ForcedRingFormation} needs a longer timeout while it runs.
 *
 * <p>This class saves the old timeout in Corosync's map of settings. So any process can restore the
 * timeout, and the saved value disappears when Corosync ends.
 */
final class ConsensusTimeoutSetter {
  private static final String SETTING = "totem.consensus";
  private static final String RAISED = "systole.consensus.raised";

  private static final String OWNER = "systole.consensus.pid";

  /** The key under which the original timeout is saved; its value is 0 if none was configured. */
  private static final String BEFORE = "systole.consensus.before";

  private ConsensusTimeoutSetter() {}

  static synchronized void set(boolean longer) throws CorosyncException {
    try (Arena arena = Arena.ofConfined();
        CorosyncMapConnection settings = CorosyncMapConnection.settings(arena)) {
      if (!longer) {
        restore(settings);
      } else if (!isInForce(settings)) {
        restore(settings);
        int millis = neededMillis(settings);
        settings.set(OWNER, Math.toIntExact(ProcessHandle.current().pid()));
        settings.set(BEFORE, configuredMillis(settings));
        settings.set(RAISED, millis);
        settings.set(SETTING, millis);
      }
    }
  }

  /** Restores the consensus timeout if the process that raised it has ended. */
  static synchronized void restoreAbandoned() throws CorosyncException, IOException {
    try (Arena arena = Arena.ofConfined();
        CorosyncMapConnection settings = CorosyncMapConnection.settings(arena)) {
      if (settings.has(OWNER)
          && ProcessStatus.of(settings.number(OWNER)).map(ProcessStatus::dead).orElse(true)) {
        restore(settings);
      }
    }
  }

  static boolean isInForce(CorosyncMapConnection settings) throws CorosyncException {
    return settings.number("runtime.config." + SETTING) >= neededMillis(settings);
  }

  /**
   * The consensus timeout must last two token timeouts. A slow node can pause for one token
   * timeout, and its network links can need another to come up again.
   */
  private static int neededMillis(CorosyncMapConnection settings) throws CorosyncException {
    return 2 * settings.number("runtime.config.totem.token");
  }

  private static int configuredMillis(CorosyncMapConnection settings) throws CorosyncException {
    return settings.has(SETTING) ? settings.number(SETTING) : 0;
  }

  private static void restore(CorosyncMapConnection settings) throws CorosyncException {
    if (!settings.has(BEFORE)) {
      return;
    }
    // Restore the old timeout, unless a reload of corosync.conf has set a new timeout meanwhile.
    if (settings.has(RAISED) && settings.number(RAISED) == configuredMillis(settings)) {
      int before = settings.number(BEFORE);
      if (before == 0) {
        settings.delete(SETTING);
      } else {
        settings.set(SETTING, before);
      }
    }
    settings.delete(RAISED);
    settings.delete(BEFORE);
    settings.delete(OWNER);
  }
}
