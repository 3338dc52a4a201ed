package io.systole.daemons.runtime;

import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A role that the test plays for those who connect to it. For the test's thread alone. */
public final class PlayedRole {

  private final Map<String, Element> answers = new HashMap<>();
  private final Map<String, String> refusals = new HashMap<>();
  private final List<String> asked = new ArrayList<>();
  private final List<Connection> connections = new ArrayList<>();
  private final List<Map.Entry<String, CompletableFuture<Element>>> open = new ArrayList<>();
  private boolean absent;
  private int attempts;
  private Runnable afterRequest = () -> {};

  /** Acts after each request and its answer, before the asking thread goes on. */
  void afterEachRequest(Runnable action) {
    afterRequest = action;
  }

  /** Answers each request of this name, also those that wait. Other requests get no answer. */
  public void answers(String request, Element answer) {
    answers.put(request, answer);
    answerAll();
  }

  public void refuses(String request, String code) {
    refusals.put(request, code);
    answerAll();
  }

  public void ignores(String request) {
    answers.remove(request);
    refusals.remove(request);
  }

  /** The number of requests of this name so far. */
  public int asked(String request) {
    return Collections.frequency(asked, request);
  }

  public int connections() {
    return connections.size();
  }

  /** Sends an event to the clients that have subscribed. */
  public void publish(Element event) {
    connections.stream().filter(one -> one.subscribed).forEach(one -> one.listener.event(event));
  }

  /** Ends all connections, and takes no new one before {@link #comeBack}. */
  public void vanish() {
    absent = true;
    open.forEach(request -> request.getValue().completeExceptionally(failure("gone")));
    open.clear();
    connections.forEach(one -> one.listener.closed(failure("gone")));
    connections.clear();
  }

  public void comeBack() {
    absent = false;
  }

  /** The number of attempts to connect so far. */
  int attempts() {
    return attempts;
  }

  AsyncClient connect(ClientListener listener) throws IpcException {
    attempts++;
    if (absent) {
      throw failure("absent");
    }
    connections.add(new Connection(listener));
    return connections.getLast();
  }

  private void answerAll() {
    for (Map.Entry<String, CompletableFuture<Element>> request : open) {
      Optional.ofNullable(answers.get(request.getKey())).ifPresent(request.getValue()::complete);
      Optional.ofNullable(refusals.get(request.getKey()))
          .ifPresent(code -> request.getValue().completeExceptionally(refusal(code)));
    }
    open.removeIf(request -> request.getValue().isDone());
  }

  private static IpcException refusal(String code) {
    return new IpcException(IpcException.Kind.REFUSED, new IpcError(code, code, "none"));
  }

  private static IpcException failure(String code) {
    return new IpcException(IpcException.Kind.ABSENT, new IpcError(code, code, "none"));
  }

  private final class Connection implements AsyncClient {

    private final ClientListener listener;
    private boolean subscribed;

    Connection(ClientListener listener) {
      this.listener = listener;
    }

    @Override
    public void send(Element body, CompletableFuture<Element> answer) {
      subscribed |= body.is("subscribe");
      asked.add(body.name());
      open.add(Map.entry(body.name(), answer));
      answerAll();
      afterRequest.run();
    }

    @Override
    public void close() {
      connections.remove(this);
    }
  }
}
