package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.collect.PeekingIterator;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.operations.Order;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Edits of a node's history of operations in the CIB. */
public final class HistoryEdits {

  private static final String STATUS = "status";

  private static final String FEATURE_SET = "3.20.5";

  private HistoryEdits() {}

  public static CibEdit add(String id, NodeName node, Element resource) {
    return inHistory(id, node, Element.of("lrm_resources").plus(resource));
  }

  /** The edit that records that the node's executor has lost its journal. */
  static CibEdit markForgotten(String id, NodeName node) {
    return inHistory(id, node, Element.of("lrm_resources", NodeState.FORGOTTEN, "true"));
  }

  /** The edit that notes that a failed monitor was cancelled. The entry of its failure stays. */
  static CibEdit markCancelled(String id, NodeName node, String resource, Element failure) {
    String call = Integer.toString(ResultInCib.callOf(failure));
    return add(
        id, node, Element.of("lrm_resource", "id", resource, OperationRecord.CANCELLED_CALL, call));
  }

  public static ImmutableList<CibEdit> replace(String id, NodeName node, Element resources) {
    return ImmutableList.of(dropAll(id), inHistory(id, node, resources));
  }

  public static CibEdit dropAll(String id) {
    return new CibEdit.Delete(STATUS, Element.of("lrm", "id", id));
  }

  /**
   * Merges consecutive results of one node into one edit. This saves work, because on every replica
   * each edit copies the node's list of resources.
   */
  public static ImmutableList<CibEdit> joined(List<CibEdit> edits) {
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

  /** Rewrites edits for a node whose id has changed. */
  public static ImmutableList<CibEdit> moved(ImmutableList<CibEdit> edits, String old, String id) {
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

  private record Results(String id, NodeName node, Element resources) {
    static Optional<Results> of(CibEdit edit) {
      return edit instanceof CibEdit.Modify(_, Element state, _)
          ? state
              .at("lrm", "lrm_resources")
              .map(all -> new Results(state.id(), NodeStates.name(state).orElseThrow(), all))
          : Optional.empty();
    }

    /**
     * Whether the edit can be merged into this one. The edit must be for the same node. It must
     * repeat no resource, or the CIB could get two elements for that resource.
     */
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
        Element.of(NodeState.TAG, "id", id, "uname", node.value())
            .plus(Element.of("lrm", "id", id).plus(resources)),
        true);
  }

  static ImmutableList<CibEdit> remove(
      Cib cib, NodeName node, String resource, Predicate<Element> unwanted) {
    return ResultInCib.resource(cib.nodeState(node), resource).stream()
        .flatMap(history -> history.children("lrm_rsc_op").stream())
        .filter(unwanted)
        .map(HistoryEdits::remove)
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Removes a resource's {@code <lrm_resource>} from one node. If the element were only emptied,
   * the scheduler would keep asking to delete it. Deleting by id could hit another node's element.
   * So the first edit marks the element with the node's name, and the second deletes by that mark.
   */
  public static ImmutableList<CibEdit> drop(String id, NodeName node, String resource) {
    Element marked = Element.of("lrm_resource", "id", resource, "on_node", node.value());
    return ImmutableList.of(add(id, node, marked), new CibEdit.Delete(STATUS, marked));
  }

  /** Removes a history entry. Other nodes use the same ids, so the edit names the node too. */
  static CibEdit remove(Element operation) {
    return new CibEdit.Delete(
        STATUS,
        Element.of(
            "lrm_rsc_op", "id", operation.id(), "on_node", operation.attribute("on_node", "")));
  }

  /**
   * Builds history entries that show an order as failed, because the executor has refused it. The
   * scheduler then knows that the operation can't run on the node.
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

  static ImmutableList<CibEdit> forgetFailure(Cib cib, NodeName node, String resource) {
    List<Element> entries =
        Lists.transform(ResultInCib.of(node, cib.nodeState(node)), ResultInCib::operation);
    return remove(cib, node, resource, goesWithFailure(resource, entries));
  }

  /**
   * Matches a resource's failure entry, and the entry of the monitor that failed. Removing both
   * makes the scheduler order the monitor again. The old monitor would not report a lasting failure
   * again, because the executor reports only changed results.
   */
  static Predicate<Element> goesWithFailure(String resource, List<Element> entries) {
    Predicate<Element> isFailure = entry -> entry.id().equals(resource + "_last_failure_0");
    Optional<Element> failure = entries.stream().filter(isFailure).findFirst();
    return isFailure.or(entry -> failure.filter(f -> outdates(f, entry)).isPresent());
  }

  /** Whether the entry records the failed monitor. A monitor ordered later doesn't match. */
  private static boolean outdates(Element failure, Element entry) {
    return entry.id().equals(failure.attribute("operation_key", ""))
        && ResultInCib.callOf(entry) <= ResultInCib.callOf(failure);
  }
}
