package io.systole.node.validation;

import com.google.common.primitives.Ints;
import io.systole.kernel.OcfResult;
import io.systole.kernel.PlainText;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The result of a {@link ValidationCall}.
 *
 * @param exitCode of the agent; empty if it has given no verdict, as after a timeout
 * @param reason the agent's words without secrets, or why there is no verdict
 */
public record ValidationResult(Optional<Integer> exitCode, String reason) {

  public static final String TAG = "validated";

  /** A node's answer to the question. It has a result for each of its calls, in their order. */
  public static final String ANSWER = "validation-results";

  /** The results of all calls share one message of the controllers' group. */
  private static final int MAX_REASON = 500;

  public static ValidationResult of(int exitCode, String reason) {
    return new ValidationResult(Optional.of(exitCode), reason);
  }

  public static ValidationResult unknown(String reason) {
    return new ValidationResult(Optional.empty(), reason);
  }

  /** A remote node may have sent any text. */
  public static ValidationResult read(Element result) {
    return new ValidationResult(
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

  /** An agent that lacks the action neither accepts nor rejects. */
  public boolean rejects() {
    return exitCode.filter(rc -> rc != OcfResult.OK && rc != OcfResult.UNIMPLEMENTED).isPresent();
  }
}
