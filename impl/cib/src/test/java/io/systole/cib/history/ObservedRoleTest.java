package io.systole.cib.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.kernel.NodeName;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The role that a history shows, and whether it proves that the node holds no more. */
final class ObservedRoleTest {

  private static final NodeName N1 = new NodeName("n1");

  @ParameterizedTest
  @CsvSource({
    "monitor=7, nothing exactly",
    "monitor=5, nothing exactly",
    "monitor=2, nothing exactly",
    "monitor=0, STARTED exactly",
    "monitor=190, STARTED exactly",
    "monitor=8, PROMOTED exactly",
    "monitor=9, PROMOTED",
    "monitor=1, STARTED",
    "start=0, STARTED",
    "start=1, STARTED",
    "start=0 monitor/10000=7, STARTED",
    "start=0 monitor/10000=8, PROMOTED",
    "start=0 monitor/10000=0 stop=0, nothing exactly",
    "stop=0 monitor/10000=0, STARTED",
    "stop=0 monitor/10000=7, nothing exactly",
    "start=0 stop=1, STARTED",
    "promote=1, PROMOTED",
    "promote=0 demote=0, STARTED exactly",
    "promote=0 demote=1, STARTED",
    "migrate_to:n1>n2=0, LEFT exactly",
    "migrate_to:n1>n2=1, STARTED",
    "migrate_from:n2>n1=0, STARTED"
  })
  void ofAHistory(String entries, String shown) {
    assertEquals(shown, words(ObservedRole.of(N1, history(entries), _ -> false)));
  }

  @ParameterizedTest
  @CsvSource({
    "stop=1, stop, nothing exactly",
    "stop=1, start, STARTED",
    "demote=1, demote, STARTED exactly",
    "monitor=1, monitor, nothing exactly",
    "monitor=0, monitor, STARTED exactly"
  })
  void anIgnoredFailureCountsAsASuccess(String entries, String ignored, String shown) {
    assertEquals(shown, words(ObservedRole.of(N1, history(entries), ignored::equals)));
  }

  @Test
  void theClaimOfAnExecutorCountsUntilThereIsAResult() {
    Element probed = history("monitor=7").with(ObservedRole.CLAIM, "promoted");
    assertEquals("nothing exactly", words(ObservedRole.of(N1, probed, _ -> false)));
    assertEquals(
        "PROMOTED", words(ObservedRole.of(N1, probed.withChildren(List.of()), _ -> false)));
  }

  @Test
  void devicesAndEmptyHistoriesShowNothing() {
    Element started = history("start=0");
    assertEquals("", words(ObservedRole.of(N1, started.with("class", "stonith"), _ -> false)));
    assertEquals("", words(ObservedRole.of(N1, started.withChildren(List.of()), _ -> false)));
  }

  private static Element history(String entries) {
    Element cib = CibBuilder.nodes("n1", "n2").ran("n1", "db", entries).build();
    return ResourceHistoryElements.of(cib, "db", N1);
  }

  private static String words(Optional<ObservedRole> seen) {
    return seen.map(
            one -> one.role().map(Enum::name).orElse("nothing") + (one.exact() ? " exactly" : ""))
        .orElse("");
  }
}
