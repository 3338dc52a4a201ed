package io.systole.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.node.disk.FirstStartCib;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that gets another key than the rest is cut off from its cluster. */
final class SetupCommandTest {

  @TempDir private Path root;
  private Path key;

  @BeforeEach
  void nameTheKey() {
    key = root.resolve("etc/corosync/authkey");
  }

  @Test
  void aKeyIsKeptAlsoWithForce() throws Exception {
    assertEquals(ExitCode.OK, setUp().code());
    byte[] first = Files.readAllBytes(key);
    assertEquals(ExitCode.OK, setUp("--force").code());
    assertArrayEquals(first, Files.readAllBytes(key));
  }

  @Test
  void aKeyThatWasCopiedHereIsUsed() throws Exception {
    Files.createDirectories(key.getParent());
    Files.writeString(key, "the key of node b");
    assertEquals(ExitCode.OK, setUp().code());
    assertEquals("the key of node b", Files.readString(key));
  }

  @Test
  void anotherKeyReplacesTheOldOneWithForceAlone() throws Exception {
    assertEquals(ExitCode.OK, setUp().code());
    byte[] first = Files.readAllBytes(key);
    Path other = root.resolve("other");
    Files.writeString(other, "another key");
    assertEquals(ExitCode.ERROR, setUp("--key", other.toString()).code());
    assertArrayEquals(first, Files.readAllBytes(key));
    assertEquals(ExitCode.OK, setUp("--key", other.toString(), "--force").code());
    assertEquals("another key", Files.readString(key));
  }

  @Test
  void theCommandThatCopiesTheKeyIsPrintedForEachOtherNode() {
    String text = setUp().text();
    assertTrue(text.contains("scp -p " + key + " b:/etc/corosync/"), text);
    assertFalse(text.contains(" a:/etc/corosync/"), text);
  }

  @Test
  void aNodeThatHasGotTheKeyIsNotAskedToCopyItBack() throws Exception {
    Files.createDirectories(key.getParent());
    Files.writeString(key, "the key of another node");
    String text = setUp().text();
    assertTrue(text.contains("is set up"), text);
    assertFalse(text.contains("scp"), text);
  }

  @Test
  void aDryRunPrintsTheFilesAndWritesNone() throws Exception {
    Invocation.Answer answer = setUp("--dry-run");
    assertTrue(answer.text().contains("ring0_addr: 10.0.0.2"), answer::text);
    assertTrue(answer.text().contains("resource-stickiness=100"), answer::text);
    assertArrayEquals(new String[0], root.toFile().list());
  }

  @Test
  void aRefusalWritesNoFile() throws Exception {
    Files.createDirectories(root.resolve("etc/systole"));
    Files.writeString(root.resolve("etc/systole/systole.xml"), "<systole/>");
    assertEquals(ExitCode.ERROR, setUp().code());
    assertFalse(Files.exists(root.resolve("etc/corosync")));
  }

  @Test
  void aNewClusterAsksForAStickiness() {
    assertEquals(ExitCode.OK, setUp().code());
    assertTrue(FirstStartCib.isRequested(root.resolve("var/lib/systole/cib")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"var/lib/systole/cib/cib-1.xml", "var/lib/pacemaker/cib/cib.xml"})
  void aMachineWithACibAsksForNone(String file) throws Exception {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), "<cib/>");
    assertEquals(ExitCode.OK, setUp("--force").code());
    assertFalse(FirstStartCib.isRequested(root.resolve("var/lib/systole/cib")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "stop"})
  void aDryRunOfTheUnitsPrintsTheirCommand(String verb) {
    String none = root.resolve("none.xml").toString();
    Invocation.Answer answer = Invocation.answer("cluster", verb, "--dry-run", "--config", none);
    assertEquals(ExitCode.OK, answer.code(), answer::text);
    assertTrue(answer.text().matches("systemctl .*service\nNothing was changed.\n"), answer::text);
  }

  private Invocation.Answer setUp(String... more) {
    List<String> line = new ArrayList<>(List.of("cluster", "setup", "--name", "shop"));
    line.addAll(List.of("--nodes", "a=10.0.0.1,b=10.0.0.2", "--self", "a"));
    line.addAll(List.of("--root", root.toString()));
    line.addAll(List.of(more));
    return Invocation.answer(line.toArray(String[]::new));
  }
}
