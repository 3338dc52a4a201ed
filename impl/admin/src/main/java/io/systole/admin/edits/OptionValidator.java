package io.systole.admin.edits;

import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.SpellingSuggestions;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionDefinition;
import io.systole.cib.options.OptionScope;
import java.util.Map;
import java.util.Optional;

/** Checks names and values against the table of options. An empty value (a removal) is accepted. */
public final class OptionValidator {

  private static final String FORCE = " --force accepts it.";

  private OptionValidator() {}

  /** Checks the values, and fails on any name that is no option. */
  static void requireKnown(OptionScope scope, Map<String, String> values) throws AdminException {
    for (Map.Entry<String, String> pair : values.entrySet()) {
      if (!pair.getValue().isEmpty() && scope.find(pair.getKey()).isEmpty()) {
        throw unknown(scope, pair.getKey());
      }
    }
    requirePlausible(scope, values);
  }

  /** Accepts an unknown name unless it looks like a typo: people keep notes in meta-attributes. */
  static void requirePlausible(OptionScope scope, Map<String, String> values)
      throws AdminException {
    for (Map.Entry<String, String> pair :
        Maps.filterValues(values, value -> !value.isEmpty()).entrySet()) {
      Optional<CibOption> option = scope.find(pair.getKey());
      if (option.isPresent()) {
        requireValue(option.get().facts(), pair.getKey(), pair.getValue());
      } else if (SpellingSuggestions.suggest(pair.getKey(), scope.names().keySet()).isPresent()) {
        throw unknown(scope, pair.getKey());
      }
    }
  }

  /**
   * A warning if an option's name or value looks wrong. Only the CIB sections for cluster options
   * and defaults are checked.
   */
  public static Optional<String> warning(String section, String name, String value) {
    try {
      for (SetOptions.Scope scope : SetOptions.Scope.values()) {
        if (scope.section().equals(section)
            && !value.startsWith("value+")
            && !value.equals("#default")) {
          requirePlausible(scope.options(), Map.of(name, value));
        }
      }
      return Optional.empty();
    } catch (AdminException mistake) {
      return Optional.of("warning: " + mistake.getMessage() + ". " + mistake.remedy());
    }
  }

  private static void requireValue(OptionDefinition facts, String name, String value)
      throws AdminException {
    if (!facts.accepts(value)) {
      String near =
          SpellingSuggestions.suggest(value, facts.choices())
              .map(one -> "Did you mean " + one + "? ")
              .orElse("");
      throw new AdminException(
          Kind.INVALID_PARAMETER,
          "'" + value + "' is no value of " + name,
          near + "Write " + facts.allowed() + ".");
    }
  }

  private static AdminException unknown(OptionScope scope, String name) {
    String remedy =
        scope == OptionScope.CLUSTER && OptionScope.RESOURCE.find(name).isPresent()
            ? "It is an option of resources: add --resource-defaults."
            : scope == OptionScope.CLUSTER && OptionScope.OPERATION.find(name).isPresent()
                ? "It is an option of operations: add --operation-defaults."
                : SpellingSuggestions.suggest(name, scope.names().keySet())
                    .map(near -> "Did you mean " + near + "?")
                    .orElse("See: systole options " + scope.word() + "." + FORCE);
    return new AdminException(
        Kind.NO_SUCH, "there is no " + scope.noun() + " '" + name + "'", remedy);
  }
}
