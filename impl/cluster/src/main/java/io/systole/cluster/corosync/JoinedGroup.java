package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.cluster.MessageCompression;
import io.systole.cluster.ring.MemberProcess;
import io.systole.cluster.ring.MessageFrames;
import io.systole.cluster.ring.Ring;
import io.systole.cluster.ring.RingGroup;
import io.systole.cluster.ring.RingGroupEffect;
import io.systole.cluster.ring.RingGroupEvent;
import io.systole.cluster.ring.RingGroupInvariants;
import io.systole.cluster.ring.RingGroupState;
import io.systole.cluster.ring.RingGroupState.Standing.Asking;
import io.systole.cluster.ring.RingId;
import io.systole.cluster.ring.RingMessageCodec;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A process's membership of a Corosync group. Any thread may call the methods of {@link
 * ClusterEngine.Group}. The rest belongs to the engine's loop thread.
 */
final class JoinedGroup implements ClusterEngine.Group {

  private static final Logger LOG = Logger.getLogger(JoinedGroup.class.getName());

  /** How long a join waits for this node's previous process to leave the group. */
  private static final Duration PREDECESSOR = Duration.ofSeconds(5);

  private static final Duration RETRY = Duration.ofMillis(20);
  private static final Duration ANSWER_OVERDUE = Duration.ofSeconds(1);

  private final CorosyncEngine engine;
  private final String group;
  private final EngineListener listener;
  private final CompletableFuture<Void> joined = new CompletableFuture<>();
  private final TreeMap<MemberProcess, MessageFrames> frames = new TreeMap<>();
  private final Deque<byte[]> outbox = new ArrayDeque<>();
  private final long begun = System.nanoTime();
  private @Nullable CorosyncGroupConnection cpg;
  private boolean asked;
  private @Nullable MachineRunner<RingGroupState, RingGroupEvent, RingGroupEffect> runner;
  private boolean inside;

  private long wakeAt = begun;
  private volatile boolean open = true;

  JoinedGroup(CorosyncEngine engine, String group, EngineListener listener) {
    this.engine = engine;
    this.group = group;
    this.listener = listener;
  }

  String group() {
    return group;
  }

  CompletableFuture<Void> joined() {
    return joined;
  }

  @Override
  public void multicast(Element message) {
    if (open) {
      engine.send(this, message);
    }
  }

  @Override
  public void close() {
    mute();
    engine.leave(this);
  }

  /** Stops all further calls to the listener. */
  void mute() {
    open = false;
  }

  int fd() {
    return cpg == null ? -1 : cpg.fd();
  }

  /** The number of messages and frames (parts of messages) that wait to be sent to the group. */
  int held() {
    return outbox.size() + (runner == null ? 0 : runner.state().waiting().size());
  }

  /** Whether frames are queued that Corosync has not accepted yet. */
  boolean isHeldUp() {
    return !outbox.isEmpty();
  }

  /** The {@link System#nanoTime} at which the loop must call {@link #timePassed}, if any. */
  Optional<Long> wakeAt() {
    boolean waits = !inside || isAsking();
    return waits ? Optional.of(wakeAt) : Optional.empty();
  }

  void timePassed(long now) throws CorosyncException {
    if (!inside) {
      wakeAt = now + RETRY.toNanos();
      enter(now);
    } else if (isAsking()) {
      wakeAt = now + ANSWER_OVERDUE.toNanos();
      step(new RingGroupEvent.AnswerOverdue(drawBase()));
    }
  }

  void send(Element message) {
    if (open) {
      step(new RingGroupEvent.SendRequested(message));
    }
  }

  void heard(RingGroupEvent.QuorumHeard quorum) {
    step(quorum);
  }

  private boolean isAsking() {
    return runner != null && runner.state().standing() instanceof Asking;
  }

  void dispatch() throws CorosyncException {
    CorosyncGroupConnection here = cpg;
    if (here == null) {
      return;
    }
    for (CorosyncGroupConnection.News news : here.dispatch()) {
      if (here.equals(cpg)) {
        take(news);
      }
    }
  }

  void flush() throws CorosyncException {
    CorosyncGroupConnection here = cpg;
    while (here != null && !outbox.isEmpty() && here.multicast(outbox.getFirst())) {
      outbox.removeFirst();
    }
  }

  void end(String reason) {
    joined.completeExceptionally(new EngineException(reason));
    if (open) {
      open = false;
      listener.disconnected(reason);
    }
  }

  void leave() {
    outbox.clear();
    disconnect();
  }

  private void disconnect() {
    CorosyncGroupConnection here = cpg;
    cpg = null;
    asked = false;
    inside = false;
    runner = null;
    if (here != null) {
      here.close();
    }
  }

  /** Connects and asks to join the group. After a transient failure, the next call retries. */
  private void enter(long now) throws CorosyncException {
    try {
      if (cpg == null) {
        cpg = CorosyncGroupConnection.open("systole-" + group);
        begin();
      }
      if (!asked) {
        cpg.join();
        asked = true;
      }
    } catch (CorosyncException e) {
      if (!e.mayPass() || now - begun > engine.patience().toNanos()) {
        throw e;
      }
    }
  }

  private void take(CorosyncGroupConnection.News news) throws CorosyncException {
    switch (news) {
      case CorosyncGroupConnection.News.Members members -> take(members);
      case CorosyncGroupConnection.News.Ring(
              int creator,
              long sequence,
              ImmutableList<Integer> nodes) -> {
        ImmutableSortedSet<NodeName> names = engine.nodes().ringChanged(nodes);
        step(
            new RingGroupEvent.RingChanged(
                new Ring(new RingId(sequence, engine.nodes().name(creator)), names)));
      }
      case CorosyncGroupConnection.News.Message(int node, int pid, byte[] frame) ->
          take(new MemberProcess(engine.nodes().name(node), pid), frame);
    }
  }

  private void take(CorosyncGroupConnection.News.Members news) throws CorosyncException {
    // Corosync reports a new node's processes before the new ring, so look up the node's name here.
    engine
        .nodes()
        .arrived(news.joined().stream().map(CorosyncGroupConnection.Address::node).toList());
    if (!inside && !isIn(news)) {
      return;
    }
    inside = true;
    ImmutableSortedSet.Builder<MemberProcess> members = ImmutableSortedSet.naturalOrder();
    for (CorosyncGroupConnection.Address member : news.members()) {
      members.add(process(member));
    }
    ImmutableSortedSet.Builder<NodeName> down = ImmutableSortedSet.naturalOrder();
    boolean turning = false;
    for (CorosyncGroupConnection.Address left : news.left()) {
      frames.remove(process(left));
      turning |= left.cameOrWentWithItsNode();
      if (left.reason() == CorosyncGroupConnection.Address.NODE_DOWN) {
        down.add(process(left).node());
      }
    }
    for (CorosyncGroupConnection.Address came : news.joined()) {
      turning |= came.cameOrWentWithItsNode();
    }
    step(new RingGroupEvent.MembersChanged(members.build(), down.build(), turning));
  }

  /**
   * Whether this process has joined the group. Most groups allow only one process per node. If
   * another process of this node is still in such a group, this method disconnects.
   */
  private boolean isIn(CorosyncGroupConnection.News.Members news) {
    Optional<CorosyncGroupConnection.Address> self =
        news.members().stream()
            .filter(address -> address.node() == engine.node() && address.pid() == engine.pid())
            .findFirst();
    if (self.isEmpty()) {
      return false;
    }
    if (!engine.isShared(group)
        && news.members().stream()
            .anyMatch(other -> other.node() == engine.node() && !other.sameProcess(self.get()))) {
      disconnect();
      if (System.nanoTime() - begun > PREDECESSOR.toNanos()) {
        engine.leave(this);
        end(
            "another process of node "
                + engine.self()
                + " is in group "
                + group
                + "; stop that one first");
      }
      return false;
    }
    wakeAt = System.nanoTime() + ANSWER_OVERDUE.toNanos();
    joined.complete(null);
    return true;
  }

  /** Creates the {@code RingGroup} machine before the join, since a ring can be reported early. */
  private void begin() {
    MemberProcess self = new MemberProcess(engine.self(), Integer.toUnsignedLong(engine.pid()));
    runner =
        new MachineRunner<>(
            "ring-" + group,
            engine.self(),
            engine.pid(),
            new RingGroup(),
            RingGroupState.initial(self, drawBase(), System.nanoTime()),
            RingGroupInvariants.ALL,
            Trace.NONE);
    engine.quorum().ifPresent(this::heard);
  }

  private static long drawBase() {
    return ThreadLocalRandom.current().nextLong(RingGroupState.BASES);
  }

  private MemberProcess process(CorosyncGroupConnection.Address address) throws CorosyncException {
    return new MemberProcess(
        engine.nodes().name(address.node()), Integer.toUnsignedLong(address.pid()));
  }

  private void take(MemberProcess sender, byte[] frame) {
    if (!inside) {
      return;
    }
    try {
      Optional<byte[]> message =
          frames
              .computeIfAbsent(sender, _ -> new MessageFrames(XmlLimits.MESSAGE.maxBytes()))
              .add(frame);
      if (message.isPresent()) {
        byte[] word = MessageCompression.unpack(message.get(), XmlLimits.MESSAGE.maxBytes());
        step(new RingGroupEvent.Received(sender, RingMessageCodec.decode(word)));
      }
    } catch (IOException
        | MessageFrames.MalformedException
        | RingMessageCodec.MalformedException e) {
      // An unreadable message is normal if this process joined too late for its first frames.
      LOG.log(
          Level.FINE,
          e,
          () -> "process " + sender + " sent what can't be read to the group " + group);
    }
  }

  private void step(RingGroupEvent event) {
    if (runner == null) {
      return;
    }
    for (RingGroupEffect effect :
        runner.step(event, new StepCause.Local("corosync")).step().effects()) {
      switch (effect) {
        case RingGroupEffect.Multicast(var word) -> send(RingMessageCodec.encode(word));
        case RingGroupEffect.TellView(var view) -> notifyListener(l -> l.viewChanged(view));
        case RingGroupEffect.Deliver(var sender, var payload) ->
            notifyListener(l -> l.delivered(sender, payload));
        case RingGroupEffect.TellDisconnected(var reason) -> {
          engine.leave(this);
          end(reason);
        }
      }
    }
  }

  private void send(byte[] message) {
    if (message.length > XmlLimits.MESSAGE.maxBytes()) {
      // The message can't be sent. End the membership, so that the sender notices.
      engine.leave(this);
      end(
          "a message of "
              + message.length
              + " bytes is larger than "
              + XmlLimits.MESSAGE.maxBytes()
              + ", the most that nodes accept from each other");
    } else {
      outbox.addAll(MessageFrames.cut(MessageCompression.pack(message)));
    }
  }

  private void notifyListener(Consumer<EngineListener> news) {
    if (open) {
      news.accept(listener);
    }
  }
}
