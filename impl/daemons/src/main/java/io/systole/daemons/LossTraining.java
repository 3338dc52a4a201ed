package io.systole.daemons;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.Nodes;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.nodes.Situation;
import io.systole.protocol.operations.ActionLimits;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.status.NodeSettings;
import io.systole.protocol.status.ProposalQueue;
import io.systole.protocol.status.Scope;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.status.StatusView;
import io.systole.protocol.transition.Transition;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.Optional;

/**
 * Simulates the loss of a node up to the start of its fencing, so that the class archive has this
 * code. The node that makes the archive loses no peer.
 */
final class LossTraining {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0">
        <configuration>
          <crm_config/>
          <nodes><node id="2" uname="lost"/></nodes>
          <resources><primitive id="device" class="stonith" type="fence_rehearsal"/></resources>
          <constraints/>
        </configuration>
        <status>
          <node_state id="2" uname="lost" in_ccm="true" crmd="online" join="member"
              expected="member">
            <transient_attributes id="2"/>
          </node_state>
        </status>
      </cib>
      """;

  private LossTraining() {}

  /** Runs the simulation, and returns whether the fencing began. */
  static boolean run() throws CibException, XmlException {
    NodeName self = new NodeName("left");
    ImmutableSortedSet<NodeName> left = ImmutableSortedSet.of(self);
    View view = new View(new ViewId(1, self), left, left, 1, true);
    StatusState status = holding(Cib.of(Xml.parse(CIB)));
    var _ = new Transition().step(TransitionState.INITIAL, new TransitionEvent.TransitionDropped());
    Optional<NodeName> lost = new StatusView(status, idle(self)).certainLoss(view);
    Epoch round = new Epoch(2, self);
    NodeTracker tracker =
        NodeTracker.NONE.members(1, Sets.union(left, ImmutableSet.of(lost.orElse(self))));
    Situation situation =
        new Situation(Optional.of(view), round, true, FencingPolicy.of(status.options()));
    return new Nodes(self)
            .step(
                new NodesState(tracker, Optional.empty(), NodesState.INITIAL.early()),
                new NodesEvent.TermEnded(round, 1, lost, situation))
            .effects()
            .stream()
            .anyMatch(effect ->
                effect instanceof NodesEffect.FenceEarly(NodesEffect.Fence fence)
                    && FencingTraining.begins(view, fence.target()));
  }

  private static StatusState holding(Cib cib) {
    StatusState none = StatusState.INITIAL;
    return new StatusState(
        cib, 0, none.replica(), none.attributes(), none.pushed(), none.capacity());
  }

  /** The other machines of a controller that has just started. */
  private static Scope idle(NodeName self) {
    return new Scope(
        new NodeSettings(
            self,
            ImmutableSortedMap.of(),
            "training",
            Duration.ZERO,
            Duration.ZERO,
            ImmutableSortedMap.of(),
            new ActionLimits.Places(1, false)),
        JoinState.initial(self),
        NodesState.INITIAL,
        ParticipationState.INITIAL,
        LeadershipState.NONE,
        PlannerState.INITIAL,
        TransitionState.INITIAL,
        LedgerState.CLOSED,
        ProposalQueue.NONE);
  }
}
