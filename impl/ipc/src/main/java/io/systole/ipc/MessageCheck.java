package io.systole.ipc;

import io.systole.xml.Element;
import java.util.Optional;

/**
 * Validates the messages of a connection. A server calls it for each whole message, including the
 * envelope ({@code <request>}, {@code <reply>}, {@code <event>}), on the thread that reads or sends
 * it.
 */
public interface MessageCheck {

  /** Accepts every message. */
  MessageCheck NONE =
      new MessageCheck() {
        @Override
        public Optional<IpcError> ofClient(Element message) {
          return Optional.empty();
        }

        @Override
        public Optional<IpcError> ofServer(Element message) {
          return Optional.empty();
        }
      };

  /** Whether to validate a client's messages. Called once the client has introduced itself. */
  default boolean concerns(ConnectedClient client) {
    return true;
  }

  /** Returns the error in a client's message, if any. The request or the connection then fails. */
  Optional<IpcError> ofClient(Element message);

  /**
   * Returns the error in a message that the server is about to send, if any. Such an error is a bug
   * in the server. The client receives the error in place of the message.
   */
  Optional<IpcError> ofServer(Element message);
}
