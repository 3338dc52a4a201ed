package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Executes a plan's graph on a copy of the cluster's state. Every operation succeeds at once,
 * unless its failure was requested, and updates the status section as a real operation would.
 */
final class SimulatedExecution {

  private static final String META = "CRM_meta_";

  private final Plan plan;
  private final StatusDraft draft;
  private final ImmutableList<InjectedOperation> failures;
  private final Set<String> names = new LinkedHashSet<>();
  private final ImmutableList.Builder<ExecutedAction> executed = ImmutableList.builder();
  private final Map<String, Set<String>> startedAfterReset = new TreeMap<>();
  private final long now;
  private final int lastCall;

  record Result(Element cib, ImmutableList<ExecutedAction> executed, GraphRunner.End end) {}

  private SimulatedExecution(Plan plan, ImmutableList<InjectedOperation> failures, int lastCall) {
    this.lastCall = lastCall;
    this.plan = plan;
    this.draft = new StatusDraft(plan.cluster().cib());
    this.failures = failures;
    this.now = plan.cluster().now();
    for (Resource resource : plan.cluster().resources()) {
      names.add(resource.id());
      names.add(resource.status().historyName());
    }
  }

  /** Executes a plan as {@code crm_simulate} does. The operations in {@code failures} fail. */
  static Result of(Plan plan, ImmutableList<InjectedOperation> failures) {
    SimulatedExecution execution = new SimulatedExecution(plan, failures, 0);
    return execution.result(new GraphRunner(plan.graph()).run(execution::execute));
  }

  /**
   * Executes one of several consecutive plans of a simulation. To see that a migration is over, the
   * next plan must find the newest result across nodes. All simulated results have the same date,
   * so the highest call id wins. New ids therefore start above those simulated on any node.
   *
   * @param possible tested before each action; a rejected action fails and is not recorded
   */
  static Result inSeries(
      Plan plan, ImmutableList<InjectedOperation> failures, Predicate<Synapse> possible) {
    SimulatedExecution execution =
        new SimulatedExecution(plan, failures, lastSimulatedCall(plan.cluster().cib()));
    return execution.result(
        new GraphRunner(plan.graph())
            .runBesideFailures(one -> possible.test(one) && execution.executeAsDc(one)));
  }

  private static int lastSimulatedCall(Element cib) {
    return cib.child("status").stream()
        .flatMap(Element::descendants)
        .filter(OperationResult::isSimulated)
        .mapToInt(entry -> new OperationRecord(entry).callId())
        .reduce(0, Math::max);
  }

  private Result result(GraphRunner.End end) {
    return new Result(draft.build(), executed.build(), end);
  }

  /**
   * Executes an action. The fencing of a guest erases the guest's history, as a DC does. After
   * that, a recurring monitor on the guest is recorded only if its resource has started again.
   */
  private boolean executeAsDc(Synapse synapse) {
    Element action = synapse.action();
    String task = action.attribute("operation", "");
    String node = action.attribute("on_node", "");
    if (action.is("pseudo_event") && Task.of(task) == Task.FENCE) {
      draft.node(node, action.attribute("on_node_uuid", node)).forget();
      startedAfterReset.put(node, new HashSet<>());
    }
    Set<String> started = startedAfterReset.get(node);
    if (started != null && action.is("rsc_op")) {
      String resource = action.child("primitive").orElseThrow().id();
      if (Task.of(task) == Task.START) {
        started.add(resource);
      } else if (Task.of(task) == Task.MONITOR
          && interval(action) > 0
          && !started.contains(resource)) {
        return true;
      }
    }
    return execute(synapse);
  }

  private static long interval(Element action) {
    return Values.leadingNumber(attributes(action).attribute(META + "interval", "0")).orElse(0);
  }

  private boolean execute(Synapse synapse) {
    Element action = synapse.action();
    String task = action.attribute("operation", "");
    String node = action.attribute("on_node", "");
    if (action.is("pseudo_event")) {
      executed.add(new ExecutedAction.PseudoAction(action.attribute("operation_key", ""), node));
    } else if (Task.of(task) == Task.FENCE) {
      fence(action, node);
    } else if (action.is("crm_event")) {
      String resource = action.child("primitive").map(Element::id).orElse("");
      executed.add(new ExecutedAction.ClusterAction(task, resource, node));
    } else {
      return operate(action, task, node);
    }
    return true;
  }

  private static Element attributes(Element action) {
    return action.child("attributes").orElse(Element.of("attributes"));
  }

  private void fence(Element action, String target) {
    String how = attributes(action).attribute(META + "stonith_action", "");
    executed.add(new ExecutedAction.Fencing(target, how));
    if (how.equals("on")) {
      return;
    }
    StatusDraft.NodeDraft state = draft.node(target, action.attribute("on_node_uuid", target));
    NodeStateXmlValues.DOWN.apply(state);
    state.forget();
  }

  private static final ImmutableSet<String> UNRECORDED =
      ImmutableSet.of("delete", "lrm_delete", "lrm_refresh", "meta-data");

  private boolean operate(Element action, String task, String node) {
    Element primitive = action.child("primitive").orElseThrow();
    String resource = nameOf(primitive);
    if (UNRECORDED.contains(task)) {
      executed.add(new ExecutedAction.ResourceAction(resource, task, 0, node));
      return true;
    }
    Element attributes = attributes(action);
    long interval = interval(action);
    executed.add(new ExecutedAction.ResourceAction(resource, task, interval, node));
    int expected =
        (int) Values.leadingNumber(attributes.attribute(META + "op_target_rc", "0")).orElse(0);
    StatusDraft.NodeDraft state = draft.node(node, action.attribute("on_node_uuid", node));
    StatusDraft.HistoryDraft history = ResourceHistoryLookup.of(state, resource, primitive);
    history.numberAfter(lastCall);
    int rc = expected;
    boolean fails = false;
    for (InjectedOperation failure : failures) {
      if (failure.matches(resource, task, interval, node)
          || failure.matches(primitive.id(), task, interval, node)) {
        rc = failure.rc();
        fails = true;
        executed.add(new ExecutedAction.Pretence(Integer.parseInt(action.id()), rc));
        executed.addAll(FailCounting.add(state, failure, fatal(task), now));
        break;
      }
    }
    new OperationResult(
            task,
            interval,
            rc,
            expected,
            parameters(attributes, interval),
            migration(attributes, task),
            notified(attributes, task),
            now)
        .record(history, state.name());
    return !fails;
  }

  private boolean fatal(String task) {
    String offset = plan.graph().attributes().getOrDefault("failed-" + task + "-offset", "");
    return offset.equals("INFINITY");
  }

  private String nameOf(Element primitive) {
    String name = primitive.id();
    String longName = primitive.attribute("long-id", "");
    return !names.contains(name) && names.contains(longName) && !longName.isEmpty()
        ? longName
        : name;
  }

  private static Map<String, String> parameters(Element attributes, long interval) {
    Map<String, String> parameters = new TreeMap<>();
    attributes
        .attributes()
        .forEach((name, value) -> {
          boolean timeout = interval > 0 && name.equals(META + "timeout");
          boolean given =
              !name.startsWith(META)
                  && !name.equals("crm_feature_set")
                  && !name.equals("pcmk_external_ip");
          if (timeout || given) {
            parameters.put(name, value);
          }
        });
    for (Element numbered : attributes.children("param")) {
      parameters.put(numbered.attribute("name", ""), numbered.attribute("value", ""));
    }
    return parameters;
  }

  private static String notified(Element attributes, String task) {
    return Task.of(task) == Task.NOTIFY
        ? attributes.attribute(META + "notify_type", "")
            + "_notify_"
            + attributes.attribute(META + "notify_operation", "")
        : "";
  }

  private static Map<String, String> migration(Element attributes, String task) {
    Map<String, String> migration = new TreeMap<>();
    if (Task.of(task).migrates()) {
      for (String end : new String[] {"migrate_source", "migrate_target"}) {
        attributes.attribute(META + end).ifPresent(v -> migration.put(end, v));
      }
    }
    return migration;
  }
}
