package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With real processes. */
class ProcessStatusTest {
  @Test
  void theTimeIsThatWhichTheJdkReads() throws Exception {
    ProcessHandle self = ProcessHandle.current();
    Duration before = self.info().totalCpuDuration().orElseThrow();
    ProcessStatus status = ProcessStatus.of(self.pid()).orElseThrow();
    Duration after = self.info().totalCpuDuration().orElseThrow();

    assertTrue(before.compareTo(status.processorTime()) <= 0, status::toString);
    assertTrue(after.compareTo(status.processorTime()) >= 0, status::toString);
    assertTrue(status.threads() > 1, status::toString);
    assertFalse(status.dead());
  }

  @Test
  void aProcessHasAStatusUntilItIsReaped() throws Exception {
    Process cat = new ProcessBuilder("cat").start();
    assertEquals(1, ProcessStatus.of(cat.pid()).orElseThrow().threads());
    cat.getOutputStream().close();
    assertTrue(cat.waitFor(Duration.ofMinutes(2)));
    assertEquals(Optional.empty(), ProcessStatus.of(cat.pid()));
  }
}
