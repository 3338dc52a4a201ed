package io.systole.conformance.run;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.SetMultimap;
import io.systole.kernel.OcfResult;
import io.systole.protocol.executor.Outcome;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tracks which nodes may hold which resources, from the traces of their executors. */
final class HeldResourceTracker {
  private final Map<TraceLine.Life, Executor> executors = new HashMap<>();
  private final Map<TraceValue, HeldResource> byKey = new HashMap<>();
  private final Map<Stay, ImmutableList<HeldResource>> carried = new HashMap<>();
  private final Map<HeldResource, End> ends = new HashMap<>();

  /** Maps a transition key to the resources that its probe, stop or demotion did not release. */
  private final SetMultimap<TraceValue, HeldResource> survivors = HashMultimap.create();

  /** Identifies a node's participation in one epoch. */
  record Stay(String node, TraceValue epoch) {}

  /**
   * Records that a node has ceased to hold a resource.
   *
   * @param ordered false if nobody ordered that, as when a monitor finds the resource stopped
   */
  record End(TraceValue epoch, boolean ordered) {}

  private static final class Executor {
    final Map<HeldResource.Role, HeldResource> held = new LinkedHashMap<>();

    /** Maps the transition key of a running operation to the resources that it might release. */
    final Map<TraceValue, List<HeldResource>> ending = new HashMap<>();

    TraceValue epoch = TraceValue.of();
  }

  void read(TraceLine line) {
    Executor executor = executors.computeIfAbsent(line.life(), _ -> new Executor());
    for (TraceValue effect : line.effects()) {
      switch (effect.type()) {
        case "RememberEpoch" -> {
          executor.epoch = effect.at("epoch");
          carried.putIfAbsent(
              new Stay(line.node(), executor.epoch), ImmutableList.copyOf(executor.held.values()));
        }
        case "Run" -> run(line, executor, effect.at("call", "order"));
        case "Tell" -> result(executor, effect.at("entry"));
        case "TellForgotten" ->
            held(executor, effect.at("resource")).forEach(gone -> end(executor, gone, true));
        default -> {}
      }
    }
  }

  private void run(TraceLine line, Executor executor, TraceValue order) {
    List<HeldResource> ending =
        held(executor, order.at("resource")).stream()
            .filter(holding -> holding.role().mayEndBy(order))
            .toList();
    if (!ending.isEmpty()) {
      ending.forEach(holding -> end(executor, holding, true));
      executor.ending.put(order.at("key"), ending);
    }
    HeldResource.begunBy(line, order)
        .ifPresent(holding -> {
          executor.held.put(holding.role(), holding);
          byKey.put(order.at("key"), holding);
        });
  }

  private void result(Executor executor, TraceValue entry) {
    TraceValue key = entry.at("order", "key");
    for (HeldResource holding : executor.ending.getOrDefault(key, List.of())) {
      if (outlasts(holding.role(), entry)) {
        survivors.put(key, holding);
        ends.remove(holding);
        executor.held.put(holding.role(), holding);
      }
    }
    executor.ending.remove(key);
    held(executor, entry.at("order", "resource")).stream()
        .filter(holding -> showsLoss(holding.role(), entry))
        .forEach(holding -> end(executor, holding, false));
  }

  private static boolean outlasts(HeldResource.Role role, TraceValue entry) {
    TraceValue order = entry.at("order");
    if (TracedOrderReader.isProbe(order)) {
      return hasResult(entry, OcfResult.PROMOTED, OcfResult.DEGRADED_PROMOTED)
          || (!role.promoted() && TracedOrderReader.hasEndedWell(entry));
    }
    return !TracedOrderReader.hasEndedWell(entry)
        && !order.at("parameters", "CRM_meta_on_fail").is("ignore");
  }

  private static boolean showsLoss(HeldResource.Role role, TraceValue entry) {
    return hasResult(entry, OcfResult.NOT_RUNNING, OcfResult.NOT_INSTALLED)
        || (role.promoted()
            && entry.at("order", "operation", "name").is("monitor")
            && TracedOrderReader.hasEndedWell(entry));
  }

  private static boolean hasResult(TraceValue entry, int one, int other) {
    long rc = entry.at("outcome", "rcCode").number();
    return entry.at("outcome", "opStatus").number() == Outcome.DONE && (rc == one || rc == other);
  }

  private static List<HeldResource> held(Executor executor, TraceValue resource) {
    return Stream.of(false, true)
        .map(promoted -> new HeldResource.Role(resource.text(), promoted))
        .flatMap(role -> Stream.ofNullable(executor.held.get(role)))
        .toList();
  }

  private void end(Executor executor, HeldResource holding, boolean ordered) {
    executor.held.remove(holding.role());
    ends.put(holding, new End(executor.epoch, ordered));
  }

  /** The resource that an order started or promoted; empty if no executor ran the order. */
  Optional<HeldResource> begunBy(TraceValue key) {
    return Optional.ofNullable(byKey.get(key));
  }

  ImmutableList<HeldResource> carriedInto(Stay stay) {
    return carried.getOrDefault(stay, ImmutableList.of());
  }

  Optional<End> endOf(HeldResource holding) {
    return Optional.ofNullable(ends.get(holding));
  }

  boolean survives(HeldResource holding, TraceValue key) {
    return survivors.containsEntry(key, holding);
  }
}
