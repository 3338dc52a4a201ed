package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootIdTest {

  private static final Logger LOG = Logger.getLogger(BootIdTest.class.getName());

  @TempDir private Path folder;

  @Test
  void rolesThatStartTogetherGetTheMarkThatStays() throws Exception {
    CyclicBarrier start = new CyclicBarrier(2);
    try (ExecutorService other = Executors.newSingleThreadExecutor()) {
      String last = "";
      for (int boot = 0; boot < 200; boot++) {
        Path memory = folder.resolve("boot-" + boot);
        Callable<String> role =
            () -> {
              start.await();
              return BootId.of(memory, LOG);
            };
        Future<String> theirs = other.submit(role);
        String mark = role.call();
        assertEquals(mark, theirs.get());
        assertEquals(mark, BootId.of(memory, LOG));
        assertNotEquals(last, mark);
        last = mark;
      }
    }
  }
}
