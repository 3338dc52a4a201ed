package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.gson.JsonElement;
import io.systole.console.access.Logins;
import io.systole.console.web.Route;
import io.systole.testing.AclNode;
import io.systole.testing.WebClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API follows its description, and refuses wrong input. */
class ConsoleApiTest {

  private static final String ROOT = "/api/v1";

  private Path folder;
  private ConsoleNode site;
  private WebClient program;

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
  void noRouteSendsASecret() throws Exception {
    String changed =
        "{'resource':'web','parameter':{'password':'" + AclNode.SECRET + "-2'},'force':true}";
    assertTrue(program.act("update-resource", changed).body().contains("password=(hidden)"));
    for (Route route : site.console.routes()) {
      if (route.method().equals("GET") && route.kind() == Route.Kind.QUESTION) {
        for (String number :
            route.pattern().contains("{number}") ? List.of("1", "2", "3") : List.of("")) {
          WebClient.Answer answer =
              program.get(concrete(route.pattern().replace("{number}", number)));
          assertFalse(answer.body().contains(AclNode.SECRET), route.pattern());
          assertNotEquals(500, answer.status(), route.pattern());
        }
      }
    }
    assertEquals(
        400,
        program
            .act("update-resource", "{'resource':'web','parameter':{'password':'(hidden)'}}")
            .status());
  }

  @Test
  void twoEditorsDoNotOverwriteEachOther() throws Exception {
    String path = ROOT + "/actions/stop";
    String before = site.cib();
    JsonElement basis =
        program
            .post(path + "/preview", "{\"resource\":\"web\"}")
            .json()
            .getAsJsonObject("preview")
            .get("basis");
    assertEquals(before, site.cib());
    site.touch("payroll");
    assertEquals(
        409, program.post(path, "{\"resource\":\"web\",\"basis\":" + basis + "}").status());
    assertEquals(400, program.post(path, "{\"resource\":\"web\"}").status());
    assertFalse(site.cib().contains("Stopped"));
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
    assertEquals(400, program.act("update-resource", control).status());
  }

  @Test
  void aSavedCibIsShownAndNotChanged() throws Exception {
    Path file = Files.writeString(folder.resolve("cib.xml"), site.cib());
    try (Console console =
        Console.start(
            ConsoleNode.settings(folder.resolve("none.xml"), Optional.of(file), "127.0.0.1:0"))) {
      WebClient stranger = WebClient.of(console.url());
      WebClient.Answer login =
          stranger.get(URI.create(console.link(System.getProperty("user.name"))).getPath());
      String session = login.header("Set-Cookie").replaceAll("^[^=]*=|;.*", "");
      WebClient browser = stranger.after(login).with("X-CSRF-Token", Logins.csrf(session));
      assertTrue(browser.get(ROOT + "/status").body().contains("payroll"));
      assertTrue(browser.act("stop", "{'resource':'web'}").body().contains("saved CIB"));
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
