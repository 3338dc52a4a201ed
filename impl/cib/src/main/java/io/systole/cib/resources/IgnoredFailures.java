package io.systole.cib.resources;

import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the operations with {@code on-fail=ignore}. With that value the administrator lets a failed
 * stop, demotion or probe end a claim.
 */
public final class IgnoredFailures {

  private static final String ON_FAIL = "on-fail";

  private IgnoredFailures() {}

  /** Whether the failure of an operation that runs once counts as its success. */
  public static boolean include(ResolvedConfiguration configuration, String id, String operation) {
    Element written = configuration.references().find(Allowances.configuredId(id));
    Element primitive =
        written == null || !written.is("primitive")
            ? Element.of("primitive")
            : configuration.references().withTemplate(written);
    List<Element> operations = configuration.references().operations(primitive);
    RuleInput input =
        ResourceOptions.about(primitive, configuration.input())
            .withOperation(new RuleInput.Operation(operation, 0));
    Map<String, String> options = new LinkedHashMap<>();
    operations.stream()
        .filter(op -> op.attribute("name", "").equals(operation) && !recurs(op))
        .findFirst()
        .ifPresent(op -> {
          options.putAll(op.attributes());
          configuration.sets().read(op, SetKind.OPTIONS, input, options);
        });
    configuration
        .element()
        .child("op_defaults")
        .ifPresent(all -> configuration.sets().read(all, SetKind.OPTIONS, input, options));
    return options.getOrDefault(ON_FAIL, "").matches("(?i)ignore|nothing");
  }

  private static boolean recurs(Element operation) {
    return Values.millis(operation.attribute("interval", "0")).orElse(0) > 0;
  }
}
