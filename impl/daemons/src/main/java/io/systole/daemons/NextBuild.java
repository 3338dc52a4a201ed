package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.posix.ProcessReplacement;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The program as it is installed by the time that its files were replaced. The supervisor becomes
 * it without a new process, so that nobody has to notice its end and start it again.
 */
final class NextBuild {

  private static final Logger LOG = Logger.getLogger("io.systole.systoled");

  private final Supplier<ImmutableList<String>> command;
  private Optional<ProcessReplacement> succession = Optional.empty();

  /**
   * Knows how to start the next build.
   *
   * @param command with all arguments
   */
  NextBuild(Supplier<ImmutableList<String>> command) {
    this.command = command;
  }

  /** Loads what is needed as long as the files of this build are there. */
  synchronized void prepare() {
    if (succession.isEmpty()) {
      succession = Optional.of(new ProcessReplacement(command.get()));
    }
  }

  /** Becomes the next build. Returns only if that is not possible. */
  synchronized void begin() {
    prepare();
    try {
      succession.orElseThrow().begin();
    } catch (IOException e) {
      LOG.log(Level.WARNING, e, () -> "whoever started this process has to start it again");
    }
  }
}
