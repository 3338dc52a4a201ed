package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Caller;
import io.systole.admin.InstallationPaths;
import io.systole.admin.advice.ChangeWarningSender;
import io.systole.admin.agents.AgentCatalog;
import io.systole.agents.AgentSettings;
import io.systole.ipc.AccessPolicy;
import io.systole.ipc.Credentials;
import io.systole.node.AgentEnvironment;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * One caller's access to a node and its cluster. Each question and action receives one. Connections
 * are made at their first use, and end with the session.
 */
public class Session implements AutoCloseable {

  private final Path file;
  private final Caller caller;
  private final List<ClusterClient> clients = new CopyOnWriteArrayList<>();
  private Optional<AgentCatalog> catalog = Optional.empty();
  private Optional<Duration> changeTimeout = Optional.empty();
  private Optional<ProgressReporter> reporter = Optional.empty();
  private boolean awaitsAttributes;

  public Session(Path file, Caller caller) {
    this.file = file;
    this.caller = caller;
  }

  /** The file of the node's configuration. It need not exist. */
  public Path configurationFile() {
    return file;
  }

  public Caller caller() {
    return caller;
  }

  /** The value of a variable of the caller's environment; empty if it is not set. */
  public String environment(String variable) {
    return caller.environment().apply(variable);
  }

  /** The CIB that the environment names: a shadow copy, a file, a server, or the cluster's. */
  public CibAccess cib() throws AdminException {
    Optional<ShadowCopy> shadow = shadow();
    return shadow.isPresent()
        ? new FileCib(shadow.get().file(), environment(CibAccess.USER_VARIABLE))
        : originalCib();
  }

  /** The CIB that the environment names, ignoring any shadow CIB. */
  public CibAccess originalCib() throws AdminException {
    String named = environment(CibAccess.FILE_VARIABLE);
    if (named.equals("-")) {
      return new PipedCib();
    }
    if (named.isEmpty() && !environment(CibAccess.PORT_VARIABLE).isEmpty()) {
      return new RemoteCib(caller.environment());
    }
    String user = environment(CibAccess.USER_VARIABLE);
    return named.isEmpty()
        ? new LiveCib(daemons(), user, new ChangeWarningSender(caller, agentCatalog()))
        : new FileCib(Path.of(named), user);
  }

  public Optional<ShadowCopy> shadow() throws AdminException {
    return ShadowCopy.active(caller.environment());
  }

  /** Whether the environment names a shadow copy or a file, and not the cluster. */
  public boolean isOfFile() throws AdminException {
    return shadow().isPresent() || !environment(CibAccess.FILE_VARIABLE).isEmpty();
  }

  /** The environment variable, if any, that selects a CIB file or a remote cluster. */
  public Optional<String> redirection() {
    return Stream.of(ShadowCopy.NAME_VARIABLE, CibAccess.FILE_VARIABLE, CibAccess.PORT_VARIABLE)
        .filter(variable -> !environment(variable).isEmpty())
        .findFirst();
  }

  /** The names of the cluster's nodes in this node's configuration. */
  public List<String> members() throws AdminException {
    return configuration().engine().members().stream().map(one -> one.node().value()).toList();
  }

  /** Whether this machine has the configuration of a node. */
  public boolean isNode() {
    return Files.exists(file) || DefaultConfiguration.standsInFor(file);
  }

  public AgentCatalog agentCatalog() {
    catalog = catalog.or(() -> Optional.of(new AgentCatalog(this::agents)));
    return catalog.orElseThrow();
  }

  /** The configuration of the node that this session is about. */
  public NodeConfiguration configuration() throws AdminException {
    try {
      return NodeConfiguration.read(file);
    } catch (ConfigurationException e) {
      throw new AdminException(
          Kind.CONFIGURATION,
          Objects.requireNonNullElse(e.getMessage(), "the configuration is wrong"),
          "Name the file with --config or the variable SYSTOLE_CONFIG.");
    }
  }

  /**
   * The folders of the agents: from the node's configuration, or the defaults if this machine is no
   * node.
   */
  public AgentSettings agents() throws AdminException {
    return isNode()
        ? AgentEnvironment.settings(configuration(), Optional.of(InstallationPaths.home()))
        : AgentSettings.standard(InstallationPaths.home().resolve("agents"));
  }

  /** Fails if the environment names a shadow copy, a file or a server in place of the cluster. */
  public void requireOwnCluster() throws AdminException {
    Optional<String> variable = redirection();
    if (variable.isPresent()) {
      throw AdminException.usage(
          "this needs the daemons of a node, but "
              + variable.get()
              + (isOfFile() ? " names a copy of the CIB" : " names a server"),
          "Nothing was changed. Run it on a node, without " + variable.get() + ".");
    }
  }

  /** A client for this node's daemons. Fails if the command uses a CIB file or remote CIB. */
  public ClusterClient cluster() throws AdminException {
    requireOwnCluster();
    return daemons();
  }

  /**
   * A client for this node's daemons, even if the command works on a CIB file. Front ends such as
   * pcs need this: they edit a file, but still query the running cluster.
   */
  public ClusterClient daemons() throws AdminException {
    if (!environment(CibAccess.PORT_VARIABLE).isEmpty()) {
      requireOwnCluster();
    }
    NodeConfiguration node = configuration();
    ClusterClient client =
        new ClusterClient(node.run(), caller.command(), user())
            .onRemoteNode(node.engine().type() == NodeConfiguration.EngineType.REMOTE)
            .queuesAttributes(!awaitsAttributes && !caller.agentsResource().isEmpty());
    client.holdChanges(changeTimeout, caller);
    clients.add(client);
    return client;
  }

  /** The user whose rights count at the daemons; empty for the user of this process. */
  protected Optional<String> user() {
    return Optional.empty();
  }

  /** The name of the user whose access lists count. */
  public String userName() {
    return user()
        .or(() -> Optional.of(environment(CibAccess.USER_VARIABLE)).filter(name -> !name.isEmpty()))
        .orElseGet(() -> System.getProperty("user.name", ""));
  }

  /**
   * Whether the user has fewer rights than this process. If so, the session must not use the
   * process's rights to read private files or to reach other machines.
   */
  public boolean actsForAnother() {
    return user()
        .filter(name -> !AccessPolicy.ownerAndRoot().allows(new Credentials(name, "")))
        .isPresent();
  }

  /** The CIB of this node's running cluster. */
  public Element clusterCib() throws AdminException {
    return cluster().query("");
  }

  /** One entry of this node's history of the configuration. */
  public Element revision(String number) throws AdminException {
    return cluster().query(Element.of("history", "number", number));
  }

  /** Makes the nodes call their agents as the request specifies, and returns the answers. */
  public Element askAgents(Element request) throws AdminException {
    try (ClusterClient client = cluster()) {
      return client.askNodes(request);
    }
  }

  /** Sends a {@code <fence>} request, and returns the result when the cluster knows it. */
  public Element fence(Element request) throws AdminException {
    return ConfirmedFencing.run(cluster(), request);
  }

  /**
   * The nodes in the engine's current view. The CIB's list of online nodes can be outdated, because
   * the CIB accepts no change while a fencing is due.
   */
  public List<String> reachableNodes() throws AdminException {
    return cluster().controllerState().children("node").stream()
        .map(node -> node.attribute("name", ""))
        .toList();
  }

  /** Waits for a state of the cluster, and returns the first CIB that shows the state. */
  public Element await(WaitForClusterState wait) throws AdminException {
    try (ClusterClient client = cluster()) {
      return wait.on(client, reporter.isPresent() ? reporter.get().observer(this) : _ -> {});
    }
  }

  /** Creates an observer that reports progress while a command waits for the cluster. */
  @FunctionalInterface
  public interface ProgressReporter {
    WaitForClusterState.Observer observer(Session session) throws AdminException;
  }

  /** Makes {@code await} report its progress to the caller. */
  public void showProgress(ProgressReporter reporter) {
    this.reporter = Optional.of(reporter);
  }

  /** Sends the caller a line about the progress of a wait, if the caller has asked for progress. */
  public void progress(String line) {
    if (reporter.isPresent()) {
      caller.notices().accept(line);
    }
  }

  /** Runs a task if INT, TERM or HUP ends the process. The returned Runnable cancels the task. */
  public Runnable onSignal(Runnable task) {
    Thread hook = new Thread(task, "signal");
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException ending) {
        // Too late to cancel: the JVM is shutting down and has already started the hook.
      }
    };
  }

  /**
   * Makes each update of a transient attribute wait until the attribute is set. By default, the
   * updates of a caller that is an agent return as soon as they are queued.
   */
  public void awaitAttributes() {
    awaitsAttributes = true;
  }

  /** Sets how long a CIB change waits if a lost node must be fenced first. */
  public void changeTimeout(Duration timeout) {
    changeTimeout = Optional.of(timeout);
  }

  /**
   * Ends the connections. Otherwise the JVM would wait a third of a second for their threads when
   * it exits.
   */
  @Override
  public void close() {
    clients.forEach(ClusterClient::close);
    clients.clear();
  }
}
