package io.systole.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LocalDiskTest {
  private static final int COLLECTIONS = 1200;

  private final LocalDisk disk = new LocalDisk(Duration.ZERO);
  private final CompletableFuture<Void> diskResponds = new CompletableFuture<>();

  @AfterEach
  void endTheWork() {
    diskResponds.complete(null);
  }

  @Test
  void workIsRefusedWhileEarlierWorkIsOverdue() {
    assertThrows(IOException.class, () -> disk.inTime(diskResponds::join));

    IOException refusal = assertThrows(IOException.class, () -> disk.inTime(() -> "more"));

    assertEquals("the disk still does not respond", refusal.getMessage());
  }

  @Test
  void theResultOfOverdueWorkIsNotKept() throws Exception {
    ReferenceQueue<Object> freed = new ReferenceQueue<>();
    CompletableFuture<Reference<Object>> result = new CompletableFuture<>();
    Disk.Work<Object> late =
        () -> {
          diskResponds.join();
          Object answer = new Object();
          result.complete(new WeakReference<>(answer, freed));
          return answer;
        };
    assertThrows(IOException.class, () -> disk.inTime(late));
    diskResponds.complete(null);
    assertNotNull(result.get(2, TimeUnit.MINUTES));

    assertEquals(result.join(), collect(freed));
  }

  private static Reference<?> collect(ReferenceQueue<Object> freed) throws InterruptedException {
    for (int i = 0; i < COLLECTIONS; i++) {
      System.gc();
      Reference<?> reference = freed.remove(100);
      if (reference != null) {
        return reference;
      }
    }
    throw new AssertionError("the result is still reachable");
  }
}
