package io.systole.remote;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A cluster node's connection to a remote executor. Any number of threads may send requests and
 * wait for the answers. This class runs each operation once, so the caller must repeat monitors.
 */
public final class RemoteExecutorConnection {
  /** How long a remote executor may take for a request that runs no agent. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Limits the number of watched resources, so that all their requests fit the send queue. */
  private static final int MAX_WATCHES = 1000;

  private static final String NOTIFY_ONLY_US = "2";
  private static final String POKE = "lrmd_rsc_poke";

  private final MessageChannel channel;
  private final AtomicInteger requests = new AtomicInteger();

  /** Maps a request id or an operation's id to the answer that one thread is waiting for. */
  private final Map<String, CompletableFuture<Element>> awaited = new ConcurrentHashMap<>();

  private final Map<String, AgentName> registered = new ConcurrentHashMap<>();

  /** The ids of the running operations whose timeout the remote executor has paused. */
  private final Set<String> paused = ConcurrentHashMap.newKeySet();

  private final Map<String, Consumer<Element>> watches = new ConcurrentHashMap<>();

  private volatile boolean welcomed;
  private volatile boolean canWatch;

  /** One run of an agent. Its {@code parameters} are an {@code <attributes>} element. */
  public record Operation(
      String resource, AgentName agent, String action, Element parameters, Duration timeout) {}

  private RemoteExecutorConnection(MessageChannel channel) {
    this.channel = channel;
  }

  /** Connects. The first request must be {@link #register}. */
  public static RemoteExecutorConnection connect(
      InetSocketAddress address, Handshake handshake, Duration timeout) throws IOException {
    Socket socket = new Socket();
    int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    try {
      socket.connect(address, millis);
      socket.setSoTimeout(millis);
      return new RemoteExecutorConnection(MessageChannel.open(socket, handshake.connect(socket)));
    } catch (IOException e) {
      boolean reached = socket.isConnected();
      socket.close();
      throw reached && !(e instanceof Handshake.RejectedException)
          ? new IOException("TLS failed (" + e.getMessage() + "); compare the keys", e)
          : e;
    }
  }

  /**
   * Registers with the remote executor, which replaces any previous client.
   *
   * @param tunnel the receiver of messages from the remote node's tools; it must not block
   * @return the remote node's wanted start state, such as standby; empty text if it names none
   */
  public String register(String name, Consumer<TunnelMessage> tunnel) throws IOException {
    return register(name, Optional.empty(), tunnel, _ -> {});
  }

  /**
   * Registers with the daemon on the remote node.
   *
   * @param join the request to use Systole's extended protocol; see {@link LrmdProtocol#JOIN}
   * @param news receives the messages that the daemon sends in the extended protocol
   */
  public String register(
      String name, Optional<Element> join, Consumer<TunnelMessage> tunnel, Consumer<Element> news)
      throws IOException {
    var _ =
        channel
            .ended()
            .thenAccept(why ->
                awaited
                    .values()
                    .forEach(answer -> answer.completeExceptionally(new IOException(why))));
    Thread.ofVirtual()
        .name("remote-reader")
        .start(() -> channel.receive(message -> received(message, tunnel, news)));
    Element hello =
        command("register")
            .with("lrmd_clientname", name)
            .with("lrmd_protocol_version", LrmdProtocol.VERSION)
            .with("lrmd_is_ipc_provider", "true")
            .withChildren(join.stream().toList());
    Element reply = reply(hello, PATIENCE);
    int code = code(reply);
    if (code != 0) {
      String why =
          code == LrmdProtocol.NOT_RESUMED
              ? "its daemon was restarted, or has had another connection"
              : "it refuses protocol version " + LrmdProtocol.VERSION + " with code " + code;
      close(why);
      throw new Handshake.RejectedException(why, null);
    }
    canWatch = reply.has(LrmdProtocol.WATCH);
    return reply.attribute(LrmdProtocol.START_STATE, "");
  }

  /** Completes with the reason when the connection has ended. */
  public CompletableFuture<String> ended() {
    return channel.ended();
  }

  public void close(String reason) {
    channel.close(reason);
  }

  /** Pings the remote executor. Without an answer in time, closes the connection and throws. */
  public void poke(Duration timeout) throws IOException {
    int _ = request(command(POKE, Element.of("lrmd_rsc")), timeout);
  }

  /**
   * Runs an agent.
   *
   * @return the {@code <lrmd_notify>} with the result; empty if the remote executor still answers,
   *     but sends no result in time
   * @throws Handshake.RejectedException if the remote executor refuses the operation
   */
  public Optional<Element> execute(Operation operation) throws IOException {
    return execute(operation, Duration.ZERO);
  }

  /** Runs an agent. The duration is how long the call may sit in the remote node's queue. */
  public Optional<Element> execute(Operation operation, Duration queued) throws IOException {
    return execute(operation, queued, operation.timeout().plus(PATIENCE));
  }

  Optional<Element> execute(Operation operation, Duration queued, Duration overdue)
      throws IOException {
    Element resource = Element.of("lrmd_rsc", LrmdProtocol.RESOURCE, operation.resource());
    AgentName agent = operation.agent();
    if (!agent.equals(registered.get(operation.resource()))) {
      demand("lrmd_rsc_register", named(operation.resource(), agent), operation);
      registered.put(operation.resource(), agent);
    }
    String token = UUID.randomUUID().toString();
    CompletableFuture<Element> result = expect(token);
    try {
      demand(
          "lrmd_rsc_exec",
          resource.toBuilder()
              .attribute("lrmd_rsc_action", operation.action())
              .attribute(LrmdProtocol.TOKEN, token)
              .attribute("lrmd_rsc_interval", 0)
              .attribute("lrmd_rsc_start_delay", 0)
              .attribute(
                  "lrmd_timeout", Math.min(operation.timeout().toMillis(), Integer.MAX_VALUE))
              .child(operation.parameters())
              .build(),
          operation);
      return result(token, result, overdue, queued);
    } finally {
      awaited.remove(token);
      paused.remove(token);
    }
  }

  /**
   * Waits for an operation's result. While the operation's timeout is paused, the wait lasts as
   * long as the remote executor answers pings. The remote executor itself ends an overlong pause.
   */
  private Optional<Element> result(
      String token, CompletableFuture<Element> result, Duration timeout, Duration queued)
      throws IOException {
    long begun = System.nanoTime();
    do {
      try {
        return Optional.of(await(result, timeout));
      } catch (TimeoutException e) {
        poke(PATIENCE);
      }
    } while (paused.contains(token) || System.nanoTime() - begun < queued.toNanos());
    return Optional.empty();
  }

  /**
   * Asks the remote executor to report when the resource's process ends, without waiting for a
   * reply. Does nothing if the remote executor lacks that feature.
   */
  public void watch(String resource, AgentName agent, Consumer<Element> receiver) {
    if (canWatch && (watches.size() < MAX_WATCHES || watches.containsKey(resource))) {
      watches.put(resource, receiver);
      channel.send("request", nextId(), command(LrmdProtocol.WATCH, named(resource, agent)));
    }
  }

  public void unwatch(String resource) {
    if (watches.remove(resource) != null) {
      Element data = Element.of("lrmd_rsc", LrmdProtocol.RESOURCE, resource);
      channel.send("request", nextId(), command(LrmdProtocol.UNWATCH, data));
    }
  }

  private static Element named(String resource, AgentName agent) {
    Element named =
        Element.of("lrmd_rsc", LrmdProtocol.RESOURCE, resource)
            .with("lrmd_class", agent.standard())
            .with("lrmd_type", agent.type());
    return agent.provider().isEmpty() ? named : named.with("lrmd_provider", agent.provider());
  }

  /** Sends a message to the remote executor. First call {@code register} with a join element. */
  public void relay(Element message) {
    channel.send("request", nextId(), command(LrmdProtocol.RELAY).plus(message));
  }

  /** Sends to a tool on the remote node. */
  public void forward(TunnelMessage message) {
    channel.send("request", nextId(), message.element().with(LrmdProtocol.OPERATION, "ipc_fwd"));
  }

  private void demand(String name, Element data, Operation operation) throws IOException {
    int code = request(command(name, data), operation.timeout().plus(PATIENCE));
    if (code < 0) {
      throw new Handshake.RejectedException("it refuses " + name + " with code " + code, null);
    }
  }

  private static Element command(String name) {
    return Element.of("lrmd_command", "t", "lrmd", LrmdProtocol.OPERATION, name);
  }

  private static Element command(String name, Element data) {
    return command(name)
        .with("lrmd_callopt", NOTIFY_ONLY_US)
        .plus(Element.of("lrmd_calldata").plus(data));
  }

  private int request(Element command, Duration timeout) throws IOException {
    return code(reply(command, timeout));
  }

  private static int code(Element reply) {
    return LrmdProtocol.number(reply, "lrmd_rc", -1);
  }

  private Element reply(Element command, Duration timeout) throws IOException {
    String id = nextId();
    CompletableFuture<Element> reply = expect(id);
    channel.send("request", id, command);
    try {
      return await(reply, timeout);
    } catch (TimeoutException e) {
      String why = "no answer within " + timeout.toMillis() + " ms";
      close(why);
      throw new IOException(why, e);
    } finally {
      awaited.remove(id);
    }
  }

  private String nextId() {
    return Integer.toString(requests.updateAndGet(last -> last % Integer.MAX_VALUE + 1));
  }

  private CompletableFuture<Element> expect(String key) {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    awaited.put(key, answer);
    if (ended().isDone()) {
      answer.completeExceptionally(new IOException(ended().join()));
    }
    return answer;
  }

  private Element await(CompletableFuture<Element> answer, Duration timeout)
      throws IOException, TimeoutException {
    try {
      return Uninterruptibles.getUninterruptibly(answer, timeout);
    } catch (ExecutionException e) {
      throw new IOException(ended().join(), e);
    }
  }

  private void received(Element message, Consumer<TunnelMessage> tunnel, Consumer<Element> news) {
    if (message.attribute(LrmdProtocol.TYPE, "").equals("reply")) {
      welcomed = true;
      complete(message.attribute(LrmdProtocol.ID, ""), message);
    } else if (message.is(LrmdProtocol.NEWS)) {
      news.accept(message);
    } else if (message.is(TunnelMessage.NAME)) {
      tunnel.accept(new TunnelMessage(message));
    } else if (welcomed
        && message.attribute(LrmdProtocol.OPERATION, "").equals("lrmd_rsc_new_client")) {
      close("another client has taken the remote node over");
    } else if (message.has(LrmdProtocol.WATCH)) {
      watches.getOrDefault(message.attribute(LrmdProtocol.WATCH, ""), _ -> {}).accept(message);
    } else if (awaited.containsKey(message.attribute(LrmdProtocol.PAUSED, ""))) {
      paused.add(message.attribute(LrmdProtocol.PAUSED, ""));
    } else {
      complete(message.attribute(LrmdProtocol.TOKEN, ""), message);
    }
  }

  private void complete(String key, Element message) {
    CompletableFuture<Element> answer = awaited.get(key);
    if (answer != null) {
      answer.complete(message);
    }
  }
}
