package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The controller's notice to the supervisor that the cluster counts this node as fenced.
 *
 * @param panic whether the machine is to be restarted at once
 */
record OwnFencingNotice(boolean panic, String reason) {

  /** Asks the controller to report a fencing of this node, even one that has already happened. */
  static void subscribe(ConnectionToRole controller) {
    controller.request(
        Element.of("subscribe"),
        new ConnectionToRole.ReplyHandler() {
          @Override
          public void replied(Element answer) {
            // The reply has no content. A fencing is reported later, as an event.
          }

          @Override
          public void failed(IpcException reason) {
            // The connection has gone. The supervisor subscribes again when it has reconnected.
          }
        });
  }

  static Optional<OwnFencingNotice> read(Element event) {
    return event.is("own-fencing")
        ? Optional.of(
            new OwnFencingNotice(
                event.attribute("reaction", "").equals("panic"), event.attribute("reason", "")))
        : Optional.empty();
  }
}
