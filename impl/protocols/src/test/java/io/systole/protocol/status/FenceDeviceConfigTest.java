package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fencer gets the devices and levels that the scheduler counts on. */
class FenceDeviceConfigTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final long NOW = 1_700_000_000L;

  private static final String NODES =
      "<nodes><node id='1' uname='n1'><instance_attributes id='a1'>"
          + "<nvpair id='a1-s' name='site' value='east'/></instance_attributes></node>"
          + "<node id='2' uname='n2'/><node id='10' uname='n10'/></nodes>";

  private static Element devices(String resources, String rest) {
    try {
      Cib read =
          Cib.of(
              Xml.parse(
                  "<cib><configuration><crm_config/>"
                      + NODES
                      + "<resources>"
                      + resources
                      + "</resources>"
                      + rest
                      + "</configuration></cib>"));
      return FenceDeviceConfig.devices(read, NOW, N1);
    } catch (XmlException | CibException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Element only(String resources) {
    ImmutableList<Element> found = devices(resources, "").children("device");
    assertEquals(1, found.size(), found::toString);
    return found.getFirst();
  }

  private static String parameter(Element device, String name) {
    return device.children("param").stream()
        .filter(param -> param.attribute("name", "").equals(name))
        .map(param -> param.attribute("value", ""))
        .collect(Collectors.joining(","));
  }

  private static String device(String content) {
    return "<primitive id='d' class='stonith' type='fence_x'>" + content + "</primitive>";
  }

  private static String set(String kind, String attributes, String name, String value) {
    return "<%s %s><nvpair id='%s-%s' name='%s' value='%s'/></%s>"
        .formatted(kind, attributes, name, value, name, value, kind);
  }

  @Test
  void namesOfNodesCountInAnyLetterCase() {
    String ban =
        "<constraints><rsc_location id='l' rsc='d' node='N1' score='-INFINITY'/></constraints>";
    assertEquals(0, devices(device(""), ban).children("device").size());

    String levels =
        "<fencing-topology><fencing-level id='a' target='N2' index='1' devices='d'/>"
            + "<fencing-level id='b' target='n2' index='2' devices='d'/></fencing-topology>";
    assertEquals(
        ImmutableList.of("n2", "n2"),
        devices(device(""), levels).children("level").stream()
            .map(level -> level.attribute("target", ""))
            .toList());
  }

  @Test
  void aRemoteNodeHasTheAttributesOfItsEntryInAnotherLetterCase() throws Exception {
    String cib =
        """
        <cib><configuration>
          <nodes><node id='FAR' uname='FAR' type='remote'>%s</node></nodes>
          <resources><primitive id='far' class='ocf' provider='pacemaker' type='remote'/></resources>
          <fencing-topology>
            <fencing-level id='l' target-attribute='rack' target-value='1' index='1' devices='a,b'/>
          </fencing-topology>
        </configuration></cib>
        """
            .formatted(set("instance_attributes", "id='i'", "rack", "1"));
    assertEquals(
        ImmutableList.of(Element.of("level", "target", "far", "index", "1", "devices", "a,b")),
        FenceDeviceConfig.devices(Cib.of(Xml.parse(cib)), NOW, N1).children("level"));
  }

  @Test
  void aDeviceMayBeMadeFromATemplate() {
    Element device =
        only(
            "<template id='t' class='stonith' type='fence_x'>"
                + set("instance_attributes", "id='i'", "ip", "10.0.0.1")
                + "</template><primitive id='d' template='t'/>");
    assertEquals("d", device.id());
    assertEquals("fence_x", device.attribute("agent", ""));
    assertEquals("10.0.0.1", parameter(device, "ip"));
  }

  @Test
  void parametersForAnotherNodeAreLeftOut() {
    String rule =
        "<rule id='r'><expression id='e' attribute='#uname' operation='eq' value='n9'/></rule>";
    String other =
        set("instance_attributes", "id='i9' score='5'", "ip", "9").replace("<nv", rule + "<nv");
    Element device = only(device(other + set("instance_attributes", "id='i'", "ip", "1")));
    assertEquals("1", parameter(device, "ip"));
  }

  @Test
  void aSetMayStandForAnother() {
    Element device =
        only(
            "<primitive id='p' class='ocf' provider='x' type='y'>"
                + set("instance_attributes", "id='shared'", "ip", "1")
                + "</primitive>"
                + device("<instance_attributes id-ref='shared'/>"));
    assertEquals("1", parameter(device, "ip"));
  }

  @Test
  void theTargetRoleOfTheGreaterScoreCounts() {
    String started = set("meta_attributes", "id='m1' score='1'", "target-role", "Started");
    String stopped = set("meta_attributes", "id='m2' score='2'", "target-role", "Stopped");
    assertTrue(devices(device(started + stopped), "").children().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<rsc_location id='l' rsc='d' node='n1' score='-INFINITY'/>",
        "<rsc_location id='l' rsc='d' node='n1' score='-inf'/>",
        "<rsc_location id='l' rsc-pattern='^[[:alpha:]]$' node='n1' score='-1'/>",
        "<rsc_location id='l' rsc='d'><rule id='r' score='-INFINITY'>"
            + "<expression id='e' attribute='site' operation='eq' value='east'/></rule>"
            + "</rsc_location>"
      })
  void aDeviceThatIsBannedFromTheNodeIsLeftOut(String location) {
    Element devices = devices(device(""), "<constraints>" + location + "</constraints>");
    assertTrue(devices.children().isEmpty(), devices::toString);
  }

  @Test
  void aBanOfAnotherNodeOrRoleDoesNotCount() {
    String others =
        "<constraints><rsc_location id='l' rsc='d' node='n2' score='-INFINITY'/>"
            + "<rsc_location id='k' rsc='d' node='n1' role='Promoted' score='-INFINITY'/>"
            + "</constraints>";
    assertEquals(1, devices(device(""), others).children("device").size());
  }

  @Test
  void devicesInGroupsAndClonesCount() {
    Element devices =
        devices(
            "<group id='g'>"
                + device("")
                + "</group><clone id='c'>"
                + device("").replace("'d'", "'e'")
                + "</clone>",
            "");
    assertEquals(2, devices.children("device").size());
  }

  @Test
  void aValueThatCannotBeUsedCostsNoDevice() {
    Element device =
        only(
            device(
                set("meta_attributes", "id='m'", "priority", "high")
                    + set("instance_attributes", "id='i'", "", "x")
                    + set("instance_attributes", "id='j'", "port", "7")));
    assertEquals("0", device.attribute("priority", ""));
    assertEquals("7", parameter(device, "port"));
    assertEquals(1, device.children("param").size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "target='n2' | n2:1=d",
        "target='gone' | gone:1=d",
        "target-pattern='^n1$' | n1:1=d",
        "target-pattern='n[12]' | n1:1=d n10:1=d n2:1=d",
        "target-pattern='n(' | ''",
        "target-attribute='site' target-value='east' | n1:1=d",
      })
  void aLevelIsHandedOnForEachNodeThatItIsAbout(String target, String levels) {
    assertEquals(levels, levels("<fencing-level id='l' index='1' devices='d' " + target + "/>"));
  }

  @Test
  void levelsThatNameTheNodeCountBeforeOthers() {
    assertEquals(
        "n1:1=a,b n1:2=c n10:1=p n2:1=p",
        levels(
            "<fencing-level id='1' index='1' devices='x' target-attribute='site'"
                + " target-value='east'/><fencing-level id='2' index='1' devices='p'"
                + " target-pattern='n'/><fencing-level id='3' index='2' devices='c'"
                + " target='n1'/><fencing-level id='4' index='1' devices='a'"
                + " target='n1'/><fencing-level id='5' index='1' devices='b,a'"
                + " target='n1'/><fencing-level id='6' index='0' devices='z' target='n1'/>"));
  }

  private static String levels(String topology) {
    return devices("", "<fencing-topology>" + topology + "</fencing-topology>")
        .children("level")
        .stream()
        .map(level ->
            "%s:%s=%s"
                .formatted(
                    level.attribute("target", ""),
                    level.attribute("index", ""),
                    level.attribute("devices", "")))
        .collect(Collectors.joining(" "));
  }
}
