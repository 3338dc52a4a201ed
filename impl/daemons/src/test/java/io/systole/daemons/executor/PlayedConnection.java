package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A connection without a network. It keeps what is sent, and the test delivers that. */
final class PlayedConnection implements RemoteConnection {

  final Queue<Element> sent = new ArrayDeque<>();
  final Queue<Call> calls = new ArrayDeque<>();

  /** The timeout of each poke. */
  final List<Duration> pokes = new ArrayList<>();

  private final CompletableFuture<AgentResult> connected = new CompletableFuture<>();
  private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
  private final ResourceWatcher watcher;
  private CompletableFuture<AgentResult> answer = CompletableFuture.completedFuture(ok());
  private Optional<RemoteDialer> dialer = Optional.empty();
  private Consumer<Element> receiver = _ -> {};

  /** A single call. The test completes its result. */
  record Call(AgentCall call, Duration queued, CompletableFuture<Optional<AgentResult>> result) {}

  PlayedConnection(ResourceWatcher watcher) {
    this.watcher = watcher;
  }

  static AgentResult ok() {
    return PlayedAgents.result(OperationStatus.DONE);
  }

  RemoteDialer dialer() {
    return dialer.orElseThrow();
  }

  void receive(Element news) {
    receiver.accept(news);
  }

  /** Later pokes wait for the returned future. */
  CompletableFuture<AgentResult> delayPokes() {
    answer = new CompletableFuture<>();
    return answer;
  }

  @Override
  public void connect(RemoteDialer given, Consumer<Element> news, Runnable onLoss) {
    dialer = Optional.of(given);
    receiver = news;
    var _ = lost.thenRun(onLoss);
  }

  @Override
  public void close() {
    lost.complete(true);
    connected.complete(PlayedAgents.result(OperationStatus.ERROR));
  }

  @Override
  public boolean isLost() {
    return lost.isDone();
  }

  @Override
  public CompletableFuture<AgentResult> connected() {
    return connected;
  }

  @Override
  public CompletableFuture<AgentResult> poke(Duration timeout) {
    pokes.add(timeout);
    return isLost()
        ? CompletableFuture.completedFuture(PlayedAgents.result(OperationStatus.ERROR))
        : answer;
  }

  @Override
  public void send(Element message) {
    sent.add(message);
  }

  @Override
  public CompletableFuture<Optional<AgentResult>> run(AgentCall call, Duration queued) {
    Call one = new Call(call, queued, new CompletableFuture<>());
    calls.add(one);
    if (isLost()) {
      one.result().complete(Optional.of(PlayedAgents.result(OperationStatus.NOT_CONNECTED)));
    }
    return one.result();
  }

  @Override
  public ResourceWatcher watcher() {
    return watcher;
  }
}
