package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnitStatesTest {

  @Test
  void eachParagraphIsAUnit() {
    UnitStates states =
        UnitStates.parse(
            """
            Id=corosync.service
            LoadState=loaded
            ActiveState=active
            SubState=running
            UnitFileState=enabled

            Id=systole.service
            LoadState=not-found
            ActiveState=inactive
            SubState=dead
            UnitFileState=
            """);
    assertEquals(
        List.of(
            new UnitStates.Unit("corosync.service", "loaded", "active", "running", "enabled"),
            new UnitStates.Unit("systole.service", "not-found", "inactive", "dead", "")),
        states.units());
    assertFalse(states.allActive());
  }
}
