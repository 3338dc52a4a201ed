package io.systole.coordination;

import com.google.common.collect.Maps;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.ReportedLogPositions;
import io.systole.coordination.wire.ReplicaWire.Heartbeat;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * Tracks by heartbeats which replicas work, and chooses the members of store rounds. The ready
 * replica with the lowest name starts a round. A wrong choice costs time, but never safety.
 */
final class PeerTracker {
  /** A replica that is silent for this time is left out of store rounds. */
  static final Duration SILENCE = Duration.ofSeconds(2);

  private static final Comparator<Round> ORDER =
      Comparator.comparingLong(Round::getNumber).thenComparingLong(Round::getMark);

  private final NodeName self;
  private final Map<NodeName, Peer> peers = new TreeMap<>();
  private String view = "";
  private Round latest = Round.getDefaultInstance();

  /** Another member of the engine's view. */
  static final class Peer {
    private Duration seen;
    private Heartbeat beat = Heartbeat.getDefaultInstance();
    private long sent;
    private long received;

    Peer(Duration joined) {
      seen = joined;
    }

    Heartbeat beat() {
      return beat;
    }

    boolean isSilent(Duration now) {
      return now.minus(seen).compareTo(SILENCE) >= 0;
    }
  }

  PeerTracker(NodeName self) {
    this.self = self;
  }

  void clear() {
    peers.clear();
    view = "";
    latest = Round.getDefaultInstance();
  }

  void viewChanged(View next, Duration now) {
    view = next.id().toString();
    peers.keySet().retainAll(next.members());
    for (NodeName node : next.members()) {
      if (!node.equals(self)) {
        peers.putIfAbsent(node, new Peer(now));
      }
    }
  }

  /** Restarts the peers' silence timers after a pause of this process. */
  void resumed(Duration now) {
    for (Peer peer : peers.values()) {
      peer.seen = now;
      peer.beat = peer.beat.toBuilder().clearView().build();
    }
  }

  Map<NodeName, Peer> peers() {
    return Collections.unmodifiableMap(peers);
  }

  String view() {
    return view;
  }

  /** The latest store round that this replica knows of. It may belong to an earlier view. */
  Round latest() {
    return latest;
  }

  /** Records a store round, and returns whether it is later than all known ones. */
  boolean learn(Round round) {
    boolean later = ORDER.compare(round, latest) > 0;
    if (later) {
      latest = round;
    }
    return later;
  }

  long nextSequence(NodeName to) {
    Peer peer = peers.get(to);
    return peer == null ? 0 : ++peer.sent;
  }

  /** Records a message. Returns false if the sender's sequence numbers have a gap. */
  boolean received(NodeName sender, ReplicaMessage message, Duration now) {
    Peer peer = Objects.requireNonNull(peers.get(sender));
    boolean follows = message.getSequence() == peer.received + 1;
    peer.received = message.getSequence();
    peer.seen = now;
    if (message.hasHeartbeat()) {
      peer.beat = message.getHeartbeat();
    }
    return follows;
  }

  boolean hasGreeted(NodeName node) {
    Peer peer = peers.get(node);
    return peer != null && peer.beat.getView().equals(view);
  }

  Map<NodeName, Heartbeat> answering(Duration now) {
    Map<NodeName, Heartbeat> beats = new TreeMap<>();
    peers.forEach((node, peer) -> {
      if (hasGreeted(node) && !peer.isSilent(now)) {
        beats.put(node, peer.beat);
      }
    });
    return beats;
  }

  /** The peers that have sent no heartbeat in this view yet, and have not timed out. */
  Set<NodeName> awaited(Duration now) {
    return Maps.filterEntries(
            peers, peer -> !hasGreeted(peer.getKey()) && !peer.getValue().isSilent(now))
        .keySet();
  }

  Optional<NodeName> ahead(Position own, Duration now) {
    return Optional.of(hellos(answering(now)))
        .filter(all -> !all.byNode().isEmpty() && LogPositionComparison.isNewer(all.newest(), own))
        .map(ReportedLogPositions::source);
  }

  /**
   * The replicas that are ready for the next store round. A replica outside the latest round must
   * first show in its heartbeat that it knows of that round.
   */
  Map<NodeName, Heartbeat> ready(Heartbeat own, Duration now) {
    Map<NodeName, Heartbeat> beats = answering(now);
    beats.put(self, own);
    beats
        .entrySet()
        .removeIf(one ->
            !one.getValue().getReady()
                || !(isInLatest(one.getKey()) || knowsLatest(one.getValue())));
    return beats;
  }

  /** Whether the latest store round can go on: the same replicas are ready, and all still work. */
  boolean isSettled(Map<NodeName, Heartbeat> ready) {
    return latest.getView().equals(view)
        && latest.getMembersCount() == ready.size()
        && ready.keySet().stream().allMatch(this::isInLatest)
        && ready.values().stream().allMatch(beat -> beat.getWorking() || !knowsLatest(beat));
  }

  boolean isInLatest(NodeName node) {
    return latest.getMembersList().contains(node.value());
  }

  Round next(Set<NodeName> members, long mark) {
    return Round.newBuilder()
        .setView(view)
        .setNumber(latest.getNumber() + 1)
        .setMark(mark)
        .addAllMembers(LogPositionComparison.names(members))
        .build();
  }

  static ReportedLogPositions hellos(Map<NodeName, Heartbeat> beats) {
    return new ReportedLogPositions(
        TreePMap.from(Maps.transformValues(beats, Heartbeat::getHello)));
  }

  boolean knowsLatest(Heartbeat beat) {
    return ORDER.compare(beat.getHello().getRound(), latest) == 0;
  }
}
