package io.systole.scheduler.graph;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.ActionLink;
import io.systole.scheduler.ordering.GraphInputSelector;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.BitSet;
import java.util.List;

/** Builds the transition graph: selects the actions that must run, and the inputs of each. */
public final class GraphBuilder {

  private final OrderedActions ordered;
  private final GraphInputSelector inputs;
  private final ActionWriter writer;

  private GraphBuilder(OrderedActions ordered) {
    this.ordered = ordered;
    this.inputs = ordered.inputs();
    this.writer = new ActionWriter(ordered);
  }

  public static GraphDocument build(OrderedActions ordered) {
    return new GraphBuilder(ordered).build();
  }

  private GraphDocument build() {
    List<Action> all = ordered.all();
    BitSet chosen = new BitSet(all.size());
    List<Action> inGraph = all.stream().filter(inputs::inGraph).toList();
    inGraph.forEach(action -> chosen.set(action.index()));
    ImmutableList.Builder<GraphDocument.Synapse> synapses =
        ImmutableList.builderWithExpectedSize(inGraph.size());
    // noted[i] == n means that action number n already has action i as an input.
    int[] noted = new int[all.size()];
    for (Action action : GraphActionSorter.of(ordered, inGraph)) {
      ImmutableList.Builder<Integer> waits = ImmutableList.builder();
      for (ActionLink link : ordered.before(action)) {
        int first = link.first().index();
        boolean counts = chosen.get(first) && inputs.counts(link);
        if (counts && noted[first] != number(action)) {
          noted[first] = number(action);
          waits.add(number(link.first()));
        }
      }
      synapses.add(new GraphDocument.Synapse(priority(action), element(action), waits.build()));
    }
    return new GraphDocument(attributes(), synapses.build());
  }

  private Element element(Action action) {
    Element element =
        ordered
            .ledgerStep(action)
            .map(step -> LedgerStepXmlWriter.write(action, step))
            .orElseGet(() -> writer.write(action, number(action), ordered.pseudo(action)));
    for (String mark : ordered.marks(action)) {
      element = element.with(mark, "true");
    }
    return ordered.actions().cluster().isForLivePlan()
            && ordered.isOrder(action)
            && priority(action) != 0
        ? element.with(LedgerXmlNames.PRIORITY, Integer.toString(priority(action)))
        : element;
  }

  static int number(Action action) {
    return action.index() + 1;
  }

  private int priority(Action action) {
    Resource resource = action.resource();
    int own = resource == null ? 0 : ordered.actions().assignment().priority(resource);
    return Math.max(own, action.priority());
  }

  private ImmutableMap<String, String> attributes() {
    Options options = ordered.actions().cluster().options();
    boolean fatal = options.is(ClusterOption.START_FAILURE_IS_FATAL);
    ImmutableMap.Builder<String, String> attributes = ImmutableMap.builder();
    attributes.put("cluster-delay", options.text(ClusterOption.CLUSTER_DELAY));
    attributes.put("fencing-timeout", options.text(ClusterOption.FENCING_TIMEOUT));
    attributes.put("failed-stop-offset", "INFINITY");
    attributes.put("failed-start-offset", fatal ? "INFINITY" : "1");
    attributes.put("batch-limit", options.text(ClusterOption.BATCH_LIMIT));
    attributes.put("transition_id", "1");
    long migrations = options.number(ClusterOption.MIGRATION_LIMIT);
    if (migrations >= 0) {
      attributes.put("migration-limit", Long.toString(migrations));
    }
    long recheckBy = ordered.actions().preferences().recheckBy();
    if (recheckBy > 0) {
      attributes.put("recheck-by", Long.toString(recheckBy));
    }
    return attributes.buildOrThrow();
  }
}
