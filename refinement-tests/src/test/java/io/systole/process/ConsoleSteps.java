package io.systole.process;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.net.URI;
import java.util.Objects;

/** The steps that a person takes on the pages of the console. */
final class ConsoleSteps {
  private ConsoleSteps() {}

  @CanIgnoreReturnValue
  static int go(Page page, String path) {
    return Objects.requireNonNull(page.navigate(URI.create(page.url()).resolve(path).toString()))
        .status();
  }

  static void answers(Page page, String path, String answer, String name) {
    go(page, path);
    assertThat(page.locator("h1")).containsText(answer);
    Chromium.inspect(page, name);
  }

  static Locator tile(Page page, String node) {
    return page.locator("[id='tile-" + node + "/shop']");
  }

  static Locator named(Page page, AriaRole role, String name) {
    return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  static void press(Page page, String button) {
    named(page, AriaRole.BUTTON, button).click();
  }

  static void apply(Page page) {
    press(page, "Apply");
    assertThat(page.locator("h1")).hasText("The cluster has accepted the change.");
  }

  static void pressByKeyboard(Page page, Locator target) {
    assertThat(target).isVisible();
    for (int tabs = 0;
        !Objects.equals(target.evaluate("one => one === document.activeElement"), true);
        tabs++) {
      assertTrue(tabs < 50, "the keyboard does not reach " + target);
      page.keyboard().press("Tab");
    }
    page.keyboard().press("Enter");
  }
}
