package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.fencing.FencingEffect.CancelTimer;
import io.systole.protocol.fencing.FencingEffect.Multicast;
import io.systole.protocol.fencing.FencingEffect.ReplyToClient;
import io.systole.protocol.fencing.FencingEffect.StartTimer;
import io.systole.protocol.fencing.FencingMessage.Query;
import io.systole.protocol.fencing.FencingMessage.QueryReply;
import io.systole.protocol.fencing.FencingMessage.Result;
import io.systole.protocol.fencing.FencingTimer.ExecuteTimer;
import io.systole.protocol.fencing.FencingTimer.QueryTimer;
import io.systole.protocol.fencing.FencingTimer.RoundTimer;
import io.systole.protocol.fencing.RoundPhase.Announced;
import io.systole.protocol.fencing.RoundPhase.Concluding;
import io.systole.protocol.fencing.RoundPhase.Executing;
import io.systole.protocol.fencing.RoundPhase.Following;
import io.systole.protocol.fencing.RoundPhase.Querying;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Leads a fencing round: asks the peers for their devices, and decides the result. */
final class FencingOriginator {

  /** The longest wait for replies to a query, unless the client's timeout is shorter. */
  static final Duration QUERY_LIMIT = Duration.ofSeconds(20);

  private FencingOriginator() {}

  /** Opens a fencing round for a client's request. Spec: {@code Fencing!RequestFencing}. */
  static Step<FencingState, FencingEffect> requested(FencingState state, FenceRequest request) {
    if (request.epoch().filter(state::isStale).isPresent()) {
      return Step.refuse(state, FencingRefusal.STALE_EPOCH);
    }
    if (!state.isMember(state.self())) {
      return Step.refuse(state, FencingRefusal.NOT_IN_VIEW);
    }
    if (state.rounds().size() >= FencingState.MAX_ROUNDS) {
      return Step.refuse(state, FencingRefusal.TOO_MANY_ROUNDS);
    }
    if (request.isConfirmed() && state.isMember(request.aim().target())) {
      return Step.refuse(state, FencingRefusal.TARGET_IS_MEMBER);
    }
    OperationId id = new OperationId(state.counter() + 1, state.self(), state.incarnation());
    FencingRecord operation =
        new FencingRecord(
            id,
            request.aim(),
            request.client(),
            state.nowMillis(),
            request.epoch().or(() -> state.surroundings().epoch()),
            Optional.of(request.timeout()),
            Optional.empty(),
            request.boot());
    FencingState aware = request.epoch().map(state::withEpoch).orElse(state);
    Round round = new Round(operation, request, new Announced(), Optional.empty());
    if (request.isConfirmed()) {
      return conclude(aware.withCounter(id.counter()), round, confirmed(aware, request)).step();
    }
    return FencerStepBuilder.to(
            aware.withCounter(id.counter()), new StartTimer(new RoundTimer(id), request.timeout()))
        .then(s ->
            OwnAttempt.choice(s, request)
                .map(device -> beginAlone(s, round, device))
                .orElseGet(() -> announce(s, round)))
        .step();
  }

  /** Uses this node's device at once, and informs the peers. Spec: {@code FencingNode!TryOwn}. */
  private static FencerStepBuilder beginAlone(FencingState state, Round round, FenceDevice device) {
    FencingRecord operation = round.operation();
    Offer offer = Offer.of(device, operation, state.self());
    ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers =
        ImmutableSortedMap.of(state.self(), ImmutableList.of(offer));
    return giveTime(state.with(state.history().plus(operation)), round, offers)
        .then(s -> FencingLevelRunner.tryOwn(s, round, offer))
        .and(new Multicast(new Query(operation, ImmutableSortedSet.of(), round.request().epoch())));
  }

  /** An administrator has confirmed that the target is off, so all its pending fencings succeed. */
  private static Verdict confirmed(FencingState state, FenceRequest request) {
    ImmutableSortedSet<OperationId> waiting =
        state
            .history()
            .pending(r ->
                r.aim().target().equals(request.aim().target())
                    && r.aim().action() != FencingAction.ON)
            .stream()
            .map(FencingRecord::id)
            .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
    return new Verdict(
        new Conclusion(
            FencingStatus.SUCCEEDED,
            Optional.of(state.self()),
            "confirmed by an administrator",
            state.nowMillis()),
        waiting);
  }

  /** Ends this node's fencings of a target that an administrator has confirmed to be off. */
  static FencerStepBuilder doneByHand(FencingState state, Result result) {
    Optional<Conclusion> done = result.record().conclusion().filter(_ -> result.byHand());
    return done.isEmpty()
        ? FencerStepBuilder.to(state)
        : FencerStepBuilder.to(state)
            .thenForEach(
                state.rounds().values(),
                (s, round) ->
                    result.covered().contains(round.id()) && !(round.phase() instanceof Concluding)
                        ? conclude(s, round, new Verdict(done.get(), result.covered()))
                        : FencerStepBuilder.to(s));
  }

  /** Asks the peers for their devices. The fencing goes on when this node receives that query. */
  static FencerStepBuilder announce(FencingState state, Round round) {
    ImmutableSortedSet<NodeName> expected = peers(state, round.aim());
    RoundPhase phase = round.phase() instanceof Executing ? round.phase() : new Announced();
    return FencerStepBuilder.to(
        state.with(round.in(phase)),
        new Multicast(new Query(round.operation(), expected, round.request().epoch())));
  }

  private static ImmutableSortedSet<NodeName> peers(FencingState state, Aim aim) {
    ImmutableSortedSet<NodeName> members =
        state.surroundings().view().map(View::members).orElse(ImmutableSortedSet.of());
    return aim.action().byTargetItself()
        ? members
        : SortedCollections.without(members, aim.target());
  }

  /** Queries the peers after this node's device failed. Spec: {@code FencingNode!AskPeers}. */
  static FencerStepBuilder askPeers(FencingState state, Round round) {
    return leavePhase(state, round)
        .and(new StartTimer(new RoundTimer(round.id()), round.request().timeout()))
        .then(s -> announce(s, round.in(new Announced())));
  }

  /** Continues a fencing when this node receives its own query for the peers' devices. */
  static FencerStepBuilder queryDelivered(FencingState state, Query query) {
    Optional<Round> announced =
        state.round(query.operation().id()).filter(r -> r.phase() instanceof Announced);
    if (announced.isEmpty()) {
      return FencerStepBuilder.to(state);
    }
    Round round = announced.get();
    OperationId leader = state.leading().getOrDefault(round.aim(), round.id());
    // Wait for another operation with this target and action only if its id is lower. After a
    // partition, two operations could otherwise wait for each other until both time out.
    if (leader.compareTo(round.id()) < 0) {
      return FencerStepBuilder.to(state.with(round.in(new Following(leader))));
    }
    if (query.expected().isEmpty()) {
      // A query that expects no replies may come from beginAlone, which only announces the use of
      // this node's own device. In that case do nothing: askPeers sends a separate query.
      return round.own().isPresent()
          ? FencerStepBuilder.to(state)
          : begin(state, round, ImmutableSortedMap.of());
    }
    return FencerStepBuilder.to(
        state.with(round.in(new Querying(query.expected(), ImmutableSortedMap.of()))),
        new StartTimer(new QueryTimer(round.id()), queryTime(round.request())));
  }

  /** Collects a peer's offers of devices. Spec: {@code Fencing!DeliverQueryReply}. */
  static Step<FencingState, FencingEffect> replied(
      FencingState state, NodeName sender, QueryReply reply) {
    if (!reply.operation().originator().equals(state.self())) {
      return Step.refuse(state, FencingRefusal.NOT_FOR_US);
    }
    Optional<Round> known = state.round(reply.operation());
    if (known.isEmpty()
        || !(known.get().phase() instanceof Querying querying)
        || !querying.awaited().contains(sender)) {
      return Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
    }
    Querying asked =
        new Querying(
            SortedCollections.without(querying.awaited(), sender),
            SortedCollections.with(querying.offers(), sender, reply.offers()));
    if (!asked.awaited().isEmpty()) {
      return Step.to(state.with(known.get().in(asked)));
    }
    return begin(state, known.get(), asked.offers()).step();
  }

  /** Continues without the peers that did not reply. Spec: {@code Fencing!QueryTimeout}. */
  static Step<FencingState, FencingEffect> queryTimedOut(FencingState state, OperationId id) {
    Optional<Round> known = state.round(id);
    if (known.isEmpty() || !(known.get().phase() instanceof Querying querying)) {
      return Step.refuse(state, FencingRefusal.STALE_TIMER);
    }
    return begin(state, known.get(), querying.offers()).step();
  }

  private static FencerStepBuilder begin(
      FencingState state, Round round, ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    return giveTime(state, round, offers).then(s -> FencingLevelRunner.begin(s, round, offers));
  }

  private static FencerStepBuilder giveTime(
      FencingState state, Round round, ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    Duration time = OperationTimeout.of(round.request(), offers);
    return FencerStepBuilder.to(state, new StartTimer(new RoundTimer(round.id()), time));
  }

  /** Ends a fencing whose overall timeout has expired. Spec: {@code Fencing!RoundTimeout}. */
  static Step<FencingState, FencingEffect> roundTimedOut(FencingState state, OperationId id) {
    Optional<Round> known = state.round(id).filter(r -> !(r.phase() instanceof Concluding));
    if (known.isEmpty()) {
      return Step.refuse(state, FencingRefusal.STALE_TIMER);
    }
    Round round = known.get();
    String reason = Conclusion.TIME_OVER + doing(round.phase());
    return conclude(state, round, FencingLevelRunner.timeOver(state, round, reason)).step();
  }

  /**
   * Sends the result to all fencers, including this one. The client normally gets its answer when
   * that message arrives here. Only an administrator is answered at once, and only on success.
   */
  static FencerStepBuilder conclude(FencingState state, Round round, Verdict verdict) {
    Result result =
        new Result(
            round.operation().concluded(verdict.conclusion()),
            verdict.covered(),
            round.request().isConfirmed());
    Round concluding = round.in(new Concluding(result));
    FencerStepBuilder decided =
        leavePhase(state, round)
            .and(new CancelTimer(new RoundTimer(round.id())), new Multicast(result))
            .change(s -> s.with(concluding));
    return concluding.isToldAtOnce()
        ? decided.and(new ReplyToClient(round.request().handle(), result.record()))
        : decided;
  }

  /**
   * The originator's decision on how a fencing has ended.
   *
   * @param covered other operations against the target that count as successful too
   */
  record Verdict(Conclusion conclusion, ImmutableSortedSet<OperationId> covered) {}

  static Verdict failed(FencingState state, String reason) {
    return new Verdict(
        new Conclusion(FencingStatus.FAILED, Optional.empty(), reason, state.nowMillis()),
        ImmutableSortedSet.of());
  }

  /** Continues the duplicate requests that were waiting for this fencing of the same target. */
  static FencerStepBuilder leaderEnded(FencingState state, Result result) {
    OperationId leader = result.record().id();
    return FencerStepBuilder.to(state)
        .thenForEach(
            state.rounds().values(),
            (s, round) ->
                round.phase().equals(new Following(leader))
                    ? followLeader(s, round, result)
                    : FencerStepBuilder.to(s));
  }

  private static FencerStepBuilder followLeader(FencingState state, Round round, Result result) {
    boolean succeeded = result.record().hasSucceeded();
    if (succeeded && !result.covered().contains(round.id())) {
      return announce(state, round);
    }
    Optional<NodeName> executor = result.record().conclusion().flatMap(Conclusion::executor);
    String reason = result.record().conclusion().map(Conclusion::reason).orElse("");
    return conclude(
        state,
        round,
        new Verdict(
            new Conclusion(
                succeeded ? FencingStatus.SUCCEEDED : FencingStatus.FAILED,
                executor,
                reason,
                state.nowMillis()),
            result.covered()));
  }

  /** Restarts each request that was waiting for an identical fencing whose originator is gone. */
  static FencerStepBuilder leadersLost(FencingState state) {
    return FencerStepBuilder.to(state)
        .thenForEach(
            state.rounds().values(),
            (s, round) ->
                round.phase() instanceof Following following
                        && !s.history().isPending(following.leader())
                    ? announce(s, round)
                    : FencerStepBuilder.to(s));
  }

  /**
   * Resumes this node's fencings in a new view, and sends their last messages again. Messages of
   * the old view may be lost, and messages have an agreed order only within one view.
   */
  static FencerStepBuilder viewChanged(FencingState state) {
    return FencerStepBuilder.to(state)
        .thenForEach(state.rounds().values(), FencingOriginator::resume);
  }

  private static FencerStepBuilder resume(FencingState state, Round round) {
    return switch (round.phase()) {
      case Announced _, Following _ -> announce(state, round);
      case Querying _ -> leavePhase(state, round).then(s -> announce(s, round));
      case Executing executing ->
          announce(state, round).then(s -> FencingLevelRunner.resume(s, executing));
      case Concluding concluding -> FencerStepBuilder.to(state, new Multicast(concluding.result()));
    };
  }

  static FencerStepBuilder leavePhase(FencingState state, Round round) {
    return switch (round.phase()) {
      case Querying _ -> FencerStepBuilder.to(state, new CancelTimer(new QueryTimer(round.id())));
      case Executing executing ->
          FencerStepBuilder.to(state, new CancelTimer(new ExecuteTimer(executing.call())));
      case Announced _, Following _, Concluding _ -> FencerStepBuilder.to(state);
    };
  }

  private static String doing(RoundPhase phase) {
    return switch (phase) {
      case Announced _ -> "while the query was under way";
      case Following following -> "while operation " + following.leader() + " was awaited";
      case Querying querying -> "while replies were awaited from " + querying.awaited();
      case Executing executing -> "while " + executing.attempt() + " was under way";
      case Concluding _ -> "while the result was being sent";
    };
  }

  private static Duration queryTime(FenceRequest request) {
    Duration own = request.timeout();
    return own.compareTo(QUERY_LIMIT) < 0 ? own : QUERY_LIMIT;
  }
}
