package io.systole.protocol.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfigurationReader;
import io.systole.protocol.fencing.FencingMessage.QueryReply;
import io.systole.protocol.fencing.FencingMessageCodec;
import io.systole.protocol.fencing.Offer;
import io.systole.protocol.fencing.OperationId;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The device by which a controller passes the watchdogs to its fencer. */
class WatchdogTargetsTest {

  private static final NodeName NEW = new NodeName("New.example");
  private static final NodeName OLD = new NodeName("old");
  private static final WatchdogTargets TARGETS =
      new WatchdogTargets(
          ImmutableSortedMap.of(NEW, Duration.ofSeconds(39)),
          ImmutableSortedMap.of(OLD, WatchdogRefusal.OLD_TARGET));

  @Test
  void theFencerReadsWhatTheControllerWrites() {
    FenceDevice device = read(TARGETS.device().orElseThrow());
    assertEquals(TARGETS, WatchdogTargets.of(device));
    assertEquals(0, device.actionLimit(), "two lost nodes are waited for side by side");
    assertEquals(
        Duration.ofSeconds(88),
        Objects.requireNonNull(device.actions().get(FencingAction.REBOOT)).timeout());
  }

  @Test
  void aNodeWithoutAWaitIsRefused() {
    assertEquals(Optional.empty(), TARGETS.refusal(NEW));
    assertEquals(Optional.of(WatchdogRefusal.OLD_TARGET), TARGETS.refusal(OLD));
    assertEquals(Optional.of(WatchdogRefusal.NO_WATCHDOG), TARGETS.refusal(new NodeName("far")));
    assertEquals(Optional.empty(), WatchdogTargets.NONE.device());
  }

  @Test
  void aDeviceOfAnAdministratorGrantsNoWait() {
    Element device = TARGETS.device().orElseThrow().with("priority", "0");
    assertEquals(WatchdogTargets.NONE, WatchdogTargets.of(read(device)));
  }

  @ParameterizedTest
  @CsvSource({"watchdog, -1000000, 0", "watchdog, -999999, 1", "power, -1000000, 1"})
  void aPeerThatWouldOnlySleepIsNotUsed(String device, String priority, int left) {
    Offer offer =
        FencingMessageCodec.offer(
            Element.of("offer", "device", device, "priority", priority, "verified", "false"));
    QueryReply reply = new QueryReply(new OperationId(1, NEW, 1), ImmutableList.of(offer));
    assertEquals(left, WatchdogTargets.withoutOldOffer(reply).offers().size());
  }

  private static FenceDevice read(Element device) {
    return FencingConfigurationReader.read(
            Element.of("devices").plus(device), AgentAbilities.UNKNOWN)
        .device(WatchdogTargets.DEVICE)
        .orElseThrow();
  }
}
