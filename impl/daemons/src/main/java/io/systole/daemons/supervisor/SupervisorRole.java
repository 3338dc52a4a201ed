package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.MachineShell;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.supervisor.OperatingSystem.Supervised;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.StepCause;
import io.systole.node.config.NodeConfiguration.Supervision;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/** The shell of {@link SupervisorMachine}: carries out its effects on a {@link OperatingSystem}. */
public final class SupervisorRole implements Role {

  public static final String NAME = "supervisor";

  private final ProcessLayout layout;
  private final Function<RoleContext, OperatingSystem> hosts;
  private final Owner owner;
  private final Map<String, Supervised> processes = new LinkedHashMap<>();
  private final Map<String, ConnectionToRole> links = new LinkedHashMap<>();
  private Optional<OperatingSystem.Watchdog> watchdog = Optional.empty();
  private Optional<WatchdogLeaseClient> leases = Optional.empty();
  private Optional<EventLoop.Timer> standstill = Optional.empty();
  private boolean ready;
  private String toldStatus = "";
  private volatile boolean stopAsked;
  private volatile @Nullable Begun begun;

  private record Begun(
      RoleContext context,
      OperatingSystem host,
      MachineRunner<SupervisorState, SupervisorEvent, SupervisorEffect> runner,
      SupervisionTimer looks) {}

  /** The caller that runs a supervisor, and is notified of its progress. */
  public interface Owner {

    /** Called once, as soon as all roles are running. */
    void ready();

    /** All processes have ended. */
    void ended(NodeStopReason ending);
  }

  public SupervisorRole(
      ProcessLayout layout, Function<RoleContext, OperatingSystem> hosts, Owner owner) {
    this.layout = layout;
    this.hosts = hosts;
    this.owner = owner;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext context) throws RoleException {
    OperatingSystem host = hosts.apply(context);
    SupervisorLimits limits =
        limits(context.configuration().supervision(), host.hasServiceManager());
    begun =
        new Begun(
            context,
            host,
            MachineShell.runner(
                context,
                new MachineShell.Parts<>(
                    "Supervisor",
                    new SupervisorMachine(),
                    SupervisorState.initial(limits, context.build(), layout.processes()),
                    SupervisorInvariants.ALL)),
            new SupervisionTimer(context.loop(), this::ticked));
    watchdog = host().watchdog(this::watchdogFailed);
    Optional<Long> gaveUp = mark().flatMap(GiveUpMarkerFile::take);
    gaveUp.ifPresent(ago -> step(new SupervisorEvent.GaveUpBefore(ago, now()), "mark"));
    if (watchdog.filter(OperatingSystem.Watchdog::isInherited).isPresent()) {
      step(new SupervisorEvent.WatchdogInherited(now()), "watchdog");
    }
    leases = watchdog.map(_ -> new WatchdogLeaseClient(context, this::step, this::now));
    step(new SupervisorEvent.Began(now()), "start");
    host().beginChores();
    if (stopAsked) {
      stop(true);
    }
  }

  /** Begins to stop the node. Any thread may call this. */
  public void askStop() {
    stopAsked = true;
    Begun here = begun;
    if (here != null) {
      here.context().loop().post("stop", () -> stop(true));
    }
  }

  @Override
  public void requested(IpcRequest request) {
    switch (request.body().name()) {
      case "supervisor-state" ->
          request.reply(SupervisorReport.of(context().node(), state(), layout));
      case "stop" -> {
        request.reply(Element.of("stopping"));
        stop(!request.body().attribute("force", "false").equals("true"));
      }
      default -> request.fail(IpcError.unknownRequest(NAME, request.body().name()));
    }
  }

  /** Ends only the supervisor. The roles keep running, and the next supervisor adopts them. */
  @Override
  public void stop() {
    links.values().forEach(ConnectionToRole::close);
    leases.ifPresent(WatchdogLeaseClient::close);
    Optional.ofNullable(begun).ifPresent(here -> here.host().endChores());
  }

  private void stop(boolean leaveFirst) {
    host().notifyManager(SystemdNotifier.STOPPING);
    step(new SupervisorEvent.StopAsked(leaveFirst, now()), "stop asked");
  }

  private void ticked() {
    for (Map.Entry<String, Supervised> entry : ImmutableList.copyOf(processes.entrySet())) {
      lookAfter(entry.getKey(), entry.getValue());
    }
    step(new SupervisorEvent.Ticked(now()), "tick");
    leases.ifPresent(WatchdogLeaseClient::ask);
    if (!ready && state().roles().stream().allMatch(r -> r.phase() == RolePhase.RUNNING)) {
      ready = true;
      host().notifyManager(SystemdNotifier.READY);
      owner.ready();
    }
    reportToManager();
  }

  private void reportToManager() {
    host().notifyManager(SystemdNotifier.ALIVE);
    String status = SupervisorReport.line(state());
    if (!status.equals(toldStatus)) {
      toldStatus = status;
      host().notifyManager("STATUS=" + status);
    }
  }

  /** Polls an adopted process, because the kernel reports only the end of child processes. */
  private void lookAfter(String role, Supervised process) {
    if (!process.isChild() && !process.isAlive()) {
      exited(role, process, RoleProcessExit.of("it is gone"));
    }
  }

  private void step(SupervisorEvent event, String what) {
    MachineRunner.Result<SupervisorState, SupervisorEffect> result =
        begun().runner().step(event, new StepCause.Local(what));
    for (SupervisorEffect effect : result.step().effects()) {
      carryOut(effect);
    }
    planLook();
  }

  /**
   * Schedules the next check of the roles. Usually a closed connection reveals that a role's
   * process has ended. While some role is not connected, the checks run at the shortest interval
   * instead.
   */
  private void planLook() {
    long tick = state().limits().tick();
    boolean linked = ready && Iterables.all(links.values(), ConnectionToRole::isConnected);
    begun().looks().plan(linked ? SupervisorTickHandler.untilNextLook(state()) : tick, tick);
  }

  private void carryOut(SupervisorEffect effect) {
    switch (effect) {
      case SupervisorEffect.Find(String role) -> aside("find-" + role, () -> find(role));
      case SupervisorEffect.Launch(String role) -> aside("launch-" + role, () -> launch(role));
      case SupervisorEffect.Ping(String role) -> ping(role);
      case SupervisorEffect.DumpStacks(String role, long pid) ->
          signal(role, pid, this::dumpStacks);
      case SupervisorEffect.Finish(String role, long pid) -> finish(role, pid);
      case SupervisorEffect.CloseExecutor() ->
          connected(SupervisorMachine.EXECUTOR).ifPresent(questions()::closeExecutor);
      case SupervisorEffect.Terminate(String role, long pid) ->
          signal(role, pid, Supervised::terminate);
      case SupervisorEffect.Kill(String role, long pid) -> signal(role, pid, Supervised::kill);
      case SupervisorEffect.AskLeave() -> askLeave();
      case SupervisorEffect.RememberGivingUp() -> mark().ifPresent(GiveUpMarkerFile::set);
      case SupervisorEffect.RestartMachine() -> host().restartMachine();
      case SupervisorEffect.ArmWatchdog(long _) ->
          watchdog.ifPresent(OperatingSystem.Watchdog::arm);
      case SupervisorEffect.FeedWatchdog() -> watchdog.ifPresent(OperatingSystem.Watchdog::feed);
      case SupervisorEffect.DisarmWatchdog() ->
          watchdog.ifPresent(OperatingSystem.Watchdog::disarm);
      case SupervisorEffect.Report(boolean alarming, String text) ->
          context().log().log(alarming ? Level.WARNING : Level.INFO, "{0}", text);
      case SupervisorEffect.End(NodeStopReason ending) -> end(ending);
    }
  }

  private void find(String role) {
    Optional<Supervised> adopted = host().find(role);
    if (adopted.isPresent()) {
      post("found " + role, () -> found(role, adopted.get()));
    } else {
      post("missed " + role, () -> step(new SupervisorEvent.Missed(role, now()), "missed"));
    }
  }

  private void found(String role, Supervised process) {
    watch(role, process);
    step(new SupervisorEvent.Found(role, process.pid(), now()), "found");
  }

  private void launch(String role) {
    try {
      Supervised process = host().launch(layout.program(role));
      post("launched " + role, () -> launched(role, process));
    } catch (IOException e) {
      post(
          "launch failed",
          () ->
              step(
                  new SupervisorEvent.LaunchFailed(role, String.valueOf(e.getMessage()), now()),
                  "launch failed"));
    }
  }

  private void launched(String role, Supervised process) {
    watch(role, process);
    step(new SupervisorEvent.Launched(role, process.pid(), now()), "launched");
    process.onExit(end -> post("end of " + role, () -> exited(role, process, end)));
  }

  private void watch(String role, Supervised process) {
    processes.put(role, process);
    ConnectionToRole link = ConnectionToRole.open(context(), role, new Link(role));
    links.put(role, link);
    if (role.equals(SupervisorMachine.COORDINATION)) {
      Runnable report =
          () -> step(new SupervisorEvent.StoodStill(role, process.pid(), now()), "standstill");
      standstill.ifPresent(EventLoop.Timer::cancel);
      standstill = Optional.of(HungStoreProcessDetector.start(context(), process, link, report));
    }
  }

  private void exited(String role, Supervised process, RoleProcessExit end) {
    if (processes.remove(role, process)) {
      ConnectionToRole link = links.remove(role);
      if (link != null) {
        link.close();
      }
      String installed = host().installedBuild();
      step(new SupervisorEvent.Exited(role, process.pid(), installed, end, now()), "exit");
    }
  }

  private void ping(String role) {
    connected(role).ifPresent(link -> questions().ask(role, link));
  }

  private Optional<ConnectionToRole> connected(String role) {
    return Optional.ofNullable(links.get(role)).filter(ConnectionToRole::isConnected);
  }

  private RolePoller questions() {
    return new RolePoller(this::step, this::now, watchdog.isPresent());
  }

  private void signal(String role, long pid, Consumer<Supervised> send) {
    Supervised process = processes.get(role);
    if (process != null && process.pid() == pid) {
      send.accept(process);
    }
  }

  private void dumpStacks(Supervised process) {
    aside(
        "dump",
        () -> {
          try {
            process.dumpStacks();
          } catch (IOException e) {
            context().log().log(Level.WARNING, "no stacks of process " + process.pid(), e);
          }
        });
  }

  private void finish(String role, long pid) {
    Runnable finished =
        () -> step(new SupervisorEvent.Finished(role, pid, now()), "operations finished");
    ConnectionToRole link = links.get(role);
    if (link == null) {
      post("no executor", finished);
      return;
    }
    link.request(
        Element.of("finish"),
        new ConnectionToRole.ReplyHandler() {
          @Override
          public void replied(Element answer) {
            finished.run();
          }

          @Override
          public void failed(IpcException reason) {
            finished.run();
          }
        });
  }

  private void askLeave() {
    ConnectionToRole link = links.get(SupervisorMachine.CONTROLLER);
    LeaveRequest.Outcome outcome =
        (left, reason) ->
            step(new SupervisorEvent.LeaveEnded(left, reason, now()), "answer to leave");
    if (link == null) {
      context().loop().post("no controller", () -> outcome.ended(false, "there is no controller"));
    } else {
      LeaveRequest.ask(link, outcome);
    }
  }

  private void end(NodeStopReason ending) {
    for (String role : layout.roles()) {
      try {
        host().sweep(role);
      } catch (IOException e) {
        context().log().log(Level.WARNING, "{0} was not removed: {1}", new Object[] {role, e});
      }
    }
    if (ending == NodeStopReason.GIVE_UP && state().limits().stayAway() > 0) {
      var _ = mark().flatMap(GiveUpMarkerFile::take); // It has stayed away, or was stopped.
    }
    owner.ended(ending);
  }

  /** The file that records giving up; empty if no service manager restarts the supervisor. */
  private Optional<GiveUpMarkerFile> mark() {
    return host().hasServiceManager()
        ? Optional.of(new GiveUpMarkerFile(context()))
        : Optional.empty();
  }

  private void watchdogFailed(String reason) {
    post(
        "watchdog",
        () -> step(new SupervisorEvent.WatchdogFailed(reason, now()), "watchdog failed"));
  }

  private void aside(String name, Runnable work) {
    context().platform().aside(NAME + "-" + name, work);
  }

  private void post(String what, Runnable handler) {
    context().loop().post(what, handler);
  }

  private long now() {
    return host().uptimeMillis();
  }

  private OperatingSystem host() {
    return begun().host();
  }

  private SupervisorState state() {
    return begun().runner().state();
  }

  private RoleContext context() {
    return begun().context();
  }

  private Begun begun() {
    Begun here = begun;
    if (here == null) {
      throw new IllegalStateException("the supervisor has not begun");
    }
    return here;
  }

  private final class Link implements ConnectionToRole.Listener {

    private final String role;

    Link(String role) {
      this.role = role;
    }

    @Override
    public void connected() {
      ping(role);
      if (role.equals(SupervisorMachine.CONTROLLER)) {
        Optional.ofNullable(links.get(role)).ifPresent(OwnFencingNotice::subscribe);
      }
    }

    @Override
    public void event(Element body) {
      OwnFencingNotice.read(body)
          .ifPresent(notice ->
              step(
                  new SupervisorEvent.FencedAlive(notice.panic(), notice.reason(), now()),
                  "own fencing"));
    }

    @Override
    public void disconnected(IpcException reason) {
      Supervised process = processes.get(role);
      if (process != null) {
        lookAfter(role, process);
      }
      planLook();
    }
  }

  /**
   * Derives the supervisor's timeouts and limits from the node's configuration.
   *
   * @param restarted whether a service manager starts another supervisor when this one fails
   */
  static SupervisorLimits limits(Supervision configured, boolean restarted) {
    // A supervisor that has given up waits before it exits, so that the peers fence the node before
    // systemd restarts it. A watchdog makes the wait needless, since it resets the node.
    boolean wouldReturn = restarted && configured.watchdog().isEmpty();
    return new SupervisorLimits(
        configured.pingInterval().toMillis(),
        configured.pingTimeout().toMillis(),
        configured.startTimeout().toMillis(),
        configured.stopTimeout().toMillis(),
        configured.shutdownEscalation().toMillis(),
        configured.restartsPerMinute(),
        configured.watchdog().map(watchdog -> watchdog.timeout().toMillis()).orElse(0L),
        wouldReturn ? SupervisorLimits.STAY_AWAY : 0);
  }
}
