package io.systole.daemons.runtime;

/**
 * Triggers garbage collections to keep the heap in proportion to the live data. Without them, the
 * serial collector of Java 25 would not collect the old generation, nor enlarge the young
 * generation, until the heap reached its maximum size. That can be gigabytes.
 */
public final class HeapSizeRegulator {

  /** The least growth, in bytes, that is worth the pause of a garbage collection. */
  private static final long LEAST_GROWTH = 32L << 20;

  /** After this many checks with an unchanged size, the heap counts as having stopped growing. */
  private static final int CALM_LOOKS = 4;

  private final Runtime heap = Runtime.getRuntime();
  private long limit = limit();
  private long sizeAtRest = heap.totalMemory();
  private long lastSize = sizeAtRest;
  private int calmLooks;

  HeapSizeRegulator() {}

  /** Starts to check the heap of this process periodically. */
  public static void start() {
    new HeapSizeRegulator().lookAtNextBeat();
  }

  private void lookAtNextBeat() {
    HousekeepingThread.next(
        StuckLoopLogger.LIMIT,
        () -> {
          look();
          lookAtNextBeat();
        });
  }

  /**
   * Collects garbage when the heap has grown by the size of its live data. The cost of collecting
   * thus stays proportional to the growth. One more collection follows when the heap stops growing.
   * That collection frees the memory that the scheduler needed for a large plan.
   */
  void look() {
    long size = heap.totalMemory();
    calmLooks = size == lastSize ? Math.min(calmLooks + 1, CALM_LOOKS) : 0;
    boolean rests =
        calmLooks == CALM_LOOKS && size > sizeAtRest + Math.max(LEAST_GROWTH, sizeAtRest / 2);
    if (size > limit || rests) {
      heap.gc();
      limit = limit();
    }
    lastSize = heap.totalMemory();
    sizeAtRest = rests ? lastSize : Math.min(sizeAtRest, lastSize);
  }

  private long limit() {
    long size = heap.totalMemory();
    return size + Math.max(LEAST_GROWTH, size - heap.freeMemory());
  }
}
