package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.Positions;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.replica.ViewRound;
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

/** Drives the machine of a replica: its messages, its rounds, and its catching up. */
final class Replication {
  /** A replica that had all records so shortly ago is ready for a round. */
  private static final Duration NEAR = Duration.ofSeconds(1);

  /** Replicas that disagree about the members call rounds no faster than this. */
  private static final Duration ROUND_INTERVAL = Duration.ofMillis(50);

  private final StoreReplica machine;
  private final StoreServer.World world;
  private final Listener listener;
  private final Roster roster;
  private final CopySource source = new CopySource();
  private final CatchUp catchUp = new CatchUp();
  private final Deque<ReplicaMessage> ownMessages = new ArrayDeque<>();
  private ReplicaState state;
  private Optional<StoreEffect.Save> unsaved = Optional.empty();
  private Optional<ReplicaMessage> withheld = Optional.empty();
  private Optional<Duration> nearAt = Optional.empty();
  private Optional<Duration> calledAt = Optional.empty();
  private Duration awakeAt = Duration.ZERO;

  /** Whether this process was a member of the latest round, so that its copy is nearly new. */
  private boolean member;

  /** Whether a message of the round may be lost. */
  private boolean broken;

  private boolean reportedReady;
  private boolean fetchedAll;

  /** Receives the events that concern clients. It must not call back. */
  interface Listener {
    void roundEnded();

    /** The copy was replaced, so the outcome of the sent commands is unknown. */
    void replaced();

    void committed(StoreEffect.Commit commit);

    void confirmed(StoreEffect.Confirm confirm);

    /** A member renews leases in the present term. */
    void probed(Probe probe);
  }

  Replication(StoreReplica machine, Listing listing, StoreServer.World world, Listener listener) {
    this.machine = machine;
    this.state = ReplicaState.of(Copy.EMPTY, listing);
    this.world = world;
    this.listener = listener;
    this.roster = new Roster(machine.self());
  }

  ReplicaState state() {
    return state;
  }

  Outlook outlook() {
    return new Outlook(machine, state, roster, heartbeat(), world.now());
  }

  void reset(Copy copy) {
    state = ReplicaState.of(copy, state.listing());
    roster.clear();
    source.restart(copy.position());
    catchUp.stop();
    unsaved = Optional.empty();
    nearAt = Optional.empty();
    member = false;
    listener.roundEnded();
    listener.replaced();
  }

  void viewChanged(View view) {
    awakeAt = world.now();
    calledAt = Optional.empty();
    roster.viewChanged(view, awakeAt);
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
      broken |= state.round().filter(round -> round.members().contains(sender)).isPresent();
    }
    if (message.hasHeartbeat()) {
      Round known = message.getHeartbeat().getHello().getRound();
      learn(known);
      broken |= lacksHello(sender, known);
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
      confirm(save.afterwards());
    }
    if (unsaved.filter(last -> last.copy().position().equals(save.copy().position())).isPresent()) {
      unsaved = Optional.empty();
    }
    deliverOwn();
    if (!state.isServing()) {
      noteProgress();
      review();
    }
  }

  void tick() {
    noticePause();
    source.tick(world.now());
    sendWithheld();
    beat(roster.peers().keySet());
    review();
  }

  /**
   * A leader that has stood still may have been replaced. It leaves the round before it numbers
   * more entries, since those would make its copy diverge.
   */
  void noticePause() {
    Duration now = world.now();
    boolean paused = now.minus(awakeAt).compareTo(Roster.SILENCE) >= 0;
    awakeAt = now;
    if (paused && !roster.peers().isEmpty()) {
      roster.resumed(now);
      if (state.round().filter(round -> round.members().size() > 1).isPresent()) {
        step(new StoreEvent.LeftOut());
      }
    }
  }

  /** Gives the machine an event, and returns whether it was accepted. */
  boolean step(StoreEvent event) {
    boolean accepted = apply(event);
    deliverOwn();
    return accepted;
  }

  /** Any entry ends a change of the voters. So the leader of a new term adds one without effect. */
  void endChange() {
    if (state.copy().position().getFormerCount() > 0
        && state.round().filter(round -> round.leader().equals(machine.self())).isPresent()) {
      step(
          new StoreEvent.Requested(
              ImmutableList.of(StoreCommand.newBuilder().setForget(0).build())));
    }
  }

  /** Begins a round or a request for records, if one is due. */
  void review() {
    fetch();
    if (state.view().isEmpty()) {
      return;
    }
    if (isReady() != reportedReady) {
      beat(roster.peers().keySet());
    }
    Duration now = world.now();
    if (calledAt.filter(at -> now.minus(at).compareTo(ROUND_INTERVAL) < 0).isEmpty()) {
      outlook()
          .membersToCall()
          .ifPresent(members -> {
            calledAt = Optional.of(now);
            learn(roster.next(members, world.draw()));
          });
    }
  }

  /**
   * Where two disks are a quorum, a follower usually needs only its own and the leader's. So it
   * gets the other follower's confirmation with the next tick.
   */
  private void confirm(ReplicaMessage message) {
    roundOf(message)
        .ifPresent(round -> {
          boolean few =
              round.isOpen()
                  && round.quorum().needed() == 2
                  && round.quorum().counted().containsAll(round.members())
                  && !round.leader().equals(machine.self());
          withheld = Optional.of(message).filter(_ -> few);
          (few ? ImmutableSet.of(round.leader(), machine.self()) : round.members())
              .forEach(to -> send(to, message));
        });
  }

  private void sendWithheld() {
    withheld.ifPresent(message ->
        roundOf(message)
            .ifPresent(round ->
                round.members().tailSet(round.leader(), false).stream()
                    .filter(to -> !to.equals(machine.self()))
                    .forEach(to -> send(to, message))));
    withheld = Optional.empty();
  }

  /**
   * A member sends its hello as soon as it knows a round. If that is lost, the gap in its sequence
   * may show before this replica knows the round.
   */
  private boolean lacksHello(NodeName sender, Round knownToSender) {
    return state
        .round()
        .filter(round -> round.call().mark() == knownToSender.getMark())
        .filter(round -> round.members().contains(sender))
        .filter(round -> !round.hellos().byNode().containsKey(sender))
        .isPresent();
  }

  private Optional<ViewRound> roundOf(ReplicaMessage message) {
    return state.round().filter(round -> round.call().mark() == message.getRound());
  }

  private boolean apply(StoreEvent event) {
    Optional<ViewRound.Call> before = state.round().map(ViewRound::call);
    Step<ReplicaState, StoreEffect> step = machine.step(state, event);
    state = step.state();
    if (!before.equals(state.round().map(ViewRound::call))) {
      broken = false;
      listener.roundEnded();
    }
    for (StoreEffect effect : step.effects()) {
      switch (effect) {
        case StoreEffect.Send(var to, ReplicaMessage message) -> to.forEach(n -> send(n, message));
        case StoreEffect.Save save -> save(save);
        case StoreEffect.SetAside(Store store) -> world.setAside(store);
        case StoreEffect.Commit commit -> listener.committed(commit);
        case StoreEffect.Confirm confirm -> listener.confirmed(confirm);
      }
    }
    return step.refusal().isEmpty();
  }

  private void save(StoreEffect.Save save) {
    if (save.isWhole()) {
      listener.replaced();
    }
    source.add(save);
    unsaved = Optional.of(save);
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
      member = roster.isInLatest(machine.self()) && step(new StoreEvent.RoundBegun(round));
      if (!member) {
        step(new StoreEvent.LeftOut());
      }
    }
  }

  private void beat(Set<NodeName> to) {
    Heartbeat beat = heartbeat();
    reportedReady = beat.getReady();
    to.forEach(peer -> send(peer, ReplicaMessage.newBuilder().setHeartbeat(beat).build()));
  }

  private Heartbeat heartbeat() {
    boolean hopeless =
        state
            .round()
            .filter(round -> round.phase() == ViewRound.Phase.GREETING && round.isGreeted())
            .filter(round -> !round.hellos().mayLead())
            .isPresent();
    return Heartbeat.newBuilder()
        .setView(roster.view())
        .setHello(state.hello(roster.latest()))
        .setReady(isReady())
        .setWorking(state.round().isPresent() && !broken && !hopeless)
        .setServing(state.round().filter(ViewRound::isOpen).isPresent())
        .setRevision(state.copy().store().revision())
        .setBytes(state.copy().store().bytes())
        .build();
  }

  private boolean isReady() {
    Duration now = world.now();
    return member
        || nearAt.filter(at -> now.minus(at).compareTo(NEAR) < 0).isPresent()
        || (unsaved.isEmpty() && roster.ahead(state.copy().position(), now).isEmpty());
  }

  /** The disk sets the pace: the next request waits until the last reply is written. */
  private void fetch() {
    Optional<NodeName> from = wantedSource();
    if (from.isEmpty()) {
      catchUp.stop();
    } else if (unsaved.isEmpty()) {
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
          .filter(round -> round.isGreeted() && Positions.isNewer(round.hellos().newest(), own))
          .map(round -> round.hellos().source());
    }
    // An image may take longer than a view, and its source needs a moment to greet the next.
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
      fetchedAll = taken && supply.getComplete();
      noteProgress();
      // After a reply that has brought nothing the next request waits for a tick.
      if (taken && (change.isPresent() || supply.hasPart())) {
        review();
      }
    }
  }

  private void noteProgress() {
    if (fetchedAll && unsaved.isEmpty()) {
      fetchedAll = false;
      nearAt = Optional.of(world.now());
    }
  }
}
