package io.systole.posix;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/**
 * Calls C functions that return an {@code int} and take up to six numbers or pointers. On 64-bit
 * machines each argument is passed in a register, so one method handle fits all these functions.
 * Linking a separate handle for each signature would delay the start of each daemon.
 */
@SuppressWarnings("restricted") // calling C is what it is for
public final class CFunctionCaller {
  private static final int WORDS = 6;
  private static final MethodHandle STUB =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  private CFunctionCaller() {}

  /**
   * Calls a C function, with 0 for omitted arguments. Memory that an argument points to must stay
   * allocated until the call returns.
   */
  public static int call(String name, MemorySegment function, long... arguments) {
    long[] w = Arrays.copyOf(arguments, WORDS);
    try {
      return (int) STUB.invokeExact(function, w[0], w[1], w[2], w[3], w[4], w[5]);
    } catch (Throwable e) {
      throw NativeLibrary.broken(name, e);
    }
  }
}
