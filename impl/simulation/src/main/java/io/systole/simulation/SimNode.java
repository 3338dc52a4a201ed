package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.agents.AgentCall;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.FolderOperations;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.RoleRegistry;
import io.systole.daemons.executor.ExecutorRole;
import io.systole.daemons.messaging.SharedProcessGroups;
import io.systole.daemons.runtime.EpochMessage;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.config.NodeConfiguration.Supervision;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A simulated node: its disk, its clock, its watchdog and its daemons. */
final class SimNode implements Computer {

  private static final Path STATE = Path.of("/simulated/state");
  private static final Path RUN = Path.of("/simulated/run");
  private static final RoleRegistry PROGRAMS = RoleRegistry.systole();
  private static final Duration LOCAL_MESSAGE = Duration.ofNanos(40_000);

  private final Cluster cluster;
  private final NodeName name;
  private final PowerSupply power;
  private final SimulatedDisk disk;
  private NodeConfiguration configuration;
  private final Map<Role, Daemon> daemons = new EnumMap<>(Role.class);
  private final Map<String, Agent> marked = new TreeMap<>();
  private final Map<CibVersion, Epoch> acknowledgements = new TreeMap<>();
  private final Set<Role> withoutEpochs = EnumSet.noneOf(Role.class);
  private final SimulatedClock clock;
  private final Health health = new Health();
  private final Optional<SimulatedWatchdog> watchdog;
  private Optional<NodeManager> manager = Optional.empty();
  private Handovers handovers = new Handovers();
  private SharedProcessGroups shared = new SharedProcessGroups();
  private Duration diskDelay = Duration.ZERO;
  private Duration socketDelay = Duration.ZERO;
  private Runnable installed = () -> {};
  private long numbers;
  private boolean left;
  private boolean bootsIdle;
  private boolean otherBuild;
  private boolean hadOtherBuild;

  /** A resource agent that runs. */
  record Agent(AgentCall call, Runnable kill) {}

  /** Makes a node that is off, and has {@code cib} on its disk. */
  SimNode(Cluster cluster, NodeName name, Cib cib, PowerSupply power) {
    this.cluster = cluster;
    this.name = name;
    this.power = power;
    this.clock = new SimulatedClock(cluster);
    clock.jump(cluster.draws(RandomStream.CLOCKS));
    this.disk = new SimulatedDisk(RUN, cluster.draws(RandomStream.DISKS), health);
    int size = cluster.network().names().size();
    this.configuration =
        configuration(
            new NodeConfiguration.Engine(
                NodeConfiguration.EngineType.JGROUPS,
                size,
                size == 2,
                Optional.empty(),
                machines()));
    this.watchdog =
        configuration
            .supervision()
            .watchdog()
            .map(device ->
                new SimulatedWatchdog(
                    cluster.network().time(), device.timeout(), () -> power.reset(this)));
    var _ =
        new CibStore(disk.folder(STATE.resolve("cib")))
            .save(new StoredCib(cib, StoredCib.BEFORE_ALL, StoredCib.BEFORE_ALL));
    disk.lie(cluster.sabotage().disksLie());
  }

  /** The daemons find another {@code corosync.conf}. */
  void reload(Votequorum corosync) {
    configuration = configuration(corosync.engine(machines()));
    daemons.values().forEach(Daemon::engineChanged);
  }

  private ImmutableList<NodeConfiguration.Member> machines() {
    List<NodeName> all = cluster.network().names().asList();
    return all.stream()
        .map(node -> new NodeConfiguration.Member(node, all.indexOf(node) + 1, "", 0))
        .collect(ImmutableList.toImmutableList());
  }

  private NodeConfiguration configuration(NodeConfiguration.Engine engine) {
    return new NodeConfiguration(
        STATE.resolve("systole.xml"),
        "simulation",
        name,
        STATE,
        RUN,
        RUN,
        Optional.empty(),
        Optional.empty(),
        engine,
        new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
        cluster.theme() == Theme.WATCHDOGS ? withWatchdog() : Supervision.DEFAULT);
  }

  /** A node with a watchdog is asked as often as its configuration file would have it. */
  private static Supervision withWatchdog() {
    Supervision usual = Supervision.DEFAULT;
    Duration timeout = NodeConfiguration.Watchdog.DEFAULT_TIMEOUT;
    return new Supervision(
        Duration.ofSeconds(1),
        timeout.dividedBy(2),
        usual.startTimeout(),
        usual.stopTimeout(),
        usual.restartsPerMinute(),
        usual.shutdownEscalation(),
        Optional.of(new NodeConfiguration.Watchdog(Path.of("/simulated/watchdog"), timeout)),
        Optional.empty());
  }

  Cluster cluster() {
    return cluster;
  }

  @Override
  public NodeName name() {
    return name;
  }

  NodeConfiguration configuration() {
    return configuration;
  }

  SimulatedDisk disk() {
    return disk;
  }

  @Override
  public Health health() {
    return health;
  }

  /** The switches of all nodes. */
  PowerSupply power() {
    return power;
  }

  Optional<SimulatedWatchdog> watchdog() {
    return watchdog;
  }

  /** The roles that this node runs. */
  ImmutableList<Role> roles() {
    return cluster.theme().isSupervised() ? ImmutableList.copyOf(Role.values()) : Role.SUPERVISED;
  }

  /** The process that starts all others. */
  InProcessEngine init() {
    return cluster.network().engine(name, "init");
  }

  /** Differs after each boot. */
  String runId() {
    return Long.toString(init().incarnation());
  }

  Handovers handovers() {
    return handovers;
  }

  /** The mark of an agent that is starting or stopping the resource of this call. */
  Optional<String> changing(AgentCall call) {
    return marked.values().stream()
        .map(Agent::call)
        .filter(
            other -> other.resource().equals(call.resource()) && !other.action().equals("monitor"))
        .map(AgentCall::mark)
        .findFirst();
  }

  /** The agents that run, by their marks. */
  Map<String, Agent> marked() {
    return marked;
  }

  /** The epoch in which this node's replica has last acknowledged each version. */
  Map<CibVersion, Epoch> acknowledgements() {
    return acknowledgements;
  }

  SimulatedClock clock() {
    return clock;
  }

  /** The incarnations of real processes are random. These differ, and have no order either. */
  long nextIncarnation() {
    return (nextNumber() * 40_503 % 65_536 + 1) * 1000;
  }

  /** From now on a write takes up to {@code most} longer. */
  void slowDisk(Duration most) {
    diskDelay = most;
  }

  /** From now on a message between two daemons takes up to {@code most} longer. */
  void slowSockets(Duration most) {
    socketDelay = most;
  }

  Duration syncTime() {
    return cluster.chances().syncTime().plus(delay(diskDelay));
  }

  Duration socketTime() {
    return LOCAL_MESSAGE.plus(delay(socketDelay));
  }

  private Duration delay(Duration most) {
    return most.isZero() ? most : cluster.draws(RandomStream.DAEMONS).between(Duration.ZERO, most);
  }

  /** Greater at each call. */
  long nextNumber() {
    return ++numbers;
  }

  @Override
  public boolean isUp() {
    return cluster.network().isUp(name);
  }

  /** Whether the node has left the cluster in order. */
  boolean hasLeft() {
    return left;
  }

  /** How the promises and the story call a daemon. */
  String nameOf(Role role) {
    return name + " " + role.word();
  }

  Optional<Daemon> daemon(Role role) {
    return Optional.ofNullable(daemons.get(role));
  }

  /** The state of a daemon's machine, if that runs. */
  <S> Optional<S> state(Role role, Class<S> type) {
    return daemon(role).flatMap(daemon -> daemon.observer().state(type));
  }

  @Override
  public void boot() {
    cluster.network().start(name);
    cluster.world().booted(name);
    shared = new SharedProcessGroups();
    handovers = new Handovers();
    FolderOperations _ = disk.folder(RUN);
    watchdog.ifPresent(SimulatedWatchdog::booted);
    Role.SUPERVISED.forEach(role -> cluster.promises().forgot(nameOf(role)));
    manager =
        Optional.of(
            cluster.theme().isSupervised() ? new SupervisorUnit(this) : new InstantRestarts(this));
    if (bootsIdle) {
      left = true;
    } else {
      startManager();
    }
  }

  /** Decides whether the daemons stay down after each further boot. */
  void bootIdle(boolean idle) {
    bootsIdle = idle;
  }

  boolean bootsIdle() {
    return bootsIdle;
  }

  /** Starts the daemons on a node that is up. */
  void startManager() {
    left = false;
    manager().start();
  }

  @Override
  public void crash() {
    daemons.clear();
    marked.clear();
    cluster.network().crash(name);
    cluster.conditions().votes().ifPresent(votes -> votes.powerLost(name));
    boolean sabotaged = cluster.sabotage().disksLie();
    if (disk.losePower(!sabotaged) && !sabotaged) {
      cluster.promises().diskHasLied();
    }
  }

  /** The process of a daemon is killed, and started again. Its agents go on. */
  void kill(Role role) {
    manager().kill(role);
  }

  /** The process of a daemon stands still. */
  void pause(Role role) {
    manager().processOf(role).forEach(one -> cluster.network().pauseProcess(name, one.word()));
  }

  void resume(Role role) {
    if (isUp()) {
      manager().processOf(role).forEach(one -> cluster.network().resumeProcess(name, one.word()));
    }
  }

  /** The node has learned that it counts as fenced, and ends its daemons and resources. */
  void halt() {
    cluster.story().told(name + " stops at once");
    power.crash(this);
  }

  /** Replaces all daemons, as an update does. */
  void install(boolean other) {
    otherBuild = other;
    hadOtherBuild |= other;
    manager().replace();
    installed.run();
  }

  /** Runs {@code listener} after each {@link #install}. */
  void onInstall(Runnable listener) {
    installed = listener;
  }

  boolean hadOtherBuild() {
    return hadOtherBuild;
  }

  /** A message as this node's build understands it. */
  Element understood(Element message) {
    return otherBuild && message.is("propose") ? ConfigurationClient.misread(message) : message;
  }

  void stopInOrder() {
    manager().stopInOrder();
  }

  /** All daemons end. */
  void leave() {
    left = true;
    cluster.story().told(name + " leaves");
    EnumSet.allOf(Role.class).forEach(this::end);
  }

  /** Keeps a daemon out of the group {@code epoch}, or lets it in again. */
  void denyEpochs(Role role, boolean denied) {
    if (denied) {
      withoutEpochs.add(role);
      daemon(role).ifPresent(Daemon::dropFromEpochs);
    } else {
      withoutEpochs.remove(role);
    }
  }

  /** The node has one place in the group {@code epoch}, as with the real engines. */
  ClusterEngine.Group joinEpochs(Role role, EngineListener listener) throws EngineException {
    if (withoutEpochs.contains(role)) {
      throw new EngineException("the engine is busy");
    }
    return shared.join(cluster.network().engine(name, "messaging"), EpochMessage.GROUP, listener);
  }

  /** Connects a program of the administrator to a daemon. */
  Optional<AsyncClient> connect(Role role) {
    return daemon(role)
        .map(daemon -> daemon.accept(cluster.network().engine(name, "tool"), ClientListener.NONE));
  }

  /** Ends a daemon, and returns whether it ran. */
  boolean end(Role role) {
    Daemon daemon = daemons.remove(role);
    if (daemon != null) {
      daemon.died();
      cluster.network().killProcess(name, role.word());
    }
    return daemon != null;
  }

  /** Starts any daemon but the supervisor. */
  Daemon start(Role role, Daemon.Identity identity) {
    InProcessEngine process = cluster.network().engine(name, role.word());
    return start(
        role,
        role == Role.EXECUTOR
            ? new ExecutorRole(() -> new SimulatedConnection(cluster, process))
            : PROGRAMS.create(role.word()).orElseThrow(),
        identity);
  }

  Daemon start(Role role, io.systole.daemons.runtime.Role program, Daemon.Identity identity) {
    Daemon daemon = new Daemon(this, role, program, identity);
    daemons.put(role, daemon);
    daemon.start();
    return daemon;
  }

  NodeManager manager() {
    return manager.orElseThrow();
  }
}
