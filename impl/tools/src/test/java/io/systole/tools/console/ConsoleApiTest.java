package io.systole.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.systole.admin.file.CommandFile;
import io.systole.console.Console;
import io.systole.console.access.Logins;
import io.systole.console.web.Route;
import io.systole.tools.JsonSchemaCheck;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API gives the answers of the commands, and has their effects. */
class ConsoleApiTest {

  private static final String ROOT = "/api/v1";

  private Path folder;
  private ConsoleNode site;
  private Client program;

  @BeforeEach
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    site = new ConsoleNode(folder);
    program = site.program();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void theDocumentHasExactlyTheRoutes() throws Exception {
    Set<String> described = new TreeSet<>();
    paths()
        .forEach((path, item) ->
            item.getAsJsonObject()
                .keySet()
                .forEach(method -> described.add(Ascii.toUpperCase(method) + " " + ROOT + path)));
    assertEquals(
        site.console.routes().stream()
            .filter(route -> route.pattern().startsWith("/api/"))
            .map(route -> route.method() + " " + route.pattern())
            .collect(Collectors.toCollection(TreeSet::new)),
        described);
  }

  @Test
  void eachAnswerHasTheSchemaOfItsCommand() throws Exception {
    List<String> unanswered = new ArrayList<>();
    for (Map.Entry<String, JsonElement> path : paths().entrySet()) {
      Matcher command =
          Pattern.compile("result of: systole ([^\"]*)").matcher(path.getValue().toString());
      if (command.find()) {
        Client.Answer answer = program.get(ROOT + concrete(path.getKey()));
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
    // This node has no fencer, no agents and no Corosync.
    assertEquals(List.of("fence-history 503", "agent show 404", "cluster check 422"), unanswered);
    assertEquals(
        JsonParser.parseString(site.systole("why", "web", "--output-as=json"))
            .getAsJsonObject()
            .get("result"),
        program.get(ROOT + "/resources/web/why").json());
  }

  @Test
  void noRouteSendsASecret() throws Exception {
    String changed =
        "{'resource':'web','parameter':{'password':'" + ConsoleNode.SECRET + "-2'},'force':true}";
    assertTrue(
        ConsoleNode.act(program, "update-resource", changed).body().contains("password=(hidden)"));
    for (Route route : site.console.routes()) {
      if (route.method().equals("GET") && route.kind() == Route.Kind.QUESTION) {
        for (String number :
            route.pattern().contains("{number}") ? List.of("1", "2", "3") : List.of("")) {
          Client.Answer answer = program.get(concrete(route.pattern().replace("{number}", number)));
          assertFalse(answer.body().contains(ConsoleNode.SECRET), route.pattern());
          assertNotEquals(500, answer.status(), route.pattern());
        }
      }
    }
    assertEquals(
        400,
        ConsoleNode.act(
                program,
                "update-resource",
                "{'resource':'web','parameter':{'password':'(hidden)'}}")
            .status());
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
    try (ConsoleNode twin = new ConsoleNode(Files.createDirectory(folder.resolve("twin")))) {
      for (Map.Entry<String, String> action : actions.entrySet()) {
        String before = site.systole("export");
        Client.Answer answer = ConsoleNode.act(program, action.getKey(), action.getValue());
        assertEquals(200, answer.status(), answer.body());
        List<String> words =
            CommandFile.parse(answer.json().get("command").getAsString()).getFirst().words();
        var _ =
            twin.node.systole(words.stream().dropWhile("systole"::equals).toArray(String[]::new));
        assertNotEquals(before, site.systole("export"), action.getKey());
        assertEquals(twin.systole("export"), site.systole("export"), action.getKey());
      }
    }
  }

  @Test
  void twoEditorsDoNotOverwriteEachOther() throws Exception {
    String path = ROOT + "/actions/stop";
    String before = site.systole("export");
    JsonElement basis =
        program
            .post(path + "/preview", "{\"resource\":\"web\"}")
            .json()
            .getAsJsonObject("preview")
            .get("basis");
    assertEquals(before, site.systole("export"));
    site.systole("node", "standby", "n2");
    assertEquals(
        409, program.post(path, "{\"resource\":\"web\",\"basis\":" + basis + "}").status());
    assertEquals(400, program.post(path, "{\"resource\":\"web\"}").status());
    assertFalse(site.systole("export").contains("Stopped"));
  }

  @Test
  void wrongInputIsRefused() throws Exception {
    for (String body :
        List.of("", "[]", "{", "{\"resorce\":\"web\"}", "{\"resource\":[]}", "[".repeat(50_000))) {
      assertEquals(400, program.post(ROOT + "/actions/stop/preview", body).status());
    }
    assertEquals(400, program.get(ROOT + "/nodes?x=%zz").status());
    assertEquals(400, program.get(ROOT + "/rehearsal?pairs=1000000").status());
    assertEquals(
        409,
        program.post(ROOT + "/actions/fence", "{\"node\":\"n2\",\"confirm\":\"n1\"}").status());
    String control = "{'resource':'web','meta':{'description':'a\\u0000b'},'force':true}";
    assertEquals(400, ConsoleNode.act(program, "update-resource", control).status());
  }

  @Test
  void aSavedCibIsShownAndNotChanged() throws Exception {
    Path file = Files.writeString(folder.resolve("cib.xml"), site.systole("cib", "query"));
    try (Console console =
        Console.start(
            ConsoleNode.settings(folder.resolve("none.xml"), Optional.of(file), "127.0.0.1:0"))) {
      Client stranger = Client.of(console.url());
      Client.Answer login =
          stranger.get(URI.create(console.link(System.getProperty("user.name"))).getPath());
      String session = login.header("Set-Cookie").replaceAll("^[^=]*=|;.*", "");
      Client browser = stranger.after(login).with("X-CSRF-Token", Logins.csrf(session));
      assertTrue(browser.get(ROOT + "/status").body().contains("payroll"));
      assertTrue(
          ConsoleNode.act(browser, "stop", "{'resource':'web'}").body().contains("saved CIB"));
      assertFalse(Files.readString(file).contains("Stopped"));

      assertTrue(browser.get("/").body().contains("payroll"));
      Files.writeString(file, Files.readString(file).replace("payroll", "invoicing"));
      assertTrue(browser.get("/").body().contains("invoicing"));
      Files.delete(file);
      assertTrue(browser.get("/").body().contains("there is no such file"));
    }
  }

  private Map<String, JsonElement> paths() throws IOException {
    return site.stranger.get(ROOT + "/openapi.json").json().getAsJsonObject("paths").asMap();
  }

  private static String concrete(String pattern) {
    return pattern.replace("{number}", "1").replaceAll("\\{.*}", "web");
  }
}
