package io.systole.daemons.scheduler;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.systole.cib.history.Duty;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Decided;
import io.systole.node.journal.ClusterEvent.News;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.Families;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the decisions of a plan that the previous plan did not have, each with the facts that
 * explain it. Only the planning thread may use this.
 */
final class DecisionRecorder {

  private static final int MAX_DECISIONS = 1000;

  private ImmutableSet<PlanDifference.Decision> decided = ImmutableSet.of();
  private Input last = new Input("", false, Map.of());

  /** The facts of a plan's input whose changes can explain a decision. */
  private record Input(String version, boolean quorate, Map<String, Condition> nodes) {

    static Input of(ClusterState cluster) {
      Map<String, Condition> nodes = new LinkedHashMap<>();
      cluster.nodes().forEach(node -> nodes.put(node.name(), Condition.of(node)));
      Element cib = cluster.cib();
      return new Input(
          cib.attribute("admin_epoch", "0") + "." + cib.attribute("epoch", "0") + ".0",
          cluster.quorate(),
          nodes);
    }

    /**
     * Returns the changes since the input of an earlier plan. A node's joining or leaving can show
     * up one plan before the resulting change of quorum. So if quorum has changed, all nodes are
     * listed as possible causes.
     */
    News since(Input earlier) {
      boolean votes = quorate != earlier.quorate;
      return new News(
          earlier.version,
          version,
          changed(earlier, (old, now) -> now.online && (votes || !old.online)),
          changed(earlier, (old, now) -> !now.online && (votes || !old.equals(now))),
          changed(earlier, (old, now) -> now.shutdown && !old.shutdown),
          changed(earlier, (old, now) -> !now.health.equals(old.health)),
          changed(earlier, (old, now) -> !now.failures.containsAll(old.failures)));
    }

    private ImmutableList<String> changed(Input earlier, BiPredicate<Condition, Condition> test) {
      return nodes.entrySet().stream()
          .filter(one ->
              test.test(
                  earlier.nodes.getOrDefault(one.getKey(), one.getValue().opposite()),
                  one.getValue()))
          .map(Map.Entry::getKey)
          .collect(toImmutableList());
    }
  }

  private record Condition(
      boolean online,
      boolean unclean,
      boolean shutdown,
      Map<String, String> health,
      Set<String> failures) {

    static Condition of(Node node) {
      return new Condition(
          node.online() && !node.pending(),
          node.unclean(),
          node.shutdown(),
          Map.copyOf(Maps.filterKeys(node.attributes(), name -> name.startsWith("#health"))),
          Set.copyOf(
              Sets.filter(node.attributes().keySet(), name -> name.startsWith("fail-count-"))));
    }

    /** This state with "online" flipped. A new node is compared to it, and so counts as changed. */
    Condition opposite() {
      return new Condition(!online, false, false, health, failures);
    }
  }

  List<Decided> next(Plan plan, Instant planned) {
    ImmutableSet<PlanDifference.Decision> now = ImmutableSet.copyOf(PlanDifference.decisions(plan));
    List<PlanDifference.Decision> added =
        Sets.difference(now, decided).stream().limit(MAX_DECISIONS).toList();
    Input input = Input.of(plan.cluster());
    News news = input.since(last);
    decided = now;
    last = input;
    return added.isEmpty() ? List.of() : explained(plan, planned, added, news);
  }

  private static List<Decided> explained(
      Plan plan, Instant planned, List<PlanDifference.Decision> all, News news) {
    Families families = Families.of(plan.cluster(), plan.preferences());
    Set<Resource> owing = owing(plan.cluster(), families);
    SetMultimap<List<String>, String> operations = operations(plan);
    return all.stream()
        .map(one -> {
          Optional<Resource> subject =
              Optional.ofNullable(plan.cluster().resource(one.subject()))
                  .filter(_ -> !one.service().isEmpty());
          Optional<Resource> family = subject.map(families::representative);
          ClusterEvent.Basis basis =
              new ClusterEvent.Basis(
                  planned,
                  family.map(Resource::configId).orElse(""),
                  family.filter(owing::contains).isPresent(),
                  subject.map(own -> steps(plan, own, operations)).orElse(ImmutableList.of()),
                  subject.filter(plan.preferences().duties()::bind).isPresent() ? News.NONE : news);
          return new Decided(one.subject(), one.service(), one.text(), Optional.of(basis));
        })
        .toList();
  }

  /** Finds the families that still have duties. One resource stands for each family. */
  private static Set<Resource> owing(ClusterState cluster, Families families) {
    Set<String> names = new HashSet<>();
    Duties.stored(cluster).stream()
        .filter(duty -> duty.task() != Duty.Kind.REVIEW || !duty.grounds().isEmpty())
        .forEach(duty -> names.add(ClusterEvent.primitive(duty.resource())));
    return cluster.resources().stream()
        .filter(one -> names.contains(one.configId()))
        .map(families::representative)
        .collect(ImmutableSet.toImmutableSet());
  }

  private static SetMultimap<List<String>, String> operations(Plan plan) {
    SetMultimap<List<String>, String> all = LinkedHashMultimap.create();
    for (var synapse : plan.graph().synapses()) {
      Element action = synapse.action();
      String task = action.attribute("operation", "");
      if (action.is("rsc_op")
          && !List.of(Task.MONITOR, Task.NOTIFY, Task.CANCEL).contains(Task.of(task))) {
        for (Element primitive : action.children("primitive")) {
          all.put(
              List.of(ClusterEvent.primitive(primitive.id()), action.attribute("on_node", "")),
              task);
        }
      }
    }
    return all;
  }

  private static ImmutableList<ClusterEvent.Step> steps(
      Plan plan, Resource resource, SetMultimap<List<String>, String> operations) {
    return Stream.concat(
            resource.status().running().stream(),
            Stream.ofNullable(plan.assignment().location(resource)))
        .distinct()
        .flatMap(node ->
            operations.get(List.of(ClusterEvent.primitive(resource.id()), node.name())).stream()
                .map(task -> new ClusterEvent.Step(task, node.name())))
        .collect(toImmutableList());
  }
}
