package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.corosync.CorosyncShutdown;
import io.systole.daemons.executor.ExecutorRole;
import io.systole.daemons.executor.OrderlyStop;
import io.systole.daemons.executor.RemoteExecutorRole;
import io.systole.daemons.executor.ResourceHalt;
import io.systole.daemons.log.JournaldHandler;
import io.systole.daemons.log.Logs;
import io.systole.daemons.runtime.Exit;
import io.systole.daemons.runtime.HeapKeeper;
import io.systole.daemons.runtime.HousekeepingThread;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.RoleHost;
import io.systole.daemons.runtime.StateFormat;
import io.systole.daemons.runtime.VirtualThreads;
import io.systole.daemons.supervisor.CompactRole;
import io.systole.daemons.supervisor.CorosyncRequirement;
import io.systole.daemons.supervisor.Ending;
import io.systole.daemons.supervisor.Launcher;
import io.systole.daemons.supervisor.LinuxHost;
import io.systole.daemons.supervisor.ProcessLayout;
import io.systole.daemons.supervisor.SupervisorRole;
import io.systole.kernel.PlainText;
import io.systole.node.Builds;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.NodeFolders;
import io.systole.posix.Halt;
import io.systole.posix.MemoryLock;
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
  private final Launcher launcher;
  private final NextBuild nextBuild;
  private final PrintStream err;

  Systoled(RoleRegistry registry, Launcher launcher, NextBuild nextBuild, PrintStream err) {
    this.registry = registry;
    this.launcher = launcher;
    this.nextBuild = nextBuild;
    this.err = err;
  }

  public static void main(String[] arguments) {
    run(RoleRegistry.systole(), Systoled.class, arguments);
  }

  /**
   * Runs as the main method of {@code main}, and ends the process.
   *
   * @param main the class that a supervisor's children run where there is no image
   */
  static void run(RoleRegistry registry, Class<?> main, String[] arguments) {
    // Set the log manager before anything logs: the JVM chooses the manager only once.
    System.setProperty("java.util.logging.manager", Logs.Manager.class.getName());
    Halt.onUncaught(Systoled::uncaught);
    VirtualThreads.prepare();
    ImmutableList<String> given = ImmutableList.copyOf(arguments);
    NextBuild nextBuild = new NextBuild(() -> Launcher.thisProgram(main, given));
    Systoled program = new Systoled(registry, Launcher.ofThisProgram(main), nextBuild, System.err);
    Exit exit = program.run(given);
    Logs.flush();
    if (exit == Exit.NEW_BUILD) {
      nextBuild.begin();
    }
    System.exit(exit.status());
  }

  Exit run(List<String> arguments) {
    ImmutableList<String> names =
        ImmutableList.<String>builder()
            .add(NODE, SupervisorRole.NAME, COMPACT, ProcessLayout.CORE, RemoteExecutorRole.NAME)
            .addAll(registry.names())
            .build();
    if (arguments.contains("--help") || arguments.contains("-h")) {
      err.print(SystoledOptions.help(names));
      return Exit.OK;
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
        return Exit.CONFIGURATION;
      }
      NodeFolders.correct(configuration, log());
      return run(options.role(), configuration);
    } catch (SystoledOptions.UsageException e) {
      err.println("systoled: " + said(e) + " (systoled --help)");
      return Exit.USAGE;
    } catch (ConfigurationException e) {
      err.println("systoled: " + said(e));
      return Exit.CONFIGURATION;
    }
  }

  /**
   * Checks the state folder's format. The executor stores nothing in that folder, and has to start
   * even if the folder's disk has failed.
   */
  private static Optional<String> formatRefusal(String role, NodeConfiguration configuration) {
    return role.equals(ExecutorRole.NAME)
        ? StateFormat.knownRefusal(configuration.state(), log())
        : StateFormat.refusal(configuration.state());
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
    Logs.configure(file, options.verbose() ? Level.FINE : Level.INFO);
    if (!options.logFile() && System.getenv("JOURNAL_STREAM") != null) {
      // A supervisor under systemd has redirected our output to a file. Log to journald too.
      JournaldHandler.attach(JournaldHandler.SOCKET, Logger.getLogger(""));
    }
  }

  private Exit run(String name, NodeConfiguration configuration) {
    CompletableFuture<Exit> ended = new CompletableFuture<>();
    ProcessLayout layout = new ProcessLayout(registry.names(configuration), name.equals(NODE));
    return switch (name) {
      case NODE, SupervisorRole.NAME -> {
        CorosyncRequirement.apply(configuration, log());
        SupervisorRole supervisor =
            new SupervisorRole(
                layout.orAsRunning(configuration),
                context -> new LinuxHost(context, launcher),
                new SupervisorRole.Owner() {
                  @Override
                  public void ready() {
                    afterTheStart(nextBuild::prepare);
                  }

                  @Override
                  public void ended(Ending ending) {
                    ended.complete(exit(ending));
                  }
                });
        yield stoppable(
            supervisor::askStop,
            () -> halted(host(ImmutableList.of(supervisor), configuration, ended), configuration));
      }
      case RemoteExecutorRole.NAME -> remote(configuration, ended);
      case COMPACT -> {
        CompactRole node =
            new CompactRole(registry.names(configuration), ending -> ended.complete(exit(ending)));
        ImmutableList<Role> roles =
            Stream.concat(registry.names(configuration).stream().map(this::create), Stream.of(node))
                .collect(ImmutableList.toImmutableList());
        yield stoppable(
            node::askStop, () -> halted(host(roles, configuration, ended), configuration));
      }
      default -> {
        Runnable askStop = () -> ended.complete(Exit.OK);
        ImmutableList<String> names =
            name.equals(ProcessLayout.CORE) ? layout.core() : ImmutableList.of(name);
        ImmutableList<Role> roles =
            names.stream().map(this::create).collect(ImmutableList.toImmutableList());
        yield stoppable(askStop, () -> host(roles, configuration, ended));
      }
    };
  }

  private Exit remote(NodeConfiguration configuration, CompletableFuture<Exit> ended) {
    RemoteExecutorRole role = new RemoteExecutorRole(() -> ended.complete(Exit.OK));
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
   * Cleans up after the daemons have ended. A fenced node halts all its resources. After a clean
   * stop, the executor's journal keeps only the claims.
   */
  private static Exit halted(Exit exit, NodeConfiguration configuration) {
    if (exit == Exit.FENCED) {
      ResourceHalt.run(configuration, log());
      if (configuration.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
        endCorosync();
      }
    } else if (exit == Exit.OK) {
      OrderlyStop.forgetResources(configuration, log());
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

  private static Exit exit(Ending ending) {
    return switch (ending) {
      case STOP -> Exit.OK;
      case NEW_BUILD -> Exit.NEW_BUILD;
      case GIVE_UP -> Exit.UNAVAILABLE;
      case MISCONFIGURED -> Exit.CONFIGURATION;
      case FENCED -> Exit.FENCED;
    };
  }

  /**
   * Does the work of this process. A signal does not end the process before the work has ended.
   *
   * @param askStop runs when the process is asked to stop
   */
  private static Exit stoppable(Runnable askStop, Supplier<Exit> work) {
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(stopHook(askStop, stopped));
    try {
      return work.get();
    } finally {
      Logs.flush();
      stopped.countDown();
    }
  }

  private Exit host(
      ImmutableList<Role> roles, NodeConfiguration configuration, CompletableFuture<Exit> ended) {
    RoleHost.Surroundings surroundings =
        new RoleHost.Surroundings(
            configuration, registry.engines(), Builds.running(), Systoled::die);
    List<RoleHost> hosts = new ArrayList<>();
    try {
      for (Role role : roles) {
        hosts.add(RoleHost.start(role, surroundings));
      }
      hosts
          .getLast()
          .answerFor(
              hosts.stream()
                  .limit(hosts.size() - 1L)
                  .map(RoleHost::loop)
                  .collect(ImmutableList.toImmutableList()));
      surroundings.current().follow();
      afterTheStart(Builds::holdFiles);
      afterTheStart(HeapKeeper::start);
      afterTheStart(Systoled::lockMemory);
      return ended.get();
    } catch (RoleException e) {
      log().severe("can't start: " + e.getMessage());
      return e.isMisconfigured() ? Exit.CONFIGURATION : Exit.UNAVAILABLE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Exit.INTERNAL;
    } catch (ExecutionException e) {
      throw new IllegalStateException("nobody fails this future", e);
    } finally {
      CLOSING.set(true);
      surroundings.current().close();
      hosts.reversed().forEach(RoleHost::close);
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
            // This can happen if an update has just replaced the files of the running build.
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

  /** A shutdown hook that requests the stop, and keeps the JVM alive until the roles stop. */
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
    Halt.after(
        () -> {
          log().severe("the process stops because of " + cause);
          Logs.flush();
        },
        (misconfigured ? Exit.CONFIGURATION : Exit.INTERNAL).status());
  }

  /** Ends the process, except if the roles are closing and the failed thread is not "main". */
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
