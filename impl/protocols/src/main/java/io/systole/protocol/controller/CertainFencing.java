package io.systole.protocol.controller;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.resources.FenceDevices;
import io.systole.cib.values.Values;
import io.systole.kernel.Epoch;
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

  /**
   * Predicts the fencing that the scheduler will request in the round that this node has just
   * opened.
   */
  static Optional<ControllerEffect.Fence> of(ControllerState state, Epoch round) {
    Optional<View> view = state.join().view().filter(View::quorate);
    LocalDaemons daemons = state.daemons();
    boolean delayed = daemons.options().duration(ClusterOption.TRANSITION_DELAY).isPositive();
    if (delayed
        || view.isEmpty()
        || !daemons.has(Service.FENCER)
        || !hasNewestCib(state, view.get(), round)) {
      return Optional.empty();
    }
    return lostNode(daemons.cib(), view.get())
        .filter(node -> wasMember(state, node, round) && !state.nodes().isFenced(node))
        .flatMap(node -> request(daemons, node, round));
  }

  /** This replica was in the last round's term, has seen that end, and nobody has come since. */
  private static boolean hasNewestCib(ControllerState state, View view, Epoch round) {
    return !state.daemons().synchronised()
        && state
            .join()
            .held()
            .filter(held -> held.summary().term().number() == round.number() - 1)
            .isPresent()
        && view.nodes().equals(view.members())
        && view.nodes().stream().allMatch(node -> wasMember(state, node, round));
  }

  private static boolean wasMember(ControllerState state, NodeName node, Epoch round) {
    return state.nodes().lastMember().getOrDefault(node, -1L) == round.number() - 1;
  }

  static Optional<NodeName> lostNode(Cib cib, View view) {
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
            .noneMatch(pair -> pair.attribute("name", "").equals("shutdown"));
  }

  static Optional<ControllerEffect.Fence> request(
      LocalDaemons daemons, NodeName node, Epoch round) {
    OptionValues options = daemons.options();
    Element configuration = daemons.cib().configuration();

    boolean certain =
        options.flag(ClusterOption.FENCING_ENABLED)
            && options.duration(ClusterOption.PRIORITY_FENCING_DELAY).isZero()
            && daemons.cib().nodes().stream().anyMatch(listed -> isFullMember(listed, node))
            && !FenceDevices.all(daemons.cib().root()).isEmpty()
            && configuration.descendants().noneMatch(CertainFencing::suspendsManagement);
    return certain
        ? Optional.of(FencingEffectHandler.unplanned(options, node, round))
        : Optional.empty();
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
