package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.health.NodeHealth;
import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Replaces the supervisor when all roles share one process. It restarts nothing, but lets clients
 * query the node's state and stop the node, as the real supervisor does.
 */
public final class SingleProcessSupervisor implements Role {

  private final ImmutableList<String> roles;
  private final Consumer<NodeStopReason> ended;
  private volatile boolean stopAsked;
  private volatile Optional<RoleContext> context = Optional.empty();
  private Optional<ConnectionToRole> controller = Optional.empty();
  private Optional<NodeHealth> health = Optional.empty();
  private boolean stopping;
  private boolean leaving;

  /**
   * @param roles the roles that run in this process
   * @param ended is called when the roles are to be stopped
   */
  public SingleProcessSupervisor(ImmutableList<String> roles, Consumer<NodeStopReason> ended) {
    this.roles = roles;
    this.ended = ended;
  }

  @Override
  public String name() {
    return SupervisorRole.NAME;
  }

  @Override
  public void start(RoleContext newContext) throws RoleException {
    if (newContext.configuration().supervision().watchdog().isPresent()) {
      throw RoleException.misconfigured(
          "a watchdog needs a supervisor beside the roles; start 'systoled node' instead of"
              + " 'systoled compact', or remove the attribute watchdog from <supervision>");
    }
    context = Optional.of(newContext);
    health = Optional.of(NodeHealth.watch(newContext));
    LogRotation.begin(newContext);
    if (roles.contains(SupervisorMachine.CONTROLLER)) {
      controller =
          Optional.of(ConnectionToRole.open(newContext, SupervisorMachine.CONTROLLER, new Link()));
    }
    if (stopAsked) {
      stop(true);
    }
  }

  /** Begins to stop the node. Any thread may call this. */
  public void askStop() {
    stopAsked = true;
    context.ifPresent(begun -> begun.loop().post("stop", () -> stop(true)));
  }

  @Override
  public void requested(IpcRequest request) {
    switch (request.body().name()) {
      case "supervisor-state" -> request.reply(report());
      case "stop" -> {
        request.reply(Element.of("stopping"));
        stop(!request.body().attribute("force", "false").equals("true"));
      }
      default -> request.fail(IpcError.unknownRequest(name(), request.body().name()));
    }
  }

  @Override
  public void stop() {
    controller.ifPresent(ConnectionToRole::close);
    health.ifPresent(NodeHealth::close);
  }

  private void stop(boolean leaveFirst) {
    if (!leaveFirst || controller.filter(ConnectionToRole::isConnected).isEmpty()) {
      ended.accept(NodeStopReason.STOP);
      return;
    }
    if (!stopping) {
      stopping = true;
      var _ =
          context
              .orElseThrow()
              .loop()
              .after(
                  context.orElseThrow().configuration().supervision().shutdownEscalation(),
                  "shutdown escalation",
                  () -> ended.accept(NodeStopReason.STOP));
      askLeave();
    }
  }

  private void fencedAlive(OwnFencingNotice notice) {
    RoleContext here = context.orElseThrow();
    if (notice.panic()) {
      EmergencyReboot.trigger(here);
    }
    here.log().severe(notice.reason() + ", but it runs: all its resources and daemons end at once");
    ended.accept(NodeStopReason.FENCED);
  }

  private void askLeave() {
    leaving = true;
    LeaveRequest.ask(
        controller.orElseThrow(),
        (left, reason) -> {
          leaving = false;
          if (left) {
            ended.accept(NodeStopReason.STOP);
          } else {
            context.orElseThrow().log().warning("the controller did not leave: " + reason);
          }
        });
  }

  private Element report() {
    Element.Builder report =
        Element.builder("supervisor-state")
            .attribute("node", context.orElseThrow().node().value())
            .attribute("phase", stopping ? "leaving" : "up")
            .attribute("build", context.orElseThrow().build())
            .attribute("installed", context.orElseThrow().build());
    for (String role : roles) {
      report.child(
          Element.builder("role")
              .attribute("name", role)
              .attribute("phase", "running")
              .attribute("pid", ProcessHandle.current().pid())
              .attribute("build", context.orElseThrow().build())
              .attribute("restarts", 0)
              .build());
    }
    return report.build();
  }

  private final class Link implements ConnectionToRole.Listener {

    @Override
    public void connected() {
      controller.ifPresent(OwnFencingNotice::subscribe);
      if (stopping && !leaving) {
        askLeave();
      }
    }

    @Override
    public void event(Element body) {
      OwnFencingNotice.read(body).ifPresent(SingleProcessSupervisor.this::fencedAlive);
    }

    @Override
    public void disconnected(IpcException reason) {
      // The controller shares this process: we reconnect at once, or the process is ending.
    }
  }
}
