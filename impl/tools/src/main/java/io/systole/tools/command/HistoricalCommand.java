package io.systole.tools.command;

/** A command that can report on the past with {@code --at TIME}. */
public interface HistoricalCommand {

  /** The variant of this command for {@code --at TIME}, with its own JSON schema. */
  ReadingCommand<?> past();
}
