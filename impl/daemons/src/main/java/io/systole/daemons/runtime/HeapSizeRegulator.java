package io.systole.daemons.runtime;

/**
 * Keeps the heap in proportion to the live data. By itself, the serial collector of Java 25 leaves
 * old garbage until the heap has its maximum size, which may be gigabytes. Until that size is
 * reached, the collector also keeps the young generation as small as at the start.
 */
public final class HeapSizeRegulator {

  /** The least growth, in bytes, that is worth the pause of a garbage collection. */
  private static final long LEAST_GROWTH = 32L << 20;

  /** If the heap's size is unchanged for this many checks, its growth counts as ended. */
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
        LoopWatchdog.LIMIT,
        () -> {
          look();
          lookAtNextBeat();
        });
  }

  /**
   * Collects garbage when the heap has grown by the size of its live data, so that the cost of
   * collecting is proportional to the growth. Collects again when the growth has ended, since the
   * memory of a large plan becomes garbage only after the planning.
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
