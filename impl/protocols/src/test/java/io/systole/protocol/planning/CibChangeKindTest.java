package io.systole.protocol.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CibChangeKindTest {
  @ParameterizedTest
  @CsvSource({"TICKET, a ticket was changed", "REMOTE_CONNECTION, a remote node has connected"})
  void refutesThePlan(CibChangeKind change, String reason) {
    assertEquals(NeedForNewPlan.Level.REFUTED, change.level());
    assertEquals(reason, change.reason(""));
  }
}
