package io.systole.setup.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.setup.nodes.FolderMachine;
import io.systole.setup.nodes.SetupProcedure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup has the files of a, and none of b. */
final class NodeRestoreTest {

  @TempDir private Path old;
  @TempDir private Path fresh;
  private Backup backup;
  private FolderMachine a;
  private FolderMachine b;

  @BeforeEach
  void prepare() throws Exception {
    backup = BackupArchiveTest.sample(old);
    a = FolderMachine.installed(fresh, "a", "10.0.0.1");
    b = FolderMachine.installed(fresh, "b", "10.0.0.2");
    b.put("/etc/systole/node.key", "of b", "rw-------");
  }

  @Test
  void onlyTheStepsWriteFiles() throws Exception {
    SetupProcedure procedure = plan(false);
    assertFalse(Files.exists(a.file("/etc")));
    for (SetupProcedure.Step step : procedure.steps().subList(0, 3)) {
      step.action().run();
    }
    assertEquals(backup.nodes().getFirst().files(), filesWithSbd(a));
    assertTrue(b.text("/etc/systole/systole.xml").contains("node=\"b\""));
    assertTrue(Files.exists(b.file("/var/lib/systole/secrets/db/password")));
    assertTrue(b.text("/calls").contains("enable corosync.service sbd.service systole.service"));
    assertTrue(b.text("/calls").endsWith("start systole.service\n"));
  }

  @Test
  void aStoredCibNeedsForce() throws Exception {
    b.put("/var/lib/systole/cib/cib-1.xml", "<cib/>", "rw-------");
    assertEquals(Kind.EXISTS, assertThrows(AdminException.class, () -> plan(false)).kind());
    assertEquals(4, plan(true).steps().size());
  }

  @Test
  void aNodeThatRunsIsNeverOverwritten() throws Exception {
    b.put("/active", "systole.service\n", "rw-------");
    assertEquals(Kind.UNSAFE, assertThrows(AdminException.class, () -> plan(true)).kind());
  }

  private static Object filesWithSbd(FolderMachine machine) throws Exception {
    machine.put("/enabled", "sbd.service\n", "rw-------");
    return machine.files().files();
  }

  private SetupProcedure plan(boolean force) throws AdminException {
    try (Session session =
        new Session(fresh.resolve("none.xml"), new Caller("test", _ -> "", false, _ -> {}))) {
      return new NodeRestore(session, backup, node -> (node.equals("a") ? a : b).machine())
          .plan(new NodeRestore.Request(force, false, Duration.ofSeconds(1)));
    }
  }
}
