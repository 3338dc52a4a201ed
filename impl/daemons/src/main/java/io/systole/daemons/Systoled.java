package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.corosync.CorosyncShutdown;
import io.systole.daemons.executor.EmergencyResourceStop;
import io.systole.daemons.executor.ExecutorRole;
import io.systole.daemons.executor.HistoryResetAtShutdown;
import io.systole.daemons.executor.RemoteExecutorRole;
import io.systole.daemons.log.JournaldHandler;
import io.systole.daemons.log.LogSetup;
import io.systole.daemons.runtime.CarrierThreadStarter;
import io.systole.daemons.runtime.DaemonExitCode;
import io.systole.daemons.runtime.HeapSizeRegulator;
import io.systole.daemons.runtime.HousekeepingThread;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.RoleRunner;
import io.systole.daemons.runtime.StateFolderFormat;
import io.systole.daemons.supervisor.CorosyncRequirement;
import io.systole.daemons.supervisor.LinuxOperatingSystem;
import io.systole.daemons.supervisor.NodeStopReason;
import io.systole.daemons.supervisor.ProcessLayout;
import io.systole.daemons.supervisor.RoleLaunchCommand;
import io.systole.daemons.supervisor.SingleProcessSupervisor;
import io.systole.daemons.supervisor.SupervisorRole;
import io.systole.kernel.PlainText;
import io.systole.node.BuildIds;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FilePermissionRepair;
import io.systole.posix.MemoryLock;
import io.systole.posix.ProcessHalt;
import io.systole.posix.Threads;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The program of every role: {@code systoled ROLE --config FILE}. */
public final class Systoled {

  private static final String NODE = "node";
  private static final String COMPACT = "compact";

  private static final Duration COROSYNC_END = Duration.ofSeconds(10);

  /** Whether the roles are being closed. Threads may then fail on closed resources. */
  private static final AtomicBoolean CLOSING = new AtomicBoolean();

  private final RoleRegistry registry;
  private final RoleLaunchCommand launcher;
  private final SupervisorSelfUpdate nextBuild;
  private final PrintStream err;

  Systoled(
      RoleRegistry registry,
      RoleLaunchCommand launcher,
      SupervisorSelfUpdate nextBuild,
      PrintStream err) {
    this.registry = registry;
    this.launcher = launcher;
    this.nextBuild = nextBuild;
    this.err = err;
  }

  public static void main(String[] arguments) {
    run(RoleRegistry.systole(), Systoled.class, arguments);
  }

  /**
   * Runs the role that the arguments name, and then ends the process.
   *
   * @param main the class that child processes run when they are not started from a runtime image
   */
  static void run(RoleRegistry registry, Class<?> main, String[] arguments) {
    // Set the log manager before anything logs: the JVM chooses the manager only once.
    System.setProperty("java.util.logging.manager", LogSetup.Manager.class.getName());
    ProcessHalt.onUncaught(Systoled::uncaught);
    CarrierThreadStarter.prepare();
    ImmutableList<String> given = ImmutableList.copyOf(arguments);
    SupervisorSelfUpdate nextBuild =
        new SupervisorSelfUpdate(() -> RoleLaunchCommand.thisProgram(main, given));
    Systoled program =
        new Systoled(registry, RoleLaunchCommand.ofThisProgram(main), nextBuild, System.err);
    DaemonExitCode exit = program.run(given);
    LogSetup.flush();
    if (exit == DaemonExitCode.NEW_BUILD) {
      nextBuild.begin();
    }
    System.exit(exit.status());
  }

  DaemonExitCode run(List<String> arguments) {
    ImmutableList<String> names =
        ImmutableList.<String>builder()
            .add(NODE, SupervisorRole.NAME, COMPACT, ProcessLayout.CORE, RemoteExecutorRole.NAME)
            .addAll(registry.names())
            .build();
    if (arguments.contains("--help") || arguments.contains("-h")) {
      err.print(SystoledOptions.help(names));
      return DaemonExitCode.OK;
    }
    try {
      SystoledOptions options = SystoledOptions.parse(arguments, names);
      NodeConfiguration configuration = NodeConfiguration.read(options.config());
      logging(options, configuration);
      Optional<String> refusal =
          formatRefusal(options.role(), configuration)
              .or(() -> mismatch(options.role(), configuration));
      if (refusal.isPresent()) {
        log().severe(refusal.get());
        return DaemonExitCode.CONFIGURATION;
      }
      FilePermissionRepair.correct(configuration, log());
      return run(options.role(), configuration);
    } catch (SystoledOptions.UsageException e) {
      err.println("systoled: " + said(e) + " (systoled --help)");
      return DaemonExitCode.USAGE;
    } catch (ConfigurationException e) {
      err.println("systoled: " + said(e));
      return DaemonExitCode.CONFIGURATION;
    }
  }

  /**
   * Returns an error if this version does not support the format of the state folder. An unreadable
   * folder is an error too, except for the executor. The executor stores nothing there, and has to
   * start even if the disk has failed.
   */
  private static Optional<String> formatRefusal(String role, NodeConfiguration configuration) {
    return role.equals(ExecutorRole.NAME)
        ? StateFolderFormat.knownRefusal(configuration.state(), log())
        : StateFolderFormat.refusal(configuration.state());
  }

  private static String said(Exception e) {
    return PlainText.lines(String.valueOf(e.getMessage()));
  }

  private static void logging(SystoledOptions options, NodeConfiguration configuration) {
    String name = options.role().equals(NODE) ? SupervisorRole.NAME : options.role();
    Optional<Path> file =
        options.logFile()
            ? Optional.of(configuration.log().resolve(name + ".log"))
            : Optional.empty();
    LogSetup.configure(file, options.verbose() ? Level.FINE : Level.INFO);
    if (!options.logFile() && System.getenv("JOURNAL_STREAM") != null) {
      // A supervisor under systemd has redirected our output to a file. Log to journald too.
      JournaldHandler.attach(JournaldHandler.SOCKET, Logger.getLogger(""));
    }
  }

  private DaemonExitCode run(String name, NodeConfiguration configuration) {
    CompletableFuture<DaemonExitCode> ended = new CompletableFuture<>();
    ProcessLayout layout = new ProcessLayout(registry.names(configuration), name.equals(NODE));
    return switch (name) {
      case NODE, SupervisorRole.NAME -> {
        CorosyncRequirement.apply(configuration, log());
        SupervisorRole supervisor =
            new SupervisorRole(
                layout.orAsRunning(configuration),
                context -> new LinuxOperatingSystem(context, launcher),
                new SupervisorRole.Owner() {
                  @Override
                  public void ready() {
                    afterTheStart(nextBuild::prepare);
                  }

                  @Override
                  public void ended(NodeStopReason ending) {
                    ended.complete(exit(ending));
                  }
                });
        yield stoppable(
            supervisor::askStop,
            () -> halted(host(ImmutableList.of(supervisor), configuration, ended), configuration));
      }
      case RemoteExecutorRole.NAME -> remote(configuration, ended);
      case COMPACT -> {
        SingleProcessSupervisor node =
            new SingleProcessSupervisor(
                registry.names(configuration), ending -> ended.complete(exit(ending)));
        ImmutableList<Role> roles =
            Stream.concat(registry.names(configuration).stream().map(this::create), Stream.of(node))
                .collect(ImmutableList.toImmutableList());
        yield stoppable(
            node::askStop, () -> halted(host(roles, configuration, ended), configuration));
      }
      default -> {
        Runnable askStop = () -> ended.complete(DaemonExitCode.OK);
        ImmutableList<String> names =
            name.equals(ProcessLayout.CORE) ? layout.core() : ImmutableList.of(name);
        ImmutableList<Role> roles =
            names.stream().map(this::create).collect(ImmutableList.toImmutableList());
        yield stoppable(askStop, () -> host(roles, configuration, ended));
      }
    };
  }

  private DaemonExitCode remote(
      NodeConfiguration configuration, CompletableFuture<DaemonExitCode> ended) {
    RemoteExecutorRole role = new RemoteExecutorRole(() -> ended.complete(DaemonExitCode.OK));
    return stoppable(role::askStop, () -> host(ImmutableList.of(role), configuration, ended));
  }

  private static Optional<String> mismatch(String role, NodeConfiguration configuration) {
    boolean remote = configuration.engine().type() == NodeConfiguration.EngineType.REMOTE;
    return remote == role.equals(RemoteExecutorRole.NAME)
        ? Optional.empty()
        : Optional.of(
            "'systoled remote' and <engine type=\"remote\"> go together; correct"
                + " the role or "
                + configuration.file());
  }

  /**
   * Cleans up after the daemons have ended. If the node was fenced, all its resources are stopped.
   * After a clean shutdown, the executor's history is erased, except for the list of resources that
   * may still be active here.
   */
  private static DaemonExitCode halted(DaemonExitCode exit, NodeConfiguration configuration) {
    if (exit == DaemonExitCode.FENCED) {
      EmergencyResourceStop.run(configuration, log());
      if (configuration.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
        endCorosync();
      }
    } else if (exit == DaemonExitCode.OK) {
      HistoryResetAtShutdown.forgetResources(configuration, log());
    }
    return exit;
  }

  /** Ends Corosync so that a fenced node does not vote. Stop the resources before this call. */
  private static void endCorosync() {
    log().info("ends Corosync, so that this fenced node does not vote");
    CompletableFuture<Optional<String>> failure = new CompletableFuture<>();
    try {
      Threads.start("end-corosync", () -> failure.complete(CorosyncShutdown.request()));
    } catch (Threads.NoThreadException e) {
      failure.complete(Optional.of(said(e)));
    }
    failure
        .completeOnTimeout(
            Optional.of("it does not answer"), COROSYNC_END.toMillis(), TimeUnit.MILLISECONDS)
        .join()
        .ifPresent(reason -> log().warning("Corosync may still run; stop it: " + reason));
  }

  private static DaemonExitCode exit(NodeStopReason ending) {
    return switch (ending) {
      case STOP -> DaemonExitCode.OK;
      case NEW_BUILD -> DaemonExitCode.NEW_BUILD;
      case GIVE_UP -> DaemonExitCode.UNAVAILABLE;
      case MISCONFIGURED -> DaemonExitCode.CONFIGURATION;
      case FENCED -> DaemonExitCode.FENCED;
    };
  }

  /** Runs the work. A signal only calls {@code askStop}; the process ends when the work does. */
  private static DaemonExitCode stoppable(Runnable askStop, Supplier<DaemonExitCode> work) {
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(stopHook(askStop, stopped));
    try {
      return work.get();
    } finally {
      LogSetup.flush();
      stopped.countDown();
    }
  }

  private DaemonExitCode host(
      ImmutableList<Role> roles,
      NodeConfiguration configuration,
      CompletableFuture<DaemonExitCode> ended) {
    RoleRunner.Surroundings surroundings =
        new RoleRunner.Surroundings(
            configuration, registry.engines(), BuildIds.running(), Systoled::die);
    List<RoleRunner> hosts = new ArrayList<>();
    try {
      for (Role role : roles) {
        hosts.add(RoleRunner.start(role, surroundings));
      }
      hosts
          .getLast()
          .answerFor(
              hosts.stream()
                  .limit(hosts.size() - 1L)
                  .map(RoleRunner::loop)
                  .collect(ImmutableList.toImmutableList()));
      surroundings.current().follow();
      afterTheStart(BuildIds::holdFiles);
      afterTheStart(HeapSizeRegulator::start);
      afterTheStart(Systoled::lockMemory);
      return ended.get();
    } catch (RoleException e) {
      log().severe("can't start: " + e.getMessage());
      return e.isMisconfigured() ? DaemonExitCode.CONFIGURATION : DaemonExitCode.UNAVAILABLE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return DaemonExitCode.INTERNAL;
    } catch (ExecutionException e) {
      throw new IllegalStateException("nobody fails this future", e);
    } finally {
      CLOSING.set(true);
      surroundings.current().close();
      hosts.reversed().forEach(RoleRunner::close);
    }
  }

  /** Runs slow set-up work later, so that it does not delay the start of this node. */
  private static void afterTheStart(Runnable preparation) {
    HousekeepingThread.in(
        Duration.ofSeconds(2),
        () -> {
          try {
            preparation.run();
          } catch (RuntimeException | LinkageError e) {
            // This set-up work can fail if an update has just replaced this program's files.
            log().log(Level.WARNING, "a preparation has failed: " + e, e);
          }
        });
  }

  private static void lockMemory() {
    if ("yes".equals(System.getenv(MemoryLock.VARIABLE)) && !MemoryLock.lock()) {
      log().info("its memory can be swapped out, since the process may not lock it (CAP_IPC_LOCK)");
    }
  }

  private static Logger log() {
    return Logger.getLogger("io.systole.systoled");
  }

  private Role create(String name) {
    return registry.create(name).orElseThrow();
  }

  private static Thread stopHook(Runnable askStop, CountDownLatch stopped) {
    return Thread.ofPlatform()
        .name("stop")
        .unstarted(() -> {
          askStop.run();
          try {
            stopped.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /** Logs the cause and halts at once: no further work of this process can be trusted. */
  private static void die(Throwable cause) {
    boolean misconfigured = cause instanceof RoleException e && e.isMisconfigured();
    ProcessHalt.after(
        () -> {
          log().severe("the process stops because of " + cause);
          LogSetup.flush();
        },
        (misconfigured ? DaemonExitCode.CONFIGURATION : DaemonExitCode.INTERNAL).status());
  }

  /** Halts the process when a thread fails. During shutdown, only the main thread counts. */
  private static void uncaught(Throwable cause) {
    Thread thread = Thread.currentThread();
    try {
      log().log(Level.SEVERE, "the thread " + thread.getName() + " has failed", cause);
    } finally {
      if (!CLOSING.get() || thread.getName().equals("main")) {
        die(cause);
      }
    }
  }
}
