package io.systole.console.web;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.console.access.Logins;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.Response;
import io.systole.console.http.ServerSentEventStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Passes each request through the guards and limits to its route. */
public final class Dispatcher {

  private static final Logger LOG = Logger.getLogger(Dispatcher.class.getName());

  /** Makes the answer to a request that has failed. */
  @FunctionalInterface
  public interface Failures {
    Response answer(IncomingRequest incoming, AdminException failure);
  }

  private final ConsoleContext site;
  private final ImmutableList<Route> routes;
  private final Failures failures;
  private final Semaphore questions = new Semaphore(ConsoleLimits.MAX_QUESTIONS, true);
  private final Semaphore actions = new Semaphore(ConsoleLimits.MAX_ACTIONS, true);
  private final Multiset<String> streams = HashMultiset.create();

  /** A request goes to the first route that matches. */
  public Dispatcher(ConsoleContext site, ImmutableList<Route> routes, Failures failures) {
    this.site = site;
    this.routes = routes;
    this.failures = failures;
  }

  public Response answer(IncomingRequest incoming) {
    Response response;
    try {
      CrossSiteGuard.requireOwnSite(site.address(), incoming);
      response = route(incoming);
    } catch (AdminException e) {
      response = failures.answer(incoming, e);
    } catch (RuntimeException e) {
      LOG.log(Level.SEVERE, "a request has failed", e);
      response =
          failures.answer(
              incoming,
              new AdminException(
                  AdminException.Kind.SOFTWARE,
                  "the console has a defect",
                  "Its log has the details."));
    }
    return CrossSiteGuard.restricted(response);
  }

  private Response route(IncomingRequest incoming) throws AdminException {
    String method = incoming.method().equals("HEAD") ? "GET" : incoming.method();
    Set<String> allowed = new TreeSet<>();
    for (Route route : routes) {
      Optional<ImmutableMap<String, String>> segments = route.match(incoming.path());
      if (segments.isPresent() && route.method().equals(method)) {
        try (Request request =
            new Request(site, incoming, segments.get(), identity(route, incoming))) {
          CrossSiteGuard.requireCsrf(request);
          Response response = inTurn(route, request);
          return response.stream().isPresent() ? guardedStream(request, response) : response;
        }
      }
      segments.ifPresent(_ -> allowed.add(route.method()));
    }
    if (allowed.isEmpty()) {
      throw new AdminException(AdminException.Kind.NO_SUCH, "there is nothing at this address", "");
    }
    String methods = String.join(", ", allowed);
    return failures
        .answer(
            incoming,
            new HttpRefusal(
                405, AdminException.Kind.USAGE, "this address takes only " + methods, ""))
        .withHeader("Allow", methods);
  }

  private Optional<Identity> identity(Route route, IncomingRequest incoming) throws AdminException {
    if (route.kind() == Route.Kind.OPEN) {
      return Optional.empty();
    }
    Optional<Identity> identity = Identity.of(site, incoming);
    if (identity.isEmpty()) {
      throw Logins.unknown(
          "you are not logged in", "Log in, or send a token of 'systole console token create'.");
    }
    return identity;
  }

  private Response inTurn(Route route, Request request) throws AdminException {
    if (route.kind() == Route.Kind.OPEN || route.kind() == Route.Kind.LONG) {
      return route.handler().handle(request);
    }
    Semaphore turns = route.kind() == Route.Kind.ACTION ? actions : questions;
    if (!Uninterruptibles.tryAcquireUninterruptibly(turns, ConsoleLimits.QUEUE)) {
      throw HttpRefusal.busy("the console is busy");
    }
    try {
      return route.handler().handle(request);
    } finally {
      turns.release();
      if (route.kind() == Route.Kind.ACTION) {
        // Discard the cached CIBs now. The next page must show the action's change, even if the
        // cluster's notification of it has not arrived yet.
        site.cluster().watch().publish();
      }
    }
  }

  /** Limits the number of event streams, and ends this stream when the user's login ends. */
  private Response guardedStream(Request request, Response response) throws HttpRefusal {
    String user = request.user();
    synchronized (streams) {
      if (streams.size() >= ConsoleLimits.MAX_STREAMS
          || streams.count(user) >= ConsoleLimits.MAX_STREAMS_PER_USER) {
        throw HttpRefusal.busy("too many streams are open");
      }
      streams.add(user);
    }
    return Response.events(events -> {
      try (request) {
        response.stream()
            .orElseThrow()
            .run((name, data) -> {
              requireValid(request, events);
              events.send(name, data);
            });
      } finally {
        synchronized (streams) {
          streams.remove(user);
        }
      }
    });
  }

  private void requireValid(Request request, ServerSentEventStream events) throws IOException {
    try {
      if (!request.identity().orElseThrow().isStillValid(site.logins())) {
        events.send("expired", "{}");
        throw new IOException("the session has ended");
      }
    } catch (AdminException e) {
      throw new IOException(e);
    }
  }
}
