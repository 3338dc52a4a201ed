package io.systole.protocol.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeKindTest {
  @ParameterizedTest
  @CsvSource({"TICKET, a ticket was changed", "REMOTE_CONNECTION, a remote node has connected"})
  void refutesThePlan(ChangeKind change, String reason) {
    assertEquals(PlanDemand.Level.REFUTED, change.level());
    assertEquals(reason, change.reason(""));
  }
}
