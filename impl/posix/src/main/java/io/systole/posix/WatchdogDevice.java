package io.systole.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A kernel watchdog, which resets the machine unless it is fed in time by a write to its device.
 * Opening the device, setting the timeout, and closing it without first writing {@code V} also
 * count as feeding. A file or a pipe may stand in for the device; no timeout is set then.
 *
 * <p>Source: the kernel's documentation, {@code watchdog-api}.
 */
public final class WatchdogDevice {

  /** {@code _IOWR('W', 6, int)}: sets the timeout in seconds, and returns the effective value. */
  private static final long WDIOC_SETTIMEOUT = 0xC004_5706L;

  /**
   * {@code _IOR('W', 0, struct watchdog_info)}: reads the driver's options. PowerPC uses a
   * different bit to mark an ioctl as a read.
   */
  private static final long WDIOC_GETSUPPORT =
      System.getProperty("os.arch", "").startsWith("ppc") ? 0x4028_5700L : 0x8028_5700L;

  /** The size of {@code struct watchdog_info}. Only its first field, the options, is read. */
  private static final int INFO_BYTES = 40;

  private static final int O_WRONLY = 1;
  private static final int O_CLOEXEC = 0x80000;
  private static final int FILE_TYPE = 0xF000;
  private static final int CHARACTER_DEVICE = 0x2000;

  /** The byte that feeds the watchdog. Any byte but {@code V} would do. */
  private static final byte FOOD = 'F';

  /** Written before closing, this byte signals to the device that the close is deliberate. */
  private static final byte MAGIC_CLOSE = 'V';

  private static final NativeLibrary LIBC = NativeLibrary.standard();
  private static final MethodHandle OPEN =
      LIBC.function(
          "open",
          FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
          Linker.Option.firstVariadicArg(2));
  private static final MethodHandle IOCTL =
      LIBC.function(
          "ioctl",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
          Linker.Option.firstVariadicArg(2));
  private static final MethodHandle WRITE =
      LIBC.function("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
  private static final MethodHandle CLOSE =
      LIBC.function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

  private final Path path;
  private final int descriptor;

  private WatchdogDevice(Path path, int descriptor) {
    this.path = path;
    this.descriptor = descriptor;
  }

  /**
   * Opens a watchdog, which starts its timer. If the path is a pipe, this waits for a reader.
   *
   * @param timeout the time after which the device resets the machine, in whole seconds
   * @throws PosixException if the device is missing, is used by another process, supports only a
   *     longer {@code timeout}, or would stop its timer when this process dies
   */
  public static WatchdogDevice open(Path path, Duration timeout) throws PosixException {
    int descriptor =
        call(arena -> {
          MemorySegment name = arena.allocateFrom(path.toString());
          return (int) OPEN.invokeExact(name, O_WRONLY | O_CLOEXEC);
        });
    if (descriptor < 0) {
      throw new PosixException(
          "the watchdog " + path + " can't be opened",
          "load a watchdog's driver, or end the program that has the device (fuser " + path + ")");
    }
    WatchdogDevice device = new WatchdogDevice(path, descriptor);
    try {
      if (isCharacterDevice(path)) {
        device.set(timeout);
        WatchdogDriver.requireMagicClose(path, device.options(), WatchdogDriver.neverStops(path));
      }
      return device;
    } catch (PosixException e) {
      device.disarm();
      throw e;
    }
  }

  /** Restarts the device's timer. */
  public void feed() throws PosixException {
    write(FOOD);
  }

  /** Stops the watchdog's timer, unless the driver is set never to stop ({@code nowayout}). */
  public void disarm() throws PosixException {
    write(MAGIC_CLOSE);
    int _ = call(_ -> (int) CLOSE.invokeExact(descriptor));
  }

  private void set(Duration timeout) throws PosixException {
    int wanted = Math.toIntExact(timeout.toSeconds());
    int[] holds = {wanted};
    int failed =
        call(arena -> {
          MemorySegment seconds = arena.allocateFrom(JAVA_INT, wanted);
          int result = (int) IOCTL.invokeExact(descriptor, WDIOC_SETTIMEOUT, seconds);
          holds[0] = seconds.get(JAVA_INT, 0);
          return result;
        });
    if (failed < 0 || holds[0] > wanted) {
      throw new PosixException(
          "the watchdog "
              + path
              + " does not take a timeout of "
              + wanted
              + " s"
              + (failed < 0 ? "" : ", its next one is " + holds[0] + " s"),
          "set watchdog-timeout to one that it has");
    }
  }

  /** The options of the driver; none if it does not report them. */
  private int options() {
    return call(arena -> {
      MemorySegment info = arena.allocate(INFO_BYTES, Integer.BYTES);
      int result = (int) IOCTL.invokeExact(descriptor, WDIOC_GETSUPPORT, info);
      return result < 0 ? 0 : info.get(JAVA_INT, 0);
    });
  }

  private void write(byte what) throws PosixException {
    int written =
        call(arena -> {
          MemorySegment one = arena.allocateFrom(JAVA_BYTE, what);
          return (int) (long) WRITE.invokeExact(descriptor, one, 1L);
        });
    if (written != 1) {
      throw new PosixException(
          "the watchdog " + path + " can't be written to", "see the kernel's log for its driver");
    }
  }

  private static boolean isCharacterDevice(Path path) throws PosixException {
    try {
      int mode = (int) Files.getAttribute(path, "unix:mode");
      return (mode & FILE_TYPE) == CHARACTER_DEVICE;
    } catch (IOException e) {
      throw new PosixException("the watchdog " + path + " has gone", "see the kernel's log", e);
    }
  }

  @FunctionalInterface
  private interface Call {
    int in(Arena arena) throws Throwable;
  }

  private static int call(Call call) {
    try (Arena arena = Arena.ofConfined()) {
      return call.in(arena);
    } catch (Error | RuntimeException e) {
      throw e;
    } catch (Throwable e) {
      throw NativeLibrary.broken("a function of the watchdog", e);
    }
  }
}
