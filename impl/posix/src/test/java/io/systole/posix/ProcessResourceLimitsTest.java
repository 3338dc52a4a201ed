package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.posix.ProcessResourceLimits.Limit;
import io.systole.posix.ProcessResourceLimits.Resource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProcessResourceLimitsTest {

  @ParameterizedTest
  @DisplayName("processes that are started later have the limit that was set")
  @CsvSource({"NOFILE, -n, 4000", "CORE, -c, 512"})
  void inherited(Resource resource, String option, long wanted) throws Exception {
    Limit before = ProcessResourceLimits.of(resource);
    long value = Math.min(wanted, before.hard());
    try {
      ProcessResourceLimits.set(resource, new Limit(value, before.hard()));
      assertEquals(new Limit(value, before.hard()), ProcessResourceLimits.of(resource));
      // The shell counts core dumps in blocks of 512 bytes.
      long said = Long.parseLong(Programs.run("sh", "-c", "ulimit " + option).strip());
      assertEquals(value, resource == Resource.CORE ? said * 512 : said);
    } finally {
      ProcessResourceLimits.set(resource, before);
    }
  }

  @Test
  @DisplayName("no limit is one value, whatever the system writes for it")
  void unlimited() throws Exception {
    Limit before = ProcessResourceLimits.of(Resource.CORE);
    String system = Programs.run("sh", "-c", "ulimit -H -c").strip();
    assertEquals(system.equals("unlimited"), before.hard() == ProcessResourceLimits.UNLIMITED);
    ProcessResourceLimits.set(Resource.CORE, before);
    assertEquals(before, ProcessResourceLimits.of(Resource.CORE));
  }

  @Test
  @DisplayName("a limit that nobody may have is refused with the value and what to do")
  void refused() throws Exception {
    long most = Long.parseLong(Programs.run("cat", "/proc/sys/fs/nr_open").strip());
    Limit now = ProcessResourceLimits.of(Resource.NOFILE);
    PosixException refused =
        assertThrows(
            PosixException.class,
            () -> ProcessResourceLimits.set(Resource.NOFILE, new Limit(now.soft(), most + 1)));
    assertTrue(refused.reason().contains("NOFILE to " + now.soft() + " (hard " + (most + 1)));
    assertTrue(refused.remedy().contains("LimitNOFILE="));
    assertEquals(now, ProcessResourceLimits.of(Resource.NOFILE));
  }

  @Test
  @DisplayName("a soft limit above the hard one is a mistake of the caller")
  void wrongWay() {
    assertThrows(IllegalArgumentException.class, () -> new Limit(2, 1));
    assertThrows(IllegalArgumentException.class, () -> new Limit(-1, 1));
  }
}
