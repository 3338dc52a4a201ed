package io.systole.posix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds out whether closing a watchdog device stops its timer. This class never opens the device.
 *
 * <p>Source: the kernel's documentation, {@code watchdog-api} and {@code sysfs-class-watchdog}.
 */
public final class WatchdogDriver {

  /** Driver flag: closing the device stops the timer only if {@code V} was written first. */
  public static final int WDIOF_MAGICCLOSE = 0x0100;

  private static final Path CLASS = Path.of("/sys/class/watchdog");

  private WatchdogDriver() {}

  /** Whether the watchdog can't be stopped once started ({@code nowayout}); false if unknown. */
  public static boolean neverStops(Path device) {
    return neverStops(device, CLASS);
  }

  static boolean neverStops(Path device, Path classFolder) {
    try {
      Path real = device.toRealPath();
      String name = String.valueOf(real.getFileName());
      Path flag = classFolder.resolve(name.equals("watchdog") ? "watchdog0" : name);
      return !Files.isRegularFile(real)
          && Files.readString(flag.resolve("nowayout")).strip().equals("1");
    } catch (IOException notShown) {
      return false;
    }
  }

  /** Whether the device goes on counting when the process that has it open dies. */
  public static boolean outlivesItsOwner(int options, boolean neverStops) {
    return neverStops || (options & WDIOF_MAGICCLOSE) != 0;
  }

  /** Refuses a watchdog that stops when closed, since the supervisor's death would disarm it. */
  static void requireMagicClose(Path device, int options, boolean neverStops)
      throws PosixException {
    if (!outlivesItsOwner(options, neverStops)) {
      throw new PosixException(
          "the watchdog "
              + device
              + " is refused (no-magic-close): its driver stops it when the supervisor dies",
          "use another driver, such as softdog");
    }
  }
}
