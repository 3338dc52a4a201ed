package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibException;
import io.systole.protocol.planning.CibChangeKind;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CibChangeReaderTest {
  private static final String TICKET = "<tickets><ticket_state id='t' granted='%s'/></tickets>";

  @Test
  void theSameStatusIsNoReason() throws Exception {
    assertEquals(List.of(), reasons(TICKET.formatted(true), TICKET.formatted(true)));
  }

  @Test
  void aTicketIsAChange() throws Exception {
    assertEquals(
        seen(CibChangeKind.TICKET), reasons(TICKET.formatted(true), TICKET.formatted(false)));
  }

  @Test
  void aNewConnectionIsAChange() throws Exception {
    assertEquals(
        seen(CibChangeKind.REMOTE_CONNECTION),
        reasons(
            RemoteCibs.remote("", ""),
            RemoteCibs.remote(RemoteNodeWriter.STARTED_BY + "='k'", "")));
  }

  private static List<StatusEffect> reasons(String before, String after)
      throws XmlException, CibException {
    return CibChangeReader.read(
        RemoteCibs.member(before).cib(),
        RemoteCibs.member(after),
        new StatusEvent.Expected(ImmutableSortedSet.of(), ImmutableList.of(), ImmutableList.of()));
  }

  private static List<StatusEffect> seen(CibChangeKind change) {
    return List.of(new StatusEffect.Plan(new PlannerEvent.ChangeSeen(change, "")));
  }
}
