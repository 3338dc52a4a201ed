package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.protocol.watchdog.WatchdogPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the watchdog of {@code n1} becomes known to the cluster, and when it keeps the node out. */
class WatchdogAttributesTest {

  private static final NodeName SELF = RemoteCibs.SELF;

  @ParameterizedTest
  @CsvSource({
    // The node's timeout; its attributes; the timeout in the configuration.
    "15, '', '', watchdog-reset-time=39s watchdog-timeout=15s",
    "15, watchdog-timeout=15s, '', watchdog-reset-time=39s",
    "15, watchdog-reset-time=39s watchdog-timeout=15s, '', ''",
    "0, '', '', ''",
    "0, watchdog-timeout=15s, '', watchdog-timeout=0",
    "0, '', watchdog-timeout=15s, watchdog-timeout=0"
  })
  void aNodeCorrectsItsAttributes(int timeout, String attributes, String recorded, String updates)
      throws Exception {
    StatusState state =
        state("0", recorded)
            .withAttributes(Optional.of(ImmutableSortedMap.of(SELF, pairs(attributes))));

    List<StatusEffect> expected = new ArrayList<>();
    pairs(updates)
        .forEach((name, value) ->
            expected.add(new StatusEffect.UpdateAttribute(SELF, name, Optional.of(value))));
    assertEquals(
        expected,
        WatchdogAttributes.announce(
            state, SELF, Duration.ofSeconds(timeout), Duration.ofSeconds(39)));
  }

  @ParameterizedTest
  @CsvSource({
    "15, 0, ''",
    "0, 0, ''",
    "15, 30s, ''",
    "15, -1, ''",
    "15, 29s, 'is 29s, but this node''s watchdog takes 15s; set the option to 30s'",
    "0, -1, has no watchdog"
  })
  void aWatchdogHasToBeTwiceAsFastAsTheOption(int timeout, String option, String reason)
      throws Exception {
    String conflict =
        WatchdogPolicy.of(state(option, "").options())
            .conflict(Duration.ofSeconds(timeout))
            .orElse("");

    assertEquals(reason.isEmpty(), conflict.isEmpty(), conflict);
    assertTrue(conflict.contains(reason), conflict);
  }

  private static StatusState state(String option, String recorded) throws Exception {
    StringBuilder known = new StringBuilder();
    pairs(recorded)
        .forEach((name, value) ->
            known.append("<nvpair id='a' name='%s' value='%s'/>".formatted(name, value)));
    String configuration =
        """
        <crm_config><cluster_property_set id='options'>
          <nvpair id='o' name='stonith-watchdog-timeout' value='%s'/>
        </cluster_property_set></crm_config>
        <nodes><node id='1' uname='n1'>
          <instance_attributes id='n'>%s</instance_attributes>
        </node></nodes>
        """
            .formatted(option, known);
    return RemoteCibs.configured(configuration, "");
  }

  private static ImmutableSortedMap<String, String> pairs(String text) {
    return ImmutableSortedMap.copyOf(
        Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text));
  }
}
