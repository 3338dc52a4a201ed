package io.systole.process;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.google.common.base.Splitter;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** The browser of this machine. Playwright downloads none. */
final class Chromium implements AutoCloseable {
  /** Names the folder that receives screenshots. Without it, none are made. */
  private static final String SCREENSHOTS = "systole.screenshots";

  static final int WIDE = 1440;
  static final int NARROW = 390;
  static final int HEIGHT = 800;
  private static final int MAX_SCREENSHOT_HEIGHT = 2400;

  /** One round can miss controls: the browser has stops of its own, and a live page grows. */
  private static final int TAB_ROUNDS = 4;

  private final Playwright playwright;
  private final Browser browser;
  private final List<String> errors = new ArrayList<>();
  private final Locale locale = Locale.getDefault();

  Chromium(Path program) {
    // Playwright lowers the case of its constants by the default locale, which in tests is Turkish.
    Locale.setDefault(Locale.ROOT);
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(program)
                    .setArgs(
                        List.of(
                            "--disable-background-networking",
                            "--disable-component-update",
                            "--disable-sync",
                            "--no-first-run",
                            "--disable-quic",
                            "--disable-gpu")));
    PlaywrightAssertions.setDefaultAssertionTimeout((double) RealCluster.PATIENCE.toMillis());
  }

  /** The program on the PATH. Without it, the test is skipped. */
  static Path program() {
    return Splitter.on(':')
        .splitToStream(System.getenv("PATH"))
        .map(folder -> Path.of(folder, "chromium"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseGet(
            () -> Assumptions.abort("SKIPPED: the console's tests need the package chromium"));
  }

  /** A window with cookies of its own. */
  Page open(String address) {
    BrowserContext context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setViewportSize(WIDE, HEIGHT)
                .setReducedMotion(ReducedMotion.REDUCE)
                .setTimezoneId("UTC"));
    context.setDefaultTimeout((double) RealCluster.PATIENCE.toMillis());
    context.onWebError(error -> errors.add(error.error()));
    context.onConsoleMessage(message -> {
      if (message.text().contains("Content Security Policy")) {
        errors.add(message.text());
      }
    });
    context.onDialog(dialog -> {
      errors.add("a script has opened a dialog: " + dialog.message());
      dialog.dismiss();
    });
    Page page = context.newPage();
    page.navigate(address);
    return page;
  }

  /** Closes all windows. Fails if a script has failed or the security policy was violated. */
  void closeWindows() {
    browser.contexts().forEach(BrowserContext::close);
    List<String> found = List.copyOf(errors);
    errors.clear();
    assertEquals(List.of(), found);
  }

  /** Checks a page narrow and wide, dark and light. It stays wide and light. */
  static void inspect(Page page, String name) {
    assertThat(page.getByText("Loading…")).hasCount(0);
    for (int width : List.of(NARROW, WIDE)) {
      page.setViewportSize(width, HEIGHT);
      for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        inspectAsShown(
            page,
            name
                + (width == NARROW ? "-narrow" : "")
                + (scheme == ColorScheme.DARK ? "-dark" : ""));
      }
    }
    assertEquals(List.of(), unreachedByKeyboard(page), name);
  }

  private static void inspectAsShown(Page page, String name) {
    screenshot(page, name);
    assertEquals(
        true,
        page.evaluate("document.documentElement.scrollWidth <= innerWidth"),
        name + " is wider than the window");
    assertEquals(
        List.of(),
        new AxeBuilder(page)
            .setLegacyMode(true).analyze().getViolations().stream()
                .filter(rule -> rule.getImpact().matches("serious|critical"))
                .map(rule -> rule.getId() + ": " + rule.getNodes().getFirst().getHtml())
                .toList(),
        name);
  }

  /**
   * Goes through the page with the Tab key, and returns the visible controls that it passed over.
   */
  private static @Nullable Object unreachedByKeyboard(Page page) {
    Object controls =
        page.evaluate(
            """
            () => {
              window.unreached = new Set(
                [...document.querySelectorAll("a, button, input, select, textarea, summary")]
                  .filter(one => one.checkVisibility() && !one.disabled)
                  .filter(one => one.ariaDisabled !== "true")
                  .filter(one => one.type !== "radio" || one.checked));
              addEventListener("focusin", event => unreached.delete(event.target));
              return unreached.size + document.querySelectorAll("[tabindex]").length;
            }
            """);
    int stops = (Integer) Objects.requireNonNull(controls);
    String left = "[...unreached].filter(one => one.isConnected).map(one => one.outerHTML)";
    for (int round = 0; round < TAB_ROUNDS && !List.of().equals(page.evaluate(left)); round++) {
      for (int tab = 0; tab <= stops; tab++) {
        page.keyboard().press("Tab");
      }
    }
    return page.evaluate(left);
  }

  static void screenshot(Page page, String name) {
    String folder = System.getProperty(SCREENSHOTS);
    if (folder != null) {
      page.screenshot(
          new Page.ScreenshotOptions()
              .setFullPage(true)
              .setClip(0, 0, WIDE, MAX_SCREENSHOT_HEIGHT)
              .setPath(Path.of(folder, name + ".png")));
    }
  }

  @Override
  public void close() {
    playwright.close();
    Locale.setDefault(locale);
  }
}
