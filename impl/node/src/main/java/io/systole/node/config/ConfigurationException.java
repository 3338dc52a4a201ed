package io.systole.node.config;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import java.nio.file.Path;

/** A node's configuration that can't be used, with the place, the reason and what is allowed. */
public final class ConfigurationException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int line;

  /**
   * @param line in the file, from 1; 0 if it is about the file as a whole
   */
  public ConfigurationException(Path file, int line, String reason) {
    this(line, line == 0 ? file + ": " + reason : file + ":" + line + ": " + reason);
  }

  private ConfigurationException(int line, String message) {
    super(message);
    this.line = line;
  }

  /** In the file, from 1; 0 if it is about the file as a whole. */
  int line() {
    return line;
  }

  /** The same fault, followed by others of the same file, each on a line of its own. */
  ConfigurationException with(ImmutableList<String> others) {
    return others.isEmpty()
        ? this
        : new ConfigurationException(
            line, getMessage() + "\n  also " + Joiner.on("\n  also ").join(others));
  }
}
