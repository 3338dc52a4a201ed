package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.LoadResult;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.node.disk.LocalDisk;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has stopped with version 5 of its CIB starts again. */
class CibFileAdopterTest {
  private static final Epoch TERM = new Epoch(7, new NodeName("a"));
  private static final StoredCib STORED = new StoredCib(cib(5), TERM, TERM);

  private final List<String> logged = new ArrayList<>();

  @TempDir private Path copies;
  @TempDir private Path state;

  @BeforeEach
  void stop() throws IOException {
    checkpoints().write(cib(4));
    checkpoints().write(cib(5));
  }

  @Test
  void itsOwnCopyChangesNothingAlsoIfItIsOld() throws Exception {
    StoredCib later = new StoredCib(cib(6), TERM, TERM);
    assertEquals(later, start(later));
    assertEquals(List.of(), logged);
  }

  @Test
  void aDeletionIsObeyedOnceAndTheCibBeforeIsKept() throws Exception {
    Files.delete(file());
    assertEquals(StoredCib.NOTHING, start(STORED));
    assertEquals(Optional.of(StoredCib.NOTHING), ((LoadResult.Loaded) store().load()).stored());
    assertEquals(cib(5), Cib.of(Xml.parse(Files.readString(state.resolve("aside")))));
    assertTrue(logged.getFirst().contains("was deleted"), logged::toString);
    assertEquals(STORED, start(STORED), "no copy could be written meanwhile");
  }

  @Test
  void anEarlierCopyIsObeyedWithoutTheTerm() throws Exception {
    Files.write(file(), Files.readAllBytes(copies.resolve("cib-1.raw")));
    assertEquals(new StoredCib(cib(4), StoredCib.BEFORE_ALL, TERM), start(STORED));
  }

  @Test
  void anEditedFileKeepsTheTermWhateverItsEncoding() throws Exception {
    Files.writeString(file(), Xml.writeBare(cib(6).root()), StandardCharsets.UTF_16);
    assertEquals(new StoredCib(cib(6), TERM, TERM), start(STORED));
  }

  @Test
  void aFileThatWasOnlySavedAgainIsNoChange() throws Exception {
    Files.writeString(file(), Files.readString(file()).replace("\n", "\r\n"));
    assertEquals(STORED, start(STORED));
    assertFalse(Files.exists(state.resolve("aside")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<configuration/>",
        "<cib validate-with='pacemaker-3.9'><configuration><resources><primitive id='x'/>"
            + "</resources></configuration></cib>"
      })
  void anInvalidFileKeepsTheNodeFromStarting(String text) throws Exception {
    Files.writeString(file(), text);
    RoleException refusal = assertThrows(RoleException.class, () -> start(STORED));
    assertTrue(refusal.isMisconfigured());
    assertTrue(String.valueOf(refusal.getMessage()).contains("no valid CIB"));
  }

  @Test
  void withoutARecordOnlyANewerFileIsObeyed() throws Exception {
    Files.delete(state.resolve("record"));
    StoredCib later = new StoredCib(cib(6), TERM, TERM);
    assertEquals(later, start(later));
    assertTrue(logged.getFirst().contains("old copy"), logged::toString);
    assertEquals(cib(5), start(StoredCib.NOTHING).cib());
  }

  @Test
  void aFolderThatIsGoneDeletesNothing() throws Exception {
    MoreFiles.deleteRecursively(copies);
    assertEquals(STORED, start(STORED));
    assertTrue(logged.getFirst().contains("gone with its folder"), logged::toString);
    checkpoints().write(cib(5));
    Files.createDirectory(copies);
    assertEquals(STORED, start(STORED));
  }

  @Test
  void pacemakersOwnFileIsNotRead() throws Exception {
    Files.writeString(file(), Xml.write(cib(9).root()));
    Files.createFile(copies.resolve("cib.xml.sig"));
    assertEquals(STORED, start(STORED));
    assertTrue(logged.getFirst().contains("signature"), logged::toString);
  }

  @Test
  void aDeletionWhileTheNodeRunsIsUndone() throws Exception {
    CibCheckpointFiles running = checkpoints();
    running.write(cib(5));
    Files.delete(file());
    assertEquals(CibCheckpointFiles.Finding.DELETED, running.write(cib(5)));
    assertEquals(STORED, start(STORED));
  }

  private StoredCib start(StoredCib stored) throws IOException, RoleException {
    Logger log = Logger.getAnonymousLogger();
    log.setFilter(line -> !logged.add(line.getMessage()));
    return new CibFileAdopter(checkpoints(), store(), state.resolve("aside"), log).obey(stored);
  }

  private CibStore store() throws IOException {
    return new CibStore(new LocalDisk().folder(state));
  }

  private CibCheckpointFiles checkpoints() {
    return new CibCheckpointFiles(copies, state.resolve("record"));
  }

  private Path file() {
    return copies.resolve("cib.xml");
  }

  private static Cib cib(int epoch) {
    return Cib.empty().withVersion(new CibVersion(0, epoch, 0));
  }
}
