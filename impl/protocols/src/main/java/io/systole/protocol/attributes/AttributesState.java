package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.attributes.AttributesEvent.ChangeRequested;
import java.util.Optional;

/**
 * The state of one attribute manager.
 *
 * @param incarnation the id of this process. It must exceed the ids of the node's past processes
 * @param gathering the exchange of all members' attributes at the start of the current view
 * @param pending maps sequence numbers to this node's changes that are not applied yet
 * @param sequence the sequence number of the last change that this process sent
 * @param sweep the running attempt to drop tombstones, if any
 */
@RecordBuilder
public record AttributesState(
    NodeName self,
    long incarnation,
    Gathering gathering,
    AttributeTable table,
    ImmutableSortedMap<Long, ChangeRequested> pending,
    long sequence,
    @OmittedIfEmpty Optional<Sweeping> sweep)
    implements AttributesStateBuilder.With {

  /** The maximum number of pending changes on one node. Further changes are refused. */
  public static final int MAX_PENDING = 8192;

  /** How many of the {@code MAX_PENDING} pending changes are reserved for the controller. */
  public static final int RESERVED = 4096;

  /**
   * The exchange of all members' attribute tables at the start of a view. Changes wait until it
   * ends, so that all members apply them to the same values.
   *
   * @param view absent before the first view
   * @param awaited the members whose table has not arrived
   * @param snapshots the tables received so far; cleared when all have arrived
   * @param waiting the changes that have arrived meanwhile, in agreed order
   */
  public record Gathering(
      Optional<View> view,
      ImmutableSortedSet<NodeName> awaited,
      ImmutableSortedMap<NodeName, AttributeTable> snapshots,
      ImmutableList<Arrived> waiting) {

    static Gathering of(Optional<View> view, ImmutableSortedSet<NodeName> awaited) {
      return new Gathering(view, awaited, ImmutableSortedMap.of(), ImmutableList.of());
    }

    boolean isOf(ViewId id) {
      return view.filter(v -> v.id().equals(id)).isPresent();
    }

    boolean isMember(NodeName node) {
      return view.filter(v -> v.members().contains(node)).isPresent();
    }
  }

  /**
   * A running sweep. It drops tombstones once all members have confirmed the deletions.
   *
   * @param awaited the members that have not confirmed yet
   * @param deleted the tombstones that existed when the sweep began
   */
  public record Sweeping(
      ImmutableSortedSet<NodeName> awaited,
      ImmutableSortedMap<AttributeKey, AttributeValue> deleted) {}

  public record Arrived(NodeName sender, AttributesMessage.Change change) {}

  /**
   * The state of a manager that has just started; {@code boot} is the node's {@link NodeBoot#id}.
   */
  public static AttributesState initial(NodeName self, long incarnation, String boot) {
    return new AttributesState(
        self,
        incarnation,
        Gathering.of(Optional.empty(), ImmutableSortedSet.of()),
        AttributeTable.EMPTY.withBoot(self, new NodeBoot(boot, false)),
        ImmutableSortedMap.of(),
        0,
        Optional.empty());
  }

  /** Whether this node has received and merged the attributes of all members of the view. */
  public boolean isSynchronised() {
    return gathering.view().isPresent() && gathering.awaited().isEmpty();
  }

  AttributesState with(Gathering newGathering) {
    return withGathering(newGathering);
  }

  AttributesState with(AttributeTable newTable) {
    return withTable(newTable);
  }
}
