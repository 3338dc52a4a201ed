package io.systole.daemons.remote;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.history.OperationRecord;
import io.systole.ipc.IpcException;
import io.systole.kernel.OcfResult;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.TunnelMessage;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.Optional;

/** Emulates Pacemaker's fencer for a tool on a remote node. */
final class PacemakerFencerEmulator implements PacemakerDaemonEmulator {
  /** Pacemaker's numbers for the states of an operation. */
  private static final ImmutableMap<String, String> STATES =
      ImmutableMap.of("pending", "1", "ok", "2", "failed", "4");

  private static final String ROLE = "fencer";
  private static final String TARGET = "st_target";
  private static final String ACTION = "st_device_action";

  /** Option bit: an administrator confirms that the node was fenced by hand. */
  private static final int CONFIRMED = 0x8;

  /** Option bit: the target is given by its node id instead of its name. */
  private static final int BY_ID = 0x200;

  /** Option bit: clear the fencing history instead of reading it. */
  private static final int CLEAN_UP = 0x80000;

  private String client = "stonith_admin";

  /** Handles a tool's request. An error goes back as a normal reply, so that the tool prints it. */
  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body) {
    String operation = body.attribute("st_op", "");
    if (operation.equals("st_notify")) {
      session.acknowledge(request);
      return;
    }
    Element result;
    try {
      result = result(session, operation, body);
    } catch (IpcException e) {
      boolean unsupported = e.error().code().equals("unknown-request");
      result =
          failed(
              e.error().reason(),
              unsupported ? OperationRecord.NOT_SUPPORTED : OperationRecord.ERROR);
    }
    session.answer(
        request,
        result.toBuilder()
            .attribute("t", "stonith-ng")
            .attribute("st_op", operation)
            .attribute("st_clientid", request.session())
            .attribute("st_callid", body.attribute("st_callid"))
            .build());
  }

  private Element result(TunnelSession session, String operation, Element body)
      throws IpcException {
    return switch (operation) {
      case "register" -> {
        client = body.attribute("st_clientname", client);
        yield done();
      }
      case "st_fence_history" -> history(session, body);
      case "st_query" -> devices(session, body);
      case "st_execute" -> test(session, body);
      case "st_fence" -> fence(session, body);
      default -> throw PacemakerDaemonEmulator.unsupported(operation);
    };
  }

  private static Element history(TunnelSession session, Element body) throws IpcException {
    Optional<String> target = target(session, body);
    if (hasOption(body, CLEAN_UP)) {
      Element _ =
          session.ask(
              ROLE, Element.builder("clear-fence-history").attribute("target", target).build());
      return done(Element.of("st_history"));
    }
    return done(
        Element.of("st_history")
            .withChildren(
                session.ask(ROLE, Element.of("fence-history")).children().stream()
                    .filter(fenced -> target.isEmpty() || fenced.attribute("target").equals(target))
                    .map(PacemakerFencerEmulator::entry)
                    .toList()));
  }

  private static Element devices(TunnelSession session, Element body) throws IpcException {
    return done(
        Element.of("st_query")
            .withChildren(
                session
                    .ask(ROLE, question("fence-devices", session, body).build())
                    .children("fence-device")
                    .stream()
                    .map(one ->
                        Element.of(
                            "st_device_id", "id", one.id(), "agent", one.attribute("agent", "")))
                    .toList()));
  }

  private static Element test(TunnelSession session, Element body) throws IpcException {
    Element tested =
        session.ask(
            ROLE,
            question("test-device", session, body)
                .attribute("device", data(body, "st_device_id"))
                .attribute("action", data(body, ACTION))
                .build());
    return outcome(tested).with("st_output", tested.child("output").map(Element::text).orElse(""));
  }

  private Element fence(TunnelSession session, Element body) throws IpcException {
    long delaySeconds = LrmdProtocol.number(body, "st_delay", 0);
    if (delaySeconds < 0 || !data(body, "st_tolerance").orElse("0").equals("0")) {
      throw PacemakerDaemonEmulator.unsupported(
          "a fencing with a tolerance, or with a delay of -1");
    }
    Element.Builder fence =
        question("fence", session, body)
            .attribute("action", data(body, ACTION))
            .attribute("client", client);
    if (delaySeconds > 0) {
      fence.attribute("delay-millis", delaySeconds * 1000);
    }
    if (hasOption(body, CONFIRMED)) {
      Node _ = ClusterSeenByRemoteNode.read(session).known(target(session, body).orElse(""));
      fence.attribute("confirmed", "true");
    }
    return outcome(session.ask(ROLE, fence.build()));
  }

  private static Element.Builder question(String name, TunnelSession session, Element body)
      throws IpcException {
    Element.Builder question = Element.builder(name).attribute("target", target(session, body));
    long seconds = LrmdProtocol.number(body, "st_timeout", 0);
    return seconds > 0 ? question.attribute("timeout-millis", seconds * 1000) : question;
  }

  private static Optional<String> target(TunnelSession session, Element body) throws IpcException {
    Optional<String> named = data(body, TARGET);
    if (named.isEmpty()) {
      return named;
    }
    ClusterSeenByRemoteNode nodes = ClusterSeenByRemoteNode.read(session);
    return nodes.cluster().nodes().stream()
        .filter(node -> hasOption(body, BY_ID) && node.id().equals(named.get()))
        .map(Node::name)
        .findFirst()
        .or(() -> named.map(nodes::spelling));
  }

  private static Optional<String> data(Element body, String name) {
    return body.descendants().flatMap(part -> part.attribute(name).stream()).findFirst();
  }

  private static boolean hasOption(Element body, int option) {
    return (LrmdProtocol.number(body, "st_callopt", 0) & option) != 0;
  }

  private static Element outcome(Element answer) {
    return answer.attribute("status", "").equals("ok")
        ? done()
        : failed(answer.attribute("reason", "no reason given"), OperationRecord.ERROR);
  }

  private static Element done() {
    return Element.of("st-reply", "st_rc", "0");
  }

  private static Element done(Element data) {
    return done().plus(Element.of("st_calldata").plus(data));
  }

  /** The reply for a failure. Older tools read only {@code st_rc}. */
  private static Element failed(String reason, int status) {
    return Element.builder("st-reply")
        .attribute("st_rc", PacemakerResultCode.FAILED.code())
        .attributes(OperationRecord.result(OcfResult.ERROR, status))
        .attribute("exit-reason", reason)
        .build();
  }

  private static Element entry(Element fenced) {
    return Element.builder("st_op")
        .attribute(TARGET, fenced.attribute("target"))
        .attribute(ACTION, fenced.attribute("action"))
        .attribute("st_origin", fenced.attribute("client-node"))
        .attribute("st_delegate", fenced.attribute("executor"))
        .attribute("st_clientname", fenced.attribute("client"))
        .attribute("st_date", fenced.attribute("finished", "0"))
        .attribute("st_state", fenced.attribute("status").map(STATES::get))
        .build();
  }
}
