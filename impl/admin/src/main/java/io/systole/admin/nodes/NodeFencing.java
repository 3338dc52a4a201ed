package io.systole.admin.nodes;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.ChangeStep;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.failover.QuorumAfterNodeLoss;
import io.systole.admin.plan.Fencing;
import io.systole.agents.FenceAgents;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.fencing.Conclusion;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Carries out an administrator's request to fence a node, or to confirm that it is off. */
public final class NodeFencing {

  private NodeFencing() {}

  /** An action that fences a node, and returns the node's name as the CIB spells it. */
  public static Action<String> action(String named, String action, Duration timeout) {
    return target -> {
      Session session = target.session();
      String node = CibFragments.knownNode(target.cib(), named);
      ChangeStep.Call call =
          () -> {
            Element _ = fence(session, request(node, action, timeout));
          };
      if (action.equals("on")) {
        target.call(call);
      } else {
        target.fence(new Fencing(node, action, keepsQuorum(target, node)), call);
      }
      return node;
    };
  }

  /**
   * The administrator's confirmation that a node is off, as an action. It is refused for a node
   * that evidently runs. It returns the node's name as the CIB spells it.
   */
  public static Action<String> confirmation(String named) {
    return target -> {
      Session session = target.session();
      String node = CibFragments.knownNode(target.cib(), named);
      Node known = ActivePrimitives.node(Services.present(target.cib()), node);
      if (known.isMember()
          ? session.reachableNodes().stream().anyMatch(name -> NodeName.same(name, node))
          : known.online() && !known.unclean()) {
        throw new AdminException(
            Kind.UNSAFE,
            node + " is not off: it still answers",
            "Nothing was changed. Switch it off first, or use: systole fence " + node);
      }
      target.note(
          "the cluster does not check that "
              + node
              + " is off. If it still runs, its services run twice, which can destroy their data");
      // Name the affected resources, because the preview does not attribute their recovery to this
      // confirmation: the cluster has planned that recovery already.
      List<String> held = known.running().stream().map(Resource::configId).distinct().toList();
      target.concerns(held);
      if (!held.isEmpty()) {
        target.note(
            "these count as stopped then, and may start elsewhere: " + String.join(", ", held));
      }
      target.fence(
          new Fencing(node, "off", Optional.empty()),
          () -> confirm(session, node, session.caller().command()));
      return node;
    };
  }

  /**
   * Whether the other nodes keep quorum after the fencing. Empty if the target is offline. Also
   * empty if the command runs outside a cluster node, or works on a CIB file or another cluster.
   */
  private static Optional<Boolean> keepsQuorum(ActionWorkingCopy target, String node)
      throws AdminException {
    Session session = target.session();
    if (!session.isNode()
        || session.redirection().isPresent()
        || session.configuration().engine().type() == NodeConfiguration.EngineType.REMOTE) {
      return Optional.empty();
    }
    ClusterState now = Services.present(target.cib());
    if (Stream.ofNullable(now.node(node)).noneMatch(Node::online)) {
      return Optional.empty();
    }
    try {
      return Optional.of(QuorumAfterNodeLoss.of(session.configuration()).loss(now, node).isEmpty());
    } catch (AdminException e) {
      target.note("The preview assumes that quorum is kept: " + e.getMessage());
      return Optional.of(true);
    }
  }

  /**
   * A request to fence a node.
   *
   * @param timeout the timeout for each fence device that has no configured timeout
   */
  public static Element request(String target, String action, Duration timeout) {
    return Element.of(
        "fence",
        "target",
        target,
        "action",
        action,
        "timeout-millis",
        Long.toString(timeout.toMillis()));
  }

  /** Sends a {@code <fence>} request, and returns the result once the cluster knows it. */
  public static Element fence(Session session, Element request) throws AdminException {
    Element known = withKnownTarget(session, request);
    return succeeded(known, session.fence(known));
  }

  /**
   * Sends a {@code <fence>} request, and returns as soon as the devices have finished. The target
   * may be any machine that a device knows, even if it is not in the CIB.
   */
  public static void fenceAtOnce(Session session, Element request) throws AdminException {
    String target =
        CibFragments.spelling(session.cluster().query(""), request.attribute("target", ""));
    Element spelled = request.with("target", target);
    succeeded(spelled, session.cluster().fencer(spelled));
  }

  /** Confirms to the fencer that a node is off. {@code target} must be the node's exact name. */
  public static void confirm(Session session, String target, String client) throws AdminException {
    Element request =
        Element.of(
            "fence", "target", target, "action", "off", "confirmed", "true", "client", client);
    succeeded(request, session.fence(request));
  }

  private static Element withKnownTarget(Session session, Element request) throws AdminException {
    String target = request.attribute("target", "");
    Element cib = session.clusterCib();
    return request.with("target", CibFragments.knownNode(cib, target));
  }

  private static Element succeeded(Element request, Element fenced) throws AdminException {
    String target = request.attribute("target", "");
    if (!fenced.attribute("status", "").equals("ok")) {
      String reason = fenced.attribute("reason", "no reason given");
      throw new AdminException(
          kind(reason),
          request.attribute("action", "") + " of " + target + " failed: " + reason,
          "See 'systole fence-test "
              + target
              + "', 'systole fence-history' and the log of the fencer on "
              + fenced.attribute("executor", "the nodes")
              + ".");
    }
    return fenced;
  }

  private static Kind kind(String reason) {
    if (reason.startsWith(Conclusion.NO_DEVICE) || FenceAgents.reportsMissingAgent(reason)) {
      return Kind.NO_SUCH;
    }
    return reason.startsWith(Conclusion.TIME_OVER) ? Kind.TIMEOUT : Kind.ERROR;
  }
}
