package io.systole.process;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.systole.process.ConsoleSteps.go;
import static io.systole.process.ConsoleSteps.named;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Closer;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.systole.admin.AdminException;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Uses the console in a browser, on saved CIBs that a small running cluster cannot show. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("lab")
class ConsoleExtremesTest {
  private final Closer closer = Closer.create();
  private Chromium browser;
  private Path folder;

  @BeforeAll
  void start(@TempDir Path temporary) {
    folder = temporary;
    browser = new Chromium(Chromium.program());
    closer.register(browser::close);
  }

  @AfterEach
  void closeWindows() {
    browser.closeWindows();
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  @Test
  void namesAndOutputWithMarkupStayText() throws Exception {
    Page page = saved(SavedClusters.failing());
    // A failed start counts as active until its stop.
    assertThat(page.locator("h1")).containsText("db is active too often: on alpha, <script>");
    assertThat(page.locator(".node h2").first()).hasText(SavedClusters.MARKUP);
    Chromium.inspect(page, "failing");
    page.locator(".node h2 a").first().click();
    assertThat(page.locator("#card-utilization")).containsText("3 of 8");
    Chromium.screenshot(page, "failing-node");
    for (String path :
        List.of("/services/db", "/services/cache", "/what-if?standby=alpha", "/resilience")) {
      go(page, path);
      assertThat(page.locator("main")).containsText(SavedClusters.MARKUP);
      assertThat(page.locator("body script")).hasCount(0);
      Chromium.screenshot(page, "failing" + path.replaceAll("\\W", "-"));
    }
  }

  @Test
  void anEmptyClusterOffersItsFirstResource() throws Exception {
    Page page = saved(SavedClusters.running(2, 0));
    assertThat(page.locator("h1")).hasText("There is no service yet.");
    assertThat(named(page, AriaRole.LINK, "Create resource")).isVisible();
    Chromium.screenshot(page, "empty");
    for (String path : List.of("/what-if", "/resilience", "/configuration", "/nodes/node01")) {
      assertEquals(200, go(page, path), path);
      Chromium.screenshot(page, "empty" + path.replace('/', '-'));
    }
    assertEquals(404, go(page, "/services/nothing"));
  }

  @Test
  void aLargeClusterIsATableWithAFilter() throws Exception {
    Page page = saved(SavedClusters.running(32, 1000));
    assertThat(page.locator("h1")).hasText("All 1000 services run.");
    assertThat(page.locator("#card-services")).containsText("1 to 50 of 1000");
    Chromium.screenshot(page, "large");
    page.locator("#filter").fill("app-99 node04");
    assertThat(page.locator("#card-services tbody a.name"))
        .hasText(new String[] {"app-99", "app-995"});
    for (String path : List.of("/services/app-99", "/nodes/node04", "/what-if", "/configuration")) {
      assertEquals(200, go(page, path), path);
      Chromium.screenshot(page, "large" + path.replace('/', '-'));
    }
  }

  private Page saved(Element cib) throws IOException, AdminException {
    Path file = Files.writeString(folder.resolve("saved.xml"), Xml.write(cib));
    Console console =
        Console.start(
            new Settings(
                folder.resolve("none.xml"),
                Optional.of(file),
                Settings.listen(Optional.of("127.0.0.1:0")),
                ImmutableList.of(),
                Optional.empty()));
    closer.register(console::close);
    return browser.open(console.link(System.getProperty("user.name")));
  }
}
