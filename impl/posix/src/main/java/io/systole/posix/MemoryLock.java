package io.systole.posix;

/** Keeps the memory of this process from being swapped out. Child processes are not affected. */
public final class MemoryLock {
  /** If this environment variable is {@code yes}, the daemons lock their memory. */
  public static final String VARIABLE = "SYSTOLE_LOCK_MEMORY";

  /**
   * Flags of mlockall: MCL_CURRENT, MCL_FUTURE and MCL_ONFAULT. MCL_ONFAULT locks a page only once
   * the page is used, because a JVM reserves far more memory than it uses.
   */
  private static final int USED_PAGES = 1 | 2 | 4;

  private MemoryLock() {}

  /** Locks the memory. Returns false if the process lacks the privilege. */
  public static boolean lock() {
    return CFunctionCaller.call(
            "mlockall", NativeLibrary.standard().address("mlockall"), USED_PAGES)
        == 0;
  }
}
