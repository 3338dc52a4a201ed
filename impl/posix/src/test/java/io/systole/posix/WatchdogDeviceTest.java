package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the writes to a watchdog, with a file in place of the device. */
class WatchdogDeviceTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  @TempDir private Path folder;

  @Test
  void isFedAndDisarmedByTheBytesThatTheKernelKnows() throws Exception {
    Path file = Files.createFile(folder.resolve("watchdog"));
    WatchdogDevice device = WatchdogDevice.open(file, TIMEOUT);
    device.feed();
    device.feed();
    device.disarm();
    assertEquals("FFV", Files.readString(file));
  }

  @Test
  void aDeviceThatIsNotThereIsNamed() {
    PosixException refused =
        assertThrows(
            PosixException.class, () -> WatchdogDevice.open(folder.resolve("none"), TIMEOUT));
    assertTrue(refused.reason().contains("none can't be opened"), refused::reason);
  }

  /** A character device that is no watchdog knows no timeout. */
  @Test
  void aDeviceThatTakesNoTimeoutIsRefused() {
    PosixException refused =
        assertThrows(
            PosixException.class, () -> WatchdogDevice.open(Path.of("/dev/null"), TIMEOUT));
    assertEquals("the watchdog /dev/null does not take a timeout of 15 s", refused.reason());
  }
}
