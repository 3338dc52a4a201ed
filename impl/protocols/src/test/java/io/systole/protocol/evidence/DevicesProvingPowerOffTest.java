package io.systole.protocol.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingConfigurationReader;
import io.systole.xml.Element;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DevicesProvingPowerOffTest {
  private static final NodeName NODE = new NodeName("n1");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | [[a], [b]] | true",
        "a,b | [[a, b]] | false",
        "a,b a | [[a, b], [a]] | true",
        "a,missing b | [[b]] | false",
        "a,storage | [] | false",
        "other unknown | [] | false"
      })
  void onlyWholeLevelsOfPowerDevicesCount(String levels, String sets, boolean firstSuffices) {
    FencingConfiguration configuration = configuration(levels);
    FenceDevice first = configuration.device("a").orElseThrow();
    assertEquals(
        sets,
        DevicesProvingPowerOff.of(configuration, NODE).stream()
            .map(set -> set.stream().map(FenceDevice::id).toList())
            .toList()
            .toString());
    assertEquals(
        firstSuffices,
        DevicesProvingPowerOff.areCutBy(configuration, first, new Aim(NODE, FencingAction.REBOOT)));
    assertFalse(
        DevicesProvingPowerOff.areCutBy(configuration, first, new Aim(NODE, FencingAction.ON)));
  }

  @ParameterizedTest
  @CsvSource({
    "fence_ipmilan, '', 1, true",
    "fence_sbd, '', 0, true",
    "fence_lpar, '', 0, true",
    "fence_ipmilan, unfencing, 0, false"
  })
  void aReportCountsOnlyFromAPowerSwitchThatWaitsUntilTheNodeIsOff(
      String agent, String provides, int witnesses, boolean fencingCounts) {
    FencingConfiguration configuration =
        FencingConfigurationReader.read(
            Element.of("devices").plus(device("a", agent, "n1").with("provides", provides)),
            new AgentAbilities(
                ImmutableSortedMap.of(agent, ImmutableSortedSet.of("off", "status")),
                ImmutableSortedSet.of()));
    FenceDevice device = configuration.device("a").orElseThrow();

    assertEquals(witnesses, DevicesProvingPowerOff.witnesses(configuration, NODE).size());
    assertEquals(
        fencingCounts,
        DevicesProvingPowerOff.areCutBy(configuration, device, new Aim(NODE, FencingAction.OFF)));
    assertEquals(provides.isEmpty(), device.restores());
  }

  private static FencingConfiguration configuration(String levels) {
    Element.Builder devices =
        Element.builder("devices")
            .child(device("a", "pdu", "n1"))
            .child(device("b", "pdu", "n1"))
            .child(device("other", "pdu", "n2"))
            .child(device("storage", "scsi", "n1"))
            .child(device("unknown", "new", "n1"));
    int index = 0;
    for (String level : Splitter.on(' ').omitEmptyStrings().split(levels)) {
      devices.child(
          Element.of(
              "level", "target", "n1", "index", Integer.toString(++index), "devices", level));
    }
    ImmutableSortedSet<String> actions = ImmutableSortedSet.of("off", "on", "status");
    return FencingConfigurationReader.read(
        devices.build(),
        new AgentAbilities(
            ImmutableSortedMap.of("pdu", actions, "scsi", actions), ImmutableSortedSet.of("scsi")));
  }

  private static Element device(String id, String agent, String target) {
    return Element.of("device", "id", id, "agent", agent, "targets", target);
  }
}
