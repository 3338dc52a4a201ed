package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.status.ClusterStatus;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.testing.cibs.Suites;
import io.systole.testing.seeds.Seeds;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Browses the largest CIBs of the regression suite, wide and narrow. No page is wider than the
 * window or its card, and no link leads to an error. {@code -Dsystole.cibs=A,B} names other files.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("lab")
class ConsoleSavedCibsTest {
  private static final int LARGEST = Seeds.count(3, 10);

  /** Of the links of each kind that a page has, so many are followed. */
  private static final int PER_KIND = Seeds.count(2, 1000);

  private static final String TOO_WIDE =
      """
      [document.documentElement, ...document.querySelectorAll(".card, .node, .scroll")]
        .filter(one => one.scrollWidth > one.clientWidth + 1)
        .map(one => one.id || one.ariaLabel || one.tagName)
      """;

  private Chromium browser;

  @BeforeAll
  void start() {
    browser = new Chromium(Chromium.program());
  }

  @AfterAll
  void stop() {
    browser.close();
  }

  static List<Path> cibs() throws IOException {
    String named = System.getProperty("systole.cibs");
    if (named != null) {
      return Splitter.on(',').splitToStream(named).map(Path::of).toList();
    }
    return Suites.cibs().stream()
        .sorted(Comparator.comparingLong(file -> -file.toFile().length()))
        .limit(LARGEST)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("cibs")
  void eachPageFitsAndEachLinkWorks(Path file, @TempDir Path folder) throws Exception {
    String name = file.getFileName().toString().replace(".xml", "");
    List<String> faults = new ArrayList<>();
    try (Console console =
        Console.start(
            new Settings(
                folder.resolve("none.xml"),
                Optional.of(file),
                Settings.listen(Optional.of("127.0.0.1:0")),
                ImmutableList.of(),
                Optional.empty()))) {
      Page page = browser.open(console.link(System.getProperty("user.name")));
      Set<String> links = new LinkedHashSet<>(look(page, name + "-overview", faults));
      ImmutableMap<String, String> pages = pages(file, links);
      for (Map.Entry<String, String> one : pages.entrySet()) {
        assertEquals(200, ConsoleSteps.go(page, one.getValue()), one.getValue());
        links.addAll(look(page, name + "-" + one.getKey(), faults));
      }
      links.removeAll(pages.values());
      for (String link : links) {
        APIResponse answer = page.request().get(URI.create(console.url()).resolve(link).toString());
        if (answer.status() != 200
            || answer
                .text()
                .matches("(?s).*role=\"alert\"><strong>There is no (resource|node|constraint).*")) {
          faults.add(link + " " + answer.status());
        }
      }
    } finally {
      browser.closeWindows();
    }
    assertEquals(List.of(), faults, name);
  }

  /** The overview names the service with the worst problem first. */
  private static ImmutableMap<String, String> pages(Path file, Set<String> links)
      throws AdminException {
    ClusterStatus status = ClusterStatus.of(SavedCib.read(file.toString()));
    String node = status.dc().orElse(status.nodes().firstKey());
    String service =
        links.stream().filter(link -> link.startsWith("/services/")).findFirst().orElseThrow();
    return ImmutableMap.of(
        "service",
        service,
        "node",
        "/nodes/" + node,
        "configuration",
        "/configuration",
        "what-if",
        "/what-if?lost=" + node,
        "stop",
        service.replace("/services/", "/actions/stop?resource="));
  }

  /** Checks a page in both widths, and returns some of its links. */
  private static List<String> look(Page page, String name, List<String> faults) {
    for (int width : List.of(Chromium.NARROW, Chromium.WIDE)) {
      page.setViewportSize(width, Chromium.HEIGHT);
      Chromium.screenshot(page, name + (width == Chromium.NARROW ? "-narrow" : ""));
      texts(page, TOO_WIDE).forEach(part -> faults.add(name + " at " + width + ": " + part));
    }
    Multiset<String> kinds = HashMultiset.create();
    return texts(
            page,
            "[...document.querySelectorAll('a[href^=\"/\"]')].map(one => one.getAttribute('href'))")
        .stream()
        .distinct()
        .filter(
            link -> kinds.add(link.replaceFirst("^(/services|/nodes|[^?]*).*", "$1"), 1) < PER_KIND)
        .toList();
  }

  private static List<String> texts(Page page, String script) {
    return ((List<?>) Objects.requireNonNull(page.evaluate(script)))
        .stream().map(String::valueOf).toList();
  }
}
