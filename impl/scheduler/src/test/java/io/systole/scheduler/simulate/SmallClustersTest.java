package io.systole.scheduler.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.why.PlanExplainer;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every {@link SmallCluster} of one or two resources, and a sample of larger ones. Only {@code
 * ci/test all} runs more than an eighth of those with several resources. {@code -Dsystole.whole=3}
 * enumerates the clusters of three resources too.
 */
@Tag("slow")
class SmallClustersTest {
  private static final int MAX_TRANSITIONS = 6;
  private static final int SHARE = 8;
  private static final int WHOLE = Integer.getInteger("systole.whole", 2);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void allKeepThePromises(int resources) {
    long count = SmallCluster.count(resources);
    boolean all = resources <= WHOLE;
    long[] numbers =
        (all
                ? LongStream.range(0, count)
                : new Random(resources).longs(15_000 / resources, 0, count))
            .toArray();
    if (!Seeds.ALL && resources > 1) {
      Random random = new Random(Seeds.FIRST);
      numbers = Arrays.stream(numbers).filter(_ -> random.nextInt(SHARE) == 0).toArray();
    }
    List<String> faults =
        Arrays.stream(numbers)
            .parallel()
            .mapToObj(number -> SmallCluster.of(resources, number))
            .flatMap(cluster -> fault(cluster).map(fault -> fault + ": " + cluster).stream())
            .toList();
    System.out.printf("%d of %d clusters of %d resources%n", numbers.length, count, resources);
    assertEquals(
        "",
        faults.stream().limit(12).collect(Collectors.joining("\n")),
        faults.size() + " clusters");
  }

  private static Optional<String> fault(SmallCluster cluster) {
    Element cib = cluster.cib();
    List<Set<String>> holders =
        IntStream.range(0, cluster.kinds().size())
            .<Set<String>>mapToObj(resource -> new TreeSet<>(cluster.exclusiveOn(resource)))
            .toList();
    for (int count = 0; count < MAX_TRANSITIONS; count++) {
      Plan plan = Plan.of(cib, 1, Origin.LIVE);
      if (plan.graph().synapses().stream().allMatch(SmallClustersTest::isIdle)) {
        return holders.stream()
            .filter(nodes -> nodes.size() > 1)
            .findFirst()
            .map(_ -> "it stays active twice");
      }
      List<Synapse> done = new ArrayList<>();
      SimulatedExecution.Result result =
          SimulatedExecution.inSeries(plan, ImmutableList.of(), done::add);
      if (result.end() != GraphRunner.End.COMPLETE) {
        return Optional.of("a cycle");
      }
      for (int resource = 0; resource < holders.size(); resource++) {
        if (!isSafe(done, "r" + resource, cluster.kinds().get(resource), holders.get(resource))) {
          return Optional.of("r" + resource + " may run twice");
        }
        if (PlanExplainer.of(
                plan, Objects.requireNonNull(PlanExplainer.find(plan, "r" + resource)), null)
            .answer()
            .isEmpty()) {
          return Optional.of("no reason for r" + resource);
        }
      }
      cib = result.cib();
    }
    return Optional.of("no rest");
  }

  /** A simulated cancellation leaves its monitor in the history. */
  private static boolean isIdle(Synapse synapse) {
    return synapse.action().is("pseudo_event")
        || synapse.action().attribute("operation", "").equals("cancel");
  }

  /**
   * Whether every order that the graph allows frees the old place first. Updates {@code holders}.
   */
  private static boolean isSafe(
      List<Synapse> done, String resource, SmallCluster.Kind kind, Set<String> holders) {
    Set<String> taking =
        switch (kind) {
          case PLAIN, MIGRATING -> Set.of("start", "migrate_from");
          case PROMOTABLE -> Set.of("promote");
          case CLONE -> Set.of();
        };
    Set<String> before = new TreeSet<>(holders);
    Map<Integer, Set<String>> freedBy = new TreeMap<>();
    for (Synapse synapse : done) {
      Element action = synapse.action();
      String task = action.attribute("operation", "");
      String node = action.attribute("on_node", "");
      boolean own =
          action.is("rsc_op") && action.child("primitive").orElseThrow().id().startsWith(resource);
      Set<String> freed = new TreeSet<>();
      synapse.inputs().forEach(input -> freed.addAll(freedBy.getOrDefault(input, Set.of())));
      freedBy.put(synapse.actionId(), freed);
      if (task.equals("stonith")
          || (own && Set.of("stop", "demote", "migrate_to").contains(task))) {
        freed.add(node);
        holders.remove(node);
      } else if (own && taking.contains(task)) {
        if (!freed.containsAll(Sets.difference(before, Set.of(node)))
            || !Set.of(node).containsAll(holders)) {
          return false;
        }
        holders.add(node);
      }
    }
    return true;
  }
}
