package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes made to a cluster's state before the scheduler runs.
 *
 * @param quorum the new value of {@code have-quorum}; empty to keep the value
 * @param watchdog the new value of {@code have-watchdog}; empty to keep the value
 * @param results the operation results to add to the nodes' histories
 */
public record InjectedChanges(
    String quorum,
    String watchdog,
    ImmutableList<NodeChange> nodes,
    ImmutableList<SimulatedChangeDescription.OfTicket> tickets,
    ImmutableList<String> results) {

  public static final InjectedChanges NONE =
      new InjectedChanges("", "", ImmutableList.of(), ImmutableList.of(), ImmutableList.of());

  public record NodeChange(NodeStateXmlValues presence, String node) {}

  boolean isEmpty() {
    return quorum.isEmpty()
        && watchdog.isEmpty()
        && nodes.isEmpty()
        && tickets.isEmpty()
        && results.isEmpty();
  }

  /** The CIB after the changes, with error messages for those that could not be made. */
  record Result(
      Element cib,
      ImmutableList<SimulatedChangeDescription> modifications,
      ImmutableList<String> complaints) {}

  Result apply(ClusterState cluster) {
    return new Applied(cluster).result(this);
  }

  private static final class Applied {

    private final ClusterState cluster;
    private final StatusDraft draft;
    private final List<SimulatedChangeDescription> done = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();

    Applied(ClusterState cluster) {
      this.cluster = cluster;
      this.draft = new StatusDraft(cluster.cib());
    }

    Result result(InjectedChanges injections) {
      if (!injections.quorum.isEmpty()) {
        done.add(new SimulatedChangeDescription.Setting("quorum", injections.quorum));
      }
      if (!injections.watchdog.isEmpty()) {
        done.add(new SimulatedChangeDescription.Setting("watchdog", injections.watchdog));
      }
      injections.nodes.forEach(this::node);
      injections.tickets.forEach(this::ticket);
      injections.results.forEach(this::operation);
      Element cib = draft.build();
      if (!injections.quorum.isEmpty()) {
        cib = cib.with("have-quorum", injections.quorum);
      }
      if (!injections.watchdog.isEmpty()) {
        cib = WatchdogOption.set(cib, injections.watchdog);
      }
      return new Result(cib, ImmutableList.copyOf(done), ImmutableList.copyOf(complaints));
    }

    private void node(NodeChange change) {
      done.add(new SimulatedChangeDescription.OfNode(change.presence(), change.node()));
      Node known = cluster.node(change.node());
      if (known == null && draft.known(change.node()) == null) {
        draft.addNode(change.node());
      }
      StatusDraft.NodeDraft state =
          known == null
              ? draft.node(change.node(), change.node())
              : draft.node(known.name(), known.id());
      change.presence().apply(state);
      if (change.presence() == NodeStateXmlValues.DOWN) {
        state.forget();
      }
    }

    private void ticket(SimulatedChangeDescription.OfTicket change) {
      done.add(change);
      List<Element> others = draft.others();
      int at = -1;
      for (int i = 0; i < others.size(); i++) {
        at = others.get(i).is("tickets") ? i : at;
      }
      if (at < 0) {
        at = others.size();
        others.add(Element.of("tickets"));
      }
      Element section = others.get(at);
      Element ticket = Element.of("ticket_state", "id", change.ticket());
      int place = section.children().size();
      for (int i = 0; i < section.children().size(); i++) {
        if (section.children().get(i).id().equals(change.ticket())) {
          ticket = section.children().get(i);
          place = i;
        }
      }
      Element changed = change.change().apply(ticket);
      others.set(
          at,
          place == section.children().size()
              ? section.plus(changed)
              : section.withChild(place, changed));
    }

    private void operation(String text) {
      done.add(new SimulatedChangeDescription.Injection(text));
      InjectedOperation spec;
      try {
        spec = InjectedOperation.parse(text);
      } catch (SimulationException e) {
        complaints.add(e.getMessage() + ": " + e.remedy());
        return;
      }
      Node node = cluster.node(spec.node());
      Resource resource = find(spec.resource());
      if (node == null || resource == null) {
        complaints.add(
            node == null
                ? "Invalid node name: " + spec.node()
                : "Invalid resource name: " + spec.resource());
        return;
      }
      StatusDraft.NodeDraft state = draft.node(node.name(), node.id());
      boolean fatal = Task.of(spec.task()) == Task.START || Task.of(spec.task()) == Task.STOP;
      done.addAll(FailCounting.add(state, spec, fatal, cluster.now()));
      Element primitive = resource.xml().with("id", spec.resource());
      StatusDraft.HistoryDraft history =
          ResourceHistoryLookup.of(state, spec.resource(), primitive);
      OperationResult.injected(spec, cluster, resource, node).record(history, state.name());
    }

    private @org.jspecify.annotations.Nullable Resource find(String id) {
      Resource found = cluster.resource(id);
      if (found == null) {
        found = cluster.resource(id + ":0");
      }
      return found != null && found.isPrimitive() ? found : null;
    }
  }
}
