package io.systole.admin;

import io.systole.node.Builds;

/** The version of this program. */
public final class Version {

  /** The release of Pacemaker whose commands, schemas and feature set ours stand for. */
  public static final String PACEMAKER = "3.0.2";

  private Version() {}

  public static String line() {
    return "systole " + build();
  }

  /**
   * The line of Pacemaker's commands. Agents take its second word, and some are misled if the word
   * Pacemaker is on a second line.
   */
  public static String pacemakerLine() {
    return "Pacemaker " + PACEMAKER + " (" + line() + ")";
  }

  public static String build() {
    return Builds.running();
  }
}
