package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.admin.InstallationPaths;
import io.systole.cib.Cib;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resources are created from the metadata of the image's own agents. */
@Tag("slow")
final class ResourceCreationTest {
  @TempDir private Path folder;

  @BeforeEach
  void emptyCib() throws IOException {
    Files.writeString(folder.resolve("cib.xml"), Xml.writeIndented(Cib.empty().root()));
  }

  @Test
  void membersJoinTheirGroupInOrder() throws Exception {
    assertTrue(
        systole("resource create a ocf:systole:Dummy state=<&= --group g").contains("created a"));
    assertTrue(
        systole("resource create b ocf:systole:Dummy --group g").contains("no fence device"));
    assertTrue(systole("resource create b ocf:systole:Dummy --group g").contains("exists already"));
    Element group = resources().child("group").orElseThrow();
    assertEquals(List.of("a", "b"), group.children().stream().map(Element::id).toList());
    assertEquals(
        "<&=",
        group
            .at("primitive", "instance_attributes", "nvpair")
            .orElseThrow()
            .attribute("value", ""));
    assertEquals(
        "10s", group.at("primitive", "operations", "op").orElseThrow().attribute("interval", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "resource create a ocf:systole:Dummy stat=1, state",
    "resource create a ocf:systole:Dummy state, NAME=VALUE",
    "resource create a ocf:systole:Dummy state=1 state=2, set twice",
    "resource create a ocf:systole:Dummy --promotable, cannot promote",
    "resource create a HttpServic, HttpService",
    "resource create a ocf:systole:Dummy --clone --dry-run, a-clone",
    "agent list httpserv, ocf:systole:HttpService",
    "agent show httpservice, resource create NAME ocf:systole:HttpService",
    "agent show ocf:systole:Dummy, default 0"
  })
  void questionsAndMistakesChangeNothing(String line, String expected) throws Exception {
    String output = systole(line);
    assertTrue(output.contains(expected), output);
    assertEquals(List.of(), resources().children());
  }

  private Element resources() throws Exception {
    return Xml.parse(Files.readString(folder.resolve("cib.xml")))
        .at("configuration", "resources")
        .orElseThrow();
  }

  private String systole(String line) throws IOException {
    ProcessBuilder tool =
        new ProcessBuilder(InstallationPaths.home().resolve("bin/systole").toString())
            .redirectErrorStream(true);
    tool.command().addAll(Splitter.on(' ').splitToList(line));
    tool.environment().put("CIB_file", folder.resolve("cib.xml").toString());
    return new String(tool.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
