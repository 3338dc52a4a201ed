package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerConstants;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.Office;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.Optional;

/** Steps of the DC {@code n1} in a cluster with the remote node {@code r}. */
final class RemoteSteps {
  static final NodeName SELF = new NodeName("n1");
  static final NodeName REMOTE = new NodeName("r");
  static final Epoch EPOCH = new Epoch(3, SELF);

  private RemoteSteps() {}

  /** A step of a controller that is no DC, and whose CIB has these elements in its status. */
  static StatusStep member(String status) throws XmlException, CibException {
    return member("", status);
  }

  static StatusStep member(String nodes, String status) throws XmlException, CibException {
    return step(Duration.ZERO, "<crm_config/><nodes>" + nodes + "</nodes>", status);
  }

  /** The same on a node with a watchdog, and with these options and nodes. */
  static StatusStep step(Duration watchdog, String configuration, String status)
      throws XmlException, CibException {
    Cib cib =
        Cib.of(
            Xml.parse(
                "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration>"
                    + configuration
                    + "<resources/><constraints/></configuration><status>"
                    + status
                    + "</status></cib>"));
    return new StatusStep(
        StatusState.INITIAL.holding(cib, 77),
        scope(settings(SELF, "1", watchdog), NodesState.INITIAL, TransitionState.INITIAL));
  }

  static StatusStep dc(String status) throws XmlException, CibException {
    return dc(status, TransitionState.INITIAL);
  }

  static StatusStep dc(String status, TransitionState transition)
      throws XmlException, CibException {
    StatusStep member = member(status);
    Office office =
        new Office(
            EPOCH,
            true,
            ImmutableSortedSet.of(SELF),
            ImmutableSortedSet.of(),
            ImmutableSortedMap.of(),
            false);
    NodesState nodes =
        new NodesState(NodeTracker.NONE, Optional.of(office), NodesState.INITIAL.early());
    return new StatusStep(member.state(), scope(member.scope().settings(), nodes, transition));
  }

  static NodeSettings settings(NodeName self, String id, Duration watchdog) {
    ControllerConstants constants =
        new ControllerConstants(self, ImmutableSortedMap.of(self, id), "uuid", watchdog);
    return new NodeSettings(
        self,
        constants.nodes(),
        "uuid",
        watchdog,
        constants.watchdogResetTime(),
        constants.facts(),
        constants.places());
  }

  private static Scope scope(NodeSettings settings, NodesState nodes, TransitionState transition) {
    return new Scope(
        settings,
        JoinState.initial(SELF),
        nodes,
        ParticipationState.INITIAL,
        LeadershipState.NONE,
        PlannerState.INITIAL,
        transition,
        LedgerState.CLOSED,
        ProposalQueue.NONE);
  }

  /** The {@code <node_state>} of the remote node. */
  static String remote(String attributes, String resources) {
    return "<node_state id='r' uname='r' remote_node='true' %s>%s</node_state>"
        .formatted(attributes, resources.isEmpty() ? "" : lrm("r", resources));
  }

  /** The {@code <node_state>} of the DC. */
  static String host(String resources) {
    return "<node_state id='1' uname='n1'>" + lrm("1", resources) + "</node_state>";
  }

  private static String lrm(String id, String resources) {
    return "<lrm id='%s'><lrm_resources>%s</lrm_resources></lrm>".formatted(id, resources);
  }

  /** The history of the connection, whose last operation has ended with this status. */
  static String connection(String operation, int rc) {
    return connection(
        "<lrm_rsc_op id='r_last_0' operation='%s' rc-code='%d' op-status='%d' transition-key='k'"
                .formatted(operation, rc, rc)
            + " transition-magic='%s'/>".formatted(operation));
  }

  static String connection(String entries) {
    return "<lrm_resource id='r' class='ocf' provider='pacemaker' type='remote'>"
        + entries
        + "</lrm_resource>";
  }

  /** The edit that gives the remote node's state these attributes. */
  static CibEdit modified(String attributes) throws XmlException {
    return new CibEdit.Modify("status", Xml.parse(remote(attributes, "")), true);
  }
}
