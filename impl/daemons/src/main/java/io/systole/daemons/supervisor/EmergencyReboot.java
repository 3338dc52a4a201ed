package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.RoleContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.logging.Level;

/**
 * Restarts the machine at once, without stopping anything cleanly, by writing to the configured
 * {@code restart-trigger} file. That setting has no default, since a machine may run several nodes
 * of a test. If the restart fails, the node's resources and daemons are ended instead.
 */
final class EmergencyReboot {

  /** The command that makes the kernel's {@code sysrq-trigger} restart the machine. */
  private static final String RESTART = "b";

  private EmergencyReboot() {}

  static void trigger(RoleContext context) {
    Optional<Path> file = context.configuration().supervision().restartTrigger();
    if (file.isEmpty()) {
      context
          .log()
          .severe(
              "fencing-reaction is panic, but this node has no restart-trigger in <supervision>, so"
                  + " its resources and daemons are stopped instead");
      return;
    }
    try {
      Files.writeString(file.get(), RESTART, StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
    } catch (IOException e) {
      context.log().log(Level.SEVERE, "the machine can't be restarted by " + file.get(), e);
    }
  }
}
