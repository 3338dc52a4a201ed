package io.systole.admin.edits;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.NameSuggestions;
import java.util.List;
import java.util.Map;

/**
 * Checks the attributes of constraints and operations that allow only a few values. The schema
 * refuses the same values, but later, and without naming the place in a file.
 */
final class EnumAttributeValidator {

  private static final ImmutableMap<String, String> VALUES =
      ImmutableMap.of(
          "role|rsc-role|with-rsc-role", "Started Stopped Promoted Unpromoted Master Slave",
          "kind", "Mandatory Optional Serialize",
          "first-action|then-action", "start stop promote demote",
          "loss-policy", "stop demote fence freeze",
          "resource-discovery", "always never exclusive",
          "on-fail", "restart ignore block stop demote standby fence restart-container",
          "symmetrical|require-all|enabled|record-pending", "true false 1 0");

  private EnumAttributeValidator() {}

  /** Checks the settings. An empty value is accepted, because it removes a setting. */
  static void check(Map<String, String> settings) throws AdminException {
    for (Map.Entry<String, String> pair : settings.entrySet()) {
      for (Map.Entry<String, String> known : VALUES.entrySet()) {
        if (pair.getKey().matches(known.getKey()) && !pair.getValue().isEmpty()) {
          require(pair.getKey(), pair.getValue(), Splitter.on(' ').splitToList(known.getValue()));
        }
      }
    }
  }

  private static void require(String name, String value, List<String> allowed)
      throws AdminException {
    if (!allowed.contains(value)) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "'" + value + "' is no value of " + name,
          allowed.stream()
              .filter(value::equalsIgnoreCase)
              .findFirst()
              .map(right -> "Write " + name + "=" + right + ".")
              .orElseGet(() -> NameSuggestions.sentence(value, allowed)));
    }
  }
}
