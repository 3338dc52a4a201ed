package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.store.Applied;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The shell of a replica, the same in production and in simulation. For one thread. */
public final class StoreServer {
  /** How often {@link #tick} is to be called. */
  public static final Duration TICK = Duration.ofMillis(200);

  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final int MAX_REQUESTS = 8192;
  private static final long MAX_WAITING_BYTES = 16 << 20;

  private static final int MAX_BATCH_BYTES = 1 << 20;

  private final StoreReplica machine;
  private final World world;
  private final LeaseClock leases = new LeaseClock();
  private final Deque<Waiting> unsent = new ArrayDeque<>();
  private final TreeMap<Long, Waiting> sent = new TreeMap<>();
  private final Map<NodeName, Duration> joinedAt = new HashMap<>();
  private final Set<Runnable> observers = new LinkedHashSet<>();
  private ReplicaState state = ReplicaState.of(Copy.EMPTY);
  private Store committed = Store.EMPTY;
  private boolean current;

  /** Whether a batch of this node is under way. Requests that come meanwhile share the next one. */
  private boolean sending;

  private long numbers;
  private long unsentBytes;

  /** The server's environment. No call blocks or calls back. */
  public interface World {
    /** A clock that never jumps. */
    Duration now();

    void multicast(ReplicaMessage message);

    void save(StoreEffect.Save save);
  }

  private record Waiting(StoreCommand command, Duration since, CompletableFuture<Applied> result) {
    void fail(StoreError why) {
      result.completeExceptionally(new StoreException(why));
    }
  }

  public StoreServer(StoreReplica machine, World world) {
    this.machine = machine;
    this.world = world;
  }

  /** Begins as a new process would. To be called whenever the node has left the group. */
  public void reset(Copy copy) {
    state = ReplicaState.of(copy);
    interrupt();
  }

  public void viewChanged(View view) {
    Set<NodeName> before =
        state.round().map(round -> round.view().members()).orElse(ImmutableSortedSet.of());
    Sets.difference(view.members(), before).forEach(node -> joinedAt.put(node, world.now()));
    step(new StoreEvent.ViewChanged(view));
    interrupt();
  }

  public void delivered(NodeName sender, ReplicaMessage message) {
    step(new StoreEvent.Delivered(sender, message));
    flush();
  }

  /**
   * A fencing has succeeded. It does not affect a replica that has joined since it began.
   *
   * @param age how long ago it began, at most
   */
  public void fenced(NodeName node, Duration age) {
    Duration joined = joinedAt.get(node);
    if (joined != null
        && joined.plus(age).compareTo(world.now()) < 0
        && !node.equals(machine.self())) {
      leases.fenced(node, state.copy().store());
      step(new StoreEvent.PeerFenced());
      tick();
    }
  }

  /**
   * Has a command done. The result comes on this thread, or fails with a {@link StoreException}.
   */
  public CompletableFuture<Applied> submit(StoreCommand.Builder command) {
    Waiting request =
        new Waiting(
            command.setOrigin(machine.self().value()).setNumber(++numbers).build(),
            world.now(),
            new CompletableFuture<>());
    if (!machine.mayLead(state)) {
      request.fail(StoreError.UNAVAILABLE);
    } else if (unsent.size() >= MAX_REQUESTS || unsentBytes >= MAX_WAITING_BYTES) {
      request.fail(StoreError.BUSY);
    } else {
      unsent.add(request);
      unsentBytes += request.command().getSerializedSize();
      flush();
    }
    return request.result();
  }

  /**
   * The store with every write that was acknowledged before.
   *
   * @param stale whether this node's newest committed store will do
   */
  public CompletableFuture<Applied> read(boolean stale) {
    return stale && current
        ? CompletableFuture.completedFuture(Applied.to(committed))
        : submit(StoreCommand.newBuilder());
  }

  public void tick() {
    failBefore(world.now().minus(PATIENCE));
    if (current) {
      boolean leading = state.round().orElseThrow().leader().equals(machine.self());
      leases.due(committed, world.now(), leading).stream()
          .limit(Math.max(0, MAX_REQUESTS / 2 - unsent.size()))
          .forEach(lease -> {
            // If the command fails, the next tick submits it again.
            var _ = submit(StoreCommand.newBuilder().setExpire(lease));
          });
    }
    notifyObservers();
  }

  /** Runs {@code observer} at each new revision and each tick, until the result is run. */
  public Runnable observe(Runnable observer) {
    observers.add(observer);
    return () -> observers.remove(observer);
  }

  /** Counts only after a request has succeeded. */
  public Store committed() {
    return committed;
  }

  /** Cheap enough for each tick. */
  public StoreCondition condition() {
    Position at = state.copy().position();
    StoreCondition.Reason reason =
        machine.mayLead(state) ? StoreCondition.Reason.STARTING : StoreCondition.Reason.NO_QUORUM;
    return new StoreCondition(
        current
            ? Optional.empty()
            : Optional.of(new StoreCondition.Waiting(reason, "The store has no term.")),
        state.round().filter(_ -> current).map(round -> round.leader()),
        ImmutableList.of(
            new StoreCondition.Replica(
                self(),
                current ? StoreCondition.Standing.IN : StoreCondition.Standing.OUT,
                at.getTerm(),
                at.getIndex(),
                committed.revision(),
                0,
                committed.bytes())),
        ImmutableList.of());
  }

  /** The term of this replica's copy. */
  public long term() {
    return state.copy().position().getTerm();
  }

  /**
   * The administrator accepts the newest copy in reach, although it may be old.
   *
   * @return the revision after the jump, once the store serves; or a {@link ConsentException}
   */
  public CompletableFuture<Long> accept() {
    return CompletableFuture.failedFuture(new ConsentException("The store takes no consent."));
  }

  /**
   * Replaces the contents on all replicas, also where the store waits for consent.
   *
   * @param contents as they were saved; this method lets the revision jump
   * @return the revision after the jump, once the store serves; or a {@link ConsentException}
   */
  public CompletableFuture<Long> restore(Store contents) {
    return accept();
  }

  public ReplicaState state() {
    return state;
  }

  public NodeName self() {
    return machine.self();
  }

  public Duration now() {
    return world.now();
  }

  public Duration timeLeft(LeaseRecord lease) {
    return leases.left(lease, world.now());
  }

  /** Fails the commands sent in the last view. They may or may not have been applied. */
  private void interrupt() {
    current = false;
    sending = false;
    leases.restart();
    while (!sent.isEmpty()) {
      sent.pollFirstEntry().getValue().fail(StoreError.UNAVAILABLE);
    }
    if (!machine.mayLead(state)) {
      failBefore(world.now());
    }
  }

  private void failBefore(Duration time) {
    while (!sent.isEmpty() && sent.firstEntry().getValue().since().compareTo(time) <= 0) {
      sent.pollFirstEntry().getValue().fail(StoreError.UNAVAILABLE);
    }
    while (!unsent.isEmpty() && unsent.getFirst().since().compareTo(time) <= 0) {
      next().fail(StoreError.UNAVAILABLE);
    }
  }

  private Waiting next() {
    unsentBytes -= unsent.getFirst().command().getSerializedSize();
    return unsent.removeFirst();
  }

  private void flush() {
    if (state.isServing() && !sending && !unsent.isEmpty()) {
      ImmutableList.Builder<StoreCommand> batch = ImmutableList.builder();
      long rest = Math.max(0, unsentBytes - MAX_BATCH_BYTES);
      while (unsentBytes > rest) {
        Waiting request = next();
        sent.put(request.command().getNumber(), request);
        batch.add(request.command());
      }
      sending = true;
      step(new StoreEvent.Requested(batch.build()));
    }
  }

  private void step(StoreEvent event) {
    Step<ReplicaState, StoreEffect> step = machine.step(state, event);
    state = step.state();
    for (StoreEffect effect : step.effects()) {
      switch (effect) {
        case StoreEffect.Multicast(ReplicaMessage message) -> world.multicast(message);
        case StoreEffect.Save save -> world.save(save);
        case StoreEffect.Commit commit -> commit(commit);
      }
    }
  }

  private void commit(StoreEffect.Commit commit) {
    boolean changed = commit.store().revision() != committed.revision();
    committed = commit.store();
    current = true;
    sending &= commit.results().isEmpty();
    commit
        .results()
        .forEach((number, applied) -> {
          Waiting request = sent.remove(number);
          if (request != null) {
            applied
                .error()
                .ifPresentOrElse(request::fail, () -> request.result().complete(applied));
          }
        });
    if (changed) {
      notifyObservers();
    }
  }

  private void notifyObservers() {
    List.copyOf(observers).forEach(Runnable::run);
  }
}
