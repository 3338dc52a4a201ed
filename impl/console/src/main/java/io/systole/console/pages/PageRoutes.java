package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.pictures.StateColor;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import io.systole.console.http.Response;
import io.systole.console.web.LoginRoutes;
import io.systole.console.web.Request;
import io.systole.console.web.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** The routes of all pages. */
public final class PageRoutes {
  /**
   * The most concurrent requests for pages that query all nodes. They have a limit of their own, so
   * that they do not delay the other pages.
   */
  private static final int MAX_INQUIRIES = 3;

  @FunctionalInterface
  private interface Content {
    Page of(PageRequest visit) throws AdminException;
  }

  private PageRoutes() {}

  public static ImmutableList<Route> routes() {
    Semaphore inquiries = new Semaphore(MAX_INQUIRIES, true);
    Route.Handler action = page(visit -> new ActionPage(visit).page());
    Route.Handler collected = page(visit -> new PendingEditsPage(visit).page());
    return ImmutableList.of(
        Route.get(LoginRoutes.LOGIN, PageRoutes::login).as(Route.Kind.OPEN),
        Route.get("/", page(visit -> new OverviewPage(visit).page())),
        Route.get(
            "/services/{id}",
            page(visit -> new ServicePage(visit, visit.request().segment("id")).page())),
        Route.get("/trace/{id}", page(AgentTracePage::page)).as(Route.Kind.LONG),
        Route.get(
            "/nodes/{name}",
            page(visit -> new NodePage(visit, visit.request().segment("name")).page())),
        Route.get("/incidents", inTurn(inquiries, page(visit -> new IncidentsPage(visit).page())))
            .as(Route.Kind.LONG),
        Route.get(
                PastStatusPage.PATH,
                inTurn(inquiries, page(visit -> new PastStatusPage(visit).page())))
            .as(Route.Kind.LONG),
        Route.get("/what-if", page(visit -> new WhatIfPage(visit).page())),
        Route.get("/resilience", page(ResiliencePage::page)),
        Route.get(ResiliencePage.STREAM, ResiliencePage::stream).as(Route.Kind.LONG),
        Route.get("/configuration", page(visit -> new ConfigurationPage(visit).page())),
        Route.get("/parts/{name}", inTurn(inquiries, PageRoutes::part)).as(Route.Kind.LONG),
        Route.get(PendingEditsPage.PATH, collected),
        Route.post(PendingEditsPage.PATH, collected),
        Route.get("/actions/{name}", action),
        Route.post("/actions/{name}", action));
  }

  /** The error page for a request that has failed before it reached a page. */
  public static Response failure(int status, AdminException failure) {
    return PageLayout.bare(status == 401 ? loginForm("/", Optional.of(failure)) : refusal(failure))
        .withStatus(status);
  }

  private static Route.Handler page(Content content) {
    return request -> {
      Optional<PageRequest> visit = Optional.empty();
      try {
        visit = Optional.of(PageRequest.of(request));
        return PageLayout.of(request, visit, content.of(visit.get()));
      } catch (AdminException e) {
        return PageLayout.of(request, visit, refusal(e)).withStatus(HttpRefusal.status(e));
      }
    };
  }

  private static Route.Handler inTurn(Semaphore turns, Route.Handler handler) {
    return request -> {
      if (!Uninterruptibles.tryAcquireUninterruptibly(turns, ConsoleLimits.QUEUE)) {
        throw HttpRefusal.busy("the console is busy");
      }
      try {
        return handler.handle(request);
      } finally {
        turns.release();
      }
    };
  }

  private static Response part(Request request) {
    Html part =
        Widgets.orReason(() ->
            LinkChecker.checked(
                PageRequest.of(request),
                switch (request.segment("name")) {
                  case "events" -> PageRequest.of(request).now().recentEvents(request.session());
                  case "outages" ->
                      EventListRenderer.outages(
                          request.session(), request.fields().required("service"));
                  case "output" -> FailedOperationsHtml.output(request.session(), request.fields());
                  case "history" -> ConfigurationPage.history(request.session());
                  case "checks" -> ResiliencePage.checks(request);
                  default ->
                      throw AdminException.noSuch("part", request.segment("name"), List.of());
                }));
    return Response.html(part.toString());
  }

  private static Page refusal(AdminException failure) {
    boolean refused = failure.kind() == AdminException.Kind.NOT_ALLOWED;
    boolean absent = HttpRefusal.status(failure) == 503;
    String problem = Widgets.sentence(failure.getMessage());
    return Page.live(
        refused ? "Refused" : "Not available",
        Widgets.answer(
            absent ? StateColor.DOWN : StateColor.WARNING,
            refused
                ? "You may not see or do this."
                : absent ? "This node does not answer for the cluster." : problem,
            all(when(refused || absent, problem, " "), failure.remedy()),
            Widgets.button("/", "Overview")));
  }

  private static Response login(Request request) throws AdminException {
    return PageLayout.bare(
        loginForm(request.fields().optional("next").orElse("/"), Optional.empty()));
  }

  private static Page loginForm(String next, Optional<AdminException> failure) {
    return Page.fixed(
        "Log in",
        tag(
            "form.card.body.login",
            attr("method", "post"),
            attr("action", LoginRoutes.LOGIN),
            tag("h1", "Log in"),
            failure.map(e ->
                tag(
                    "p.notice.tone-down",
                    attr("role", "alert"),
                    Widgets.sentence(e.getMessage()),
                    " ",
                    e.remedy())),
            FormControls.hidden("next", next),
            FormControls.field(
                "user",
                "User",
                "",
                tag(
                    "input",
                    FormControls.named("user"),
                    attr("autocomplete", "username"),
                    flag("required", true),
                    flag("autofocus", true))),
            FormControls.field(
                "password",
                "Password",
                "",
                tag(
                    "input",
                    FormControls.named("password"),
                    attr("type", "password"),
                    attr("autocomplete", "current-password"),
                    flag("required", true))),
            tag("button.primary", "Log in"),
            tag(
                "p.quiet",
                "Without an account, run ",
                tag("code", "systole console link"),
                " on this node and open the link.")));
  }
}
