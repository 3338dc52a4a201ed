package io.systole.posix;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.Locale;

/** The functions of the C library that start and watch a process. */
enum NativeSpawnFunctions {
  PIPE2,
  CLOSE,
  READ,
  WRITE,
  EVENTFD,
  POLL,
  KILL,
  WAITPID,
  SYSCALL,
  POSIX_SPAWN,
  POSIX_SPAWNATTR_INIT,
  POSIX_SPAWNATTR_SETFLAGS,
  POSIX_SPAWN_FILE_ACTIONS_INIT,
  POSIX_SPAWN_FILE_ACTIONS_ADDDUP2,
  POSIX_SPAWN_FILE_ACTIONS_ADDCHDIR_NP,
  POSIX_SPAWN_FILE_ACTIONS_ADDCLOSEFROM_NP,
  POSIX_SPAWN_FILE_ACTIONS_DESTROY;

  private static final int POLLIN = 1;

  /** The system call number of pidfd_open(2) on x86-64, ARM, POWER, RISC-V and s390. */
  private static final int PIDFD_OPEN = 434;

  private final long address =
      Linker.nativeLinker()
          .defaultLookup()
          .find(name().toLowerCase(Locale.ROOT))
          .map(MemorySegment::address)
          .orElse(0L);

  /** Whether the system has all these functions, as glibc 2.34 and Linux 5.3 do. */
  static boolean exist() {
    if (Arrays.stream(values()).anyMatch(function -> function.address == 0)) {
      return false;
    }
    int own = openProcess(ProcessHandle.current().pid());
    return own >= 0 && CLOSE.call(own) == 0;
  }

  /** Returns a descriptor that is readable once the process has ended, or a negative number. */
  static int openProcess(long pid) {
    return SYSCALL.call(PIDFD_OPEN, pid);
  }

  /** Waits for a descriptor to become readable. False after the timeout, or after a signal. */
  static boolean isReadable(int descriptor, int timeoutMillis) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment wanted = arena.allocate(JAVA_LONG);
      wanted.set(JAVA_INT, 0, descriptor);
      wanted.set(ValueLayout.JAVA_SHORT, Integer.BYTES, (short) POLLIN);
      return POLL.call(wanted.address(), 1, timeoutMillis) > 0
          && (wanted.get(ValueLayout.JAVA_SHORT, Integer.BYTES + Short.BYTES) & POLLIN) != 0;
    }
  }

  int call(long... arguments) {
    return CFunctionCaller.call(name(), MemorySegment.ofAddress(address), arguments);
  }
}
