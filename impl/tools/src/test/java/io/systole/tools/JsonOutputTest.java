package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.json.RecordJson;
import io.systole.admin.metrics.Metrics;
import io.systole.testing.LoneNode;
import io.systole.tools.command.JsonOutput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real output of the reading commands is valid by their schemas and has the expected facts. */
final class JsonOutputTest {

  private static final Path GOLDEN = Path.of("src/test/resources/golden");

  private static String json(String command, String arguments, Map<String, String> environment) {
    String line = (command + " " + arguments).strip() + " --output-as=json";
    return Invocation.answer(
            name -> environment.getOrDefault(name, ""),
            Invocation.args(line, GOLDEN).toArray(String[]::new))
        .text();
  }

  private static void assertOutput(String command, String fact, String output) throws Exception {
    assertEquals(List.of(), JsonSchemaCheck.problems(command, output), output);
    assertEquals(1, output.lines().count(), output);
    assertTrue(output.contains(fact), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          restricted | status        | ''  | "count":2,"threshold":3,"lastFailure":"2026-01-01T00:00:00Z"
          restricted | status        | ''  | "pendingRevert":{"deadline":"2026-01-01T00:01:00Z","services":["web"]}
          failed     | status        | ''  | "returnCode":5,"result":"not installed"
          web        | node list     | ''  | "name":"node3","condition":"STANDBY"
          web        | resource list | ''  | "active":{"node1":"STARTED"}
          web        | resource show | db  | "id":"web-with-db"
          web        | resource show | wbe | "exitStatus":105,"error":{"kind":"NO_SUCH"
          web        | cib query     | --section nodes | {"xml":{"name":"nodes"
          web        | why           | web | {"score":100,"element":"web-likes-1"
          lost       | why           | node2 | "kind":"FENCE"
          web        | plan          | ''  | "kind":"MOVE","resource":"web","name":"web","from":"node1","to":"node2"
          web        | plan          | --with looser.xml | "withChange":true
          web        | plan          | --wiht | "exitStatus":64,"error":{"kind":"USAGE"
          web        | diagram       | web | "constraint":"db-first","kind":"ORDER","primary":"db"
          web        | rehearse      | --pairs=20 | "services":["db"
          lost       | simulate      | -S  | "after":{"version"
          rules      | rule          | late --date 2026-11-26 | "rule":"late"
          web        | verify        | web.xml looser.xml | "exitStatus":78,"result":{"valid":false
          web        | options       | ''  | "scope":"CLUSTER","name":"no-quorum-policy"
          web        | trace validate | ../../traces/rejected/truncated.ndjson | "kind":"TRUNCATED"
          web        | fence-history | ''  | names a copy of the CIB
          """)
  void aboutAFile(String cib, String command, String arguments, String fact) throws Exception {
    Map<String, String> environment = Map.of("CIB_file", GOLDEN.resolve(cib + ".xml").toString());
    assertOutput(command, fact, json(command, arguments, environment));
  }

  @Test
  void aboutARunningNode(@TempDir Path folder) throws Exception {
    try (LoneNode node = LoneNode.start(folder)) {
      node.ask(
          "<change user='anna'><create section='nodes'><node id='1' uname='n1'/></create></change>");
      Map<String, String> environment = Map.of("SYSTOLE_CONFIG", node.file().toString());
      assertOutput("status", "\"daemons\":{", json("status", "", environment));
      assertOutput("cib log", "\"user\":\"anna\"", json("cib log", "", environment));
      assertOutput("cib show", "\"operation\":\"create\"", json("cib show", "1", environment));
      assertOutput(
          "metrics",
          "{\"collector\":\"pacemaker\"},\"value\":1.0",
          json("metrics", "", environment));
    }
  }

  @Test
  void aboutAgents(@TempDir Path folder) throws Exception {
    FileCommands cluster = new FileCommands(folder);
    assertOutput(
        "agent list",
        "[\"ocf:heartbeat:nginx\"]",
        cluster.run("agent list nginx --output-as=json"));
    assertOutput(
        "agent show", "\"required\":[\"ip\"]", cluster.run("agent show IPaddr2 --output-as=json"));
  }

  @Test
  void anInfiniteMetricIsStillJson() throws Exception {
    Metrics.Sample sample =
        new Metrics.Sample("m", ImmutableSortedMap.of(), Double.POSITIVE_INFINITY);
    String output =
        RecordJson.of(
            new JsonOutput.Success(1, "metrics", 0, new Metrics(ImmutableList.of(sample))));
    assertOutput("metrics", "\"value\":1.7976931348623157E308", output);
  }

  @Test
  void theCheckFindsWrongOutput() throws Exception {
    String good = json("node list", "", Map.of("CIB_file", GOLDEN.resolve("web.xml").toString()));
    for (String bad :
        List.of(
            good.replace("STANDBY", "ASLEEP"),
            good.replace("true", "1"),
            good.replace("\"fault\"", "\"extra\":1,\"fault\""),
            good.replace("\"fault\"", "\"flaw\""))) {
      assertFalse(JsonSchemaCheck.problems("node list", bad).isEmpty(), bad);
    }
  }
}
