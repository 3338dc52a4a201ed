package io.systole.cluster.corosync;

import io.systole.posix.NativeLibrary;
import java.lang.foreign.Arena;
import java.util.Optional;

/** Ends this node's Corosync. */
public final class CorosyncShutdown {

  /** {@code COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE}: clients such as DLM can't veto the shutdown. */
  private static final int IMMEDIATE = 2;

  private CorosyncShutdown() {}

  /** Asks Corosync to shut down. Returns the reason if the request fails or is refused. */
  public static Optional<String> request() {
    try (Arena arena = Arena.ofConfined()) {
      NativeLibrary library =
          NativeLibrary.open("libcfg.so.7", CorosyncLibraries.install("libcfg7"));
      NativeBuffer pointer = NativeBuffer.of(arena, Long.BYTES);
      new NativeFunction(library, "corosync_cfg_initialize").check(pointer.address(), 0);
      long handle = pointer.bytes().getLong(0);
      try {
        new NativeFunction(library, "corosync_cfg_try_shutdown").check(handle, IMMEDIATE);
      } finally {
        int _ = new NativeFunction(library, "corosync_cfg_finalize").call(handle);
      }
      return Optional.empty();
    } catch (CorosyncException | NativeLibrary.MissingLibraryException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
