package io.systole.protocol.status;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.resources.FenceDevices;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * Recognises the one case in which the plan of a new round is known to begin with a fencing: a
 * quorate cluster has lost one working node, and nothing else has changed. Any doubt is left to the
 * scheduler.
 */
final class CertainFencing {
  private CertainFencing() {}

  /** The node whose fencing the scheduler would request for this CIB in this view. */
  static Optional<NodeName> of(StatusState status, View view) {
    return lostNode(status.cib(), view).filter(node -> isFencedAtOnce(status, node));
  }

  private static Optional<NodeName> lostNode(Cib cib, View view) {
    List<NodeState> lost =
        cib.status().children("node_state").stream()
            .map(NodeState::new)
            .filter(NodeState::isExpectedUp)
            .filter(node -> node.name().filter(view.nodes()::contains).isEmpty())
            .toList();
    return lost.size() == 1 && wasWorking(lost.getFirst())
        ? lost.getFirst().name()
        : Optional.empty();
  }

  private static boolean wasWorking(NodeState node) {
    return node.hasJoined()
        && node.hasController()
        && node.element().children("transient_attributes").stream()
            .flatMap(Element::descendants)
            .noneMatch(pair -> pair.attribute("name", "").equals(StatusView.SHUTDOWN));
  }

  private static boolean isFencedAtOnce(StatusState status, NodeName node) {
    OptionValues options = status.options();
    Cib cib = status.cib();
    return options.flag(ClusterOption.FENCING_ENABLED)
        && !options.duration(ClusterOption.TRANSITION_DELAY).isPositive()
        && options.duration(ClusterOption.PRIORITY_FENCING_DELAY).isZero()
        && cib.nodes().stream().anyMatch(listed -> isFullMember(listed, node))
        && !FenceDevices.all(cib.root()).isEmpty()
        && cib.configuration().descendants().noneMatch(CertainFencing::suspendsManagement);
  }

  private static boolean isFullMember(Element listed, NodeName node) {
    return listed.attribute("uname", "").equals(node.value())
        && listed.attribute("type", "member").equals("member");
  }

  /** Nothing is fenced while no resource is managed. Only the scheduler knows whether one is. */
  private static boolean suspendsManagement(Element pair) {
    return switch (pair.attribute("name", "")) {
      case "is-managed" -> !Values.isTrue(pair.attribute("value", ""));
      case "maintenance", "maintenance-mode" -> Values.isTrue(pair.attribute("value", ""));
      default -> false;
    };
  }
}
