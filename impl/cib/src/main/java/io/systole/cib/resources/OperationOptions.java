package io.systole.cib.resources;

import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.FailurePolicy;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads an operation's options from its {@code <op>} element and from {@code op_defaults}. */
public final class OperationOptions {

  private OperationOptions() {}

  /**
   * Reads the options that the {@code <op>} itself sets, without the defaults.
   *
   * @param input the values that rules test, including the resource and the operation
   */
  public static Map<String, String> own(AttributeSets sets, Element op, RuleInput input) {
    Map<String, String> options = new LinkedHashMap<>(op.attributes());
    sets.read(op, SetKind.OPTIONS, input, options);
    return options;
  }

  /** The failure policy of an operation. The primitive must have its template applied. */
  public static FailurePolicy policy(
      ResolvedConfiguration configuration, Element primitive, String task, long intervalMillis) {
    RuleInput input =
        ResourceOptions.about(primitive, configuration.input())
            .withOperation(new RuleInput.Operation(task, intervalMillis));
    Map<String, String> options =
        configuration.references().operations(primitive).stream()
            .filter(op -> op.attribute("name", "").equals(task) && interval(op) == intervalMillis)
            .findFirst()
            .map(op -> own(configuration.sets(), op, input))
            .orElseGet(LinkedHashMap::new);
    Optional<Element> defaults = configuration.element().child("op_defaults");
    FailurePolicy.addDefaults(
        task,
        options,
        () ->
            defaults.ifPresent(
                all -> configuration.sets().read(all, SetKind.OPTIONS, input, options)));
    return new FailurePolicy(task, intervalMillis, OptionValues.of(options));
  }

  /** The interval of an {@code <op>}, in milliseconds. */
  public static long interval(Element op) {
    return Math.max(0, Values.millis(op.attribute("interval"), 0));
  }
}
