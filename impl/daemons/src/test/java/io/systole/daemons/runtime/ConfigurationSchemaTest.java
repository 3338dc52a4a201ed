package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;
import io.systole.cib.schema.Grammar;
import io.systole.cib.schema.MessageGrammars;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reader, which knows no schema, and {@code schemas/systole.rnc} accept the same files. */
final class ConfigurationSchemaTest {

  private static final Path SCHEMAS = Path.of("../../schemas");
  private static final Grammar GRAMMAR = MessageGrammars.shared().ofNode();
  private static final int VARIANTS = 1_000;

  /** The errors that the schema cannot express: elements or files that do not fit together. */
  private static final ImmutableList<String> MEANING =
      ImmutableList.of(
          "is none of the engine's members", "already; each needs its own", "can't be read");

  private static final String COROSYNC =
      """
      totem { version: 2 }
      nodelist {
        node {
          name: node1
          nodeid: 1
          ring0_addr: 127.0.0.1
        }
      }
      """;

  /** Files as they were written by earlier builds, the setup command, tests and the demo. */
  private static final ImmutableList<String> FILES =
      ImmutableList.of(
          """
          <systole cluster="limits" node="node1" state="state" run="run" log="log">
            <engine type="jgroups" expected-votes="1" two-node="false" key-file="cluster.key">
              <member node="node1" id="1" address="127.0.0.1" port="48183"/>
            </engine>
          </systole>
          """,
          """
          <systole cluster="c" node="node1" group="haclient">
            <engine type="corosync" corosync-conf="corosync.conf"/>
            <agents ocf="/usr/lib/ocf" fence="/usr/sbin"/>
          </systole>
          """,
          """
          <systole cluster="c" node="node1" state="/s" run="run" log="log" trace="traces">
            <supervision ping-interval="250ms" ping-timeout="4s" start-timeout="60" stop-timeout="1min"
                shutdown-escalation="1h" restarts-per-minute="7"/>
            <remote accounts="a" anonymous="true"/>
            <engine type="jgroups">
              <member node="node1" address="127.0.0.1" port="1"/>
              <member node="node2" id="7" address="127.0.0.1" port="2"/>
            </engine>
            <agents ocf="/usr/lib/ocf"/>
            <agents fence="/usr/sbin" lsb="/etc/init.d" bus="bus"><variable name="a" value="b"/></agents>
          </systole>
          """);

  private static final ImmutableList<String> ELEMENTS =
      ImmutableList.of(
          "systole", "engine", "member", "agents", "supervision", "remote", "agent", "variable");

  private static final ImmutableList<String> ATTRIBUTES =
      ImmutableList.of(
          "cluster",
          "node",
          "state",
          "run",
          "log",
          "group",
          "trace",
          "type",
          "expected-votes",
          "two-node",
          "key-file",
          "id",
          "address",
          "port",
          "ocf",
          "fence",
          "lsb",
          "bus",
          "ping-interval",
          "start-timeout",
          "restarts-per-minute",
          "accounts",
          "anonymous",
          "certificate",
          "key",
          "ca",
          "name",
          "value",
          "color",
          "xmlns:xsi");

  private static final ImmutableList<String> VALUES =
      ImmutableList.of(
          "",
          " ",
          "a b",
          "a",
          "node1",
          "n\u00e4",
          "a\u00a0b",
          "a\u2003b",
          "true",
          "false",
          " true\n",
          "TRUE",
          "0",
          "1",
          "-0",
          "-1",
          "+1",
          "007",
          " 5 ",
          "\u0663",
          "65535",
          "65536",
          "2147483647",
          "2147483648",
          "30s",
          "30 s",
          "0s",
          "5min",
          "5MIN",
          "250ms",
          "999999h",
          "1000000h",
          "999999999",
          "1000000000",
          "0000000000000012s",
          "1.5s",
          "corosync",
          "jgroups",
          "smoke",
          "/x",
          "x".repeat(253),
          "x".repeat(254));

  @TempDir private Path folder;

  @BeforeEach
  void writeCorosyncConf() throws Exception {
    Files.writeString(folder.resolve("corosync.conf"), COROSYNC);
  }

  @Test
  void filesThatWorkedAreValid() throws Exception {
    for (String text : FILES) {
      assertEquals("", refusal(Xml.parse(text)), text);
      assertEquals(ImmutableList.of(), GRAMMAR.judge(Xml.parse(text)), text);
    }
    String example = Files.readString(SCHEMAS.resolve("examples/systole.xml"));
    assertEquals("", refusal(Xml.parse(example)));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void variantsAreAcceptedByBothOrByNone(long seed) throws Exception {
    Random random = new Random(seed);
    int accepted = 0;
    for (int i = 0; i < VARIANTS; i++) {
      Element variant = Xml.parse(FILES.get(random.nextInt(FILES.size())));
      for (int change = random.nextInt(2); change >= 0; change--) {
        variant = changed(variant, random);
      }
      String refusal = refusal(variant);
      ImmutableList<Finding> faults = GRAMMAR.judge(variant);
      boolean fits = refusal.isEmpty() || MEANING.stream().anyMatch(refusal::contains);
      assertTrue(
          faults.isEmpty() ? fits : !refusal.isEmpty(),
          () -> "seed " + seed + ": " + faults + "\nreader: " + refusal);
      accepted += faults.isEmpty() ? 1 : 0;
    }
    assertTrue(accepted > VARIANTS / 10 && accepted < VARIANTS * 9 / 10, "accepted: " + accepted);
  }

  /** Changes a random element of the tree. */
  private static Element changed(Element element, Random random) {
    if (!element.children().isEmpty() && random.nextInt(4) != 0) {
      int place = random.nextInt(element.children().size());
      return element.withChild(place, changed(element.children().get(place), random));
    }
    return switch (random.nextInt(8)) {
      case 0 -> element.without(any(ImmutableList.copyOf(element.attributes().keySet()), random));
      case 1 -> element.with(any(ATTRIBUTES, random), any(VALUES, random));
      case 2 -> element.plus(Element.of(any(ELEMENTS, random)));
      case 3 -> element.toBuilder().text(any(VALUES, random)).build();
      case 4 -> withoutOrTwice(element, random);
      default ->
          element.with(
              any(ImmutableList.copyOf(element.attributes().keySet()), random),
              any(VALUES, random));
    };
  }

  private static Element withoutOrTwice(Element element, Random random) {
    List<Element> children = new ArrayList<>(element.children());
    if (!children.isEmpty()) {
      Element child = children.remove(random.nextInt(children.size()));
      if (random.nextBoolean()) {
        children.add(child);
        children.add(child);
      }
    }
    return element.withChildren(children);
  }

  private static String any(ImmutableList<String> words, Random random) {
    return words.isEmpty() ? "color" : words.get(random.nextInt(words.size()));
  }

  /** Returns the reader's error for a file, or empty if it accepts the file. */
  private String refusal(Element root) throws Exception {
    Path file = folder.resolve("systole.xml");
    Files.writeString(file, Xml.write(root));
    try {
      NodeConfiguration.read(file);
      return "";
    } catch (ConfigurationException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** The reference page shows the defaults of the schema, but the reader has its own. */
  @Test
  void theDefaultsOfTheSchemaAreTheReaders() throws Exception {
    Pattern line =
        Pattern.compile(
            "element ([a-z-]+) \\{|a:defaultValue = \"(.*)\" \\]\\s*attribute ([a-z-]+)");
    Matcher found = line.matcher(Files.readString(SCHEMAS.resolve("systole.rnc")));
    Element bare =
        Xml.parse(
            FILES
                .getFirst()
                .replaceAll("(state|run|log|two-node)=\"[a-z]*\"", "")
                .replace(
                    "</systole>",
                    "<supervision/><agents/><remote accounts='a'/><remote-nodes/>"
                        + "<coordination port='2379'/></systole>"));
    Element remoteNode =
        bare.withChildren(List.of(Xml.parse("<engine type='remote' address='127.0.0.1'/>")));
    Element full = bare;
    String element = "";
    int defaults = 0;
    while (found.find()) {
      if (found.group(1) != null) {
        element = found.group(1);
      } else if (element.equals("engine") && found.group(3).equals("port")) {
        assertEquals(read(remoteNode), read(with(remoteNode, element, "port", found.group(2))));
        defaults++;
      } else if (!found.group(3).equals("corosync-conf")) {
        full = with(full, element, found.group(3), found.group(2));
        defaults++;
      }
    }
    assertEquals(21, defaults, full::toString);
    assertEquals(read(bare), read(full));
  }

  private static Element with(Element tree, String element, String attribute, String value) {
    Element changed = tree.is(element) ? tree.with(attribute, value) : tree;
    return changed.withChildren(
        changed.children().stream().map(c -> with(c, element, attribute, value)).toList());
  }

  private NodeConfiguration read(Element root) throws Exception {
    Path file = folder.resolve("systole.xml");
    Files.writeString(file, Xml.write(root));
    return NodeConfiguration.read(file);
  }
}
