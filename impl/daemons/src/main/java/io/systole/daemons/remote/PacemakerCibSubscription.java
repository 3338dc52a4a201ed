package io.systole.daemons.remote;

import io.systole.xml.Element;

/** Tracks whether a peer subscribes to changes of the CIB. */
final class PacemakerCibSubscription {

  static final String OPERATION = "cib_notify";

  /** The type of the notifications that carry a patchset. */
  private static final String CHANGES = "cib_diff_notify";

  /** Whether the tool wants to be notified of changes. The CIB manager's thread also reads this. */
  private volatile boolean on;

  private boolean known;

  boolean isOn() {
    return on;
  }

  /** Turns notifications on or off. Returns true if we must now subscribe to the CIB manager. */
  boolean turn(PacemakerCibCommand command) {
    if (!command.notice().type().equals(CHANGES)) {
      // Systole's CIB manager sends only notifications of changes, so ignore other types.
      return false;
    }
    on = command.notice().wanted();
    boolean first = on && !known;
    known |= on;
    return first;
  }

  static Element news(Element diff) {
    return Element.of(
            "notify", "t", OPERATION, "subt", CHANGES, "cib_op", "cib_apply_diff", "cib_rc", "0")
        .plus(Element.of("cib_update_result").plus(diff));
  }
}
