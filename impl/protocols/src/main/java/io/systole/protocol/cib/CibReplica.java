package io.systole.protocol.cib;

import com.google.common.collect.ImmutableList;
import io.systole.cib.lineage.StoredCib;
import io.systole.kernel.Machine;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibState.Mark;
import io.systole.protocol.cib.CibState.Mode;
import io.systole.protocol.cib.CibState.Proposal;
import io.systole.protocol.cib.CibState.Storage;
import java.util.Optional;

/**
 * The state machine of a CIB replica. The package comment lists its guarantees.
 *
 * <p>A new view or a lost connection puts the replica in the mode {@code Apart}. A round with a
 * greater epoch leads to {@code Collecting}, in which each member sends a summary of its CIB. The
 * replica then receives the best CIB, and becomes {@code Synchronised}. The replica returns to
 * {@code Apart} if a peer has stored a different CIB with the same version.
 */
public final class CibReplica implements Machine<CibState, CibEvent, CibEffect> {

  private final int maxProposals;

  /** A replica that allows {@link CibState#MAX_PROPOSALS} unacknowledged changes at a time. */
  public CibReplica() {
    this(CibState.MAX_PROPOSALS);
  }

  /** A replica that allows {@code maxProposals} (at least 1) unacknowledged changes at a time. */
  public CibReplica(int maxProposals) {
    this.maxProposals = maxProposals;
  }

  @Override
  public Step<CibState, CibEffect> step(CibState state, CibEvent event) {
    return switch (event) {
      case CibEvent.ViewChanged changed ->
          leave(state, Optional.of(changed.view()), CibRefusal.VIEW_CHANGED);
      case CibEvent.Disconnected _ -> leave(state, Optional.empty(), CibRefusal.NO_VIEW);
      case CibEvent.Delivered delivered -> delivered(state, delivered);
      case CibEvent.SynchroniseOrdered ordered -> synchroniseOrdered(state, ordered);
      case CibEvent.ChangeProposed proposed -> changeProposed(state, proposed);
      case CibEvent.Stored stored -> stored(state, stored.stored());
      case CibEvent.StoringFailed _ -> storingFailed(state);
      case CibEvent.StoringOverdue _ -> storingOverdue(state);
      case CibEvent.StoringRetried _ -> storingRetried(state);
    };
  }

  private static Step<CibState, CibEffect> leave(
      CibState state, Optional<View> view, CibRefusal reason) {
    return Step.to(state.inView(view), ended(state, reason));
  }

  static ImmutableList<CibEffect> ended(CibState state, CibRefusal reason) {
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    state.proposals().keySet().forEach(request -> effects.add(new CibEffect.TellUnknown(request)));
    state.order().ifPresent(epoch -> effects.add(new CibEffect.TellNotSynchronised(epoch, reason)));
    return effects.build();
  }

  private static Step<CibState, CibEffect> delivered(CibState state, CibEvent.Delivered delivered) {
    Optional<View> view = state.view();
    if (view.isEmpty()
        || !view.get().members().contains(delivered.sender())
        || !view.get().members().contains(state.self())) {
      return Step.refuse(state, CibRefusal.NOT_A_MEMBER);
    }
    return switch (delivered.message()) {
      case CibMessage.SnapshotWanted wanted -> CibRounds.wanted(state, view.get(), wanted);
      case CibMessage.Summary summary ->
          CibRounds.summarised(state, view.get(), delivered.sender(), summary);
      case CibMessage.Snapshot snapshot ->
          CibRounds.installed(state, view.get(), delivered.sender(), snapshot);
      case CibMessage.Propose propose -> CibProposals.proposed(state, delivered.sender(), propose);
      case CibMessage.Persisted persisted ->
          CibProposals.persisted(state, delivered.sender(), persisted);
    };
  }

  private static Step<CibState, CibEffect> synchroniseOrdered(
      CibState state, CibEvent.SynchroniseOrdered ordered) {
    if (state.view().isEmpty()) {
      return Step.refuse(state, CibRefusal.NO_VIEW);
    }
    if (!state.view().get().id().equals(ordered.replicas())) {
      return Step.refuse(state, CibRefusal.VIEW_CHANGED);
    }
    boolean awaited = state.order().filter(o -> ordered.epoch().compareTo(o) <= 0).isPresent();
    if (awaited || ordered.epoch().compareTo(state.copy().seen()) <= 0) {
      return Step.refuse(state, CibRefusal.STALE_EPOCH);
    }
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    state
        .order()
        .ifPresent(
            old -> effects.add(new CibEffect.TellNotSynchronised(old, CibRefusal.STALE_EPOCH)));
    effects.add(
        new CibEffect.Multicast(
            new CibMessage.SnapshotWanted(
                ordered.epoch(),
                ordered.replicas(),
                ordered.source(),
                ordered.quorate(),
                ordered.keepers())));
    return Step.to(state.withOrder(Optional.of(ordered.epoch())), effects.build());
  }

  private Step<CibState, CibEffect> changeProposed(
      CibState state, CibEvent.ChangeProposed proposed) {
    if (state.view().isEmpty()) {
      return Step.refuse(state, CibRefusal.NO_VIEW);
    }
    if (!(state.mode() instanceof Mode.Synchronised synchronised)) {
      return Step.refuse(state, CibRefusal.NOT_SYNCHRONISED);
    }
    if (CibProposals.isOfAnOldCoordinator(state, proposed.change())) {
      return Step.refuse(state, CibRefusal.STALE_EPOCH);
    }
    if (state.storage().failing() && proposed.change().mayConfigure()) {
      return Step.refuse(state, CibRefusal.CANT_STORE);
    }
    if (state.proposals().containsKey(proposed.request())) {
      return Step.refuse(state, CibRefusal.REQUEST_IN_USE);
    }
    if (state.proposals().size() >= maxProposals) {
      return Step.refuse(state, CibRefusal.TOO_MANY_OUTSTANDING);
    }
    return Step.to(
        state.withProposals(
            SortedCollections.with(
                state.proposals(), proposed.request(), new Proposal(Optional.empty()))),
        new CibEffect.Multicast(
            new CibMessage.Propose(synchronised.epoch(), proposed.request(), proposed.change())));
  }

  private static Step<CibState, CibEffect> stored(CibState state, StoredCib stored) {
    Mark mark =
        new Mark(
            new ConfigurationVersion(stored.term(), stored.cib().version()),
            stored.seen(),
            stored.lineage());
    CibState kept = state.withStorage(new Storage(mark, Optional.empty(), false));
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    CibState said = kept;
    if (state.mode() instanceof Mode.Collecting collecting
        && stored.seen().compareTo(collecting.epoch()) >= 0) {
      said = CibRounds.sendSummary(kept, collecting, true, effects);
    }
    if (state.mode() instanceof Mode.Synchronised synchronised
        && synchronised.leads()
        && stored.term().equals(synchronised.epoch())) {
      effects.add(
          new CibEffect.Multicast(
              new CibMessage.Persisted(
                  synchronised.epoch(),
                  stored.cib().version(),
                  stored.cib().configurationDigest())));
    }
    return store(said, effects);
  }

  private static Step<CibState, CibEffect> storingFailed(CibState state) {
    CibState failing =
        state.withStorage(new Storage(state.storage().kept(), Optional.empty(), true));
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    effects.add(new CibEffect.RetryStoring());
    if (state.mode() instanceof Mode.Collecting collecting) {
      // The round's epoch is not on disk, so this replica can't promise to refuse older epochs.
      // Send the summary of the CIB anyway, because the other members wait for it.
      return Step.to(CibRounds.sendSummary(failing, collecting, false, effects), effects.build());
    }
    return Step.to(failing, effects.build());
  }

  /**
   * Handles a slow disk write during a round. The other members wait for this replica's summary of
   * its CIB, so the replica sends the summary now. It cannot promise to refuse older epochs,
   * because the round's epoch is not on disk yet. Spec: {@code CibNode!StoringOverdue}.
   */
  private static Step<CibState, CibEffect> storingOverdue(CibState state) {
    if (!(state.mode() instanceof Mode.Collecting collecting)) {
      return Step.to(state);
    }
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    return Step.to(CibRounds.sendSummary(state, collecting, false, effects), effects.build());
  }

  private static Step<CibState, CibEffect> storingRetried(CibState state) {
    Step<CibState, CibEffect> step = store(state, ImmutableList.builder());
    return step.effects().isEmpty() ? Step.refuse(state, CibRefusal.NOTHING_TO_STORE) : step;
  }

  static Step<CibState, CibEffect> store(CibState state, ImmutableList.Builder<CibEffect> effects) {
    Storage storage = state.storage();
    Mark wanted = state.copy().mark();
    if (storage.underWay().isPresent() || wanted.equals(storage.kept())) {
      return Step.to(state, effects.build());
    }
    effects.add(new CibEffect.Store(state.copy().stored()));
    return Step.to(
        state.withStorage(new Storage(storage.kept(), Optional.of(wanted), storage.failing())),
        effects.build());
  }
}
