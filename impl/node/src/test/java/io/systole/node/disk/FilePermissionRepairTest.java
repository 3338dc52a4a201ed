package io.systole.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FilePermissionRepairTest {

  private static final int SHARED = 01777;

  @TempDir private Path folder;

  @BeforeEach
  void leaveAsAnEarlierVersion() throws Exception {
    for (String name : ImmutableList.of("state", "state/cib-history", "run")) {
      make(name, "rwxrwxrwx");
    }
    Files.writeString(folder.resolve("state/cib-history/1.xml.gz"), "");
    Files.writeString(folder.resolve("state/copy.xml"), "");
  }

  @Test
  void theStateIsForTheDaemonsAloneAndNobodyElseWritesToTheSockets() throws Exception {
    correct();
    assertEquals("rwx------", mode("state"));
    assertEquals("rwx------", mode("state/cib-history"));
    assertEquals("rw-------", mode("state/cib-history/1.xml.gz"));
    assertEquals("rw-------", mode("state/copy.xml"));
    assertEquals("rwxr-xr-x", mode("run"));
  }

  /** A mistake in the configuration, such as /var/lib, must not take other programs' rights. */
  @Test
  void foldersOfOtherProgramsKeepTheirModes() throws Exception {
    make("state/postgresql", "rwxr-xr-x");
    correct();
    assertEquals("rwxrwxrwx", mode("state"));
    assertEquals("rwxr-xr-x", mode("state/postgresql"));
    assertEquals("rwx------", mode("state/cib-history"));
  }

  @Test
  void aFolderThatIsSharedOnPurposeStaysSo() throws Exception {
    Files.setAttribute(folder.resolve("run"), "unix:mode", SHARED);
    correct();
    assertEquals("rwxrwxrwx", mode("run"));
  }

  private void make(String name, String mode) throws IOException {
    Files.createDirectory(folder.resolve(name));
    Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString(mode));
  }

  private String mode(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
  }

  private void correct() {
    FilePermissionRepair.correct(
        new NodeConfiguration(
            folder.resolve("systole.xml"),
            "test",
            new NodeName("n1"),
            folder.resolve("state"),
            folder.resolve("run"),
            folder.resolve("log"),
            Optional.empty(),
            Optional.empty(),
            new NodeConfiguration.Engine(
                NodeConfiguration.EngineType.COROSYNC,
                1,
                false,
                Optional.empty(),
                ImmutableList.of()),
            new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
            NodeConfiguration.Supervision.DEFAULT),
        Logger.getAnonymousLogger());
  }
}
