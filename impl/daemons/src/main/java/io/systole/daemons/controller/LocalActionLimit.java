package io.systole.daemons.controller;

import com.google.common.primitives.Ints;
import io.systole.cib.values.Values;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.PacemakerEnvironment;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.status.NodeActionLimits;
import java.util.Optional;

/** Reads {@code PCMK_node_action_limit} (Pacemaker Explained, "Host-Local Configuration"). */
final class LocalActionLimit {

  private LocalActionLimit() {}

  static OrderAdmissionLimits.Places of(RoleContext context) {
    String text =
        PacemakerEnvironment.value(context.configuration(), NodeActionLimits.VARIABLE)
            .orElse("")
            .strip();
    Optional<Long> limit = Values.strictNumber(text).filter(number -> number >= 0);
    if (limit.isEmpty() && !text.isEmpty()) {
      context
          .log()
          .warning(
              NodeActionLimits.VARIABLE
                  + " is ignored: give a number of actions, not '"
                  + text
                  + "'");
    }
    return NodeActionLimits.of(
        Ints.saturatedCast(limit.orElse(0L)), context.platform().processors());
  }
}
