package io.systole.daemons.fencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeartbeatSignerTest {
  private final HeartbeatSigner sender = new HeartbeatSigner(new byte[] {1});
  private final HeartbeatSigner receiver = new HeartbeatSigner(new byte[] {1});

  @Test
  void onlyTheNewestHeartbeatCountsAndOnlyOnce() {
    byte[] first = sender.seal("");
    byte[] second = sender.seal("n2");
    assertEquals(Optional.of("n2"), receiver.open(second));
    assertEquals(Optional.empty(), receiver.open(second));
    assertEquals(Optional.empty(), receiver.open(first));
  }

  @Test
  void aDamagedOrForeignHeartbeatHasNoEffect() {
    byte[] whole = sender.seal("n2");
    for (int i = 0; i < whole.length; i++) {
      byte[] changed = whole.clone();
      changed[i] ^= 4;
      assertEquals(Optional.empty(), receiver.open(changed));
      assertEquals(Optional.empty(), receiver.open(Arrays.copyOf(whole, i)));
    }
    assertEquals(Optional.empty(), receiver.open(new HeartbeatSigner(new byte[] {2}).seal("")));
    assertEquals(Optional.of("n2"), receiver.open(whole));
  }
}
