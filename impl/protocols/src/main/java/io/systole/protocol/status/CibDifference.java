package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The differences between two versions of the CIB that matter to a DC.
 *
 * @param connected whether the connection to a remote node was started
 * @param attributes the nodes whose transient attributes have changed
 * @param forgotten the nodes whose history has lost entries. Pending entries do not count, nor do
 *     monitors that were cancelled by a change of role
 * @param results the history entries that are new or changed
 */
record CibDifference(
    boolean configuration,
    boolean tickets,
    boolean connected,
    ImmutableSortedSet<NodeName> attributes,
    ImmutableSortedSet<NodeName> forgotten,
    ImmutableList<ResultInCib> results) {

  static CibDifference between(Cib before, Cib after) {
    Changed changed = Changed.children(before.status(), after.status());
    TreeMap<NodeName, Element> old = states(changed.before());
    TreeMap<NodeName, Element> young = states(changed.after());
    ImmutableSortedSet.Builder<NodeName> attributes = ImmutableSortedSet.naturalOrder();
    ImmutableSortedSet.Builder<NodeName> forgotten = ImmutableSortedSet.naturalOrder();
    ImmutableList.Builder<ResultInCib> results = ImmutableList.builder();
    boolean connected = false;
    for (NodeName node : ImmutableSortedSet.copyOf(Sets.union(old.keySet(), young.keySet()))) {
      Optional<Element> then = Optional.ofNullable(old.get(node));
      Optional<Element> now = Optional.ofNullable(young.get(node));
      connected |= !connection(then).equals(connection(now));
      if (!attributes(then).equals(attributes(now))) {
        attributes.add(node);
      }
      Changed resources = Changed.children(resources(then), resources(now));
      TreeMap<String, ResultInCib> had = history(node, resources.before());
      TreeMap<String, ResultInCib> has = history(node, resources.after());
      if (had.entrySet().stream()
          .anyMatch(e ->
              !has.containsKey(e.getKey())
                  && !e.getValue().isPending()
                  && !endedByPlan(e.getValue(), had, has))) {
        forgotten.add(node);
      }
      has.forEach((id, result) -> {
        if (!result.equals(had.get(id))) {
          results.add(result);
        }
      });
    }
    return new CibDifference(
        !before.configurationDigest().equals(after.configurationDigest()),
        !tickets(changed.before()).equals(tickets(changed.after())),
        connected,
        attributes.build(),
        forgotten.build(),
        results.build());
  }

  /** Whether a monitor's entry is gone because a new operation, such as a stop, cancelled it. */
  private static boolean endedByPlan(
      ResultInCib gone, Map<String, ResultInCib> had, Map<String, ResultInCib> has) {
    String last = key(gone.resource(), gone.resource() + "_last_0");
    ResultInCib now = has.get(last);
    return ResultInCib.recurs(gone.operation())
        && now != null
        && ResultInCib.endsRecurring(now.operation(), /* ofConnection= */ false)
        && !now.equals(had.get(last));
  }

  private static String key(String resource, String entry) {
    return resource + " " + entry;
  }

  static ImmutableList<ResultInCib> removed(Cib before, Cib after, Predicate<Element> wanted) {
    Changed changed = Changed.children(before.status(), after.status());
    TreeMap<NodeName, Element> young = states(changed.after());
    ImmutableList.Builder<ResultInCib> removed = ImmutableList.builder();
    Maps.filterValues(states(changed.before()), wanted::test)
        .forEach((node, then) -> {
          Changed resources =
              Changed.children(
                  resources(Optional.of(then)), resources(Optional.ofNullable(young.get(node))));
          TreeMap<String, ResultInCib> had = history(node, resources.before());
          had.keySet().removeAll(history(node, resources.after()).keySet());
          removed.addAll(had.values());
        });
    return removed.build();
  }

  /** The children that differ between two versions of an element, compared by position. */
  private record Changed(List<Element> before, List<Element> after) {
    static Changed children(Element before, Element after) {
      List<Element> old = before.children();
      List<Element> young = after.children();
      int common = Math.min(old.size(), young.size());
      List<Integer> places =
          old.size() == young.size()
              ? before.differingChildren(after)
              : IntStream.range(0, Math.max(old.size(), young.size()))
                  .filter(i -> i >= common || !old.get(i).equals(young.get(i)))
                  .boxed()
                  .toList();
      return new Changed(at(places, old), at(places, young));
    }

    private static List<Element> at(List<Integer> places, List<Element> children) {
      return places.stream().filter(i -> i < children.size()).map(children::get).toList();
    }
  }

  private static TreeMap<NodeName, Element> states(List<Element> status) {
    TreeMap<NodeName, Element> states = new TreeMap<>();
    for (Element state : status) {
      if (state.is(NodeState.TAG)) {
        NodeStates.name(state).ifPresent(node -> states.put(node, state));
      }
    }
    return states;
  }

  private static List<Element> tickets(List<Element> status) {
    return status.stream().filter(child -> child.is("tickets")).toList();
  }

  private static Optional<String> connection(Optional<Element> state) {
    return state.flatMap(element -> element.attribute(RemoteNodeWriter.STARTED_BY));
  }

  private static Optional<Element> attributes(Optional<Element> state) {
    return state.flatMap(element -> element.child(NodeState.TRANSIENT));
  }

  private static Element resources(Optional<Element> state) {
    return state
        .flatMap(element -> element.at("lrm", "lrm_resources"))
        .orElse(Element.of("lrm_resources"));
  }

  private static TreeMap<String, ResultInCib> history(NodeName node, List<Element> resources) {
    TreeMap<String, ResultInCib> history = new TreeMap<>();
    for (Element resource : resources) {
      for (Element operation : resource.children("lrm_rsc_op")) {
        history.put(
            key(resource.id(), operation.id()), new ResultInCib(node, resource.id(), operation));
      }
    }
    return history;
  }
}
