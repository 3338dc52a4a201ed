package io.systole.protocol.cib;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.EditResult;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.protocol.cib.CibState.Mode;
import io.systole.protocol.cib.CibState.Proposal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies proposed changes of the CIB in agreed order, and acknowledges them. */
final class CibProposals {

  private CibProposals() {}

  /** Whether the change comes from a DC that has been replaced. */
  static boolean isOfAnOldCoordinator(CibState state, CibChange change) {
    return change.epoch().filter(epoch -> epoch.compareTo(state.copy().seen()) < 0).isPresent();
  }

  static Step<CibState, CibEffect> proposed(
      CibState state, NodeName sender, CibMessage.Propose propose) {
    boolean awaited =
        sender.equals(state.self())
            && state.proposals().containsKey(propose.request())
            && state.proposals().get(propose.request()).applied().isEmpty();
    if (!(state.mode() instanceof Mode.Synchronised synchronised)
        || !synchronised.epoch().equals(propose.epoch())) {
      return refused(state, awaited, propose, CibRefusal.NOT_SYNCHRONISED);
    }
    if (isOfAnOldCoordinator(state, propose.change())) {
      return refused(state, awaited, propose, CibRefusal.STALE_EPOCH);
    }
    Cib before = state.copy().cib();
    EditResult result = propose.change().applyTo(before);
    if (propose.change().isMisread(before, result)) {
      return diverged(state, sender, before.version());
    }
    return switch (result) {
      case EditResult.Refused refused ->
          awaited
              ? Step.to(
                  without(state, propose.request()),
                  new CibEffect.TellRefused(propose.request(), CibRefusal.EDIT_REFUSED, refused))
              : Step.refuse(state, CibRefusal.EDIT_REFUSED);
      case EditResult.Applied applied ->
          needsQuorum(propose.change(), applied.kind()) && !synchronised.leads()
              ? refused(state, awaited, propose, CibRefusal.NO_QUORUM)
              : applied(state, awaited, propose, applied);
    };
  }

  /**
   * Whether a quorum must store the change before it is acknowledged. Even a configuration edit
   * without any effect must wait, because the existing value might not be stored yet.
   */
  private static boolean needsQuorum(CibChange change, EditResult.Kind kind) {
    return switch (kind) {
      case STATUS -> false;
      case CONFIGURATION -> true;
      case NOTHING -> change.mayConfigure();
    };
  }

  private static Step<CibState, CibEffect> refused(
      CibState state, boolean awaited, CibMessage.Propose propose, CibRefusal reason) {
    return awaited
        ? Step.to(
            without(state, propose.request()),
            CibEffect.TellRefused.because(propose.request(), reason))
        : Step.refuse(state, reason);
  }

  private static Step<CibState, CibEffect> applied(
      CibState state, boolean awaited, CibMessage.Propose propose, EditResult.Applied applied) {
    Cib cib = applied.cib();
    CibState changed = state.withCopy(state.copy().with(cib));
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    if (awaited && needsQuorum(propose.change(), applied.kind())) {
      changed = await(changed, propose.request(), cib.version().ofConfiguration());
      changed = acknowledge(changed, effects);
    } else if (awaited) {
      effects.add(new CibEffect.TellChanged(propose.request(), cib.version()));
      changed = without(changed, propose.request());
    }
    return CibReplica.store(changed, effects);
  }

  static Step<CibState, CibEffect> persisted(
      CibState state, NodeName sender, CibMessage.Persisted persisted) {
    if (!(state.mode() instanceof Mode.Synchronised synchronised)
        || !synchronised.epoch().equals(persisted.epoch())) {
      return Step.refuse(state, CibRefusal.STALE_MESSAGE);
    }
    Cib cib = state.copy().cib();
    if (persisted.version().equals(cib.version().ofConfiguration())
        && !persisted.digest().equals(cib.configurationDigest())) {
      return diverged(state, sender, persisted.version());
    }
    ImmutableList.Builder<CibEffect> effects = ImmutableList.builder();
    CibState reported =
        acknowledge(
            state.withReports(SortedCollections.with(state.reports(), sender, persisted.version())),
            effects);
    if (state.order().equals(Optional.of(persisted.epoch()))
        && WriteQuorum.isReached(reported, reported.reports().keySet())) {
      effects.add(new CibEffect.TellSynchronised(persisted.epoch(), cib.version()));
      reported = reported.withOrder(Optional.empty());
    }
    return Step.to(reported, effects.build());
  }

  private static CibState acknowledge(CibState state, ImmutableList.Builder<CibEffect> effects) {
    CibState rest = state;
    for (Map.Entry<Long, Proposal> proposal : state.proposals().entrySet()) {
      Optional<CibVersion> applied = proposal.getValue().applied();
      if (applied.isPresent() && WriteQuorum.isReached(state, storing(state, applied.get()))) {
        effects.add(new CibEffect.TellChanged(proposal.getKey(), applied.get()));
        rest = without(rest, proposal.getKey());
      }
    }
    return rest;
  }

  private static Set<NodeName> storing(CibState state, CibVersion version) {
    return Maps.filterValues(state.reports(), v -> v.compareTo(version) >= 0).keySet();
  }

  private static Step<CibState, CibEffect> diverged(
      CibState state, NodeName sender, CibVersion version) {
    ImmutableList<CibEffect> effects =
        ImmutableList.<CibEffect>builder()
            .addAll(CibReplica.ended(state, CibRefusal.DIVERGED))
            .add(new CibEffect.ReportDivergence(sender, version))
            .build();
    return Step.to(state.inView(state.view()), effects);
  }

  /** Answers "outcome unknown" for changes that are applied but not yet stored by a quorum. */
  static CibState giveUpApplied(CibState state, ImmutableList.Builder<CibEffect> effects) {
    CibState rest = state;
    for (Map.Entry<Long, Proposal> proposal : state.proposals().entrySet()) {
      if (proposal.getValue().applied().isPresent()) {
        effects.add(new CibEffect.TellUnknown(proposal.getKey()));
        rest = without(rest, proposal.getKey());
      }
    }
    return rest;
  }

  private static CibState await(CibState state, long request, CibVersion version) {
    return state.withProposals(
        SortedCollections.with(state.proposals(), request, new Proposal(Optional.of(version))));
  }

  private static CibState without(CibState state, long request) {
    return state.withProposals(SortedCollections.without(state.proposals(), request));
  }
}
