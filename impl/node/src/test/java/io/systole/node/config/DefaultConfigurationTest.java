package io.systole.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cluster.corosync.CorosyncConf;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultConfigurationTest {

  @ParameterizedTest
  @CsvSource({
    "DB.west.example, 127.0.0.1, db.west.example",
    "web.example, 127.0.0.1, Web",
    "db, 127.0.0.1, db.east.example",
    "other, 127.0.0.1, db.east.example"
  })
  void theNodeIsFoundByItsNameOrAddress(String host, String address, String node) throws Exception {
    assertEquals(
        DefaultConfiguration.of("shop", node), DefaultConfiguration.from(conf(address), host));
  }

  @Test
  void aMachineThatIsNoSingleNodeIsRefused() throws Exception {
    CorosyncConf conf = conf("198.51.100.3");
    Exception refusal =
        assertThrows(ConfigurationException.class, () -> DefaultConfiguration.from(conf, "db"));
    assertTrue(String.valueOf(refusal.getMessage()).contains("no single node"));
  }

  @Test
  void aFileThatWasNamedHasNoDefault(@TempDir Path folder) {
    assertFalse(DefaultConfiguration.standsInFor(folder.resolve("systole.xml")));
  }

  private static CorosyncConf conf(String third) throws CorosyncConf.MalformedException {
    return CorosyncConf.parse(
        "totem {\ncluster_name: shop\n}\nnodelist {\n"
            + node(1, "Web", "198.51.100.1")
            + node(2, "db.west.example", "198.51.100.2")
            + node(3, "db.east.example", third)
            + "}\n");
  }

  private static String node(int id, String name, String address) {
    return "node {\nnodeid: " + id + "\nname: " + name + "\nring0_addr: " + address + "\n}\n";
  }
}
