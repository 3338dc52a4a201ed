package io.systole.scheduler.why;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;

/** Describes why a node cannot run resources. */
final class NodeConditionText {

  private NodeConditionText() {}

  /** A phrase such as "is offline"; the empty string if the node can run resources. */
  static String of(ClusterState cluster, Node node) {
    if (node.unclean()) {
      String reason = node.fenceReasons().isEmpty() ? "its state is not known" : first(node);
      String remedy =
          cluster.canFence(node) ? "it has to be fenced" : "it has to be fenced and cannot be";
      return "is unclean (" + reason + "); " + remedy;
    }
    if (node.pending()) {
      return "has not joined the cluster yet";
    }
    if (!node.online()) {
      return "is offline";
    }
    if (node.shutdown()) {
      return "is being shut down";
    }
    if (node.held() && !node.maintenance()) {
      return "is held back, since it was fenced "
          + node.attribute("fencing-hold").orElseThrow()
          + " times in a short while or in a row, and runs only what no other node can;"
          + " 'systole node unstandby "
          + node.name()
          + "' releases it";
    }
    if (node.standby() && !node.held()) {
      return node.standbyOnFail() ? "is in standby, since something failed there" : "is in standby";
    }
    return node.maintenance() ? "is in maintenance" : "";
  }

  private static String first(Node node) {
    return node.fenceReasons().getFirst().text();
  }
}
