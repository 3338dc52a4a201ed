package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.controller.Part.Fact;
import java.util.Set;

/** Reads the facts of a {@link Part} from the controller's state. Spec: {@code Survivors!Facts}. */
final class PartFacts {

  private final ControllerState state;
  private final ControllerConstants constants;
  private final View view;
  private final ImmutableSortedSet<NodeName> present;
  private final VoteRules rules;
  private final PartMemory memory;

  PartFacts(ControllerState state, ControllerConstants constants, Set<NodeName> present) {
    this.state = state;
    this.constants = constants;
    this.view = state.join().view().orElseThrow();
    this.present = ImmutableSortedSet.copyOf(present);
    this.rules = new VoteRules(constants.nodes().keySet());
    this.memory = state.leadership().part();
  }

  Part part() {
    // Until a round has ended in this view, another member may have stored a newer term.
    boolean newest = present.size() == 1 || state.daemons().synchronised();
    return Part.of(present, memory.last().filter(_ -> newest), this::holds);
  }

  Set<NodeName> absent() {
    return Sets.difference(rules.all(), present);
  }

  /** The absent nodes that may still run. */
  Set<NodeName> unfenced() {
    return Sets.filter(absent(), node -> !isDown(node));
  }

  private boolean holds(Fact fact) {
    OptionValues options = state.daemons().options();
    Votes votes = state.leadership().ledger().intended();
    return switch (fact) {
      case RUNS_RESOURCES -> view.quorate() || state.daemons().ignoresQuorum();
      case HALF_OF_THE_VOTES -> rules.isHalf(votes, present);
      case MINORITY -> isMinority(votes);
      case LOWERED_QUORUM ->
          view.quorate() && !constants.handsOver() && !rules.isMajority(view.nodes());
      case IN_STEP -> memory.companions().containsAll(present);
      case ALL_DOWN -> unfenced().isEmpty();
      case FENCED -> absent().stream().anyMatch(state.nodes()::isFenced);
      case CONFIRMED -> absent().stream().anyMatch(memory.confirmedOff()::contains);
      case NEEDS_NO_FENCING ->
          !options.flag(ClusterOption.FENCING_ENABLED)
              || options.flag(ClusterOption.CHANGES_BEFORE_FENCING);
    };
  }

  /**
   * In a plain cluster, the engines of stopped nodes can keep a minority quorate. Nobody has chosen
   * that, and those nodes may start again without it.
   */
  private boolean isMinority(Votes votes) {
    return rules.holdTheirOwn(votes, present)
        && (!view.quorate() || (constants.handsOver() && !rules.isHalf(votes, present)));
  }

  private boolean isDown(NodeName node) {
    return state.nodes().isFenced(node)
        || memory.confirmedOff().contains(node)
        || (!view.members().contains(node)
            && NodeStates.isExpectedDown(state.daemons().cib(), node));
  }
}
