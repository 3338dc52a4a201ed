package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShutdownLockWriterTest {

  private static final Element DB = Element.of("lrm_resource", "id", "db");
  private static final Element LOCKED = DB.with("shutdown-lock", "1700000000");

  @Test
  void aStopBeforeAShutdownLeavesTheLockThatWasOrdered() {

    assertEquals(
        LOCKED, ShutdownLockWriter.written(DB, Optional.of("1700000000"), Optional.empty()));
    assertEquals(DB, ShutdownLockWriter.written(DB, Optional.empty(), Optional.of(DB)));
  }

  @Test
  void theLockLastsUntilTheResourceRunsAgain() {
    Element history = Element.of("lrm_resources").plus(DB).plus(DB.with("id", "web"));
    assertEquals(
        Element.of("lrm_resources").plus(LOCKED).plus(DB.with("id", "web")),
        ShutdownLockWriter.kept(history, state(LOCKED)));

    assertEquals(
        DB.with("shutdown-lock", "0"),
        ShutdownLockWriter.written(DB, Optional.empty(), Optional.of(LOCKED)));
  }

  @Test
  void theLockOutlastsTheHistoryAndTheProbe() {
    Element probe =
        Element.of("lrm_rsc_op", "id", "db_last_0", "operation", "monitor", "rc-code", "7");
    Element empty = Element.of("lrm_resources");
    assertEquals(empty.plus(LOCKED), ShutdownLockWriter.kept(empty, state(LOCKED.plus(probe))));
    assertEquals(
        DB.plus(probe),
        ShutdownLockWriter.written(DB.plus(probe), Optional.empty(), Optional.of(LOCKED)));
  }

  private static Optional<Element> state(Element resource) {
    return Optional.of(
        Element.of("node_state", "id", "2")
            .plus(Element.of("lrm", "id", "2").plus(Element.of("lrm_resources").plus(resource))));
  }
}
