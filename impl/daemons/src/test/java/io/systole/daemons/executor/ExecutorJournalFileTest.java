package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.LocalDisk;
import io.systole.protocol.executor.ExecutorEvent.Ordered;
import io.systole.protocol.executor.ExecutorJournalCodec;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExecutorJournalFileTest {

  private static final NodeName NODE = new NodeName("node1");
  private static final ExecutorState NOTHING = ExecutorState.initial(new Epoch(0, NODE), 4);
  private static final Logger LOG = Logger.getLogger(ExecutorJournalFileTest.class.getName());

  @TempDir Path folder;

  @BeforeEach
  void beQuiet() {
    LOG.setLevel(Level.OFF);
  }

  private static ExecutorState some(ExecutorState from, int action) {
    OperationOrder order =
        new OperationOrder(
            new TransitionKey(action, 1, 0, "uuid"),
            "r" + action,
            new AgentName("ocf", "systole", "Dummy"),
            OperationKey.once("start"),
            ImmutableSortedMap.of("text", "a \"<\n\u00e9"));
    return new ExecutorMachine().step(from, new Ordered(new Epoch(1, NODE), order, 5)).state();
  }

  private ExecutorState recall(String mark) throws RoleException {
    try (ExecutorJournalFile store = ExecutorJournalFile.open(new LocalDisk(), folder, mark, LOG)) {
      return store.recall(NOTHING);
    }
  }

  private ExecutorState remember(String mark, int count) throws RoleException {
    ExecutorState state = NOTHING;
    try (ExecutorJournalFile store = ExecutorJournalFile.open(new LocalDisk(), folder, mark, LOG)) {
      state = store.recall(state);
      for (int i = 0; i < count; i++) {
        state = some(state, i);
        store.remember(ExecutorJournalCodec.all(state), state);
      }
    }
    return state;
  }

  @Test
  void whatWasRememberedIsRecalled() throws RoleException {
    ExecutorState state = remember("run", 3);
    assertEquals(state, recall("run"));
    assertEquals(state, recall("run"));
  }

  @Test
  void anotherRunRecallsNothing() throws RoleException {
    assertEquals(3, remember("run", 3).resources().size());
    assertEquals(NOTHING, recall("another"));
  }

  @Test
  void halfALineAtTheEndWasNotPromised() throws Exception {
    ExecutorState state = remember("run", 2);
    Files.writeString(folder.resolve("journal"), "<resource id=\"r", StandardOpenOption.APPEND);
    assertEquals(state, recall("run"));
  }

  @Test
  void damageIsSetAsideAndNothingIsRecalled() throws Exception {
    assertEquals(2, remember("run", 2).resources().size());
    Path journal = folder.resolve("journal");
    Files.writeString(journal, Files.readString(journal).replace("<resource", "<resource<"));
    assertEquals(NOTHING, recall("run"));
    assertTrue(Files.exists(folder.resolve("journal.damaged")));
    assertEquals(remember("run", 2), recall("run"));
    assertTrue(hasForgotten("run"));
  }

  @Test
  void theJournalIsRewrittenBeforeItGrowsTooLong() throws Exception {
    try (ExecutorJournalFile store =
        ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG)) {
      ExecutorState state = some(store.recall(NOTHING), 1);
      ImmutableList<Element> all = ExecutorJournalCodec.all(state);
      for (int i = 0; i < 20_000; i++) {
        store.remember(all, state);
      }
      assertTrue(Files.size(folder.resolve("journal")) < 2 << 20);
    }
  }

  private ExecutorJournalFile ofNode() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("systole.xml"),
            """
            <systole cluster="test" node="node1" state="state" run="run" log="log">
              <engine type="jgroups">
                <member node="node1" id="1" address="127.0.0.1" port="7999"/>
              </engine>
            </systole>
            """);
    return ExecutorJournalFile.ofNode(new LocalDisk(), NodeConfiguration.read(file), "run", LOG);
  }

  /** Earlier versions kept the same journals in the state folder. */
  private void leaveInStateFolder(String mark, ExecutorState state) throws RoleException {
    try (ExecutorJournalFile own =
            ExecutorJournalFile.open(new LocalDisk(), folder.resolve("state/executor"), mark, LOG);
        ExecutorJournalFile remote = own.ofRemote(NODE)) {
      assertEquals(state, own.recall(state));
      assertEquals(state, remote.recall(state));
    }
  }

  @Test
  void theRunFolderMayBeALinkToTheStateFolder() throws Exception {
    Files.createSymbolicLink(folder.resolve("run"), Files.createDirectory(folder.resolve("state")));
    ExecutorState state = some(NOTHING, 1);
    try (ExecutorJournalFile own = ofNode()) {
      assertEquals(state, own.recall(state));
    }
    try (ExecutorJournalFile own = ofNode()) {
      assertEquals(state, own.recall(NOTHING));
    }
  }

  @Test
  void theJournalsOfAnEarlierVersionAreTakenOverOnce() throws Exception {
    ExecutorState state = some(NOTHING, 1);
    leaveInStateFolder("run", state);
    for (int start = 0; start < 2; start++) {
      try (ExecutorJournalFile own = ofNode();
          ExecutorJournalFile remote = own.ofRemote(NODE)) {
        assertEquals(state, own.recall(NOTHING));
        assertEquals(state, remote.recall(NOTHING));
      }
      assertEquals(0, Files.size(folder.resolve("state/executor/journal")));
    }
  }

  @Test
  void noJournalIsTrustedIfTwoVersionsHaveOneOfThisRun() throws Exception {
    ExecutorState state = some(NOTHING, 1);
    try (ExecutorJournalFile own = ofNode()) {
      assertEquals(state, own.recall(state));
    }
    leaveInStateFolder("earlier run", state);
    try (ExecutorJournalFile own = ofNode()) {
      assertEquals(state, own.recall(NOTHING));
    }
    leaveInStateFolder("run", state);
    try (ExecutorJournalFile own = ofNode()) {
      assertEquals(NOTHING, own.recall(NOTHING));
    }
  }

  @Test
  void aStoreHasOneOwner() throws RoleException {
    try (ExecutorJournalFile first =
        ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG)) {
      assertEquals(NOTHING, first.recall(NOTHING));
      RoleException e =
          assertThrows(
              RoleException.class,
              () -> ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG));
      assertTrue(String.valueOf(e.getMessage()).contains("another executor uses"));
    }
  }

  /** As far as a test can fill a disk: /dev/full is one. */
  @Test
  void onAFullDiskNothingOutdatedStays() throws Exception {
    ExecutorState one = some(NOTHING, 1);
    Path journal = folder.resolve("journal");
    try (ExecutorJournalFile store =
        ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG)) {
      assertEquals(NOTHING, store.recall(NOTHING));
      Files.createSymbolicLink(folder.resolve("journal.new"), Path.of("/dev/full"));
      do {
        store.remember(ExecutorJournalCodec.all(one), one);
      } while (store.isComplete() && Files.size(journal) < 4 << 20);
      assertFalse(Files.exists(journal), "the rewrite that found no room left what was there");
      store.remember(ExecutorJournalCodec.all(one), one);
    }
    assertEquals(one, recall("run"), "there is room again");
    assertFalse(hasForgotten("run"));
  }

  @Test
  void aLostHistoryIsKnownUntilTheNodeRestartsOrStopsInOrder() throws Exception {
    ExecutorState state = remember("run", 2);
    Files.createSymbolicLink(folder.resolve("journal.new"), Path.of("/dev/full"));
    try (ExecutorJournalFile store =
        ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG)) {
      assertEquals(state, store.recall(NOTHING), "the history could be read");
      assertFalse(store.isComplete() || store.hasForgotten());
    }
    assertEquals(NOTHING, recall("run"));
    assertTrue(hasForgotten("run"), "also after the journal was written anew");
    assertFalse(hasForgotten("next run"));
    try (ExecutorJournalFile store =
        ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG)) {
      store.forget();
    }
    assertFalse(hasForgotten("run"));
  }

  @Test
  void claimsOutlastAnOrderlyStopAndNotARestartOfTheNode() throws Exception {
    ExecutorState state = remember("run", 2);
    try (ExecutorJournalFile store =
        ExecutorJournalFile.open(new LocalDisk(), folder, "run", LOG)) {
      store.forgetAllButClaims(store.recall(NOTHING), "r1"::equals);
    }

    assertEquals(state.onlyClaims("r1"::equals), recall("run"));
    assertEquals(1, recall("run").resources().size());
    assertEquals(NOTHING, recall("next run"));
  }

  private boolean hasForgotten(String mark) throws RoleException {
    try (ExecutorJournalFile store = ExecutorJournalFile.open(new LocalDisk(), folder, mark, LOG)) {
      ExecutorState _ = store.recall(NOTHING);
      return store.hasForgotten();
    }
  }
}
