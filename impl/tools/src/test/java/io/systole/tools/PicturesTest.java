package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.pictures.TimeChart;
import io.systole.admin.pictures.TimeChart.Bar;
import io.systole.testing.cibs.Suites;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pictures show the facts, and a page with a strict security policy can embed them. */
final class PicturesTest {

  private static final Path GOLDEN = Path.of("src/test/resources/golden");

  private static final ImmutableSet<String> SHAPES =
      ImmutableSet.of("svg", "g", "title", "text", "rect", "line", "polyline", "polygon");

  @TempDir Path folder;

  /** The texts of a picture, after checking that it has only plain shapes. */
  private static List<String> texts(String picture) throws Exception {
    Element svg = Xml.parse(picture);
    svg.descendants()
        .forEach(part -> {
          assertTrue(SHAPES.contains(part.name()), part::name);
          part.attributes()
              .forEach((name, value) -> {
                assertFalse(name.matches("style|id|href|on.*"), name);
                assertFalse(!name.equals("data-id") && value.matches(".*(NaN|Infinity).*"), value);
              });
        });
    return svg.descendants().filter(part -> part.is("text")).map(Element::text).toList();
  }

  @Test
  void theDiagramHasPlacesAndConstraints() throws Exception {
    String picture = Invocation.of("diagram --cib web.xml", GOLDEN);
    List<String> texts = texts(picture);
    assertTrue(
        texts.containsAll(
            List.of(
                "standby",
                "Started node1",
                "never on node1",
                "score +100 on node1",
                "then start",
                "same node (500)",
                "Stopped (disabled)")),
        texts::toString);
    assertEquals(1, Xml.parse(picture).descendants().filter(part -> part.is("polyline")).count());
    assertEquals(picture, Invocation.of("diagram --cib web.xml", GOLDEN));
    List<String> part = texts(Invocation.of("diagram web --cib web.xml", GOLDEN));
    assertTrue(part.contains("db") && !part.contains("old"), part::toString);
  }

  @Test
  void aColocationAgainstAnOrderSharesItsArrow() throws Exception {
    String cib =
        Files.readString(GOLDEN.resolve("web.xml"))
            .replace("first=\"db\" then=\"web\"", "first='web' then='db'");
    Files.writeString(folder.resolve("turned.xml"), cib);
    String picture = Invocation.of("diagram --cib turned.xml", folder);
    assertTrue(texts(picture).contains("same node (500), reversed"), picture);
    assertEquals(1, Xml.parse(picture).descendants().filter(part -> part.is("polyline")).count());
  }

  @Test
  void thePlanHasItsOperationsInOrder() throws Exception {
    Path file = folder.resolve("plan.svg");
    Invocation.of("plan --cib web.xml --picture " + file, GOLDEN);
    Element svg = Xml.parse(Files.readString(file));
    assertTrue(
        texts(Files.readString(file)).containsAll(List.of("stop web", "start db", "on node2")));
    assertTrue(top(svg, "stop web") < top(svg, "start web"));
    assertTrue(top(svg, "start db") < top(svg, "start web"));
  }

  private static double top(Element svg, String heading) {
    return svg.descendants()
        .filter(box -> box.has("data-id") && box.children("text").getFirst().text().equals(heading))
        .mapToDouble(
            box -> Double.parseDouble(box.attribute("transform", "").replaceAll(".* |\\)", "")))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aChartShowsDurationsOnAnAxisAndKeepsNamesAsText() throws Exception {
    String name = "<script>a & b</script>";
    TimeChart chart =
        new TimeChart(
            "Title",
            "",
            "Time",
            List.of(
                Bar.of(name, 10_000, 12_500, StateColor.GOOD),
                Bar.open("down", 0, StateColor.DOWN)));
    List<String> texts = texts(Xml.writeIndented(chart.svg()));
    assertTrue(
        texts.containsAll(List.of("Title", "Time", "0", "14 s", name, "2.5 s", "no end")),
        texts::toString);
    Bar days = Bar.of("long", 0, Duration.ofDays(30).toMillis(), StateColor.DOWN);
    TimeChart many =
        new TimeChart("Title", "", "Time", Collections.nCopies(TimeChart.MAX_BARS + 3, days));
    assertTrue(texts(Xml.writeIndented(many.svg())).containsAll(List.of("and 3 more", "32 d")));
  }

  @Test
  void aLargeClusterIsDrawnInParts() throws Exception {
    String many =
        IntStream.range(0, 200)
            .mapToObj(i -> "<primitive id='r" + i + "' class='lsb' type='t'/>")
            .collect(Collectors.joining());
    Path cib =
        Files.writeString(
            folder.resolve("large.xml"),
            Files.readString(GOLDEN.resolve("web.xml"))
                .replace("<resources>", "<resources>" + many));
    Invocation.Answer answer = Invocation.answer("diagram", "--cib", cib.toString());
    assertEquals(ExitCode.DATA, answer.code());
    assertTrue(answer.text().contains("203 boxes; the limit is 200"), answer.text());
    assertTrue(
        texts(Invocation.answer("diagram", "r7", "--cib", cib.toString()).text()).contains("r7"));
  }

  @Test
  @Tag("slow")
  void theCibsOfTheRegressionSuiteAreDrawnOrTooLarge() throws Exception {
    Path file = folder.resolve("plan.svg");
    List<Path> all = Suites.cibs();
    for (List<Path> some : Lists.partition(all, Integer.getInteger("systole.pictures.every", 10))) {
      String cib = some.getFirst().toString();
      Invocation.Answer diagram = Invocation.answer("diagram", "--cib", cib);
      if (!diagram.text().contains("; the limit is ")) {
        assertTrue(texts(diagram.text()).contains("Resources and constraints"), cib);
      }
      Files.deleteIfExists(file);
      Invocation.Answer plan = Invocation.answer("plan", "--cib", cib, "--picture=" + file);
      if (!plan.text().contains("; the limit is ")) {
        assertTrue(texts(Files.readString(file)).contains("The plan of the cluster"), cib);
      }
    }
  }
}
