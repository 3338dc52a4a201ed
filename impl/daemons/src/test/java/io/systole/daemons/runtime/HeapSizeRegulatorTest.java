package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** A JVM with a daemon's collector, in which data outlive a few collections and are dropped. */
final class HeapSizeRegulatorTest {

  private static final int IN_USE = 16;
  private static final int IN_ALL = 400;

  @Test
  void theHeapStaysInProportionToWhatIsInUse() throws Exception {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:-ShrinkHeapInSteps",
                "-XX:MaxHeapFreeRatio=50",
                "-Xms16m",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                HeapSizeRegulatorTest.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String greatest = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, jvm.waitFor());
    assertTrue(Long.parseLong(greatest) < IN_ALL / 3, () -> "the heap had " + greatest + " MiB");
  }

  /** Prints the greatest size of its heap in MiB. */
  static void main() {
    HeapSizeRegulator keeper = new HeapSizeRegulator();
    Deque<byte[][]> inUse = new ArrayDeque<>();
    long greatest = 0;
    for (int mebibyte = 0; mebibyte < IN_ALL; mebibyte++) {
      inUse.add(new byte[1024][1024]);
      if (inUse.size() > IN_USE) {
        inUse.remove();
      }
      greatest = Math.max(greatest, Runtime.getRuntime().totalMemory() >> 20);
      keeper.look();
    }
    System.out.print(greatest);
  }
}
