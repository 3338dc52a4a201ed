package io.systole.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.agents.SystemServicePaths;
import io.systole.kernel.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The startup settings of a node, from {@code systole.xml}. All paths are absolute.
 *
 * @param file the file from which the settings were read
 * @param state the folder of the data that must outlive a restart
 * @param run the folder of the sockets
 * @param log the folder of the logs
 * @param group the group whose members may use the sockets, besides root and the daemons' user
 * @param trace the folder for traces of all state machines' steps, if tracing is on
 * @param remote how tools on other machines reach the CIB, if they may
 * @param remoteNodes how cluster nodes and remote nodes authenticate each other
 * @param coordination the settings of the store for applications, if the node has a store
 */
@RecordBuilder
public record NodeConfiguration(
    Path file,
    String cluster,
    NodeName node,
    Path state,
    Path run,
    Path log,
    Optional<String> group,
    Optional<Path> trace,
    Engine engine,
    Agents agents,
    Supervision supervision,
    Optional<Remote> remote,
    RemoteNodeTrust remoteNodes,
    Optional<CoordinationSettings> coordination)
    implements NodeConfigurationBuilder.With {

  public enum EngineType {
    JGROUPS,
    COROSYNC,
    /** No engine: this is a remote node. The list of members has only the node itself. */
    REMOTE
  }

  /**
   * The settings of the cluster's engine.
   *
   * @param expectedVotes how many nodes the complete cluster has
   * @param twoNode whether a node of a two-node cluster may act alone after fencing its peer
   * @param keyFile the cluster's secret, for authentication and encryption
   * @param members all nodes, including this node; empty if the configuration lists none
   * @param minorityQuorum whether the engine may give quorum to half of the nodes or fewer
   * @param quorum the quorum rules and the delays after a node's loss, for watchdog fencing
   * @param file {@code corosync.conf}, which may change while the node runs
   */
  public record Engine(
      EngineType type,
      int expectedVotes,
      boolean twoNode,
      Optional<Path> keyFile,
      ImmutableList<Member> members,
      boolean minorityQuorum,
      EngineQuorum quorum,
      Optional<Path> file) {

    /** Creates settings for the embedded engine, with that engine's quorum rules and delays. */
    public Engine(
        EngineType type,
        int expectedVotes,
        boolean twoNode,
        Optional<Path> keyFile,
        ImmutableList<Member> members) {
      this(
          type,
          expectedVotes,
          twoNode,
          keyFile,
          members,
          twoNode,
          EngineQuorum.embedded(members.size(), expectedVotes, twoNode),
          Optional.empty());
    }
  }

  /**
   * A node as its peers reach it.
   *
   * @param id the node's number in the CIB
   * @param addresses the node's addresses, one for each network between the nodes
   */
  public record Member(NodeName node, long id, ImmutableList<String> addresses, int port) {

    public Member(NodeName node, long id, String address, int port) {
      this(node, id, ImmutableList.of(address), port);
    }

    /** The node's first address; empty if it has none. */
    public String address() {
      return addresses.isEmpty() ? "" : addresses.getFirst();
    }
  }

  /**
   * The locations of agents that are not part of the image.
   *
   * @param ocf folders that have {@code resource.d} in them
   * @param fence folders that have {@code fence_*} in them
   * @param variables additional environment variables for all agents
   * @param services the locations of the machine's init scripts and of systemd
   */
  public record Agents(
      ImmutableList<Path> ocf,
      ImmutableList<Path> fence,
      ImmutableSortedMap<String, String> variables,
      SystemServicePaths services) {

    /** Settings without variables, and without access to init scripts and systemd units. */
    public Agents(ImmutableList<Path> ocf, ImmutableList<Path> fence) {
      this(ocf, fence, ImmutableSortedMap.of(), SystemServicePaths.NONE);
    }
  }

  /**
   * How the supervisor watches the node's daemons (roles).
   *
   * @param pingTimeout the time after which a role that did not answer a ping counts as stuck
   * @param startTimeout the time within which a newly started role must answer
   * @param stopTimeout the time after which a role that was asked to stop is killed
   * @param restartsPerMinute the most restarts of all roles together; with more, the node stops
   * @param shutdownEscalation the time after which a leaving node stops waiting for the cluster
   * @param watchdog the device that resets the node if the supervisor does not feed it
   * @param restartTrigger the file that restarts the machine at once when a {@code b} is written to
   *     it, as {@code /proc/sysrq-trigger} does
   */
  public record Supervision(
      Duration pingInterval,
      Duration pingTimeout,
      Duration startTimeout,
      Duration stopTimeout,
      int restartsPerMinute,
      Duration shutdownEscalation,
      Optional<Watchdog> watchdog,
      Optional<Path> restartTrigger) {

    public static final Supervision DEFAULT =
        new Supervision(
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            Duration.ofSeconds(60),
            Duration.ofSeconds(10),
            20,
            Duration.ofMinutes(20),
            Optional.empty(),
            Optional.empty());

    /** The watchdog's timeout, or zero if the node has no watchdog. */
    public Duration watchdogTimeout() {
      return watchdog.map(Watchdog::timeout).orElse(Duration.ZERO);
    }
  }

  /** A device that resets the node when it was not fed for the length of its timeout. */
  public record Watchdog(Path device, Duration timeout) {

    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);
  }

  /**
   * How tools on other machines reach the CIB. The ports are configured in the CIB.
   *
   * @param address the address on which the TLS port listens
   * @param accounts the file of the accounts that may log in
   * @param anonymous whether to use TLS without certificates, like Pacemaker's older tools
   */
  public record Remote(
      String address, Path accounts, boolean anonymous, Optional<Certificates> certificates) {}

  /**
   * The PEM files for TLS.
   *
   * @param certificate this node's certificate, with any intermediate certificates
   * @param key the certificate's private key
   * @param authority the certificate of the authority that signs the peers' certificates
   */
  public record Certificates(Path certificate, Path key, Path authority) {}

  /** A configuration without remote access to the CIB and without a store for applications. */
  public NodeConfiguration(
      Path file,
      String cluster,
      NodeName node,
      Path state,
      Path run,
      Path log,
      Optional<String> group,
      Optional<Path> trace,
      Engine engine,
      Agents agents,
      Supervision supervision) {
    this(
        file,
        cluster,
        node,
        state,
        run,
        log,
        group,
        trace,
        engine,
        agents,
        supervision,
        Optional.empty(),
        RemoteNodeTrust.DEFAULT,
        Optional.empty());
  }

  /** A copy with other settings for remote access to the CIB. */
  public NodeConfiguration with(Optional<Remote> other) {
    return with(engine, other);
  }

  private NodeConfiguration with(Engine otherEngine, Optional<Remote> otherRemote) {
    return withEngine(otherEngine).withRemote(otherRemote);
  }

  /**
   * A copy with the engine's settings read anew from {@code corosync.conf}, if that is used.
   *
   * @throws ConfigurationException if that file is wrong, or lacks this node
   */
  public NodeConfiguration withPresentEngine() throws ConfigurationException {
    if (engine.file().isEmpty()) {
      return this;
    }
    Path conf = engine.file().get();
    Function<String, ConfigurationException> error =
        why -> new ConfigurationException(conf, 0, why);
    NodeConfiguration next = with(ConfigurationReader.corosync(conf, error), remote);
    if (next.member().isEmpty()) {
      throw error.apply("the nodelist lacks this node, '" + node + "'");
    }
    return next;
  }

  public static NodeConfiguration read(Path file) throws ConfigurationException {
    return new ConfigurationReader(file).read();
  }

  public Path socket(String role) {
    return run.resolve(role + ".sock");
  }

  public Optional<Member> member() {
    return engine.members().stream().filter(member -> member.node().equals(node)).findFirst();
  }

  /**
   * Whether no other node runs on this machine. A node with the default socket folder is assumed to
   * be alone.
   */
  public boolean isOnlyNode() {
    return run.equals(DefaultConfiguration.RUN);
  }
}
