package io.systole.simulation;

import io.systole.agents.watch.ResourceWatcher;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reports when a resource of one machine ceases to work. Some watches also have a process that ends
 * without harm.
 *
 * @param carrier brings a report to the executor
 */
record SimulatedWatcher(Cluster cluster, NodeName node, Consumer<Runnable> carrier)
    implements ResourceWatcher {

  private static final int FALSE_ALARMS_PER_MILLE = 300;
  private static final String ENDED = "a process has ended";

  @Override
  public void watch(String resource, AgentName agent, Listener listener) {
    Runnable report = () -> carrier.accept(() -> listener.ended(ENDED));
    cluster.world().watch(node, resource, report);
    Draws draws = cluster.draws(RandomStream.AGENTS);
    if (draws.chance(FALSE_ALARMS_PER_MILLE)) {
      cluster
          .network()
          .time()
          .after(
              draws.between(Duration.ZERO, Duration.ofMinutes(2)),
              () ->
                  carrier.accept(() -> {
                    cluster.world().falseAlarms().add(List.of(node.value(), resource));
                    listener.ended(ENDED);
                  }));
    }
  }

  @Override
  public void unwatch(String resource) {
    cluster.world().watch(node, resource, () -> {});
  }
}
