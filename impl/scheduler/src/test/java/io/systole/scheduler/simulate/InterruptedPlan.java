package io.systole.scheduler.simulate;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A live plan that has run up to one of its operations, which is still under way. */
public final class InterruptedPlan {
  private static final long NOW = 1_790_000_000L;
  private static final String META = "CRM_meta_";

  private final Plan live;
  private final Map<Integer, Synapse> byId = new LinkedHashMap<>();
  private final Map<Integer, Set<Integer>> before = new LinkedHashMap<>();

  /** Plans for a CIB. */
  public InterruptedPlan(Element cib) {
    live = LivePlan.of(cib, read -> ClusterState.read(read, NOW, Origin.SAVED));
    live.graph().synapses().forEach(one -> byId.put(one.actionId(), one));
  }

  public GraphDocument graph() {
    return live.graph();
  }

  public boolean canEnd() {
    return new GraphRunner(graph()).run(_ -> true) == GraphRunner.End.COMPLETE;
  }

  /** The operations with an effect, by a name such as {@code db pre-stop n1}. */
  public Map<String, Synapse> calls() {
    Map<String, Synapse> calls = new TreeMap<>();
    for (Synapse one : byId.values()) {
      if (one.action().is("rsc_op") && intent(one).call().hasEffect()) {
        LedgerEntry intent = intent(one);
        LedgerEntry.Call call = intent.call();
        String task =
            call.is(Task.NOTIFY)
                ? intent.meta("notify_type") + "-" + intent.meta("notify_operation")
                : call.operation();
        calls.put(call.resource() + " " + task + " " + call.node(), one);
      }
    }
    return calls;
  }

  /**
   * Whether an ordering ties two actions. Capacity and fencing tie them only where they have to.
   */
  public boolean follows(Synapse then, Synapse first) {
    return follows(
        then,
        first,
        !then.action().attribute("on_node").equals(first.action().attribute("on_node")));
  }

  private boolean follows(Synapse then, Synapse first, boolean onTwoNodes) {
    return then.inputs().contains(first.actionId())
        || then.inputs().stream()
            .map(id -> requireNonNull(byId.get(id)))
            .filter(
                one -> one.action().is("pseudo_event") && before(one).contains(first.actionId()))
            .filter(
                one -> !one.action().attribute("operation", "").matches("stonith|load_stopped.*"))
            .filter(one -> !(onTwoNodes && interleave(one, then)))
            .anyMatch(one -> follows(one, first, onTwoNodes));
  }

  /** The graph orders two such clones as wholes, but an instance depends only on its own node. */
  private boolean interleave(Synapse first, Synapse then) {
    Resource earlier = cloneOf(first);
    Resource later = cloneOf(then);
    if (earlier == null || later == null || earlier == later) {
      return false;
    }
    boolean down = then.action().attribute("operation", "").matches("stop|demote");
    return (down ? earlier : later).interleave();
  }

  private @Nullable Resource cloneOf(Synapse point) {
    Element action = point.action();
    String suffix = "_" + action.attribute("operation", "") + "_0";
    String id = action.attribute("operation_key", "").replace(suffix, "");
    Resource resource = live.cluster().resource(id);
    return resource != null && resource.isClone() ? resource : null;
  }

  /** Whether the plan fences the node of an action. */
  public boolean fencesNodeOf(Synapse action) {
    return byId.values().stream()
        .anyMatch(one ->
            is(one, "stonith")
                && one.action().attribute("on_node").equals(action.action().attribute("on_node")));
  }

  /** Whether an action waits for an operation of an earlier plan. */
  public boolean awaits(Synapse then) {
    return before(then).stream()
        .anyMatch(id -> is(requireNonNull(byId.get(id)), LedgerXmlNames.AWAIT));
  }

  private Set<Integer> before(Synapse then) {
    return before.computeIfAbsent(
        then.actionId(),
        _ -> {
          Set<Integer> found = new TreeSet<>(then.inputs());
          Deque<Integer> open = new ArrayDeque<>(found);
          while (!open.isEmpty()) {
            requireNonNull(byId.get(open.pop())).inputs().stream()
                .filter(found::add)
                .forEach(open::push);
          }
          return found;
        });
  }

  /** The CIB, with its ledger, while a call runs. Only the actions before it have ended. */
  public Element during(String call) {
    Synapse running =
        requireNonNull(calls().get(call), () -> call + " is not among " + calls().keySet());
    Set<Integer> done = before(running);
    ImmutableList<Synapse> ended =
        byId.values().stream()
            .filter(one -> done.contains(one.actionId()))
            .collect(toImmutableList());
    Set<String> released =
        byId.values().stream()
            .filter(one -> is(one, LedgerXmlNames.RELEASE) && done.containsAll(one.inputs()))
            .flatMap(one -> one.action().children().stream())
            .map(entry -> entry.attribute(LedgerXmlNames.ACTION, ""))
            .collect(toImmutableSet());
    List<LedgerEntry> ledger = new ArrayList<>(List.of(intent(running)));
    ended.stream()
        .filter(
            one -> one.action().has(LedgerXmlNames.KEPT) && !released.contains(one.action().id()))
        .forEach(one -> ledger.add(intent(one).at(LedgerEntry.Stage.DONE)));
    Plan plan = live;
    Plan part =
        new Plan(
            plan.cluster(),
            plan.preferences(),
            plan.assignment(),
            plan.ordered(),
            new GraphDocument(graph().attributes(), ended));
    return withLedger(SimulatedExecution.of(part, ImmutableList.of()).cib(), ledger);
  }

  public static Element withLedger(Element cib, List<LedgerEntry> ledger) {
    return cib.withChildren(
        cib.children().stream()
            .map(part -> part.is("status") ? LedgerSection.with(part, ledger) : part)
            .toList());
  }

  private static boolean is(Synapse synapse, String operation) {
    return synapse.action().attribute("operation", "").equals(operation);
  }

  private static LedgerEntry intent(Synapse synapse) {
    Element action = synapse.action();
    Element primitive = action.child("primitive").orElseThrow();
    Map<String, String> meta = new TreeMap<>();
    action
        .child("attributes")
        .orElseThrow()
        .attributes()
        .forEach((name, value) -> {
          if (name.startsWith(META)) {
            meta.put(name.substring(META.length()), value);
          }
        });
    action.attribute(LedgerEntry.LOCK).ifPresent(since -> meta.put(LedgerEntry.LOCK, since));
    String node = action.attribute("on_node", "");
    return new LedgerEntry(
        new TransitionKey(
            synapse.actionId(), 1, Integer.parseInt(meta.getOrDefault("op_target_rc", "0")), "dc"),
        new LedgerEntry.Call(
            primitive.id(),
            new AgentName(
                primitive.attribute("class", ""),
                primitive.attribute("provider", ""),
                primitive.attribute("type", "")),
            action.attribute("operation", ""),
            Long.parseLong(meta.getOrDefault("interval", "0")),
            new NodeName(node),
            new NodeName(action.attribute("router_node", node))),
        LedgerEntry.Stage.OPEN,
        action.has(LedgerXmlNames.KEPT),
        new LedgerEntry.Details(
            "",
            NOW,
            Duration.ZERO,
            ImmutableSortedMap.copyOf(Maps.filterKeys(meta, name -> !name.equals("id")))));
  }
}
