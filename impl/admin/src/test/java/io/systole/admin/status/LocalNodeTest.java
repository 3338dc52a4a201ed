package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FirstStartCib;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalNodeTest {

  @TempDir Path folder;

  @Test
  void theMembersAreThoseOfCorosyncsFile() throws Exception {
    Path conf =
        Files.writeString(
            folder.resolve("corosync.conf"),
            """
            nodelist {
              node {
                name: a
                nodeid: 1
                ring0_addr: 192.0.2.1
                ring1_addr: 198.51.100.1
              }
            }
            """);
    Path file =
        Files.writeString(
            folder.resolve("systole.xml"),
            "<systole cluster='shop' node='a'><engine type='corosync' corosync-conf='%s'/></systole>"
                .formatted(conf));
    assertEquals(
        new LocalNode.Setup(
            "shop",
            "a",
            NodeConfiguration.EngineType.COROSYNC,
            ImmutableList.of(
                new LocalNode.Member("a", ImmutableList.of("192.0.2.1", "198.51.100.1")))),
        LocalNode.setup(NodeConfiguration.read(file)));
  }

  @Test
  void aNodeThatWasOnlySetUpHasNoCib() throws Exception {
    assertEquals(Optional.of(false), LocalNode.hasCib(folder));
    FirstStartCib.request(folder.resolve("cib"));
    assertEquals(Optional.of(false), LocalNode.hasCib(folder));
    Files.writeString(folder.resolve("cib/cib.xml"), "<cib/>");
    assertEquals(Optional.of(true), LocalNode.hasCib(folder));
  }

  @Test
  void aFolderThatCannotBeListedProvesNothing() throws Exception {
    Files.writeString(folder.resolve("cib"), "");
    assertEquals(Optional.empty(), LocalNode.hasCib(folder));
  }
}
