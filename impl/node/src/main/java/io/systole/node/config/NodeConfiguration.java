package io.systole.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.agents.ServiceSettings;
import io.systole.kernel.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The startup settings of a node, from {@code systole.xml}. All paths are absolute.
 *
 * @param file where it was read
 * @param cluster the cluster's name
 * @param node this node's name
 * @param state folder of what must outlive a restart
 * @param run folder of the sockets
 * @param log folder of the logs
 * @param group whose members may use the sockets, besides root and the daemons' user
 * @param trace folder into which every machine's steps are written, if that is wanted
 * @param remote how tools on other machines reach the CIB, if they may
 * @param remoteNodes how cluster nodes and remote nodes prove who they are
 * @param coordination the store for applications, if the node has one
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

  /** Which engine the node uses. */
  public enum EngineType {
    JGROUPS,
    COROSYNC,
    /** None: this is a remote node. Its only member is the node itself. */
    REMOTE
  }

  /**
   * The engine under the cluster.
   *
   * @param expectedVotes how many nodes the cluster has when all are there
   * @param twoNode whether one node of two may act alone, once it has fenced the other
   * @param keyFile the cluster's secret, for authentication and encryption
   * @param members all nodes of the cluster, this one included; empty if the engine knows them
   * @param minorityQuorum whether the engine may give quorum to half of the nodes or fewer
   * @param quorum the votes and times on which watchdog fencing relies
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

    /** An engine that gives quorum to a majority only, or to one of two nodes. */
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
   * @param id its number in the CIB
   * @param addresses one per link
   */
  public record Member(NodeName node, long id, ImmutableList<String> addresses, int port) {

    public Member(NodeName node, long id, String address, int port) {
      this(node, id, ImmutableList.of(address), port);
    }

    /** That of the first link, or the empty string. */
    public String address() {
      return addresses.isEmpty() ? "" : addresses.getFirst();
    }
  }

  /**
   * Where agents lie that did not come with the image.
   *
   * @param ocf folders that have {@code resource.d} in them
   * @param fence folders that have {@code fence_*} in them
   * @param variables what the environment of all agents has besides
   * @param services where the machine's own services are found
   */
  public record Agents(
      ImmutableList<Path> ocf,
      ImmutableList<Path> fence,
      ImmutableSortedMap<String, String> variables,
      ServiceSettings services) {

    /** Without variables, on a node that leaves the machine's own services alone. */
    public Agents(ImmutableList<Path> ocf, ImmutableList<Path> fence) {
      this(ocf, fence, ImmutableSortedMap.of(), ServiceSettings.NONE);
    }
  }

  /**
   * How the supervisor watches the roles.
   *
   * @param pingInterval from one ping to the next
   * @param pingTimeout after which a role that did not answer is stuck
   * @param startTimeout until a role that was started must answer
   * @param stopTimeout until a role that was asked to stop is killed
   * @param restartsPerMinute more of them, all roles together, and the node gives up
   * @param shutdownEscalation until a node that leaves stops without its cluster's consent
   * @param watchdog that resets the node if the supervisor does not feed it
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

    /** Zero without a watchdog. */
    public Duration watchdogTimeout() {
      return watchdog.map(Watchdog::timeout).orElse(Duration.ZERO);
    }
  }

  /**
   * A device that resets the node when it was not fed for a while.
   *
   * @param timeout how long that is
   */
  public record Watchdog(Path device, Duration timeout) {

    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);
  }

  /**
   * How tools on other machines reach the CIB. The ports are the CIB's matter.
   *
   * @param address where TLS listens
   * @param accounts the file of those who may log in
   * @param anonymous whether TLS is spoken without certificates, as Pacemaker's older tools do
   * @param certificates for TLS, if it is wanted
   */
  public record Remote(
      String address, Path accounts, boolean anonymous, Optional<Certificates> certificates) {}

  /**
   * Files in PEM.
   *
   * @param certificate this node's, with those between it and the authority
   * @param key its private key
   * @param authority who has signed the certificates of those who may connect
   */
  public record Certificates(Path certificate, Path key, Path authority) {}

  /** A node that nobody reaches from another machine. */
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

  /** The same node with another way to reach it. */
  public NodeConfiguration with(Optional<Remote> other) {
    return with(engine, other);
  }

  private NodeConfiguration with(Engine otherEngine, Optional<Remote> otherRemote) {
    return withEngine(otherEngine).withRemote(otherRemote);
  }

  /**
   * The same node with the engine as its file describes it now.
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

  /** Reads and checks a file. */
  public static NodeConfiguration read(Path file) throws ConfigurationException {
    return new ConfigurationReader(file).read();
  }

  /** Where the role that is called {@code role} listens. */
  public Path socket(String role) {
    return run.resolve(role + ".sock");
  }

  /** This node among the engine's members. */
  public Optional<Member> member() {
    return engine.members().stream().filter(member -> member.node().equals(node)).findFirst();
  }

  /** Whether the node has its machine to itself, as the usual run folder shows. */
  public boolean isOnlyNode() {
    return run.equals(DefaultConfiguration.RUN);
  }
}
