package io.systole.daemons.remote;

import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The session of one tool on a remote node. A separate thread handles the tool's requests and
 * events in order. The user that the remote node reports for the tool is ignored, since that node
 * could report any user.
 */
final class TunnelSession implements ConnectedClient {
  private static final int MAX_WAITING = 256;

  /** The timeout of a request. It allows for a fencing by several slow devices. */
  private static final Duration LONGEST_REQUEST = Duration.ofMinutes(30);

  /** The requests to which the CIB manager applies the access lists itself. */
  private static final ImmutableSet<String> OF_A_USER =
      ImmutableSet.of("query", "change", "subscribe", "history", "state");

  private final RoleContext context;
  private final String node;
  private final String id;
  private final PacemakerDaemonEmulator translator;
  private final Consumer<TunnelMessage> out;
  private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
  private final Map<String, IpcClient> daemons = new ConcurrentHashMap<>();
  private volatile boolean open = true;

  private TunnelSession(
      RoleContext context,
      String node,
      String id,
      PacemakerDaemonEmulator translator,
      Consumer<TunnelMessage> out) {
    this.context = context;
    this.node = node;
    this.id = id;
    this.translator = translator;
    this.out = out;
  }

  static TunnelSession open(
      RoleContext context,
      String node,
      String id,
      PacemakerDaemonEmulator translator,
      Consumer<TunnelMessage> out) {
    TunnelSession session = new TunnelSession(context, node, id, translator, out);
    Thread.ofVirtual().name("tunnel").start(session::run);
    return session;
  }

  void add(TunnelMessage request) {
    request.body().ifPresent(body -> queue(() -> handle(request, body)));
  }

  /** Ends the session after the queued requests, since a tool may leave without waiting. */
  void finish() {
    waiting.add(() -> open = false);
  }

  /** Asks a daemon of this node, with the rights of the user named after the remote node. */
  Element ask(String role, Element body) throws IpcException {
    return ask(role, body, this::askAsCluster);
  }

  /**
   * Sends a request with the remote node's rights. Waits only until the daemon has queued it.
   *
   * @param query a second request, whose reply shows that the first one has arrived
   */
  void queue(String role, Element body, Element query) throws IpcException {
    Element _ =
        ask(
            role,
            body,
            (_, admitted) -> {
              daemon(role).queue(admitted, query);
              return admitted;
            });
  }

  private interface Asking {
    Element ask(String role, Element body) throws IpcException;
  }

  private Element ask(String role, Element body, Asking asking) throws IpcException {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    pass(
        role,
        asking,
        new RemoteRequest(
            this,
            body,
            answer::complete,
            why -> answer.completeExceptionally(new IpcException(IpcException.Kind.REFUSED, why))));
    try {
      return answer.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IpcException refused) {
        throw refused;
      }
      throw e;
    }
  }

  /** Asks with the cluster's rights. Never pass an unchecked request of the remote node. */
  Element askAsCluster(String role, Element body) throws IpcException {
    return daemon(role).request(body, LONGEST_REQUEST);
  }

  /** Forwards a request to a daemon with the remote node's rights, and relays the answer. */
  void pass(String role, IpcRequest request) {
    pass(role, this::askAsCluster, request);
  }

  private void pass(String role, Asking asking, IpcRequest request) {
    context
        .gate(role)
        .admitRemote(
            request,
            admitted -> {
              Element body = admitted.body();
              boolean named = role.equals("cib") && OF_A_USER.contains(body.name());
              try {
                admitted.reply(asking.ask(role, named ? body.with("user", node) : body));
              } catch (IpcException e) {
                admitted.fail(e.error());
              }
            });
  }

  void answer(TunnelMessage request, Element body) {
    out.accept(request.answer(body));
  }

  /** Sends Pacemaker's empty acknowledgement, if the request wants a response. */
  void acknowledge(TunnelMessage request) {
    if (request.wantsResponse()) {
      answer(request, Element.of("ack", "status", "0"));
    }
  }

  @Override
  public long number() {
    return id.hashCode();
  }

  @Override
  public String role() {
    return "tunnel";
  }

  @Override
  public String build() {
    return "unknown";
  }

  @Override
  public Credentials credentials() {
    return new Credentials(node, "");
  }

  @Override
  public void event(Element body) {
    out.accept(TunnelMessage.of("event", id).with(body));
  }

  @Override
  public void latest(String key, Element body) {
    event(body);
  }

  @Override
  public void change(String key, String family, Element change, Supplier<Element> whole) {
    event(change);
  }

  @Override
  public void cutOff(IpcError why) {
    if (open) {
      open = false;
      finish();
      context.log().info("a tool on " + node + " is disconnected: " + why);
      out.accept(TunnelMessage.of("destroy", id));
    }
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  private void queue(Runnable task) {
    if (waiting.size() < MAX_WAITING) {
      waiting.add(task);
    } else {
      cutOff(IpcError.badRequest("more than " + MAX_WAITING + " messages wait"));
    }
  }

  private void run() {
    try {
      while (open) {
        Uninterruptibles.takeUninterruptibly(waiting).run();
      }
    } finally {
      cutOff(IpcError.badRequest("a request could not be handled"));
      daemons.values().forEach(IpcClient::close);
    }
  }

  private void handle(TunnelMessage request, Element body) {
    try {
      translator.requested(this, request, body);
    } catch (IpcException e) {
      cutOff(e.error());
    }
  }

  private IpcClient daemon(String role) throws IpcException {
    IpcClient client = daemons.get(role);
    if (client == null) {
      client =
          IpcClient.connect(
              ClientOptions.of(context.socket(role), role(), context.build()), new Events());
      daemons.put(role, client);
    }
    return client;
  }

  private final class Events implements ClientListener {
    @Override
    public void event(Element body) {
      queue(() -> translator.event(body).ifPresent(TunnelSession.this::event));
    }

    @Override
    public void closed(IpcException reason) {
      cutOff(reason.error());
    }
  }
}
