package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.pictures.StateColor;
import io.systole.console.http.Response;
import io.systole.console.web.ConsoleAddress;
import io.systole.console.web.Request;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Renders the frame of a page: the navigation, the user, and the CIB's source and age. */
final class PageLayout {
  private static final ImmutableMap<String, String> SECTIONS =
      ImmutableMap.of(
          "/",
          "Overview",
          "/incidents",
          "Incidents",
          "/what-if",
          "What if",
          "/resilience",
          "Resilience",
          "/configuration",
          "Configuration");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.-]+");

  private PageLayout() {}

  /**
   * Renders a page for a user who has logged in.
   *
   * @param visit the request with the cluster's state; empty if the CIB cannot be read
   */
  static Response of(Request request, Optional<PageRequest> visit, Page page)
      throws AdminException {
    Optional<Path> file = request.site().cluster().file();
    Optional<NodeConfiguration> node =
        file.isPresent() ? Optional.empty() : Optional.of(request.session().configuration());
    String self = node.map(one -> one.node().value()).orElse("");
    Html source =
        tag(
            "div.source",
            attr("id", "source"),
            file.isPresent()
                ? tag("span", "Saved CIB ", tag("strong", file.get().getFileName().toString()))
                : tag("span", "Seen from ", tag("strong", self)),
            quorum(visit),
            visit
                .filter(known -> known.now().isPartial())
                .map(_ -> Widgets.state(StateColor.WARNING, "you see a part of the cluster")),
            visit.map(known -> tag("span", "read ", Widgets.time(known.read()))),
            PendingEditsPage.reminder(request));
    return document(
        page.title(),
        flag("data-connect", file.isEmpty()),
        flag("data-live", page.live()),
        tag("a.skip", attr("href", "#main"), "Skip to the content"),
        checked(
            visit,
            tag(
                "header",
                tag(
                    "div.top",
                    tag(
                        "div",
                        brand(node.map(NodeConfiguration::cluster).orElse("")),
                        navigation(request.incoming().path()),
                        account(request))),
                lost(request, self, file.isPresent() ? List.of() : request.session().members()),
                source),
            main(page)));
  }

  private static Html checked(Optional<PageRequest> visit, Html... parts) {
    Html whole = all(List.of(parts));
    return visit.map(known -> LinkChecker.checked(known, whole)).orElse(whole);
  }

  /** A page that needs no login. */
  static Response bare(Page page) {
    return document(page.title(), tag("header.top", tag("div", brand(""))), main(page));
  }

  private static Html main(Page page) {
    return tag("main", attr("id", "main"), attr("tabindex", -1), page.body());
  }

  private static Html quorum(Optional<PageRequest> visit) {
    Optional<Boolean> quorate = visit.flatMap(known -> known.now().quorum());
    return quorate
        .map(has ->
            has
                ? Widgets.state(StateColor.GOOD, "with quorum")
                : Widgets.state(StateColor.DOWN, "without quorum"))
        .orElse(Widgets.state(StateColor.NEUTRAL, "quorum unknown"));
  }

  private static Html brand(String cluster) {
    return tag(
        "a.brand",
        attr("href", "/"),
        tag(
            "svg",
            attr("width", 24),
            attr("height", 24),
            attr("aria-hidden", true),
            tag("path", attr("d", "M1 13h5l3-9 5 16 3-7h6"))),
        "Systole",
        tag("span", cluster));
  }

  private static Html navigation(String path) {
    return tag(
        "nav",
        attr("aria-label", "Pages"),
        SECTIONS.entrySet().stream()
            .map(one ->
                tag(
                    "a",
                    attr("href", one.getKey()),
                    Optional.of(attr("aria-current", "page"))
                        .filter(_ -> one.getKey().equals(path)),
                    one.getValue())));
  }

  private static Html account(Request request) {
    return tag(
        "form.account",
        attr("method", "post"),
        attr("action", "/logout"),
        FormControls.hidden(Request.CSRF, request.csrf()),
        tag("span", request.user()),
        tag("button", "Log out"));
  }

  /**
   * The hidden banner that the browser's script shows when it loses its connection to the console.
   * The banner links to the consoles of other nodes, and assumes the same port.
   */
  private static Html lost(Request request, String self, List<String> members) {
    ConsoleAddress address = request.site().address();
    List<Html> others =
        members.stream()
            .filter(name -> !name.equals(self) && HOST.matcher(name).matches())
            .map(name -> all(" ", Widgets.link(address.url(name), name)))
            .toList();
    return tag(
        "div.lost",
        attr("id", "lost"),
        attr("role", "alert"),
        flag("hidden", true),
        tag(
            "div",
            tag("strong", "The connection to ", self, " is lost. "),
            tag("span", attr("id", "lost-reason")),
            " This page is out of date, and tries again.",
            when(!others.isEmpty(), " Other nodes:", others)));
  }

  private static Response document(String title, Object... body) {
    Html head =
        tag(
            "head",
            tag("meta", attr("charset", "utf-8")),
            tag(
                "meta",
                attr("name", "viewport"),
                attr("content", "width=device-width, initial-scale=1")),
            tag("title", title, " · Systole"),
            tag("link", attr("rel", "icon"), attr("href", "/static/icon.svg")),
            tag("link", attr("rel", "stylesheet"), attr("href", "/static/console.css")),
            tag("script", attr("src", "/static/console.js"), flag("defer", true)));
    return Response.html(
        "<!doctype html>\n" + tag("html", attr("lang", "en"), head, tag("body", body)));
  }
}
