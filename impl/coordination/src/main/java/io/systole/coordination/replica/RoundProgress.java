package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.kernel.NodeName;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * One member's knowledge of a store round.
 *
 * @param quorum the replicas that must confirm a write or a read, once this member serves
 * @param hellos each member's log position when the round began
 * @param stored the last log index that each member has saved in this store term
 * @param uncommitted for each log entry that awaits a quorum, the effect that will commit it
 */
public record RoundProgress(
    Call call,
    Phase phase,
    Quorum quorum,
    ReportedLogPositions hellos,
    TreePSet<NodeName> promised,
    TreePMap<NodeName, Long> stored,
    TreePMap<Long, StoreEffect.Commit> uncommitted,
    Optional<Reading> reading) {
  /** This member's progress in the store round. */
  public enum Phase {
    GREETING,
    PROMISED,
    SERVING
  }

  /** The members of a store round, and the random id ({@code mark}) that its messages carry. */
  public record Call(long mark, ImmutableSortedSet<NodeName> members) {}

  /** The pending question of how far the members' logs reach, and each member's answer. */
  public record Reading(Probe probe, TreePMap<NodeName, Long> replies) {}

  static RoundProgress of(Round round) {
    ImmutableSortedSet<NodeName> members = LogPositionComparison.nodes(round.getMembersList());
    return new RoundProgress(
        new Call(round.getMark(), members),
        Phase.GREETING,
        Quorum.all(members),
        ReportedLogPositions.NONE,
        TreePSet.empty(),
        TreePMap.empty(),
        TreePMap.empty(),
        Optional.empty());
  }

  public ImmutableSortedSet<NodeName> members() {
    return call.members();
  }

  /** Returns the node that numbers the log entries. */
  public NodeName leader() {
    return members().first();
  }

  public boolean isGreeted() {
    return hellos.byNode().size() == members().size();
  }

  /** Whether all members have saved the start of the store term. Spec: {@code Store!Open}. */
  public boolean isOpen() {
    return stored.size() == members().size();
  }

  /** Whether all members have reported their log positions, and these allow no store term. */
  boolean isHopeless() {
    return phase == Phase.GREETING && isGreeted() && !hellos.mayLead();
  }

  ReplicaMessage.Builder message() {
    return ReplicaMessage.newBuilder().setRound(call.mark());
  }

  RoundProgress promising() {
    return new RoundProgress(
        call, Phase.PROMISED, quorum, hellos, promised, stored, uncommitted, reading);
  }

  RoundProgress serving(Quorum ofTerm) {
    return new RoundProgress(
        call, Phase.SERVING, ofTerm, hellos, promised, stored, uncommitted, reading);
  }

  RoundProgress greeted(NodeName by, Hello hello) {
    return new RoundProgress(
        call, phase, quorum, hellos.plus(by, hello), promised, stored, uncommitted, reading);
  }

  RoundProgress promisedBy(NodeName member) {
    return new RoundProgress(
        call, phase, quorum, hellos, promised.plus(member), stored, uncommitted, reading);
  }

  RoundProgress storedBy(NodeName member, long index) {
    TreePMap<NodeName, Long> next =
        stored.plus(member, Math.max(index, stored.getOrDefault(member, index)));
    return new RoundProgress(call, phase, quorum, hellos, promised, next, uncommitted, reading);
  }

  RoundProgress awaiting(TreePMap<Long, StoreEffect.Commit> commits) {
    return new RoundProgress(call, phase, quorum, hellos, promised, stored, commits, reading);
  }

  RoundProgress reading(Optional<Reading> next) {
    return new RoundProgress(call, phase, quorum, hellos, promised, stored, uncommitted, next);
  }
}
