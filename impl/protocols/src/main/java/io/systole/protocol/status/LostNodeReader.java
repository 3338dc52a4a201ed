package io.systole.protocol.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.resources.FenceDevices;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.nodes.NodeLossFacts;
import io.systole.xml.Element;
import java.util.List;

/** Collects facts about the lost nodes: those that should be up, but are not in the view. */
public final class LostNodeReader {
  private LostNodeReader() {}

  public static NodeLossFacts read(StatusState status, View view) {
    Cib cib = status.cib();
    List<NodeState> lost =
        NodeState.in(cib.status()).stream()
            .filter(NodeState::isExpectedUp)
            .filter(node -> node.name().filter(view.nodes()::contains).isEmpty())
            .toList();
    ImmutableList<NodeName> names =
        lost.stream().flatMap(node -> node.name().stream()).collect(toImmutableList());
    OptionValues options = status.options();
    return new NodeLossFacts(
        names,
        lost.stream().allMatch(LostNodeReader::wasWorking),
        names.stream().allMatch(node -> isFullMember(cib, node))
            && !FenceDevices.all(cib.root()).isEmpty(),
        options.duration(ClusterOption.TRANSITION_DELAY).isPositive()
            || !options.duration(ClusterOption.PRIORITY_FENCING_DELAY).isZero(),
        cib.configuration().descendants().anyMatch(LostNodeReader::suspendsManagement));
  }

  private static boolean wasWorking(NodeState node) {
    return node.name().isPresent()
        && node.hasJoined()
        && node.hasController()
        && node.element().children(NodeState.TRANSIENT).stream()
            .flatMap(Element::descendants)
            .noneMatch(pair -> pair.attribute("name", "").equals(NodeReader.SHUTDOWN));
  }

  private static boolean isFullMember(Cib cib, NodeName node) {
    return cib.nodes().stream()
        .anyMatch(listed ->
            listed.attribute("uname", "").equals(node.value())
                && listed.attribute("type", "member").equals("member"));
  }

  private static boolean suspendsManagement(Element pair) {
    return switch (pair.attribute("name", "")) {
      case "is-managed" -> !Values.isTrue(pair.attribute("value", ""));
      case "maintenance", "maintenance-mode" -> Values.isTrue(pair.attribute("value", ""));
      default -> false;
    };
  }
}
