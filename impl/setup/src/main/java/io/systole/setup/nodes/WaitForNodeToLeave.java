package io.systole.setup.nodes;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.status.WaitForIdle;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits for a node that leaves the cluster, and reports why that takes long or cannot end. */
final class WaitForNodeToLeave {

  private static final Duration LONGEST = Duration.ofMinutes(25);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(3);

  /** Progress is printed only after this time, so an ordinary stop prints nothing. */
  private static final Duration SILENT = Duration.ofSeconds(10);

  private final NodeConfiguration configuration;
  private final Consumer<String> progress;
  private List<String> printed = List.of();
  private List<Obstacle> seen = List.of();

  record Obstacle(String cause, String remedy) {}

  WaitForNodeToLeave(NodeConfiguration configuration, Consumer<String> progress) {
    this.configuration = configuration;
    this.progress = progress;
  }

  /**
   * Waits until the process with the id {@code supervisor} has ended.
   *
   * @throws AdminException if the shutdown is blocked until an administrator acts. The shutdown is
   *     not canceled, and continues afterwards
   */
  void await(long supervisor) throws AdminException {
    long begun = System.nanoTime();
    while (!endsSoon(supervisor)) {
      Duration waited = Duration.ofNanos(System.nanoTime() - begun);
      if (waited.compareTo(LONGEST) > 0) {
        throw new AdminException(
            Kind.TIMEOUT,
            name() + " did not stop within " + LONGEST.toMinutes() + " minutes",
            "See the logs in " + configuration.log() + ".");
      }
      List<Obstacle> obstacles = look(waited.compareTo(SILENT) > 0);
      // Give up only if two checks in a row find the same obstacles. Right after a failure, the
      // fail count that starts the recovery may not be set yet.
      if (!obstacles.isEmpty() && obstacles.equals(seen)) {
        throw blocked(obstacles);
      }
      seen = obstacles;
    }
  }

  private boolean endsSoon(long supervisor) throws AdminException {
    Optional<ProcessHandle> process = ProcessHandle.of(supervisor);
    try {
      if (process.isPresent()) {
        process.get().onExit().get(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
      }
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException | ExecutionException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(Kind.ERROR, "waiting for " + name() + " was interrupted", "");
    }
  }

  private List<Obstacle> look(boolean print) {
    try (ClusterClient cluster = new ClusterClient(configuration.run())) {
      Element cib = cluster.query("");
      ClusterState state = Services.present(cib);
      if (WaitForIdle.isIdle(cluster, cib)) {
        return obstacles(state, name());
      }
      if (print) {
        print(PlanForecast.plan(cib, state.now(), Origin.LIVE), RunningOperation.in(cib, state));
      }
      return List.of();
    } catch (AdminException e) {
      // A failed query is normal here: in a shutdown, the daemons end before the supervisor.
      return List.of();
    }
  }

  private void print(Plan plan, List<RunningOperation> running) {
    List<String> lines =
        Stream.concat(
                running.stream()
                    .map(one -> one.activity().word() + " " + one.resource() + " on " + one.node()),
                PlanDifference.lines(plan, _ -> true).stream())
            .toList();
    if (!lines.isEmpty() && !lines.equals(printed)) {
      printed = lines;
      progress.accept(name() + " waits for: " + String.join("; ", lines));
    }
  }

  /** The obstacles to a node's shutdown: the resources still running there in an idle cluster. */
  static List<Obstacle> obstacles(ClusterState cluster, String name) {
    Node node = cluster.node(name);
    if (node == null || !node.shutdown()) {
      return List.of();
    }
    return node.running().stream().map(WaitForNodeToLeave::obstacle).distinct().toList();
  }

  private static Obstacle obstacle(Resource resource) {
    String id = resource.configId();
    if (resource.status().failed()) {
      return new Obstacle(
          id + " has failed and is blocked",
          "Stop " + id + " by hand, then: systole resource cleanup " + id + ".");
    }
    if (!resource.status().managed()) {
      return new Obstacle(
          id + " is unmanaged",
          "Remove is-managed=false and maintenance=true from " + id + ", or stop it by hand.");
    }
    return new Obstacle(
        id + " can't be stopped before another resource", "See: systole why " + id + ".");
  }

  private AdminException blocked(List<Obstacle> obstacles) {
    return new AdminException(
        Kind.ERROR,
        name()
            + " can't stop yet: "
            + obstacles.stream().map(Obstacle::cause).collect(Collectors.joining(", ")),
        obstacles.stream().map(Obstacle::remedy).collect(Collectors.joining(" "))
            + " The node stops as soon as it can, and after shutdown-escalation in any case.");
  }

  private String name() {
    return configuration.node().value();
  }
}
