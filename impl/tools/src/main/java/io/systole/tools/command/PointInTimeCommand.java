package io.systole.tools.command;

/** A command that can report on the past with {@code --at TIME}. */
public interface PointInTimeCommand {

  /** Returns the command to run for {@code --at TIME}. Its JSON output has another schema. */
  ReadingCommand<?> past();
}
