package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.xml.Element;
import java.util.Map;
import java.util.TreeMap;

/**
 * The latest known boot id of each node, so that a fencing can record its target's boot id. Fencers
 * send the ids along with their histories. If two fencers disagree on a node's id, the id becomes
 * unknown, because boot ids do not show which one is newer.
 *
 * @param boots the ids by node; {@link #UNKNOWN} after a conflict, until the node reports its id
 * @param members the members of the view
 * @param awaited the members whose history has not arrived in this view
 */
public record KnownBootIds(
    ImmutableSortedMap<NodeName, String> boots,
    ImmutableSortedSet<NodeName> members,
    ImmutableSortedSet<NodeName> awaited) {

  public static final String UNKNOWN = "";

  private static final String BOOT = "boot";

  public static KnownBootIds initial(NodeName self, String boot) {
    return new KnownBootIds(
        ImmutableSortedMap.of(self, boot), ImmutableSortedSet.of(), ImmutableSortedSet.of());
  }

  /** The node's current boot id, or {@code UNKNOWN}. */
  public String of(NodeName node) {
    return awaited.contains(node) ? UNKNOWN : boots.getOrDefault(node, UNKNOWN);
  }

  public KnownBootIds inView(ImmutableSortedSet<NodeName> newMembers) {
    return new KnownBootIds(boots, newMembers, newMembers);
  }

  /** Adds the known boot ids to a {@code <history>} message. Older versions ignore the ids. */
  public Element addedTo(Element history) {
    Element.Builder builder = history.toBuilder();
    boots.forEach((node, id) -> builder.child(Element.of(BOOT, "node", node.value(), "id", id)));
    return builder.build();
  }

  /**
   * Reads the boot ids in a peer's {@code <history>} message. Only the ids of that peer and of
   * absent nodes are used, because the other members report their own ids.
   */
  public KnownBootIds after(NodeName sender, Element history) {
    Map<NodeName, String> all = new TreeMap<>(boots);
    all.remove(sender);
    for (Element boot : history.children(BOOT)) {
      boot.attribute("node")
          .filter(NodeName::isValid)
          .map(NodeName::new)
          .filter(node -> node.equals(sender) || !members.contains(node))
          .ifPresent(node ->
              all.merge(node, boot.id(), (own, other) -> own.equals(other) ? own : UNKNOWN));
    }
    return new KnownBootIds(
        ImmutableSortedMap.copyOf(all), members, SortedCollections.without(awaited, sender));
  }
}
