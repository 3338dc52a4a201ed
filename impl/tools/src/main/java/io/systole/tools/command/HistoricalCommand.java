package io.systole.tools.command;

/** A command that can report on the past with {@code --at TIME}. */
public interface HistoricalCommand {

  /** The command that runs for {@code --at}. It has the same name, and its own JSON schema. */
  ReadingCommand<?> past();
}
