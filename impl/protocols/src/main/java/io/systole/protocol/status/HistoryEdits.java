package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.operations.Order;
import io.systole.protocol.status.ProposalQueue.Purpose;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Edits of a node's history of operations in the CIB. */
final class HistoryEdits {

  private static final String STATUS = "status";

  private static final String FEATURE_SET = "3.20.5";

  private HistoryEdits() {}

  /** The results of one operation. */
  static CibEdit add(String id, NodeName node, Element resource) {
    return inHistory(id, node, Element.of("lrm_resources").plus(resource));
  }

  /** The node's executor has lost its journal. */
  static CibEdit markForgotten(String id, NodeName node) {
    return inHistory(id, node, Element.of("lrm_resources", NodeState.FORGOTTEN, "true"));
  }

  /** The entry of a failure stays, but its recurring call has ended. */
  static CibEdit markCancelled(String id, NodeName node, String resource, Element failure) {
    String call = Integer.toString(SeenResult.callOf(failure));
    return add(
        id, node, Element.of("lrm_resource", "id", resource, OperationRecord.CANCELLED_CALL, call));
  }

  /** The whole history, in place of what the CIB had. */
  static ImmutableList<CibEdit> replace(String id, NodeName node, Element resources) {
    return ImmutableList.of(dropAll(id), inHistory(id, node, resources));
  }

  static CibEdit dropAll(String id) {
    return new CibEdit.Delete(STATUS, Element.of("lrm", "id", id));
  }

  /**
   * Makes one edit of each run of results of one node. Each edit copies that node's list of
   * resources, on all nodes.
   */
  static ImmutableList<CibEdit> joined(List<CibEdit> edits) {
    ImmutableList.Builder<CibEdit> all = ImmutableList.builder();
    PeekingIterator<CibEdit> rest = Iterators.peekingIterator(edits.iterator());
    while (rest.hasNext()) {
      CibEdit edit = rest.next();
      Optional<Results> first = Results.of(edit);
      if (first.isEmpty()) {
        all.add(edit);
        continue;
      }
      Map<String, Element> resources = new LinkedHashMap<>();
      first.get().resources().children().forEach(one -> resources.put(one.id(), one));
      while (rest.hasNext() && first.get().takes(rest.peek(), resources.keySet())) {
        Element more = Results.of(rest.next()).orElseThrow().resources();
        more.children().forEach(one -> resources.put(one.id(), one));
      }
      Element joined = first.get().resources().withChildren(resources.values());
      all.add(inHistory(first.get().id(), first.get().node(), joined));
    }
    return all.build();
  }

  /** The same edits for a node whose id has changed. */
  static ImmutableList<CibEdit> moved(ImmutableList<CibEdit> edits, String old, String id) {
    return edits.stream()
        .map(edit -> moved(edit, old, id))
        .collect(ImmutableList.toImmutableList());
  }

  private static CibEdit moved(CibEdit edit, String old, String id) {
    return Results.of(edit)
        .filter(results -> results.id().equals(old))
        .map(results -> inHistory(id, results.node(), results.resources()))
        .orElse(edit.equals(dropAll(old)) ? dropAll(id) : edit);
  }

  /** The parts of an edit that {@link #inHistory} has made. */
  private record Results(String id, NodeName node, Element resources) {
    static Optional<Results> of(CibEdit edit) {
      return edit instanceof CibEdit.Modify(_, Element state, _)
          ? state
              .at("lrm", "lrm_resources")
              .map(all -> new Results(state.id(), NodeStates.name(state).orElseThrow(), all))
          : Optional.empty();
    }

    /** An edit that creates the history would not merge two elements of one resource. */
    boolean takes(CibEdit edit, Set<String> taken) {
      return of(edit)
          .filter(next -> next.id.equals(id))
          .filter(next -> next.resources.children().stream().noneMatch(r -> taken.contains(r.id())))
          .isPresent();
    }
  }

  private static CibEdit inHistory(String id, NodeName node, Element resources) {
    return new CibEdit.Modify(
        STATUS,
        Element.of("node_state", "id", id, "uname", node.value())
            .plus(Element.of("lrm", "id", id).plus(resources)),
        true);
  }

  /** The removal of the entries of a resource on a node that {@code unwanted} is true of. */
  static ImmutableList<CibEdit> remove(
      Cib cib, NodeName node, String resource, Predicate<Element> unwanted) {
    return SeenResult.resource(cib.nodeState(node), resource).stream()
        .flatMap(history -> history.children("lrm_rsc_op").stream())
        .filter(unwanted)
        .map(HistoryEdits::remove)
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The removal of a resource from a node's history. Its element goes, too: the scheduler would
   * want an empty one deleted again and again. The element is the same on all nodes, so this one is
   * marked first.
   */
  static ImmutableList<CibEdit> drop(String id, NodeName node, String resource) {
    Element marked = Element.of("lrm_resource", "id", resource, "on_node", node.value());
    return ImmutableList.of(add(id, node, marked), new CibEdit.Delete(STATUS, marked));
  }

  /** Ids of entries are the same on all nodes, so the node has to be named too. */
  static CibEdit remove(Element operation) {
    return new CibEdit.Delete(
        STATUS,
        Element.of(
            "lrm_rsc_op", "id", operation.id(), "on_node", operation.attribute("on_node", "")));
  }

  /**
   * The entries of an operation that the executor did not take, so that the scheduler knows that it
   * can't be done there.
   */
  static Element notDone(NodeName node, Order order, String reason) {
    Element operation = order.operation();
    Element primitive = operation.child("primitive").orElseThrow();
    String name = operation.attribute("operation", "");
    String id = primitive.id();
    Element entry =
        Element.builder(OperationRecord.TAG)
            .attribute("id", id + "_last_failure_0")
            .attribute("operation_key", operation.attribute("operation_key", ""))
            .attribute("operation", name)
            .attribute("crm_feature_set", FEATURE_SET)
            .attribute("transition-key", order.key().toString())
            .attribute(
                "transition-magic",
                OperationRecord.ERROR + ":" + OcfResult.ERROR + ";" + order.key())
            .attribute("exit-reason", reason)
            .attribute("on_node", node.value())
            .attribute("call-id", 0)
            .attributes(OperationRecord.result(OcfResult.ERROR, OperationRecord.ERROR))
            .attribute("interval", interval(operation))
            .build();
    Element.Builder resource = resource(primitive).child(entry);
    if (interval(operation).equals("0")) {
      resource.child(entry.with("id", id + "_last_0"));
    }
    return resource.build();
  }

  /** The beginning of the history of a graph's {@code <primitive>}. */
  static Element.Builder resource(Element primitive) {
    Element.Builder resource = Element.builder("lrm_resource");
    for (String name : ImmutableList.of("id", "class", "provider", "type")) {
      resource.attribute(name, primitive.attribute(name));
    }
    return resource;
  }

  private static String interval(Element operation) {
    return operation
        .child("attributes")
        .flatMap(attributes -> attributes.attribute("CRM_meta_interval"))
        .orElse("0");
  }

  static void forgetFailure(StatusStep step, String resource, NodeName node) {
    List<Element> entries =
        SeenResult.of(node, step.cib().nodeState(node)).stream()
            .map(SeenResult::operation)
            .toList();
    step.propose(
        Purpose.UPKEEP, remove(step.cib(), node, resource, goesWithFailure(resource, entries)));
  }

  /**
   * An executor reports a recurring operation's result only when it changes. If the operation has
   * not been ordered since its failure, its good result goes too, so that the scheduler orders it
   * anew.
   */
  static Predicate<Element> goesWithFailure(String resource, List<Element> entries) {
    Predicate<Element> isFailure = entry -> entry.id().equals(resource + "_last_failure_0");
    Optional<Element> failure = entries.stream().filter(isFailure).findFirst();
    return isFailure.or(entry -> failure.filter(f -> outdates(f, entry)).isPresent());
  }

  /** Only the entry of a recurring operation has the operation's key for its id. */
  private static boolean outdates(Element failure, Element entry) {
    return entry.id().equals(failure.attribute("operation_key", ""))
        && SeenResult.callOf(entry) <= SeenResult.callOf(failure);
  }
}
