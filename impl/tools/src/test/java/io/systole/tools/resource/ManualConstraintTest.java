package io.systole.tools.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.cib.CibFragments;
import io.systole.testing.LoneNode;
import io.systole.tools.FileCommands;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second move replaces the constraint of the first. */
final class ManualConstraintTest {

  private static long epoch(Element cib) {
    return Long.parseLong(cib.attribute("epoch", ""));
  }

  private static List<String> places(Element cib) {
    return CibFragments.locations(cib).map(location -> location.attribute("node", "")).toList();
  }

  @Test
  void inAFileByOneChange(@TempDir Path folder) throws Exception {
    FileCommands cluster = new FileCommands(folder);
    Element before =
        Xml.parse(cluster.run("resource create web Dummy", "resource move web node1", "cib query"));
    Element after = Xml.parse(cluster.run("resource move web node2", "cib query"));
    assertEquals(List.of("node2"), places(after));
    assertEquals(epoch(before) + 1, epoch(after));
  }

  @Test
  void inAClusterByOneChangeSoThatItNeverActsWithoutAConstraint(@TempDir Path folder)
      throws Exception {
    try (LoneNode node = LoneNode.start(folder)) {
      node.ask(
          """
          <change><create section='nodes'><nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes></create>
          <create section='resources'><primitive id='web' class='ocf' provider='t' type='D'/></create></change>
          """);
      assertEquals(ExitCode.OK, Invocation.on(node, "resource", "move", "web", "n1").code());
      Element before = node.ask("<query/>");
      assertEquals(ExitCode.OK, Invocation.on(node, "resource", "move", "web", "n2").code());
      Element after = node.ask("<query/>");
      assertEquals(List.of("n2"), places(after));
      assertEquals(epoch(before) + 1, epoch(after));
    }
  }
}
