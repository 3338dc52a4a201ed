package io.systole.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.setup.nodes.NewClusterSettings;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SetupTest {

  private static NewClusterSettings setup(String nodes) throws AdminException {
    return new NewClusterSettings(
        "shop", new NodeName("a"), NewClusterSettings.places(nodes), 1000);
  }

  @Test
  void theExampleOfAPackageIsToldFromAClustersFile() throws Exception {
    String example =
        """
        totem {
        \tversion: 2
        \tcluster_name: debian
        }
        nodelist {
        \tnode {
        \t\tname: node1
        \t\tnodeid: 1
        \t\tring0_addr: 127.0.0.1
        \t}
        }
        """;
    assertTrue(CorosyncConf.parse(example).isExample());
    assertFalse(CorosyncConf.parse(setup("a=10.0.0.1").corosyncConf()).isExample());
  }

  @Test
  void whatSetupWritesIsWithoutFault(@TempDir Path folder) throws Exception {
    String conf = setup("a=10.0.0.1+10.1.0.1,b=10.0.0.2+10.1.0.2").corosyncConf();
    Path file = Files.writeString(folder.resolve("corosync.conf"), conf);
    Invocation.Answer answer =
        Invocation.answer("cluster", "check", "--conf", file.toString(), "--config", "none.xml");
    assertEquals(ExitCode.OK, answer.code(), answer::text);
    assertTrue(answer.text().contains("noticed after 1.0 s"), answer::text);
    assertEquals(2, CorosyncConf.parse(conf).nodes().get(1).addresses().size());
  }

  @Test
  void whatIsNoNodeIsRefused() {
    assertThrows(AdminException.class, () -> NewClusterSettings.places("a"));
    assertThrows(AdminException.class, () -> NewClusterSettings.places("a=1,a=2"));
    assertThrows(AdminException.class, () -> NewClusterSettings.places("a=1+2,b=3"));
  }
}
