package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProcessLayoutTest {
  private static final ImmutableList<String> ROLES =
      ImmutableList.of("messaging", "cib", "executor", "fencer", "controller");

  @Test
  void membershipAndAgentsStayOutOfTheCore() {
    ProcessLayout layout = new ProcessLayout(ROLES, true);
    assertEquals(
        List.of("messaging", "executor", "core"),
        layout.processes().stream().map(layout::program).toList());
    assertEquals(List.of("cib", "fencer", "controller"), layout.core());
  }

  @Test
  void withoutACoreEachRoleHasItsProcess() {
    ProcessLayout layout = new ProcessLayout(ROLES, false);
    assertEquals(ROLES, layout.processes().stream().map(layout::program).toList());
  }
}
