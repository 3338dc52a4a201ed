package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags of a driver, with folders in place of the device and of sysfs. */
class WatchdogDriverTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "watchdog, watchdog0, 1, true",
    "watchdog, watchdog0, 0, false",
    "watchdog1, watchdog1, 1, true",
    "watchdog1, watchdog0, 1, false",
  })
  void nowayoutIsReadFromSysfs(String name, String entry, String flag, boolean neverStops)
      throws Exception {
    Path device = Files.createDirectory(folder.resolve(name));
    Path sysfs = folder.resolve("class");
    Files.writeString(
        Files.createDirectories(sysfs.resolve(entry)).resolve("nowayout"), flag + "\n");
    assertEquals(neverStops, WatchdogDriver.neverStops(device, sysfs));
    Files.delete(device);
    assertFalse(WatchdogDriver.neverStops(Files.createFile(device), sysfs), "a file has no driver");
  }

  @Test
  void aDriverThatStopsAtEveryCloseIsRefusedByName() throws PosixException {
    WatchdogDriver.requireMagicClose(folder, 0x8180, false);
    WatchdogDriver.requireMagicClose(folder, 0x8080, true);
    PosixException refused =
        assertThrows(
            PosixException.class, () -> WatchdogDriver.requireMagicClose(folder, 0x8080, false));
    assertTrue(refused.reason().contains("(no-magic-close)"), refused::reason);
  }
}
