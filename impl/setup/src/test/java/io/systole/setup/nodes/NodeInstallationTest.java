package io.systole.setup.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.secrets.SecretCopies;
import io.systole.node.secrets.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The machine b becomes a node with the files of a. */
final class NodeInstallationTest {

  private static final String SECRET = "it's $(secret)\n";

  @TempDir private Path folder;
  private FolderMachine b;
  private NodeInstallation installation;

  @BeforeEach
  void prepare() throws Exception {
    b = FolderMachine.installed(folder, "b", "10.0.0.2");
    b.put("/etc/systole/node.key", "of b", "rw-------");
    installation =
        new NodeInstallation(b.machine(), FolderMachine.first(folder).files().forNode("b"));
  }

  @Test
  void theNodeReceivesSharedFilesAndItsOwnName() throws Exception {
    installation.check();
    assertFalse(installation.isMember());
    install();
    String settings = b.text("/etc/systole/systole.xml");
    for (String part : List.of("node=\"b\"", "\"10.0.0.2\"", "ping-timeout=\"20s\"", "our own")) {
      assertTrue(settings.contains(part), settings);
    }
    assertEquals("the key", b.text("/etc/corosync/authkey"));
    assertEquals(
        PosixFilePermissions.fromString("rw-r-----"),
        Files.getPosixFilePermissions(b.file("/etc/pacemaker/authkey")));
    assertEquals("alice", b.text("/etc/systole/the accounts"));
    assertEquals("of the device", b.text("/etc/corosync/qdevice/net/nssdb/key4.db"));
    assertEquals("of b", b.text("/etc/systole/node.key"));
    assertEquals("SBD_OPTS=\"-n b\"\n", b.text("/etc/default/sbd"));
    assertEquals(SECRET, Secrets.in(b.file("/var/lib/systole/secrets")).checked("db", "password"));
    assertTrue(installation.isMember());
    assertEquals(List.of(), installation.changedFiles());
  }

  @Test
  void anOldCibIsSetAside() throws Exception {
    b.put("/var/lib/systole/cib/cib-9.xml", "old", "rw-------");
    b.put("/var/lib/pacemaker/cib/cib.xml", "copy", "rw-------");
    assertTrue(installation.hasState());
    install();
    assertFalse(installation.hasState());
    assertFalse(Files.exists(b.file("/var/lib/pacemaker/cib/cib.xml")));
    try (Stream<Path> files = Files.walk(b.file("/var/lib/systole"))) {
      assertEquals(2, files.filter(f -> f.toString().matches(".*/before-.*\\.xml")).count());
    }
  }

  @Test
  void aRetiredNodeHasNoKeyAndNoSecret() throws Exception {
    install();
    installation.stop();
    installation.retire();
    assertTrue(b.text("/calls").contains("disable --now systole.service\ndisable --now corosync"));
    try (Stream<Path> files = Stream.concat(walk("/etc"), walk("/var"))) {
      assertEquals(
          List.of("node.key", "sbd", "systole.xml"),
          files
              .filter(Files::isRegularFile)
              .map(f -> f.getFileName().toString())
              .sorted()
              .toList());
    }
  }

  @Test
  void anotherKeyIsAnotherCluster() throws Exception {
    install();
    b.put("/etc/corosync/authkey", "another", "r--------");
    assertTrue(installation.belongsElsewhere());
    assertFalse(installation.isMember());
  }

  @Test
  void aUnitThatRunsIsNoticed() throws Exception {
    assertFalse(installation.runs());
    b.put("/active", "systole.service\n", "rw-------");
    assertTrue(installation.runs());
  }

  @ParameterizedTest
  @CsvSource({
    "/missing, sbd.service, lacks the unit sbd.service",
    "/bin/ip, '#!/bin/sh', lacks the address 10.0.0.2"
  })
  void aLackIsNamed(String file, String content, String message) throws Exception {
    b.put(file, content + "\n", "rwx------");
    assertEquals(
        "b " + message, assertThrows(AdminException.class, installation::check).getMessage());
  }

  @Test
  void aPrivateKeyIsNotCopied() throws Exception {
    Files.delete(b.file("/etc/systole/node.key"));
    assertEquals(
        "b lacks the file /etc/systole/node.key",
        assertThrows(AdminException.class, installation::check).getMessage());
  }

  @Test
  void aFileOfAnotherProgramIsNotReplaced() throws Exception {
    b.put("/etc/passwd", "root", "rw-r--r--");
    NodeFileContent file =
        NodeFileContent.of(Path.of("/etc/passwd"), NodeFileContent.Access.PUBLIC, new byte[1]);
    installation = new NodeInstallation(b.machine(), installation.wanted().plus(List.of(file)));
    assertThrows(AdminException.class, this::install);
    assertEquals("root", b.text("/etc/passwd"));
    assertFalse(Files.exists(b.file("/etc/corosync")));
  }

  private Stream<Path> walk(String path) throws Exception {
    try (Stream<Path> files = Files.walk(b.file(path))) {
      return files.toList().stream();
    }
  }

  private void install() throws AdminException {
    installation
        .install(List.of(new SecretCopies.Secret("db", "password", SECRET)), false)
        .action()
        .run();
  }
}
