package io.systole.cluster.corosync;

import io.systole.posix.Library;
import io.systole.posix.NativeIntCall;
import java.lang.foreign.MemorySegment;

/** A C function that takes numbers or pointers, and is called by {@link NativeIntCall}. */
record WordFunction(String name, MemorySegment address) {
  WordFunction(Library library, String name) {
    this(name, library.address(name));
  }

  int call(long... arguments) {
    return NativeIntCall.call(name, address, arguments);
  }

  /** Calls a function of Corosync, and throws unless it succeeds. */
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
