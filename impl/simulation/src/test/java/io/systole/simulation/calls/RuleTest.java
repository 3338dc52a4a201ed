package io.systole.simulation.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service.Trait;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each rule fires on a short record of calls, and is silent on a similar one that is right. */
class RuleTest {

  private static final Service A = Service.of("a", "a", Trait.TICKETED);
  private static final Service THEN = Service.of("b", "a").after("a");
  private static final Service UNRELATED = Service.of("b", "b");
  private static final Service CLONE =
      Service.of("a", "a", Trait.CLONED, Trait.NOTIFIES, Trait.PROMOTABLE);
  private static final int END_SECONDS = 300;

  @Test
  void aDependentStartsAfterItsFirst() {
    Run run = run(A, THEN).call("start a n1", 0, 60);
    run.call("start b n2", 30, 31).breaks(Rule.START_ORDER);
    run.call("start b n2", 61, 62).keeps(Rule.START_ORDER);
  }

  @Test
  void aDependentWaitsForThePostNotification() {
    Run run = run(CLONE, THEN).call("promote a n1", 0, 1).call("post-promote a n2", 2, 60);
    run.call("start b n2", 30, 31).breaks(Rule.START_ORDER);
    run.call("start b n2", 61, 62).keeps(Rule.START_ORDER);
  }

  @Test
  void theFirstWaitsWhileItsDependentStartsOrStops() {
    Run run =
        run(A, THEN).call("start a n1", 0, 1).call("start b n2", 2, 60).call("stop b n2", 61, 120);
    run.call("stop a n1", 30, 31).breaks(Rule.STOP_ORDER);
    run.call("stop a n1", 90, 91).breaks(Rule.STOP_ORDER);
    run.call("stop a n1", 121, 122).keeps(Rule.STOP_ORDER);
  }

  @Test
  void aHealthyGuestIsEmptiedBeforeItStops() {
    Run run =
        run(Service.of("a", "a", Trait.GUEST).running("g1"), Service.of("b", "a", Trait.REMOTE))
            .call("start a n1", 0, 1)
            .call("start b g1 n1", 2, 3)
            .call("stop a n1", 60, 61)
            .incident(Kind.DOWN, "g1", 61, 70);
    run.breaks(Rule.STOP_ORDER);
    run.call("stop b g1 n1", 50, 51).keeps(Rule.STOP_ORDER);
    run.incident(Kind.FAILURE, "a", 55, 55).keeps(Rule.STOP_ORDER);
  }

  @Test
  void anotherNodeMayGoDownWhileAMachineStops() {
    run(Service.of("a", "a", Trait.GUEST).running("g1"), Service.of("b", "a", Trait.REMOTE))
        .call("start a n1", 0, 1)
        .call("start b r1 n1", 2, 3)
        .call("stop a n1", 60, 62)
        .incident(Kind.DOWN, "r1", 61, 70)
        .keeps(Rule.STOP_ORDER);
  }

  @Test
  void theBaseOfAnUnmanagedDependentWaitsOnlyForItsOperation() {
    Run run =
        run(A, THEN)
            .call("start a n1", 0, 1)
            .call("start b n2", 2, 60)
            .incident(Kind.MAINTENANCE, "b", 10, 100);
    run.call("stop a n1", 30, 31).breaks(Rule.STOP_ORDER);
    run.call("stop a n1", 70, 71).keeps(Rule.STOP_ORDER);
    run.call("stop a n1", 120, 121).breaks(Rule.STOP_ORDER);
  }

  @Test
  void aRefreshOfAHealthyClusterOnlyProbes() {
    Run run = run(A).call("start a n1", 0, 1).incident(Kind.CLEANUP, "a", 50, 50);
    run.call("probe a n1", 51, 52).keeps(Rule.REFRESH_ONLY_PROBES);
    run.call("stop a n1", 51, 52).breaks(Rule.REFRESH_ONLY_PROBES);
    run.incident(Kind.FAILURE, "a", 5, 5).call("stop a n1", 51, 52).keeps(Rule.REFRESH_ONLY_PROBES);
  }

  @Test
  void aStoppingResourceStillFillsItsNode() {
    Run run =
        run(Service.of("a", "a", Trait.HEAVY), Service.of("b", "a", Trait.HEAVY))
            .call("start a n2", 0, 1)
            .call("stop a n2", 2, 60);
    run.call("start b n2", 30, 31).breaks(Rule.CAPACITY);
    run.call("migrate_to b n1", 30, 31).breaks(Rule.CAPACITY);
    run.call("start b n2", 61, 62).keeps(Rule.CAPACITY);
  }

  @Test
  void onlyALostResultExcusesASecondCall() {
    Run run = run(A).call("start a n1", 0, 60).call("start a n1", 61, 62);
    run.incident(Kind.DOWN, "n3", 30, 40).breaks(Rule.OPERATION_ONCE);
    run.incident(Kind.EXECUTOR_RESTART, "n1", 30, 30).keeps(Rule.OPERATION_ONCE);
  }

  @Test
  void survivorsReceiveThePostNotification() {
    Run run = announced().call("promote a n1", 4, 60).call("post-promote a n1", 61, 62);
    run.breaks(Rule.NOTIFICATION_SENT);
    run.call("post-promote a n2", 61, 62).keeps(Rule.NOTIFICATION_SENT);
    run.incident(Kind.DOWN, "n2", 30, 40).keeps(Rule.NOTIFICATION_SENT);
  }

  @Test
  void anOperationNeedsItsPreNotification() {
    run(CLONE)
        .call("probe a n1", 0, 1)
        .call("promote a n1", 4, 5)
        .call("post-promote a n1", 6, 7)
        .breaks(Rule.NOTIFICATION_SENT);
  }

  @Test
  void aSecondNotificationNeedsAReason() {
    Run run = announced().call("pre-promote a n2", 10, 11);
    run.breaks(Rule.NOTIFICATION_ONCE);
    run.incident(Kind.EDIT, "a", 5, 5).keeps(Rule.NOTIFICATION_ONCE);
  }

  @Test
  void nothingBeginsAfterItsReasonHasGone() {
    for (Kind kind :
        List.of(Kind.MAINTENANCE, Kind.REVOKED, Kind.NO_QUORUM, Kind.DELETED, Kind.DISABLED)) {
      Run run = run(A).incident(kind, "", 10, 100);
      run.call("start a n1", 20, 21).breaks(Rule.REASON_HOLDS);
      run.call("start a n1", 11, 60).keeps(Rule.REASON_HOLDS);
    }
    Run stop = run(A).call("stop a n1", 20, 21);
    stop.incident(Kind.MAINTENANCE, "", 10, 100).breaks(Rule.REASON_HOLDS);
    stop.incident(Kind.REVOKED, "", 10, 100).keeps(Rule.REASON_HOLDS);
  }

  @Test
  void aRemoteNodeBeginsNoOrderThatItHasQueued() {
    Run run = run(A).incident(Kind.MAINTENANCE, "", 10, 100).call("start a r n1", 1, 20);
    run.keeps(Rule.REASON_HOLDS);
    run.call("stop a r n1", 20, 21).breaks(Rule.REASON_HOLDS);
  }

  @Test
  void theMaintenanceOfANodeBindsOnlyThatNode() {
    Run run = run(A).incident(Kind.MAINTENANCE, "n1", 10, 100);
    run.call("stop a n1", 20, 21).breaks(Rule.REASON_HOLDS);
    run.call("stop a n2", 20, 21).keeps(Rule.REASON_HOLDS);
  }

  @Test
  void aChangedParameterNeedsAStartOrAReload() {
    Run run = run(A).call("start a n1", 0, 1);
    Run reloadable = run.incident(Kind.RELOADABLE, "a", 20, 20);
    reloadable.breaks(Rule.PARAMETER_APPLIED);
    reloadable.call("reload-agent a n1", 20, 21).keeps(Rule.PARAMETER_APPLIED);
    Run other = run.incident(Kind.PARAMETER, "a", 20, 20);
    other.call("reload-agent a n1", 20, 21).breaks(Rule.PARAMETER_APPLIED);
    other.call("stop a n1", 18, 19).call("start a n1", 20, 21).keeps(Rule.PARAMETER_APPLIED);
  }

  @Test
  void survivorsAreNotifiedOfAFencing() {
    Run run = announced().incident(Kind.DOWN, "n1", 50, 70).call("fence n1 n2", 51, 52);
    run.breaks(Rule.FENCING_NOTIFIED);
    run.call("post-stop a n2", 53, 54).keeps(Rule.FENCING_NOTIFIED);
  }

  @Test
  void theMembersOfAClonedGroupAreOrderedOnEachNode() {
    Run run = run(CLONE, THEN.withIf(true, Trait.CLONED)).call("start a n1", 0, 1);
    run.call("start b n2", 2, 3).breaks(Rule.START_ORDER);
    Run both = run.call("start b n1", 2, 3);
    both.keeps(Rule.START_ORDER);
    both.call("stop a n1", 4, 5).breaks(Rule.STOP_ORDER);
    both.call("stop a n2", 4, 5).keeps(Rule.STOP_ORDER);
  }

  @Test
  void aPolicyExcusesAWaitOrAFencing() {
    run(A.withIf(true, Trait.AWAITS_CLEANUP))
        .incident(Kind.FAILURE, "a", 10, 10)
        .incident(Kind.OUTAGE, "a", 10, 92)
        .keeps(Rule.NO_IDLE_WAIT);
    Run fenced = run(A.withIf(true, Trait.FAILURE_FENCES)).call("fence n1 n2", 10, 11);
    fenced.breaks(Rule.FENCING_HAS_REASON);
    fenced.incident(Kind.FAILURE, "a", 5, 5).keeps(Rule.FENCING_HAS_REASON);
  }

  @Test
  void aMonitorRecursOnAFullNode() {
    Run run = fullNode().call("monitor a n1", 2, 3);
    run.call("stop a n1", 100, 101).breaks(Rule.MONITOR_INTERVAL);
    run.call("stop a n1", 12, 101).keeps(Rule.MONITOR_INTERVAL);
  }

  @Test
  void theFailureOfAWatchedResourceIsLookedAtAtOnce() {
    Run run =
        run(A.withIf(true, Trait.WATCHED))
            .call("monitor a n1", 95, 96)
            .incident(Kind.FAILURE, "a", 100, 100);
    run.call("monitor a n1", 101, 102).breaks(Rule.CRASH_NOTICED);
    run.call("monitor a n1", 100, 101).keeps(Rule.CRASH_NOTICED);
    run.incident(Kind.EXECUTOR_RESTART, "n1", 97, 97).keeps(Rule.CRASH_NOTICED);
  }

  @Test
  void aBystanderDoesNotEndAMigration() {
    Run run = run(A).call("migrate_to a n1", 0, 60);
    Run cold = run.call("stop a n2", 61, 62).call("start a n2", 63, 64);
    run.call("migrate_from a n2", 61, 62)
        .call("stop a n1", 63, 64)
        .keeps(Rule.MIGRATION_STAYS_LIVE);
    cold.incident(Kind.DOWN, "n3", 30, 40).breaks(Rule.MIGRATION_STAYS_LIVE);
    cold.incident(Kind.DOWN, "n1", 60, 70).keeps(Rule.MIGRATION_STAYS_LIVE);
  }

  @Test
  void aDeletedResourceIsStopped() {
    Run run = run(A).call("start a n1", 0, 60).incident(Kind.DELETED, "a", 30, END_SECONDS);
    run.breaks(Rule.DELETED_STOPS);
    run.call("stop a n1", 61, 62).keeps(Rule.DELETED_STOPS);
  }

  @Test
  void aFencingNeedsAFailure() {
    Run run = run(A).call("fence n1 n2", 10, 11);
    run.breaks(Rule.FENCING_HAS_REASON);
    run.incident(Kind.DOWN, "n1", 9, 20).keeps(Rule.FENCING_HAS_REASON);
  }

  @Test
  void aRecoveryWaitsOnlyForRelatedOperations() {
    run(A, UNRELATED)
        .call("start a n1", 0, 90)
        .incident(Kind.OUTAGE, "b", 10, 92)
        .breaks(Rule.NO_WAIT_FOR_OPERATION);
    run(A, THEN)
        .call("start a n1", 0, 90)
        .incident(Kind.OUTAGE, "b", 10, 92)
        .keeps(Rule.NO_WAIT_FOR_OPERATION);
    run(A).incident(Kind.OUTAGE, "a", 10, 92).breaks(Rule.NO_IDLE_WAIT);
  }

  @Test
  void aRecoveryMayWaitForAnyFencingButAProtectiveStopMayNot() {
    Run run = run(A).call("start a n3", 0, 1).call("fence n1 n2", 100, 190);
    run.incident(Kind.OUTAGE, "a", 110, 192).keeps(Rule.NO_WAIT_FOR_FENCING);
    run.incident(Kind.REVOKED, "", 110, 192).breaks(Rule.NO_WAIT_FOR_FENCING);
  }

  @Test
  void aProtectiveStopDoesNotWaitForAFreePlace() {
    fullNode().incident(Kind.OUTAGE, "a", 10, 92).keeps(Rule.NO_WAIT_FOR_OPERATION);
    fullNode().incident(Kind.REVOKED, "", 10, 92).breaks(Rule.NO_WAIT_FOR_OPERATION);
    fullNode().incident(Kind.NO_QUORUM, "", 10, 92).breaks(Rule.NO_WAIT_FOR_OPERATION);
  }

  private static Run announced() {
    return run(CLONE)
        .call("probe a n1", 0, 1)
        .call("probe a n2", 0, 1)
        .call("pre-promote a n1", 2, 3)
        .call("pre-promote a n2", 2, 3);
  }

  private static Run fullNode() {
    Run run = run(A).call("start a n1", 0, 1);
    for (int i = 0; i < 4; i++) {
      run = run.call("start c" + i + " n1", 5, 90);
    }
    return run;
  }

  private static Run run(Service... services) {
    return new Run(List.of(services), List.of(), List.of());
  }

  /**
   * Times are seconds. All calls succeed, migrations lead to n2, and notifications are about n1.
   * The parameters of a call have been changed at its beginning.
   */
  private record Run(List<Service> services, List<Call> calls, List<Incident> incidents) {

    Run call(String text, long from, long until) {
      List<String> words = Splitter.on(' ').splitToList(text);
      Call call =
          new Call(
              words.get(2),
              words.getLast(),
              words.get(1),
              words.get(0),
              ImmutableMap.of(
                  "CRM_meta_migrate_target",
                  "n2",
                  "CRM_meta_notify_promote_uname",
                  "n1",
                  "CRM_meta_notify_stop_uname",
                  "n1",
                  Service.RELOADABLE,
                  Long.toString(from * 1000),
                  Service.NOT_RELOADABLE,
                  Long.toString(from * 1000)),
              new Span(from * 1000, until * 1000),
              Call.Result.OK);
      return new Run(
          services,
          Stream.concat(calls.stream(), Stream.of(call))
              .sorted(Comparator.comparingLong(Call::begin))
              .toList(),
          incidents);
    }

    Run incident(Kind kind, String subject, long from, long until) {
      Incident incident = new Incident(kind, subject, new Span(from * 1000, until * 1000));
      return new Run(
          services, calls, Stream.concat(incidents.stream(), Stream.of(incident)).toList());
    }

    void breaks(Rule rule) {
      assertFalse(findings(rule).isEmpty(), () -> rule + " does not fire on " + this);
    }

    void keeps(Rule rule) {
      assertEquals(List.of(), findings(rule));
    }

    private List<Finding> findings(Rule rule) {
      return Rule.check(new Chronicle(services, calls, incidents, END_SECONDS * 1000L)).stream()
          .filter(found -> found.kind().equals(rule.name()))
          .toList();
    }
  }
}
