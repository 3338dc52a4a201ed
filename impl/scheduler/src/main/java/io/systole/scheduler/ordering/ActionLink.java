package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;

/** An ordering between two concrete actions. A link that turned out not to apply has no flags. */
public final class ActionLink {

  final Action first;
  final Action then;

  /** The initial {@code OrderingRelation} bits; {@code flags} may change later. */
  final int asked;

  int flags;

  ActionLink(Action first, Action then, int flags) {
    this.first = first;
    this.then = then;
    this.asked = flags;
    this.flags = flags;
  }

  void drop() {
    flags = 0;
  }

  public Action first() {
    return first;
  }

  public Action then() {
    return then;
  }

  public int flags() {
    return flags;
  }

  public boolean has(OrderingRelation relation) {
    return Ordering.has(flags, relation);
  }

  @Override
  public String toString() {
    return first + " then " + then;
  }
}
