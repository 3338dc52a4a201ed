package io.systole.node.config;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import java.nio.file.Path;

/** An error in a node's configuration, with its location, the reason and the allowed values. */
public final class ConfigurationException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int line;

  /** Creates an error. {@code line} counts from 1, and is 0 for an error of the whole file. */
  public ConfigurationException(Path file, int line, String reason) {
    this(line, line == 0 ? file + ": " + reason : file + ":" + line + ": " + reason);
  }

  private ConfigurationException(int line, String message) {
    super(message);
    this.line = line;
  }

  int line() {
    return line;
  }

  /** This error, followed by other errors of the same file, one per line. */
  ConfigurationException with(ImmutableList<String> others) {
    return others.isEmpty()
        ? this
        : new ConfigurationException(
            line, getMessage() + "\n  also " + Joiner.on("\n  also ").join(others));
  }
}
