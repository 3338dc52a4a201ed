package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;

/** Asks a node's controller to leave the cluster. */
final class LeaveRequest {

  private LeaveRequest() {}

  interface Outcome {

    void ended(boolean left, String reason);
  }

  static void ask(ConnectionToRole controller, Outcome outcome) {
    controller.request(
        Element.of("leave"),
        new ConnectionToRole.ReplyHandler() {
          @Override
          public void replied(Element answer) {
            outcome.ended(answer.is("left"), "it replied " + answer.name());
          }

          @Override
          public void failed(IpcException reason) {
            outcome.ended(false, reason.error().toString());
          }
        });
  }
}
