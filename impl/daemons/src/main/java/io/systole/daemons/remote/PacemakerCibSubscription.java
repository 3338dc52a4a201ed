package io.systole.daemons.remote;

import io.systole.xml.Element;

/** Tracks whether a peer subscribes to changes of the CIB. */
final class PacemakerCibSubscription {

  static final String OPERATION = "cib_notify";

  /** The type of the notifications that carry a patchset. */
  private static final String CHANGES = "cib_diff_notify";

  /** Written by the peer's thread, and read by the CIB manager's thread. */
  private volatile boolean on;

  /** Whether we have subscribed at the CIB manager. Only the peer's thread uses this field. */
  private boolean known;

  boolean isOn() {
    return on;
  }

  /**
   * Turns the subscription on or off, as the command requests.
   *
   * @return whether to subscribe at the CIB manager, which is needed only the first time
   */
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

  /** Wraps a patchset in Pacemaker's notification. */
  static Element news(Element diff) {
    return Element.of(
            "notify", "t", OPERATION, "subt", CHANGES, "cib_op", "cib_apply_diff", "cib_rc", "0")
        .plus(Element.of("cib_update_result").plus(diff));
  }
}
