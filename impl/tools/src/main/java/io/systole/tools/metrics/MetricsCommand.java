package io.systole.tools.metrics;

import com.google.common.base.Preconditions;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.metrics.Metrics;
import io.systole.admin.metrics.NodeMetrics;
import io.systole.console.api.MetricsRoute;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpListener;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.Response;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.commons.cli.CommandLine;

/** {@code systole metrics}: prints this node's metrics, or serves them over HTTP. */
public final class MetricsCommand implements ReadingCommand<Metrics> {
  private static final int PORT = 9664;

  @Override
  public Usage usage() {
    return new Usage("metrics", "", "Print or serve this node's metrics for Prometheus")
        .description(
            "The names are those of ha_cluster_exporter, and Systole's own begin"
                + " with systole_. Availability and failovers are counted while the"
                + " command serves. The unit systole-metrics runs it.")
        .example("--listen 192.0.2.11", "serves /metrics on port 9664")
        .value("listen", "ADDRESS[:PORT]", "Serve them by HTTP, to anybody who can connect.");
  }

  @Override
  public Class<Metrics> result() {
    return Metrics.class;
  }

  @Override
  public Metrics ask(Context context, CommandLine line) throws AdminException {
    try (NodeMetrics metrics = new NodeMetrics(context)) {
      return metrics.scrape();
    }
  }

  @Override
  public void print(Context context, CommandLine line, Metrics metrics) {
    context.terminal().out().print(metrics.text());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (!line.hasOption("listen")) {
      return ReadingCommand.super.run(context, line);
    }
    OutputFormat.check(this, line);
    if (JsonOutput.isAsked(line)) {
      throw AdminException.usage("--listen serves text only", "Leave --output-as=json out.");
    }
    try (NodeMetrics metrics = new NodeMetrics(context)) {
      // Read the metrics at once, because the first reading starts the measurement of availability.
      Metrics _ = metrics.scrape();
      HttpListener server = listen(line.getOptionValue("listen"));
      server.serve(request -> answer(request, metrics));
      context.terminal().line("serving on port " + server.port());
      context.terminal().out().flush();
      Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1));
      return ExitCode.OK;
    }
  }

  private static HttpListener listen(String address) throws AdminException {
    try {
      HostAndPort named = HostAndPort.fromString(address).withDefaultPort(PORT);
      InetSocketAddress place = new InetSocketAddress(named.getHost(), named.getPort());
      Preconditions.checkArgument(!place.isUnresolved(), "Unresolved address");
      return new HttpListener(place, Optional.empty(), ConsoleLimits.PATIENCE);
    } catch (IOException | IllegalArgumentException e) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          "cannot listen at " + address + ": " + e.getMessage(),
          "Name an address of this machine and a free port.");
    }
  }

  private static Response answer(IncomingRequest request, NodeMetrics metrics) {
    return request.path().startsWith(MetricsRoute.PATH)
        ? Response.of("text/plain; version=0.0.4", metrics.scrape().text())
        : Response.html("<h1>404 Not Found</h1>No context found for request").withStatus(404);
  }
}
