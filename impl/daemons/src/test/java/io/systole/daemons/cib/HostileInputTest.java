package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a client sends, the CIB manager answers and goes on. */
@Timeout(Timeouts.HANG_SECONDS)
final class HostileInputTest {

  private static final int MANY = 100_000;

  @TempDir private Path folder = Path.of("unset");

  private static Element create(String section, Element element) {
    return Element.of("change").plus(Element.of("create", "section", section).plus(element));
  }

  private static Element query(String path) {
    return Element.of("query", "xpath", path);
  }

  private static Element delete(String path) {
    return Element.of("change").plus(Element.of("delete", "xpath", path, "all", "true"));
  }

  private static Element nested(String name, int depth) {
    Element element = Element.of(name, "id", name + depth);
    for (int i = depth - 1; i > 0; i--) {
      element = Element.of(name, "id", name + i).plus(element);
    }
    return element;
  }

  private static Element location(Element rule) {
    return create("constraints", Element.of("rsc_location", "id", "l", "rsc", "p").plus(rule));
  }

  private static Element rule(Element expression) {
    return Element.of("rule", "id", "r", "score", "1").plus(expression);
  }

  private static Map<String, Element> requests() {
    Map<String, Element> all = new LinkedHashMap<>();
    for (String part : List.of("|a", " or a", " and a", "=a", "+a", "/a", "[a]", "/..", "//*")) {
      all.put("query " + part, query("a" + part.repeat(MANY)));
      all.put("short query " + part, query("/cib" + part.repeat(4000 / part.length())));
      all.put("delete " + part, delete("a" + part.repeat(MANY)));
    }
    all.put(
        "functions", query("//*[contains(" + "concat(".repeat(30) + "'a','b'" + ")".repeat(31)));
    all.put("all in all", query("//*[//*[//*[//*[//*]]]]"));
    all.put(
        "devices",
        create(
            "fencing-topology",
            Element.of("fencing-level", "id", "f", "target", "n", "index", "1")
                .with("devices", "d" + ",d".repeat(MANY))));
    all.put("numbers", create("nodes", Element.of("node", "id", "1", "uname", "9".repeat(MANY))));
    all.put("score", location(rule(Element.of("expression")).with("score", "9".repeat(MANY))));
    all.put("rules", location(nested("rule", 200)));
    all.put("resources", create("resources", nested("group", 200)));
    all.put(
        "a date",
        location(
            rule(
                Element.of("date_expression", "id", "d", "operation", "in_range")
                    .with("start", "9".repeat(MANY))
                    .plus(Element.of("duration", "id", "u", "years", "999999999999")))));
    all.put(
        "a pattern",
        create(
            "constraints",
            Element.of("rsc_location", "id", "l", "node", "n", "score", "1")
                .with("rsc-pattern", "(a+)+".repeat(MANY))));
    all.put(
        "a place",
        Element.of("change")
            .plus(
                Element.of("patch")
                    .plus(
                        Element.of("diff", "format", "2")
                            .plus(
                                Element.of("change", "operation", "create", "path", "/cib")
                                    .with("position", "2147483647")
                                    .plus(Element.of("x"))))));
    all.put("history", Element.of("history", "number", "9".repeat(MANY)));
    all.put("a version", Element.of("change", "if-version", "1" + ".1".repeat(MANY)));
    all.put("a user", Element.of("query", "user", "a\n".repeat(MANY)));
    all.put("a name", Element.of("x".repeat(MANY)));
    return all;
  }

  @Test
  void everyRequestIsAnsweredAndTheManagerGoesOn() throws Exception {
    try (CibNode node = CibNode.alone(folder, Optional.empty());
        IpcClient client = node.connect(ClientListener.NONE)) {

      for (Map.Entry<String, Element> request : requests().entrySet()) {
        try {
          Element _ = client.request(request.getValue());
        } catch (IpcException e) {
          assertEquals(
              IpcException.Kind.FAILED, e.kind(), request.getKey() + ": " + e.error().toString());
        }
        assertEquals(List.of(), node.failures().waiting(), request.getKey());
      }
      assertEquals("true", node.ask("<state/>").attribute("synchronised", ""));
    }
  }
}
