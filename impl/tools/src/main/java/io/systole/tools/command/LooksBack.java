package io.systole.tools.command;

/** A command that has another result with {@code --at TIME}. */
public interface LooksBack {

  /** The command that runs instead. It has the same words, and a schema of its own. */
  ReadingCommand<?> past();
}
