package io.systole.daemons;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.nodes.FencingContext;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.NodeLossFacts;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.Nodes;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.status.LostNodeReader;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.transition.Transition;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.Optional;

/**
 * Simulates the loss of a node up to the start of its fencing, so that the class archive has this
 * code. The training run that makes the archive has no real loss of a node.
 */
final class FailoverClassPreloader {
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

  private FailoverClassPreloader() {}

  static boolean run() throws CibException, XmlException {
    NodeName self = new NodeName("left");
    ImmutableSortedSet<NodeName> left = ImmutableSortedSet.of(self);
    View view = new View(new ViewId(1, self), left, left, 1, true);
    StatusState status = StatusState.INITIAL.holding(Cib.of(Xml.parse(CIB)), 0);
    var _ = new Transition().step(TransitionState.INITIAL, new TransitionEvent.TransitionDropped());
    NodeLossFacts loss = LostNodeReader.read(status, view);
    Epoch round = new Epoch(2, self);
    NodeTracker tracker =
        NodeTracker.NONE.members(1, Sets.union(left, ImmutableSet.copyOf(loss.missing())));
    FencingContext situation =
        new FencingContext(Optional.of(view), round, true, FencingPolicy.of(status.options()));
    return new Nodes(self)
            .step(
                new NodesState(tracker, Optional.empty(), NodesState.INITIAL.early()),
                new NodesEvent.TermEnded(round, 1, loss, situation))
            .effects()
            .stream()
            .anyMatch(effect ->
                effect instanceof NodesEffect.FenceEarly(NodesEffect.Fence fence)
                    && FencerClassPreloader.begins(view, fence.target()));
  }
}
