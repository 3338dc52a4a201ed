package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.actions.Restart;
import io.systole.admin.actions.StopBeforeEdit;
import io.systole.admin.actions.Switchover;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.edits.DeleteResources;
import io.systole.admin.edits.RenameResource;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.status.WaitForIdle;
import io.systole.simulation.calls.Service;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A temporary change belongs to its command. A real command is interrupted at a step. The
 * configuration is then as if the command had finished or never begun, and all services run.
 */
final class InterruptedCommandsTest {
  /** A temporary change expires by the DC's clock, and a simulated one may be centuries ahead. */
  private static final Duration LIMIT = Duration.ofDays(300 * 365);

  private static final RecordedAgents.Pace SLOW =
      new RecordedAgents.Pace(Duration.ofSeconds(4), true, RecordedAgents.Pace.AT_THE_END);

  enum Command {
    RESTART("follower"),
    RESTART_IN_CLONE("clone,group"),
    SWITCHOVER("promotable,notifies,companion"),
    DELETE("follower"),
    DELETE_LAST_MEMBER("group,follower"),
    RENAME("follower"),
    /** The steps of a rolling update in the CIB. */
    UPDATE("follower");

    private final String features;

    Command(String features) {
      this.features = features;
    }

    Action<?> in(Layout layout) {
      return switch (this) {
        case RESTART -> new Restart("app", Optional.empty(), LIMIT, _ -> {});
        case RESTART_IN_CLONE -> new Restart("app2", Optional.empty(), LIMIT, _ -> {});
        case SWITCHOVER -> new Switchover("app-clone", Optional.of(layout.target()), LIMIT);
        case DELETE -> delete("front");
        case DELETE_LAST_MEMBER -> delete("app2");
        case RENAME -> new StopBeforeEdit(new RenameResource("front", "back"), false, LIMIT);
        case UPDATE -> standby(layout.target());
      };
    }

    private static Action<?> standby(String node) {
      return target -> {
        Session session = target.session();
        target.call(() -> {
          for (Action<String> step :
              List.of(NodeActions.holdInStandby(node), NodeActions.releaseFromStandby(node))) {
            var _ = Changes.apply(session, step, Instant.now(), _ -> {});
            Element _ = session.await(new WaitForIdle.Settled(Set.of("app", "front"), LIMIT));
          }
        });
        return node;
      };
    }

    private static Action<?> delete(String id) {
      return new StopBeforeEdit(new DeleteResources(ImmutableList.of(id)), false, LIMIT);
    }
  }

  /** Each has the time within which a temporary change ends. A lost node is fenced first. */
  enum Interruption {
    NONE(0),
    KILL(3),
    KILL_CIB_MANAGER(30),
    LOSE_NODE(90),
    /** The command hangs, so only the cluster can notice the loss. */
    LOSE_TARGET(90);

    private final Duration undoneWithin;

    Interruption(int seconds) {
      undoneWithin = Duration.ofSeconds(seconds);
    }
  }

  @ParameterizedTest
  @EnumSource
  void inItsFirstWait(Command command) {
    check(command, Seeds.range(1, 1).findFirst().orElseThrow(), _ -> IntStream.of(3));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void atEachStep(Command command) {
    Seeds.range(1, 6).forEach(seed -> check(command, seed, all -> IntStream.rangeClosed(1, all)));
  }

  private static void check(Command command, long seed, Function<Integer, IntStream> steps) {
    Trial whole = new Trial(command, seed, Interruption.NONE, 0);
    whole.run();
    assertEquals("", whole.failure);
    assertTrue(whole.steps >= 5, "a hold, a wait and a release");
    interruptions(command)
        .flatMap(one -> steps.apply(whole.steps).mapToObj(at -> new Trial(command, seed, one, at)))
        .toList()
        .parallelStream()
        .forEach(trial -> {
          trial.run();
          assertTrue(trial.steps >= trial.at, trial + " was not interrupted");
          assertTrue(
              List.of(whole.before, whole.configured()).contains(trial.configured()),
              () -> trial + " has left " + trial.configured());
        });
  }

  private static Stream<Interruption> interruptions(Command command) {
    return Stream.of(Interruption.values())
        .filter(one -> one != Interruption.NONE)
        .filter(one -> one != Interruption.LOSE_TARGET || command == Command.SWITCHOVER);
  }

  /** One command in a cluster of its own. */
  private static final class Trial {
    private final Command command;
    private final Scenario scenario;
    private final Interruption interruption;
    private final int at;
    private final RecordedCluster cluster;
    private final Layout layout;
    private final SimNode node;
    private Element before = Element.of("configuration");
    private String failure = "";
    private int steps;

    Trial(Command command, long seed, Interruption interruption, int at) {
      this.command = command;
      this.scenario = Scenario.parse(seed + "," + command.features);
      this.interruption = interruption;
      this.at = at;
      this.cluster = scenario.cluster();
      this.layout = cluster.layout();
      // The command runs on each node in turn. A lost target is not the command's own node.
      List<String> nodes =
          layout.nodes().stream()
              .filter(
                  one -> interruption != Interruption.LOSE_TARGET || !one.equals(layout.target()))
              .toList();
      this.node = cluster.run().node(nodes.get(Math.floorMod(seed + at, nodes.size())));
    }

    void run() {
      var findings = cluster.judgePromises(this::play);
      assertEquals(List.of(), findings, toString());
    }

    private void play() {
      Scenario.prepare(cluster, new EventInjector(cluster));
      before = configured();
      cluster.agents().pace(call -> call.is("monitor") ? RecordedAgents.Pace.QUICK : SLOW);
      SimulatedCommand session = new SimulatedCommand(cluster, node, this::step);
      try {
        var _ = Changes.apply(session, command.in(layout), Instant.now(), _ -> {});
      } catch (AdminException e) {
        failure = e.getMessage();
      } catch (SimulatedCommand.Stopped e) {
        failure = "stopped";
      }
      if (interruption != Interruption.LOSE_TARGET) {
        session.close();
      }
      cluster.runFor(interruption.undoneWithin);
      assertFalse(hasTemporaryChange(), this + " still holds");
      cluster.awaitQuiet();
      requireServices();
    }

    private void step(SimulatedCommand session) {
      if (++steps != at) {
        return;
      }
      switch (interruption) {
        case NONE, KILL -> {}
        case KILL_CIB_MANAGER -> node.kill(Role.CIB);
        case LOSE_NODE -> lose(node);
        case LOSE_TARGET -> lose(cluster.run().node(layout.target()));
      }
      if (interruption != Interruption.KILL_CIB_MANAGER) {
        session.stop();
      }
    }

    private void lose(SimNode lost) {
      cluster.run().power().keepOff(Set.of(lost.name()));
      cluster.run().power().crash(lost);
    }

    /** Judged by the world: each configured service of the layout runs, and no other one. */
    private void requireServices() {
      World world = cluster.run().cluster().world();
      for (Service service : layout.services()) {
        boolean configured =
            configured().descendants().anyMatch(one -> one.id().equals(service.id()));
        String role =
            service.is(Service.Trait.PROMOTABLE) ? Service.promoted(service.id()) : service.id();
        assertEquals(configured, world.isRunning(role), this + ": " + role);
      }
    }

    private boolean hasTemporaryChange() {
      return configured().descendants().anyMatch(one -> one.id().startsWith("cli-restart-"));
    }

    /** Without the cluster's own options. The record of authors stays, so it has to end too. */
    Element configured() {
      Element all = cluster.cib().flatMap(cib -> cib.child("configuration")).orElseThrow();
      return all.withChildren(
          all.children().stream()
              .map(section ->
                  section.withoutChildren(set -> set.id().equals("cib-bootstrap-options")))
              .toList());
    }

    @Override
    public String toString() {
      return "%s on %s in %s, %s at step %d (%s)"
          .formatted(command, node.name(), scenario.name(), interruption, at, failure);
    }
  }
}
