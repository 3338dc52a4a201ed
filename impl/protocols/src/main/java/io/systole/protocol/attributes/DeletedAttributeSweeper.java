package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.attributes.AttributesEffect.Multicast;
import io.systole.protocol.attributes.AttributesMessage.Seen;
import io.systole.protocol.attributes.AttributesMessage.Sweep;
import io.systole.protocol.attributes.AttributesState.Sweeping;
import java.util.Collection;
import java.util.Optional;

/**
 * Drops tombstones, the records of deleted attributes, once every member has confirmed the
 * deletions. An older release never confirms, so nothing is dropped while a member runs one.
 */
public final class DeletedAttributeSweeper {

  /** A sweep begins only when at least this many attributes are deleted and have a tombstone. */
  public static final int BATCH = 1_000;

  /**
   * While a node is absent, up to this many tombstones are kept before a sweep drops them. The
   * absent node may return with an older release and with values that were deleted meanwhile. For
   * such a release, only a tombstone keeps a deleted value from coming back.
   */
  public static final int KEPT_FOR_THE_ABSENT = 5_000;

  private DeletedAttributeSweeper() {}

  /**
   * Whether this node should begin a sweep of tombstones. Only the view's first member does so.
   *
   * @param configured all nodes of the cluster
   */
  public static boolean isDue(AttributesState state, Collection<NodeName> configured) {
    int size = state.table().values().size();
    if (size < BATCH || !state.isSynchronised() || state.sweep().isPresent()) {
      return false;
    }
    ImmutableSortedSet<NodeName> members = view(state).members();
    boolean pressing = members.containsAll(configured) || size >= AttributeTable.MAX_VALUES - BATCH;
    return members.contains(state.self())
        && members.first().equals(state.self())
        && state.table().deleted().size() >= (pressing ? BATCH : KEPT_FOR_THE_ABSENT);
  }

  /** Asks all members to drop their tombstones. Spec: Attributes!SweepRequested. */
  static Step<AttributesState, AttributesEffect> request(AttributesState state) {
    return state.isSynchronised()
        ? Step.to(state, new Multicast(new Sweep(view(state).id())))
        : Step.to(state);
  }

  /** Notes the current tombstones, and sends {@code Seen}. Spec: Attributes!ReceiveSweep. */
  static Step<AttributesState, AttributesEffect> begin(AttributesState state, Sweep sweep) {
    if (!state.isSynchronised()
        || !state.gathering().isOf(sweep.view())
        || state.sweep().isPresent()) {
      return Step.refuse(state, AttributesRefusal.STALE_SWEEP);
    }
    Sweeping begun = new Sweeping(view(state).members(), state.table().deleted());
    return Step.to(state.withSweep(Optional.of(begun)), new Multicast(new Seen(sweep.view())));
  }

  /** Drops the tombstones once all members sent {@code Seen}. Spec: Attributes!ReceiveSeen. */
  static Step<AttributesState, AttributesEffect> confirm(
      AttributesState state, NodeName sender, Seen seen) {
    if (!state.gathering().isOf(seen.view()) || state.sweep().isEmpty()) {
      return Step.refuse(state, AttributesRefusal.STALE_SWEEP);
    }
    Sweeping sweep = state.sweep().get();
    ImmutableSortedSet<NodeName> awaited =
        ImmutableSortedSet.copyOf(Sets.difference(sweep.awaited(), ImmutableSortedSet.of(sender)));
    return Step.to(
        awaited.isEmpty()
            ? state.withSweep(Optional.empty()).with(state.table().forgetting(sweep.deleted()))
            : state.withSweep(Optional.of(new Sweeping(awaited, sweep.deleted()))));
  }

  private static View view(AttributesState state) {
    return state.gathering().view().orElseThrow();
  }
}
