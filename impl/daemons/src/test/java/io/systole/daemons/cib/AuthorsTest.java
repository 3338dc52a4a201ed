package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcClient;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The CIB manager records the authors of changes, in the CIB and in its history. */
@Timeout(Timeouts.HANG_SECONDS)
final class AuthorsTest {
  private static final String RECORD = "<query xpath=\"//*[@id='systole-authors']/nvpair\"/>";

  @TempDir Path folder;

  @Test
  void theWritesOfAgentsPushNoAdministratorsChangeOut() throws Exception {
    try (CibNode node = CibNode.alone(folder, Optional.empty())) {
      node.ask(attribute("author='administrator'", "loc", "first"));
      for (int i = 0; i < CibHistory.MAX_COUNT + 5; i++) {
        node.ask(attribute("author='agent db'", "lag", Integer.toString(i)));
      }
    }
    try (CibNode node = CibNode.alone(folder, Optional.empty())) {
      List<Element> entries = node.ask("<history/>").children();
      assertEquals(CibHistory.MAX_COUNT + 1, entries.size());
      assertEquals("agent db", entries.getFirst().attribute("author", ""));
      assertEquals("~ node n1: attribute lag", entries.getFirst().attribute("summary", ""));
      assertEquals("+ node n1", entries.getLast().attribute("summary", ""));

      for (int i = 0; i < CibHistory.MAX_COUNT + 1; i++) {
        node.ask(attribute("author='script'", "loc", Integer.toString(i)));
      }
      assertEquals(
          List.of("script"),
          node.ask("<history/>").children().stream()
              .map(entry -> entry.attribute("author", ""))
              .distinct()
              .toList());
    }
  }

  @Test
  void noClientChangesTheRecord() throws Exception {
    try (CibNode node = CibNode.alone(folder, Optional.empty())) {
      node.ask(attribute("author='agent db'", "lag", "1"));
      Element record = node.ask(RECORD);
      assertTrue(
          record.descendants().anyMatch(one -> one.attribute("value", "").equals("agent db")));
      node.ask(
          "<change author='script'><delete section='crm_config'>"
              + "<cluster_property_set id='systole-authors'/></delete></change>");
      assertEquals(record, node.ask(RECORD));
      node.ask(attribute("author='administrator'", "lag", "2"));
      assertEquals(List.of(), node.ask(RECORD).children());
    }
  }

  @Test
  void aUserWithoutARightToTheRecordIsRecorded() throws Exception {
    try (CibNode node = CibNode.alone(folder, Optional.empty())) {
      node.ask(AclLists.of("nobody"));
      node.ask(attribute("author='agent db' user='nobody'", "loc", "y"));
      assertEquals(1, node.ask(RECORD).children().size());
      Element entry = node.ask("<history/>").children().getFirst();
      assertEquals("nobody", entry.attribute("user", ""));
      assertEquals("agent db", entry.attribute("author", ""));
    }
  }

  @Test
  void aTemporaryChangeEndsWithItsConnectionAlsoAfterAnotherHasEditedIt() throws Exception {
    String ban = "<rsc_location id='cli-restart-db' rsc='db' node='n1' score='-%d'/>";
    Element constraints = Element.of("query", "section", "constraints");
    try (CibNode node = CibNode.alone(folder, Optional.empty())) {
      node.ask(
          "<change><create section='resources'>"
              + "<primitive id='db' class='ocf' provider='test' type='spy'/></create></change>");
      try (IpcClient command = node.connect(ClientListener.NONE)) {
        command.request(RoleNode.xml(modify("author='command'", "constraints", ban.formatted(1))));
        node.ask(modify("author='administrator'", "constraints", ban.formatted(2)));
        node.connect(ClientListener.NONE).close();
        assertEquals(1, node.ask(constraints).children().size());
      }
      node.askUntil(constraints, section -> section.children().isEmpty());
      assertEquals(List.of(), node.ask(RECORD).children());
    }
  }

  private static String attribute(String author, String name, String value) {
    return modify(
        author,
        "nodes",
        "<node id='1' uname='n1'><instance_attributes id='i'><nvpair id='%s' name='%s' value='%s'/></instance_attributes></node>"
            .formatted(name, name, value));
  }

  private static String modify(String author, String section, String fragment) {
    return "<change %s><modify section='%s' create='true'>%s</modify></change>"
        .formatted(author, section, fragment);
  }
}
