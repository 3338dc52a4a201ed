package io.systole.admin.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Action;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.edits.DeleteResources;
import io.systole.admin.plan.TransitionSequence;
import io.systole.cib.edit.CibEdit;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves without a destination, and for a time. */
final class MoveTest {

  private final Instant now = Instant.now();

  private BasicResourceActions.Term term(String text) throws AdminException {
    return BasicResourceActions.Term.parse(now, Optional.of(text));
  }

  @ParameterizedTest
  @CsvSource({"90, 90", "30min, 1800", "1H, 3600", "2d, 172800", "1 day, 86400", "PT5M, 300"})
  void aBanEndsAfterItsTime(String text, long seconds) throws Exception {
    SimulatedCluster cluster =
        SimulatedCluster.running(
            "<p id='a'/>", ShortXml.constraints("<rsc_location rsc='a' node='n1' score='5'/>"));
    cluster.apply(BasicResourceActions.moveAway("a", term(text)));
    long end = now.getEpochSecond() + seconds;
    assertEquals(
        List.of("n2"),
        ActivePrimitives.places(
            TransitionSequence.of(cluster.root(), end - 1, Origin.LIVE).rest(), "a"));
    assertEquals(
        List.of("n1"),
        ActivePrimitives.places(
            TransitionSequence.of(cluster.root(), end + 1, Origin.LIVE).rest(), "a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1h", "soon", "367d", "99999999999999999999d"})
  void aWrongTimeIsRefused(String text) {
    assertThrows(AdminException.class, () -> term(text));
  }

  @Test
  void aLaterMoveReplacesTheTimeOfAnEarlierOne() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.running("<p id='a'/>");
    cluster.apply(
        BasicResourceActions.place(
            false, "a", "n2", new BasicResourceActions.Term(now, Optional.empty())));
    Element lasting = cluster.configured();
    cluster.apply(BasicResourceActions.place(true, "a", "n2", term("1h")));
    cluster.apply(BasicResourceActions.place(false, "a", "n2", term("1h")));
    cluster.exports("+date_expression", "-cli-ban");
    cluster.apply(
        BasicResourceActions.place(
            false, "a", "n2", new BasicResourceActions.Term(now, Optional.empty())));
    assertEquals(lasting, cluster.configured());
  }

  @Test
  void aBatchMovesAResourceAwayFromWhereItRanBeforeTheTemporaryStop() throws Exception {
    SimulatedCluster cluster =
        SimulatedCluster.running("<group id='g'><p id='a'/><p id='b'/></group>");
    assertEquals(List.of("n1"), ActivePrimitives.places(cluster.state(), "b"));
    Action<?> delete =
        new StopBeforeEdit(
            new DeleteResources(ImmutableList.of("a")), false, SimulatedCluster.LIMIT);
    cluster.apply(
        new EditBatch(
            List.of(BasicResourceActions.moveAway("g", term("1h")), delete),
            SimulatedCluster.LIMIT));
    assertEquals(List.of("n2"), ActivePrimitives.places(cluster.state(), "b"));
  }

  @Test
  void aBatchMakesNoBanIfTheDestinationIsLostDuringItsStop() throws Exception {
    SimulatedCluster cluster =
        new SimulatedCluster(ShortXml.cib("<group id='g'><p id='a'/><p id='b'/></group>")) {
          @Override
          protected void changed() {
            Element lost =
                Element.of(
                    "node_state",
                    "id",
                    "2",
                    "in_ccm",
                    "false",
                    "crmd",
                    "offline",
                    "join",
                    "down",
                    "expected",
                    "down");
            interfere(new CibEdit.Modify("status", lost, false));
          }
        }.atRest();
    Element before = cluster.configured();
    Action<?> delete =
        new StopBeforeEdit(
            new DeleteResources(ImmutableList.of("a")), false, SimulatedCluster.LIMIT);
    EditBatch batch =
        new EditBatch(
            List.of(BasicResourceActions.moveAway("g", term("1h")), delete),
            SimulatedCluster.LIMIT);
    AdminException refusal = assertThrows(AdminException.class, () -> cluster.apply(batch));
    assertEquals(
        "the cluster has changed during the stop, and g would now run nowhere",
        refusal.getMessage());
    assertEquals(before, cluster.configured());
    assertEquals(List.of("n1"), ActivePrimitives.places(cluster.state(), "b"));
  }

  @Test
  void aMoveAwayNeverStopsAResource() throws Exception {
    SimulatedCluster cluster =
        SimulatedCluster.running(
            "<p id='a'/><p id='off'><meta target-role='Stopped'/></p><clone id='c'><p id='b'/></clone>");
    cluster.apply(BasicResourceActions.moveAway("a", term("1h")));
    cluster.refuses(BasicResourceActions.moveAway("a", term("1h")), "no other node can run it");
    cluster.refuses(BasicResourceActions.moveAway("off", term("1h")), "runs nowhere");
    cluster.refuses(BasicResourceActions.moveAway("c", term("1h")), "runs on n1, n2");
  }
}
