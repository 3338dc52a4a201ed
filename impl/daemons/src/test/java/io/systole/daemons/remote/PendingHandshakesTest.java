package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PendingHandshakesTest {

  @Test
  void manyAddressesDoNotDisplaceASingleConnection() throws Exception {
    PendingHandshakes<Integer> pending = new PendingHandshakes<>();
    assertEquals(Optional.empty(), pending.add(address(0), 0));

    List<Integer> closed = new ArrayList<>();
    for (int i = 1; i < 500; i++) {
      pending.add(address(1 + i % 20), i).ifPresent(closed::add);
    }

    assertEquals(500 - PendingHandshakes.MAX_TOTAL, closed.size());
    assertFalse(closed.contains(0));
  }

  private static InetAddress address(int last) throws Exception {
    return InetAddress.getByAddress(new byte[] {127, 0, 1, (byte) last});
  }
}
