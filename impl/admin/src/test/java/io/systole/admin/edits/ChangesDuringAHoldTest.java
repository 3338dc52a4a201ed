package io.systole.admin.edits;

import static io.systole.admin.SimulatedCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.nodes.NodeActions;
import io.systole.cib.Author;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another change comes while a command holds something, and then that command is killed. */
final class ChangesDuringAHoldTest {
  private final SimulatedCluster cluster =
      SimulatedCluster.running("<group id='g'><p id='db'/><p id='web'/></group><p id='standby'/>");

  @ParameterizedTest
  @ValueSource(strings = {NodeActions.STANDBY, NodeActions.MAINTENANCE})
  void aNodeKeepsItsAttribute(String name) throws Exception {
    cluster.apply(NodeActions.holdInStandby("n2"));
    cluster.apply(NodeActions.set("n2", name, true));
    abandon();
    cluster.exports("+" + name + "=true");
  }

  @Test
  void unstandbyEndsTheHoldOfItsNodeOnly() throws Exception {
    cluster.apply(NodeActions.holdInStandby("n2"));
    cluster.apply(NodeActions.set("n1", NodeActions.STANDBY, false));
    assertFalse(TemporaryChanges.ids(cluster.root()).isEmpty());
    cluster.apply(NodeActions.set("n2", NodeActions.STANDBY, false));
    assertEquals(Set.of(), TemporaryChanges.ids(cluster.root()));
  }

  @Test
  void aMemberThatIsSetAsideKeepsItsOptions() throws Exception {
    hold(draft -> TemporaryStop.setAside(draft, List.of("web")));
    cluster.apply(BasicResourceActions.setMeta("web", "priority", "7"));
    cluster.apply(BasicResourceActions.setMeta("web", "target-role", "Stopped"));
    abandon();
    assertEquals("priority=7 target-role=Stopped", cluster.values("web"));
  }

  @Test
  void aMemberReturnsToItsRenamedGroup() throws Exception {
    hold(draft -> TemporaryStop.setAside(draft, List.of("web")));
    cluster.apply(new RenameResource("g", "h"));
    abandon();
    assertEquals(2, cluster.find("h").orElseThrow().children("primitive").size());
  }

  /** The record of a command would postpone each automatic revert, and hide it from an export. */
  @Test
  void aMemberWhoseGroupHasGoneBelongsToNoCommand() throws Exception {
    hold(draft -> TemporaryStop.setAside(draft, List.of("web")));
    cluster.apply(new Ungroup("g"));
    assertTrue(TemporaryChanges.byCommand(cluster.root()).isEmpty());
    cluster.exports("+web");
    assertEquals("target-role=Stopped", cluster.values("web"));
    cluster.apply(BasicResourceActions.setMeta("web", "target-role", "Started"));
    assertEquals("target-role=Started", cluster.values("web"));
  }

  @Test
  void theBansThatMembersInheritEndToo() throws Exception {
    hold(draft -> ban(draft, "g"));
    cluster.apply(new Ungroup("g"));
    abandon();
    assertEquals(Set.of(), TemporaryChanges.ids(cluster.root()));
  }

  @Test
  void anUpdateLeavesTheBanOfAResourceCalledStandby() throws Exception {
    hold(draft -> ban(draft, "standby"));
    cluster.apply(NodeActions.holdInStandby("n2"));
    assertEquals(2, TemporaryChanges.byCommand(cluster.root()).size());
  }

  @Test
  void aHoldThatAnOlderCopyBringsBackEndsAgain() throws Exception {
    cluster.apply(NodeActions.holdInStandby("n2"));
    Element shadow = cluster.root();
    abandon();
    changeTo(shadow, Author.Simple.SCRIPT);
    abandon();
    assertEquals(Set.of(), TemporaryChanges.ids(cluster.root()));
  }

  private interface Hold {
    void edit(Draft draft) throws AdminException;
  }

  private static void ban(Draft draft, String id) {
    TemporaryStop.lasting(Instant.now().getEpochSecond(), LIMIT).ban(draft, id, Optional.empty());
  }

  private void hold(Hold hold) throws AdminException {
    Draft draft = new Draft(cluster.root(), Optional.empty());
    hold.edit(draft);
    changeTo(draft.cib(), new Author.Command("n1", "1", ""));
  }

  /** Does what a CIB manager does when all commands have gone. */
  private void abandon() throws AdminException {
    Element cib = cluster.root();
    changeTo(
        TemporaryChanges.undone(cib, TemporaryChanges.byCommand(cib)::containsValue),
        Author.Simple.CLUSTER);
  }

  private void changeTo(Element cib, Author author) throws AdminException {
    CibChange change = CibChange.of(ConfigurationEdits.between(cluster.root(), cib));
    Element _ = cluster.cib().change(CibEditCodec.write(change.from(author)));
  }
}
