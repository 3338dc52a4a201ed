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
   * The output of {@code --version} for the Pacemaker-compatible commands. Agents read its second
   * word as the version. Keep it to one line: some agents parse every line that has "Pacemaker".
   */
  public static String pacemakerLine() {
    return "Pacemaker " + PACEMAKER + " (" + line() + ")";
  }

  public static String build() {
    return BuildIds.running();
  }
}
