package io.systole.daemons.remote;

import io.systole.xml.Element;

/** Tracks whether a peer subscribes to changes of the CIB. */
final class PacemakerSubscription {

  static final String OPERATION = "cib_notify";

  /** The type of the notifications that carry a patchset. */
  private static final String CHANGES = "cib_diff_notify";

  /** Read by the thread of the CIB manager, written by the peer's. */
  private volatile boolean on;

  /** For the peer's thread alone. */
  private boolean known;

  boolean isOn() {
    return on;
  }

  /**
   * Turns the subscription on or off, as the command requests.
   *
   * @return whether the CIB manager has to be asked for changes, which is so once
   */
  boolean turn(PacemakerCommand command) {
    if (!command.notice().type().equals(CHANGES)) {
      // Of the others (updates that were confirmed) none is sent by our CIB manager.
      return false;
    }
    on = command.notice().wanted();
    boolean first = on && !known;
    known |= on;
    return first;
  }

  /** A change, in Pacemaker's words. */
  static Element news(Element diff) {
    return Element.of(
            "notify", "t", OPERATION, "subt", CHANGES, "cib_op", "cib_apply_diff", "cib_rc", "0")
        .plus(Element.of("cib_update_result").plus(diff));
  }
}
