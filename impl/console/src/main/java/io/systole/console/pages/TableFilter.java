package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.function.Function;

/** Filters long tables and splits them into pages. The URL has the filter and the page. */
final class TableFilter {
  private static final int ROWS = 50;

  private final String path;
  private final String text;
  private final List<String> words;
  private final long skipped;

  TableFilter(PageRequest visit, String path) {
    this.path = path;
    text = visit.value("filter");
    words = Splitter.on(' ').omitEmptyStrings().splitToList(Ascii.toLowerCase(text));
    skipped = visit.value("from").matches("[0-9]{1,9}") ? Long.parseLong(visit.value("from")) : 0;
  }

  boolean accepts(String... texts) {
    String joined = Ascii.toLowerCase(String.join(" ", texts));
    return words.stream().allMatch(joined::contains);
  }

  Html form(String hint) {
    return tag(
        "form",
        attr("action", path),
        attr("role", "search"),
        flag("data-instant", true),
        tag(
            "input",
            attr("id", "filter"),
            attr("type", "search"),
            attr("name", "filter"),
            attr("value", text),
            attr("aria-label", "Filter"),
            attr("placeholder", hint)));
  }

  <T> Html table(String label, List<String> headings, List<T> items, Function<T, Html> row) {
    if (items.isEmpty()) {
      return Widgets.empty(words.isEmpty() ? "There are none." : "Nothing matches the filter.");
    }
    long from = skipped < items.size() ? skipped : 0;
    long to = Math.min(from + ROWS, items.size());
    return all(
        Widgets.table(label, headings, items.stream().skip(from).limit(ROWS).map(row)),
        when(
            items.size() > ROWS,
            tag(
                "div.buttons.empty",
                tag("span", from + 1, " to ", to, " of ", items.size()),
                when(from > 0, Widgets.button(page(Math.max(0, from - ROWS)), "Previous")),
                when(to < items.size(), Widgets.button(page(to), "Next")))));
  }

  private String page(long from) {
    return Links.with(path, "filter", text, "from", Long.toString(from));
  }
}
