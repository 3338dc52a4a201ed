package io.systole.daemons.runtime;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Confirms that the view is current, by sending echo messages to this node itself. While a node is
 * missing, Corosync delivers nothing, except what it sent at the token's last visit. So one echo is
 * not enough: a second one is sent when the first has come back. Only the event loop may use this.
 */
public final class ViewConfirmations {

  /** The echo's element name. No machine sees it, and older controllers ignore it silently. */
  public static final String ECHO = "echo";

  private final NodeName self;
  private final Consumer<Element> multicast;
  private final Map<String, Runnable> waiting = new TreeMap<>();
  private boolean inView;
  private long sent;

  public ViewConfirmations(NodeName self, Consumer<Element> multicast) {
    this.self = self;
    this.multicast = multicast;
  }

  /** Runs the handler when the view is confirmed, or has ended. */
  public void confirm(Runnable handler) {
    echo(() -> echo(handler));
  }

  /** Handles a message of the group. Returns false if it is no echo. */
  public boolean delivered(NodeName sender, Element message) {
    Runnable next = message.is(ECHO) && sender.equals(self) ? waiting.remove(message.id()) : null;
    if (next != null) {
      next.run();
    }
    return message.is(ECHO);
  }

  /** Ends all waits, since the echoes of the old view may be lost. */
  public void viewChanged(boolean member) {
    inView = member;
    List<Runnable> ended = List.copyOf(waiting.values());
    waiting.clear();
    ended.forEach(Runnable::run);
  }

  private void echo(Runnable next) {
    if (inView) {
      String id = Long.toString(++sent);
      waiting.put(id, next);
      multicast.accept(Element.of(ECHO, "id", id));
    } else {
      next.run();
    }
  }
}
