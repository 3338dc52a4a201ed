package io.systole.daemons.remote;

import com.google.common.collect.ImmutableMap;
import io.systole.ipc.IpcException;
import io.systole.remote.Lrmd;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.Optional;

/** Pacemaker's fencer, as far as {@code crm_mon} on a remote node needs it. */
final class FencerTranslator implements Translator {
  /** Pacemaker's numbers for the states of an operation. */
  private static final ImmutableMap<String, String> STATES =
      ImmutableMap.of("pending", "1", "ok", "2", "failed", "4");

  /** The option of a request for the history that asks to clear it. */
  private static final int CLEAN_UP = 0x80000;

  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    String operation = body.attribute("st_op", "");
    if ((Lrmd.number(body, "st_callopt", 0) & CLEAN_UP) != 0) {
      throw Translator.unsupported("clear the fence history");
    }
    Element reply =
        Element.builder("st-reply")
            .attribute("t", "stonith-ng")
            .attribute("st_op", operation)
            .attribute("st_clientid", request.session())
            .attribute("st_callid", body.attribute("st_callid"))
            .attribute("st_rc", 0)
            .build();
    switch (operation) {
      case "register" -> session.answer(request, reply);
      case "st_notify" -> session.acknowledge(request);
      case "st_fence_history" ->
          session.answer(
              request, reply.plus(Element.of("st_calldata").plus(history(session, body))));
      default -> throw Translator.unsupported(operation);
    }
  }

  private static Element history(TunnelSession session, Element body) throws IpcException {
    Optional<String> target =
        body.descendants().flatMap(part -> part.attribute("st_target").stream()).findFirst();
    return Element.of("st_history")
        .withChildren(
            session.ask("fencer", Element.of("fence-history")).children().stream()
                .filter(fenced -> target.isEmpty() || fenced.attribute("target").equals(target))
                .map(FencerTranslator::entry)
                .toList());
  }

  private static Element entry(Element fenced) {
    return Element.builder("st_op")
        .attribute("st_target", fenced.attribute("target"))
        .attribute("st_device_action", fenced.attribute("action"))
        .attribute("st_origin", fenced.attribute("client-node"))
        .attribute("st_delegate", fenced.attribute("executor"))
        .attribute("st_clientname", fenced.attribute("client"))
        .attribute("st_date", fenced.attribute("finished", "0"))
        .attribute("st_state", fenced.attribute("status").map(STATES::get))
        .build();
  }
}
