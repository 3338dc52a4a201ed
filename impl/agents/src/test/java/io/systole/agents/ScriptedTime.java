package io.systole.agents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/** A virtual clock that a script moves. It jumps from 0 to {@link #JUMP} when a file exists. */
record ScriptedTime(Path folder) implements LongSupplier {

  static final Duration JUMP = Duration.ofHours(1);

  /** The shell command that moves the clock. */
  String jump() {
    return ": >'" + folder.resolve("jumped") + "'";
  }

  CommandRunner runner() {
    return new CommandRunner(new ProcessKiller(), /* direct= */ false, this);
  }

  @Override
  public long getAsLong() {
    return Files.exists(folder.resolve("jumped")) ? JUMP.toNanos() : 0;
  }
}
