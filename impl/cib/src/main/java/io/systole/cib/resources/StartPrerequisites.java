package io.systole.cib.resources;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.graph.Traverser;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the primitives that groups and orderings may require to start before a primitive. It shares
 * no code with the scheduler, because the ledger uses it to check the scheduler's plans.
 */
final class StartPrerequisites {

  private final ResourceIds ids;

  private final SetMultimap<String, String> earlier = LinkedHashMultimap.create();

  StartPrerequisites(ResolvedConfiguration configuration) {
    Element all = configuration.element();
    this.ids = new ResourceIds(configuration);
    all.child("resources").stream()
        .flatMap(Element::descendants)
        .filter(resource -> resource.is("group"))
        .forEach(group -> chain(Lists.transform(group.children("primitive"), Element::id)));
    all.child("constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_order").stream())
        .forEach(order -> order(order, configuration.references()));
  }

  void addGuest(String connection, String machine) {
    earlier.put(connection, machine);
  }

  /**
   * The given primitives, and all primitives that may have to start before them. When in doubt, a
   * primitive is included.
   */
  ImmutableSortedSet<String> of(Collection<String> primitives) {
    Traverser<String> traverser =
        Traverser.forGraph(primitive ->
            ids.owners(primitive).stream()
                .flatMap(owner -> earlier.get(owner).stream())
                .flatMap(first -> ids.members(first).stream())
                .toList());
    return ImmutableSortedSet.copyOf(traverser.breadthFirst(primitives));
  }

  private void order(Element order, IdReferenceResolver references) {
    List<Element> sets = Lists.transform(order.children("resource_set"), references::resolve);
    List<String> named =
        sets.isEmpty()
            ? List.of(order.attribute("first", ""), order.attribute("then", ""))
            : sets.stream().flatMap(set -> set.children().stream()).map(Element::id).toList();
    // Some orderings can also start the second resource first: the kind Serialize, and an ordering
    // of stops, which is reversed for starts. For these, record both directions.
    boolean bothWays =
        order.attribute("kind", "").equals("Serialize")
            || Stream.concat(
                    Stream.of(order.attribute("first-action", "")),
                    sets.stream().map(set -> set.attribute("action", "")))
                .anyMatch(action -> Task.of(action).takesDown());
    chain(named);
    if (bothWays) {
      chain(named.reversed());
    }
  }

  private void chain(List<String> inOrder) {
    for (int i = 1; i < inOrder.size(); i++) {
      earlier.put(inOrder.get(i), inOrder.get(i - 1));
    }
  }
}
