package io.systole.daemons.coordination;

import io.systole.coordination.StoreServer;
import io.systole.coordination.store.Store;
import io.systole.daemons.runtime.RoleContext;
import java.time.Duration;

/**
 * Forces a garbage collection after the store has shrunk a lot. An idle JVM would not collect by
 * itself, and would never return the unused memory to the operating system.
 */
final class StoreMemoryReleaser {
  /** The least shrinkage that is worth the pause of a garbage collection. */
  private static final long LEAST_BYTES = 32 << 20;

  private long peak;

  /** Whether the store has shrunk far below its peak since the last forced garbage collection. */
  boolean isDue(long bytes) {
    peak = Math.max(peak, bytes);
    boolean due = bytes < peak / 4 && peak - bytes > LEAST_BYTES;
    peak = due ? bytes : peak;
    return due;
  }

  static void start(RoleContext context, StoreServer server) {
    StoreMemoryReleaser release = new StoreMemoryReleaser();
    Runnable look =
        () -> {
          Store store = server.committed();
          if (release.isDue(store.bytes() + store.history().bytes())) {
            context.platform().aside("collection", Runtime.getRuntime()::gc);
          }
        };
    var _ = context.loop().every(Duration.ofSeconds(30), "heap", look);
  }
}
