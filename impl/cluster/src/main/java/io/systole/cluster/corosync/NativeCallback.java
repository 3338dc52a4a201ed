package io.systole.cluster.corosync;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.function.Consumer;

/**
 * A Java function that C code calls with up to eight numbers or pointers. Every callback is
 * declared with eight long parameters, even if its C type has fewer or smaller parameters.
 */
@SuppressWarnings("restricted") // being called by C is what it is for
final class NativeCallback {

  private static final FunctionDescriptor SIGNATURE =
      FunctionDescriptor.ofVoid(Collections.nCopies(8, JAVA_LONG).toArray(new MemoryLayout[0]));

  private final Consumer<Arguments> receiver;

  private NativeCallback(Consumer<Arguments> receiver) {
    this.receiver = receiver;
  }

  /** The id of a ring in C: {@code struct cpg_ring_id} or {@code struct quorum_ring_id}. */
  record RingId(int creator, long sequence) {}

  /** The arguments of one call, to be read in order. Values past the last argument are garbage. */
  static final class Arguments {

    /** On s390x, C passes a ring id (16 bytes) as a pointer; elsewhere as two 64-bit arguments. */
    private static final boolean BY_REFERENCE = System.getProperty("os.arch").equals("s390x");

    private final long[] words;
    private int next;

    private Arguments(long... words) {
      this.words = words;
    }

    /** Reads the next argument as a pointer, a size or a handle. */
    long word() {
      return words[next++];
    }

    /** Reads the next argument as a 32-bit number. The upper 32 bits of the word are garbage. */
    int number() {
      return (int) word();
    }

    RingId ring() {
      if (!BY_REFERENCE) {
        return new RingId(number(), word());
      }
      ByteBuffer ring = NativeBuffer.at(word(), 2 * Long.BYTES);
      return new RingId(ring.getInt(0), ring.getLong(Long.BYTES));
    }
  }

  /**
   * Returns a C function pointer to {@code receiver}, valid for the life of the process. The
   * receiver must not throw, because an exception ends the process.
   */
  static long of(Consumer<Arguments> receiver) {
    try {
      MethodHandle called =
          MethodHandles.lookup()
              .bind(new NativeCallback(receiver), "called", SIGNATURE.toMethodType());
      return Linker.nativeLinker().upcallStub(called, SIGNATURE, Arena.global()).address();
    } catch (NoSuchMethodException | IllegalAccessException e) {
      throw new IllegalStateException("the method that C calls is missing", e);
    }
  }

  @SuppressWarnings("unused") // C calls it
  private void called(long a, long b, long c, long d, long e, long f, long g, long h) {
    receiver.accept(new Arguments(a, b, c, d, e, f, g, h));
  }
}
