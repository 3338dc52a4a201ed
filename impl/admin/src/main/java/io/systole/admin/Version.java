package io.systole.admin;

import io.systole.node.BuildIds;

/** The version of this program. */
public final class Version {

  /** The Pacemaker release whose commands, schemas and feature set Systole matches. */
  public static final String PACEMAKER = "3.0.2";

  private Version() {}

  public static String line() {
    return "systole " + build();
  }

  /**
   * The version line of the Pacemaker-compatible commands. Agents take the second word as the
   * version. A second line with the word "Pacemaker" would mislead some agents.
   */
  public static String pacemakerLine() {
    return "Pacemaker " + PACEMAKER + " (" + line() + ")";
  }

  public static String build() {
    return BuildIds.running();
  }
}
