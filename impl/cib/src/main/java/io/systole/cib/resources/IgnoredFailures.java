package io.systole.cib.resources;

import io.systole.xml.Element;

/**
 * Finds the operations with {@code on-fail=ignore}. If such a stop, demotion or probe fails, the
 * ledger treats it as a success, and so may end the node's claim on the resource.
 */
public final class IgnoredFailures {

  private IgnoredFailures() {}

  /** Whether {@code on-fail} ignores failures of a resource's operation with interval 0. */
  public static boolean include(ResolvedConfiguration configuration, String id, String operation) {
    Element written = configuration.references().find(ActiveInstanceLimits.configuredId(id));
    Element primitive =
        written == null || !written.is("primitive")
            ? Element.of("primitive")
            : configuration.references().withTemplate(written);
    return OperationOptions.policy(configuration, primitive, operation, 0)
        .onFail(1)
        .matches("ignore|nothing");
  }
}
