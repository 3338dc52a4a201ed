package io.systole.agents;

import io.systole.kernel.Task;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/**
 * The launches of the monitors that ran last. An idle node repeats the same few, and to make their
 * environments anew would be much of its work. Safe to use from any thread.
 */
final class RecentLaunches {

  /** On a node with more monitors the code is compiled soon, and then takes little time. */
  static final int MAX_COUNT = 128;

  private final LinkedHashMap<String, Recent> byMark = new LinkedHashMap<>();

  private record Recent(AgentCall call, Path program, CommandRunner.Launch launch) {}

  /** The launch that was made for an equal call of the same program, or else a new one. */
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
