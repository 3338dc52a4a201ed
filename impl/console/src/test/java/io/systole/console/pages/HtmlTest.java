package io.systole.console.pages;

import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HtmlTest {
  @Test
  void textsAndValuesAreEscaped() {
    assertEquals(
        "<p class=\"a b\" title=\"&quot;&gt;&#39;\">&lt;b&gt;&amp;<i>1</i></p>",
        tag("p.a.b", "<b>&", attr("title", "\">'"), List.of(Optional.of(tag("i", 1)))).toString());
  }

  @Test
  void picturesAreEscaped() {
    assertEquals(
        "<text>&lt;/text&gt;</text>",
        Html.svg(Element.builder("text").text("</text>").build()).toString());
  }

  @Test
  void scriptsStylesAndOddAddressesAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> attr("onclick", "x"));
    assertThrows(IllegalArgumentException.class, () -> attr("style", "x"));
    assertThrows(IllegalArgumentException.class, () -> attr("href", "javascript:x"));
    assertThrows(IllegalArgumentException.class, () -> tag("p onclick=x"));
  }
}
