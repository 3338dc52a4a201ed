package io.systole.console.api;

import io.systole.admin.AdminException;
import io.systole.admin.metrics.NodeMetrics;
import io.systole.admin.shell.NodeQueries;
import io.systole.console.http.Response;
import io.systole.console.web.Request;
import io.systole.console.web.Route;
import java.util.Optional;

/** Serves the node's metrics. The measuring of availability begins with the first request. */
public final class MetricsRoute implements AutoCloseable {

  public static final String PATH = "/metrics";

  private Optional<NodeMetrics> metrics = Optional.empty();

  public Route route() {
    return Route.get(PATH, this::scrape);
  }

  @Override
  public synchronized void close() {
    metrics.ifPresent(NodeMetrics::close);
  }

  private Response scrape(Request request) throws AdminException {
    request.session().requireOwnCluster();
    NodeQueries.requireUnrestricted(request.session());
    return Response.of("text/plain; version=0.0.4", metrics(request).scrape().text());
  }

  private synchronized NodeMetrics metrics(Request request) throws AdminException {
    if (metrics.isEmpty()) {
      metrics = Optional.of(new NodeMetrics(request.session()));
    }
    return metrics.get();
  }
}
