package io.systole.admin.change;

import static io.systole.admin.SimulatedCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.admin.BusyCib;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.Restart;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.status.WaitForIdle;
import io.systole.admin.status.WaitForIdle.Work;
import io.systole.cib.edit.CibEdit;
import io.systole.testing.cibs.Laws;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The waits of an action include the members of a group that the user cannot see. */
final class HiddenMembersTest {

  private static final String RESOURCES = "<group id='g'><p id='a'/><p id='b'/></group><p id='c'/>";

  private static Element hiding(String... ids) {
    return Laws.denying(
        SimulatedCluster.running(RESOURCES).root(),
        Stream.of(ids).map(id -> "//*[@id='" + id + "']").toList());
  }

  @Test
  void aRestartFailsIfAHiddenMemberHasNotStopped() {
    Element before = hiding("a");
    SimulatedCluster cluster =
        new SimulatedCluster(before) {
          @Override
          public Element settled(Set<String> primitives, Duration limit) throws AdminException {
            Element stopped = root().child("status").orElseThrow();
            interfere(new CibEdit.Replace("status", withHistoryOfA(stopped, before)));
            return super.settled(primitives, limit);
          }
        }.as("nobody");
    AdminException failure = assertThrows(AdminException.class, () -> cluster.apply(restart()));
    assertEquals("g did not stop", failure.getMessage());
  }

  @Test
  void aGroupRestartsAlthoughAllItsMembersAreHidden() throws AdminException {
    SimulatedCluster cluster = new SimulatedCluster(hiding("a", "b")).as("nobody");
    assertEquals("g", cluster.apply(restart()).result());
    assertEquals(
        "stop b, stop a, start a, start b",
        String.join(", ", cluster.operations()).replaceAll(" n.", ""));
  }

  /** The first member fails to start in the first row, and the last member in the second. */
  @ParameterizedTest
  @CsvSource({"a, a b, g", "b, a, b"})
  void aRestartFailsIfAMemberStaysDown(String down, String hidden, String named) {
    Element ban = Element.of("rsc_location", "rsc", down, "score", "-INFINITY");
    SimulatedCluster cluster =
        new SimulatedCluster(hiding(hidden.split(" "))) {
          private boolean banned;

          @Override
          protected void changed() {
            for (String node : banned ? List.<String>of() : CibFragments.nodeNames(root())) {
              Element one = ban.with("node", node).with("id", "ban-" + node);
              interfere(new CibEdit.Create("constraints", one));
            }
            banned = true;
          }
        }.as("nobody");
    AdminException failure = assertThrows(AdminException.class, () -> cluster.apply(restart()));
    assertEquals(named + " did not start", failure.getMessage());
  }

  @ParameterizedTest
  @CsvSource({"db, false", "mail, true"})
  void aWaitIncludesTheOperationsOfHiddenMembers(String id, boolean settled) throws Exception {
    Element busy =
        new BusyCib()
            .resource("db", "n1")
            .resource("mail", "n1")
            .resource("web", "n1")
            .started("db", "n1")
            .started("mail", "n1")
            .runs("web", "start", "n1")
            .build();
    Element resources = busy.at("configuration", "resources").orElseThrow();
    Element group =
        Element.of("group", "id", "g")
            .withChildren(
                resources.children().stream().filter(one -> one.id().matches("db|web")).toList());
    SimulatedCluster cluster =
        new SimulatedCluster(Laws.denying(busy, List.of("//*[@id='web']"))).as("nobody");
    cluster.interfere(
        new CibEdit.Replace(
            "resources", resources.withoutChildren(group.children()::contains).plus(group)));
    Work work =
        cluster
            .cib()
            .askIfRestricted(new WaitForIdle.WorkLeft(Optional.of(Set.of(id))))
            .orElseThrow();
    assertEquals(settled, work == Work.NONE);
  }

  private static Restart restart() {
    return new Restart("g", Optional.empty(), LIMIT, _ -> {});
  }

  private static Element withHistoryOfA(Element part, Element before) {
    if (part.is("lrm_resource") && part.id().equals("a")) {
      return before
          .descendants()
          .filter(one -> one.is("lrm_resource") && one.id().equals("a"))
          .filter(one ->
              one.descendants().anyMatch(op -> op.attribute("operation", "").equals("start")))
          .findFirst()
          .orElseThrow();
    }
    return part.withChildren(
        part.children().stream().map(child -> withHistoryOfA(child, before)).toList());
  }
}
