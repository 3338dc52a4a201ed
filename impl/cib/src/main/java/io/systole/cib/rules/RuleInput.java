package io.systole.cib.rules;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The values on which a rule is evaluated.
 *
 * @param nowEpochSeconds the time
 * @param zone the time zone for hours, days and dates without an offset
 * @param node the attributes of the node, or null if the rule is not evaluated for a node
 * @param parameters a resource's parameters, for {@code value-source="param"}
 * @param meta a resource's meta-attributes, for {@code value-source="meta"}
 * @param resource the agent of the resource
 * @param operation the operation
 * @param matches the capture groups of a resource pattern, the whole match first
 */
@RecordBuilder
public record RuleInput(
    long nowEpochSeconds,
    ZoneId zone,
    @Nullable Map<String, String> node,
    Map<String, String> parameters,
    Map<String, String> meta,
    Optional<Agent> resource,
    Optional<Operation> operation,
    ImmutableList<String> matches)
    implements RuleInputBuilder.With {

  /** The agent that a {@code rsc_expression} compares. */
  public record Agent(String standard, String provider, String type) {

    /** Reads the agent from a resource's element in the configuration or the status. */
    public static Agent of(Element resource) {
      return new Agent(
          resource.attribute("class", ""),
          resource.attribute("provider", ""),
          resource.attribute("type", ""));
    }
  }

  /** The operation that an {@code op_expression} compares. */
  public record Operation(String name, long intervalMillis) {}

  public static RuleInput at(long nowEpochSeconds, ZoneId zone) {
    return new RuleInput(
        nowEpochSeconds,
        zone,
        null,
        ImmutableMap.of(),
        ImmutableMap.of(),
        Optional.empty(),
        Optional.empty(),
        ImmutableList.of());
  }

  public RuleInput withResource(Agent agent) {
    return withResource(Optional.of(agent));
  }

  public RuleInput withOperation(Operation newOperation) {
    return withOperation(Optional.of(newOperation));
  }

  public RuleInput withValues(Map<String, String> newParameters, Map<String, String> newMeta) {
    return withParameters(newParameters).withMeta(newMeta);
  }
}
