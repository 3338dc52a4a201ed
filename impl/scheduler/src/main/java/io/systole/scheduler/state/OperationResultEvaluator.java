package io.systole.scheduler.state;

import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ResourceStatus.Unusable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates results in order: the state that each implies, and the response if it failed. */
final class OperationResultEvaluator {

  private final ClusterReader cluster;
  private final FailureResponses responses;
  private final MigratingResourceLocator migrations;
  private final FailureExpiry expiry;

  OperationResultEvaluator(ClusterReader cluster, ResourceStateFromHistory activity) {
    this.cluster = cluster;
    this.responses = new FailureResponses(cluster);
    this.expiry = new FailureExpiry(cluster);
    this.migrations = new MigratingResourceLocator(cluster, activity);
  }

  /** The conclusions so far from one resource's history on one node. */
  static final class Outcome {
    final Resource resource;
    final Node node;
    final List<HistoryEntry> entries;
    @Nullable HistoryEntry lastFailure;
    OnFail onFail = OnFail.IGNORE;

    /** Whether the entry that is being read has expired, and counts only for its recovery. */
    boolean overdue;

    Outcome(Resource resource, Node node, List<HistoryEntry> entries) {
      this.entries = entries;
      this.resource = resource;
      this.node = node;
    }

    Role role() {
      return resource.status.role;
    }

    void role(Role role) {
      resource.status.role = role;
    }

    void nextRole(Role role) {
      resource.status.nextRole = role;
    }

    void activate() {
      resource.status.role = resource.top().promotable() ? Role.UNPROMOTED : Role.STARTED;
    }
  }

  void read(Outcome outcome, HistoryEntry raw) {
    if (!isInformative(raw)) {
      return;
    }
    if (raw.xml().attribute(HistoryEntry.PROJECTED, "").equals(HistoryEntry.POSSIBLY_ACTIVE)) {
      assumeActive(outcome, raw);
      return;
    }
    HistoryEntry entry = withoutDegradation(raw);
    FailureExpiry.Age age =
        expiry.age(
            outcome.resource,
            outcome.node,
            entry,
            () -> outcome.entries.stream().anyMatch(one -> awaitsRecovery(outcome, one)));
    boolean expired = age == FailureExpiry.Age.EXPIRED;
    outcome.overdue =
        age != FailureExpiry.Age.CURRENT && cluster.cib.has(ClusterState.FOR_LIVE_PLAN);
    entry = judged(outcome, entry, expired);
    if (expired && entry.targetRc() != entry.rc()) {
      if (entry.intervalMillis() == 0) {
        return;
      }
      if (outcome.node.online && !outcome.node.unclean) {
        outcome.resource.status.addExpiredMonitor(outcome.node, entry.id());
        return;
      }
    }
    switch (entry.status()) {
      case OperationRecord.PENDING -> pending(outcome, entry);
      case OperationRecord.DONE -> succeeded(outcome, entry, entry.rc());
      case OperationRecord.NOT_INSTALLED -> {
        OnFail configured = responses.to(outcome, entry);
        if (configured == OnFail.IGNORE) {
          outcome.onFail = OnFail.BAN;
        }
        ban(blamed(outcome.resource), outcome.node, "its agent is not installed");
        failed(outcome, entry, configured);
      }
      default -> failure(outcome, entry);
    }
  }

  /** Whether the entry is a monitor's failure from which the resource has not recovered yet. */
  private boolean awaitsRecovery(Outcome outcome, HistoryEntry entry) {
    if (entry.intervalMillis() == 0
        || isAsExpected(entry)
        || !outcome.resource.status.managed
        || !outcome.node.online
        || outcome.node.maintenance
        || responses.to(outcome, entry) == OnFail.IGNORE) {
      return false;
    }
    return outcome.entries.stream()
        .filter(later -> isAsExpected(later) && HistoryEntry.compareAge(later, entry) > 0)
        .noneMatch(later ->
            later.intervalMillis() == 0
                ? later.callId() > entry.callId() && !onlyBeginsRecovery(outcome, entry, later)
                : later.key().equals(entry.key()) && !isOwedRecovery(outcome));
  }

  /** Whether a call is the demotion with which a primary's restart begins. */
  private boolean onlyBeginsRecovery(Outcome outcome, HistoryEntry failure, HistoryEntry call) {
    return call.task() == Task.DEMOTE
        && responses.to(outcome, failure) != OnFail.DEMOTE
        && !wasRecovered(failure, call);
  }

  /**
   * Whether the ledger still has a duty to stop or demote the resource on this node. If a monitor's
   * failure has caused the duty, a later success of that monitor does not cancel the duty.
   */
  private boolean isOwedRecovery(Outcome outcome) {
    String lastCall = HistoryEntry.lastCall(outcome.entries).map(HistoryEntry::call).orElse("");
    return cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        && DutySection.read(cluster.status).stream()
            .filter(duty -> duty.task() == Duty.Kind.STOP || duty.task() == Duty.Kind.DEMOTE)
            .anyMatch(duty ->
                duty.resource().equals(outcome.resource.nameOnNodes())
                    && NodeName.same(duty.node().value(), outcome.node.name)
                    && duty.lastCall().equals(lastCall));
  }

  private static boolean isAsExpected(HistoryEntry entry) {
    OperationRecord record = new OperationRecord(entry.xml());
    return record.isPending() || record.isAsExpected();
  }

  /**
   * Treats a resource in an unknown state as active, so that the plan stops it. No failed operation
   * is recorded, and {@code multiple-active} does not apply.
   */
  private static void assumeActive(Outcome outcome, HistoryEntry entry) {
    if (entry.task() == Task.PROMOTE) {
      outcome.role(Role.PROMOTED);
    }
    activateIfLess(outcome);
    worsen(outcome, OnFail.RESTART);
    outcome.resource.status.possiblyActive = true;
  }

  private static boolean isInformative(HistoryEntry entry) {
    return entry.task() != Task.NOTIFY
        && !entry.operation().equals("meta-data")
        && entry.status() >= OperationRecord.PENDING;
  }

  private static HistoryEntry withoutDegradation(HistoryEntry entry) {
    int rc = OcfResult.withoutDegradation(entry.rc());
    return rc == entry.rc() ? entry : entry.withRc(rc);
  }

  private HistoryEntry judged(Outcome outcome, HistoryEntry entry, boolean expired) {
    if (entry.status() != OperationRecord.DONE && entry.status() != OperationRecord.ERROR) {
      return entry;
    }
    boolean expectedResult = entry.targetRc() >= 0 && entry.rc() == entry.targetRc();
    HistoryEntry judged = entry.with(expectedResult ? OperationRecord.DONE : OperationRecord.ERROR);
    boolean managed = outcome.resource.status.managed;
    return switch (entry.rc()) {
      case OcfResult.OK ->
          entry.isProbe() && entry.targetRc() == OcfResult.NOT_RUNNING
              ? judged.with(OperationRecord.DONE)
              : judged;
      case OcfResult.NOT_RUNNING -> {
        if (!entry.isProbe() && !expectedResult && managed) {
          yield judged;
        }
        outcome.role(Role.STOPPED);
        outcome.onFail = OnFail.IGNORE;
        outcome.nextRole(Role.UNKNOWN);
        yield judged.with(OperationRecord.DONE);
      }
      case OcfResult.PROMOTED -> {
        if (!expired || expectedResult) {
          outcome.role(Role.PROMOTED);
        }
        yield entry.isProbe() && !expectedResult ? judged.with(OperationRecord.DONE) : judged;
      }
      case OcfResult.PROMOTED_FAILED -> {
        if (!expired) {
          outcome.role(Role.PROMOTED);
        }
        yield judged.with(OperationRecord.ERROR);
      }
      case OcfResult.NOT_CONFIGURED -> judged.with(OperationRecord.ERROR_FATAL);
      case OcfResult.UNIMPLEMENTED ->
          entry.intervalMillis() > 0
              ? judged.with(OperationRecord.NOT_SUPPORTED)
              : hard(outcome, judged, expired);
      case OcfResult.INVALID_PARAMETER,
          OcfResult.INSUFFICIENT_PRIVILEGES,
          OcfResult.NOT_INSTALLED ->
          hard(outcome, judged, expired);
      // Any other exit code is an error, even if the entry names it as the expected code. A
      // simulation writes entries like that for its failures.
      default -> judged.with(OperationRecord.ERROR);
    };
  }

  /**
   * Marks an error as permanent here. If a stop failed and fencing is impossible, also blocks the
   * resource.
   */
  private HistoryEntry hard(Outcome outcome, HistoryEntry entry, boolean expired) {
    if (entry.task() == Task.STOP && !expired && !cluster.canFence(outcome.node)) {
      outcome.resource.status.managed = false;
      outcome.resource.status.blocked = true;
    }
    return entry.with(OperationRecord.ERROR_HARD);
  }

  private void pending(Outcome outcome, HistoryEntry entry) {
    HistoryEntry last = outcome.lastFailure;
    boolean answered =
        last != null
            && last.operation().equals(entry.operation())
            && last.intervalMillis() == entry.intervalMillis()
            && (last.isOfSameOrder(entry) || HistoryEntry.compareAge(last, entry) > 0);
    if (answered) {
      return;
    }
    ResourceStatus status = outcome.resource.status;
    switch (entry.task()) {
      case START -> {
        status.startPending = true;
        outcome.activate();
      }
      case PROMOTE -> outcome.role(Role.PROMOTED);
      case MIGRATE_TO -> {
        Node target = cluster.node(entry.xml().attribute("migrate_target", ""));
        if (outcome.node.unclean && target != null) {
          status.requireStop(target);
        }
      }
      default -> {
        // Only a pending start, promote or migrate_to changes the resource's state.
      }
    }
    if (status.pendingTask.isEmpty() && !entry.isProbe()) {
      status.pendingTask = entry.operation();
      status.pendingNode = outcome.node;
    }
  }

  private void succeeded(Outcome outcome, HistoryEntry entry, int rc) {
    boolean clears = false;
    if (rc == OcfResult.NOT_INSTALLED) {
      outcome.role(Role.STOPPED);
    } else if (rc == OcfResult.NOT_RUNNING) {
      clears = true;
    } else {
      switch (entry.task()) {
        case MONITOR -> {
          HistoryEntry last = outcome.lastFailure;
          clears = last != null && last.key().equals(entry.key()) && !isOwedRecovery(outcome);
          activateIfLess(outcome);
        }
        case START, MIGRATE_FROM -> {
          outcome.role(Role.STARTED);
          clears = true;
        }
        case STOP -> {
          outcome.role(Role.STOPPED);
          clears = true;
        }
        case PROMOTE -> {
          outcome.role(Role.PROMOTED);
          clears = true;
        }
        case DEMOTE -> {
          clears = outcome.onFail == OnFail.DEMOTE || wasRecovered(outcome.lastFailure, entry);
          outcome.role(Role.UNPROMOTED);
        }
        case MIGRATE_TO -> {
          clears = wasRecovered(outcome.lastFailure, entry);
          migrations.sent(outcome, entry, from -> isFailedHandover(outcome, from));
        }
        default -> activateIfLess(outcome);
      }
    }
    if (clears) {
      forget(outcome);
    }
  }

  /**
   * Whether the resource was started or promoted again after the failure. That result is gone from
   * the history, but the migration or demotion that overwrote it records its call id.
   */
  private static boolean wasRecovered(@Nullable HistoryEntry failure, HistoryEntry entry) {
    int replaced = new OperationRecord(entry.xml()).replacedCallId();
    return failure != null && replaced > failure.callId();
  }

  private static void activateIfLess(Outcome outcome) {
    if (outcome.role().compareTo(Role.STARTED) < 0) {
      outcome.activate();
    }
  }

  private void forget(Outcome outcome) {
    switch (outcome.onFail) {
      case STOP, BAN, STANDBY, FENCE -> {
        // Unlike the responses below, these end only by a clean-up or expiry, not by a success.
      }
      case BLOCK, IGNORE, DEMOTE, RESTART, RESTART_CONTAINER -> {
        outcome.onFail = OnFail.IGNORE;
        outcome.nextRole(Role.UNKNOWN);
      }
      case RESET_REMOTE -> {
        if (outcome.resource.reconnectMillis == 0) {
          outcome.onFail = OnFail.IGNORE;
          outcome.nextRole(Role.UNKNOWN);
        }
      }
    }
  }

  /**
   * Whether a connection failed to migrate to a new host, and the old host should reconnect. Only a
   * live plan tries this, in place of the default response of fencing the remote node.
   */
  private boolean isFailedHandover(Outcome outcome, HistoryEntry entry) {
    return entry.task() == Task.MIGRATE_FROM
        && !isAsExpected(entry)
        && cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        && responses.to(outcome, entry) == OnFail.RESET_REMOTE;
  }

  private void failure(Outcome outcome, HistoryEntry entry) {
    OnFail configured = responses.to(outcome, entry);
    if (isFailedHandover(outcome, entry)) {
      cluster.noteFailure(outcome.resource, outcome.node, entry);
      migrations.notHandedOver(outcome, entry);
      return;
    }
    boolean stop = entry.task() == Task.STOP;
    if (configured == OnFail.IGNORE || (configured == OnFail.RESTART_CONTAINER && stop)) {
      succeeded(outcome, entry, entry.targetRc());
      outcome.resource.status.ignoresFailure = true;
      cluster.noteFailure(outcome.resource, outcome.node, entry);
      if (configured == OnFail.RESTART_CONTAINER) {
        worsen(outcome, configured);
      }
      if (stop || entry.task() == Task.DEMOTE) {
        worsen(outcome, responses.toEarlierFailures(outcome));
      }
      return;
    }
    failed(outcome, entry, configured);
    if (outcome.overdue) {
      return;
    }
    if (entry.status() == OperationRecord.ERROR_HARD) {
      ban(
          blamed(outcome.resource),
          outcome.node,
          "its " + entry.operation() + " failed there with an error that a retry does not cure");
    } else if (entry.status() == OperationRecord.ERROR_FATAL) {
      ban(blamed(outcome.resource), null, "its configuration cannot work anywhere");
    }
  }

  private void failed(Outcome outcome, HistoryEntry entry, OnFail configured) {
    Resource resource = outcome.resource;
    outcome.lastFailure = entry;
    cluster.noteFailure(resource, outcome.node, entry);
    // In a bundle, treat an invalid parameter as an ordinary failure, because the resource cannot
    // leave its container for another node.
    boolean unusable =
        entry.foundUnusable()
            && !(entry.rc() == OcfResult.INVALID_PARAMETER && resource.inReplica());
    if (unusable) {
      resource.status.addUnusable(
          outcome.node,
          entry.rc() == OcfResult.INVALID_PARAMETER
              ? Unusable.INVALID_PARAMETER
              : Unusable.NOT_INSTALLED);
    }
    worsen(outcome, configured);
    switch (entry.task()) {
      case STOP -> ban(cluster.namesakes(resource), outcome.node, "a stop failed there");
      case MIGRATE_TO -> migrations.notSent(outcome, entry);
      case MIGRATE_FROM -> migrations.notReceived(outcome, entry);
      case PROMOTE -> outcome.role(Role.PROMOTED);
      case DEMOTE -> {
        if (configured == OnFail.BLOCK) {
          outcome.role(Role.PROMOTED);
          outcome.nextRole(Role.STOPPED);
        } else {
          // After a failed demotion, count the instance as not promoted, so the plan just stops it.
          // Otherwise every plan would try the demotion again.
          outcome.role(entry.rc() == OcfResult.NOT_RUNNING ? Role.STOPPED : Role.UNPROMOTED);
        }
      }
      default -> {
        // Other failed operations, such as a start or monitor, only get the common steps below.
      }
    }
    if (unusable) {
      outcome.role(Role.STOPPED);
    } else {
      activateIfLess(outcome);
    }
    if (configured == OnFail.STOP && cluster.defersHalt(resource)) {
      cluster.halts.put(resource, outcome.node);
      return;
    }
    Role after = roleAfter(outcome, entry, configured);
    if (after != Role.STARTED && resource.status.nextRole.compareTo(after) < 0) {
      outcome.nextRole(after);
    }
    if (after == Role.STOPPED) {
      cluster.forbid(resource);
    }
  }

  private Role roleAfter(Outcome outcome, HistoryEntry entry, OnFail onFail) {
    if (onFail == OnFail.STOP) {
      return Role.STOPPED;
    }
    if (onFail == OnFail.RESET_REMOTE && outcome.resource.reconnectMillis > 0) {
      return Role.STOPPED;
    }
    return entry.task() == Task.PROMOTE ? Role.UNPROMOTED : Role.STARTED;
  }

  private static void worsen(Outcome outcome, OnFail configured) {
    if (outcome.onFail.compareTo(configured) < 0) {
      outcome.onFail = configured;
    }
  }

  private void ban(Resource resource, @Nullable Node node, String reason) {
    cluster.bans.add(ScoreChangeFromHistory.ofResults(resource, node, reason));
  }

  /** The resource to ban: for an anonymous instance the whole clone, as any instance would fail. */
  private static Resource blamed(Resource failed) {
    return failed.uniqueInstance() ? failed : failed.top();
  }
}
