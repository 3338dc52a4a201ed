package io.systole.cluster.corosync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading corosync.conf. */
final class CorosyncConfTest {

  private static final String THREE =
      """
      # made by hand
      totem {
        version: 2
        token: 1000
        interface {
          linknumber: 0
        }
      }
      quorum {
        provider: corosync_votequorum
      }
      nodelist {
        node {
          name: a
          nodeid: 1
          ring0_addr: 10.0.0.1
          ring1_addr: 10.1.0.1
        }
        node {
          nodeid: 2
          ring0_addr: b.example.com
        }
        node {
          name: c
          nodeid: 7
          ring0_addr: fd00::7
        }
      }
      """;

  @Test
  void nodesAreReadInOrder() throws Exception {
    ImmutableList<CorosyncConf.Node> nodes = CorosyncConf.parse(THREE).nodes();
    assertEquals(
        new CorosyncConf.Node(
            Optional.of("a"), true, 1, ImmutableSortedMap.of(0, "10.0.0.1", 1, "10.1.0.1")),
        nodes.get(0));
    assertEquals(
        new CorosyncConf.Node(
            Optional.of("b.example.com"), false, 2, ImmutableSortedMap.of(0, "b.example.com")),
        nodes.get(1));
    assertEquals("fd00::7", nodes.get(2).addresses().getFirst());
  }

  @Test
  void theTokenGrowsWithTheNodesAboveTwo() throws Exception {
    assertEquals(1650, CorosyncConf.parse(THREE).tokenMillis());
    assertEquals(1980, CorosyncConf.parse(THREE).consensusMillis());
    String fixed = THREE.replace("token: 1000", "token: 1000\n  token_coefficient: 0");
    assertEquals(1000, CorosyncConf.parse(fixed).tokenMillis());
    assertEquals(3000, CorosyncConf.parse("totem {\n}\n").tokenMillis());
  }

  @Test
  void twoNodesSayThatTheyAre() throws Exception {
    assertFalse(CorosyncConf.parse(THREE).twoNode());
    assertTrue(CorosyncConf.parse("quorum {\n two_node: 1\n}").twoNode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          totem {                                | the section totem has no end
          nonsense                               | line 1 is 'nonsense'
          nodelist {;node {;name: a;};}          | no nodeid
          nodelist {;node {;nodeid: 0;};}        | no nodeid
          totem {;token: soon;}                  | token is 'soon'
          nodelist {;node {;nodeid: 1;name: a b;};} | node 1
          """)
  void whatIsWrongIsNamed(String text, String named) {
    CorosyncConf.MalformedException refused =
        assertThrows(
            CorosyncConf.MalformedException.class,
            () -> {
              CorosyncConf conf = CorosyncConf.parse(text.replace(';', '\n'));
              conf.nodes();
              conf.tokenMillis();
            });
    assertTrue(String.valueOf(refused.getMessage()).contains(named), refused.toString());
  }

  @Test
  void aFileThatIsNotThereIsNamed() {
    CorosyncConf.MalformedException refused =
        assertThrows(
            CorosyncConf.MalformedException.class,
            () -> CorosyncConf.read(Path.of("/nowhere/corosync.conf")));
    assertTrue(String.valueOf(refused.getMessage()).contains("/nowhere/corosync.conf"));
  }

  @Test
  void linksMayHaveAnyNumbers() throws Exception {
    String text = THREE.replace("ring0_addr: 10.0.0.1", "ring7_addr: 10.7.0.1");
    assertEquals(
        ImmutableSortedMap.of(1, "10.1.0.1", 7, "10.7.0.1"),
        CorosyncConf.parse(text).nodes().getFirst().links());
  }

  @ParameterizedTest
  @CsvSource({
    "one, 10.0.0.1, one",
    "one, 10.0.0.2, two",
    "one.example, 10.0.0.2, two.example",
    "one, two.example, two.example",
    "one, 10.0.0.3, ",
    "other, 10.0.0.1, ",
    "other, 10.1.0.1, other"
  })
  void aNodeWithoutANameIsNamedAsItsHost(String own, String address, @Nullable String name)
      throws Exception {
    String text = "nodelist {\nnode {\nnodeid: 1\nring1_addr: " + address + "\n}\n}";
    assertEquals(
        Optional.ofNullable(name),
        CorosyncConf.parse(text, new TwoHosts(own)).nodes().getFirst().name());
  }

  @ParameterizedTest
  @CsvSource({
    "no, ring0_addr: 192.168.0.1, 3232235521",
    "yes, ring0_addr: 192.168.0.1, 1084751873",
    "no, ring0_addr: two.example, 167772162",
    "yes, nodeid: 4294967295, 4294967295"
  })
  void aNodeWithoutAnIdHasThatOfItsAddress(String clears, String line, long id) throws Exception {
    String text =
        "totem {;clear_node_high_bit: " + clears + ";};nodelist {;node {;name: a;" + line + ";};}";
    CorosyncConf conf = CorosyncConf.parse(text.replace(';', '\n'), new TwoHosts("one"));

    assertEquals(id, conf.nodes().getFirst().id());
    assertEquals("a", conf.values().get("nodelist.node" + id + ".name"));
  }

  /** This machine has the addresses that end in 1. */
  private record TwoHosts(String ownName) implements HostResolver {
    private static final ImmutableBiMap<String, String> NAMES =
        ImmutableBiMap.of("10.0.0.1", "one.example", "10.0.0.2", "two.example");

    @Override
    public boolean isOwn(String address) {
      return address.endsWith(".1");
    }

    @Override
    public Optional<String> nameOf(String address) {
      return Optional.ofNullable(NAMES.get(address));
    }

    @Override
    public Optional<String> addressOf(String name) {
      return Optional.ofNullable(NAMES.inverse().get(name));
    }
  }
}
