package io.systole.posix;

import jnr.constants.platform.RLIMIT;
import jnr.posix.POSIX;
import jnr.posix.RLimit;

/** The resource limits of this process, which the processes that it starts inherit. */
public final class ProcessResourceLimits {

  public static final long UNLIMITED = Long.MAX_VALUE;

  /** {@code RLIM_INFINITY} as a signed number. */
  private static final long INFINITY = -1;

  private ProcessResourceLimits() {}

  public enum Resource {
    /** The size of a core dump in bytes. */
    CORE,
    /** The number of open files. A JVM raises its own soft limit to the hard one when it starts. */
    NOFILE;

    private int number() {
      return RLIMIT.valueOf("RLIMIT_" + name()).intValue();
    }
  }

  /**
   * A limit. {@link #UNLIMITED} stands for none.
   *
   * @param soft the limit in effect
   * @param hard the ceiling of {@code soft}; only root may raise the ceiling
   */
  public record Limit(long soft, long hard) {

    public Limit {
      if (soft < 0 || soft > hard) {
        throw new IllegalArgumentException("no soft limit " + soft + " below a hard one " + hard);
      }
    }
  }

  /**
   * The limit that holds for this process now.
   *
   * @throws PosixException if jnr-posix can't be loaded
   */
  public static Limit of(Resource resource) throws PosixException {
    RLimit limit = JnrPosix.posix().getrlimit(resource.number());
    return new Limit(fromNative(limit.rlimCur()), fromNative(limit.rlimMax()));
  }

  /**
   * Sets a limit of this process.
   *
   * @throws PosixException if the hard limit is greater than this user may set it to, or jnr-posix
   *     can't be loaded
   */
  public static void set(Resource resource, Limit limit) throws PosixException {
    POSIX posix = JnrPosix.posix();
    int error =
        JnrPosix.errorOf(
            p -> p.setrlimit(resource.number(), toNative(limit.soft()), toNative(limit.hard())));
    if (error != 0) {
      throw new PosixException(
          "can't set the limit "
              + resource
              + " to "
              + limit.soft()
              + " (hard "
              + limit.hard()
              + "): "
              + posix.strerror(error),
          "choose less, or raise it where the process is started (systemd: Limit"
              + resource
              + "=)");
    }
  }

  private static long fromNative(long value) {
    return value == INFINITY ? UNLIMITED : value;
  }

  private static long toNative(long value) {
    return value == UNLIMITED ? INFINITY : value;
  }
}
