package io.systole.agents;

import io.systole.kernel.Task;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/**
 * Caches the prepared commands of recent monitors. An idle node repeats the same few monitors, and
 * building their environments anew would be much of its work. Safe to use from any thread.
 */
final class MonitorEnvironmentCache {

  /**
   * The most monitors that are cached. A node with more monitors builds their commands so often
   * that the JIT compiler optimizes that code, which makes a cache miss cheap.
   */
  static final int MAX_COUNT = 128;

  private final LinkedHashMap<String, Recent> byMark = new LinkedHashMap<>();

  private record Recent(AgentCall call, Path program, CommandRunner.Launch launch) {}

  synchronized CommandRunner.Launch of(
      AgentCall call, Path program, Supplier<CommandRunner.Launch> make) {
    if (call.task() != Task.MONITOR) {
      return make.get();
    }
    Recent recent = byMark.get(call.mark());
    if (recent == null || !recent.call().equals(call) || !recent.program().equals(program)) {
      recent = new Recent(call, program, make.get());
    }
    byMark.putLast(call.mark(), recent);
    if (byMark.size() > MAX_COUNT) {
      var _ = byMark.pollFirstEntry();
    }
    return recent.launch();
  }
}
