package io.systole.admin.progress;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.graph.Traverser;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.progress.WaitingAction.Cause;
import io.systole.admin.progress.WaitingAction.Kind;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds in the DC's transition graph why each planned operation waits. */
final class WaitAnalyzer {
  /** The tasks that are listed. Monitors and notifications would only make the list long. */
  private static final ImmutableSet<Task> LISTED =
      ImmutableSet.of(
          Task.START,
          Task.STOP,
          Task.PROMOTE,
          Task.DEMOTE,
          Task.MIGRATE_TO,
          Task.MIGRATE_FROM,
          Task.RELOAD,
          Task.RELOAD_AGENT);

  private final Plan live;
  private final OperationDelayReasons admission;

  private final Map<List<String>, Cause> running = new HashMap<>();

  private final ListMultimap<Integer, Integer> followers = ArrayListMultimap.create();
  private final SetMultimap<Integer, Cause> causes = LinkedHashMultimap.create();

  WaitAnalyzer(Plan live, List<RunningOperation> operations, OperationDelayReasons admission) {
    this.live = live;
    this.admission = admission;
    for (RunningOperation one : operations) {
      running.put(
          List.of(one.resource() + "_" + one.operation() + "_0", one.node()),
          Cause.ofOperation(one.resource(), one.operation(), one.node()));
    }
    live.graph()
        .synapses()
        .forEach(one -> one.inputs().forEach(input -> followers.put(input, one.actionId())));
  }

  /** The waiting actions. An action without a known cause is about to run, and is left out. */
  ImmutableList<WaitingAction> all() {
    List<Synapse> synapses = live.graph().synapses();
    synapses.forEach(one -> event(one.action()).ifPresent(cause -> spread(one, cause)));
    List<Synapse> orders = synapses.stream().filter(one -> isOrder(one.action())).toList();
    Set<Integer> later =
        ImmutableSet.copyOf(
            Traverser.<Integer>forGraph(followers::get)
                .breadthFirst(
                    orders.stream()
                        .flatMap(one -> followers.get(one.actionId()).stream())
                        .toList()));
    for (Synapse order : orders) {
      Element action = order.action();
      if (!later.contains(order.actionId()) && !causes.containsKey(order.actionId())) {
        admission.obstacle(action).ifPresent(cause -> causes.put(order.actionId(), cause));
        spread(order, Cause.ofOperation(resource(action), operation(action), node(action)));
      }
    }
    return orders.stream()
        .filter(one ->
            LISTED.contains(Task.of(operation(one.action()))) && causes.containsKey(one.actionId()))
        .map(one ->
            new WaitingAction(
                resource(one.action()),
                operation(one.action()),
                node(one.action()),
                ImmutableList.copyOf(causes.get(one.actionId()))))
        .collect(toImmutableList());
  }

  private Optional<Cause> event(Element action) {
    if (operation(action).equals(LedgerXmlNames.AWAIT)) {
      return Optional.ofNullable(
          running.get(List.of(action.attribute("operation_key", ""), node(action))));
    }
    if (action.is("crm_event") && Task.of(operation(action)) == Task.FENCE) {
      return Optional.of(
          Cause.ofNode(
              meta(action, "stonith_action").equals("on") ? Kind.UNFENCING : Kind.FENCING,
              node(action)));
    }
    return Optional.empty();
  }

  /**
   * Whether an action is a non-recurring operation of a configured resource. Our plan is computed
   * from the user's copy of the CIB, where resources hidden by access lists look like orphans.
   * Skipping orphans avoids listing stops that the DC has never planned.
   */
  private boolean isOrder(Element action) {
    return action.is("rsc_op")
        && Values.integer(meta(action, "interval"), 0) == 0
        && ActivePrimitives.configured(live.cluster(), resource(action)).isPresent();
  }

  private void spread(Synapse from, Cause cause) {
    Deque<Integer> open = new ArrayDeque<>(followers.get(from.actionId()));
    while (!open.isEmpty()) {
      int next = open.pop();
      if (causes.get(next).size() < WaitingAction.MAX_CAUSES && causes.put(next, cause)) {
        open.addAll(followers.get(next));
      }
    }
  }

  private static String resource(Element action) {
    return action.child("primitive").map(Element::id).orElse("");
  }

  private static String operation(Element action) {
    return action.attribute("operation", "");
  }

  private static String node(Element action) {
    return action.attribute("on_node", "");
  }

  private static String meta(Element action, String name) {
    return action.child("attributes").flatMap(all -> all.attribute("CRM_meta_" + name)).orElse("");
  }
}
