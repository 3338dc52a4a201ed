package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.posix.ProcessReplacement;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Switches to the new program after an update has replaced its files. The supervisor's process
 * replaces itself with the new program, so that nobody has to start the supervisor again.
 */
final class SupervisorSelfUpdate {

  private static final Logger LOG = Logger.getLogger("io.systole.systoled");

  private final Supplier<ImmutableList<String>> command;
  private Optional<ProcessReplacement> succession = Optional.empty();

  SupervisorSelfUpdate(Supplier<ImmutableList<String>> command) {
    this.command = command;
  }

  /** Loads the code that replaces this process, before an update can remove that code's files. */
  synchronized void prepare() {
    if (succession.isEmpty()) {
      succession = Optional.of(new ProcessReplacement(command.get()));
    }
  }

  /** Replaces this process with the next build. Returns only if the replacement fails. */
  synchronized void begin() {
    prepare();
    try {
      succession.orElseThrow().begin();
    } catch (IOException e) {
      LOG.log(Level.WARNING, e, () -> "whoever started this process has to start it again");
    }
  }
}
