package io.systole.simulation;

import com.google.common.base.Preconditions;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A local connection, as its client and its server see it. Each direction keeps its order. */
final class SimulatedSocket implements AsyncClient, ConnectedClient {

  static final String BUILD = "simulation";
  private static final Credentials ROOT = new Credentials("root", "root");

  private final SimNode node;
  private final InProcessEngine client;
  private final ClientListener listener;
  private final Daemon server;
  private final long number;
  private final SimulatedWorker toServer;
  private final SimulatedWorker toClient;
  private final List<Request> unanswered = new ArrayList<>();

  /** The last event of each key. An older one that still waits is dropped. */
  private final Map<String, Long> latest = new TreeMap<>();

  private long keyed;
  private boolean open = true;
  private boolean ended;

  SimulatedSocket(SimNode node, InProcessEngine client, ClientListener listener, Daemon server) {
    this.node = node;
    this.client = client;
    this.listener = listener;
    this.server = server;
    this.number = node.nextNumber();
    this.toServer = new SimulatedWorker(server.process(), node::socketTime);
    this.toClient = new SimulatedWorker(client, node::socketTime);
  }

  @Override
  public void send(Element body, CompletableFuture<Element> answer) {
    if (ended) {
      answer.completeExceptionally(closedError());
      return;
    }
    Element sent = node.cluster().sabotage().requested(body);
    Request request = new Request(sent, answer);
    unanswered.add(request);
    toServer.execute(() -> server.requested(request));
  }

  @Override
  public void close() {
    if (open) {
      open = false;
      toServer.execute(() -> server.closed(this));
    }
  }

  /** One side has ended. What it has written still arrives. */
  void breakOff() {
    if (open) {
      close();
      toClient.execute(() -> {
        ended = true;
        unanswered.forEach(request -> request.answer.completeExceptionally(closedError()));
        listener.closed(closedError());
      });
    }
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public String role() {
    return client.name();
  }

  @Override
  public String build() {
    return BUILD;
  }

  @Override
  public Credentials credentials() {
    return ROOT;
  }

  @Override
  public void event(Element body) {
    send(() -> listener.event(body));
  }

  @Override
  public void latest(String key, Element body) {
    long mine = ++keyed;
    latest.put(key, mine);
    send(() -> {
      if (latest.remove(key, mine)) {
        listener.event(body);
      }
    });
  }

  @Override
  public void change(String key, String family, Element change, Supplier<Element> whole) {
    event(change);
  }

  @Override
  public void cutOff(IpcError why) {
    breakOff();
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  private void send(Runnable arrival) {
    if (open) {
      toClient.execute(arrival);
    }
  }

  private static IpcException closedError() {
    return new IpcException(
        IpcException.Kind.CLOSED, new IpcError("closed", "the connection has ended", ""));
  }

  private final class Request implements IpcRequest {

    private final Element body;
    private final CompletableFuture<Element> answer;
    private boolean answered;

    Request(Element body, CompletableFuture<Element> answer) {
      this.body = body;
      this.answer = answer;
    }

    @Override
    public Element body() {
      return body;
    }

    @Override
    public ConnectedClient peer() {
      return SimulatedSocket.this;
    }

    @Override
    public void reply(Element reply) {
      Element sent = node.cluster().sabotage().replied(reply);
      end(() -> answer.complete(sent));
    }

    @Override
    public void fail(IpcError error) {
      end(() -> answer.completeExceptionally(new IpcException(IpcException.Kind.FAILED, error)));
    }

    private void end(Runnable arrival) {
      Preconditions.checkState(!answered, "answered twice: %s", body.name());
      answered = true;
      send(() -> {
        unanswered.remove(this);
        arrival.run();
      });
    }
  }
}
