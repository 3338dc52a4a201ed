package io.systole.conformance.run;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Promise 1: a resource that may run once never runs on two nodes.
 *
 * <p>The check reads only the executors' traces, which have no timestamps. Within an epoch, the DC
 * numbers its plans, and these numbers serve as the clock. Suppose node A starts a resource in plan
 * 2, and still runs it when plan 5 begins. Then a start on node B in plan 2, 3 or 4 breaks the
 * promise. {@link RecoveryCheck} checks the promise between epochs.
 */
final class MutualExclusionCheck implements CheckOfClusterTraces {
  private static final int PROMISE = 1;
  private static final long BEFORE_THE_EPOCH = -1;
  private static final ImmutableSet<Task> STARTS = ImmutableSet.of(Task.START, Task.MIGRATE_FROM);
  private static final ImmutableSet<Task> STOPS = ImmutableSet.of(Task.STOP, Task.MIGRATE_TO);

  private final Findings findings;
  private final Map<TraceLine.Life, Map<String, Holding>> held = new HashMap<>();
  private final Map<TraceValue, TraceValue> epochsOfStarts = new HashMap<>();

  /** Grouped by epoch and resource, because plan numbers are comparable only within an epoch. */
  private final Map<List<Object>, List<Holding>> holdings = new HashMap<>();

  /** A node ran a resource from the DC's plan number {@code first} to plan number {@code last}. */
  private static final class Holding {
    final TracePosition start;
    final String node;
    final String resource;
    final TraceValue epoch;
    final long first;
    long last;

    Holding(TracePosition start, String node, String resource, TraceValue epoch, long first) {
      this.start = start;
      this.node = node;
      this.resource = resource;
      this.epoch = epoch;
      this.first = first;
      this.last = first;
    }
  }

  MutualExclusionCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (!line.machine().equals("Executor")) {
      return;
    }
    Map<String, Holding> resources = held.computeIfAbsent(line.life(), _ -> new HashMap<>());
    if (line.action().equals("Ordered") && line.isTaken()) {
      order(line, resources);
    }
    line.effects("Tell").forEach(effect -> result(line, effect.at("entry"), resources));
    line.effects("TellForgotten").forEach(gone -> resources.remove(gone.at("resource").text()));
  }

  private void order(TraceLine line, Map<String, Holding> resources) {
    TraceValue order = line.args().at("order");
    // Pair the epoch with the DC's UUID: a DC that lost its disk might reuse an epoch number.
    TraceValue epoch =
        TraceValue.of("epoch", line.args().at("epoch"), "dc", order.at("key", "uuid"));
    resources.replaceAll((resource, old) ->
        old.epoch.equals(epoch)
            ? old
            : noted(new Holding(old.start, old.node, resource, epoch, BEFORE_THE_EPOCH)));
    long previous = order.at("key", "transition").number() - 1;
    resources.values().forEach(holding -> holding.last = Math.max(holding.last, previous));
    Task operation = Task.of(order.at("operation", "name").text());
    if (STOPS.contains(operation)) {
      resources.remove(order.at("resource").text());
    } else if (STARTS.contains(operation) && mayRunOnce(order)) {
      epochsOfStarts.put(order.at("key"), epoch);
    }
  }

  private static boolean mayRunOnce(TraceValue order) {
    return !order.at("parameters", "CRM_meta_clone").isThere()
        && !order.at("agent", "standard").is("stonith");
  }

  private void result(TraceLine line, TraceValue entry, Map<String, Holding> resources) {
    TraceValue key = entry.at("order", "key");
    String resource = entry.at("order", "resource").text();
    Task operation = Task.of(entry.at("order", "operation", "name").text());
    TraceValue epoch = epochsOfStarts.get(key);
    if (STOPS.contains(operation) || !TracedOrderReader.hasEndedWell(entry)) {
      resources.remove(resource);
    } else if (epoch != null && STARTS.contains(operation)) {
      long transition = key.at("transition").number();
      resources.put(
          resource, noted(new Holding(line.place(), line.node(), resource, epoch, transition)));
    }
  }

  private Holding noted(Holding holding) {
    holdings
        .computeIfAbsent(List.of(holding.epoch, holding.resource), _ -> new ArrayList<>())
        .add(holding);
    return holding;
  }

  @Override
  public void finish() {
    for (List<Holding> all : holdings.values()) {
      all.sort(Comparator.comparingLong(holding -> holding.first));
      Holding longest = all.getFirst();
      for (Holding next : all) {
        if (next.first != BEFORE_THE_EPOCH
            && next.first <= longest.last
            && !next.node.equals(longest.node)) {
          findings.broken(
              PROMISE,
              next.start,
              String.format(
                  Locale.ROOT,
                  "%s starts %s while it runs on %s since %s",
                  next.node,
                  next.resource,
                  longest.node,
                  longest.start.from(next.start)));
        }
        longest = next.last > longest.last ? next : longest;
      }
    }
  }
}
