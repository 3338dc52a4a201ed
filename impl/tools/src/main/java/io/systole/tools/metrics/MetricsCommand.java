package io.systole.tools.metrics;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.metrics.Metrics;
import io.systole.admin.metrics.NodeMetrics;
import io.systole.posix.Threads;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import org.apache.commons.cli.CommandLine;

/** {@code systole metrics}: prints or serves them. No daemon shares a process with the port. */
@SuppressForbidden("java.base has no HTTP server; jdk.httpserver exports this one")
public final class MetricsCommand implements ReadingCommand<Metrics> {
  private static final int PORT = 9664;
  private static final int MAX_CONNECTIONS = 32;
  private static final int MAX_REQUEST_SECONDS = 10;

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
      // The first scrape begins to count the availability.
      Metrics _ = metrics.scrape();
      HttpServer server = serve(line.getOptionValue("listen"), metrics);
      context.terminal().line("serving on port " + server.getAddress().getPort());
      context.terminal().out().flush();
      Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1));
      return ExitCode.OK;
    }
  }

  private static HttpServer serve(String address, NodeMetrics metrics) throws AdminException {
    System.setProperty("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
    System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(MAX_REQUEST_SECONDS));
    System.setProperty("sun.net.httpserver.maxRspTime", Integer.toString(6 * MAX_REQUEST_SECONDS));
    try {
      HostAndPort place = HostAndPort.fromString(address).withDefaultPort(PORT);
      HttpServer server =
          HttpServer.create(
              new InetSocketAddress(place.getHost(), place.getPort()),
              MAX_CONNECTIONS,
              "/metrics",
              exchange -> answer(exchange, metrics.scrape().text()));
      server.setExecutor(Threads.pool("scrape", 1));
      server.start();
      return server;
    } catch (IOException | IllegalArgumentException e) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          "cannot listen at " + address + ": " + e.getMessage(),
          "Name an address of this machine and a free port.");
    }
  }

  private static void answer(HttpExchange exchange, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
