package io.systole.cib.resources;

import io.systole.xml.Element;

/**
 * Finds the operations with {@code on-fail=ignore}. With this option, the ledger treats a failed
 * stop, demotion or probe as a success. So the failure can end the node's claim on the resource.
 */
public final class IgnoredFailures {

  private IgnoredFailures() {}

  /** Whether the cluster ignores failures of this non-recurring operation of a resource. */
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
