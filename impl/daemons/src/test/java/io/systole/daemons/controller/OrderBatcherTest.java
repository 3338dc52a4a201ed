package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrderBatcherTest {
  private static final NodeName FIRST = new NodeName("n1");
  private static final NodeName SECOND = new NodeName("n2");

  private final List<Runnable> afterTurn = new ArrayList<>();
  private final List<Element> sent = new ArrayList<>();
  private final OrderBatcher bundles = new OrderBatcher(afterTurn::add, sent::add);

  @BeforeEach
  void bothVote() {
    bundles.membersChanged(Set.of(FIRST, SECOND));
    vote(FIRST);
    vote(SECOND);
  }

  private void vote(NodeName member) {
    bundles.send(Element.of("vote"));
    var _ = bundles.received(member, sent.removeLast());
  }

  private void order(int count, String text) {
    for (int i = 0; i < count; i++) {
      bundles.sendOrder(Element.of("order", "id", Integer.toString(i), "text", text));
    }
  }

  private void assertReceivedInOrder(int count) {
    assertEquals(
        IntStream.range(0, count).mapToObj(Integer::toString).toList(),
        sent.stream()
            .flatMap(message -> bundles.received(FIRST, message).stream())
            .map(Element::id)
            .toList());
  }

  @Test
  void theOrdersOfATurnShareMessages() {
    order(100, "");
    afterTurn.forEach(Runnable::run);

    assertEquals(2, sent.size());
    assertReceivedInOrder(100);
  }

  @Test
  void noOtherMessageOvertakesAnOrder() {
    order(20, "");
    bundles.send(Element.of("shutdown", "id", "20"));

    assertReceivedInOrder(21);
  }

  @Test
  void longOrdersAreSentAlone() {
    order(20, "x".repeat(300_000));

    assertEquals(20, sent.size());
  }

  @Test
  void aMemberThatReturnsWithAnEarlierReleaseReceivesNoBundle() {
    bundles.membersChanged(Set.of(FIRST, SECOND));
    vote(FIRST);
    var _ = bundles.received(SECOND, Element.of("vote"));

    order(20, "");

    assertEquals(20, sent.size());
    assertReceivedInOrder(20);
  }
}
