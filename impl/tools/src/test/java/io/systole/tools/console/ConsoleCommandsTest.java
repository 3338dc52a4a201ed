package io.systole.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.systole.admin.file.CommandFile;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.testing.AclNode;
import io.systole.testing.LoneNode;
import io.systole.testing.WebClient;
import io.systole.tools.Invocation;
import io.systole.tools.JsonSchemaCheck;
import io.systole.tools.command.ExitCode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API gives the answers of the commands, and has their effects. */
class ConsoleCommandsTest {
  private static final String ROOT = "/api/v1";

  private Path folder;
  private LoneNode node;
  private Console console;
  private WebClient program;

  @BeforeEach
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    node = AclNode.start(folder);
    console =
        Console.start(
            new Settings(
                node.file(),
                Optional.empty(),
                HostAndPort.fromString("127.0.0.1:0"),
                ImmutableList.of(),
                Optional.empty()));
    program =
        WebClient.of(console.url())
            .with("Authorization", "Bearer " + systole(node, "console", "token", "create", "test"));
  }

  @AfterEach
  void stop() {
    console.close();
    node.close();
  }

  @Test
  void eachAnswerHasTheSchemaOfItsCommand() throws Exception {
    List<String> unanswered = new ArrayList<>();
    for (Map.Entry<String, JsonElement> path :
        program.get(ROOT + "/openapi.json").json().getAsJsonObject("paths").entrySet()) {
      Matcher command =
          Pattern.compile("result of: systole ([^\"]*)").matcher(path.getValue().toString());
      if (command.find()) {
        WebClient.Answer answer =
            program.get(ROOT + path.getKey().replace("{number}", "1").replaceAll("\\{.*}", "web"));
        if (answer.status() != 200) {
          unanswered.add(command.group(1) + " " + answer.status());
          continue;
        }
        String document =
            "{\"version\":1,\"command\":\""
                + command.group(1)
                + "\",\"exitStatus\":0,\"result\":"
                + answer.body().strip()
                + "}";
        assertEquals(
            List.of(), JsonSchemaCheck.problems(command.group(1), document), path.getKey());
      }
    }
    // This node has no fencer, no executor, no agents, no kept plans and no Corosync.
    assertEquals(
        List.of(
            "resource trace 503",
            "fence-history 503",
            "agent show 404",
            "status --at 404",
            "why --at 404",
            "cluster check 422"),
        unanswered);
    assertEquals(
        JsonParser.parseString(systole(node, "why", "web", "--output-as=json"))
            .getAsJsonObject()
            .get("result"),
        program.get(ROOT + "/resources/web/why").json());
  }

  @Test
  void eachActionHasTheEffectOfItsCommandLine() throws Exception {
    ImmutableMap<String, String> actions =
        ImmutableMap.<String, String>builder()
            .put("move", "{'resource':'web','node':'n2'}")
            .put("ban", "{'resource':'web','node':'n1'}")
            .put("clear", "{'resource':'web'}")
            .put("stop", "{'resource':'web'}")
            .put("start", "{'resource':'web'}")
            .put("standby", "{'node':'n1'}")
            .put("unstandby", "{'node':'n1'}")
            .put("maintenance", "{'node':'n2'}")
            .put("ready", "{'node':'n2'}")
            .put("update-resource", "{'resource':'web','meta':{'priority':'5'},'force':true}")
            .put("add-constraint", "{'type':'order','subject':['web','payroll']}")
            .put("delete-constraint", "{'constraint':'here'}")
            .put(
                "set-options", "{'scope':'resource-defaults','option':{'resource-stickiness':'7'}}")
            .put("delete-resource", "{'resource':'payroll'}")
            .put("revert", "{'number':'2'}")
            .buildOrThrow();
    try (LoneNode twin = AclNode.start(Files.createDirectory(folder.resolve("twin")))) {
      for (Map.Entry<String, String> action : actions.entrySet()) {
        String before = systole(node, "export");
        WebClient.Answer answer = program.act(action.getKey(), action.getValue());
        assertEquals(200, answer.status(), answer.body());
        List<String> words =
            CommandFile.parse(answer.json().get("command").getAsString()).getFirst().words();
        var _ =
            Invocation.on(twin, words.stream().dropWhile("systole"::equals).toArray(String[]::new));
        assertNotEquals(before, systole(node, "export"), action.getKey());
        assertEquals(systole(twin, "export"), systole(node, "export"), action.getKey());
      }
    }
  }

  @Test
  void commandsManageLinksTokensAndTheCertificate() throws Exception {
    assertEquals(303, program.get(URI.create(systole(node, "console", "link")).getPath()).status());
    assertTrue(
        Invocation.on(node, "console", "link", "--user", "nobody").text().contains("may not"));
    systole(node, "console", "token", "delete", "test");
    systole(node, "console", "token", "create", "scraper", "--read-only");
    assertTrue(systole(node, "console", "tokens").matches("scraper .* read-only .*"));
    assertTrue(systole(node, "console", "certificate", "localhost").contains("localhost, n1"));
    assertTrue(Invocation.on(node, "console", "certificate").text().contains("--force"));
  }

  private static String systole(LoneNode node, String... words) {
    Invocation.Answer answer = Invocation.on(node, words);
    assertEquals(ExitCode.OK, answer.code(), answer.text());
    return answer.text().strip();
  }
}
