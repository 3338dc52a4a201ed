package io.systole.node.validation;

import com.google.common.primitives.Ints;
import io.systole.kernel.OcfResult;
import io.systole.kernel.PlainText;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The result of a {@link AgentValidationCall}.
 *
 * @param exitCode the agent's exit code; empty if it has given no verdict, as after a timeout
 * @param reason the agent's message without secrets, or the reason why there is no verdict
 */
public record AgentValidationResult(Optional<Integer> exitCode, String reason) {

  public static final String TAG = "validated";

  /** The XML tag of a node's {@code validate-all} results, in the order of the requests. */
  public static final String ANSWER = "validation-results";

  /** Longer reasons are cut, because all results of a node must fit into one message. */
  private static final int MAX_REASON = 500;

  public static AgentValidationResult of(int exitCode, String reason) {
    return new AgentValidationResult(Optional.of(exitCode), reason);
  }

  public static AgentValidationResult unknown(String reason) {
    return new AgentValidationResult(Optional.empty(), reason);
  }

  /** Parses a result. The reason is sanitised, since a remote node may have sent any text. */
  public static AgentValidationResult read(Element result) {
    return new AgentValidationResult(
        result.attribute("rc-code").map(Ints::tryParse),
        PlainText.line(result.attribute("reason", "")));
  }

  public Element toXml() {
    int length = Math.min(MAX_REASON, reason.codePointCount(0, reason.length()));
    return Element.builder(TAG)
        .attribute("rc-code", exitCode.map(String::valueOf))
        .attribute("reason", reason.substring(0, reason.offsetByCodePoints(0, length)))
        .build();
  }

  public boolean accepts() {
    return exitCode.equals(Optional.of(OcfResult.OK));
  }

  /** Whether the agent has rejected the values. False if it has no {@code validate-all}. */
  public boolean rejects() {
    return exitCode.filter(rc -> rc != OcfResult.OK && rc != OcfResult.UNIMPLEMENTED).isPresent();
  }
}
