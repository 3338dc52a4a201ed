package io.systole.admin.access;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Caller;
import io.systole.admin.Version;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.protocol.attributes.CibWritePolicy;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A client for the daemons of one node. It connects on demand. */
public final class ClusterClient implements AutoCloseable {

  /** A limit so long that an agent's own timeout always expires first. */
  private static final Duration LONGEST_AGENT = Duration.ofDays(1);

  /** How long a change waits for the nodes to agree on one CIB. */
  static final Duration AGREEMENT = Duration.ofSeconds(30);

  private static final String COMPRESS = "SYSTOLE_COMPRESS";

  private static final String STORE = "coordination";
  private static final Duration STORE_STATUS = Duration.ofSeconds(3);
  private static final Duration CONTROLLER_STATUS = Duration.ofSeconds(1);

  private final Path run;
  private final String command;
  private final Optional<String> user;
  private final TreeMap<String, IpcClient> clients = new TreeMap<>();
  private ChangeSender.Settings waits =
      new ChangeSender.Settings(Optional.empty(), "", Optional.empty(), _ -> {});
  private boolean onRemoteNode;
  private boolean queuesAttributes;

  /**
   * Whether the caller is an agent that validates values for a preview. This client then writes
   * nothing, because some agents set node attributes while they validate.
   */
  private boolean inPreview;

  public ClusterClient(Path run) {
    this(run, "tool");
  }

  /** A client that the daemons know by the name of its command. */
  public ClusterClient(Path run, String command) {
    this(run, command, Optional.empty());
  }

  /** A client whose requests have the rights of {@code user}, at every daemon. */
  public ClusterClient(Path run, String command, Optional<String> user) {
    this.user = user;
    this.run = run;
    this.command = command;
  }

  /**
   * Makes the caller the author of later CIB changes. Also sets how long a change may wait, since
   * the cluster accepts no change while a lost node awaits fencing.
   */
  public void holdChanges(Optional<Duration> timeout, Caller caller) {
    inPreview = caller.isInPreview();
    waits =
        new ChangeSender.Settings(
            timeout, caller.agentsResource(), Optional.of(caller.author()), caller.notices());
  }

  /** The CIB, or a section of it where {@code section} is not empty. */
  public Element query(String section) throws AdminException {
    Element.Builder query = Element.builder("query");
    if (!section.isEmpty()) {
      query.attribute("section", section);
    }
    return request("cib", query.build());
  }

  /** Sets whether the client runs on a remote node, where access lists restrict even root. */
  public ClusterClient onRemoteNode(boolean remote) {
    onRemoteNode = remote;
    return this;
  }

  boolean isRoot() {
    return !onRemoteNode && user.orElse(System.getProperty("user.name")).equals("root");
  }

  public Element query(Element query) throws AdminException {
    return request("cib", query);
  }

  /**
   * Makes a change and returns the result. The call waits while the nodes agree on one CIB after a
   * change of membership. It also waits if a lost node must be fenced first.
   */
  public Element change(Element change) throws AdminException {
    if (inPreview) {
      return request("cib", change.with("dry-run", "true"));
    }
    try (ChangeSender wait = new ChangeSender(this, waits)) {
      return wait.sendOnce(change);
    } catch (IpcException e) {
      throw failed("cib", e);
    }
  }

  static String code(IpcException e) {
    return e.kind() == IpcException.Kind.FAILED ? e.error().code() : "";
  }

  ClusterClient another() {
    return new ClusterClient(run, command, user).onRemoteNode(onRemoteNode);
  }

  /**
   * Pauses the timeout of a resource's running operation until this client is closed.
   *
   * @param ended the callback for the end of the operation
   */
  Element pauseTimeout(String resource, Runnable ended) throws IpcException {
    String role = Files.exists(socket("executor")) ? "executor" : "remote";
    return listen(role, options(role, ConnectedClient.WAITING_AGENT), _ -> {}, ended)
        .request(Element.of("pause-timeout", "rsc", resource));
  }

  /**
   * Merges a fragment into a section, and repeats the merge if a change of membership has left its
   * outcome unknown. So the fragment must not increment a value.
   */
  public Element modify(String section, Element fragment) throws AdminException {
    Element change =
        Element.of("change")
            .plus(Element.of("modify", "section", section, "create", "true").plus(fragment));
    if (inPreview) {
      return change(change);
    }
    try (ChangeSender wait = new ChangeSender(this, waits)) {
      return wait.sendAtLeastOnce(change);
    } catch (IpcException e) {
      throw failed("cib", e);
    }
  }

  /** Reports the whole CIB now and after each change, until this client is closed. */
  public void watchCib(Consumer<Element> watcher, Runnable closed) throws AdminException {
    subscribe(
        "cib",
        event -> {
          if (event.is("cib-changed")) {
            event.child("cib").ifPresent(watcher);
          }
        },
        closed);
  }

  /** Calls {@code changed} after each CIB change. It is cheaper than {@code watchCib}. */
  public void watchChanges(Runnable changed, Runnable closed) throws AdminException {
    subscribe("cib", Element.of("subscribe", "patches", "true"), _ -> changed.run(), closed);
  }

  /** Reports the result of each fencing that ends, until this client is closed. */
  public void watchFencing(Consumer<Element> watcher) throws AdminException {
    subscribe(
        "fencer",
        event -> {
          if (event.is("fenced")) {
            watcher.accept(event);
          }
        },
        () -> {});
  }

  /**
   * Sends a request to the fencer and waits as long as the fence agents take. The client sets no
   * real timeout, since only the fencer knows and enforces the timeouts of the devices.
   */
  public Element fencer(Element request) throws AdminException {
    try {
      return client("fencer").request(request, LONGEST_AGENT);
    } catch (IpcException e) {
      throw failed("fencer", e);
    }
  }

  /** Asks the scheduler for the plan that it would make now for this CIB. */
  public Element schedule(Element cib) throws AdminException {
    String now = Long.toString(Instant.now().getEpochSecond());
    return request("scheduler", Element.of("schedule", "now", now).plus(cib));
  }

  public Element fenceHistory() throws AdminException {
    return request("fencer", Element.of("fence-history"));
  }

  /**
   * How long ago each node was fenced, for the fencings that still prove that the node is down. The
   * list is empty if the fencer's Systole release does not know this request.
   */
  public Element fencingAges() throws AdminException {
    try {
      return client("fencer").request(Element.of("valid-fencings"));
    } catch (IpcException e) {
      if (e.error().code().equals("unknown-request")) {
        return Element.of("fencing-ages");
      }
      throw failed("fencer", e);
    }
  }

  public Element attributes() throws AdminException {
    return request("attributes", Element.of("attributes"));
  }

  /** All transient attributes. Recently deleted ones are listed too, without a value. */
  public Element attributesWithDeleted() throws AdminException {
    return request("attributes", Element.of("attributes", "deleted", "true"));
  }

  /** Gives a node attribute a value until the node leaves. */
  public void setAttribute(String node, String name, String value) throws AdminException {
    setAttribute(node, name, value, CibWritePolicy.UNSAID);
  }

  /** Sets a transient attribute. {@code publication} decides when it goes into the CIB. */
  public void setAttribute(String node, String name, String value, CibWritePolicy publication)
      throws AdminException {
    Element update = Element.of("update", "node", node, "name", name, "value", value);
    update(publication.write(update.toBuilder()).build());
  }

  public void clearAttribute(String node, String name) throws AdminException {
    update(Element.of("update", "node", node, "name", name));
  }

  /**
   * Sends an attribute update. If the caller is an agent, the update is only queued: after the loss
   * of a node, waiting for the delivery could exceed the agent's timeout.
   */
  private void update(Element attribute) throws AdminException {
    try {
      if (!inPreview && queuesAttributes) {
        client("attributes").queue(attribute, Element.of("attributes"));
      } else if (!inPreview) {
        request("attributes", attribute);
      }
    } catch (IpcException e) {
      throw failed("attributes", e);
    }
  }

  /** Sets whether attribute updates return without waiting for delivery to the other nodes. */
  public ClusterClient queuesAttributes(boolean queues) {
    queuesAttributes = queues;
    return this;
  }

  /** Returns the DC, its epoch, and the join phase of each node. */
  public Element controllerState() throws AdminException {
    return request("controller", Element.of("controller-state"));
  }

  /** The controller's state. Waits until the engine has confirmed that the view is current. */
  public Element confirmedControllerState(Duration timeout) throws AdminException {
    try {
      return client("controller")
          .request(Element.of("controller-state", "confirmed", "true"), timeout);
    } catch (IpcException e) {
      throw failed("controller", e);
    }
  }

  /**
   * The nodes of the view that have no controller. The CIB cannot provide this list: it shows a
   * missing controller only after a grace period.
   */
  public List<String> missingControllers() {
    return nodesInView(node -> node.attribute("member", "").equals("false"));
  }

  /** The nodes whose engine runs. Empty if this node's controller does not answer. */
  public List<String> engineNodes() {
    return nodesInView(_ -> true);
  }

  private List<String> nodesInView(Predicate<Element> wanted) {
    ClientOptions brief = options("controller").withConnectTimeout(CONTROLLER_STATUS);
    try (IpcClient client = IpcClient.connect(brief, ClientListener.NONE)) {
      return client
          .request(Element.of("controller-state"), CONTROLLER_STATUS)
          .children("node")
          .stream()
          .filter(wanted)
          .map(node -> node.attribute("name", ""))
          .toList();
    } catch (IpcException e) {
      // The controller is down, or the user may not ask. Callers can do without the list.
      return List.of();
    }
  }

  /** The nodes outside the cluster that have recently tried to join it. Only root may ask. */
  public ImmutableList<String> strangers() throws AdminException {
    return request("messaging", Element.of("messaging-state")).children("stranger").stream()
        .map(stranger -> stranger.attribute("name", ""))
        .collect(ImmutableList.toImmutableList());
  }

  /** How the last calls of the node's alert agents ended. */
  public Element alertResults() throws AdminException {
    return request("controller", Element.of("alert-results"));
  }

  /** Makes the node call the agents of an alert, and waits until they have ended. */
  public Element testAlert(String alert) throws AdminException {
    try {
      return client("controller").request(Element.of("alert-test", "alert", alert), LONGEST_AGENT);
    } catch (IpcException e) {
      throw failed("controller", e);
    }
  }

  public Element askNodes(Element request) throws AdminException {
    return request("controller", request);
  }

  /** The status of this node's store replica. The timeout is short, in case the replica hangs. */
  public Element storeStatus() throws AdminException {
    ClientOptions brief = options(STORE).withConnectTimeout(STORE_STATUS);
    try (IpcClient client = IpcClient.connect(brief, ClientListener.NONE)) {
      return client.request(Element.of("store-status"), STORE_STATUS);
    } catch (IpcException e) {
      throw failed(STORE, e);
    }
  }

  public Element store(Element request) throws AdminException {
    return store(request, options(STORE).requestTimeout());
  }

  public Element store(Element request, Duration timeout) throws AdminException {
    try {
      return client(STORE).request(request, timeout);
    } catch (IpcException e) {
      throw code(e).equals("unavailable")
          ? new AdminException(
              Kind.UNAVAILABLE, "the store does not serve", "'systole store status' shows why.")
          : failed(STORE, e);
    }
  }

  /** The supervisor's report on the processes of the node. */
  public Element supervisorState() throws AdminException {
    return request("supervisor", Element.of("supervisor-state"));
  }

  public long supervisorPid() throws AdminException {
    return Long.parseLong(request("supervisor", Element.of("ping")).attribute("pid", "0"));
  }

  /** Asks the node to stop cleanly. Returns as soon as the supervisor has accepted. */
  public void stopNode() throws AdminException {
    request("supervisor", Element.of("stop"));
  }

  @Override
  public void close() {
    ImmutableList<IpcClient> open;
    synchronized (this) {
      open = ImmutableList.copyOf(clients.values());
      clients.clear();
    }
    open.forEach(IpcClient::close);
  }

  private Element request(String role, Element request) throws AdminException {
    try {
      return client(role).request(request);
    } catch (IpcException e) {
      throw failed(role, e);
    }
  }

  synchronized IpcClient client(String role) throws IpcException {
    IpcClient client = clients.get(role);
    if (client == null) {
      client = IpcClient.connect(options(role), ClientListener.NONE);
      clients.put(role, client);
    }
    return client;
  }

  /** Subscribes on a separate connection, so that events never delay other answers. */
  void subscribe(String role, Consumer<Element> watcher, Runnable closed) throws AdminException {
    subscribe(role, Element.of("subscribe"), watcher, closed);
  }

  void subscribe(String role, Element request, Consumer<Element> watcher, Runnable closed)
      throws AdminException {
    try {
      Consumer<Element> present = first -> watcher.accept(Element.of("cib-changed").plus(first));
      listen(role, options(role), watcher, closed)
          .subscribe(request, role.equals("cib") ? present : _ -> {});
    } catch (IpcException e) {
      throw failed(role, e);
    }
  }

  private IpcClient listen(
      String role, ClientOptions options, Consumer<Element> watcher, Runnable closed)
      throws IpcException {
    IpcClient client =
        IpcClient.connect(
            options,
            new ClientListener() {
              @Override
              public void event(Element body) {
                watcher.accept(body);
              }

              @Override
              public void closed(IpcException reason) {
                closed.run();
              }
            });
    synchronized (this) {
      clients.put(role + " subscription", client);
    }
    return client;
  }

  private ClientOptions options(String role) {
    return options(role, command);
  }

  private ClientOptions options(String role, String ownRole) {
    ClientOptions own = ClientOptions.of(socket(role), ownRole, Version.build());
    ClientOptions plain = user.map(own::onBehalfOf).orElse(own);
    // Compression is optional: it only helps if the socket is forwarded to another machine.
    return Caller.ofProcess(COMPRESS).equals("yes") ? plain.withCompression() : plain;
  }

  private Path socket(String role) {
    return run.resolve(role + ".sock");
  }

  private AdminException failed(String role, IpcException e) {
    return IpcFailures.explained(role, socket(role), e);
  }
}
