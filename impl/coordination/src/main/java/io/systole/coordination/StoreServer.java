package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.LogEntry;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The shell of a replica, in production and in simulation. Only one thread may use it. */
public final class StoreServer {
  public static final Duration TICK = Duration.ofMillis(200);

  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final int MAX_EXPIRIES_PER_ENTRY = 4096;

  private final StoreReplica machine;
  private final World world;
  private final Replication replication;
  private final StoreRecovery eras;
  private final LeaseClock leases = new LeaseClock();
  private final WriteQueue writes = new WriteQueue();
  private final ReadQueue reads = new ReadQueue();
  private final Map<NodeName, Duration> joinedAt = new HashMap<>();
  private final Set<Runnable> observers = new LinkedHashSet<>();

  /** Commits are queued until the machine's step ends, since their callbacks reenter the server. */
  private final Deque<StoreEffect.Commit> commits = new ArrayDeque<>();

  private Store committed = Store.EMPTY;
  private long committedIndex;
  private long expiringIndex;
  private Optional<String> outBecause = Optional.empty();

  /** Whether this replica has seen a commit in the store's current term. */
  private boolean current;

  private boolean hasServed;
  private boolean replaced;
  private boolean settling;

  /** Whether requests fail at once, because the store is not expected to serve soon. */
  private boolean hopeless = true;

  /** The clock, network and disk of the server. No method blocks or calls the server. */
  public interface World {
    Duration now();

    long epochMillis();

    long draw();

    /** Sends to a replica. A lost or reordered message is safe, but costs a new store round. */
    void send(NodeName to, ReplicaMessage message);

    /** Writes records in call order. One call of {@link #saved} may confirm several of them. */
    void save(StoreEffect.Save save);

    /** Backs up a store that is about to be replaced. Later journal writes wait for the backup. */
    void setAside(Store store);

    /** Sentences about faults of the disk or the network that do not stop the store. */
    ImmutableList<String> warnings();
  }

  public StoreServer(StoreReplica machine, Listing listing, World world) {
    this.machine = machine;
    this.world = world;
    this.replication = new Replication(machine, listing, world, new Progress());
    this.eras = new StoreRecovery(replication, world);
  }

  /** Resets the server as if its process had just started. Call it before joining the peers. */
  public void reset(StoreCopy copy) {
    outBecause = Optional.empty();
    forget(copy);
  }

  /** This replica has left its peers. {@code reason} explains why, in the status message. */
  public void left(String reason) {
    outBecause = Optional.of("This replica has left the store: " + reason + ".");
    forget(state().copy());
  }

  public void viewChanged(View view) {
    if (state().view().isEmpty()) {
      writes.numberFrom(world.draw());
    }
    Set<NodeName> before = state().view().map(View::members).orElse(ImmutableSortedSet.of());
    Sets.difference(view.members(), before).forEach(node -> joinedAt.put(node, world.now()));
    replication.viewChanged(view);
    judge();
  }

  /** The list of nodes in the engine's configuration has changed. */
  public void listed(Listing listing) {
    replication.step(new StoreEvent.NodesListed(listing));
    tick();
  }

  public void delivered(NodeName sender, ReplicaMessage message) {
    replication.delivered(sender, message);
    if (message.hasHeartbeat() && !current) {
      judge();
    } else {
      settle();
    }
  }

  /** Reports that the record of {@code save}, and all earlier records, are on the disk. */
  public void saved(StoreEffect.Save save) {
    replication.saved(save);
    settle();
  }

  /**
   * Reports a successful fencing of {@code node}. The report is ignored if the node's replica has
   * rejoined the view since the fencing began.
   *
   * @param age an upper bound for the time since the fencing began
   */
  public void fenced(NodeName node, Duration age) {
    // Ignore the fencing if the node has joined since the fencing began. If this process has never
    // seen that voter, the voter last joined before this process did. So use this process's join
    // time.
    boolean voter = state().copy().position().getVotersList().contains(node.value());
    Duration joined = joinedAt.get(voter && !joinedAt.containsKey(node) ? self() : node);
    if (joined != null
        && joined.plus(age).compareTo(world.now()) < 0
        && !node.equals(machine.self())) {
      leases.fenced(node, state().copy().store());
      replication.step(new StoreEvent.PeerFenced(node));
      tick();
    }
  }

  /**
   * Executes a command. The future completes on the server's thread, or fails with a {@link
   * StoreException}. A read-only transaction is not written to the log. Nor is a lease renewal,
   * unless it moves the lease to another node.
   */
  public CompletableFuture<StoreCommandResult> submit(StoreCommand.Builder command) {
    if (command.hasTxn() && onlyReads(command.getTxn())) {
      return read(false).thenCompose(read -> evaluate(read.store(), command.build()));
    }
    if (command.hasRenew() && staysOnItsNode(committed, command)) {
      return probe(OptionalLong.of(command.getRenew()))
          .thenCompose(read ->
              staysOnItsNode(read.store(), command)
                  ? CompletableFuture.completedFuture(read)
                  : write(command));
    }
    return write(command);
  }

  /**
   * Reads the store. By default, the result includes all writes acknowledged before this call.
   *
   * @param stale true to accept this node's copy, which may lack the latest writes
   */
  public CompletableFuture<StoreCommandResult> read(boolean stale) {
    return stale && current && !hopeless
        ? CompletableFuture.completedFuture(StoreCommandResult.to(committed))
        : probe(OptionalLong.empty());
  }

  /**
   * Returns this node's copy of the store, even while the store does not serve. Before this process
   * sees its first commit, the copy comes from the journal and may have unacknowledged writes.
   */
  public CompletableFuture<StoreCommandResult> readOwnCopy() {
    StoreCopy copy = state().copy();
    return hasServed || copy.position().getTerm() > 0
        ? CompletableFuture.completedFuture(
            StoreCommandResult.to(hasServed ? committed : copy.store()))
        : read(true);
  }

  public void tick() {
    replication.tick();
    judge();
    failBefore(world.now().minus(PATIENCE));
    if (current) {
      // Reads wait for other replicas to report their last log index. One of those replicas may be
      // sick, so repeat the open query. A repeated query goes to all replicas.
      reads.underWay().ifPresent(probe -> replication.step(new StoreEvent.Probed(probe)));
      expireLeases();
      settle();
    }
    notifyObservers();
  }

  /** Runs {@code observer} at each new revision and tick. Returns a task that unsubscribes. */
  public Runnable observe(Runnable observer) {
    observers.add(observer);
    return () -> observers.remove(observer);
  }

  /** The newest committed store. It may be empty or old until a request has succeeded. */
  public Store committed() {
    return committed;
  }

  /** The store's condition as this replica sees it. The call is cheap enough for each tick. */
  public StoreHealth condition() {
    ReplicaHealthAssessment outlook = replication.outlook();
    Optional<StoreHealth.Waiting> waiting = waiting(outlook);
    return new StoreHealth(
        waiting,
        state().round().filter(_ -> waiting.isEmpty()).map(RoundProgress::leader),
        LogPositionComparison.nodes(state().copy().position().getVotersList()),
        state().copy().position().getFormerCount() > 0,
        outlook.replicas(),
        world.warnings());
  }

  public long term() {
    return state().copy().position().getTerm();
  }

  /** Whether the other replicas could keep serving if this one left. */
  public boolean isDispensable() {
    return replication.outlook().isDispensable();
  }

  /**
   * Gives the administrator's consent to go on with the newest reachable copy of the store.
   *
   * @return a future of the new revision, which completes once the store serves, or fails with a
   *     {@link ConsentException}
   */
  public CompletableFuture<Long> accept() {
    return beginEra(Optional.empty());
  }

  /**
   * Replaces the contents on all replicas, even while the store waits for consent.
   *
   * @param contents the store as it was saved; this method raises its revision
   * @return the new revision, once the store serves; or a {@link ConsentException}
   */
  public CompletableFuture<Long> restore(Store contents) {
    return beginEra(Optional.of(contents));
  }

  public ReplicaState state() {
    return replication.state();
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

  private void forget(StoreCopy copy) {
    commits.clear();
    replication.reset(copy);
    judge();
  }

  private CompletableFuture<Long> beginEra(Optional<Store> contents) {
    CompletableFuture<Long> revision = eras.begin(contents);
    judge();
    return revision;
  }

  private CompletableFuture<StoreCommandResult> write(StoreCommand.Builder command) {
    return enqueue(() -> writes.add(command.setOrigin(machine.self().value()), world.now()));
  }

  private CompletableFuture<StoreCommandResult> probe(OptionalLong lease) {
    return enqueue(() -> reads.add(lease, world.now()));
  }

  private CompletableFuture<StoreCommandResult> enqueue(
      Supplier<CompletableFuture<StoreCommandResult>> request) {
    if (hopeless) {
      return CompletableFuture.failedFuture(new StoreException(StoreError.UNAVAILABLE));
    }
    replication.noticePause();
    CompletableFuture<StoreCommandResult> result = request.get();
    settle();
    return result;
  }

  private static boolean onlyReads(TxnRequest txn) {
    return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
        .allMatch(
            op -> op.hasRequestRange() || (op.hasRequestTxn() && onlyReads(op.getRequestTxn())));
  }

  private static CompletableFuture<StoreCommandResult> evaluate(Store store, StoreCommand command) {
    StoreCommandResult applied =
        StoreCommandResult.of(store, command, LogEntry.getDefaultInstance());
    return applied.error().isPresent()
        ? CompletableFuture.failedFuture(new StoreException(applied.error().get()))
        : CompletableFuture.completedFuture(applied);
  }

  private static boolean staysOnItsNode(Store store, StoreCommand.Builder renewal) {
    return store
        .lease(renewal.getRenew(), renewal.getUser())
        .filter(lease -> lease.getNode().equals(renewal.getNode()))
        .isPresent();
  }

  /**
   * Ends the leases that have expired, or whose client's node was fenced. The leader appends each
   * expiry to the replicated log at once, so that a later renewal cannot revive the lease.
   */
  private void expireLeases() {
    boolean leading = state().round().orElseThrow().leader().equals(machine.self());
    if (expiringIndex > committedIndex) {
      return;
    }
    for (List<LeaseRecord> due :
        Lists.partition(leases.due(committed, world.now(), leading), MAX_EXPIRIES_PER_ENTRY)) {
      replication.step(
          new StoreEvent.Requested(
              due.stream()
                  .map(lease -> StoreCommand.newBuilder().setExpire(lease).build())
                  .collect(ImmutableList.toImmutableList())));
      expiringIndex = state().copy().position().getIndex();
    }
  }

  private Optional<StoreHealth.Waiting> waiting(ReplicaHealthAssessment outlook) {
    return outlook
        .reason()
        .map(reason ->
            new StoreHealth.Waiting(reason, outBecause.orElseGet(() -> outlook.text(reason))));
  }

  private void judge() {
    Optional<StoreHealth.Waiting> lasting =
        waiting(replication.outlook()).filter(StoreHealth.Waiting::isLasting);
    hopeless = lasting.isPresent();
    settle();
    eras.check(lasting);
    if (hopeless) {
      failBefore(world.now());
    }
  }

  private void failBefore(Duration time) {
    writes.failBefore(time);
    reads.failBefore(time);
  }

  /** Answers clients and passes queued requests to the replicas, until nothing is left to do. */
  private void settle() {
    if (settling) {
      return;
    }
    settling = true;
    try {
      do {
        if (replaced) {
          replaced = false;
          writes.failSent();
        }
        while (!commits.isEmpty()) {
          commit(commits.remove());
        }
        if (current) {
          reads.answer(committedIndex, committed);
        }
      } while (flush());
    } finally {
      settling = false;
    }
  }

  private boolean flush() {
    if (!current) {
      return false;
    }
    Optional<ImmutableList<StoreCommand>> batch = writes.nextBatch();
    batch.ifPresent(commands -> replication.step(new StoreEvent.Requested(commands)));
    Optional<Probe> probe = reads.nextProbe();
    probe.ifPresent(next -> {
      renew(next);
      replication.step(new StoreEvent.Probed(next));
    });
    return batch.isPresent() || probe.isPresent();
  }

  private void renew(Probe probe) {
    for (long id : probe.getLeasesList()) {
      // A failed renewal needs no reply here: the client will find the lease gone from the store.
      state().copy().store().lease(id, "").ifPresent(lease -> leases.renewed(lease, world.now()));
    }
  }

  private void commit(StoreEffect.Commit commit) {
    boolean changed = commit.store().revision() != committed.revision();
    boolean first = !current && state().round().filter(RoundProgress::isOpen).isPresent();
    committed = commit.store();
    committedIndex = commit.index();
    hasServed = true;
    if (first) {
      current = true;
      hopeless = false;
    }
    writes.answer(commit.results());
    if (first) {
      replication.endChange();
      writes.sendAgain();
      eras.served(committed);
    }
    if (changed) {
      notifyObservers();
    }
  }

  private void notifyObservers() {
    List.copyOf(observers).forEach(Runnable::run);
  }

  private final class Progress implements Replication.Listener {
    @Override
    public void roundEnded() {
      current = false;
      expiringIndex = 0;
      leases.restart();
      reads.askAgain();
    }

    @Override
    public void replaced() {
      replaced = true;
    }

    @Override
    public void committed(StoreEffect.Commit commit) {
      commits.add(commit);
    }

    @Override
    public void confirmed(StoreEffect.Confirm confirm) {
      reads.confirm(confirm);
    }

    @Override
    public void probed(Probe probe) {
      renew(probe);
    }
  }
}
