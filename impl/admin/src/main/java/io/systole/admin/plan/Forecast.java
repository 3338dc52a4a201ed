package io.systole.admin.plan;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import io.systole.admin.status.Running;
import io.systole.cib.history.Intent;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.history.StatusHistories;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.scheduler.Origin;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.underway.LivePlan;
import io.systole.xml.Element;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans as the DC does: for the cluster as it will be when the running operations have succeeded.
 */
public final class Forecast {
  private Forecast() {}

  /** The steps that follow the running operations. */
  public static Plan plan(Element cib, long nowEpochSeconds, Origin origin) {
    return LivePlan.atRest(
        projected(cib, nowEpochSeconds, origin), one -> Plan.of(one, nowEpochSeconds, origin));
  }

  /** The same plan, with the reasons for its scores. */
  public static Plan explained(Element cib, long nowEpochSeconds, Origin origin) {
    return LivePlan.atRest(
        projected(cib, nowEpochSeconds, origin),
        one -> Plan.explained(one, nowEpochSeconds, origin));
  }

  /** The CIB of a running cluster after the running operations. */
  public static Element afterwards(Element cib, long nowEpochSeconds) {
    return RunningOperations.removed(projected(cib, nowEpochSeconds, Origin.LIVE));
  }

  /** The DC's own plan, whose graph has the running operations. */
  public static LivePlan live(Element cib, long nowEpochSeconds, Origin origin) {
    return LivePlan.of(
        RunningOperations.inLedger(EffectiveCib.of(cib)),
        read -> ClusterState.read(read, nowEpochSeconds, origin));
  }

  /**
   * The configured ids of the primitives with a running or planned operation in a running cluster.
   */
  public static Set<String> busy(Element cib, long nowEpochSeconds) {
    Stream<String> planned =
        live(cib, nowEpochSeconds, Origin.LIVE).graph().synapses().stream()
            .flatMap(synapse -> synapse.action().child("primitive").stream())
            .map(Element::id);
    return Stream.concat(
            RunningOperations.in(cib).stream().map(one -> one.call().resource()), planned)
        .map(Running::configuredId)
        .collect(toImmutableSet());
  }

  /**
   * The DC leaves a change of parameters to its next plan. A preview has to show the restart now,
   * so the expected results get the digests that the real ones will have.
   */
  private static Element projected(Element cib, long now, Origin origin) {
    if (!RunningOperations.any(cib)) {
      return EffectiveCib.of(cib);
    }
    Element result = live(cib, now, origin).plan().cluster().cib();
    for (Intent intent : RunningOperations.in(cib)) {
      String digest = intent.details().digest();
      if (origin == Origin.LIVE
          && !digest.isEmpty()
          && (intent.call().is("start") || intent.call().is("promote"))) {
        result =
            StatusHistories.edit(result, intent.call(), history -> withDigest(history, digest));
      }
    }
    return result;
  }

  private static Element withDigest(Element history, String digest) {
    return history.withChildren(
        history.children().stream()
            .map(entry ->
                entry.has(HistoryEntry.PROJECTED) ? entry.with("op-digest", digest) : entry)
            .toList());
  }
}
