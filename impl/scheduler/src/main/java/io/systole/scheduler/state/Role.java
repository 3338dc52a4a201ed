package io.systole.scheduler.state;

import java.util.Locale;
import java.util.Optional;

/** The role of a resource on a node. The constants go from the lowest role to the highest. */
public enum Role {
  UNKNOWN,
  STOPPED,
  STARTED,
  UNPROMOTED,
  PROMOTED;

  /** Parses a role. Accepts the names from before Pacemaker 2.1 too. */
  public static Optional<Role> parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "stopped" -> Optional.of(STOPPED);
      case "started" -> Optional.of(STARTED);
      case "unpromoted", "slave" -> Optional.of(UNPROMOTED);
      case "promoted", "master" -> Optional.of(PROMOTED);
      default -> Optional.empty();
    };
  }

  public boolean atLeast(Role other) {
    return compareTo(other) >= 0;
  }

  /** The role's name as Pacemaker writes it. */
  public String text() {
    return switch (this) {
      case UNKNOWN -> "Unknown";
      case STOPPED -> "Stopped";
      case STARTED -> "Started";
      case UNPROMOTED -> "Unpromoted";
      case PROMOTED -> "Promoted";
    };
  }
}
