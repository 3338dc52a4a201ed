package io.systole.daemons.supervisor;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Locale;
import java.util.stream.Collectors;

/** Builds the reports on the state of the supervisor and its roles. */
final class SupervisorReport {

  private SupervisorReport() {}

  static Element of(NodeName node, SupervisorState state, ProcessLayout layout) {
    Element.Builder report =
        Element.builder("supervisor-state")
            .attribute("node", node.value())
            .attribute("phase", word(state.phase()))
            .attribute("build", state.build())
            .attribute("installed", state.installed());
    for (String name : layout.roles()) {
      SupervisedRole role = state.role(layout.processOf(name)).orElseThrow();
      report.child(
          Element.builder("role")
              .attribute("name", name)
              .attribute("phase", word(role.phase()))
              .attribute("pid", role.pid())
              .attribute("build", role.build())
              .attribute("restarts", role.restarts())
              .build());
    }
    return report.build();
  }

  /** Returns the line that {@code systemctl status} shows. */
  static String line(SupervisorState state) {
    String troubles =
        state.roles().stream()
            .filter(role -> role.phase() != RolePhase.RUNNING)
            .map(role -> role.name() + " " + word(role.phase()))
            .collect(Collectors.joining(", "));
    return word(state.phase())
        + "; "
        + (troubles.isEmpty() ? "all daemons answer" : troubles)
        + "; restarts: "
        + state.roles().stream().mapToInt(SupervisedRole::restarts).sum();
  }

  private static String word(Enum<?> phase) {
    return phase.name().toLowerCase(Locale.ROOT);
  }
}
