package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The causes for which the stop of a resource may not be put off. */
class LedgerNameResolverTest {
  private final LedgerCib ledger =
      new LedgerCib(group("all", primitive("db")), primitive("vm", "remote-node=g"));
  private final CibBuilder cib =
      ledger
          .cib
          .ran("n1", "db", "start=0")
          .ran("n2", "vm", "start=0")
          .connected("n2", "g", "start=0");

  @Test
  void aHealthyResourceHasNone() {
    cib.ran("g", "app", "start=0").resources(primitive("app")).status("g", "shutdown", "1");
    assertEquals(List.of(), mustEnd());
  }

  @Test
  void aFailure() {
    cib.ran("n1", "db", "monitor/10000=7!");
    assertEquals(List.of("db"), mustEnd());
  }

  @Test
  void theFailureOfTheConnectionToItsGuest() {
    cib.ran("n2", "g", "monitor/30000=1!");
    assertEquals(List.of("vm", "g"), mustEnd());
  }

  @Test
  void aFailedStartOfTheConnectionToItsGuest() {
    cib.ran("n2", "g", "stop=0 start=1!");
    assertEquals(List.of("vm", "g"), mustEnd());
  }

  @Test
  void notTheFailureOfOtherContents() {
    cib.resources(monitored(primitive("app", "container=vm"), "interval=10s", "on-fail=restart"));
    cib.ran("n2", "app", "start=0 monitor/10000=7!");
    assertEquals(List.of("app"), mustEnd());
  }

  @Test
  void aDeletion() {
    cib.ran("n1", "gone", "start=0");
    assertEquals(List.of("gone"), mustEnd());
  }

  @Test
  void aShutdown() {
    cib.status("n1", "shutdown", "1");
    assertEquals(List.of("db"), mustEnd());
  }

  @Test
  void theLossOfItsNode() {
    cib.lost("n1");
    assertEquals(List.of("db"), mustEnd());
  }

  private List<String> mustEnd() {
    return ledger.read().present().resources().stream()
        .filter(LedgerNameResolver::mustEnd)
        .map(Resource::id)
        .toList();
  }
}
