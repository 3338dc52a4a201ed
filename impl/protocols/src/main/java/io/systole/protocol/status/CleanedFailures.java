package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import io.systole.protocol.join.MemberPhase;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * An administrator who cleans up after a failure removes it from the CIB. So do an expiry and the
 * deletion of a fail count. The executor has to forget it too, or its history brings it back.
 */
final class CleanedFailures {

  private CleanedFailures() {}

  /**
   * Has the executor forget the failures that a change has removed. While the node joins, a CIB may
   * come from another partition, which has never seen them.
   */
  static void cibChanged(StatusStep step, Cib before, Cib after) {
    if (step.scope().join().phase() != MemberPhase.CONFIRMED) {
      return;
    }
    for (SeenResult gone : CibDifference.removed(before, after, state -> isOwn(step, state))) {
      forget(step, gone);
    }
  }

  /** The same for a clean-up that this controller has not seen. */
  static void historyTold(StatusStep step, NodeName node, Element history) {
    ImmutableMap<String, Element> known = SeenResult.resources(step.cib().nodeState(node));
    for (Element resource : history.children()) {
      Element kept = withoutIn(resource, Optional.ofNullable(known.get(resource.id())));
      resource.children().stream()
          .filter(entry -> !kept.children().contains(entry))
          .forEach(entry -> forget(step, new SeenResult(node, resource.id(), entry)));
    }
  }

  /** Whether it is the state of this node, or of a remote node that it holds. */
  static boolean isOwn(StatusStep step, Element state) {
    return state
        .attribute(RemoteNodeWriter.HOST, state.attribute("uname", ""))
        .equals(step.self().value());
  }

  /** A failure that a command or the controller has written is in no journal. */
  private static void forget(StatusStep step, SeenResult result) {
    Element entry = result.operation();
    if (SeenResult.isFailureEntry(entry)
        && SeenResult.callOf(entry) > 0
        && result.at().isPresent()) {
      step.emit(new StatusEffect.ForgetFailure(result.node(), result.resource(), entry));
    }
  }

  /**
   * An executor's history without the failures that were cleaned up: those that the CIB has no
   * more, though it has something later of the same resource.
   *
   * @param history {@code <lrm_resources>}
   * @param known the node's state in the CIB
   */
  static Element without(Element history, Optional<Element> known) {
    ImmutableMap<String, Element> resources = SeenResult.resources(known);
    return history.withChildren(
        history.children().stream()
            .map(told -> withoutIn(told, Optional.ofNullable(resources.get(told.id()))))
            .toList());
  }

  /**
   * The same for one {@code <lrm_resource>}.
   *
   * @param known what the CIB has of it
   */
  private static Element withoutIn(Element told, Optional<Element> known) {
    ImmutableList<Element> entries = known.map(Element::children).orElse(ImmutableList.of());
    if (entries.stream().anyMatch(SeenResult::isFailureEntry)) {
      return told;
    }
    return told.withoutChildren(entry ->
        SeenResult.isFailureEntry(entry)
            && entries.stream().anyMatch(other -> isLater(other, entry)));
  }

  /** A recurring operation keeps its call id, so it can fail after calls with greater ones. */
  private static boolean isLater(Element entry, Element failure) {
    return SeenResult.callOf(entry) > SeenResult.callOf(failure)
        && (failure.attribute("interval", "0").equals("0") || changed(entry) > changed(failure));
  }

  private static long changed(Element entry) {
    Long seconds = Longs.tryParse(entry.attribute("last-rc-change", ""));
    return seconds == null ? 0 : seconds;
  }
}
