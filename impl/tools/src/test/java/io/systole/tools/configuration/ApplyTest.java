package io.systole.tools.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.file.Apply;
import io.systole.admin.file.WantedConfiguration;
import io.systole.cib.configuration.PendingRevert;
import io.systole.testing.LoneNode;
import io.systole.tools.FileCommands;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code systole apply} and {@code systole export}. */
final class ApplyTest {

  @TempDir private Path folder;
  private FileCommands cluster;
  private Path file;

  @BeforeEach
  void aRunningService() throws Exception {
    cluster = new FileCommands(folder);
    cluster.run(
        "options set stonith-enabled=false",
        "resource create web Dummy fake=1",
        "node attribute node1 site=east");
    cluster.settle();
    file = Files.writeString(folder.resolve("wanted"), cluster.run("export --output-as=commands"));
  }

  private void edit(String from, String to) throws IOException {
    assertTrue(Files.readString(file).contains(from));
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  @Test
  void checkReportsADifferenceAndASecondRunChangesNothing() throws Exception {
    cluster.run("apply --check " + file);
    edit("fake=1", "fake=2");
    assertEquals(ExitCode.ERROR, cluster.answer("apply --check " + file).code());
    assertEquals(ExitCode.USAGE, cluster.answer("apply " + file).code(), "nobody can be asked");
    assertTrue(cluster.run("apply --yes " + file).contains("fake: 1 -> 2"));
    String applied = Files.readString(cluster.file());
    cluster.run("apply --check " + file, "apply " + file);
    assertEquals(applied, Files.readString(cluster.file()));
  }

  @Test
  void noRestartRefusesOnlyAnInterruption() throws Exception {
    edit("site=east", "site=west");
    cluster.run("apply --yes --no-restart " + file);
    edit("fake=1", "fake=2");
    assertEquals(ExitCode.UNSAFE, cluster.answer("apply --yes --no-restart " + file).code());
    assertFalse(cluster.run("export").contains("value=\"2\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"xml", "commands"})
  void valuesOfTheClusterAndItsAgentsAreNoDifferenceAndStay(String form) throws Exception {
    Files.writeString(file, cluster.run("export --output-as=" + form));
    cluster.run(
        "options set --force dc-version=9 last-lrm-refresh=1",
        "node attribute node1 master-web=1001 web-data-status=LATEST",
        "cib put crm_config '<cluster_property_set id=\"r\"><nvpair id=\"r1\" name=\"REPL_INFO\" value=\"node1\"/></cluster_property_set>'",
        "apply --check " + file);
    edit("east", "west");
    edit("false", "off");
    cluster.run("apply --yes " + file, "apply --check " + file);
    for (String kept :
        List.of(
            "dc-version",
            "last-lrm-refresh",
            "master-web",
            "web-data-status",
            "REPL_INFO",
            "west")) {
      assertTrue(Files.readString(cluster.file()).contains(kept), kept);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void filesOfWindowsAreRead(String encoding) throws Exception {
    for (String form : List.of("xml", "commands")) {
      String text = cluster.run("export --output-as=" + form).replaceFirst("<\\?xml.*\n", "");
      Files.writeString(file, "\uFEFF" + text.replace("\n", "\r\n"), Charset.forName(encoding));
      cluster.run("apply --check " + file);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          "" | neither XML nor a command
          "# a/systole resource creat a Dummy" | line 2: there is no command
          systole resource create a Dummy fak=1 | line 1: there is no parameter
          systole resource create a Dummy fake=$HOME | has a meaning in a shell
          systole resource create a Dummy 'fake=1 | not closed
          systole fence node1 | does not describe a configuration
          <resources></resources> | no whole configuration
          <configuration><resource></resource></configuration> | Did you mean resources
          """)
  void aWrongFileIsRefused(String text, String message) throws Exception {
    Files.writeString(file, text.replace("a/s", "a\ns"));
    Invocation.Answer answer = cluster.answer("apply --yes " + file);
    assertNotEquals(ExitCode.OK, answer.code());
    assertTrue(answer.text().contains(message), answer::text);
    assertTrue(cluster.run("export").contains("web"));
  }

  @Test
  void aChangeAfterThePreviewRefusesTheFileUnlessAnAgentMadeIt() throws Exception {
    Map<String, String> environment = Map.of("CIB_file", cluster.file().toString());
    Caller caller = new Caller("test", name -> environment.getOrDefault(name, ""), false, _ -> {});
    Apply apply =
        new Apply(WantedConfiguration.ofXml(Element.of("configuration")), Optional.empty());
    try (Session session = new Session(folder.resolve("systole.xml"), caller)) {
      String basis = Changes.preview(session, apply, Instant.EPOCH).preview().orElseThrow().basis();
      cluster.run("resource update web fake=3");
      assertEquals(
          Kind.OLD,
          assertThrows(AdminException.class, () -> Changes.applyAsPreviewed(session, apply, basis))
              .kind());
      cluster.run("resource update web fake=1", "node attribute node1 master-web=5");
      assertTrue(Changes.applyAsPreviewed(session, apply, basis).changes());
    }
  }

  @Test
  void aRunningClusterGetsNoForeignNodeAndStoresTheRevert() throws Exception {
    Files.writeString(file, cluster.run("export"));
    try (LoneNode node = LoneNode.start(Files.createDirectory(folder.resolve("lone")))) {
      Invocation.Answer answer =
          Invocation.on(node, "apply", file.toString(), "--yes", "--revert-unless-healthy=5min");
      assertTrue(answer.text().contains("node2 is no node of this cluster"), answer::text);
      Element cib = node.ask("<query/>");
      assertEquals(List.of(), CibFragments.nodeNames(cib));
      assertTrue(PendingRevert.of(cib).isPresent());
      assertEquals(ExitCode.OK, Invocation.on(node, "apply", file.toString(), "--check").code());
      assertEquals(ExitCode.OK, Invocation.on(node, "apply", "--confirm").code());
      assertEquals(Optional.empty(), PendingRevert.of(node.ask("<query/>")));
    }
  }
}
