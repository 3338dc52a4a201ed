package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MonitorEnvironmentCacheTest {

  private static final Command.Limits LIMITS = Command.Limits.of(Duration.ofSeconds(20));

  private final MonitorEnvironmentCache launches = new MonitorEnvironmentCache();

  @Test
  void aRepeatedMonitorIsPreparedOnce() {
    assertSame(of("monitor", "1", "old", "/a"), of("monitor", "1", "old", "/a"));
  }

  @Test
  void aChangedSecretReachesTheNextMonitor() {
    assertNotSame(of("monitor", "1", "old", "/a"), of("monitor", "1", "new", "/a"));
  }

  @Test
  void anAgentThatMovedIsRunWhereItIs() {
    assertNotSame(of("monitor", "1", "old", "/a"), of("monitor", "1", "old", "/b"));
  }

  @Test
  void otherActionsAreNotKept() {
    assertNotSame(of("start", "1", "old", "/a"), of("start", "1", "old", "/a"));
  }

  @Test
  void theLeastRecentIsForgotten() {
    CommandRunner.Launch repeated = of("monitor", "repeated", "old", "/a");
    CommandRunner.Launch once = of("monitor", "once", "old", "/a");
    for (int i = 1; i < MonitorEnvironmentCache.MAX_COUNT; i++) {
      assertSame(repeated, of("monitor", "repeated", "old", "/a"));
      var _ = of("monitor", "probe" + i, "old", "/a");
    }
    assertNotSame(once, of("monitor", "once", "old", "/a"));
  }

  private CommandRunner.Launch of(String action, String mark, String password, String program) {
    ImmutableSortedMap<String, String> parameters = ImmutableSortedMap.of("password", password);
    return launches.of(
        new AgentCall(AgentName.ocf("test", "db"), "db", action, parameters, LIMITS, mark),
        Path.of(program),
        () ->
            new CommandRunner.Launch(
                new Command(ImmutableList.of(program, action), parameters, "", LIMITS)));
  }
}
