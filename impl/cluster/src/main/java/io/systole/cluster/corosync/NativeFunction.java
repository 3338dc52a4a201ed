package io.systole.cluster.corosync;

import io.systole.posix.CFunctionCaller;
import io.systole.posix.NativeLibrary;
import java.lang.foreign.MemorySegment;

/** A C function that takes numbers or pointers, and is called by {@link CFunctionCaller}. */
record NativeFunction(String name, MemorySegment address) {
  NativeFunction(NativeLibrary library, String name) {
    this(name, library.address(name));
  }

  int call(long... arguments) {
    return CFunctionCaller.call(name, address, arguments);
  }

  void check(long... arguments) throws CorosyncException {
    CorosyncException.check(name, call(arguments));
  }

  /** Calls a function of Corosync, and returns false if Corosync is too busy. */
  boolean attempt(long... arguments) throws CorosyncException {
    int code = call(arguments);
    if (CorosyncReturnCode.of(code) == CorosyncReturnCode.TRY_AGAIN) {
      return false;
    }
    CorosyncException.check(name, code);
    return true;
  }
}
