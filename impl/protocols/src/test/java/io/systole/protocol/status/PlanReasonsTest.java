package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.CibException;
import io.systole.protocol.planning.PlanDemand.Level;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PlanReasonsTest {
  private static final String TICKET = "<tickets><ticket_state id='t' granted='%s'/></tickets>";

  @Test
  void theSameStatusIsNoReason() throws Exception {
    assertEquals(List.of(), reasons(TICKET.formatted(true), TICKET.formatted(true)));
  }

  @Test
  void aTicketRefutesThePlan() throws Exception {
    assertEquals(
        refuted("a ticket was changed"), reasons(TICKET.formatted(true), TICKET.formatted(false)));
  }

  @Test
  void aNewConnectionRefutesThePlan() throws Exception {
    assertEquals(
        refuted("a remote node has connected"),
        reasons(
            RemoteSteps.remote("", ""),
            RemoteSteps.remote(RemoteNodeWriter.STARTED_BY + "='k'", "")));
  }

  private static List<StatusEffect> refuted(String reason) {
    return List.of(new StatusEffect.Plan(new PlannerEvent.PlanWanted(Level.REFUTED, reason)));
  }

  private static List<StatusEffect> reasons(String before, String after)
      throws XmlException, CibException {
    StatusStep step = RemoteSteps.dc(after);
    PlanReasons.noteChanges(step, CibDifference.between(RemoteSteps.dc(before).cib(), step.cib()));
    return step.end().effects();
  }
}
