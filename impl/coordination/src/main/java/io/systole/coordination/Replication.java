package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.ReadinessEffect;
import io.systole.coordination.replica.ReadinessEvent;
import io.systole.coordination.replica.ReadinessMachine;
import io.systole.coordination.replica.ReadinessState;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.replica.WriteConfirmationMachine;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Heartbeat;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.coordination.wire.ReplicaWire.Supply;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Drives the state machines of a replica: routes messages, starts store rounds, and catches up. */
final class Replication {
  private static final ReadinessMachine READINESS = new ReadinessMachine(PeerTracker.SILENCE);

  private final StoreReplica machine;
  private final StoreServer.World world;
  private final Listener listener;
  private final PeerTracker roster;
  private final CatchUpSource source = new CatchUpSource();
  private final CatchUpFetcher catchUp = new CatchUpFetcher();
  private final Deque<ReplicaMessage> ownMessages = new ArrayDeque<>();
  private final WriteConfirmationMachine confirmations;
  private ReplicaState state;
  private ReadinessState readiness = ReadinessState.INITIAL;
  private WriteConfirmationMachine.State withheld = WriteConfirmationMachine.State.NONE;

  /** Receives the events that concern clients. A listener must not call back into this class. */
  interface Listener {
    void roundEnded();

    /** This node's copy of the store was replaced. Clients' unanswered writes may be lost. */
    void replaced();

    void committed(StoreEffect.Commit commit);

    void confirmed(StoreEffect.Confirm confirm);

    /** Handles a peer's read query, which also carries the lease renewals of the peer's clients. */
    void probed(Probe probe);
  }

  Replication(StoreReplica machine, Listing listing, StoreServer.World world, Listener listener) {
    this.machine = machine;
    this.state = ReplicaState.of(StoreCopy.EMPTY, listing);
    this.world = world;
    this.listener = listener;
    this.roster = new PeerTracker(machine.self());
    this.confirmations = new WriteConfirmationMachine(machine.self());
  }

  ReplicaState state() {
    return state;
  }

  ReplicaHealthAssessment outlook() {
    return new ReplicaHealthAssessment(machine, state, roster, heartbeat(), world.now());
  }

  void reset(StoreCopy copy) {
    state = ReplicaState.of(copy, state.listing());
    roster.clear();
    source.restart(copy.position());
    catchUp.stop();
    note(new ReadinessEvent.CopyReset());
    listener.roundEnded();
    listener.replaced();
  }

  void viewChanged(View view) {
    Duration now = world.now();
    note(new ReadinessEvent.ViewChanged(now));
    roster.viewChanged(view, now);
    step(new StoreEvent.ViewChanged(view));
    beat(roster.peers().keySet());
    review();
  }

  void delivered(NodeName sender, ReplicaMessage message) {
    if (!roster.peers().containsKey(sender)) {
      return;
    }
    noticePause();
    boolean greeted = roster.hasGreeted(sender);
    if (!roster.received(sender, message, world.now())) {
      note(new ReadinessEvent.GapSeen(sender, state.round()));
    }
    if (message.hasHeartbeat()) {
      Round known = message.getHeartbeat().getHello().getRound();
      learn(known);
      note(new ReadinessEvent.HeartbeatArrived(sender, known.getMark(), state.round()));
      if (!greeted && roster.hasGreeted(sender)) {
        beat(ImmutableSet.of(sender));
      }
      review();
    } else if (message.hasFetch()) {
      Supply supply = source.supply(sender, message.getFetch(), state.copy(), world.now());
      send(sender, ReplicaMessage.newBuilder().setSupply(supply).build());
    } else if (message.hasSupply()) {
      supplied(sender, message.getSupply());
    } else if (message.hasHello()) {
      learn(message.getHello().getRound());
      step(new StoreEvent.Delivered(sender, message));
      fetch();
    } else if (step(new StoreEvent.Delivered(sender, message)) && message.hasProbe()) {
      listener.probed(message.getProbe());
    }
  }

  void saved(StoreEffect.Save save) {
    if (save.afterwards().getKindCase() != ReplicaMessage.KindCase.KIND_NOT_SET) {
      confirm(new WriteConfirmationMachine.Stored(save.afterwards(), state.round()));
    }
    note(new ReadinessEvent.Saved(save.copy().position()));
    deliverOwn();
    if (!state.isServing()) {
      note(new ReadinessEvent.Idled(world.now()));
      review();
    }
  }

  void tick() {
    noticePause();
    source.tick(world.now());
    confirm(new WriteConfirmationMachine.Ticked(state.round()));
    beat(roster.peers().keySet());
    review();
  }

  /** Detects a pause of this process. Call it before any work that a pause makes unsafe. */
  void noticePause() {
    note(new ReadinessEvent.Woke(world.now(), !roster.peers().isEmpty(), state.round()));
  }

  boolean step(StoreEvent event) {
    boolean accepted = apply(event);
    deliverOwn();
    return accepted;
  }

  /** Appends an empty log entry on the leader, since the next entry ends a change of voters. */
  void endChange() {
    if (state.copy().position().getFormerCount() > 0
        && state.round().filter(round -> round.leader().equals(machine.self())).isPresent()) {
      step(
          new StoreEvent.Requested(
              ImmutableList.of(StoreCommand.newBuilder().setForget(0).build())));
    }
  }

  void review() {
    fetch();
    if (state.view().isPresent()) {
      Duration now = world.now();
      note(new ReadinessEvent.Reviewed(now, isBehind(now)));
    }
  }

  private void note(ReadinessEvent event) {
    Step<ReadinessState, ReadinessEffect> step = READINESS.step(readiness, event);
    readiness = step.state();
    for (ReadinessEffect effect : step.effects()) {
      switch (effect) {
        case ReadinessEffect.ForgiveSilence(Duration now) -> roster.resumed(now);
        case ReadinessEffect.LeaveRound() -> step(new StoreEvent.LeftOut());
        case ReadinessEffect.SendHeartbeats() -> beat(roster.peers().keySet());
        case ReadinessEffect.ConsiderRound(Duration now) ->
            outlook().membersToCall().ifPresent(members -> call(members, now));
      }
    }
  }

  private void call(Set<NodeName> members, Duration now) {
    note(new ReadinessEvent.RoundCalled(now));
    learn(roster.next(members, world.draw()));
  }

  private void confirm(WriteConfirmationMachine.Event event) {
    Step<WriteConfirmationMachine.State, StoreEffect> step = confirmations.step(withheld, event);
    withheld = step.state();
    step.effects().forEach(this::perform);
  }

  private boolean apply(StoreEvent event) {
    Optional<RoundProgress.Call> before = state.round().map(RoundProgress::call);
    Step<ReplicaState, StoreEffect> step = machine.step(state, event);
    state = step.state();
    if (!before.equals(state.round().map(RoundProgress::call))) {
      note(new ReadinessEvent.RoundChanged());
      listener.roundEnded();
    }
    step.effects().forEach(this::perform);
    return step.refusal().isEmpty();
  }

  private void perform(StoreEffect effect) {
    switch (effect) {
      case StoreEffect.Send(var to, ReplicaMessage message) -> to.forEach(n -> send(n, message));
      case StoreEffect.Save save -> save(save);
      case StoreEffect.SetAside(Store store) -> world.setAside(store);
      case StoreEffect.Commit commit -> listener.committed(commit);
      case StoreEffect.Confirm confirm -> listener.confirmed(confirm);
    }
  }

  private void save(StoreEffect.Save save) {
    if (save.isWhole()) {
      listener.replaced();
    }
    source.add(save);
    note(new ReadinessEvent.SaveBegun(save.copy().position()));
    world.save(save);
  }

  private void send(NodeName to, ReplicaMessage message) {
    if (to.equals(machine.self())) {
      ownMessages.add(message);
    } else {
      world.send(to, message.toBuilder().setSequence(roster.nextSequence(to)).build());
    }
  }

  private void deliverOwn() {
    while (!ownMessages.isEmpty()) {
      apply(new StoreEvent.Delivered(machine.self(), ownMessages.remove()));
    }
  }

  private void learn(Round round) {
    if (roster.learn(round)) {
      boolean joined = roster.isInLatest(machine.self()) && step(new StoreEvent.RoundBegun(round));
      note(new ReadinessEvent.RoundLearned(joined));
    }
  }

  private void beat(Set<NodeName> to) {
    Heartbeat beat = heartbeat();
    note(new ReadinessEvent.HeartbeatSent(beat.getReady()));
    to.forEach(peer -> send(peer, ReplicaMessage.newBuilder().setHeartbeat(beat).build()));
  }

  private Heartbeat heartbeat() {
    Duration now = world.now();
    return Heartbeat.newBuilder()
        .setView(roster.view())
        .setHello(state.hello(roster.latest()))
        .setReady(readiness.isReady(now, isBehind(now)))
        .setWorking(readiness.isWorking(state.round()))
        .setServing(state.round().filter(RoundProgress::isOpen).isPresent())
        .setRevision(state.copy().store().revision())
        .setBytes(state.copy().store().bytes())
        .build();
  }

  private boolean isBehind(Duration now) {
    return roster.ahead(state.copy().position(), now).isPresent();
  }

  /** Asks a peer for missing records, once the records of its last reply are on the disk. */
  private void fetch() {
    Optional<NodeName> from = wantedSource();
    if (from.isEmpty()) {
      catchUp.stop();
    } else if (readiness.isSaved()) {
      catchUp
          .next(from.get(), state.copy().position(), world.now())
          .ifPresent(
              fetch -> send(from.get(), ReplicaMessage.newBuilder().setFetch(fetch).build()));
    }
  }

  private Optional<NodeName> wantedSource() {
    Position own = state.copy().position();
    if (state.round().isPresent()) {
      return state
          .round()
          .filter(round ->
              round.isGreeted() && LogPositionComparison.isNewer(round.hellos().newest(), own))
          .map(round -> round.hellos().source());
    }
    // Keep fetching a store image from the replica that began to send it, even if that replica has
    // not sent a heartbeat in the current view yet.
    Duration now = world.now();
    return catchUp
        .imageSource()
        .filter(begun -> roster.peers().containsKey(begun))
        .filter(begun -> !Objects.requireNonNull(roster.peers().get(begun)).isSilent(now))
        .or(() -> roster.ahead(own, now));
  }

  private void supplied(NodeName sender, Supply supply) {
    if (catchUp.expects(sender, supply, state.copy().position())) {
      Optional<StoreEvent> change = catchUp.take(sender, supply);
      boolean taken = change.map(this::step).orElse(true);
      note(new ReadinessEvent.Supplied(taken && supply.getComplete(), world.now()));
      if (taken && (change.isPresent() || supply.hasPart())) {
        review();
      }
    }
  }
}
