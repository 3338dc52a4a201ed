package io.systole.agents;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.agents.systemd.Systemd;
import io.systole.agents.systemd.SystemdException;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Manages units of systemd as resources of the class {@code systemd}. The library for D-Bus is
 * loaded by the first operation.
 *
 * <p>Source: org.freedesktop.systemd1(5); the results are Pacemaker's.
 */
final class SystemdUnits {

  private static final ImmutableSortedSet<String> ACTIONS =
      ImmutableSortedSet.of("start", "stop", "restart", "monitor", "status", "meta-data");

  /** The transient states, which a unit leaves by itself. */
  private static final ImmutableSet<String> PASSING = ImmutableSet.of("activating", "deactivating");

  private static final ImmutableSet<String> RUNNING = ImmutableSet.of("active", "reloading");

  /** The load states of an installed unit. A masked unit counts, although it can't be started. */
  private static final ImmutableSet<String> INSTALLED = ImmutableSet.of("loaded", "masked");

  /** The pause before a retry. A restart of systemd or D-Bus takes about this long. */
  private static final long RETURN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final SystemServicePaths settings;
  private final UnitDropIn dropIn;

  SystemdUnits(SystemServicePaths settings) {
    this.settings = settings;
    this.dropIn = new UnitDropIn(settings.units());
  }

  /**
   * The units that resources can manage, each named as in a resource's type.
   *
   * @throws AgentException if systemd can't be asked
   */
  ImmutableSortedSet<String> installed() throws AgentException {
    if (!Files.isDirectory(settings.units())) {
      return ImmutableSortedSet.of();
    }
    ImmutableSortedSet.Builder<String> names = ImmutableSortedSet.naturalOrder();
    try (Systemd systemd = Systemd.connect(settings.bus(), () -> false)) {
      for (String file : systemd.unitFiles()) {
        UnitName.manageable(file).ifPresent(names::add);
      }
    } catch (SystemdException e) {
      throw new AgentException(String.valueOf(e.getMessage()));
    }
    return names.build();
  }

  AgentRun start(AgentCall call) {
    String action = call.action();
    if (!ACTIONS.contains(action)) {
      return AgentRun.ended(
          result(OcfExitCode.UNIMPLEMENTED, "units of systemd have no action " + action));
    }
    if (!Files.isDirectory(settings.units())) {
      // Without systemd no unit runs, so a stop succeeds. A failed stop would get the node fenced.
      return Task.of(action) == Task.STOP
          ? AgentRun.ended(result(OcfExitCode.OK, ""))
          : AgentRunner.notInstalled(
              String.format(
                  Locale.ROOT,
                  "resource %s needs systemd, but systemd is not running on this node",
                  call.resource()));
    }
    UnitName unit = UnitName.of(call.agent().type(), action.equals("meta-data"));
    if (!unit.isValid()) {
      return AgentRunner.notInstalled(
          String.format(
              Locale.ROOT,
              "'%s' of resource %s is no name of a unit; a template needs its instance,"
                  + " as in name@instance",
              call.agent().type(),
              call.resource()));
    }
    String what = String.format(Locale.ROOT, "%s of %s (%s)", action, call.resource(), unit);
    return ThreadBasedOperation.start(
        what, call.limits().timeout(), isOver -> carryOut(action, unit.toString(), isOver));
  }

  /**
   * Runs the action, and retries while systemd or D-Bus is unreachable. A retry is safe, because
   * systemd merges a repeated request with the running job.
   */
  private AgentResult carryOut(String action, String unit, BooleanSupplier isOver)
      throws InterruptedException {
    while (true) {
      try {
        return attempt(action, unit, isOver);
      } catch (SystemdException e) {
        if (!e.isAway() || isOver.getAsBoolean()) {
          return AgentResult.notRun(
              OperationStatus.ERROR, OcfExitCode.ERROR, String.valueOf(e.getMessage()));
        }
        LockSupport.parkNanos(RETURN_NANOS);
      } catch (IOException e) {
        return AgentResult.notRun(
            OperationStatus.ERROR,
            OcfExitCode.ERROR,
            "systemd can't be kept from restarting " + unit + ": " + e);
      }
    }
  }

  private AgentResult attempt(String action, String unit, BooleanSupplier isOver)
      throws SystemdException, IOException, InterruptedException {
    return switch (action) {
      case "start" -> change(unit, Systemd.Change.START, isOver);
      case "restart" -> change(unit, Systemd.Change.RESTART, isOver);
      case "stop" -> stop(unit, isOver);
      case "meta-data" -> metadata(unit, isOver);
      default -> monitor(unit, isOver);
    };
  }

  private AgentResult change(String unit, Systemd.Change change, BooleanSupplier isOver)
      throws SystemdException, IOException, InterruptedException {
    try (Systemd systemd = Systemd.connect(settings.bus(), isOver)) {
      Systemd.State before = systemd.state(unit);
      if (!INSTALLED.contains(before.load())) {
        return notInstalled(unit, before);
      }
      systemd.subscribe();
      dropIn.write(unit, !isManagerStopping(systemd));
      systemd.reload();
      String job = systemd.change(unit, change);
      String active = settled(systemd, unit).active();
      if (job.equals("done") && RUNNING.contains(active)) {
        return result(OcfExitCode.OK, "");
      }
      return failed(unit, job, active);
    }
  }

  /**
   * Whether Systole's own unit is stopping. The DC can still start a resource during that time. The
   * resource's unit must then get no {@code Before=} dependency on Systole's unit. With that
   * dependency, systemd would delay the start until Systole has ended.
   */
  private static boolean isManagerStopping(Systemd systemd) throws SystemdException {
    for (String manager : UnitDropIn.MANAGERS) {
      if (systemd.state(manager).active().equals("deactivating")) {
        return true;
      }
    }
    return false;
  }

  private AgentResult stop(String unit, BooleanSupplier isOver)
      throws SystemdException, InterruptedException {
    try (Systemd systemd = Systemd.connect(settings.bus(), isOver)) {
      Systemd.State before = systemd.state(unit);
      if (!INSTALLED.contains(before.load()) && Systemd.STOPPED.contains(before.active())) {
        // systemd would refuse to stop the missing unit, and a failed stop would get the node
        // fenced.
        return result(OcfExitCode.OK, "");
      }
      systemd.subscribe();
      String trouble = release(systemd, unit);
      String job = systemd.change(unit, Systemd.Change.STOP);
      String active = settled(systemd, unit).active();
      return Systemd.STOPPED.contains(active)
          ? result(OcfExitCode.OK, trouble)
          : failed(unit, job, active);
    }
  }

  /**
   * Removes a unit's drop-in file before the unit is stopped. The file makes systemd delay the stop
   * until Systole has ended. During a shutdown that would deadlock, since Systole waits for the
   * stop.
   *
   * <p>An earlier attempt may have removed the file without a reload, so systemd is always
   * reloaded.
   *
   * @return an error message, or empty on success; the stop is tried in either case
   */
  private String release(Systemd systemd, String unit) throws SystemdException {
    try {
      dropIn.remove(unit);
      systemd.reload();
      return "";
    } catch (IOException | SystemdException e) {
      if (e instanceof SystemdException refused && refused.isAway()) {
        throw refused;
      }
      return "it has stopped, but " + dropIn.file(unit) + " is still in effect: " + e.getMessage();
    }
  }

  private AgentResult monitor(String unit, BooleanSupplier isOver)
      throws SystemdException, InterruptedException {
    try (Systemd systemd = Systemd.connect(settings.bus(), isOver)) {
      Systemd.State state = systemd.state(unit);
      if (PASSING.contains(state.active())) {
        systemd.subscribe();
        state = settled(systemd, unit);
      }
      if (RUNNING.contains(state.active())) {
        return result(OcfExitCode.OK, "");
      }
      return INSTALLED.contains(state.load())
          ? result(
              OcfExitCode.NOT_RUNNING,
              state.active().equals("inactive") ? "" : unit + " is " + state.active())
          : notInstalled(unit, state);
    }
  }

  private static Systemd.State settled(Systemd systemd, String unit)
      throws SystemdException, InterruptedException {
    Systemd.State state = systemd.state(unit);
    while (PASSING.contains(state.active())) {
      systemd.awaitChange(unit);
      state = systemd.state(unit);
    }
    return state;
  }

  private AgentResult metadata(String unit, BooleanSupplier isOver) throws SystemdException {
    try (Systemd systemd = Systemd.connect(settings.bus(), isOver)) {
      Systemd.State state = systemd.state(unit);
      if (!INSTALLED.contains(state.load())) {
        return notInstalled(unit, state);
      }
      String document = Xml.writeIndented(describe(unit, state.description()));
      return new AgentResult(
          OperationStatus.DONE,
          OcfExitCode.OK.code(),
          "",
          new ProcessOutput(document, 0),
          ProcessOutput.NONE,
          Duration.ZERO);
    }
  }

  private static Element describe(String unit, String description) {
    Element.Builder actions = Element.builder("actions");
    for (String action : ACTIONS) {
      Element.Builder one =
          Element.builder("action").attribute("name", action).attribute("timeout", "100s");
      actions.child(
          Task.of(action) == Task.MONITOR ? one.attribute("interval", "60s").build() : one.build());
    }
    return Element.builder("resource-agent")
        .attribute("name", unit)
        .attribute("version", "0.1")
        .child(Element.builder("version").text("1.0").build())
        .child(Element.builder("shortdesc").attribute("lang", "en").text(description).build())
        .child(Element.of("parameters"))
        .child(actions.build())
        .build();
  }

  private static AgentResult failed(String unit, String job, String active) {
    return job.equals("timeout")
        ? AgentResult.notRun(
            OperationStatus.TIMEOUT,
            OcfExitCode.ERROR,
            "systemd's own timeout for " + unit + " ended")
        : result(
            OcfExitCode.ERROR,
            String.format(
                Locale.ROOT,
                "%s is %s after a job that ended as %s; see journalctl -u %s",
                unit,
                active,
                job,
                unit));
  }

  private static AgentResult notInstalled(String unit, Systemd.State state) {
    return AgentResult.notRun(
        OperationStatus.NOT_INSTALLED,
        OcfExitCode.NOT_INSTALLED,
        "systemd has no usable unit " + unit + ": its load state is " + state.load());
  }

  private static AgentResult result(OcfExitCode code, String reason) {
    return AgentResult.notRun(OperationStatus.DONE, code, reason);
  }
}
