package io.systole.posix;

import jnr.posix.POSIX;
import jnr.posix.POSIXFactory;

/**
 * Holds the single instance of jnr-posix. Loading jnr-posix takes longer than all other work of a
 * command, so this class must not be initialized until jnr-posix is really needed.
 */
final class JnrPosix {

  private static final Loading LOADING = load();

  private JnrPosix() {}

  /** The result of loading jnr-posix. A failure is final, because jnr-ffi caches the failure. */
  private sealed interface Loading {
    record Loaded(POSIX posix) implements Loading {}

    record Failed(Throwable cause) implements Loading {}
  }

  /** Calls a function that returns a negative number when it fails. */
  @FunctionalInterface
  interface Call {
    int in(POSIX posix);
  }

  static POSIX posix() throws PosixException {
    return switch (LOADING) {
      case Loading.Loaded(POSIX posix) -> posix;
      case Loading.Failed(Throwable cause) ->
          throw new PosixException(
              "jnr-posix can't be loaded: " + cause,
              "install Systole again, where programs may be run (no mount with noexec)",
              cause);
    };
  }

  /**
   * Calls the C library.
   *
   * @return 0, or the number of the error
   */
  static int errorOf(Call call) throws PosixException {
    POSIX posix = posix();
    return call.in(posix) < 0 ? posix.errno() : 0;
  }

  private static Loading load() {
    try {
      POSIX posix = POSIXFactory.getNativePOSIX();
      // jnr-ffi reports a library that it could not load only when a function is called.
      int _ = posix.getpid();
      return new Loading.Loaded(posix);
    } catch (LinkageError | RuntimeException e) {
      return new Loading.Failed(e);
    }
  }
}
