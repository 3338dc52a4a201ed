package io.systole.admin.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreReplicaWaiterTest {

  @ParameterizedTest
  @CsvSource({
    "b, in, '', false, false",
    "b, out, '', false, true",
    "b, silent, needs-peer, false, true",
    "b, absent, '', false, true",
    "b, in, '', true, true",
    "c, out, '', false, false",
    "c, out, out, true, false",
    "b, out, needs-consent, false, false",
    "b, out, no-quorum, false, false"
  })
  void aStopWaitsForTheReplicasThatStay(
      String node, String standing, String reason, String changing, boolean waits) {
    Element store =
        Element.of("store", "changing", changing)
            .plus(Element.of("replica", "node", node, "standing", standing));
    Element answer = reason.isEmpty() ? store : store.plus(Element.of("waiting", "reason", reason));
    assertEquals(waits, StoreReplicaWaiter.isBehind(status(answer), List.of("b")));
  }

  @ParameterizedTest
  @CsvSource({
    "b, false, true, false",
    "c, false, false, true",
    "b, true, false, false",
    "c, true, false, false",
    "'', false, true, true"
  })
  void aChangeOfTheMembersCountsWhenItIsFinished(
      String member, String changing, boolean added, boolean removed) {
    Element store = Element.of("store", "changing", changing);
    StoreStatus status =
        status(member.isEmpty() ? store : store.plus(Element.of("member", "node", member)));
    assertEquals(added, StoreReplicaWaiter.hasChanged(status, "b", true));
    assertEquals(removed, StoreReplicaWaiter.hasChanged(status, "b", false));
  }

  private static StoreStatus status(Element answer) {
    return StoreStatus.read(answer, List.of("b", "c"), 1 << 20);
  }
}
