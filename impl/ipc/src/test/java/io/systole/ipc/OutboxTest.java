package io.systole.ipc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutboxTest {
  private final Outbox outbox = new Outbox(10);

  @Test
  void equalMessagesAreBothSent() throws InterruptedException {
    assertEquals(Outbox.Offer.TAKEN, outbox.offer(message("same")));
    assertEquals(Outbox.Offer.TAKEN, outbox.offer(message("same")));
    assertEquals(List.of("same", "same"), taken());
  }

  @Test
  void aSlowPeerGetsAnUnbrokenRunOfChangesAndThenTheNewestWhole() throws InterruptedException {
    int last = Outbox.MAX_CHANGES + 5;
    for (int number = 1; number <= last; number++) {
      change(number);
    }
    List<String> sent = taken();
    assertEquals("change1", sent.getFirst());
    assertEquals(
        List.of("change" + Outbox.MAX_CHANGES, "whole" + last),
        sent.subList(Outbox.MAX_CHANGES - 1, sent.size()));
    change(last + 1);
    assertEquals(List.of("change" + (last + 1)), taken());
  }

  private void change(int number) {
    outbox.offerChange("cib", "cib", message("change" + number), () -> message("whole" + number));
  }

  private static Outbox.Message message(String name) {
    return new Outbox.Message(Element.of(name), () -> {});
  }

  private List<String> taken() throws InterruptedException {
    return outbox.take().stream().map(message -> message.content().name()).toList();
  }
}
