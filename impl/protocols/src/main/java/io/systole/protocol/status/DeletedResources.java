package io.systole.protocol.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;

/**
 * Detects that a resource was deleted from the configuration just after a cleanup erased its
 * history. The resource might still run on this node, but the DC would neither know of it nor probe
 * it. So this node writes its history again, and the DC can then stop the resource.
 */
final class DeletedResources {
  private DeletedResources() {}

  static boolean anyWithoutHistory(Cib before, Cib after, NodeName self) {
    if (before.section(CibSection.RESOURCES).equals(after.section(CibSection.RESOURCES))) {
      return false;
    }
    Set<String> deleted = Sets.difference(primitives(before), primitives(after)).immutableCopy();
    return !deleted.isEmpty()
        && after.status().children(NodeState.TAG).stream()
            .filter(state -> CleanedFailures.isOwn(self, state))
            .anyMatch(
                state -> !ResultInCib.resources(Optional.of(state)).keySet().containsAll(deleted));
  }

  private static ImmutableSet<String> primitives(Cib cib) {
    return cib.section(CibSection.RESOURCES)
        .descendants()
        .filter(element -> element.is("primitive") || element.is("bundle"))
        .map(Element::id)
        .collect(toImmutableSet());
  }
}
