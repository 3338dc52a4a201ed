package io.systole.admin.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.timeline.Timeline;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.node.journal.ClusterEvent.News;
import io.systole.node.journal.JournalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Times are in seconds. The resources {@code ip} and {@code web} are the service {@code site}. */
final class IncidentsTest {

  private final List<JournalEntry> entries = new ArrayList<>();

  @Test
  void aLostNodeIsOneIncidentAlthoughAllNodesRecordIt() {
    record(10, "n1", left("n3", true, "ip", "web"));
    record(11, "n2", left("n3", true, "ip", "web"));
    record(11, "n3", left("n1", false, "db"));
    record(12, "n1", new ClusterEvent.FencingRequested("n3", "off"));
    record(13, "n1", change("0.5.0", "n1", true));
    plan(14, "ip", "web");
    record(15, "n1", fenced("n3", true));
    record(16, "n2", fenced("n3", true));
    ended(17, "ip", "start");
    ended(19, "web", "start");
    assertEquals(List.of("n3 was lost: site 9000"), incidents());
    assertEquals(
        List.of(
            "detection (at most) 2000",
            "wait 2000",
            "fence n3 3000",
            "wait 1000",
            "start ip on n1 1000",
            "wait 1000",
            "start web on n1 1000"),
        newest().phases().stream().map(phase -> phase.label() + " " + phase.millis()).toList());
    assertEquals("start 2 s, fence 3 s, wait 4 s", newest().outages().getFirst().sharesText());
    assertEquals(List.of("n3 has not returned"), tasks());
    assertEquals("n3 was lost; this interrupts site", causeOf("plans: ip"));
    assertEquals("plans: web", causeOf("web_start_0"));
  }

  @Test
  void evidenceIsShownAndBoundsTheDetection() {
    record(9, "n1", new ClusterEvent.NodeFoundOff("n3", ImmutableList.of("a", "b"), 400));
    record(10, "n1", left("n3", true));
    assertEquals("n3 was lost, n3 is off, as shown by a and b", newest().summary());
    assertEquals(1400, newest().phases().getFirst().millis());
  }

  @Test
  void oldEvidenceExplainsNoLoss() {
    record(1, "n1", new ClusterEvent.NodeFoundOff("n3", ImmutableList.of("a"), 400));
    record(10, "n1", left("n3", true));
    assertEquals("n3 was lost", newest().summary());
  }

  @Test
  void theReturnOfANodeAndTheMoveBackAreNoOutage() {
    record(10, "n1", left("n3", true, "db"));
    plan(11, "db");
    ended(12, "db", "start");
    ImmutableList<String> nodes = ImmutableList.of("n1", "n3");
    record(20, "n1", new ClusterEvent.ViewChanged("9@n1", nodes, nodes, nodes.subList(1, 2), true));
    plan(21, "db");
    ended(23, "db", "stop");
    ended(25, "db", "start");
    assertEquals(List.of("n3 was lost: db 2000"), incidents());
    assertEquals(List.of(), tasks());
  }

  @Test
  void aGroupIsDownUntilItsLastMemberRunsAndTakesItsDependentsAlong() {
    failed(10, "ip", "monitor");
    plan(11, "ip", "web", "db");
    ended(13, "db", "stop");
    ended(14, "web", "stop");
    ended(15, "ip", "stop");
    ended(16, "ip", "start");
    ended(17, "web", "start");
    ended(18, "db", "start");
    assertEquals(
        List.of("the monitor of ip failed on n1 (not installed): site 7000 db 6000"), incidents());
    assertEquals(List.of("the failure of ip on n1 is still counted"), tasks());
  }

  @Test
  void aFailedMoveIsAnOutageFromTheStopUntilAfterTheCleanup() {
    record(9, "n1", change("0.5.0", "n1", false));
    plan(10, "db");
    ended(12, "db", "stop");
    failed(14, "db", "start");
    assertEquals(List.of("db is still down", "the failure of db on n1 is still counted"), tasks());
    record(3609, "n1", new ClusterEvent.FailureCleared("db", "db", "n1"));
    plan(3609, "db");
    ended(3611, "db", "start");
    assertEquals(List.of("the start of db failed on n1 (not installed): db 3600000"), incidents());
    assertEquals(List.of(), tasks());
  }

  @Test
  void aFailedStopAndItsFencingAreOneIncident() {
    failed(10, "db", "stop");
    record(11, "n2", new ClusterEvent.Decided("n1", "", "Fence n1", Optional.empty()));
    plan(11, "db");
    record(12, "n2", new ClusterEvent.FencingRequested("n1", "off"));
    record(15, "n2", fenced("n1", false));
    assertEquals(
        List.of("the stop of db failed on n1 (not installed): db STILL_DOWN"), incidents());
    assertEquals("n1 could not be fenced, so its resources are not recovered", tasks().get(1));
  }

  @Test
  void aSecondFailureIsASecondIncidentAlsoWithoutANewDecision() {
    failed(10, "db", "monitor");
    plan(11, "db");
    ended(12, "db", "start");
    failed(20, "db", "monitor");
    ended(23, "db", "start");
    assertEquals(
        List.of(
            "the monitor of db failed on n1 (not installed): db 3000",
            "the monitor of db failed on n1 (not installed): db 2000"),
        incidents());
  }

  @Test
  void routineIsNoIncidentAndAChangeKeepsItsAuthor() {
    record(1, "n2", change("0.5.0", "", false));
    record(2, "n1", change("0.5.0", "n3", false));
    decide(3, "db", false, changed("0.4.0", "0.5.0"), "stop");
    ended(5, "db", "stop");
    record(
        6, "n1", new ClusterEvent.NodeLeft("4@n1", "n3", true, true, 2000, ImmutableList.of(), 0));
    assertEquals(List.of(), incidents());
    assertEquals(
        List.of(
            "1970-01-01T00:00:01.000Z INFO  controller@n3: ann changes the configuration to version 0.5.0",
            "1970-01-01T00:00:03.000Z INFO  controller@n1: plans: db [after the configuration changed to version 0.5.0]",
            "1970-01-01T00:00:05.000Z INFO  executor@n1: db_stop_0: rc 0, status 0, 1000 ms (ok)",
            "1970-01-01T00:00:06.000Z INFO  controller@n1: n3 left"),
        timeline().lines());
  }

  @Test
  void aNodeThatIsFencedByHandIsNotCalledLost() {
    record(10, "n1", left("n3", true));
    record(
        11,
        "n1",
        new ClusterEvent.FencingEnded(
            "1",
            "n3",
            "off",
            true,
            "n2",
            "console@n1",
            Instant.ofEpochSecond(8),
            "",
            interrupted()));
    assertEquals("n3 was fenced (requested by console@n1)", newest().summary());
  }

  @Test
  void aChangeExplainsOnlyThePlanThatHasItFirst() {
    record(1, "n1", change("0.5.0", "n1", false));
    decide(100, "db", false, changed("0.4.0", "0.5.0"), "stop");
    record(101, "n1", change("0.6.0", "n1", false));
    decide(102, "ip", false, changed("0.6.0", "0.6.0"), "stop");
    assertEquals("ann changes the configuration to version 0.5.0", causeOf("plans: db"));
    assertEquals(Optional.empty(), timeline().events().getLast().cause());
  }

  @Test
  void aDependentStaysInTheIncidentIfANewPlanComesDuringItsStop() {
    failed(10, "db", "monitor");
    decide(11, "db", false, News.NONE, "stop", "start");
    decide(11, "ip", false, News.NONE, "stop", "start");
    decide(12, "ip", true, News.NONE, "start");
    ended(15, "ip", "stop");
    ended(16, "db", "stop");
    ended(17, "db", "start");
    ended(18, "ip", "start");
    assertEquals(
        List.of("the monitor of db failed on n1 (not installed): db 7000 site 4000"), incidents());
    List<Timeline.Event> events = timeline().events();
    assertEquals(Optional.of(events.getFirst().id()), events.get(3).cause());
  }

  @Test
  void aRestartThatFailsNamesItsChangeAndTheDependentsThatItStopped() {
    record(9, "n1", change("0.5.0", "n1", false));
    decide(10, "db", false, changed("0.4.0", "0.5.0"), "stop", "start");
    decide(10, "ip", false, changed("0.4.0", "0.5.0"), "stop", "start");
    ended(11, "ip", "stop");
    ended(12, "db", "stop");
    failed(13, "db", "start");
    assertEquals(
        List.of("the start of db failed on n1 (not installed): site STILL_DOWN db STILL_DOWN"),
        incidents());
    assertEquals(Optional.of("change-0.5.0"), newest().change().map(Timeline.Event::id));
    assertEquals(
        List.of("stop ip on n1", "stop db on n1", "start db on n1"),
        newest().phases().stream().map(Incident.Phase::label).toList());
  }

  @Test
  void theLossOfAllNodesIsOneIncidentWithBounds() {
    record(130, "n1", started("n1", 130, 10));
    record(131, "n2", started("n2", 131, 20));
    ended(134, "db", "start");
    assertEquals(List.of("all nodes were lost: db 4000"), incidents());
    assertEquals(
        "db was down for an unknown time: at least 4 s, at most 114 s",
        newest().outages().getFirst().text());
    String id = newest().id();
    entries.removeIf(one -> one.node().equals("n1"));
    assertEquals(id, newest().id());
  }

  @Test
  void aNodeThatAnotherHasOutlastedWasNotTheLast() {
    record(15, "n2", left("n1", true));
    record(20, "n2", new ClusterEvent.NodeStopping("n2"));
    record(130, "n1", started("n1", 130, 10));
    assertEquals(List.of("n1 was lost:"), incidents());
    entries.clear();
    record(130, "n1", started("n1", 130, 10, "n2"));
    assertEquals(List.of(), incidents());
  }

  @Test
  void anEndThatIsOnlyInAMissingJournalIsUnknown() {
    failed(10, "db", "monitor");
    record(33, "n1", startOnOther(true));
    record(600, "n1", left("n2", true, "db"));
    ended(602, "db", "start");
    assertEquals(
        "db was down for an unknown time: at most 23 s", oldest().outages().getFirst().text());
    record(32, "n2", startOnOther(false));
    assertEquals("db was down for 22 s", oldest().outages().getFirst().text());
  }

  @Test
  void aViewThatRepeatsAfterAStopOfAllNodesIsAnotherLoss() throws AdminException {
    ImmutableList<String> nodes = ImmutableList.of("n1", "n3");
    for (int epoch = 1; epoch <= 2; epoch++) {
      int time = 100 * epoch;
      record(
          time,
          "n1",
          new ClusterEvent.NodeLeft("4@n1", "n3", false, true, 1, interrupted("db"), epoch));
      ended(time + epoch, "db", "start");
      record(time + 9, "n1", new ClusterEvent.ViewChanged("5@n1", nodes, nodes, nodes, true));
    }
    assertEquals(List.of("n3 was lost: db 2000", "n3 was lost: db 1000"), incidents());
    Incidents all = Incidents.of(timeline(), Optional.empty());
    assertEquals(all.only("2"), all.only("view-4@n1-without-n3-in-1"));
  }

  private static ClusterEvent startOnOther(boolean copied) {
    return new ClusterEvent.OperationEnded(
        "db",
        "db",
        "n2",
        "start",
        0,
        new ClusterEvent.Result(false, 0, 0, 1000, "", ""),
        interrupted(),
        new ClusterEvent.Call("a", "", copied));
  }

  private static ClusterEvent started(String node, long now, long lastSign, String... survivors) {
    return new ClusterEvent.NodeStarted(
        node,
        Instant.ofEpochSecond(now),
        Optional.of(new ClusterEvent.LastRun(Instant.ofEpochSecond(lastSign), 3)),
        ImmutableList.copyOf(survivors),
        interrupted("db"));
  }

  private static News changed(String earlier, String version) {
    ImmutableList<String> none = ImmutableList.of();
    return new News(earlier, version, none, none, none, none, none);
  }

  private void decide(long seconds, String resource, boolean owed, News news, String... steps) {
    ClusterEvent.Basis basis =
        new ClusterEvent.Basis(
            Instant.ofEpochSecond(seconds),
            "db",
            owed,
            Stream.of(steps)
                .map(one -> new ClusterEvent.Step(one, "n1"))
                .collect(ImmutableList.toImmutableList()),
            news);
    record(
        seconds,
        "n1",
        new ClusterEvent.Decided(resource, service(resource), resource, Optional.of(basis)));
  }

  private Incident oldest() {
    return Incidents.of(timeline(), Optional.empty()).incidents().getLast();
  }

  private Timeline timeline() {
    return Timeline.of(entries, ImmutableList.of());
  }

  private Incident newest() {
    return Incidents.of(timeline(), Optional.empty()).incidents().getFirst();
  }

  private List<String> tasks() {
    return newest().tasks().stream().map(Incident.Task::problem).toList();
  }

  private List<String> incidents() {
    List<String> texts = new ArrayList<>();
    for (Incident incident : Incidents.of(timeline(), Optional.empty()).incidents()) {
      StringBuilder text = new StringBuilder(incident.summary() + ":");
      for (Incident.Outage outage : incident.outages()) {
        text.append(' ').append(outage.service()).append(' ');
        text.append(outage.millis().isPresent() ? outage.millis().getAsLong() : outage.state());
      }
      texts.add(text.toString());
    }
    return texts;
  }

  private String causeOf(String text) {
    List<Timeline.Event> events = timeline().events();
    String id =
        events.stream()
            .filter(one -> one.text().startsWith(text))
            .findFirst()
            .flatMap(Timeline.Event::cause)
            .orElseThrow();
    return events.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow().text();
  }

  private void record(long seconds, String node, ClusterEvent event) {
    JournalEntry.Recorder recorder = new JournalEntry.Recorder(node, "controller", "controller");
    entries.add(JournalEntry.of(Instant.ofEpochSecond(seconds), recorder, entries.size(), event));
  }

  /** As an older version records it. */
  private void plan(long seconds, String... resources) {
    for (String resource : resources) {
      record(
          seconds,
          "n1",
          new ClusterEvent.Decided(resource, service(resource), resource, Optional.empty()));
    }
  }

  private void ended(long seconds, String resource, String operation) {
    record(seconds, "n1", operation(resource, operation, false));
  }

  private void failed(long seconds, String resource, String operation) {
    record(seconds, "n1", operation(resource, operation, true));
  }

  private static ClusterEvent operation(String resource, String name, boolean failed) {
    return new ClusterEvent.OperationEnded(
        resource,
        service(resource),
        "n1",
        name,
        name.equals("monitor") ? 10_000 : 0,
        new ClusterEvent.Result(failed, failed ? 5 : 0, 0, 1000, "", ""),
        failed || name.equals("stop") ? interrupted(resource) : interrupted(),
        ClusterEvent.Call.UNKNOWN);
  }

  private static ClusterEvent left(String node, boolean quorate, String... resources) {
    return new ClusterEvent.NodeLeft(
        "4@" + quorate, node, false, quorate, 2000, interrupted(resources), 0);
  }

  private static ClusterEvent fenced(String node, boolean succeeded) {
    return new ClusterEvent.FencingEnded(
        "1", node, "off", succeeded, "n2", "controller@n1", Instant.EPOCH, "", interrupted());
  }

  private static ClusterEvent change(String version, String origin, boolean automatic) {
    return new ClusterEvent.ConfigurationChanged(
        version, "ann", origin, automatic, new ConfigurationDiff(ImmutableList.of()), 0);
  }

  private static ImmutableList<Interruption> interrupted(String... resources) {
    return ImmutableList.copyOf(resources).stream()
        .map(id -> new Interruption(service(id), id, false))
        .collect(ImmutableList.toImmutableList());
  }

  private static String service(String resource) {
    return resource.equals("db") ? "db" : "site";
  }
}
