package io.systole.demo;

import io.systole.demo.OutageMeter.Request;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the service many requests per second, as users would, and measures the outage. */
final class ServiceClient implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofMillis(20);
  private static final Duration PATIENCE = Duration.ofMillis(500);

  /** The response of {@code ocf:systole:HttpService}. Captures the name of the answering node. */
  private static final Pattern ANSWER = Pattern.compile("resource=\\S+ node=(\\S+)\\s*");

  private final HttpClient http;
  private final HttpRequest request;
  private final ScheduledExecutorService timer;
  private final CompletableFuture<Request> recovery = new CompletableFuture<>();

  /** Requests end on many threads, so use this only inside {@code synchronized (meter)}. */
  private final OutageMeter meter = new OutageMeter();

  private Optional<Future<?>> asking = Optional.empty();

  ServiceClient(String url) {
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(PATIENCE)
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .build();
    this.request = HttpRequest.newBuilder(URI.create(url)).timeout(PATIENCE).build();
    this.timer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("service-client").factory());
  }

  void start() {
    asking =
        Optional.of(
            timer.scheduleAtFixedRate(this::ask, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS));
  }

  /**
   * Records the power cut of {@code node}, which runs the service.
   *
   * @param at the time of the power cut, as {@link System#nanoTime()}
   * @return a future with the first request that a node other than {@code node} answers
   */
  CompletableFuture<Request> expectOutage(String node, long at) {
    synchronized (meter) {
      meter.lost(node, at);
    }
    return recovery;
  }

  <T> T measured(Function<OutageMeter, T> figure) {
    synchronized (meter) {
      return figure.apply(meter);
    }
  }

  @Override
  public void close() {
    asking.ifPresent(task -> task.cancel(true));
    timer.shutdownNow();
    http.shutdownNow();
  }

  private void ask() {
    long asked = System.nanoTime();
    var _ =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .handle((response, failure) ->
                failure == null ? answeringNode(response) : Optional.<String>empty())
            .thenAccept(node -> add(new Request(asked, System.nanoTime(), node)));
  }

  private static Optional<String> answeringNode(HttpResponse<String> response) {
    Matcher answer = ANSWER.matcher(response.body());
    return response.statusCode() == 200 && answer.matches()
        ? Optional.of(answer.group(1))
        : Optional.empty();
  }

  private void add(Request ended) {
    Optional<Request> end;
    synchronized (meter) {
      meter.add(ended);
      end = meter.recovery();
    }
    end.ifPresent(recovery::complete);
  }
}
