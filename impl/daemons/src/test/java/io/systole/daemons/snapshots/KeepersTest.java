package io.systole.daemons.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.cib.Cib;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.Platform;
import io.systole.kernel.NodeName;
import io.systole.node.disk.LocalDisk;
import io.systole.node.snapshots.SnapshotFiles;
import io.systole.node.snapshots.SnapshotName;
import io.systole.scheduler.CachingPlanner;
import io.systole.scheduler.Plan;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test runs the tasks of the two workers, so a disk hangs for as long as it runs none. */
final class KeepersTest {

  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' have-quorum='1' epoch='1' num_updates='0' admin_epoch='0'>
      <configuration><crm_config><cluster_property_set id='o'>
      <nvpair id='o1' name='stonith-enabled' value='false'/>
      <nvpair id='o2' name='pe-input-series-max' value='-1'/></cluster_property_set></crm_config>
      <nodes><node id='1' uname='n1'/></nodes><resources>
      <primitive id='web' class='ocf' provider='systole' type='Dummy'/></resources><constraints/>
      </configuration><status><node_state id='1' uname='n1' in_ccm='true' crmd='online'
      join='member' expected='member'><transient_attributes id='1'><instance_attributes id='t'>
      <nvpair id='t1' name='load' value='low'/></instance_attributes></transient_attributes>
      <lrm id='1'><lrm_resources><lrm_resource id='web' class='ocf' provider='systole' type='Dummy'>
      <lrm_rsc_op id='web_last_0' operation='stop' call-id='1' rc-code='0' op-status='0'
      interval='0' transition-key='1:1:0:x' op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/>
      </lrm_resource></lrm_resources></lrm></node_state></status></cib>
      """;

  private final Queue<Runnable> packer = new ArrayDeque<>();
  private final Queue<Runnable> disk = new ArrayDeque<>();
  private ManualNode node;
  private Optional<NodeName> dc = Optional.of(new NodeName("n2"));

  /** The times that the workers need for their last tasks. */
  private Duration packing = Duration.ZERO;

  private Duration writing = Duration.ZERO;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(2));
    node.useWorkers(name ->
        name.equals("snapshot-disk")
            ? new Queued(disk, () -> writing)
            : new Queued(packer, () -> packing));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "\"\", pe-input-1",
        "'stop'>'start', \"\"",
        "'stop'>'start' rc-code='0'>rc-code='1', pe-warn-1",
        "'stop'>'start' rc-code='0'>rc-code='1' value='-1'>value='0', pe-warn-1",
        "value='-1'>value='0', \"\""
      })
  void aPlanWithActionsIsKeptInItsSeries(String changes, String kept) throws Exception {
    try (PlanInputRecorder keeper = new PlanInputRecorder(node)) {
      plan(keeper, cib(changes));
      plan(keeper, cib(changes));
    }
    assertEquals(kept, String.join(" ", written().stream().map(SnapshotName::label).toList()));
  }

  @Test
  void aResourceThatRunsTwiceIsAnError() throws Exception {
    String started = CIB.replace("'stop'", "'start'");
    String state = started.substring(started.indexOf("<node_state"), started.indexOf("</status>"));
    String second = state.replace("id='1'", "id='2'").replace("n1", "n2");
    String twice =
        started
            .replace("</status>", second + "</status>")
            .replace("</nodes>", "<node id='2' uname='n2'/></nodes>");
    try (PlanInputRecorder keeper = new PlanInputRecorder(node)) {
      plan(keeper, Cib.of(Xml.parse(twice)));
    }
    assertEquals("pe-error-1", written().getFirst().label());
  }

  @Test
  void aDiskThatHangsHoldsBackABoundedNumberOfPlans() throws Exception {
    int room = SnapshotWriter.MAX_WAITING_BYTES / SnapshotWriter.TASK_BYTES;
    try (PlanInputRecorder keeper = new PlanInputRecorder(node)) {
      for (int i = 0; i < room + 5; i++) {
        plan(keeper, cib("low>" + i));
        run(packer);
      }
      assertEquals(room, disk.size());
      assertEquals(1, node.logged("the disk is too slow").size());

      disk.remove().run();
      assertEquals(1, node.logged("kept again; 5 are missing").size());
      plan(keeper, cib(""));
      run(packer);
      assertEquals(room, disk.size());
    }
  }

  @Test
  void aBoundedNumberOfCibsWaitsToBePacked() throws Exception {
    try (PlanInputRecorder keeper = new PlanInputRecorder(node)) {
      for (int i = 0; i < 2 * SnapshotWriter.MAX_UNPACKED; i++) {
        plan(keeper, cib("low>" + i));
      }
      assertEquals(SnapshotWriter.MAX_UNPACKED, packer.size());
      assertEquals(1, node.logged("faster than they are packed").size());
    }
  }

  @Test
  void aDiskThatFailsIsOneWarning() throws Exception {
    Path state = Files.createDirectories(node.configuration().state());
    Path obstacle = Files.createFile(state.resolve(SnapshotFiles.FOLDER));
    try (PlanInputRecorder keeper = new PlanInputRecorder(node)) {
      plan(keeper, cib("low>1"));
      plan(keeper, cib("low>2"));
      run(packer);
      run(disk);
      assertEquals(1, node.logged("WARNING plans and states are not kept").size());
      Files.delete(obstacle);
      plan(keeper, cib("low>3"));
    }
    assertEquals(1, written().size());
  }

  @Test
  void aStateIsKeptWhenItHasSettledWithTheTimeOfItsLastChange() throws Exception {
    StateSnapshotRecorder keeper = new StateSnapshotRecorder(node, () -> dc);
    for (int epoch = 1; epoch <= 10; epoch++) {
      keeper.cibChanged(cib("epoch='1'>epoch='" + epoch + "'"));
      node.driver().pass(Duration.ofMillis(400));
    }
    assertEquals(List.of(), times());
    node.driver().pass(StateSnapshotRecorder.LOOK.multipliedBy(2));
    assertEquals(List.of(3600L), times());
  }

  @Test
  void aStateThatNeverSettlesIsKeptNowAndThen() throws Exception {
    StateSnapshotRecorder keeper = new StateSnapshotRecorder(node, () -> dc);
    for (int epoch = 1; epoch <= 130; epoch++) {
      keeper.cibChanged(cib("epoch='1'>epoch='" + epoch + "'"));
      node.driver().pass(Duration.ofMillis(500));
    }
    assertEquals(List.of(29_500L, 59_500L), times());
  }

  @Test
  void attributesAloneAreKeptSeldom() throws Exception {
    StateSnapshotRecorder keeper = new StateSnapshotRecorder(node, () -> dc);
    for (int minute = 0; minute < 15; minute++) {
      keeper.cibChanged(cib("low>" + minute + " num_updates='0'>num_updates='" + minute + "'"));
      node.driver().pass(Duration.ofMinutes(1));
    }
    assertEquals(List.of(0L, StateSnapshotRecorder.ATTRIBUTES_ALONE.toMillis()), times());
  }

  @Test
  void aNodeThatHasJoinedNoDcKeepsNothing() throws Exception {
    dc = Optional.empty();
    try (StateSnapshotRecorder keeper = new StateSnapshotRecorder(node, () -> dc)) {
      keeper.cibChanged(cib(""));
      node.driver().pass(StateSnapshotRecorder.LONGEST_WAIT);
    }
    assertEquals(List.of(), times());
  }

  @Test
  void aNodeThatStopsKeepsItsLastState() throws Exception {
    try (StateSnapshotRecorder keeper = new StateSnapshotRecorder(node, () -> dc)) {
      keeper.cibChanged(cib(""));
      dc = Optional.empty();
    }
    assertEquals(1, new SnapshotFiles(new LocalDisk(), node.configuration().state()).list().size());
    assertEquals(List.of(0L), times());
    assertEquals(List.of(), node.logged("were not written"));
  }

  @Test
  void aStopWaitsForASlowPackerAndAHungDiskOnlyUpToItsLimit() throws Exception {
    packing = Duration.ofMillis(1500);
    writing = Duration.ofHours(1);
    Duration before = node.elapsed();
    try (StateSnapshotRecorder keeper = new StateSnapshotRecorder(node, () -> dc)) {
      keeper.cibChanged(cib(""));
    }
    assertEquals(SnapshotWriter.LAST_WRITES, node.elapsed().minus(before));
    assertEquals(1, node.logged("WARNING the last plans and states were not written").size());
  }

  private static void plan(PlanInputRecorder keeper, Cib cib) {
    Plan live = new CachingPlanner().planLive(cib.root(), 0, Duration.ZERO);
    keeper.planned(cib, live, live.graph().toXml(), Instant.EPOCH);
  }

  /** Each word of the changes is {@code OLD>NEW}. */
  private static Cib cib(String changes) throws Exception {
    String text = CIB;
    for (String change : Splitter.on(' ').omitEmptyStrings().split(changes)) {
      List<String> parts = Splitter.on('>').splitToList(change);
      assertTrue(text.contains(parts.getFirst()), change);
      text = text.replace(parts.getFirst(), parts.getLast());
    }
    return Cib.of(Xml.parse(text));
  }

  private List<Long> times() throws IOException {
    return written().stream().map(SnapshotName::millis).toList();
  }

  private List<SnapshotName> written() throws IOException {
    run(packer);
    run(disk);
    return new SnapshotFiles(new LocalDisk(), node.configuration().state()).list();
  }

  private static void run(Queue<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private final class Queued implements Platform.Worker {
    private final Queue<Runnable> tasks;
    private final Supplier<Duration> lastTasks;
    private boolean closed;

    Queued(Queue<Runnable> tasks, Supplier<Duration> lastTasks) {
      this.lastTasks = lastTasks;
      this.tasks = tasks;
    }

    @Override
    public void execute(Runnable task) {
      assertTrue(!closed, "a task came after the end of its worker");
      tasks.add(task);
    }

    @Override
    public void close() {
      closed = true;
    }

    @Override
    public boolean awaitEnd(Duration limit) {
      assertTrue(closed, "a worker ends only after its close");
      Duration needed = lastTasks.get();
      boolean inTime = needed.compareTo(limit) <= 0;
      node.driver().pass(inTime ? needed : limit);
      if (inTime) {
        run(tasks);
      }
      return inTime;
    }
  }
}
