package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.FailCountKey;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the executor forget failures that were removed from the CIB: by a cleanup, an expiry or the
 * deletion of a fail count. Otherwise the executor's history would bring them back.
 */
final class CleanedFailures {

  private CleanedFailures() {}

  static Stream<StatusEffect> removed(Cib before, Cib after, NodeName self) {
    return CibDifference.removed(before, after, state -> isOwn(self, state)).stream()
        .flatMap(CleanedFailures::forget);
  }

  /** Makes the executor forget failures that were cleaned up while this controller was down. */
  static List<StatusEffect> missed(Cib cib, NodeName node, Element history) {
    ImmutableMap<String, Element> known = ResultInCib.resources(cib.nodeState(node));
    List<StatusEffect> effects = new ArrayList<>();
    for (Element resource : history.children()) {
      Element kept = withoutIn(resource, Optional.ofNullable(known.get(resource.id())));
      resource.children().stream()
          .filter(entry -> !kept.children().contains(entry))
          .flatMap(entry -> forget(new ResultInCib(node, resource.id(), entry)))
          .forEachOrdered(effects::add);
    }
    return effects;
  }

  /**
   * After the deletion of a fail count, removes the failure from the history too. Otherwise the
   * next DC would count the failure again.
   */
  static Stream<StatusEffect> ofDeletedCount(Cib cib, NodeName node, String attribute) {
    return FailCountKey.ofCount(attribute).isEmpty()
        ? Stream.empty()
        : ResultInCib.of(node, cib.nodeState(node)).stream()
            .filter(result ->
                ResultInCib.isFailureEntry(result.operation())
                    && FailCountKey.of(
                            result.resource(),
                            result.record().operation(),
                            result.record().intervalMillis())
                        .countAttribute()
                        .equals(attribute))
            .map(result ->
                StatusEffect.upkeep(HistoryEdits.forgetFailure(cib, node, result.resource())));
  }

  static List<StatusEffect> clear(StatusState status, NodeName node, String resource) {
    return Stream.concat(
            status.attributesOf(node).keySet().stream()
                .filter(name -> FailCountKey.isAbout(name, resource))
                .map(name -> new StatusEffect.UpdateAttribute(node, name, Optional.empty())),
            Stream.of(
                StatusEffect.upkeep(HistoryEdits.forgetFailure(status.cib(), node, resource))))
        .toList();
  }

  static boolean isOwn(NodeName self, Element state) {
    return state
        .attribute(RemoteNodeWriter.HOST, state.attribute("uname", ""))
        .equals(self.value());
  }

  private static Stream<StatusEffect> forget(ResultInCib result) {
    Element entry = result.operation();
    return ResultInCib.isFailureEntry(entry)
            && ResultInCib.callOf(entry) > 0
            && result.at().isPresent()
        ? Stream.of(new StatusEffect.ForgetFailure(result.node(), result.resource(), entry))
        : Stream.empty();
  }

  /**
   * An executor's history without the failures that were cleaned up. A failure counts as cleaned up
   * if the CIB lacks it, but has a later entry of the same resource.
   *
   * @param history an {@code <lrm_resources>}
   * @param known the node's state in the CIB
   */
  static Element without(Element history, Optional<Element> known) {
    ImmutableMap<String, Element> resources = ResultInCib.resources(known);
    return history.withChildren(
        history.children().stream()
            .map(told -> withoutIn(told, Optional.ofNullable(resources.get(told.id()))))
            .toList());
  }

  private static Element withoutIn(Element told, Optional<Element> known) {
    ImmutableList<Element> entries = known.map(Element::children).orElse(ImmutableList.of());
    if (entries.stream().anyMatch(ResultInCib::isFailureEntry)) {
      return told;
    }
    return told.withoutChildren(entry ->
        ResultInCib.isFailureEntry(entry)
            && entries.stream().anyMatch(other -> isLater(other, entry)));
  }

  /**
   * Whether the entry is newer than the failure, judged by call id. If a recurring monitor has
   * failed, the timestamps are compared too, because all runs of that monitor share one call id.
   */
  private static boolean isLater(Element entry, Element failure) {
    return ResultInCib.callOf(entry) > ResultInCib.callOf(failure)
        && (failure.attribute("interval", "0").equals("0") || changed(entry) > changed(failure));
  }

  private static long changed(Element entry) {
    Long seconds = Longs.tryParse(entry.attribute("last-rc-change", ""));
    return seconds == null ? 0 : seconds;
  }
}
