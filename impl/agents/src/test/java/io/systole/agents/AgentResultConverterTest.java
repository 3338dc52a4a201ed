package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class AgentResultConverterTest {

  @Test
  void aLongReasonIsCutOffBetweenCharacters() {
    String prefix = AgentResultConverter.EXIT_REASON_PREFIX;
    assertEquals(
        "why", AgentResultConverter.exitReason("x\n" + prefix + "earlier\n" + prefix + " why\n"));
    String end = "a".repeat(AgentResultConverter.MAX_REASON - 1);
    assertEquals(end, AgentResultConverter.exitReason(prefix + end + "👩".repeat(9)));
    assertEquals(end + "b", AgentResultConverter.exitReason(prefix + end + "bcd"));
  }
}
