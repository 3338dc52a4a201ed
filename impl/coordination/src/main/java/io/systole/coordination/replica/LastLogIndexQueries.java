package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ProbeReply;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.Collections;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * Asks other replicas for their last log index. A read waits until the highest of these indexes is
 * committed, and so sees all acknowledged writes. Spec: {@code Store!Read}.
 */
record LastLogIndexQueries(NodeName self) {
  /**
   * Asks other replicas for their last log index, normally just enough replicas for a quorum. A
   * retry goes to all replicas. A query may also carry the clients' lease renewals. Such a query
   * goes to all replicas too, and needs the leader's reply.
   */
  Step<ReplicaState, StoreEffect> begin(ReplicaState state, RoundProgress round, Probe probe) {
    Optional<RoundProgress.Reading> repeated =
        round.reading().filter(open -> open.probe().getNumber() == probe.getNumber());
    boolean all = repeated.isPresent() || probe.getLeasesCount() > 0;
    Quorum quorum = round.quorum();
    int others = quorum.needed() - (quorum.counted().contains(self) ? 1 : 0);
    ImmutableSet<NodeName> asked =
        round.members().stream()
            .filter(member -> !member.equals(self) && (all || quorum.counted().contains(member)))
            .limit(all ? round.members().size() : others)
            .collect(ImmutableSet.toImmutableSet());
    Step<ReplicaState, StoreEffect> own =
        replied(
            state,
            round.reading(
                repeated.or(() -> Optional.of(new RoundProgress.Reading(probe, TreePMap.empty())))),
            self,
            reply(state, probe));
    StoreEffect send = new StoreEffect.Send(asked, round.message().setProbe(probe).build());
    return Step.to(own.state(), Iterables.concat(ImmutableList.of(send), own.effects()));
  }

  static ProbeReply reply(ReplicaState state, Probe probe) {
    return ProbeReply.newBuilder()
        .setNumber(probe.getNumber())
        .setIndex(state.copy().position().getIndex())
        .build();
  }

  Step<ReplicaState, StoreEffect> replied(
      ReplicaState state, RoundProgress round, NodeName sender, ProbeReply reply) {
    Optional<RoundProgress.Reading> open =
        round.reading().filter(one -> one.probe().getNumber() == reply.getNumber());
    if (open.isEmpty()) {
      return Step.to(state);
    }
    Probe probe = open.get().probe();
    TreePMap<NodeName, Long> replies = open.get().replies().plus(sender, reply.getIndex());
    if (!round.quorum().isMetBy(replies.keySet())
        || (probe.getLeasesCount() > 0 && !replies.containsKey(round.leader()))) {
      return Step.to(
          state.with(round.reading(Optional.of(new RoundProgress.Reading(probe, replies)))));
    }
    return Step.to(
        state.with(round.reading(Optional.empty())),
        new StoreEffect.Confirm(probe.getNumber(), Collections.max(replies.values())));
  }
}
