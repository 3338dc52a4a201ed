package io.systole.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.systole.testing.seeds.Cases;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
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
          Replay draws = new Replay(random);
          // A first use loads classes and compiles grammars. Only a cost that comes again counts.
          if (!excess(fuzzed, draws, bytesForOne).isEmpty()) {
            assertEquals("", excess(fuzzed, draws.rewound(), bytesForOne));
          }
        });
  }

  /**
   * Runs a case, and describes the limit that it has passed. The text is empty if there is none.
   */
  private static String excess(Case fuzzed, Random random, long bytesForOne) throws Exception {
    long nanosBefore = THREAD.getCurrentThreadCpuTime();
    long bytesBefore = THREAD.getCurrentThreadAllocatedBytes();
    long size = fuzzed.run(random);
    long bytes = THREAD.getCurrentThreadAllocatedBytes() - bytesBefore;
    long nanos = THREAD.getCurrentThreadCpuTime() - nanosBefore;
    return bytes <= SMALL_BYTES + bytesForOne * size && nanos <= LONGEST_CASE_NANOS
        ? ""
        : bytes + " bytes and " + nanos + " ns of processor time for an input of " + size;
  }

  /** Passes draws on, and can give the same ones again. */
  private static final class Replay extends Random {
    private final Random source;
    private final List<Integer> drawn = new ArrayList<>();
    private int position;

    Replay(Random source) {
      this.source = source;
    }

    Replay rewound() {
      position = 0;
      return this;
    }

    @Override
    protected int next(int bits) {
      if (position == drawn.size()) {
        drawn.add(source.nextInt());
      }
      return drawn.get(position++) >>> (Integer.SIZE - bits);
    }
  }
}
