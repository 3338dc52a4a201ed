package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.systole.console.http.RequestFields;
import io.systole.testing.WebClient;
import java.io.IOException;
import java.util.regex.Pattern;

/** The form of a page, sent as a browser does. */
record Form(WebClient browser, String page) {
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"([^\"]*)\" value=\"([^\"]*)\">");

  static Form at(WebClient browser, String path) throws IOException {
    return new Form(browser, browser.get(path).body());
  }

  /** Presses a button, with further names and values in turn. */
  @CanIgnoreReturnValue
  Form press(String step, String... typed) throws IOException {
    assertTrue(offers(step), () -> "no button " + step + ": " + text());
    return send(step, typed);
  }

  /** The same, also if the page has no such button. */
  @CanIgnoreReturnValue
  Form send(String step, String... typed) throws IOException {
    String form = page.substring(page.indexOf("<form class=\"steps\""));
    RequestFields fields =
        HIDDEN
            .matcher(form)
            .results()
            .map(one -> RequestFields.of(one.group(1), one.group(2)))
            .reduce(RequestFields.of("step", step), RequestFields::plus)
            .plus(RequestFields.of(typed));
    return new Form(
        browser,
        browser
            .post(form.replaceFirst("(?s).*? action=\"([^\"]*)\".*", "$1"), fields.encoded())
            .body());
  }

  boolean offers(String step) {
    return page.contains("name=\"step\" value=\"" + step + "\"");
  }

  String text() {
    return page.replaceAll("(\\s|<[^>]*>)++", " ");
  }

  @CanIgnoreReturnValue
  Form shows(String... parts) {
    for (String words : parts) {
      assertTrue(text().contains(words), () -> words + " is not in: " + text());
    }
    return this;
  }
}
