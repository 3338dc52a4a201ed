package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Families;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.RequiredPlacement;
import io.systole.scheduler.preferences.StateAfterDuties;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan compares the stored duties with the calls that nodes have reported since. */
class StoredDutiesTest {
  private static final String LATER = "transition-key=9:9:0:later";

  private final CibBuilder cib = CibBuilder.nodes("n1", "n2", "n3").resources(primitive("app"));
  private List<Duty> stored = List.of();
  private ClusterState cluster = read();

  @ParameterizedTest
  @CsvSource({
    "start=0, stop, '', open",
    "promote=0, stop, demote=0, open",
    "start=0, stop, stop=0, done",
    "start=0, stop, stop=1, closed",
    "monitor=7, stop, '', unshown",
    "promote=0, demote, '', open",
    "promote=0, demote, demote=0, done",
    "start=0, demote, '', unshown",
    "monitor=7, demote, '', closed",
    "monitor=7, start, '', open",
    "monitor=7, start, start=0, closed",
    "start=0, promote, '', open",
    "promote=0, promote, '', unshown",
    "start=0, promote, promote=0, done"
  })
  void aDutyIsOpenUntilItsCall(String before, String task, String since, String wanted) {
    promotable("clone-max=1").ran("n1", "db", before);
    owe("db " + task + " n1");
    if (!since.isEmpty()) {
      cib.ran("n1", "db", since, LATER);
      stored = regrounded();
    }
    Duties duties = duties();
    Resource db = resource("db:0");
    String state =
        duties.isOpen(db, Task.of(task), node("n1"))
            ? (duties.unshown().isEmpty() ? "open" : "unshown")
            : (duties.hasDone(db, Task.of(task), node("n1")) && !task.equals("start")
                ? "done"
                : "closed");
    assertEquals(wanted, state);
    assertFalse(
        duties.isOpen(db, Task.of(task), node("n2"))
            || duties.hasDone(db, Task.of(task), node("n2")));
    assertFalse(duties.hasDone(db, task.equals("stop") ? Task.DEMOTE : Task.STOP, node("n1")));
  }

  @ParameterizedTest
  @CsvSource({"start=0, false", "promote=0, true"})
  void anInstanceInDoubtOwesADemotionOnlyIfItMayBePromoted(String last, boolean open) {
    promotable("clone-max=1")
        .ran("n1", "db", last, HistoryEntry.PROJECTED + "=" + HistoryEntry.POSSIBLY_ACTIVE);
    owe("db demote n1");
    assertEquals(open, duties().isOpen(resource("db:0"), Task.DEMOTE, node("n1")));
  }

  /** A DC of a later release has to compute the same digest, or it drops the stored duties. */
  @Test
  void theStoredDigestOfARecoveryKeepsItsValue() {
    promotable("clone-max=2").ran("n1", "db", "promote=0").ran("n2", "db", "start=0");
    cib.constraints(with("app", "dbs"), at("app", "n2", "50"));
    owe("db demote n1; db stop n1");
    assertEquals(
        List.of("81290d91e00ff42ecc3bf5ae5ad9c8d1"),
        stored.stream().map(Duty::grounds).filter(digest -> !digest.isEmpty()).distinct().toList());
  }

  @Test
  void aFencingTakesThePlaceOfTheStopOfAnInactiveInstance() {
    promotable("clone-max=2").ran("n1", "db", "start=0").state("n2", LedgerCib.DOWN);
    owe("db stop n1; db stop n2; db start n3");
    assertEquals(
        List.of("db:1 n2"),
        duties().fenced().stream().map(one -> one.resource().id() + " " + one.node()).toList());
  }

  @Test
  void aStopIsAboutTheInstanceOnItsNode() {
    promotable("clone-max=3").ran("n1", "db", "start=0").ran("n2", "db", "start=0");
    cib.ran("n3", "db", "monitor=7");
    owe("db stop n2; db stop n3");
    Duties duties = duties();
    assertFalse(duties.owes(resource("db:0"), Duty.Kind.STOP));
    assertTrue(duties.owes(resource("db:1"), Duty.Kind.STOP));
    assertEquals("db:2", duties.unshown().getFirst().resource().id());
    assertTrue(duties.stops(resource("dbs")));
    assertFalse(duties.stops(resource("app")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1 n2 | db start n3                                       | n1 n2 n3
          n1    | db start n3; db start n2                          | n1 n3 n2
          n1    | db start n2                                       | n1 n2 any
          n1 n2 | db stop n1                                        | ends n2 ends
          n1 n2 | db stop n1; db stop n2; db start n3               | n3 ends ends
          n1 n2 | db stop n1; db stop n2; db start n3; db migrate n2 | ends n3 ends
          """)
  void theInstancesShareTheNodesOfTheOutcome(String running, String duties, String goals) {
    promotable("clone-max=3");
    Splitter.on(' ').split(running).forEach(node -> cib.ran(node, "db", "start=0"));
    owe(duties);
    assertEquals(goals, goals("db:0", "db:1", "db:2"));
  }

  @Test
  void anActiveInstanceGetsAFreeNodeBeforeAnInactiveOneAndAStuckOneGetsNone() {
    cib.resources(cloned("dbs", group("g", primitive("db"), primitive("log"))));
    cib.constraints(order("dbs", "app")).attribute("n1", "maintenance", "true");
    cib.ran("n1", "db", "start=0").ran("n2", "db", "start=0").ran("n2", "log", "start=0");
    owe("db stop n1; db stop n2; log stop n2; db start n3");
    assertEquals("any n3 n3 ends", goals("g:0", "g:1", "db:1", "log:1"));
  }

  @Test
  void theMembersOfAnInstanceThatStaysGetItsNode() {
    cib.resources(cloned("dbs", group("g", primitive("db"), primitive("log")), "clone-max=1"));
    cib.constraints(order("dbs", "app")).ran("n1", "db", "start=0").ran("n2", "db", "start=0");
    owe("db stop n2");
    assertEquals("n1 n1 any any", goals("g:0", "db:0", "log:0", "g:1"));
  }

  @Test
  void aPrimitiveEndsOnlyIfItsStopIsOwed() {
    cib.resources(primitive("db"), primitive("log"));
    cib.constraints(order("db", "app"), order("log", "app")).ran("n1", "db", "monitor=7");
    owe("db stop n1");
    assertEquals("ends any", goals("db", "log"));
  }

  @ParameterizedTest
  @CsvSource({"db start n2, true", "db start n2; db migrate n2, false", "db start n3, false"})
  void aMoveThatWasPlannedAsARestartStaysOne(String duties, boolean ruledOut) {
    cib.resources(primitive("db")).constraints(order("db", "app")).ran("n1", "db", "start=0");
    owe(duties + "; db stop n1");
    Duties read = duties();
    assertEquals(ruledOut, read.rulesOutMigration(resource("db"), node("n2")));
    assertEquals(!duties.endsWith("n3"), read.startsOn(resource("db"), node("n2")));
    assertFalse(read.isOwedMore(resource("db")));
  }

  @ParameterizedTest
  @CsvSource({"db start n1, true", "db stop n1; db start n1, false", "db promote n1, false"})
  void aResourceHasStartedIfNoStopIsOpen(String duties, boolean started) {
    promotable("clone-max=1").ran("n1", "db", "start=0");
    owe(duties);
    Duties read = duties();
    assertEquals(started, read.hasStarted(resource("db:0")));
    assertFalse(read.startsOn(resource("db:0"), node("n1")));
  }

  @ParameterizedTest
  @CsvSource({
    "start=0, db promote n1, true, true",
    "promote=0, db start n1, true, false",
    "promote=0, db demote n1, false, false",
    "promote=0, db promote n1; db demote n1, true, false",
    "monitor=7, db start n1, false, true"
  })
  void aPromotionIsOwedOrKept(String history, String duties, boolean promotes, boolean more) {
    promotable("clone-max=1").ran("n1", "db", history);
    owe(duties);
    Duties read = duties();
    assertEquals(promotes, read.promotes(resource("db:0"), node("n1")));
    assertEquals(more, read.isOwedMore(resource("db:0")));
  }

  @Test
  void anUnmanagedInstanceIsNotChosenForItsRole() {
    promotable("is-managed=false").ran("n1", "db", "promote=0");
    owe("");
    assertFalse(duties().promotes(resource("db:0"), node("n1")));
  }

  @Test
  void aResultServesAFamilyIfItHasAllOpenActivations() {
    promotable("clone-max=1").ran("n1", "db", "start=0");
    owe("db promote n1; db demote n2");
    Duties duties = duties();
    StateAfterDuties planned = StateAfterDuties.empty();
    planned.add(resource("app"), node("n1"), false);
    assertEquals(Set.of(), duties.servedBy(planned));
    planned.add(resource("db:0"), node("n1"), true);
    assertEquals(Set.of(duties.family(resource("dbs"))), duties.servedBy(planned));
  }

  @Test
  void dutiesBindOnlyTheirFamilyAndOnlyALivePlan() {
    cib.resources(primitive("db"), primitive("far")).constraints(with("db", "app"));
    assertFalse(duties().bindAny());
    owe("");
    Duties duties = duties();
    assertTrue(duties.bindAny() && duties.bind(resource("db")) && !duties.bind(resource("far")));
    assertEquals(
        Set.of("far"),
        duties.unbound(cluster, Preferences.of(cluster), steps("far start n1; db start n1")));
    Element plain = cluster.cib().without(ClusterState.FOR_LIVE_PLAN);
    assertEquals(List.of(), Duties.stored(ClusterState.read(plain, 0, Origin.LIVE)));
  }

  @Test
  void dutiesWithoutGroundsEndNoOthers() {
    owe("");
    stored = ImmutableList.copyOf(Iterables.concat(stored, steps("app clear n2; app fence n3")));
    Duties duties = duties();
    assertTrue(duties.bindAny());
    assertEquals(
        List.of(false, true, false),
        Stream.of("n1", "n2", "n3")
            .map(one -> duties.owesCleanup(resource("app"), node(one)))
            .toList());
    assertFalse(Duties.isReview(cluster));
  }

  @Test
  void dutiesKeepTheirPlaces() {
    promotable("clone-max=3");
    owe("db start n3; db start n2");
    Duties duties = duties();
    assertEquals(1, duties.place(resource("db:0"), Duty.Kind.START, node("n2")));
    assertEquals(
        List.of(0, 1, -1),
        steps("db start n3; db start n2; db start n1").stream().map(duties::place).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clone-max=2                        | db stop n1; db start n2                | true
          clone-max=1                        | db stop n1; db start n2                | false
          clone-max=3                        | db start n2                            | false
          target-role=Stopped                | db stop n1                             | false
          is-managed=false                   | db start n2                            | false
          promotable=true                    | db start n2                            | true
          promotable=true                    | db promote n1                          | false
          promotable=true promoted-max=2     | db promote n1                          | false
          """)
  void aFamilyWithRoomForMoreOwesAReview(String meta, String duties, boolean reviewed) {
    cib.resources(
        cloned("dbs", primitive("db"), Splitter.on(' ').splitToList(meta).toArray(String[]::new)));
    cib.constraints(order("dbs", "app")).ran("n1", "db", "start=0");
    owe(duties);
    assertEquals(reviewed, owesReview());
  }

  @ParameterizedTest
  @CsvSource({"-1, false", "0, true"})
  void onlyAnAllowedNodeIsRoom(String score, boolean reviewed) {
    cib.resources(cloned("dbs", primitive("db"))).attribute("n1", "standby", "true");
    cib.constraints(order("dbs", "app"), at("dbs", "n3", score)).ran("n1", "db", "start=0");
    owe("db stop n1; db start n2");
    assertEquals(reviewed, owesReview());
  }

  @Test
  void aStopOnAnotherNodeWasNotOwed() {
    cib.resources(primitive("db")).constraints(order("db", "app"));
    cib.ran("n1", "db", "start=0").ran("n2", "db", "stop=0", LATER);
    owe("db stop n1");
    assertFalse(duties().hasDone(resource("db"), Task.STOP, node("n2")));
  }

  @Test
  void stepsThatWereOwedBeforeChangeNoStoredDuty() {
    owe("");
    cib.ran("n1", "app", "monitor=7", LATER);
    cluster = read();
    assertEquals(stored, restated(steps("app start n1")));
  }

  @Test
  void anAimForACloneIsOneForItsInstances() {
    promotable("clone-max=1").resources(group("g", primitive("log")));
    cib.ran("n1", "db", "start=0").ran("n1", "log", "start=0");
    cib.resources(cloned("webs", primitive("web"))).ran("n1", "web", "start=0");
    cluster = read();
    Duties duties =
        Preferences.towards(
                cluster, new RequiredPlacement(Set.of("dbs", "g"), StateAfterDuties.empty()))
            .duties();
    assertEquals(
        List.of(true, false, false),
        Stream.of("db:0", "log", "web:0").map(this::resource).map(duties::ends).toList());
  }

  @Test
  void aMachineIsTiedToItsConnectionAndToWhatRunsInItsGuest() {
    cib.resources(primitive("box", "remote-node=g"), primitive("db"));
    cib.ran("n1", "box", "start=0").connected("n1", "g", "start=0").ran("g", "db", "start=0");
    assertEquals(Set.of("box", "g", "db"), family("box"));
  }

  @Test
  void aContainerIsTiedToItsUnmanagedContent() {
    cib.resources(primitive("box"), primitive("db", "container=box", "is-managed=false"));
    assertEquals(Set.of("box", "db"), family("box"));
  }

  @Test
  void oneMemberStandsForAFamily() {
    cib.resources(primitive("box"), primitive("db", "container=box"));
    cluster = read();
    Families families = Families.of(cluster, Preferences.of(cluster));
    assertEquals(families.representative(resource("box")), families.representative(resource("db")));
    assertEquals(resource("app"), families.representative(resource("app")));
  }

  @Test
  void theSetsOfOneOrderingAreTiedToNoOthers() {
    Stream.of("a", "b", "c", "x", "y").forEach(id -> cib.resources(primitive(id)));
    cib.constraints(anyOf("a", "b", "app"), anyOf("x", "y", "c"));
    assertEquals(Set.of("a", "b", "app"), family("app"));
    owe("");
    assertTrue(duties().bind(resource("a")));
  }

  private static String anyOf(String one, String other, String then) {
    return """
    <rsc_order id='o-%3$s'>
      <resource_set id='s-%3$s' sequential='false' require-all='false'>
        <resource_ref id='%1$s'/><resource_ref id='%2$s'/></resource_set>
      <resource_set id='t-%3$s'><resource_ref id='%3$s'/></resource_set></rsc_order>
    """
        .formatted(one, other, then);
  }

  private Set<String> family(String member) {
    return duties().unbound(cluster, Preferences.of(cluster), steps(member + " start n1"));
  }

  @Test
  void theBanOfAResourceThatIsActiveTwiceEndsWithoutBeingACause() {
    cib.resources(primitive("db", "multiple-active=stop_only")).constraints(order("db", "app"));
    cib.ran("n1", "db", "start=0").ran("n2", "db", "start=0");
    owe("db stop n1; db stop n2");
    cib.ran("n1", "db", "stop=0", LATER);
    assertTrue(duties().bindAny());
  }

  @ParameterizedTest
  @CsvSource({"stop_only, db stop n1; db start n2", "stop_start, db stop n1; db stop n2"})
  void aScoreOfAnyOtherResourceIsACause(String policy, String duties) {
    cib.resources(primitive("db", "multiple-active=" + policy)).constraints(order("db", "app"));
    owe(duties);
    cib.constraints(at("db", "n3", "5"));
    assertFalse(duties().bindAny());
  }

  @Test
  void theNumberThatAnUnmanagedInstanceInheritsIsNoCause() {
    cib.resources(cloned("dbs", primitive("db"), "clone-max=1")).constraints(order("dbs", "app"));
    cib.attribute("n2", "maintenance", "true");
    cib.ran("n1", "db", "start=0").ran("n2", "db", "start=0");
    owe("db stop n1");
    cib.ran("n1", "db", "stop=0", LATER);
    assertTrue(duties().bindAny());
  }

  @Test
  void anotherScoreForThePromotedRoleIsACause() {
    promotable("clone-max=1").attribute("n1", "speed", "1");
    cib.constraints(
        "<rsc_location id='l' rsc='dbs'><rule id='r' role='Promoted' score-attribute='speed'>"
            + "<expression id='e' attribute='speed' operation='defined'/></rule></rsc_location>");
    owe("");
    cib.status("n1", "speed", "2");
    assertFalse(duties().bindAny());
  }

  private boolean owesReview() {
    return stored.stream().anyMatch(one -> one.task() == Duty.Kind.REVIEW);
  }

  private CibBuilder promotable(String meta) {
    return cib.resources(cloned("dbs", primitive("db"), "promotable=true", meta))
        .constraints(order("dbs", "app"));
  }

  /** Stores these duties. A start of {@code app} keeps their family bound. */
  private void owe(String text) {
    cluster = read();
    stored = restated(steps(text + "; app start n1"));
  }

  /** A failure is a cause, which these tests are not about. */
  private List<Duty> regrounded() {
    List<Duty> steps = stored.stream().filter(one -> one.task() != Duty.Kind.REVIEW).toList();
    stored = List.of();
    cluster = read();
    return restated(steps);
  }

  private List<Duty> restated(List<Duty> steps) {
    Preferences preferences = Preferences.of(cluster);
    return preferences.duties().restated(cluster, preferences, steps);
  }

  private List<Duty> steps(String text) {
    return Splitter.on(';')
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(text)
        .map(Splitter.on(' ')::splitToList)
        .map(words -> {
          Node node = node(words.get(2));
          return new Duty(
              words.get(0),
              new NodeName(node.name()),
              Duty.Kind.valueOf(Ascii.toUpperCase(words.get(1))),
              Duties.lastCall(
                  new LedgerNameResolver(cluster).on(words.get(0), node).orElseThrow(), node),
              "");
        })
        .toList();
  }

  private String goals(String... ids) {
    Duties duties = duties();
    return Stream.of(ids)
        .map(this::resource)
        .map(one -> duties.goal(one).map(Node::name).orElse(duties.ends(one) ? "ends" : "any"))
        .collect(joining(" "));
  }

  private Duties duties() {
    cluster = read();
    return Preferences.of(cluster).duties();
  }

  private ClusterState read() {
    Element whole =
        ResourceHistoryElements.changed(
            cib.build(), "status", status -> DutySection.with(status, stored));
    return ClusterState.read(whole.with(ClusterState.FOR_LIVE_PLAN, "true"), 0, Origin.LIVE);
  }

  private Resource resource(String id) {
    return requireNonNull(cluster.resource(id));
  }

  private Node node(String name) {
    return requireNonNull(cluster.node(name));
  }
}
