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
 * Forgets deletions once each member has confirmed them. A member of an older version never
 * confirms, so no deletion is forgotten while it is present.
 */
public final class DeletedAttributeSweeper {

  /** The fewest deletions that start a sweep. A fixed set of names never causes so many. */
  public static final int BATCH = 1_000;

  /**
   * The fewest deletions that start a sweep while a node is absent. The absent node may run an
   * older release, whose values lack an {@link AttributeOrigin} and would come back after a sweep.
   */
  public static final int KEPT_FOR_THE_ABSENT = 5_000;

  private DeletedAttributeSweeper() {}

  /**
   * Whether this node should ask for a sweep. Only the first member of the view asks.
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

  /** Asks all members to confirm the deletions so far. Spec: Attributes!SweepRequested. */
  static Step<AttributesState, AttributesEffect> request(AttributesState state) {
    return state.isSynchronised()
        ? Step.to(state, new Multicast(new Sweep(view(state).id())))
        : Step.to(state);
  }

  /** Notes the deletions so far, and confirms them to all. Spec: Attributes!ReceiveSweep. */
  static Step<AttributesState, AttributesEffect> begin(AttributesState state, Sweep sweep) {
    if (!state.isSynchronised()
        || !state.gathering().isOf(sweep.view())
        || state.sweep().isPresent()) {
      return Step.refuse(state, AttributesRefusal.STALE_SWEEP);
    }
    Sweeping begun = new Sweeping(view(state).members(), state.table().deleted());
    return Step.to(state.withSweep(Optional.of(begun)), new Multicast(new Seen(sweep.view())));
  }

  /** Forgets the noted deletions after the last confirmation. Spec: Attributes!ReceiveSeen. */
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
