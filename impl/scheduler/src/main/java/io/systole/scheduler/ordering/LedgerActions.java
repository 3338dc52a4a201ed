package io.systole.scheduler.ordering;

import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Adds the actions of a live plan that wait for entries of the ledger, or that change it. */
final class LedgerActions {

  private final LivePlanActions live;
  private final Map<TransitionKey, Action> begun = new TreeMap<>();
  private final Set<TransitionKey> kept = new TreeSet<>();

  LedgerActions(LivePlanActions live) {
    this.live = live;
  }

  /** The action that completes when the operation of an unfinished ledger entry ends. */
  Action begun(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    return begun.computeIfAbsent(
        intent.key(),
        _ ->
            live.add(
                LedgerXmlNames.AWAIT,
                call.resource() + "_" + call.operation() + "_" + call.intervalMillis(),
                new LedgerStep.Begun(intent)));
  }

  /** Keeps ledger entries for later plans: the given ones, and those the actions will create. */
  void keep(List<LedgerEntry> entries, List<Action> actions) {
    entries.forEach(intent -> kept.add(intent.key()));
    actions.stream().filter(live::isOrder).forEach(one -> live.mark(one, LedgerXmlNames.KEPT));
  }

  boolean isKept(LedgerEntry intent) {
    return kept.contains(intent.key());
  }

  /**
   * Adds a step that removes entries from the ledger once the given actions have ended. It removes
   * both the listed entries and the entries that those actions create. If a listed entry's
   * operation still runs, the caller must order the step after that operation.
   */
  Action release(String subject, List<LedgerEntry> entries, List<Action> actions) {
    keep(entries, actions);
    LedgerStep step =
        new LedgerStep.Release(entries, actions.stream().filter(live::isOrder).toList());
    return after(actions, LedgerXmlNames.RELEASE, subject, step);
  }

  Action point(String subject, List<Action> actions) {
    return after(actions, "settled", subject, new LedgerStep.Point());
  }

  /** Adds a step that follows {@code actions}, and replaces the stored duties. */
  Action store(List<Duty> duties, List<Action> actions) {
    return after(actions, LedgerXmlNames.OWE, "duties", new LedgerStep.OfDuties(duties));
  }

  Action discharge(List<Duty> duties, List<Action> actions) {
    return after(actions, LedgerXmlNames.DISCHARGE, "duties", new LedgerStep.OfDuties(duties));
  }

  /** Adds an action that waits for {@code actions}, and then makes the DC plan again. */
  Action replan(NodeName node, String key, List<Action> actions) {
    Action point = live.add(LedgerXmlNames.AWAIT, key, new LedgerStep.Replan(node));
    live.order(actions.stream(), point);
    live.replanAfter(point);
    return point;
  }

  private Action after(List<Action> actions, String operation, String subject, LedgerStep step) {
    Action point = live.add(operation, subject + "_" + operation + "_0", step);
    live.order(actions.stream(), point);
    return point;
  }
}
