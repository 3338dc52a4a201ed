package io.systole.admin.change;

import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.operations;
import static io.systole.admin.Requests.place;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.restart;
import static io.systole.admin.Requests.role;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Range;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.ReportedFailure;
import io.systole.admin.actions.Restart;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.TemporaryStop;
import io.systole.admin.file.Apply;
import io.systole.admin.plan.Step;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibWithAclUser;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.acl.CibUser;
import io.systole.cib.edit.CibEdit;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An action is previewed and applied with its notes, its result and the rights of its caller. */
final class ChangesTest {

  private static final String TWO = "<p id='a'/><p id='b'/>";

  /** A cluster in which another change comes before each change whose number is in a range. */
  private static final class Overtaken extends SimulatedCluster {
    private final Range<Integer> overtaken;
    private int changes;

    Overtaken(Range<Integer> overtaken) {
      super(running(TWO).root());
      this.overtaken = overtaken;
    }

    @Override
    protected void changing() {
      if (overtaken.contains(++changes)) {
        interfere(new CibEdit.Bump());
      }
    }
  }

  @Test
  void eachKindOfStepIsExecutedAndNoneIsInAPreview() throws Exception {
    SimulatedCluster cluster = running(TWO);
    List<String> calls = new ArrayList<>();
    Action<String> action =
        target -> {
          target.access().setTransient("n1", "site", Optional.of("east"));
          target.call(
              () -> calls.add("called"),
              CibFragments.transientAttribute(target.cib(), "n1", "standby", Optional.of("on")));
          return "done";
        };
    assertEquals(
        Set.of("a"),
        cluster.preview(action).plan().caused().stream()
            .map(Step::resource)
            .collect(Collectors.toSet()));
    assertEquals(List.of(), calls);
    assertEquals("done", cluster.apply(action).result());
    assertEquals(List.of("called"), calls);
    assertTrue(CibFragments.isSetUntilReboot(cluster.root(), "1", "site"));
    assertEquals(List.of(), cluster.operations());
  }

  @Test
  void aRepeatedActionGivesItsNoteOnceAndItsRealVersion() throws Exception {
    Overtaken cluster = new Overtaken(Range.singleton(1));
    List<Preview> shown = new ArrayList<>();
    Action<CibVersion> noting =
        new Action<>() {
          @Override
          public CibVersion perform(ActionWorkingCopy target) throws AdminException {
            target.note("mind this");
            return meta("a", "priority=1").perform(target);
          }

          @Override
          public boolean isRepeatable() {
            return true;
          }
        };
    assertEquals(
        "0.3.0", Changes.apply(cluster, noting, Instant.now(), shown::add).result().toString());
    assertEquals("note: mind this", cluster.notices());
    assertEquals(2, shown.size());
    assertTrue(shown.getFirst().lines().contains("note: mind this"));
    assertFalse(shown.getFirst().lines().contains("The command takes these steps:"));
  }

  @Test
  void aPreviewedFileIsAppliedAgainWhileItsBasisHolds() throws Exception {
    Overtaken cluster = new Overtaken(Range.singleton(1));
    Apply.Applied applied =
        Changes.applyAsPreviewed(
            cluster, file(ShortXml.cib("<p id='a'/>")), Preview.basisOf(cluster.root()));
    assertEquals("0.3.0 true", applied.version() + " " + applied.changes());
    assertEquals(applied.version(), cluster.apply(file(cluster.root())).result().version());
  }

  @Test
  void theEndOfAHoldIsTriedTenTimes() throws Exception {
    Overtaken lucky = new Overtaken(Range.closed(2, 10));
    lucky.apply(delete("a"));
    lucky.noted("Waiting for a to stop");
    assertTrue(
        lucky
            .preview(delete("b"))
            .steps()
            .contains("End the temporary stop, and change the configuration"));
    Overtaken unlucky = new Overtaken(Range.closed(2, 11));
    assertThrows(AdminException.class, () -> unlucky.apply(delete("a")));
    assertEquals(12, unlucky.changes);
    unlucky.exports("+create a", "-cli-");
  }

  @Test
  void aHoldWithoutAnAnswerIsUndone() throws Exception {
    SimulatedCluster cluster =
        new SimulatedCluster(running(TWO).root()) {
          @Override
          protected void changed() throws AdminException {
            if (operations().size() == 1) {
              throw new AdminException(AdminException.Kind.TIMEOUT, "no answer", "");
            }
          }
        };
    assertEquals(
        "no answer",
        assertThrows(AdminException.class, () -> cluster.apply(restart("a"))).getMessage());
    assertEquals(List.of("stop a n1", "start a n1"), cluster.operations());
  }

  @Test
  void aHoldNeedsTheDaemonsOfThisNode() {
    new SimulatedCluster(running(TWO).root()) {
      @Override
      public Optional<String> redirection() {
        return Optional.of("CIB_port");
      }
    }.refuses(restart("a"), "names a server");
  }

  @Test
  void theClusterJudgesEachStepOfAPreview() throws Exception {
    SimulatedCluster cluster = running(TWO, acls("read /cib", "write b")).asAlice();
    for (Action<?> action : List.of(restart("a"), meta("a", "priority=1"))) {
      ActionWorkingCopy target = ActionWorkingCopy.read(cluster, cluster.cib());
      assertDoesNotThrow(() -> action.perform(target));
      assertThrows(AdminException.class, () -> cluster.preview(action));
    }
    assertEquals(Set.of("b"), cluster.preview(meta("b", "priority=1")).concerned());
  }

  @Test
  void aWaitJudgesWhatThePlanTouches() throws Exception {
    SimulatedCluster cluster =
        running(
            TWO + "<clone id='k'><p id='c'/></clone>",
            constraints("<rsc_order first='a' then='k'/>"));
    assertEquals(Set.of("a", "c"), cluster.apply(role("a", "Stopped")).expectation().resources());
    assertEquals(Set.of("a"), cluster.apply(role("a", "Stopped")).expectation().resources());
    assertEquals(
        Set.of("a", "b", "k", "c"), cluster.apply(_ -> "nothing").expectation().resources());
    assertEquals(Set.of("b"), saved(TWO).apply(meta("b", "priority=1")).expectation().resources());
    assertEquals(
        Set.of("a", "b"), saved("").apply(file(ShortXml.cib(TWO))).expectation().resources());
  }

  @Test
  void aMoveAndABanExplainThemselves() throws Exception {
    SimulatedCluster cluster =
        running(TWO, constraints("<rsc_location id='never' rsc='a' node='n2' score='-INFINITY'/>"));
    assertTrue(
        cluster.apply(place(false, "a", "n2")).result().explanation().toString().contains("never"));
    assertTrue(
        cluster.apply(place(true, "b", "n2")).result().explanation().toString().contains("n1"));
    cluster.refuses(place(true, "c", "n2"), "no resource 'c'");
    assertEquals(List.of(), BasicResourceActions.clear(cluster.cib(), cluster.root(), _ -> false));
    assertEquals(
        List.of("cli-prefer-a"),
        BasicResourceActions.clear(
            cluster.cib(), cluster.root(), one -> one.attribute("rsc", "").equals("a")));
    cluster.exports("+never", "-cli-prefer", "+cli-ban");
  }

  @Test
  void aStartNamesTheStopThatItEnds() throws Exception {
    Draft draft = new Draft(ShortXml.cib(TWO), Optional.empty());
    TemporaryStop.lasting(0, LIMIT).ban(draft, "a", Optional.empty());
    SimulatedCluster cluster = new SimulatedCluster(draft.cib());
    cluster.apply(role("a", "Stopped"));
    cluster.exports("+cli-restart-a", "+1970-01-01T00:10:01Z");
    assertEquals("a", cluster.apply(role("a", "Started")).result());
    cluster.noted("this ends the temporary stop cli-restart-a");
  }

  @Test
  void anErrorNamesNothingHidden() throws Exception {
    SimulatedCluster cluster =
        saved(
                TWO,
                constraints("<rsc_order id='secret' first='a' then='b'/>"),
                acls("write /cib", "deny secret"))
            .asAlice();
    String problem =
        assertThrows(AdminException.class, () -> cluster.apply(constraint("order", "b a", "")))
            .getMessage();
    assertTrue(problem.contains(AclVisibility.HIDDEN) && !problem.contains("secret"), problem);
  }

  @Test
  void anOutcomeNamesNothingHidden() throws Exception {
    SimulatedCluster cluster =
        running(TWO, acls("read /cib", "deny b", "deny //lrm_resource[@id='a']"));
    SuccessCriteria all =
        SuccessCriteria.NONE
            .with(words("a b"))
            .with(GoalState.stopped("a"))
            .with(GoalState.stopped("b"));
    assertEquals(
        "[Service[id=a, asWanted=true, nodes=[n1]], Service[id=b, asWanted=true, nodes=[n2]]]",
        Outcome.of(cluster.state(), all).services().toString());
    ClusterState state = cluster.state();
    ReportedFailure.record(
        cluster.cib(),
        state,
        ActivePrimitives.instances(state, "a").getFirst(),
        ActivePrimitives.node(state, "n1"));
    Outcome outcome =
        Outcome.of(
            cluster.state(),
            all,
            AclVisibility.of(cluster.root(), cluster.asAlice().cib().query("")));
    assertEquals(
        List.of(List.of(AclVisibility.HIDDEN)),
        outcome.services().stream().map(Outcome.Service::nodes).toList());
    assertEquals(List.of(), outcome.failures());
    assertEquals(List.of("a did not stop"), outcome.missed());
  }

  @Test
  void aBundleStopsAsAWholeAndItsResourceAlone() throws Exception {
    String bundle =
        "<bundle id='box'><podman image='i'/><network control-port='3121'/><p id='a'/></bundle>";
    SimulatedCluster cluster = running(bundle);
    assertEquals("a", cluster.apply(restart("a")).result());
    assertEquals(List.of("stop a box-0", "start a box-0"), cluster.operations());
    assertEquals("box", cluster.apply(restart("box")).result());
    assertEquals("Keep a, box stopped", cluster.preview(delete("a")).steps().getFirst());
    assertEquals("Keep box stopped", cluster.preview(delete("box")).steps().getFirst());
    assertEquals("Keep box stopped", cluster.preview(rename("box", "case")).steps().getFirst());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          c | <rsc_order first='g' then='vm'/> | c | false
          b c | <rsc_order first='g' then='vm'/> | b, c | false
          b | <rsc_order first='g' then='vm'/> | b | true
          a b c | <rsc_order first='g' then='vm'/> | a, b, c | true
          c | <rsc_order first='vm' then='g' symmetrical='false'/> | c | true
          c vm | <rsc_order first='g' then='vm'/> | c, vm | true
          """)
  void onlyAnAwaitedTailLeavesItsGroupToStop(String ids, String order, String names, boolean banned)
      throws Exception {
    SimulatedCluster cluster =
        running(
            "<group id='g'><p id='a'/><p id='b'/><p id='c'/></group><p id='vm'/>",
            constraints(order));
    ActionWorkingCopy target = ActionWorkingCopy.read(cluster, cluster.cib());
    CibVersion _ = delete(ids).perform(target);
    ChangeStep.Hold hold = assertInstanceOf(ChangeStep.Hold.class, target.steps().getFirst());
    assertEquals("Keep " + names + " stopped", hold.purpose());
    assertEquals(banned, hold.change().descendants().anyMatch(one -> one.is("rsc_location")));
  }

  @Test
  void aRestartOnAnotherNodeIsRefused() {
    running(TWO).refuses(new Restart("a", Optional.of("n2"), LIMIT, _ -> {}), "not running on n2");
  }

  @Test
  void aBasisWithoutSecretsHoldsForOneVersion() throws Exception {
    SimulatedCluster cluster = saved("<p id='a'><params password='x'/></p>");
    String basis = Preview.basisWithoutSecrets(cluster.root());
    assertEquals(
        basis, Preview.basisWithoutSecrets(ShortXml.cib("<p id='a'><params password='y'/></p>")));
    assertTrue(Preview.isBasisOf(basis, cluster.root()));
    cluster.interfere(new CibEdit.Bump());
    assertFalse(Preview.isBasisOf(basis, cluster.root()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <meta id='s' target-role='Started'/> | s | g | target-role | true
          <meta id='s' target-role='stopped'/> | s | g | target-role | false
          <meta id='s' target-role='Started'/> | c | g | target-role | false
          <meta id='s' note='Started'/> | s | g | note | false
          <meta id='s' target-role='Started'/> | s | a | target-role | false
          <meta id='s' target-role='Started'/> | g | g | target-role | false
          <meta id-ref='shared'/> | a | g | target-role | true
          <meta id-ref='shared'/> | c | g | target-role | false
          """)
  void onlyAHiddenContradictionOfAMemberCounts(
      String set, String denied, String id, String name, boolean refused) throws Exception {
    Element cib =
        ShortXml.cib(
            "<group id='g'><p id='a'>"
                + set
                + "</p></group><p id='c'><meta id='shared' target-role='Started'/></p>",
            acls("write /cib", "deny " + denied));
    CibWithAclUser view = CibWithAclUser.of(Cib.of(cib), CibUser.of("alice", List.of()));
    Executable check = () -> UnreadableElementGuard.checkMembers(view, id, name, "Stopped");
    if (refused) {
      assertThrows(AdminException.class, check);
    } else {
      assertDoesNotThrow(check);
    }
  }

  /** The visible value is already the wanted one, so the command has nothing to write. */
  @ParameterizedTest
  @CsvSource({"a", "g"})
  void aHiddenValueThatOverrulesAnUnchangedOneIsReported(String id) {
    Element cib =
        ShortXml.cib(
            "<group id='g'><meta target-role='Stopped'/><p id='a'><meta id-ref='first'/>"
                + "<meta target-role='Stopped'/></p></group><p id='c'>"
                + "<meta_attributes id='first' score='9'>"
                + "<nvpair id='runs' name='target-role' value='Started'/></meta_attributes></p>",
            acls("write /cib", "deny c"));
    new SimulatedCluster(cib)
        .asAlice()
        .refuses(
            BasicResourceActions.setMeta(id, "target-role", "Stopped"),
            "a hidden value or rule overrules target-role of a");
  }

  @ParameterizedTest
  @CsvSource({"Started", "Stopped"})
  void aValueThatAHiddenRuleGovernsIsRefused(String role) {
    Element cib =
        ShortXml.cib(
            "<p id='a'><meta_attributes id='own'><rule id='later' score='0'><date_expression"
                + " operation='in_range' start='2090-01-01' end='2090-12-31'/></rule>"
                + ("<nvpair id='role' name='target-role' value='" + role + "'/>")
                + "</meta_attributes></p>",
            acls("write /cib", "deny later"));
    new SimulatedCluster(cib)
        .asAlice()
        .refuses(
            BasicResourceActions.setMeta("a", "target-role", "Stopped"),
            "a hidden value or rule overrules target-role of a");
  }
}
