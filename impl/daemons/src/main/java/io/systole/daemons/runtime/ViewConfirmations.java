package io.systole.daemons.runtime;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Confirms that the view is current: this node sends itself echo messages through the engine. While
 * a node is missing, Corosync delivers only the messages that it sent when its token last came by.
 * The first echo may be among those, so a second echo is sent when the first has come back. Only
 * the event loop may use this.
 */
public final class ViewConfirmations {

  /** The element name of an echo. Older controllers ignore it, and no state machine sees it. */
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

  /** Runs the handler when two echoes have confirmed the view, or when the view has ended. */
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

  /** Runs the next step of each confirmation now, since the old view's echoes may be lost. */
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
