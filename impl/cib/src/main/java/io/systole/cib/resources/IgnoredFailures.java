package io.systole.cib.resources;

import io.systole.xml.Element;

/**
 * Finds the operations with {@code on-fail=ignore}. With that value the administrator lets a failed
 * stop, demotion or probe end a claim.
 */
public final class IgnoredFailures {

  private IgnoredFailures() {}

  /** Whether the failure of a non-recurring operation counts as a success. */
  public static boolean include(ResolvedConfiguration configuration, String id, String operation) {
    Element written = configuration.references().find(Allowances.configuredId(id));
    Element primitive =
        written == null || !written.is("primitive")
            ? Element.of("primitive")
            : configuration.references().withTemplate(written);
    return OperationOptions.policy(configuration, primitive, operation, 0)
        .onFail(1)
        .matches("ignore|nothing");
  }
}
