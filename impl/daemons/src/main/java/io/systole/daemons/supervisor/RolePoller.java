package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Sends the supervisor's periodic requests to its roles.
 *
 * @param told receives each answer as an event, with a label for the trace
 * @param now the supervisor's clock, in milliseconds
 * @param condition whether to also ask the controller about quorum, and the executor about active
 *     resources. Only a node with a watchdog needs these answers
 */
record RolePoller(Told told, LongSupplier now, boolean condition) {

  @FunctionalInterface
  interface Told {
    void step(SupervisorEvent event, String what);
  }

  void ask(String role, ConnectionToRole link) {
    link.request(Element.of("ping"), new Answer(answer -> ponged(role, answer)));
    if (!condition) {
      return;
    }
    if (role.equals(SupervisorMachine.CONTROLLER)) {
      link.request(Element.of("controller-state"), new Answer(this::quorumTold));
    } else if (role.equals(SupervisorMachine.EXECUTOR)) {
      long asked = now.getAsLong();
      link.request(Element.of("executor-state"), new Answer(state -> holdingTold(state, asked)));
    }
  }

  void closeExecutor(ConnectionToRole link) {
    link.request(Element.of("executor-state", "close", "true"), new Answer(this::executorClosed));
  }

  private void ponged(String role, Element answer) {
    long pid = Long.parseLong(answer.attribute("pid", "0"));
    String build = answer.attribute("build", "");
    told.step(new SupervisorEvent.Ponged(role, pid, build, now.getAsLong()), "pong");
  }

  private void quorumTold(Element state) {
    boolean quorate = state.attribute("quorate", "").equals("true");
    told.step(new SupervisorEvent.QuorumTold(quorate, now.getAsLong()), "quorum");
  }

  private void holdingTold(Element state, long asked) {
    told.step(new SupervisorEvent.HoldingTold(holds(state), asked, now.getAsLong()), "resources");
  }

  /** "due" counts resources that a queued operation may start. Older executors send "waiting". */
  private void executorClosed(Element state) {
    String due = state.attribute("due", state.attribute("waiting", "0"));
    boolean holding = holds(state) || !due.equals("0");
    told.step(new SupervisorEvent.ExecutorClosed(holding, now.getAsLong()), "executor closed");
  }

  private static boolean holds(Element state) {
    return !state.attribute("active", "").equals("0") || state.has("forgotten");
  }

  /** Passes an answer on. Failures are ignored, since the supervisor notices missing answers. */
  private record Answer(Consumer<Element> passed) implements ConnectionToRole.ReplyHandler {

    @Override
    public void replied(Element answer) {
      passed.accept(answer);
    }

    @Override
    public void failed(IpcException reason) {
      // The next tick asks again.
    }
  }
}
