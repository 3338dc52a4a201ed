package io.systole.protocol.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the meaning of device parameters. */
class FencingConfigurationReaderTest {

  private static final NodeName N1 = new NodeName("n1");

  @Test
  void parametersAreUnderstood() throws XmlException {
    FenceDevice device =
        read(
            """
            <device id='d' agent='fence_x' targets='n3' priority='5' verified='true'>
              <param name='pcmk_host_list' value='n1, n2'/>
              <param name='pcmk_host_map' value='n1:7;n4=8'/>
              <param name='pcmk_off_timeout' value='2min'/>
              <param name='pcmk_off_retries' value='4'/>
              <param name='pcmk_delay_base' value='1s'/>
              <param name='pcmk_delay_max' value='2500ms'/>
              <param name='pcmk_action_limit' value='-1'/>
              <param name='ip' value='10.0.0.1'/>
            </device>
            """,
            AgentAbilities.UNKNOWN);
    assertEquals(DeviceTargetDiscovery.STATIC_LIST, device.hosts().check());
    assertEquals(4, device.hosts().listed().size());
    assertEquals("7", device.hosts().port(N1));
    assertEquals("n2", device.hosts().port(new NodeName("n2")));
    assertEquals(
        new ActionTerms(Duration.ofMinutes(2), 4), device.actions().get(FencingAction.OFF));
    assertEquals(FenceDevice.DEFAULT_TERMS, device.actions().get(FencingAction.ON));
    assertEquals(new DelayRange(Duration.ofSeconds(1), Duration.ofMillis(2500)), device.delay());
    assertEquals(0, device.actionLimit());
    assertEquals(5, device.priority());
    assertTrue(device.verified());
    assertEquals("10.0.0.1", device.parameters().get("ip"));
  }

  @Test
  void agentsWordCountsForActionsAndHostCheck() throws XmlException {
    AgentAbilities abilities =
        new AgentAbilities(
            ImmutableSortedMap.of("fence_x", ImmutableSortedSet.of("off", "status", "metadata")),
            ImmutableSortedSet.of());
    FenceDevice device = read("<device id='d' agent='fence_x'/>", abilities);
    assertEquals(ImmutableSortedSet.of(FencingAction.OFF), device.actions().keySet());
    assertEquals(DeviceTargetDiscovery.STATUS, device.hosts().check());
    assertTrue(device.can(FencingAction.REBOOT), "off is enough of a reboot");
  }

  @Test
  void onlyWhatIsKnownToSwitchPowerMayTurnOnAgain() throws XmlException {
    ImmutableSortedSet<String> actions = ImmutableSortedSet.of("off", "on");
    AgentAbilities abilities =
        new AgentAbilities(
            ImmutableSortedMap.of("fence_pdu", actions, "fence_san", actions),
            ImmutableSortedSet.of("fence_san"));
    assertTrue(read("<device id='d' agent='fence_pdu'/>", abilities).restores());
    assertFalse(read("<device id='d' agent='fence_san'/>", abilities).restores());
    assertFalse(read("<device id='d' agent='fence_new'/>", abilities).restores());
  }

  @ParameterizedTest
  @CsvSource({
    "pcmk_reboot_action, off, false",
    "pcmk_reboot_action, poweroff, false",
    "action, off, false",
    "pcmk_reboot_action, cycle, true",
    "action, reboot, true"
  })
  void aDeviceWhoseRebootIsOffLeavesTheNodeOff(String name, String value, boolean restores)
      throws XmlException {
    AgentAbilities abilities =
        new AgentAbilities(
            ImmutableSortedMap.of("fence_pdu", ImmutableSortedSet.of("off", "on")),
            ImmutableSortedSet.of());
    String param = "<param name='" + name + "' value='" + value + "'/>";
    FenceDevice device = read("<device id='d' agent='fence_pdu'>" + param + "</device>", abilities);
    assertEquals(restores, device.restores());
  }

  @Test
  void mappedActionIsLookedForByTheAgentsWord() throws XmlException {
    AgentAbilities abilities =
        new AgentAbilities(
            ImmutableSortedMap.of("fence_x", ImmutableSortedSet.of("cut")),
            ImmutableSortedSet.of());
    FenceDevice device =
        read(
            "<device id='d' agent='fence_x'><param name='pcmk_off_action' value='cut'/></device>",
            abilities);
    assertEquals(ImmutableSortedSet.of(FencingAction.OFF), device.actions().keySet());
  }

  @Test
  void levelsComeInTheOrderOfTheirIndex() throws XmlException {
    Element devices =
        Xml.parse(
            "<devices><level target='n1' index='2' devices='c'/>"
                + "<level target='n1' index='1' devices='a,b'/></devices>");
    FencingConfiguration read = FencingConfigurationReader.read(devices, AgentAbilities.UNKNOWN);
    assertEquals(
        ImmutableList.of(
            new FencingLevel(ImmutableList.of("a", "b")), new FencingLevel(ImmutableList.of("c"))),
        read.levels(N1));
    assertEquals(ImmutableList.of(FencingLevel.ANY_DEVICE), read.levels(new NodeName("n2")));
  }

  @Test
  void whatCannotBeUsedCountsAsTheDefault() throws XmlException {
    FenceDevice device =
        read(
            """
            <device id='d' agent='fence_x'>
              <param name='pcmk_off_timeout' value='soon'/>
              <param name='pcmk_on_timeout' value='99999999h'/>
              <param name='pcmk_off_retries' value='some'/>
              <param name='pcmk_host_check' value='maybe'/>
              <param name='pcmk_delay_base' value='soon'/>
              <param name='pcmk_action_limit' value='many'/>
            </device>
            """,
            AgentAbilities.UNKNOWN);
    assertEquals(FenceDevice.DEFAULT_TERMS, device.actions().get(FencingAction.OFF));
    assertEquals(new ActionTerms(Duration.ofDays(1), 2), device.actions().get(FencingAction.ON));
    assertEquals(DeviceTargetDiscovery.DYNAMIC_LIST, device.hosts().check());
    assertEquals(DelayRange.NONE, device.delay());
    assertEquals(1, device.actionLimit());
  }

  @Test
  void outletsMayHaveEscapedCharacters() throws XmlException {
    FenceDevice device =
        read(
            "<device id='d' agent='fence_x'><param name='pcmk_host_map'"
                + " value='n1:outlet\\ 2; n2:a\\:b\\;c n3=7:8'/></device>",
            AgentAbilities.UNKNOWN);
    assertEquals("outlet 2", device.hosts().port(N1));
    assertEquals("a:b;c", device.hosts().port(new NodeName("n2")));
    assertEquals("7:8", device.hosts().port(new NodeName("N3")));
    assertTrue(device.hosts().include(new NodeName("N3")));
  }

  @Test
  void delaysMayDifferFromNodeToNode() throws XmlException {
    FenceDevice device =
        read(
            """
            <device id='d' agent='fence_x'>
              <param name='pcmk_delay_base' value='n1:0s;n2:10s'/>
              <param name='pcmk_delay_max' value='4s'/>
            </device>
            """,
            AgentAbilities.UNKNOWN);
    Duration four = Duration.ofSeconds(4);
    assertEquals(new DelayRange(Duration.ZERO, four), device.delay().of(N1));
    assertEquals(new DelayRange(four, four), device.delay().of(new NodeName("n2")));
    assertEquals(new DelayRange(Duration.ZERO, four), device.delay().of(new NodeName("n3")));
  }

  @ParameterizedTest
  @CsvSource({
    "pcmk_host_map, n1, pcmk_host_map has 'n1'; a mapping is NODE:VALUE",
    "pcmk_host_map, n2:5;n1:, pcmk_host_map has 'n1:'; a mapping is NODE:VALUE",
  })
  void aMistakeDisablesItsDeviceOnly(String name, String value, String reason) throws XmlException {
    Element devices =
        Xml.parse(
            "<devices><device id='d' agent='fence_x'><param name='"
                + name
                + "' value='"
                + value
                + "'/></device><device id='e' agent='fence_x'/></devices>");
    List<String> mistakes = new ArrayList<>();
    FencingConfiguration read =
        FencingConfigurationReader.read(devices, AgentAbilities.UNKNOWN, mistakes::add);
    assertEquals(ImmutableSortedSet.of("e"), read.devices().keySet());
    assertEquals(ImmutableList.of("fence device d is not used: " + reason), mistakes);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 9})
  void levelHasAnIndexOfOneToNine(int index) throws XmlException {
    assertEquals(
        ImmutableList.of(new FencingLevel(ImmutableList.of("a"))), readLevel(index).levels(N1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void levelWithAnotherIndexIsLeftOut(int index) throws XmlException {
    assertEquals(ImmutableList.of(FencingLevel.ANY_DEVICE), readLevel(index).levels(N1));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 60000",
    "1ms, 1",
    "86399s, 86399000",
    "24h, 86400000",
    "86401s, 86400000",
    "25h, 86400000"
  })
  void agentHasSomeTimeAndAtMostADay(String written, long millis) throws XmlException {
    FenceDevice device =
        read(
            "<device id='d' agent='fence_x'><param name='pcmk_off_timeout' value='"
                + written
                + "'/></device>",
            AgentAbilities.UNKNOWN);
    assertEquals(
        new ActionTerms(Duration.ofMillis(millis), 2, !written.equals("0")),
        device.actions().get(FencingAction.OFF));
  }

  private static FencingConfiguration readLevel(int index) throws XmlException {
    Element devices =
        Xml.parse("<devices><level target='n1' index='" + index + "' devices='a'/></devices>");
    return FencingConfigurationReader.read(devices, AgentAbilities.UNKNOWN);
  }

  private static FenceDevice read(String device, AgentAbilities abilities) throws XmlException {
    Element devices = Xml.parse("<devices>" + device + "</devices>");
    return FencingConfigurationReader.read(devices, abilities).device("d").orElseThrow();
  }
}
