package io.systole.daemons.runtime;

/**
 * Keeps the heap in proportion to what is in use. By itself the serial collector of Java 25 leaves
 * old garbage until the heap has its greatest size, which may be gigabytes, and until then keeps
 * the space for new objects as small as it was at the start.
 */
public final class HeapKeeper {

  /** So much growth is not worth a pause. */
  private static final long LEAST_GROWTH = 32L << 20;

  /** A heap whose size has stayed for so many looks has its burst of work behind it. */
  private static final int CALM_LOOKS = 4;

  private final Runtime heap = Runtime.getRuntime();
  private long limit = limit();
  private long sizeAtRest = heap.totalMemory();
  private long lastSize = sizeAtRest;
  private int calmLooks;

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

  /**
   * Collects if the heap has grown by as much as was in use, so the cost follows the growth. It
   * collects once more when the growth has ended, since a large plan is garbage only then.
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
