package io.systole.cib.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of "When an operation fails". */
final class FailurePolicyTest {

  @ParameterizedTest
  @CsvSource({
    // operation, its options, the defaults, its fail count, tolerated failures, on-fail
    "monitor, '', '', 5, 0, ''",
    "monitor, max-fail-ignore=INFINITY, '', 5, 1000000, ''",
    "monitor, max-fail-ignore=-1, '', 5, 0, ''",
    "monitor, max-fail-restart=2, '', 2, 0, ''",
    "monitor, max-fail-restart=2, '', 3, 0, migrate",
    "monitor, max-fail-restart=2 on-fail=fence, '', 2, 0, ''",
    "monitor, max-fail-restart=2 on-fail=fence, '', 3, 0, fence",
    "monitor, fail-escalation=Stop, '', 0, 0, stop",
    "monitor, fail-escalation=demote, '', 1, 0, ''",
    "monitor, fail-escalation=demote role=Master, '', 1, 0, demote",
    "monitor, on-fail=block, max-fail-restart=2 fail-escalation=fence, 1, 0, block",
    "monitor, on-fail=restart, fail-escalation=standby, 1, 0, standby",
    "start, '', max-fail-ignore=2, 1, 0, ''",
    "start, max-fail-restart=2, '', 1, 2, migrate",
    "stop, '', max-fail-restart=INFINITY fail-escalation=ban, 1, 10, ''",
    "stop, on-fail=block, max-fail-restart=1 fail-escalation=fence, 1, 1, block",
    "stop, fail-escalation=fence, on-fail=ignore, 1, 0, fence",
    "migrate_to, '', max-fail-restart=1 fail-escalation=fence, 1, 0, ''",
  })
  void givesTheResponse(
      String task, String own, String defaults, int counted, int tolerated, String onFail) {
    Map<String, String> options = pairs(own);
    FailurePolicy.addDefaults(task, options, () -> pairs(defaults).forEach(options::putIfAbsent));
    FailurePolicy policy =
        new FailurePolicy(task, task.equals("monitor") ? 10_000 : 0, OptionValues.of(options));
    assertEquals(tolerated, policy.tolerated());
    assertEquals(onFail, policy.onFail(counted));
  }

  @Test
  void addsEachTryAndItsPause() {
    OptionValues options = OptionValues.of(pairs("max-fail-ignore=12 max-fail-restart=2"));
    assertEquals(2 * 7000, new FailurePolicy("stop", 0, options).addedMillis(5000));
    assertEquals(
        10 * 7000 + 2 * 35_000, new FailurePolicy("monitor", 30_000, options).addedMillis(5000));
  }

  private static Map<String, String> pairs(String text) {
    return new LinkedHashMap<>(
        Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text));
  }
}
