package io.systole.posix;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import jnr.constants.platform.Errno;

/** Signals to processes and to groups of processes. */
public final class Signals {

  private static final int SIGKILL = 9;

  private Signals() {}

  /** Holds the C function {@code kill}, so that it is looked up only at its first use. */
  private static final class Kill {

    static final MethodHandle FUNCTION =
        NativeLibrary.standard()
            .function("kill", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

    private Kill() {}
  }

  /**
   * Kills all processes of a group, such as a hung agent's. The machine is then often overloaded,
   * so this method calls C directly: jnr-posix might load slowly, or not at all.
   *
   * @param leader the id of the group's leader, even if that process has ended
   * @return whether the group has a process that this user may kill
   */
  public static boolean killGroup(long leader) {
    int group = groupOf(leader);
    try {
      return (int) Kill.FUNCTION.invokeExact(-group, SIGKILL) == 0;
    } catch (Throwable e) {
      throw NativeLibrary.broken("kill", e);
    }
  }

  /**
   * Sends a signal to one process, but not to a later process that has reused its id.
   *
   * @return whether the process exists
   * @throws PosixException if this user may not send signals to the process
   */
  public static boolean send(ProcessIdentity process, Signal signal) throws PosixException {
    if (!process.isPresent()) {
      return false;
    }
    int pid = Math.toIntExact(process.pid());
    int error = JnrPosix.errorOf(posix -> posix.kill(pid, signal.number()));
    if (error == 0 || error == Errno.ESRCH.intValue()) {
      return error == 0;
    }
    throw new PosixException(
        "can't send SIG" + signal + " to process " + pid + ": " + JnrPosix.posix().strerror(error),
        "run this as root or as the user of that process");
  }

  /**
   * Checks the id of a process group. To kill(2), group 0 means the caller's own group, and group 1
   * means all processes of the machine.
   */
  private static int groupOf(long leader) {
    if (leader <= 1 || leader > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("no process " + leader + " leads a group of its own");
    }
    return (int) leader;
  }
}
