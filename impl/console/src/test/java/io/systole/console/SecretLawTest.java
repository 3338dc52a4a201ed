package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.systole.admin.cib.Redaction;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceList;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.console.actions.Actions;
import io.systole.console.web.Route;
import io.systole.testing.WebClient;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.MarkedSecrets;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A marked password is on no page, in no answer of the API, and in no difference or report. */
@Timeout(Timeouts.HANG_SECONDS)
class SecretLawTest {
  private static final String API = "/api/v1";
  private static final String STREAM = "/events";
  private static final String REHEARSAL = "/rehearsal";

  /** The pairs of failures that are rehearsed on a saved CIB. The default takes minutes on some. */
  private static final int PAIRS = 20;

  /** The fields of actions and the parameters of questions, for {@link MarkedSecrets#sample}. */
  private static final JsonObject FIELDS =
      JsonParser.parseString(
              """
              {'resource': 'web', 'id': 'web', 'node': 'n1', 'agent': 'ocf:heartbeat:Dummy',
               'constraint': 'law-equal-at', 'ticket': 'east', 'tag': 'both', 'member': ['db'],
               'role': 'reader', 'permission': ['read=/cib'], 'user': 'ann', 'group': 'pair',
               'entry': 'reader', 'type': 'location', 'subject': ['web'], 'number': '2',
               'rule': 'db_passwd eq MARK', 'option': {'db_passwd': 'MARKx'}, 'name': ['db_passwd'],
               'parameter': {'db_passwd': 'MARKx'}, 'force': true, 'file': 'status.json',
               'pairs': '0', 'value': 'MARK'}
              """
                  .replace("MARK", MarkedSecrets.MARK))
          .getAsJsonObject();

  private final List<String> leaks = new ArrayList<>();

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#ofSuite")
  @Tag("slow")
  @Timeout(4 * Timeouts.HANG_SECONDS) // a large CIB needs minutes of processor time
  void noOutputHasItInTheSuite(String name, @TempDir Path folder) throws Exception {
    noOutputHasIt(name, folder);
  }

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#drawn")
  void noOutputHasIt(String name, @TempDir Path folder) throws Exception {
    Element plain = InMemoryCibUpgrade.of(Laws.cib(name));
    Element cib = MarkedSecrets.in(plain);
    check("difference", ConfigurationDiff.between(plain, cib).toString());
    check("report", Xml.write(new Redaction(_ -> false).of(cib)));
    ClusterStatus status = ClusterStatus.of(cib);
    JsonObject fields = FIELDS.deepCopy();
    ResourceList.of(status).resources().reverse().stream()
        .limit(1)
        .forEach(
            one -> List.of("id", "resource").forEach(key -> fields.addProperty(key, one.id())));
    status.nodes().keySet().stream().limit(1).forEach(node -> fields.addProperty("node", node));
    try (SavedConsole site = new SavedConsole(folder, cib)) {
      askQuestions(site.browser, fields, Set.of(STREAM, REHEARSAL));
      get(site.browser, API + REHEARSAL + "?pairs=" + PAIRS);
      for (String page : List.of("/", "/services/{id}", "/nodes/{node}", "/configuration")) {
        get(site.browser, filled(page, fields));
      }
      assertEquals(200, site.browser.get("/").status());
      assertEquals(400, site.browser.get(API + "/cib?section=none").status());
    }
    assertEquals(List.of(), leaks);
  }

  @Test
  void noRouteOfANodeHasIt(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      for (Element section : MarkedSecrets.sample().children()) {
        Element replace = Element.of("replace", "section", section.name()).plus(section);
        site.node.ask(Xml.write(Element.of("change").plus(replace)));
      }
      site.node.ask(
          "<change><modify section=''><cib have-quorum='1' dc-uuid='1'/></modify></change>");
      for (WebClient client : List.of(site.reader(), site.program())) {
        askQuestions(client, FIELDS, Set.of(STREAM));
        preview(client);
      }
      visitPages(site);
    }
    assertEquals(List.of(), leaks);
  }

  /** Each question of OpenAPI but the omitted ones, alone and with each of its parameters. */
  private void askQuestions(WebClient client, JsonObject fields, Set<String> omitted)
      throws IOException {
    for (Map.Entry<String, JsonObject> route : operations(client, "get").entrySet()) {
      if (omitted.contains(route.getKey())) {
        continue;
      }
      String path = API + filled(route.getKey(), fields);
      get(client, path);
      for (JsonElement parameter : route.getValue().getAsJsonArray("parameters")) {
        String name = parameter.getAsJsonObject().get("name").getAsString();
        if (fields.has(name) && !route.getKey().contains("{" + name + "}")) {
          get(client, path + "?" + name + "=" + fields.get(name).getAsString());
        }
      }
    }
  }

  /** Each action of OpenAPI. Without the basis of a preview it is refused after its checks. */
  private void preview(WebClient client) throws IOException {
    for (Map.Entry<String, JsonObject> route : operations(client, "post").entrySet()) {
      JsonObject properties = route.getValue();
      for (String step :
          List.of("requestBody", "content", "application/json", "schema", "properties")) {
        properties = properties.getAsJsonObject(step);
      }
      WebClient.Answer answer = client.post(API + route.getKey(), body(properties).toString());
      check(route.getKey(), answer.body());
    }
  }

  private static JsonObject body(JsonObject properties) {
    JsonObject body = new JsonObject();
    for (String name : properties.keySet()) {
      JsonElement value = FIELDS.get(name);
      String type = properties.getAsJsonObject(name).get("type").getAsString();
      if (name.equals("edits")) {
        body.add(
            name,
            JsonParser.parseString(
                "[{'action': 'delete-resource', 'fields': {'resource': 'db'}}]"));
      } else if (name.equals("basis")) {
        body.addProperty(name, "none");
      } else if (value != null && value.isJsonObject() && type.equals("string")) {
        body.addProperty(name, "db_passwd");
      } else if (value != null && value.isJsonPrimitive() && type.equals("array")) {
        JsonArray list = new JsonArray();
        list.add(value);
        body.add(name, list);
      } else if (value != null) {
        body.add(name, value);
      }
    }
    return body;
  }

  private void visitPages(ConsoleNode site) throws Exception {
    WebClient browser = site.root();
    Set<String> paths = new TreeSet<>();
    for (Route route : site.console.routes()) {
      if (route.method().equals("GET") && !route.pattern().matches("/api/.*|.*\\{.*")) {
        paths.add(route.pattern());
      }
    }
    Actions.ALL.forEach(
        action -> paths.add("/actions/" + action.name() + "?resource=web&constraint=law-equal-at"));
    for (String id :
        List.of("power", "web", "pair", "db", "all", "box", "law-equal-at", "level", "mail")) {
      paths.addAll(List.of("/services/" + id, "/configuration?element=" + id));
    }
    paths.addAll(List.of("/nodes/n1", "/parts/history", "/parts/events"));
    for (String path : paths) {
      get(browser, path);
    }
  }

  private static Map<String, JsonObject> operations(WebClient client, String method)
      throws IOException {
    Map<String, JsonObject> operations = new LinkedHashMap<>();
    client
        .get(API + "/openapi.json")
        .json()
        .getAsJsonObject("paths")
        .asMap()
        .forEach((path, methods) -> {
          if (methods.getAsJsonObject().has(method)) {
            operations.put(path, methods.getAsJsonObject().getAsJsonObject(method));
          }
        });
    return operations;
  }

  private static String filled(String pattern, JsonObject fields) {
    return Pattern.compile("\\{(\\w+)}")
        .matcher(pattern)
        .replaceAll(name -> fields.get(name.group(1)).getAsString());
  }

  private void get(WebClient client, String path) throws IOException {
    WebClient.Answer answer = client.get(path);
    assertNotEquals(500, answer.status(), () -> path + " " + answer.body());
    check(path, answer.body());
  }

  private void check(String place, String output) {
    MarkedSecrets.leak(output).ifPresent(before -> leaks.add("\n" + place + ": " + before));
  }
}
