package io.systole.protocol.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A change by hand touches only the device or the level that it names. */
class ManualDeviceChangesTest {

  private static final Element A = Element.of("device", "id", "a");
  private static final Element B = Element.of("device", "id", "b");

  @Test
  void aDeviceReplacesOnlyThatOfItsName() {
    Element newer = A.with("agent", "fence_other");
    assertEquals(devices(B, newer), ManualDeviceChanges.with(devices(A, B), devices(newer)));
  }

  @Test
  void aLevelKeepsItsDevicesAndHasEachOnce() {
    assertEquals(
        devices(level("n1", "1", "a,b")),
        ManualDeviceChanges.with(devices(level("n1", "1", "a")), devices(level("n1", "1", "b,a"))));
  }

  @Test
  void aLevelIsNamedByItsTargetAndItsIndex() {
    Element otherTarget = level("n2", "1", "a");
    Element otherIndex = level("n1", "2", "a");
    assertEquals(
        devices(A, otherTarget, otherIndex),
        ManualDeviceChanges.without(
            devices(A, level("n1", "1", "a"), otherTarget, otherIndex),
            devices(level("n1", "1", ""))));
  }

  @Test
  void aLevelIsRemovedByItsTargetInAnyLetterCase() {
    assertEquals(
        devices(),
        ManualDeviceChanges.without(
            devices(level("Box", "1", "a")), devices(level("box", "1", ""))));
  }

  @Test
  void aLevelForAnotherSpellingHidesNoLevelOfTheNode() {
    Element all =
        ManualDeviceChanges.with(
            devices(level("Box", "1", "a,b")), devices(level("box", "2", "a")));
    assertEquals(
        List.of(List.of("a", "b"), List.of("a")),
        FencingConfigurationReader.read(all, AgentAbilities.UNKNOWN)
            .levels(new NodeName("box"))
            .stream()
            .map(FencingLevel::devices)
            .toList());
  }

  @Test
  void anotherElementIsRefused() {
    assertThrows(
        IllegalArgumentException.class,
        () -> ManualDeviceChanges.without(devices(A), devices(Element.of("node"))));
  }

  private static Element level(String target, String index, String devices) {
    return Element.of("level", "target", target).with("index", index).with("devices", devices);
  }

  private static Element devices(Element... children) {
    return Element.builder("devices").children(List.of(children)).build();
  }
}
