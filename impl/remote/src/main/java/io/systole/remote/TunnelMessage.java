package io.systole.remote;

import io.systole.xml.Element;
import java.util.Optional;

/** An {@code <lrmd_ipc_proxy>} message between a tool on a remote node and a cluster daemon. */
public record TunnelMessage(Element element) {
  public static final String NAME = "lrmd_ipc_proxy";

  /** The session id of messages that come from the remote executor itself, not from a tool. */
  public static final String OWN_SESSION = "0";

  /** A tool names the daemon it wants by this prefix and the role, as in {@code systole-cib}. */
  public static final String NATIVE = "systole-";

  private static final int WANTS_RESPONSE = 0x200;

  public static TunnelMessage of(String operation, String session) {
    return new TunnelMessage(
        Element.of(NAME, "lrmd_ipc_op", operation, "lrmd_ipc_session", session));
  }

  public static TunnelMessage opening(String session, String server) {
    return new TunnelMessage(of("new", session).element.with("lrmd_ipc_server", server));
  }

  /** Wraps a tool's request. Only old releases (up to commit 58dfd4b1) read {@code user}. */
  public static TunnelMessage request(String session, String id, String user, Element body) {
    return new TunnelMessage(
        of("request", session)
            .with(body)
            .element
            .with("lrmd_ipc_msg_id", id)
            .with("lrmd_ipc_user", user)
            .with("lrmd_ipc_msg_flags", Integer.toString(WANTS_RESPONSE)));
  }

  public String operation() {
    return element.attribute("lrmd_ipc_op", "");
  }

  public String session() {
    return element.attribute("lrmd_ipc_session", "");
  }

  public String server() {
    return element.attribute("lrmd_ipc_server", "");
  }

  public String id() {
    return element.attribute("lrmd_ipc_msg_id", "0");
  }

  public Optional<Element> body() {
    return element.child("lrmd_ipc_msg").flatMap(inner -> inner.children().stream().findFirst());
  }

  public TunnelMessage with(Element body) {
    return new TunnelMessage(element.plus(Element.of("lrmd_ipc_msg").plus(body)));
  }

  /** Whether the tool waits for a response to this request. */
  public boolean wantsResponse() {
    return (LrmdProtocol.number(element, "lrmd_ipc_msg_flags", 0) & WANTS_RESPONSE) != 0;
  }

  /** Wraps the answer to this request: as a response if the tool waits, else as an event. */
  public TunnelMessage answer(Element body) {
    return wantsResponse()
        ? new TunnelMessage(
            of("response", session()).with(body).element.with("lrmd_ipc_msg_id", id()))
        : of("event", session()).with(body);
  }
}
