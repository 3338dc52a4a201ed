package io.systole.tools.coordination;

/** Runs one action when a signal ends the process. */
final class SignalShutdownHook implements AutoCloseable {
  private final Thread hook = new Thread(this::terminate);
  private Runnable action = () -> {};
  private boolean begun;

  SignalShutdownHook() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Sets the action to run on a signal. Never returns if the JVM is already shutting down. */
  void runs(Runnable next) {
    if (!replace(next)) {
      awaitEnd();
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      awaitEnd();
    }
  }

  private synchronized boolean replace(Runnable next) {
    action = begun ? action : next;
    return !begun;
  }

  private synchronized Runnable begin() {
    begun = true;
    return action;
  }

  private void terminate() {
    begin().run();
  }

  /** Blocks until the JVM ends: a call of {@code exit} during a shutdown never returns. */
  private static void awaitEnd() {
    Runtime.getRuntime().exit(0);
  }
}
