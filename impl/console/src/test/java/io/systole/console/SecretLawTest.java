package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.secrets.Redaction;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceList;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.testing.WebClient;
import io.systole.testing.cibs.Laws;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A marked password is on no page, in no answer of the API, and in no difference or report. */
class SecretLawTest {
  private static final String MARK = "Sesame42";
  private static final ImmutableMap<String, String> FORMS =
      ImmutableMap.of(
          "db_passwd",
          MARK,
          "erlang_cookie",
          MARK,
          "mount",
          "rw,password=" + MARK,
          "url",
          "postgres://app:" + MARK + "@host/db?x=1&token=" + MARK,
          "dsn",
          "host=h password='a " + MARK + "'",
          "command",
          "tool --password " + MARK);

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#ofSuite")
  @Tag("slow")
  void noOutputHasItInTheSuite(String name, @TempDir Path folder) throws Exception {
    noOutputHasIt(name, folder);
  }

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#drawn")
  void noOutputHasIt(String name, @TempDir Path folder) throws Exception {
    Element plain = EffectiveCib.of(Laws.cib(name));
    Element cib = Laws.rewritten(plain, SecretLawTest::marked);
    assertClean("difference", ConfigurationDiff.between(plain, cib).toString());
    assertClean("report", Xml.write(new Redaction(_ -> false).of(cib)));
    List<String> paths =
        new ArrayList<>(
            List.of(
                "/",
                "/configuration",
                "/api/v1/status",
                "/api/v1/cib",
                "/api/v1/cib?section=status",
                "/api/v1/export",
                "/api/v1/alerts"));
    ClusterStatus status = ClusterStatus.of(cib);
    ResourceList.of(status).resources().reverse().stream()
        .limit(1)
        .forEach(one ->
            Stream.of(
                    "/services/ID",
                    "/api/v1/resources/ID",
                    "/api/v1/resources/ID/why",
                    "/configuration?element=ID",
                    "/actions/update-resource?resource=ID")
                .forEach(path -> paths.add(path.replace("ID", one.id()))));
    status.nodes().keySet().stream().limit(1).forEach(node -> paths.add("/nodes/" + node));
    try (SavedConsole site = new SavedConsole(folder, cib)) {
      for (String path : paths) {
        WebClient.Answer answer = site.browser.get(path);
        assertTrue(
            answer.status() < 500 && (answer.status() == 200 || !path.equals("/")),
            () -> path + " " + answer.status());
        assertClean(path, answer.body());
      }
      assertEquals(400, site.browser.get("/api/v1/cib?section=none").status());
    }
  }

  private static void assertClean(String place, String output) {
    int at = output.indexOf(MARK);
    assertTrue(at < 0, () -> place + ": " + output.substring(Math.max(0, at - 150), at));
  }

  private static Element marked(Element one) {
    String id = "law-" + one.name() + one.id();
    return switch (one.name()) {
      case "primitive", "template", "node" ->
          one.plus(
              Element.of("instance_attributes", "id", id)
                  .withChildren(
                      FORMS.entrySet().stream()
                          .map(form ->
                              Element.of(
                                  "nvpair",
                                  "id",
                                  id + form.getKey(),
                                  "name",
                                  form.getKey(),
                                  "value",
                                  form.getValue()))
                          .toList()));
      case "lrm_rsc_op" ->
          one.with("exit-reason", "the login with password=" + MARK + " has failed");
      case "configuration" ->
          one.withoutChildren(part -> part.is("alerts"))
              .plus(
                  Element.of("alerts")
                      .plus(
                          Element.of("alert", "id", id, "path", "/bin/true")
                              .plus(
                                  Element.of(
                                      "recipient",
                                      "id",
                                      id + "-to",
                                      "value",
                                      "https://ann:" + MARK + "@host/"))));
      default -> one;
    };
  }
}
