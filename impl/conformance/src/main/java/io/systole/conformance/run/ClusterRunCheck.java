package io.systole.conformance.run;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.primitives.Ints;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceProblem;
import java.util.List;
import java.util.Map;

/** Checks the traces of one cluster run against each other. Each line is read once. */
public final class ClusterRunCheck {
  private ClusterRunCheck() {}

  /**
   * Finds the contradictions between the steps of a run.
   *
   * @param traces the lines by file name, already accepted by {@link TraceReader}
   * @return the problems by file name, in the order of the lines
   */
  public static ImmutableListMultimap<String, TraceProblem> of(
      Map<String, ? extends List<String>> traces) throws JsonException {
    Findings findings = new Findings();
    List<CheckOfClusterTraces> checks =
        List.of(
            new MessageDeliveryCheck(findings),
            new ControllerRoutingCheck(findings),
            new EffectsMatchEventCheck(findings),
            new RoleMessageCheck(findings),
            new MutualExclusionCheck(findings),
            new RecoveryCheck(findings),
            new FailedOperationCheck(findings),
            new ConfirmedFencingCheck(findings),
            new CibAgreementCheck(findings),
            new StaleEpochCheck(findings),
            new FencingResultCheck(findings));
    for (Map.Entry<String, ? extends List<String>> trace : traces.entrySet()) {
      long number = 0;
      for (String text : ofRun(trace.getValue())) {
        TraceLine line =
            new TraceLine(
                new TracePosition(trace.getKey(), ++number), new TraceValue(Json.parse(text)));
        if (!line.machine().isEmpty()) {
          checks.forEach(check -> check.read(line));
        }
      }
    }
    checks.forEach(CheckOfClusterTraces::finish);
    return findings.byFile();
  }

  /** Cuts off the unrelated sample steps that end an example trace in {@code traces/suite}. */
  private static List<String> ofRun(List<String> lines) throws JsonException {
    if (lines.isEmpty()) {
      return lines;
    }
    TraceValue header = new TraceValue(Json.parse(lines.getFirst()));
    Integer first = Ints.tryParse(header.at("constants", TraceHeader.SINGLE_STEPS).text());
    return first == null ? lines : lines.subList(0, Math.clamp(first, 0, lines.size()));
  }

  /** Whether the trace is of one role of one node, and so is only a part of a cluster run. */
  public static boolean isOfOneRole(String header) throws JsonException {
    TraceValue fields = new TraceValue(Json.parse(header));
    return fields.at("constants", TraceHeader.PART).is("process")
        && fields.at("nodes").items().size() == 1
        && !fields.at("spec").text().contains(" ");
  }
}
