package io.systole.daemons.controller;

import io.systole.cib.EpochCodec;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.join.JoinPhase;
import io.systole.protocol.transition.ActionStatus;
import io.systole.xml.Element;
import java.util.Locale;
import java.util.Optional;

/** Builds the controller's messages about its own state. */
final class ControllerMessages {

  private ControllerMessages() {}

  /**
   * Describes the controller's state, with each node of the view and any running transition. Only
   * the DC knows the join phase of each node.
   */
  static Element state(ControllerState state, RoleContext context) {
    Optional<View> view = state.join().view();
    Optional<NodeName> dc = state.join().dc();
    Element.Builder told =
        Element.builder("controller-state")
            .attribute("node", context.node().value())
            .attribute("role", role(dc, context.node()))
            .attribute("dc", dc.map(NodeName::value))
            .attribute("quorate", Boolean.toString(view.filter(View::quorate).isPresent()))
            .attribute("election", word(state.election().phase()))
            .attribute("phase", word(state.join().phase()))
            .attribute("stage", state.dc().map(_ -> word(state.planner().stage())));
    EpochCodec.write(state.seen(), "epoch", "coordinator", told);
    view.ifPresent(known -> known.nodes().forEach(node -> told.child(node(state, known, node))));
    transition(state).ifPresent(told::child);
    return told.build();
  }

  /** The event that makes the supervisor end everything on this node at once. */
  static Element ownFencing(ControllerEffect.StopAtOnce stop) {
    return Element.of(
        "own-fencing", "reaction", stop.panic() ? "panic" : "stop", "reason", stop.reason());
  }

  private static String role(Optional<NodeName> dc, NodeName self) {
    return dc.map(name -> name.equals(self) ? "dc" : "member").orElse("none");
  }

  private static Element node(ControllerState state, View view, NodeName node) {
    JoinPhase phase = state.join().round().map(round -> round.phase(node)).orElse(JoinPhase.NONE);
    Element.Builder told =
        Element.builder("node")
            .attribute("name", node.value())
            .attribute("member", Boolean.toString(view.members().contains(node)));
    if (state.join().round().isPresent()) {
      told.attribute("phase", word(phase));
    }
    return told.build();
  }

  private static Optional<Element> transition(ControllerState state) {
    return state
        .transition()
        .run()
        .map(run ->
            Element.builder("transition")
                .attribute("number", state.transition().number())
                .attribute("actions", run.graph().actions().size())
                .attribute("confirmed", run.count(ActionStatus.CONFIRMED))
                .attribute("started", run.count(ActionStatus.STARTED))
                .attribute("failed", run.count(ActionStatus.FAILED))
                .attribute("ending", run.end().map(ControllerMessages::word))
                .attribute("reason", run.reason())
                .attribute("wanted", state.planner().demand().reason())
                .build());
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
