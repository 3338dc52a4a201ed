package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.failover.Estimate;
import io.systole.admin.failover.Failover;
import io.systole.admin.rehearse.FailoverPredictor;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Service;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After one failover, the cluster knows how long the next one takes. */
final class ExpectedOutageTest {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final RecordedAgents.Pace SLOW =
      new RecordedAgents.Pace(Duration.ofSeconds(4), true, RecordedAgents.Pace.AT_THE_END);

  @ParameterizedTest
  @ValueSource(strings = {"1,single", "2,group", "3,promotable,notifies", "4,promotable,group"})
  void theForecastMeetsTheOutage(String name) {
    RecordedCluster cluster = Scenario.parse(name).cluster();
    assertEquals(List.of(), cluster.judgePromises(() -> play(cluster)));
  }

  private static void play(RecordedCluster cluster) {
    EventInjector events = new EventInjector(cluster);
    cluster.agents().pace(call -> call.is("monitor") ? RecordedAgents.Pace.QUICK : SLOW);
    Scenario.prepare(cluster, events);
    long _ = outageMillis(cluster, events, forecast(cluster));
    events.settle();

    Failover next = forecast(cluster);
    Estimate expected = next.outage().orElseThrow();
    assertEquals(List.of(), expected.unmeasured());
    long outage = outageMillis(cluster, events, next);
    assertEquals(
        (double) outage, (double) expected.millis(), Math.max(1000, outage / 4.0), next.text());
  }

  /** The simulated engine reports a loss within a second. */
  private static Failover forecast(RecordedCluster cluster) {
    String service = new LayoutCib(cluster.layout()).top(cluster.layout().lead());
    long now = cluster.members().getFirst().clock().millis() / 1000;
    return FailoverPredictor.of(
            cluster.cib().orElseThrow(), now, new EngineQuorumAndTimeouts(500, Optional.empty()))
        .services()
        .stream()
        .filter(one -> one.service().equals(service))
        .findFirst()
        .orElseThrow();
  }

  private static long outageMillis(RecordedCluster cluster, EventInjector events, Failover loss) {
    Service last =
        cluster.layout().services().stream().filter(cluster.layout()::isOfApp).toList().getLast();
    String role = last.is(Service.Trait.PROMOTABLE) ? Service.promoted(last.id()) : last.id();
    long begin = cluster.recorder().now();
    cluster.run().power().keepOff(Set.of(new NodeName(loss.node())));
    var _ = events.inject(new Event(Event.Type.LOSE, loss.node()));
    while (!cluster.run().cluster().world().isRunning(role)
        && cluster.recorder().now() - begin < Duration.ofMinutes(10).toMillis()) {
      cluster.run().runFor(TICK);
    }
    cluster.run().power().keepOff(Set.of());
    return cluster.recorder().now() - begin;
  }
}
