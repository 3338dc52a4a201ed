package io.systole.cluster.corosync;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Memory that C code reads or writes. It is accessed as a {@code ByteBuffer}, because the accessors
 * of {@code MemorySegment} generate classes at each start and are slow until compiled.
 */
@SuppressWarnings("restricted") // it reads what the libraries hand over
record NativeBuffer(long address, ByteBuffer bytes) {

  /** Allocates {@code size} zeroed bytes, which are valid while the arena is open. */
  static NativeBuffer of(Arena arena, int size) {
    return of(arena.allocate(size, Long.BYTES));
  }

  static NativeBuffer of(Arena arena, String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    NativeBuffer memory = of(arena, encoded.length + 1);
    memory.bytes.put(0, encoded);
    return memory;
  }

  private static NativeBuffer of(MemorySegment segment) {
    return new NativeBuffer(
        segment.address(), segment.asByteBuffer().order(ByteOrder.nativeOrder()));
  }

  /** Returns a view of memory passed to a callback. It is valid until the callback returns. */
  static ByteBuffer at(long address, long size) {
    return of(MemorySegment.ofAddress(address).reinterpret(size)).bytes;
  }

  String text() {
    int length = 0;
    while (length < bytes.limit() && bytes.get(length) != 0) {
      length++;
    }
    byte[] encoded = new byte[length];
    bytes.get(0, encoded);
    return new String(encoded, StandardCharsets.UTF_8);
  }
}
