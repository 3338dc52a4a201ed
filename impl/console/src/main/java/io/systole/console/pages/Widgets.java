package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.settings.Setting;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** HTML building blocks that several pages share. */
final class Widgets {
  /** The length at which a page cuts off a list, such as a list of warnings. */
  static final int MAX_ITEMS = 50;

  private static final int OPEN_ROWS = 10;
  private static final int MAX_ROWS = 300;
  private static final int MAX_NAMES = 3;

  /** The widest picture, in pixels, that is still readable in half the width of the page. */
  private static final int SMALL_PICTURE = 700;

  private static final int LARGE_PICTURE = 1500;
  private static final DateTimeFormatter EXACT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Renders a part of a page. Fails if the data is missing or the user may not see it. */
  @FunctionalInterface
  interface Source {
    Html get() throws AdminException;
  }

  private Widgets() {}

  /** The headline of a page: one sentence, with details and buttons. */
  static Html answer(StateColor tone, String sentence, Object detail, Html buttons) {
    return tag(
        "div.answer." + tone.styleClass(),
        tag("div", tag("h1", sentence), tag("p", detail)),
        when(!buttons.isEmpty(), tag("div.buttons", buttons)));
  }

  static Html state(StateColor tone, String word) {
    return tag("span.state." + tone.styleClass(), word);
  }

  static Html card(String title, Object... content) {
    return cardWith(title, Html.NONE, content);
  }

  static Html cardWith(String title, Html beside, Object... content) {
    return tag(
        "section.card",
        attr("id", "card-" + Ascii.toLowerCase(title).replace(' ', '-')),
        tag("header", tag("h2", title), beside),
        Arrays.asList(content));
  }

  static Html empty(Object... sentence) {
    return tag("p.empty", sentence);
  }

  static Html orReason(Source source) {
    try {
      return source.get();
    } catch (AdminException e) {
      return e.kind() == AdminException.Kind.NOT_ALLOWED
          ? empty("Your account may not see this.")
          : empty(sentence(e.getMessage()), " ", e.remedy());
    }
  }

  static <T> Html rows(List<T> items, String ifNone, Function<T, Html> row) {
    return items.isEmpty()
        ? empty(ifNone)
        : list("ul.rows", items, item -> tag("li", row.apply(item)));
  }

  static <T> Html list(String selector, List<T> items, Function<T, Html> item) {
    return all(
        folded(
            items.stream().limit(MAX_ROWS).toList(),
            OPEN_ROWS,
            "line",
            some -> tag(selector, some.stream().map(item))),
        when(items.size() > MAX_ROWS, empty("and ", items.size() - MAX_ROWS, " more")));
  }

  static <T> Html folded(List<T> items, int open, String noun, Function<List<T>, Html> shown) {
    return items.size() <= open + 1
        ? shown.apply(items)
        : all(
            shown.apply(items.subList(0, open)),
            tag(
                "details.more",
                tag("summary", count(items.size() - open, "further " + noun)),
                shown.apply(items.subList(open, items.size()))));
  }

  /** A table. An empty heading marks a column of buttons. */
  static Html table(String label, List<String> headings, Stream<Html> rows) {
    Stream<Html> heads =
        headings.stream()
            .map(one ->
                tag(
                    "th",
                    attr("scope", "col"),
                    one.isEmpty() ? tag("span.unseen", "Actions") : one));
    return scroll(label, tag("table", tag("thead", tag("tr", heads)), tag("tbody", rows)));
  }

  static Html row(Object... cells) {
    return tag("tr", cells(cells));
  }

  static Stream<Html> cells(Object... cells) {
    return Arrays.stream(cells).map(cell -> tag("td", cell));
  }

  /** Wraps wide content in a box that scrolls, also by keyboard. */
  static Html scroll(String label, Html content) {
    return tag(
        "div.scroll",
        attr("tabindex", 0),
        attr("role", "group"),
        attr("aria-label", label),
        content);
  }

  /** A picture that shrinks to fit its card. A wide one also gets a "Full size" button. */
  static Html picture(String label, Element svg) {
    double width = Double.parseDouble(svg.attribute("width", "0"));
    String fit =
        width <= SMALL_PICTURE ? ".fits-small" : width <= LARGE_PICTURE ? ".fits-large" : "";
    return tag(
        "div.figure",
        tag("details.zoom" + fit, tag("summary", "Full size")),
        scroll(label, Html.svg(svg)));
  }

  static Html facts(List<Html> entries, String ifNone) {
    return entries.isEmpty() ? empty(ifNone) : tag("dl.facts", entries);
  }

  /** A list entry with a setting's effective value and origin. A secret value is hidden. */
  static Html setting(String prefix, Setting setting) {
    return fact(prefix + setting.name(), setting.withoutSecret().value(), origin(setting));
  }

  /** Where a setting's value comes from; empty if it is simply set, without rule or secret. */
  static String origin(Setting setting) {
    boolean usual =
        setting.source() == Setting.Source.OWN
            && setting.rule().isEmpty()
            && setting.nodes().isEmpty()
            && !setting.isStoredSecret();
    return usual ? "" : setting.origin();
  }

  static Html fact(String name, String value, String origin) {
    return all(tag("dt", name), tag("dd", tag("code", value), " ", tag("small.quiet", origin)));
  }

  static Html link(String address, Object... text) {
    return tag("a", attr("href", address), Arrays.asList(text));
  }

  static Html button(String address, Object... text) {
    return tag("a.button", attr("href", address), Arrays.asList(text));
  }

  static Html serviceLink(String id) {
    return tag("a.name", attr("href", Links.service(id)), id);
  }

  static Html nodeLink(String name) {
    return tag("a.name", attr("href", Links.node(name)), name);
  }

  /** A time in UTC. The browser's script adds the relative time and the local time zone. */
  static Html time(Instant time) {
    return tag("time", attr("datetime", time.truncatedTo(ChronoUnit.MILLIS)), EXACT.format(time));
  }

  static String duration(long millis) {
    if (millis < 60_000) {
      return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }
    Duration length = Duration.ofMillis(millis);
    return length.toHours() == 0
        ? length.toMinutes() + " min " + length.toSecondsPart() + " s"
        : length.toHours() + " h " + length.toMinutesPart() + " min";
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Joins names as "a, b and c", or as "a, b and 7 more". */
  static String names(Collection<String> names) {
    List<String> shown = new ArrayList<>(names);
    if (shown.size() > MAX_NAMES) {
      shown = new ArrayList<>(shown.subList(0, MAX_NAMES - 1));
      shown.add((names.size() - shown.size()) + " more");
    }
    return shown.size() < 2
        ? String.join("", shown)
        : String.join(", ", shown.subList(0, shown.size() - 1)) + " and " + shown.getLast();
  }

  /**
   * Ends a message with a full stop. The first word is capitalized only if it is a known word such
   * as "the", because any other word may be the name of a node or resource.
   */
  static String sentence(String message) {
    String text =
        message.matches(
                "(?s)(the|fencing|there|this|no|somebody|you|only|an?|access|permission) .*")
            ? Ascii.toUpperCase(message.substring(0, 1)) + message.substring(1)
            : message;
    return text.endsWith(".") ? text : text + ".";
  }
}
