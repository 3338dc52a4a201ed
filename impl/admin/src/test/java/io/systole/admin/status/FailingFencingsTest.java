package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingFencingsTest {

  private static List<String> lines(String... statuses) {
    Element fenced = Element.of("fenced", "target", "n2", "client", "controller");
    List<Element> history =
        Stream.of(statuses)
            .map(status -> fenced.with("status", status).with("reason", "no route"))
            .toList();
    return FailingFencings.lines(
        List.of("n2"), Element.of("fence-operations").withChildren(history));
  }

  @Test
  void theFailuresSinceTheLastSuccessAreCounted() {
    assertEquals(
        List.of(
            "",
            "Fencing of n2 has failed 2 times. The cluster tries again at growing intervals.",
            "  last reason: no route",
            "  Repair its device, or switch it off and run: stonith_admin --confirm n2"),
        lines("failed", "ok", "failed", "failed", "pending"));
    assertEquals(List.of(), lines("failed", "ok", "pending"));
  }
}
