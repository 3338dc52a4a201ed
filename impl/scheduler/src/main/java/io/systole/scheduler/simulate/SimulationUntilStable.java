package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.kernel.Task;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Plans and executes repeatedly, until the cluster is at rest.
 *
 * @param cluster the final state
 * @param steps all operations and fencings, each at its earliest possible time
 * @param atRest false if a graph has a cycle, or if the plans do not end
 */
public record SimulationUntilStable(
    ClusterState cluster, ImmutableList<Timed> steps, boolean atRest) {
  private static final int MAX_TRANSITIONS = 16;

  /** The environment in which a transition is simulated. */
  public interface Conditions {
    /** The operations that fail each time. */
    ImmutableList<InjectedOperation> failures();

    boolean canFence(ClusterState cluster, String target);

    /** How long an {@code <rsc_op>} or a fencing takes. */
    Took took(Element action);

    /** How many operations a node runs at the same time. */
    default int places(String node) {
      return Integer.MAX_VALUE;
    }
  }

  /**
   * The duration of an action.
   *
   * @param measured false for a guess
   */
  public record Took(long millis, boolean measured) {}

  /**
   * An action with its simulated start and end times.
   *
   * @param resource the resource's id; empty for a fencing
   */
  public record Timed(
      String resource,
      String task,
      String node,
      long fromMillis,
      long toMillis,
      boolean measured) {}

  public static ClusterState inject(ClusterState cluster, InjectedChanges changes) {
    return read(cluster, changes.apply(cluster).cib());
  }

  public static SimulationUntilStable from(ClusterState first, Conditions conditions) {
    ClusterState cluster = first;
    List<Timed> steps = new ArrayList<>();
    for (int count = 0; count < MAX_TRANSITIONS; count++) {
      int before = steps.size();
      SimulatedExecution.Result result = execute(LivePlan.ofHistories(cluster), conditions, steps);
      cluster = read(cluster, result.cib());
      // A plan with only notifications counts as at rest. While a stop is blocked, each new plan
      // would contain its notifications again.
      if (steps.stream().skip(before).allMatch(step -> Task.of(step.task()) == Task.NOTIFY)) {
        return new SimulationUntilStable(
            cluster, ImmutableList.copyOf(steps), result.end() == GraphRunner.End.COMPLETE);
      }
    }
    return new SimulationUntilStable(cluster, ImmutableList.copyOf(steps), false);
  }

  /** The state after one transition in which everything succeeds. */
  public static ClusterState after(Plan plan) {
    return read(plan.cluster(), execute(plan, new Faultless(), new ArrayList<>()).cib());
  }

  /** The timed actions of consecutive transitions. */
  public static ImmutableList<Timed> steps(List<Plan> plans, Conditions conditions) {
    List<Timed> steps = new ArrayList<>();
    plans.forEach(plan -> {
      SimulatedExecution.Result _ = execute(plan, conditions, steps);
    });
    return ImmutableList.copyOf(steps);
  }

  /** Conditions in which each operation and each fencing succeeds at once. */
  public record Faultless() implements Conditions {
    @Override
    public ImmutableList<InjectedOperation> failures() {
      return ImmutableList.of();
    }

    @Override
    public boolean canFence(ClusterState cluster, String target) {
      return true;
    }

    @Override
    public Took took(Element action) {
      return new Took(0, true);
    }
  }

  private static SimulatedExecution.Result execute(
      Plan plan, Conditions conditions, List<Timed> steps) {
    long begin = steps.stream().mapToLong(Timed::toMillis).max().orElse(0);
    Map<Integer, Long> ends = new TreeMap<>();
    List<Element> done = new ArrayList<>();
    Map<String, Queue<Long>> busyUntil = new TreeMap<>();
    Predicate<Synapse> possible =
        synapse -> {
          Element action = synapse.action();
          String task = action.attribute("operation", "");
          String node = action.attribute("on_node", "");
          boolean byDevice = action.is("crm_event") && Task.of(task) == Task.FENCE;
          boolean fencing = byDevice && !isUnfencing(action);
          if (fencing && !conditions.canFence(plan.cluster(), node)) {
            return false;
          }
          long from =
              synapse.inputs().stream()
                  .mapToLong(input -> ends.getOrDefault(input, begin))
                  .max()
                  .orElse(begin);
          boolean counts =
              fencing
                  || (action.is("rsc_op")
                      && Task.of(task) != Task.DELETE
                      && Task.of(task) != Task.CANCEL);
          Took took = counts ? conditions.took(action) : new Took(0, true);
          if (counts && !fencing && Task.of(task) != Task.MONITOR) {
            Queue<Long> places = busyUntil.computeIfAbsent(node, _ -> new PriorityQueue<>());
            from = places.size() < conditions.places(node) ? from : Math.max(from, places.remove());
            places.add(from + took.millis());
          }
          long to = from + took.millis();
          ends.put(synapse.actionId(), to);
          if (counts) {
            steps.add(
                new Timed(
                    action.child("primitive").map(Element::id).orElse(""),
                    fencing ? "fence" : task,
                    node,
                    from,
                    to,
                    took.measured()));
          }
          if (byDevice || (counts && Task.of(task) == Task.START)) {
            done.add(action);
          }
          return true;
        };
    SimulatedExecution.Result result =
        SimulatedExecution.inSeries(plan, conditions.failures(), possible);
    return new SimulatedExecution.Result(
        recorded(plan.cluster(), result.cib(), done), result.executed(), result.end());
  }

  /** Updates the status after each fencing and start, as a real controller would. */
  private static Element recorded(ClusterState cluster, Element cib, List<Element> done) {
    StatusDraft draft = new StatusDraft(cib);
    for (Element action : done) {
      Node node = Objects.requireNonNull(cluster.node(action.attribute("on_node", "")));
      if (action.is("rsc_op")) {
        // Update the agent named in the history, because the configuration may have changed it.
        Element primitive = action.child("primitive").orElseThrow();
        Optional.ofNullable(draft.node(node.name(), node.id()).history(primitive.id()))
            .ifPresent(history -> history.takeAgent(primitive));
      } else if (isUnfencing(action)) {
        StatusDraft.NodeDraft state = draft.node(node.name(), node.id());
        state.setAttribute("#node-unfenced", Long.toString(Math.max(1, cluster.now())));
        meta(action, "digests_all").ifPresent(all -> state.setAttribute("#digests-all", all));
        meta(action, "digests_secure")
            .ifPresent(open -> state.setAttribute("#digests-secure", open));
      } else if (node.isRemote()) {
        draft.node(node.name(), node.id()).set("node_fenced", "1");
      }
    }
    return draft.build();
  }

  private static boolean isUnfencing(Element action) {
    return meta(action, "stonith_action").equals(Optional.of("on"));
  }

  private static Optional<String> meta(Element action, String name) {
    return action.child("attributes").flatMap(given -> given.attribute("CRM_meta_" + name));
  }

  private static ClusterState read(ClusterState before, Element cib) {
    return ClusterState.read(cib, before.now(), before.origin());
  }
}
