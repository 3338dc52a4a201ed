package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.LoadResult;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.node.disk.FirstStartCib;
import io.systole.node.disk.LocalDisk;
import io.systole.protocol.evidence.RecoveryOnEvidenceOption;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the first start of a new cluster has settings of Systole's choice. */
final class InitialCibTest {

  @TempDir private Path copies;
  @TempDir private Path folder;

  @Test
  void aNewClusterStoresItsFirstCibOnce() throws Exception {
    FirstStartCib.request(folder);
    StoredCib first = start(StoredCib.NOTHING);
    assertTrue(Xml.write(first.cib().configuration()).contains("resource-stickiness"));
    assertTrue(
        RecoveryOnEvidenceOption.isInEffect(
            ResolvedConfiguration.of(first.cib().root(), 0).options()));
    assertEquals(List.of(), CibSchemas.shared().judge(first.cib().root()));
    assertEquals(StoredCib.BEFORE_ALL, first.term());
    assertEquals(Optional.of(first), ((LoadResult.Loaded) store().load()).stored());
    assertEquals(StoredCib.NOTHING, start(StoredCib.NOTHING));
  }

  @Test
  void anotherCibStaysAsItIs() throws Exception {
    FirstStartCib.request(folder);
    Cib cib = Cib.empty().withVersion(new CibVersion(0, 5, 0));
    StoredCib found = new StoredCib(cib, StoredCib.BEFORE_ALL, StoredCib.BEFORE_ALL);
    assertEquals(found, start(found));
    assertFalse(FirstStartCib.isRequested(folder));
  }

  @Test
  void aMachineOnWhichPacemakerHasRunSinceTheSetupIsNoNewCluster() throws Exception {
    FirstStartCib.request(folder);
    Files.writeString(copies.resolve("cib.xml.sig"), "");
    assertEquals(StoredCib.NOTHING, start(StoredCib.NOTHING));
  }

  private StoredCib start(StoredCib found) throws Exception {
    CibStore store = store();
    LoadResult _ = store.load();
    CibCheckpointFiles checkpoints = new CibCheckpointFiles(copies, folder.resolve("copy.digests"));
    return InitialCib.ofNewCluster(folder, checkpoints, store, found);
  }

  private CibStore store() throws Exception {
    return new CibStore(new LocalDisk().folder(folder));
  }
}
