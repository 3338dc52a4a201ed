package io.systole.fuzz;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.systole.testing.seeds.Cases;
import java.lang.management.ManagementFactory;
import java.util.Random;

/** Runs drawn inputs through a parser, and limits the memory and processor time of each. */
final class Fuzz {

  private static final long LONGEST_CASE_NANOS = 10_000_000_000L;
  private static final long SMALL_BYTES = 4L << 20;
  private static final ThreadMXBean THREAD =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private Fuzz() {}

  /** One case. */
  @FunctionalInterface
  interface Case {

    /** Runs the case, and returns the size of its input in bytes. */
    long run(Random random) throws Exception;
  }

  /**
   * Runs cases.
   *
   * @param count of the cases; {@code ci/test all} has ten times as many
   * @param bytesForOne how many bytes may be allocated for one byte of input, beside a few
   *     megabytes for anything
   */
  static void run(int count, long bytesForOne, Case fuzzed) {
    Cases.check(
        count,
        10 * count,
        random -> {
          long nanosBefore = THREAD.getCurrentThreadCpuTime();
          long bytesBefore = THREAD.getCurrentThreadAllocatedBytes();
          long size = fuzzed.run(random);
          long bytes = THREAD.getCurrentThreadAllocatedBytes() - bytesBefore;
          long nanos = THREAD.getCurrentThreadCpuTime() - nanosBefore;
          assertTrue(bytes <= SMALL_BYTES + bytesForOne * size, bytes + " bytes for " + size);
          assertTrue(nanos <= LONGEST_CASE_NANOS, nanos + " ns of processor time for " + size);
        });
  }
}
