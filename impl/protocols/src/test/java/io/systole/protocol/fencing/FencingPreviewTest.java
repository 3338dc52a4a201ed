package io.systole.protocol.fencing;

import static io.systole.protocol.fencing.OneFencer.LOST;
import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.protocol.fencing.FencingPreview.Level;
import io.systole.protocol.fencing.FencingPreview.Order;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the prediction of a fencing operation. */
class FencingPreviewTest {

  private static final Aim REBOOT = new Aim(LOST, FencingAction.REBOOT);
  private static final Offer LEFT = offer("left");
  private static final Offer RIGHT = offer("right");

  @Test
  void twoSuppliesAreBothOffBeforeOneIsOn() {
    Level level = level("left,right", LEFT, RIGHT);
    assertTrue(level.isPossible());
    assertEquals(
        List.of("off by left on n1", "off by right on n1", "on by left on n1", "on by right on n1"),
        attempts(level));
    assertEquals(
        List.of(true, true, false, false), level.orders().stream().map(Order::required).toList());
  }

  @Test
  void levelWithADeviceThatNobodyHasFails() {
    Level level = level("left,right", LEFT);
    assertFalse(level.isPossible());
    assertEquals("right", level.missing().orElseThrow());
    assertEquals(List.of("off by left on n1"), attempts(level));
  }

  @Test
  void withoutLevelsTheBestDeviceIsUsed() {
    ImmutableList<Level> levels =
        FencingPreview.levels(
            REBOOT,
            ImmutableList.of(FencingLevel.ANY_DEVICE),
            ImmutableSortedMap.of(N1, ImmutableList.of(RIGHT), N2, ImmutableList.of(LEFT)));
    assertEquals(List.of("reboot by right on n1"), attempts(levels.getFirst()));
  }

  private static Level level(String devices, Offer... offers) {
    return FencingPreview.levels(
            REBOOT,
            ImmutableList.of(FencingLevel.of(devices)),
            ImmutableSortedMap.of(N1, ImmutableList.copyOf(offers)))
        .getFirst();
  }

  private static List<String> attempts(Level level) {
    return level.orders().stream().map(order -> order.attempt().toString()).toList();
  }

  private static Offer offer(String device) {
    return OneFencer.offer(FenceDevice.simple(device, LOST), FencingAction.REBOOT);
  }
}
