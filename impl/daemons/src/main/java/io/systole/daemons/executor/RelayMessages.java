package io.systole.daemons.executor;

import com.google.common.primitives.Longs;
import io.systole.cib.EpochCodec;
import io.systole.ipc.IpcError;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.remote.LrmdProtocol;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.function.Consumer;

/**
 * The messages between a host and the executor on its remote node. The host opens the session with
 * {@code <join>}. The answer {@code <joined>} has the remote node's whole journal, and each later
 * {@code <journal>} has new entries. A {@code <request>} wraps a request to the executor.
 */
final class RelayMessages {

  // The XML attributes of <join>.
  static final String HOST = "host";
  static final String LAST_CALL = "last-call";
  static final String RESUME = "resume";

  // From the host.
  static final String REQUEST = "request";
  static final String EPOCH = "epoch";
  static final String SECRET = "secret";
  static final String SET_WATCHES = "set-watches";

  // From the remote node. Each message is a NEWS element with children of the other names.
  static final String NEWS = LrmdProtocol.NEWS;
  static final String JOINED = "joined";
  static final String JOURNAL = "journal";
  static final String REPLY = "reply";
  static final String EXECUTED = "executed";
  static final String HICCUP = "hiccup";
  static final String WATCH = "watch";
  static final String UNWATCH = "unwatch";

  private RelayMessages() {}

  static Element join(NodeName host, Epoch epoch, long lastCallId) {
    return under(epoch, LrmdProtocol.JOIN)
        .with(HOST, host.value())
        .with(LAST_CALL, Long.toString(lastCallId));
  }

  static Element under(Epoch epoch, String name) {
    Element.Builder message = Element.builder(name);
    EpochCodec.write(epoch, "epoch", "coordinator", message);
    return message.build();
  }

  static Element request(long id, Element body) {
    return Element.of(REQUEST, "id", Long.toString(id)).plus(body);
  }

  /** Unwraps a request from the host. Its answer or error is sent back through {@code host}. */
  static ExecutorRequest request(Element message, Consumer<Element> host) throws XmlException {
    Element reply = Element.of(REPLY, "id", message.id());
    return new ExecutorRequest(
        message.children().stream().findFirst().orElseThrow(() -> wrong(message, "is empty")),
        answer -> host.accept(reply.plus(answer)),
        error ->
            host.accept(
                reply
                    .with("code", error.code())
                    .with("reason", error.reason())
                    .with("remedy", error.remedy())));
  }

  /** Answers the original request with the remote node's {@code <reply>}. */
  static void answer(ExecutorRequest request, Element reply) {
    if (reply.children().isEmpty()) {
      request
          .fail()
          .accept(
              new IpcError(
                  reply.attribute("code", "refused"),
                  reply.attribute("reason", ""),
                  reply.attribute("remedy", "")));
    } else {
      request.reply().accept(reply.children().getFirst());
    }
  }

  static long number(Element message, String attribute) throws XmlException {
    Long value = Longs.tryParse(message.attribute(attribute, ""));
    if (value == null || value < 0) {
      throw wrong(message, "has no number in " + attribute);
    }
    return value;
  }

  static XmlException wrong(Element message, String what) {
    return new XmlException(Math.max(1, message.line()), 1, "<" + message.name() + "> " + what);
  }
}
