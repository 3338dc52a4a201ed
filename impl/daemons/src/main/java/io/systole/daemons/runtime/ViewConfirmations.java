package io.systole.daemons.runtime;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Confirms that the view is current, by sending two echoes. An echo is a message that this node
 * sends to itself through the engine. The first echo may return although a node has just been lost.
 * The second is sent only then, and needs Corosync's token to go around the whole ring again. Only
 * the event loop may use this.
 */
public final class ViewConfirmations {

  /** The XML element name of an echo. State machines and older releases ignore echoes. */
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

  /** Runs the handler when the view is confirmed as current, or has been replaced. */
  public void confirm(Runnable handler) {
    echo(() -> echo(handler));
  }

  /** Handles a message that the engine has delivered. Returns whether the message is an echo. */
  public boolean delivered(NodeName sender, Element message) {
    Runnable next = message.is(ECHO) && sender.equals(self) ? waiting.remove(message.id()) : null;
    if (next != null) {
      next.run();
    }
    return message.is(ECHO);
  }

  /**
   * Ends all pending {@code confirm} calls by running their callbacks. The callbacks wait for
   * either a confirmation or a new view, and the old view's echoes may never return.
   */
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
