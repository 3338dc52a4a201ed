package io.systole.protocol.cib;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibState.Copy;
import io.systole.protocol.cib.CibState.Mode;
import java.util.Optional;
import java.util.Set;

/** Runs the rounds in which all replicas adopt the same CIB. */
final class CibRounds {

  private CibRounds() {}

  static Step<CibState, CibEffect> wanted(
      CibState state, View view, CibMessage.SnapshotWanted wanted) {
    if (!wanted.view().equals(view.id())) {
      return Step.refuse(state, CibRefusal.STALE_MESSAGE);
    }
    if (wanted.epoch().compareTo(state.copy().seen()) <= 0) {
      return Step.to(state, new CibEffect.TellRoundRefused(wanted.epoch()));
    }
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    Optional<Epoch> order = state.order();
    if (order.isPresent() && order.get().compareTo(wanted.epoch()) < 0) {
      effects.add(new CibEffect.TellNotSynchronised(order.get(), CibRefusal.STALE_EPOCH));
      order = Optional.empty();
    }

    CibState collecting =
        state
            .withCopy(state.copy().promising(wanted.epoch()))
            .withOrder(order)
            .withKeepers(wanted.keepers())
            .withMode(
                new Mode.Collecting(
                    wanted.epoch(),
                    wanted.source(),
                    wanted.quorate(),
                    false,
                    ImmutableSortedMap.of()));
    return CibReplica.store(collecting, effects);
  }

  static CibState sendSummary(
      CibState state,
      Mode.Collecting collecting,
      boolean promised,
      ImmutableList.Builder<CibEffect> effects) {
    if (collecting.said()) {
      return state;
    }
    effects.add(
        new CibEffect.Multicast(
            new CibMessage.Summary(
                collecting.epoch(),
                promised,
                state.copy().summary(),
                Optional.of(state.copy().descent()))));
    return state.withMode(
        new Mode.Collecting(
            collecting.epoch(),
            collecting.source(),
            collecting.quorate(),
            true,
            collecting.summaries()));
  }

  static Step<CibState, CibEffect> summarised(
      CibState state, View view, NodeName sender, CibMessage.Summary summary) {
    if (!(state.mode() instanceof Mode.Collecting collecting)
        || !collecting.epoch().equals(summary.epoch())
        || collecting.summaries().containsKey(sender)) {
      return Step.refuse(state, CibRefusal.STALE_MESSAGE);
    }
    Mode.Collecting more =
        new Mode.Collecting(
            collecting.epoch(),
            collecting.source(),
            collecting.quorate(),
            collecting.said(),
            SortedCollections.with(collecting.summaries(), sender, summary));
    CibState next = state.withMode(more);
    return source(view, more).equals(Optional.of(state.self()))
        ? Step.to(
            next,
            new CibEffect.Multicast(new CibMessage.Snapshot(more.epoch(), state.copy().cib())))
        : Step.to(next);
  }

  private static Optional<NodeName> source(View view, Mode.Collecting collecting) {
    return collecting.summaries().keySet().containsAll(view.members())
        ? Optional.of(histories(collecting).source())
        : Optional.empty();
  }

  private static CibAdoptionRules histories(Mode.Collecting collecting) {
    return new CibAdoptionRules(collecting.summaries(), collecting.source());
  }

  static Step<CibState, CibEffect> installed(
      CibState state, View view, NodeName sender, CibMessage.Snapshot snapshot) {
    if (!(state.mode() instanceof Mode.Collecting collecting)
        || !collecting.epoch().equals(snapshot.epoch())) {
      return Step.refuse(state, CibRefusal.STALE_MESSAGE);
    }
    CibMessage.Summary announced = collecting.summaries().get(sender);
    if (announced == null || !source(view, collecting).equals(Optional.of(sender))) {
      return Step.refuse(state, CibRefusal.NOT_THE_SOURCE);
    }
    if (!snapshot.cib().digest().equals(announced.summary().digest())) {
      return Step.refuse(state, CibRefusal.DAMAGED_SNAPSHOT);
    }
    boolean leads = leads(state, view, collecting);
    Copy joined = histories(collecting).joined(snapshot.cib(), collecting.epoch());
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    if (state.copy().isDisplacedBy(joined, state.self())) {
      effects.add(new CibEffect.SetAside(state.copy().cib().withoutStatus()));
    }
    CibState installed =
        state
            .withCopy(leads ? joined.begun(state.keepers().flatMap(Keepers::survivors)) : joined)
            .withMode(new Mode.Synchronised(collecting.epoch(), leads))
            .withReports(ImmutableSortedMap.of());
    return leads
        ? CibReplica.store(installed, effects)
        : withoutQuorum(installed, collecting.epoch(), wantsTerm(state, view, collecting), effects);
  }

  /** Whether the round begins a term. A term requires that a quorum has stored the epoch. */
  private static boolean leads(CibState state, View view, Mode.Collecting collecting) {
    Set<NodeName> promised =
        Maps.filterValues(collecting.summaries(), CibMessage.Summary::promised).keySet();
    return wantsTerm(state, view, collecting) && WriteQuorum.isReached(state, promised);
  }

  /**
   * Whether the round should begin a term. Normally this needs the engine's quorum. Survivors need
   * no quorum, but all members must have sent a lineage. A member that sends none runs an older
   * release, and would ignore a term of survivors.
   */
  private static boolean wantsTerm(CibState state, View view, Mode.Collecting collecting) {
    return state.keepers().flatMap(Keepers::basis).isPresent()
        ? histories(collecting).areComparable()
        : collecting.quorate() && view.quorate();
  }

  /**
   * Ends a round that begins no term, and answers the waiting controller and clients.
   *
   * @param missed whether a term was wanted, but too few replicas stored the round's epoch. The
   *     round is then reported as failed, so that the controller tries a new round.
   */
  private static Step<CibState, CibEffect> withoutQuorum(
      CibState state, Epoch epoch, boolean missed, ImmutableList.Builder<CibEffect> effects) {
    CibState told = CibProposals.giveUpApplied(state, effects);
    if (state.order().equals(Optional.of(epoch))) {
      effects.add(
          missed
              ? new CibEffect.TellNotSynchronised(epoch, CibRefusal.TOO_FEW_PROMISES)
              : new CibEffect.TellSynchronised(epoch, state.copy().cib().version()));
      told = told.withOrder(Optional.empty());
    }
    return CibReplica.store(told, effects);
  }
}
