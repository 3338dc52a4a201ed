package io.systole.scheduler.graph;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.kernel.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds live migrations that indirectly wait for themselves. For example, A depends on B, which
 * restarts: A must leave its source before B stops, but cannot reach its target until B starts.
 */
public final class MigrationCycles {
  private MigrationCycles() {}

  /** The ids of the resources whose {@code migrate_to} is in a cycle of waits. */
  public static ImmutableSet<String> in(GraphDocument graph) {
    List<Synapse> migrations =
        graph.synapses().stream()
            .filter(
                synapse -> Task.of(synapse.action().attribute("operation", "")) == Task.MIGRATE_TO)
            .toList();
    Map<Integer, Synapse> stuck = migrations.isEmpty() ? ImmutableMap.of() : stuck(graph);
    return migrations.stream()
        .filter(migration -> waitsForItself(migration, stuck))
        .flatMap(migration -> migration.action().child("primitive").stream())
        .map(primitive -> primitive.attribute("long-id", primitive.id()))
        .collect(ImmutableSet.toImmutableSet());
  }

  /** The actions that can never begin, because they are in or behind a cycle. */
  private static Map<Integer, Synapse> stuck(GraphDocument graph) {
    Map<Integer, Synapse> left = new LinkedHashMap<>();
    Map<Integer, Integer> waiting = new LinkedHashMap<>();
    Map<Integer, List<Integer>> followers = new LinkedHashMap<>();
    Deque<Integer> ready = new ArrayDeque<>();
    for (Synapse synapse : graph.synapses()) {
      int id = synapse.actionId();
      left.put(id, synapse);
      waiting.put(id, synapse.inputs().size());
      synapse
          .inputs()
          .forEach(input -> followers.computeIfAbsent(input, _ -> new ArrayList<>()).add(id));
      if (synapse.inputs().isEmpty()) {
        ready.add(id);
      }
    }
    while (!ready.isEmpty()) {
      Integer done = ready.remove();
      left.remove(done);
      for (Integer follower : followers.getOrDefault(done, List.of())) {
        if (Objects.equals(waiting.merge(follower, -1, Integer::sum), 0)) {
          ready.add(follower);
        }
      }
    }
    return left;
  }

  private static boolean waitsForItself(Synapse migration, Map<Integer, Synapse> stuck) {
    Set<Integer> seen = new LinkedHashSet<>();
    Deque<Integer> open = new ArrayDeque<>(migration.inputs());
    while (!open.isEmpty()) {
      Synapse input = stuck.get(open.remove());
      if (input != null && seen.add(input.actionId())) {
        open.addAll(input.inputs());
      }
    }
    return seen.contains(migration.actionId());
  }
}
