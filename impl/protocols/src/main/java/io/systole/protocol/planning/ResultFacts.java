package io.systole.protocol.planning;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The context of a result, which decides which node attributes the DC sets for the result.
 *
 * @param attributes the transient attributes of all nodes
 * @param fatalStart whether one failed start bans a resource from its node
 * @param fatalStop whether one failed stop bans a resource from its node
 */
public record ResultFacts(
    NodeName dc,
    ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> attributes,
    boolean fatalStart,
    boolean fatalStop) {

  Optional<String> attribute(NodeName node, String name) {
    return Optional.ofNullable(attributes.get(node)).map(values -> values.get(name));
  }
}
