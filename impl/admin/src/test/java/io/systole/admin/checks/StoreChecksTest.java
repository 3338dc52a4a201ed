package io.systole.admin.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.FenceHistory;
import io.systole.admin.store.StoreUsage;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Xml;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for leases, against the settings of fencing and the leases in use. */
final class StoreChecksTest {
  private static final StoreFailoverTime PAUSE =
      new StoreFailoverTime(Duration.ofMillis(2200), Duration.ofSeconds(20));

  private static String pairs(String all) {
    return Splitter.on(' ')
        .omitEmptyStrings()
        .splitToStream(all)
        .map(pair -> pair.replaceFirst("(.*)=(.*)", "<nvpair id='$1' name='$1' value='$2'/>"))
        .collect(Collectors.joining());
  }

  private static FenceHistory.Fencing fenced(int seconds) {
    return new FenceHistory.Fencing(
        "id",
        "b",
        "reboot",
        FenceHistory.Status.OK,
        Optional.of("a"),
        "controller",
        "a",
        Optional.of(Instant.EPOCH),
        Optional.of(Instant.ofEpochSecond(seconds)),
        "");
  }

  private static List<String> remedies(String key, long seconds, Map<String, String> keys)
      throws AdminException {
    Findings out = new Findings();
    new StoreChecks(PAUSE, out)
        .leases(
            List.of(new StoreUsage.Held(key, seconds)),
            name -> Optional.ofNullable(keys.get(name)));
    return out.ofCluster().findings().stream()
        .filter(one -> one.id().equals(Check.LEASE_TIME.id()))
        .map(one -> one.expected() + ": " + one.remedy())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', 0, 5",
    "pcmk_delay_base=15, '', 0, 20",
    "pcmk_delay_base=a:0;b:7s pcmk_delay_max=10s, '', 0, 15",
    "pcmk_delay_max=10s delay=3 power_wait=4, priority-fencing-delay=20s, 0, 42",
    "'', stonith-watchdog-timeout=30s, 0, 30",
    "pcmk_delay_base=2, '', 19, 19"
  })
  void aFencingTakesItsDelaysAndItsDevice(String device, String options, int last, int seconds)
      throws Exception {
    String cib =
        "<cib validate-with='pacemaker-3.9'><configuration><crm_config>"
            + ("<cluster_property_set id='o'>" + pairs(options) + "</cluster_property_set>")
            + "</crm_config><nodes/><resources><primitive id='p' class='stonith' type='fence_x'>"
            + ("<instance_attributes id='i'>" + pairs(device) + "</instance_attributes>")
            + "</primitive></resources><constraints/></configuration><status/></cib>";
    FenceHistory history = new FenceHistory(ImmutableList.of(fenced(300), fenced(last)));
    assertEquals(
        Duration.ofSeconds(seconds),
        StoreFailoverTime.fencing(Services.present(Xml.parse(cib)), history));
  }

  @Test
  void aLeaseNeedsTwiceThePause() throws AdminException {
    assertTrue(remedies("job/1", 45, Map.of()).getFirst().startsWith("at least 46 s"));
    assertEquals(List.of(), remedies("job/1", 46, Map.of()));
    assertEquals(List.of(), remedies("/registry/masterleases/10.0.0.1", 15, Map.of()));
  }

  @Test
  void patroniHasToRetryForLongerThanThePause() throws AdminException {
    String leader = "/service/db/leader";
    String settings = "/service/db/config";
    assertEquals(
        List.of("at least 24: patronictl edit-config -s retry_timeout=24 -s ttl=58"),
        remedies(leader, 50, Map.of(settings, "{\"ttl\":50}")));
    assertEquals(List.of(), remedies(leader, 60, Map.of(settings, "{\"retry_timeout\":24}")));
    assertEquals(List.of(), remedies(leader, 60, Map.of(settings, "of another program")));
  }
}
