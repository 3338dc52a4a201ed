package io.systole.cluster.corosync;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.systole.posix.Library;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/**
 * A C function that returns an {@code int} and takes up to five numbers or pointers. On 64-bit
 * machines each of them travels in a register, so all such functions share one stub. Linking a stub
 * per signature would delay the start of each daemon.
 */
@SuppressWarnings("restricted") // calling C is what it is for
record WordFunction(String name, MemorySegment address) {
  private static final int WORDS = 5;
  private static final MethodHandle STUB =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  WordFunction(Library library, String name) {
    this(name, library.address(name));
  }

  /**
   * Calls it. Missing arguments are 0 or NULL. The caller keeps the memory alive that the arguments
   * point to.
   */
  int call(long... arguments) {
    long[] words = Arrays.copyOf(arguments, WORDS);
    try {
      return (int) STUB.invokeExact(address, words[0], words[1], words[2], words[3], words[4]);
    } catch (Throwable e) {
      throw Library.broken(name, e);
    }
  }

  /** Calls a function of Corosync that has to succeed. */
  void check(long... arguments) throws CorosyncException {
    CorosyncException.check(name, call(arguments));
  }

  /** Calls a function of Corosync, and returns false if Corosync is too busy. */
  boolean attempt(long... arguments) throws CorosyncException {
    int code = call(arguments);
    if (CsError.of(code) == CsError.TRY_AGAIN) {
      return false;
    }
    CorosyncException.check(name, code);
    return true;
  }
}
