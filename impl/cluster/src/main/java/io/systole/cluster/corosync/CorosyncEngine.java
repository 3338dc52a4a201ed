package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.cluster.SendLimiter;
import io.systole.cluster.ring.QuorumState;
import io.systole.cluster.ring.RingGroupEvent.QuorumHeard;
import io.systole.cluster.ring.RingId;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.posix.NativeLibrary;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A process's connection to Corosync.
 *
 * <p>One platform thread, the loop, sends and receives the messages of all groups, and calls the
 * listeners. A listener must return quickly, and may call this engine. Each group is a separate
 * process group in Corosync, and {@code io.systole.cluster.ring} computes its views. When Corosync
 * ends or restarts, this process is out of all groups, and the caller has to open a new engine.
 */
public final class CorosyncEngine implements ClusterEngine {

  private static final Logger LOG = Logger.getLogger(CorosyncEngine.class.getName());

  /**
   * The loop thread's stack size. {@code cpg_dispatch} alone takes 1.03 MB, and a stack overflow
   * ends the process silently.
   */
  private static final long STACK_BYTES = 8L << 20;

  /** How long to wait for Corosync, which may start at the same time as this process. */
  private static final Duration APPEARANCE = Duration.ofSeconds(30);

  private static final Duration RETRY = Duration.ofMillis(50);
  private static final Duration END_OF_THREAD = Duration.ofSeconds(5);

  /** The pause before the next attempt when Corosync was too busy to accept a message. */
  private static final Duration BUSY = Duration.ofMillis(1);

  private final NodeName self;
  private final ImmutableSet<String> shared;
  private final Duration patience;
  private final ConcurrentSkipListMap<String, JoinedGroup> owners = new ConcurrentSkipListMap<>();
  private final ConcurrentLinkedQueue<Runnable> letters = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private final SendLimiter room = new SendLimiter();
  private final Thread loop;

  /** Only the loop thread uses the fields {@code own} and {@code memberships}. */
  private final Deque<Runnable> own = new ArrayDeque<>();

  private final TreeMap<String, JoinedGroup> memberships = new TreeMap<>();
  private @Nullable Connection connection;
  private volatile Optional<QuorumHeard> quorum = Optional.empty();
  private volatile @Nullable FileDescriptorPoller poll;
  private volatile boolean running = true;

  /** The resources that all groups share. Each group also has its own connection to Corosync. */
  private record Connection(CorosyncQuorumConnection quorum, CorosyncNodeNames nodes, int node) {}

  private CorosyncEngine(NodeName self, ImmutableSet<String> shared, Duration patience) {
    this.self = self;
    this.shared = shared;
    this.patience = patience;
    this.loop =
        Thread.ofPlatform()
            .daemon()
            .name("corosync")
            .stackSize(STACK_BYTES)
            .unstarted(this::runAndClose);
  }

  /**
   * Connects to this node's Corosync, and waits for it if it does not run yet.
   *
   * @param self the node's name, which must equal its name in Corosync
   * @param shared the groups that several processes of a node may be in
   * @throws EngineException if Corosync is not installed, does not start in time, or refuses
   */
  public static CorosyncEngine open(NodeName self, ImmutableSet<String> shared)
      throws EngineException {
    CorosyncEngine engine = new CorosyncEngine(self, shared, APPEARANCE);
    engine.loop.start();
    await(engine.opened, "Corosync on node " + self);
    try {
      ConsensusTimeoutSetter.restoreAbandoned();
    } catch (CorosyncException | IOException e) {
      LOG.log(Level.WARNING, "cannot check Corosync''s consensus time: {0}", e.getMessage());
    }
    return engine;
  }

  /** Preloads the classes and libraries that a connection needs, as far as they are installed. */
  public static void load() {
    load(CorosyncEngine::poll);
    load(CorosyncGroupConnection::load);
    load(CorosyncQuorumConnection::load);
    load(CorosyncNodeNames::read);
    for (Class<?> host :
        ImmutableList.of(
            CorosyncEngine.class,
            JoinedGroup.class,
            CorosyncGroupConnection.class,
            CorosyncQuorumConnection.class,
            NativeCallback.class,
            SendLimiter.class)) {
      var _ = host.getNestMembers();
    }
  }

  private static void poll() throws CorosyncException {
    try (FileDescriptorPoller poll = new FileDescriptorPoller()) {
      boolean[] _ = poll.await(new int[0], 0);
    }
  }

  /** A call into Corosync's libraries that only serves to load classes. Failures are ignored. */
  @FunctionalInterface
  private interface Part {
    void use() throws CorosyncException;
  }

  private static void load(Part part) {
    try {
      part.use();
    } catch (CorosyncException e) {
      LOG.log(Level.FINE, "Corosync does not run, which does not matter here", e);
    } catch (LinkageError | NativeLibrary.MissingLibraryException e) {
      LOG.log(Level.FINE, "Corosync is not installed, which does not matter here", e);
    }
  }

  public boolean isRunning() {
    return running;
  }

  @Override
  public NodeName self() {
    return self;
  }

  @Override
  public Group join(String group, EngineListener listener) throws EngineException {
    JoinedGroup joining = new JoinedGroup(this, group, listener);
    if (!running) {
      throw new EngineException(
          "the connection of node " + self + " to Corosync has ended; open a new one");
    }
    if (owners.putIfAbsent(group, joining) != null) {
      throw new EngineException(
          "a process of node " + self + " is in group " + group + " already; close that first");
    }
    post(() -> memberships.put(group, joining));
    if (!running) {
      joining.end("the connection to Corosync has ended");
    }
    if (!isLoop()) {
      try {
        await(joining.joined(), "group " + group);
      } catch (EngineException e) {
        joining.close();
        throw e;
      }
    }
    return joining;
  }

  @Override
  public void expel(View view, ImmutableSortedSet<NodeName> lost) throws EngineException {
    try {
      ForcedRingFormation.run(
          Sets.difference(view.nodes(), ImmutableSet.of(self)),
          lost,
          () -> quorum.filter(last -> last.ring().has(view.id())).isPresent());
    } catch (CorosyncException e) {
      throw new EngineException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void setPatient(boolean patient) throws EngineException {
    try {
      ConsensusTimeoutSetter.set(patient);
    } catch (CorosyncException e) {
      throw new EngineException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void close() {
    running = false;
    owners.values().forEach(JoinedGroup::mute);
    room.open();
    wakeUp();
    if (!isLoop()) {
      Uninterruptibles.joinUninterruptibly(loop, END_OF_THREAD);
    }
  }

  void send(JoinedGroup membership, Element message) {
    if (isLoop()) {
      room.enterAtOnce();
    } else {
      room.enter();
    }
    post(() -> {
      room.left();
      membership.send(message);
    });
  }

  void leave(JoinedGroup membership) {
    if (owners.remove(membership.group(), membership)) {
      post(() -> {
        memberships.remove(membership.group(), membership);
        membership.leave();
      });
    }
  }

  boolean isShared(String group) {
    return shared.contains(group);
  }

  Duration patience() {
    return patience;
  }

  Optional<QuorumHeard> quorum() {
    return quorum;
  }

  CorosyncNodeNames nodes() {
    return connection().nodes();
  }

  int node() {
    return connection().node();
  }

  int pid() {
    return (int) ProcessHandle.current().pid();
  }

  private static void await(CompletableFuture<Void> done, String what) throws EngineException {
    try {
      Uninterruptibles.getUninterruptibly(done);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new EngineException(what + ": " + cause.getMessage(), cause);
    }
  }

  private Connection connection() {
    Connection here = connection;
    if (here == null) {
      throw new IllegalStateException("not connected");
    }
    return here;
  }

  private boolean isLoop() {
    return Thread.currentThread().equals(loop);
  }

  private void post(Runnable letter) {
    if (isLoop()) {
      own.add(letter);
    } else {
      letters.add(letter);
      wakeUp();
    }
  }

  private void wakeUp() {
    FileDescriptorPoller here = poll;
    if (here != null) {
      here.wakeUp();
    }
  }

  private void runAndClose() {
    String reason = "the connection to Corosync was closed";
    try {
      run();
    } catch (CorosyncException e) {
      reason = String.valueOf(e.getMessage());
    } catch (RuntimeException | LinkageError e) {
      reason = NativeLibrary.missing(e).orElseGet(() -> failed(e));
    } finally {
      end(reason);
    }
  }

  private String failed(Throwable cause) {
    LOG.log(Level.SEVERE, "the engine of node " + self + " stops", cause);
    return "the engine failed: " + cause;
  }

  private void end(String reason) {
    running = false;
    room.open();
    opened.completeExceptionally(new EngineException(reason));
    for (JoinedGroup membership : ImmutableList.copyOf(memberships.values())) {
      membership.leave();
    }
    for (JoinedGroup membership : ImmutableList.copyOf(owners.values())) {
      owners.remove(membership.group(), membership);
      membership.end(reason);
    }
    if (connection != null) {
      connection.quorum().close();
    }
    if (poll != null) {
      poll.close();
    }
  }

  private void run() throws CorosyncException {
    FileDescriptorPoller waiting = new FileDescriptorPoller();
    poll = waiting;
    connection = connect(waiting);
    opened.complete(null);
    while (running) {
      runLetters();
      passTime();
      int held = 0;
      for (JoinedGroup membership : memberships.values()) {
        membership.flush();
        held += membership.held();
      }
      room.hold(held);
      if (own.isEmpty() && letters.isEmpty()) {
        await(waiting);
      }
    }
  }

  private Connection connect(FileDescriptorPoller waiting) throws CorosyncException {
    long end = System.nanoTime() + patience.toNanos();
    while (true) {
      try {
        Connection made = tryToConnect();
        NodeName name = made.nodes().name(made.node());
        if (!name.equals(self)) {
          made.quorum().close();
          throw new CorosyncException(
              "corosync.conf calls this node '"
                  + name
                  + "', but Systole's configuration '"
                  + self
                  + "'; make them one");
        }
        return made;
      } catch (CorosyncException e) {
        boolean mayPass = e.isAbsence() || e.mayPass();
        if (!running || !mayPass || System.nanoTime() - end > 0) {
          throw e;
        }
        // Retry after a pause, because no event reports that Corosync has started.
        boolean[] _ = waiting.await(new int[0], (int) RETRY.toMillis());
      }
    }
  }

  private static Connection tryToConnect() throws CorosyncException {
    CorosyncNodeNames nodes = CorosyncNodeNames.read();
    CorosyncQuorumConnection quorum = CorosyncQuorumConnection.open();
    try {
      return new Connection(quorum, nodes, quorum.localNode());
    } catch (CorosyncException e) {
      quorum.close();
      throw e;
    }
  }

  private void runLetters() {
    // Run only the tasks queued so far, so that new ones cannot delay Corosync's events.
    for (int i = letters.size(); i > 0; i--) {
      Runnable letter = letters.poll();
      if (letter != null) {
        letter.run();
      }
    }
    for (Runnable letter = own.poll(); letter != null; letter = own.poll()) {
      letter.run();
    }
  }

  private void passTime() throws CorosyncException {
    long now = System.nanoTime();
    for (JoinedGroup membership : ImmutableList.copyOf(memberships.values())) {
      Optional<Long> wakeAt = membership.wakeAt();
      if (wakeAt.isPresent() && wakeAt.get() - now <= 0) {
        membership.timePassed(now);
      }
    }
  }

  private void await(FileDescriptorPoller waiting) throws CorosyncException {
    // A group that is not connected yet has the descriptor -1, which the poll ignores.
    ImmutableList<JoinedGroup> all = ImmutableList.copyOf(memberships.values());
    int[] fds = new int[all.size() + 1];
    fds[0] = connection().quorum().fd();
    for (int i = 0; i < all.size(); i++) {
      fds[i + 1] = all.get(i).fd();
    }
    boolean[] ready = waiting.await(fds, millisToWait());
    if (ready[0]) {
      dispatchQuorum();
    }
    for (int i = 0; i < all.size(); i++) {
      if (ready[i + 1]) {
        all.get(i).dispatch();
      }
    }
  }

  private int millisToWait() {
    long now = System.nanoTime();
    long least = Long.MAX_VALUE;
    for (JoinedGroup membership : memberships.values()) {
      if (membership.isHeldUp()) {
        least = Math.min(least, BUSY.toNanos());
      }
      Optional<Long> wakeAt = membership.wakeAt();
      if (wakeAt.isPresent()) {
        least = Math.min(least, wakeAt.get() - now);
      }
    }
    return least == Long.MAX_VALUE
        ? -1
        : (int) Duration.ofNanos(Math.max(0, least)).plusNanos(999_999).toMillis();
  }

  private void dispatchQuorum() throws CorosyncException {
    for (CorosyncQuorumConnection.News news : connection().quorum().dispatch()) {
      // A ring's id includes the name of the node that formed the ring. That name may not be known
      // yet, because Corosync can report the quorum before the ring.
      nodes().arrived(ImmutableList.of(news.creator()));
      QuorumHeard heard =
          new QuorumHeard(
              new RingId(news.sequence(), nodes().name(news.creator())),
              new QuorumState(news.quorate(), connection().quorum().votesNeeded()));
      quorum = Optional.of(heard);
      for (JoinedGroup membership : memberships.values()) {
        membership.heard(heard);
      }
    }
  }
}
