package io.systole.admin.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.cib.PlanForecast;
import io.systole.admin.snapshots.PlanFromSnapshot;
import io.systole.cib.Cib;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.cib.history.RunningOperations;
import io.systole.cluster.EngineException;
import io.systole.daemons.runtime.RoleRunner;
import io.systole.daemons.scheduler.SchedulerRole;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.LocalDisk;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotCodec;
import io.systole.node.snapshots.SnapshotFiles;
import io.systole.node.snapshots.SnapshotName;
import io.systole.scheduler.state.FailureAges;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibGenerator;
import io.systole.testing.cibs.Generators;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kept input, planned again, gives the graph that the real scheduler has sent to the DC. */
final class ReplayLawTest {

  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private NodeConfiguration node;
  private RoleRunner host;
  private IpcClient controller;
  private WatchService watch;
  private SnapshotFiles files;
  private Optional<Cib> sent = Optional.empty();
  private int kept;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    node =
        NodeConfiguration.read(
            Files.writeString(
                folder.resolve("systole.xml"),
                "<systole cluster='c' node='node-a' state='state' run='run' log='log'>"
                    + "<engine type='jgroups' expected-votes='1'>"
                    + "<member node='node-a' id='1' address='127.0.0.1' port='7801'/>"
                    + "</engine></systole>"));
    host =
        RoleRunner.start(
            new SchedulerRole(),
            new RoleRunner.Surroundings(
                node,
                (_, _, _) -> {
                  throw new EngineException("the scheduler needs no engine");
                },
                "test",
                fatal::add));
    controller =
        IpcClient.connect(ClientOptions.of(node.socket("scheduler"), "controller", "test"));
    files = new SnapshotFiles(new LocalDisk(), node.state());
    watch = folder.getFileSystem().newWatchService();
    Files.createDirectories(node.state().resolve(SnapshotFiles.FOLDER))
        .register(watch, StandardWatchEventKinds.ENTRY_MODIFY);
  }

  @AfterEach
  void stop() throws IOException {
    controller.close();
    host.close();
    watch.close();
    assertEquals(List.of(), fatal);
  }

  @Test
  @Tag("slow")
  void aKeptInputGivesThePlanThatWasCarriedOut() throws Exception {
    int needAges = 0;
    int needTime = 0;
    int needLedger = 0;
    for (int seed = 0; seed < Seeds.count(60, 1000); seed++) {
      Element cib = input(seed);
      Element graph = schedule(Cib.of(cib));
      if (!acts(graph)) {
        continue;
      }
      Snapshot snapshot = next();
      PlanFromSnapshot replay = PlanFromSnapshot.of(snapshot);
      assertEquals(
          graph, PlanFromSnapshot.of(snapshot).explained().graph().toXml(), "seed " + seed);
      assertTrue(replay.faithful(), "seed " + seed);
      assertTrue(PlanFromSnapshot.hasDecisionsOf(snapshot, replay.explained()), "seed " + seed);
      Element byDate = graph(cib, CibGenerator.NOW);
      needAges += byDate.children().equals(graph.children()) ? 0 : 1;
      needTime += byDate.children().equals(graph(cib, 0).children()) ? 0 : 1;
      needLedger += byDate.equals(graph(RunningOperations.removed(cib), CibGenerator.NOW)) ? 0 : 1;
    }
    assertTrue(
        needAges > 5 && needTime > 5 && needLedger > 5,
        needAges + " " + needTime + " " + needLedger);
  }

  @Test
  void aPlanOfAnotherVersionIsRecognised() throws Exception {
    Element _ = schedule(Cib.of(input(0)));
    assertFalse(PlanFromSnapshot.of(new Snapshot(next().summary(), input(1))).faithful());
  }

  @Test
  void aPlanThatIsNotForTheDcIsNotKept() throws Exception {
    Element question =
        Element.of("schedule", "now", "1", "keep", "true", "ledger", "true").plus(input(1));
    try (IpcClient command =
        IpcClient.connect(ClientOptions.of(node.socket("scheduler"), "systole", "test"))) {
      assertTrue(acts(command.request(question)));
    }
    assertTrue(acts(controller.request(question.without("ledger"))));
    assertTrue(acts(controller.request(question.without("keep"))));
    Element _ = schedule(Cib.of(input(0)));
    assertEquals(input(0), next().cib());
  }

  private static Element input(int seed) {
    return RunningOperations.inLedger(Generators.TIME_DEPENDENT.draw(seed));
  }

  private static Element graph(Element cib, long now) {
    return PlanForecast.live(cib, now, Origin.LIVE).graph().toXml();
  }

  private static boolean acts(Element graph) {
    return graph.children("synapse").stream()
        .flatMap(synapse -> synapse.children("action_set").stream())
        .flatMap(set -> set.children().stream())
        .anyMatch(
            one -> !one.is("pseudo_event") && !one.attribute("operation", "").equals("await"));
  }

  /** Asks as the controller does: first with the whole CIB, then with its changes. */
  private Element schedule(Cib cib) throws Exception {
    Element.Builder request =
        Element.builder("schedule").attribute("now", CibGenerator.NOW).attribute("ledger", "true");
    if (sent.isEmpty()) {
      request.attribute("keep", "true").child(cib.root());
    } else {
      request
          .attribute("digest", cib.digest().toString())
          .child(PatchCodec.write(Patchset.between(sent.get(), cib)));
    }
    sent = Optional.of(cib);
    return controller.request(request.build()).withoutChildren(one -> one.is(FailureAges.ELEMENT));
  }

  /** Waits for the file after the last one that was read. */
  private Snapshot next() throws Exception {
    while (true) {
      List<SnapshotName> names = files.list();
      if (names.size() > kept) {
        SnapshotName name = names.get(kept);
        Path file = node.state().resolve(SnapshotFiles.FOLDER).resolve(name.file());
        if (Files.size(file) == name.bytes()) {
          kept++;
          return SnapshotCodec.unpack(files.read(name));
        }
      }
      WatchKey key = watch.poll(5, TimeUnit.MINUTES);
      assertTrue(key != null, "the plan was not kept");
      var _ = key.pollEvents();
      key.reset();
    }
  }
}
