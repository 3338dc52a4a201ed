package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.attributes.AttributesEffect.Multicast;
import io.systole.protocol.attributes.AttributesEffect.NotifySubscribers;
import io.systole.protocol.attributes.AttributesEffect.ReplyToClient;
import io.systole.protocol.attributes.AttributesEvent.ChangeRequested;
import io.systole.protocol.attributes.AttributesEvent.MessageDelivered;
import io.systole.protocol.attributes.AttributesEvent.ViewChanged;
import io.systole.protocol.attributes.AttributesMessage.Change;
import io.systole.protocol.attributes.AttributesMessage.Snapshot;
import io.systole.protocol.attributes.AttributesState.Arrived;
import io.systole.protocol.attributes.AttributesState.Gathering;
import java.util.Optional;

/**
 * The state machine of one node's attribute manager. Specified in {@code spec/attributes}.
 *
 * <p>At the start of a view each member sends its table of all attributes. All members merge the
 * tables and so have the same values. Afterwards they apply each change on delivery, in agreed
 * order. A change is applied only once, even if it has to be sent again in a later view.
 *
 * <p>Members of a view that have received the same messages have the same values. An acknowledged
 * change survives as long as any node that applied it keeps running. Within a partition, an
 * increment counts once. No member keeps attributes from before its last reboot.
 */
public final class AttributesMachine
    implements Machine<AttributesState, AttributesEvent, AttributesEffect> {

  private static final long OVERTAKING_STEPS = 1 << 24;

  @Override
  public Step<AttributesState, AttributesEffect> step(
      AttributesState state, AttributesEvent event) {
    return switch (event) {
      case ViewChanged changed -> beginView(state, changed.view());
      case ChangeRequested requested -> request(state, requested);
      case AttributesEvent.SweepRequested _ -> DeletedAttributeSweeper.request(state);
      case MessageDelivered delivered ->
          state.gathering().isMember(delivered.sender())
              ? deliver(state, delivered.sender(), delivered.message())
              : Step.refuse(state, AttributesRefusal.NOT_A_MEMBER);
    };
  }

  /** Sends this node's table, and resends the node's changes that the old view may have lost. */
  private static Step<AttributesState, AttributesEffect> beginView(
      AttributesState state, View view) {
    Gathering gathering = Gathering.of(Optional.of(view), view.members());
    ImmutableList.Builder<AttributesEffect> effects = ImmutableList.builder();
    if (view.members().contains(state.self())) {
      effects.add(new Multicast(new Snapshot(view.id(), state.table())));
      effects.addAll(sendPending(state));
    }
    return Step.to(state.with(gathering).withSweep(Optional.empty()), effects.build());
  }

  private static Step<AttributesState, AttributesEffect> request(
      AttributesState state, ChangeRequested asked) {
    int room = AttributesState.MAX_PENDING - (asked.essential() ? 0 : AttributesState.RESERVED);
    if (state.pending().size() >= room) {
      return Step.refuse(state, AttributesRefusal.TOO_MANY_CHANGES);
    }
    if (!asked.essential() && state.table().isFullFor(asked.edit())) {
      return Step.to(
          state,
          new ReplyToClient(asked.handle(), Optional.of(AttributesRefusal.TOO_MANY_ATTRIBUTES)));
    }
    ChangeRequested request =
        new ChangeRequested(
            asked.handle(), state.table().withPrivacy(asked.edit()), asked.essential());
    long sequence = state.sequence() + 1;
    AttributesState requested =
        state
            .withSequence(sequence)
            .withPending(
                ImmutableSortedMap.<Long, ChangeRequested>naturalOrder()
                    .putAll(state.pending())
                    .put(sequence, request)
                    .buildOrThrow());
    return state.gathering().isMember(state.self())
        ? Step.to(requested, send(state, sequence, request))
        : Step.to(requested);
  }

  private static ImmutableList<Multicast> sendPending(AttributesState state) {
    return state.pending().entrySet().stream()
        .map(pending -> send(state, pending.getKey(), pending.getValue()))
        .collect(ImmutableList.toImmutableList());
  }

  private static Multicast send(AttributesState state, long sequence, ChangeRequested request) {
    return new Multicast(
        new Change(new ChangeSequenceNumber(state.incarnation(), sequence), request.edit()));
  }

  /** Dispatches a member's message by its type. Spec: Attributes!MessageDelivered. */
  private static Step<AttributesState, AttributesEffect> deliver(
      AttributesState state, NodeName sender, AttributesMessage message) {
    return switch (message) {
      case Snapshot snapshot -> gather(state, sender, snapshot);
      case AttributesMessage.Sweep sweep -> DeletedAttributeSweeper.begin(state, sweep);
      case AttributesMessage.Seen seen -> DeletedAttributeSweeper.confirm(state, sender, seen);
      case Change change ->
          state.isSynchronised()
              ? apply(state, new Arrived(sender, change))
              : Step.to(wait(state, new Arrived(sender, change)));
    };
  }

  private static AttributesState wait(AttributesState state, Arrived change) {
    Gathering old = state.gathering();
    return state.with(
        new Gathering(
            old.view(),
            old.awaited(),
            old.snapshots(),
            ImmutableList.<Arrived>builder().addAll(old.waiting()).add(change).build()));
  }

  /** Collects each member's attributes, then merges them. Spec: Attributes!ReceiveSnapshot. */
  private static Step<AttributesState, AttributesEffect> gather(
      AttributesState state, NodeName sender, Snapshot snapshot) {
    Gathering old = state.gathering();
    if (!old.isOf(snapshot.view()) || !old.awaited().contains(sender)) {
      return Step.refuse(state, AttributesRefusal.STALE_SNAPSHOT);
    }
    ImmutableSortedSet<NodeName> awaited =
        ImmutableSortedSet.copyOf(Sets.difference(old.awaited(), ImmutableSortedSet.of(sender)));
    ImmutableSortedMap<NodeName, AttributeTable> snapshots =
        SortedCollections.with(old.snapshots(), sender, snapshot.table());
    AttributesState next = state.with(new Gathering(old.view(), awaited, snapshots, old.waiting()));
    return awaited.isEmpty() ? synchronise(next) : Step.to(next);
  }

  private static Step<AttributesState, AttributesEffect> synchronise(AttributesState gathered) {
    Gathering gathering = gathered.gathering();
    AttributesState state =
        answer(
            gathered
                .with(Gathering.of(gathering.view(), ImmutableSortedSet.of()))
                .with(SnapshotMerge.of(gathering.snapshots())));
    ImmutableList.Builder<AttributesEffect> effects = ImmutableList.builder();
    effects.addAll(effects(gathered, state));
    if (state.table().mark(state.self()).incarnation() > state.incarnation()) {
      state = overtaking(state);
      effects.addAll(sendPending(state));
    }
    for (Arrived change : gathering.waiting()) {
      Step<AttributesState, AttributesEffect> step = apply(state, change);
      effects.addAll(step.effects());
      state = step.state();
    }
    return Step.to(state, effects.build());
  }

  /**
   * Raises the {@code incarnation}, the random id that this daemon chose at its start. Peers refuse
   * our changes while they remember a higher id from before the daemon's restart.
   *
   * <p>The increase is random too. A predecessor may have raised its id in the same way, and a
   * fixed increase would give us the same id. Spec: Attributes!Overtaking.
   */
  private static AttributesState overtaking(AttributesState state) {
    ImmutableSortedMap.Builder<Long, ChangeRequested> pending = ImmutableSortedMap.naturalOrder();
    long sequence = 0;
    for (ChangeRequested change : state.pending().values()) {
      pending.put(++sequence, change);
    }
    return new AttributesState(
        state.self(),
        state.table().mark(state.self()).incarnation()
            + 1
            + Math.floorMod(state.incarnation(), OVERTAKING_STEPS),
        state.gathering(),
        state.table(),
        pending.buildOrThrow(),
        sequence,
        state.sweep());
  }

  /** Applies a change if it has the sender's next number. Spec: Attributes!ReceiveChange. */
  private static Step<AttributesState, AttributesEffect> apply(
      AttributesState state, Arrived arrived) {
    Change change = arrived.change();
    if (!state.table().mark(arrived.sender()).isFollowedBy(change.mark())) {
      return Step.refuse(state, AttributesRefusal.OUT_OF_TURN);
    }
    AttributesState marked = state.with(state.table().marked(arrived.sender(), change.mark()));
    AttributesState applied = answer(state.with(edited(marked, change.edit(), arrived.sender())));
    return Step.to(applied, effects(state, applied));
  }

  /**
   * Applies an edit to the table. A purge also marks its node as absent. Values set for an absent
   * node survive that node's reboot. If the node has already rejoined, the mark is left out, so
   * that new values end with the node's current boot as usual.
   *
   * <p>Spec: Attributes!EditedInView.
   */
  private static AttributeTable edited(AttributesState state, AttributeEdit edit, NodeName writer) {
    AttributeTable table = state.table().edited(edit, writer);
    return edit instanceof AttributeEdit.PurgeNode(NodeName node)
            && state.gathering().isMember(node)
        ? table.withBoots(state.table().boots())
        : table;
  }

  private static AttributesState answer(AttributesState state) {
    ChangeSequenceNumber mark = state.table().mark(state.self());
    return mark.incarnation() == state.incarnation()
        ? state.withPending(state.pending().tailMap(mark.sequence(), false))
        : state;
  }

  private static ImmutableList<AttributesEffect> effects(
      AttributesState before, AttributesState after) {
    ImmutableList.Builder<AttributesEffect> effects = ImmutableList.builder();
    after
        .table()
        .changesSince(before.table())
        .forEach((key, text) -> effects.add(new NotifySubscribers(key, text)));
    before
        .pending()
        .forEach((sequence, request) -> {
          if (!after.pending().containsKey(sequence)) {
            effects.add(new ReplyToClient(request.handle(), Optional.empty()));
          }
        });
    return effects.build();
  }
}
