package io.systole.cluster.jgroups;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.logging.LogFactory;

/** Sends JGroups' warnings and errors to the JDK's logger. */
final class JGroupsLog {

  /** A strong reference, because the JDK forgets the level of an unreferenced logger. */
  private static final Logger ROOT = Logger.getLogger("org.jgroups");

  /** This logger is off: it warns whenever a peer stops, which the views already report. */
  private static final Logger CONNECTIONS = Logger.getLogger("org.jgroups.protocols.TCP");

  /** Warnings of this logger are suppressed, because it warns whenever a node leaves. */
  private static final Logger UNICASTS = Logger.getLogger("org.jgroups.protocols.UNICAST3");

  private JGroupsLog() {}

  static void install() {
    LogFactory.useJdkLogger(true);
    if (ROOT.getLevel() == null) {
      ROOT.setLevel(Level.WARNING);
      CONNECTIONS.setLevel(Level.OFF);
      UNICASTS.setLevel(Level.SEVERE);
    }
  }
}
