package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Bundles the orders of one turn of the event loop into few messages. Each message sends Corosync's
 * token around the ring, and that costs the nodes more than handling an order.
 *
 * <p>Earlier releases cannot read bundles. So a controller announces its support with the message
 * attribute {@code takes-bundles}. Orders are bundled only after all members have announced support
 * in the present view. Only the event loop may use this.
 */
final class OrderBatcher {

  private static final int MAX_ORDERS = 64;

  /** A batch is sent early at this text length, as one order for a large clone can be long. */
  private static final int MAX_CHARACTERS = 256 << 10;

  private static final String BUNDLE = "orders";
  private static final String MARK = "takes-bundles";

  private final Executor afterTurn;
  private final Consumer<Element> group;
  private final List<Element> waiting = new ArrayList<>();
  private final Set<NodeName> unmarked = new TreeSet<>();
  private long waitingCharacters;

  OrderBatcher(Executor afterTurn, Consumer<Element> group) {
    this.afterTurn = afterTurn;
    this.group = group;
  }

  void sendOrder(Element order) {
    if (waiting.isEmpty()) {
      afterTurn.execute(this::flush);
    }
    waiting.add(order);
    waitingCharacters += characters(order);
    if (!unmarked.isEmpty()
        || waiting.size() == MAX_ORDERS
        || waitingCharacters >= MAX_CHARACTERS) {
      flush();
    }
  }

  void send(Element message) {
    flush();
    group.accept(message.with(MARK, "true"));
  }

  void flush() {
    if (!waiting.isEmpty()) {
      group.accept(
          waiting.size() == 1 ? waiting.getFirst() : Element.of(BUNDLE).withChildren(waiting));
      waiting.clear();
      waitingCharacters = 0;
    }
  }

  void membersChanged(Set<NodeName> members) {
    unmarked.clear();
    unmarked.addAll(members);
  }

  /** Unpacks a batch of orders. Also notes whether the sender can read batches. */
  List<Element> received(NodeName sender, Element message) {
    if (message.has(MARK)) {
      unmarked.remove(sender);
    }
    return message.is(BUNDLE) ? message.children() : ImmutableList.of(message);
  }

  private static long characters(Element element) {
    long sum = 0;
    for (String value : element.attributes().values()) {
      sum += value.length();
    }
    for (Element child : element.children()) {
      sum += characters(child);
    }
    return sum;
  }
}
