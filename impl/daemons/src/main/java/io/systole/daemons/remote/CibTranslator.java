package io.systole.daemons.remote;

import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.Optional;

/** Emulates Pacemaker's CIB manager for a tool on a remote node. */
final class CibTranslator implements PacemakerDaemonEmulator {
  private final OlderCibVersionEmulator versions;
  private final PacemakerCibSubscription subscription = new PacemakerCibSubscription();

  CibTranslator(OlderCibVersionEmulator versions) {
    this.versions = versions;
  }

  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    // Tools vary the name of the command's element, so rename it for the parser.
    Element named =
        Element.builder("cib_command")
            .attributes(body.attributes())
            .children(body.children())
            .build();
    PacemakerCibCommand command =
        PacemakerCibCommand.parse(named)
            .orElseThrow(() -> PacemakerDaemonEmulator.unsupported(body.name()));
    PacemakerCibGateway.Ending ending =
        (status, answer) -> {
          if (command.isAnswered()) {
            session.answer(request, command.reply(request.session(), status, answer));
          } else {
            session.acknowledge(request);
          }
        };
    if (command.operation().equals("register")) {
      ending.accept(PacemakerResultCode.OK, Optional.empty());
    } else {
      new PacemakerCibGateway(session, asked -> session.pass("cib", asked), versions, subscription)
          .carryOut(command, ending);
    }
  }

  @Override
  public Optional<Element> event(Element body) {
    return body.child("diff")
        .filter(_ -> subscription.isOn())
        .map(versions::shownChange)
        .map(PacemakerCibSubscription::news);
  }
}
