package io.systole.daemons.controller;

import io.systole.daemons.runtime.ViewConfirmations;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Notices a controller that hangs in its group. Corosync keeps it there, and its supervisor may be
 * unable to kill it. Each controller sends a sign of life at intervals. One of an older version
 * sends none, and is not watched.
 *
 * <p>Time is counted in this controller's own signs that have come back. So its own pause, or one
 * of the engine, makes nobody silent.
 */
final class SignsOfLife {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Element SIGN = Element.of(ViewConfirmations.ECHO, "id", "alive");
  private static final int LEAST_PATIENCE = 5;

  private final NodeName self;
  private final long patience;
  private final Consumer<Element> multicast;
  private final Consumer<NodeName> silent;

  /** For each watched member, the own signs since its last message. */
  private final Map<NodeName, Integer> missed = new TreeMap<>();

  private Set<NodeName> members = Set.of();
  private boolean underWay;

  /**
   * @param pingTimeout after which a supervisor replaces a controller; it gets the first chance
   * @param silent receives a member each time that the patience ends
   */
  SignsOfLife(
      NodeName self, Duration pingTimeout, Consumer<Element> multicast, Consumer<NodeName> silent) {
    this.self = self;
    this.patience = Math.max(LEAST_PATIENCE, pingTimeout.dividedBy(INTERVAL) + 2);
    this.multicast = multicast;
    this.silent = silent;
  }

  /** Sends a sign, unless the last one has not come back. */
  void send() {
    if (!underWay && members.size() > 1) {
      underWay = true;
      multicast.accept(SIGN);
    }
  }

  /** A new member learns at once whom it can watch. */
  void membersChanged(Set<NodeName> now) {
    boolean joined = !members.containsAll(now);
    members = now;
    underWay = false;
    missed.keySet().retainAll(now);
    missed.replaceAll((_, _) -> 0);
    if (joined) {
      send();
    }
  }

  /** Sees each message of the group. */
  void delivered(NodeName sender, Element message) {
    boolean sign = message.equals(SIGN);
    if (!sender.equals(self)) {
      if (sign || missed.containsKey(sender)) {
        missed.put(sender, 0);
      }
    } else if (sign) {
      underWay = false;
      for (NodeName member : List.copyOf(missed.keySet())) {
        if (missed.merge(member, 1, Integer::sum) % patience == 0) {
          silent.accept(member);
        }
      }
    }
  }
}
