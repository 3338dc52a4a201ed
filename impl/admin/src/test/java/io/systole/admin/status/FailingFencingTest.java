package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingFencingTest {

  private static Optional<FailingFencing> after(String... statuses) {
    Element fenced = Element.of("fenced", "target", "n2", "client", "controller");
    List<Element> history =
        Stream.of(statuses)
            .map(status -> fenced.with("status", status).with("reason", "no route"))
            .toList();
    return FailingFencing.of(
        "n2", FenceHistory.of(Element.of("fence-operations").withChildren(history)));
  }

  @Test
  void theFailuresSinceTheLastSuccessAreCounted() {
    assertEquals(
        Optional.of(new FailingFencing("n2", 2, "no route")),
        after("failed", "ok", "failed", "failed", "pending"));
    assertEquals(Optional.empty(), after("failed", "ok", "pending"));
  }
}
