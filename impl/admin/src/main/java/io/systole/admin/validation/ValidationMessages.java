package io.systole.admin.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.systole.admin.view.AclVisibility;
import io.systole.agents.OcfExitCode;
import io.systole.cib.options.NvPair;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns agents' validation results into sentences without hidden names and values. Equal results
 * from several nodes share one sentence.
 */
final class ValidationMessages {

  private final AclVisibility visibility;

  private final SetMultimap<Sentence, String> nodes = LinkedHashMultimap.create();

  private boolean leftOut;

  private record Sentence(String beforeNodes, String afterNodes) {}

  ValidationMessages(AclVisibility visibility) {
    this.visibility = visibility;
  }

  void rejected(ReconfiguredPrimitive one, AgentValidationResult result, String remark) {
    String status = OcfExitCode.describe(result.exitCode().orElseThrow());
    String words =
        result.reason().isEmpty() || !showsValues(one)
            ? status
            : result.reason() + " (" + status + ")";
    List<String> awaited = one.awaited().stream().map(visibility::name).distinct().toList();
    add(
        one,
        "the agent of " + name(one) + " rejects its values",
        words
            + remark
            + (awaited.isEmpty()
                ? ""
                : "; they may be right once the cluster has started " + listed(awaited)));
  }

  void unchecked(ReconfiguredPrimitive one, String reason) {
    add(
        one,
        "the values of " + name(one) + " were not checked",
        showsValues(one) ? visibility.text(reason) : "there is no result");
  }

  void withheld(ReconfiguredPrimitive one) {
    if (!one.withheld().isEmpty() && showsValues(one)) {
      add(
          one,
          "the values of " + name(one) + " were checked in part",
          "its agent would change files to check " + String.join(", ", one.withheld()));
    }
  }

  void leftOut() {
    leftOut = true;
  }

  ImmutableList<String> all() {
    ImmutableList.Builder<String> all = ImmutableList.builder();
    nodes
        .asMap()
        .forEach((sentence, names) ->
            all.add(
                sentence.beforeNodes()
                    + " on "
                    + String.join(", ", names.stream().sorted().toList())
                    + ": "
                    + sentence.afterNodes()));
    if (leftOut) {
      all.add(
          "some values were not checked: a change has at most "
              + AgentValidationCall.MAX_CALLS
              + " checks");
    }
    return all.build();
  }

  private void add(ReconfiguredPrimitive one, String beforeNodes, String afterNodes) {
    nodes.put(
        new Sentence(beforeNodes, afterNodes),
        visibility.showsState(one.resource().configId())
            ? visibility.name(one.node().name())
            : AclVisibility.HIDDEN);
  }

  private String name(ReconfiguredPrimitive one) {
    return visibility.name(one.resource().configId());
  }

  private static String listed(List<String> names) {
    return names.size() <= 3
        ? String.join(", ", names)
        : names.getFirst() + " and " + (names.size() - 1) + " others";
  }

  /** Whether the user may see the parameters and the node. An agent's message can quote both. */
  private boolean showsValues(ReconfiguredPrimitive one) {
    if (visibility.showsCluster()) {
      return true;
    }
    Set<Map.Entry<String, String>> readable =
        visibility
            .seen()
            .descendants()
            .filter(part -> part.is(NvPair.TAG))
            .map(pair -> Map.entry(pair.attribute("name", ""), pair.attribute("value", "")))
            .collect(Collectors.toSet());
    return visibility.showsState(one.resource().configId())
        && visibility.shows(one.node().name())
        && readable.containsAll(one.wanted().parameters().entrySet());
  }
}
