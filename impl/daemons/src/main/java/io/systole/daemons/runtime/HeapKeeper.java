package io.systole.daemons.runtime;

/**
 * Keeps the heap in proportion to what is in use. By itself the serial collector of Java 25 leaves
 * old garbage until the heap has its greatest size, which may be gigabytes, and until then keeps
 * the space for new objects as small as it was at the start.
 */
public final class HeapKeeper {

  /** So much growth is not worth a pause. */
  private static final long LEAST_GROWTH = 32L << 20;

  private final Runtime heap = Runtime.getRuntime();
  private long limit = limit();

  HeapKeeper() {}

  /** Looks at the heap of this process from now on. */
  public static void start() {
    new HeapKeeper().lookAtNextBeat();
  }

  private void lookAtNextBeat() {
    HousekeepingThread.next(
        LoopWatchdog.LIMIT,
        () -> {
          look();
          lookAtNextBeat();
        });
  }

  /** Collects if the heap has grown by as much as was in use, so the cost follows the growth. */
  void look() {
    if (heap.totalMemory() > limit) {
      heap.gc();
      limit = limit();
    }
  }

  private long limit() {
    long size = heap.totalMemory();
    return size + Math.max(LEAST_GROWTH, size - heap.freeMemory());
  }
}
