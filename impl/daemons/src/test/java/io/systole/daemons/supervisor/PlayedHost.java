package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.ManualNode;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assertions;

/** A machine without real processes. It notes all that a supervisor does to it. */
final class PlayedHost implements OperatingSystem, OperatingSystem.Watchdog {

  private final ManualNode node;
  private final Map<String, Daemon> daemons = new HashMap<>();
  private final List<String> done = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();
  private final List<String> swept = new ArrayList<>();
  private Consumer<String> watchdogFailed = Assertions::fail;
  private long pids = 100;

  String installed;
  boolean inherited;
  boolean launchFails;
  boolean startsHang;
  boolean chores;
  boolean managed;

  PlayedHost(ManualNode node) {
    this.node = node;
    this.installed = node.build();
  }

  /** The actions on processes, the watchdog and the machine since the last call. */
  String done() {
    String all = String.join(", ", done);
    done.clear();
    return all;
  }

  /** The lines for the service manager. */
  List<String> notices() {
    return notices;
  }

  List<String> swept() {
    return swept;
  }

  Daemon daemon(String role) {
    return Objects.requireNonNull(daemons.get(role));
  }

  /** Starts a daemon as an earlier supervisor did. */
  void leaveBehind(String role) {
    daemons.put(role, new Daemon(role, false));
  }

  void failWatchdog(String reason) {
    watchdogFailed.accept(reason);
  }

  @Override
  public long uptimeMillis() {
    return 1 + node.nowMillis();
  }

  @Override
  public String installedBuild() {
    return installed;
  }

  @Override
  public Optional<Supervised> find(String role) {
    return Optional.<Supervised>ofNullable(daemons.get(role)).filter(Supervised::isAlive);
  }

  @Override
  public Supervised launch(String program) throws IOException {
    if (launchFails) {
      throw new IOException("no memory");
    }
    done.add("launch " + program);
    daemons.put(program, new Daemon(program, true));
    return daemon(program);
  }

  @Override
  public void sweep(String role) {
    swept.add(role);
  }

  @Override
  public Optional<OperatingSystem.Watchdog> watchdog(Consumer<String> failed) {
    watchdogFailed = failed;
    return node.configuration().supervision().watchdog().map(_ -> this);
  }

  @Override
  public void restartMachine() {
    done.add("restart machine");
  }

  @Override
  public boolean hasServiceManager() {
    return managed;
  }

  @Override
  public void notifyManager(String line) {
    notices.add(line);
  }

  @Override
  public void beginChores() {
    chores = true;
  }

  @Override
  public void endChores() {
    chores = false;
  }

  @Override
  public boolean isInherited() {
    return inherited;
  }

  @Override
  public void arm() {
    done.add("arm");
  }

  @Override
  public void feed() {
    done.add("feed");
  }

  @Override
  public void disarm() {
    done.add("disarm");
  }

  /** A process that answers pings, and ends at either signal. */
  final class Daemon implements Supervised {

    private final String role;
    private final boolean child;
    private final long pid = ++pids;
    private final CompletableFuture<RoleProcessExit> ended = new CompletableFuture<>();

    /** Whether it ignores the request to end. */
    boolean stubborn;

    Daemon(String role, boolean child) {
      this.role = role;
      this.child = child;
      node.played(role).comeBack();
      node.played(role)
          .answers("ping", Element.of("pong", "pid", Long.toString(pid), "build", installed));
      if (startsHang) {
        node.played(role).ignores("ping");
      }
    }

    void end() {
      node.played(role).vanish();
      ended.complete(RoleProcessExit.of("exit status 1"));
    }

    @Override
    public long pid() {
      return pid;
    }

    @Override
    public boolean isAlive() {
      return !ended.isDone();
    }

    @Override
    public boolean isChild() {
      return child;
    }

    @Override
    public void onExit(Consumer<RoleProcessExit> listener) {
      if (child) {
        var _ = ended.thenAccept(listener);
      }
    }

    @Override
    public void terminate() {
      done.add("terminate " + role);
      if (!stubborn) {
        end();
      }
    }

    @Override
    public void kill() {
      done.add("kill " + role);
      end();
    }

    @Override
    public void dumpStacks() {
      done.add("dump " + role);
    }
  }
}
